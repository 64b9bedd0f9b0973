import { expect, it } from 'vitest'
import { KeyMerges } from './key-merges.ts'

const bytes = (text: string) => Buffer.from(text)

it('finds a merge of two late keys, and none among many different keys', () => {
  const merges = new KeyMerges()
  const numbers = Array.from({ length: 150_000 }, (_, n) => n)
  expect(numbers.filter((n) => merges.isMerged(bytes(`K${n}`), bytes(`k${n}`)))).toEqual([])
  expect(merges.isMerged(bytes('K7'), bytes('k7'))).toBe(false)
  expect(merges.isMerged(bytes('k7'), bytes('k7'))).toBe(true)
  expect(merges.isMerged(bytes('k149999'), bytes('k149999'))).toBe(true)
})

it('says that it is incomplete beyond its limit, unless no key has changed', () => {
  const merges = new KeyMerges(2)
  for (const key of ['a', 'b', 'c']) merges.isMerged(bytes(key), bytes(key))
  expect(merges.isIncomplete).toBe(false)
  merges.isMerged(bytes('C'), bytes('c'))
  expect(merges.isIncomplete).toBe(true)
})
