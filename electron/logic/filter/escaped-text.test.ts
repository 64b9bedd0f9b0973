import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { compileSpellingSearch, findSearchAnchor } from './escaped-text.ts'

const PIECES = [
  'ab',
  'n',
  '"',
  '\\',
  '\n',
  '\r\n\t',
  ' ',
  '/',
  'é',
  '😀',
  '<',
  '":',
  ',',
  '{',
  '.',
  '(',
  '\u001b',
  '-',
]

const finds = (text: string, stored: string) => {
  const isFound = (compileSpellingSearch(text, false)?.(stored) ?? stored.indexOf(text)) >= 0
  return isFound && stored.includes(findSearchAnchor(text))
}

it('finds a text in JSON, in JSON inside a string, and as PHP writes it, but not with another letter', () => {
  const random = new SeededRandom(pickSeed())
  for (let run = 0; run < caseCount(5_000); run += 1) {
    const text = `x${Array.from({ length: 1 + random.below(8) }, () => PIECES[random.below(PIECES.length)]).join('')}y`
    const json = JSON.stringify(text)
    const php = json
      .replaceAll('/', '\\/')
      .replaceAll(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    const nestedPhp = JSON.stringify(php)
    for (const stored of [
      text,
      json,
      JSON.stringify(json),
      php,
      nestedPhp,
      nestedPhp.replaceAll('/', '\\/'),
    ]) {
      expect(finds(text, stored), `${json} in ${stored}`).toBe(true)
      expect(finds(text, stored.replace('y', 'z'))).toBe(false)
    }
  }
})

it('finds formatted JSON in compact JSON, and the reverse', () => {
  const value = { id: 7, tags: ['a b'], owner: { name: 'Zoë' } }
  expect(finds(JSON.stringify(value, null, 2), JSON.stringify(value))).toBe(true)
  expect(finds('"id":7,"tags"', '{"id": 7, "tags": []}')).toBe(true)
  expect(finds('a b', 'ab')).toBe(false)
})

it('finds a stack trace of the greatest length that a filter takes', () => {
  const trace = Array.from({ length: 400 }, (_, line) => `\tat shop.Orders.find(Orders.java:${line})`)
    .join('\n')
    .slice(0, 10_000)
  expect(finds(trace.replaceAll('\n\t', '     '), JSON.stringify(trace))).toBe(true)
})

it.each(['Привет мир ', '注文', '😀é', 'a/"'])(
  'finds 10,000 characters of %s, also with escapes and after a false start',
  (words) => {
    const text = `${words.repeat(9_999 / words.length)}y`
    const python = JSON.stringify(words + text).replaceAll(
      /[^ -~]/g,
      (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
    )
    const search = compileSpellingSearch(text, false) ?? expect.fail('no search')
    expect(search(words + text)).toBe(words.length)
    expect(search(python)).toBeGreaterThan(0)
    expect(search(JSON.stringify(python))).toBeGreaterThan(0)
    expect(search(`${text.slice(0, -1)}z`)).toBe(-1)
  },
)
