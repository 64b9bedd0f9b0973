import { isIPv4, isIPv6 } from 'node:net'
import { expect, it } from 'vitest'
import { Pseudonyms } from './pseudonyms.ts'

const hex = (index: number) => (index * 2_654_435_761).toString(16).padStart(12, 'f')

it.each([
  ['addresses', (index: number) => `192.168.${index % 3}.${index}`, isIPv4],
  ['IPv6 addresses', (index: number) => `2001:db8::${index.toString(16)}`, isIPv6],
  ['hex ids', hex, (text: string) => /^[\da-f]{12}$/.test(text)],
  [
    'ids that are nearly UUIDs',
    (index: number) => `g0000000-0000-4000-8000-${String(index).padStart(12, '0')}`,
    (text: string) => /^[g-z]/.test(text),
  ],
])('gives %s different replacements of the same kind', (_, create, isValid) => {
  const pseudonyms = new Pseudonyms()
  const texts = Array.from({ length: 250 }, (_, index) => pseudonyms.text(create(index)))
  expect(texts.filter((text) => !isValid(text))).toEqual([])
  expect(new Set(texts).size).toBe(texts.length)
})

it('keeps a local date valid', () => {
  const pseudonyms = new Pseudonyms()
  for (let day = 10; day < 29; day += 1)
    expect(pseudonyms.text(`${day}.02.1984`)).toMatch(/^(0[1-9]|1[0-2])\.(0[1-9]|1[0-2])\.(19|20)\d\d$/)
})
