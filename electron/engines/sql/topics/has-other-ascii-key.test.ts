import { expect, it } from 'vitest'
import { hasOtherAsciiKey } from './has-other-ascii-key.ts'

const KEYS = ['k7', 'order 12', 'é']

function isRuledOut(key: string): boolean {
  const bytes = Buffer.from(`k${key}7`)
  return hasOtherAsciiKey({ bytes, keyStart: 1, keyEnd: bytes.length - 1 }, KEYS)
}

it.each(['k8', 'K7', 'k', 'k77', 'order 13', ''])('rules out the key "%s"', (key) => {
  expect(isRuledOut(key)).toBe(true)
})

it.each([...KEYS, 'ü', '\0\0\0\x07', ' {"schema":null,"payload":"k7"}'])('keeps the key %j', (key) => {
  expect(isRuledOut(key)).toBe(false)
})

it('leaves a record without a key to its caller', () => {
  expect(hasOtherAsciiKey({ bytes: Buffer.from('k8'), keyStart: -1, keyEnd: 0 }, KEYS)).toBe(false)
})
