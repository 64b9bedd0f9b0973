import { expect, it } from 'vitest'
import { incomplete } from '#contract/caveat'
import { type KeyHistory } from '../../engines/write/keys/stored-keys.ts'
import { judgeLetter } from './judge-letter.ts'

const toHistory = (value: KeyHistory['value'], gap: string | null) => ({
  value,
  caveats: gap === null ? [] : [incomplete('limited', gap)],
})
const LETTER = {
  valueDigest: 'letter',
  timestampMs: 50,
  isDeletion: false,
  isForeign: false,
  origin: { partition: 0, offset: 5 },
}
const DELETION = { ...LETTER, isDeletion: true }
const at = (offset: number, valueDigest: string | null, more = {}) => ({
  key: 'k',
  partition: 0,
  offset,
  timestampMs: 10 * offset,
  valueDigest,
  ...more,
})

it.for([
  ['the original is the last record', LETTER, [at(5, 'other bytes')], 'current', 'unknown'],
  ['a newer value', LETTER, [at(6, 'new')], 'followed', 'followed'],
  [
    'a newer value in an added partition',
    LETTER,
    [at(0, 'new', { partition: 3, timestampMs: 60 }), at(5, 'letter')],
    'followed',
    'followed',
  ],
  [
    'only an older value of another partition was found',
    LETTER,
    [at(1, 'old', { partition: 1 })],
    'followed',
    'unknown',
  ],
  [
    'a tombstone after a write',
    LETTER,
    [at(6, null, { lastValue: at(5, 'letter') })],
    'followed',
    'followed',
  ],
  [
    'the tombstone of a deletion',
    DELETION,
    [at(6, null, { lastValue: at(5, 'letter') })],
    'current',
    'unknown',
  ],
  ['the tombstone of a compacted deletion', DELETION, [at(6, null)], 'current', 'unknown'],
  [
    'the tombstone of a later deletion',
    DELETION,
    [at(9, null, { lastValue: at(8, 'later') })],
    'followed',
    'followed',
  ],
  ['a new row after a deletion', DELETION, [at(7, 'new')], 'followed', 'followed'],
  [
    'an older record of another topic',
    { ...LETTER, isForeign: true, origin: null },
    [at(1, 'old')],
    'current',
    'unknown',
  ],
  ['no record', LETTER, [], 'gone', 'unknown'],
] as const)('judges after a complete and an incomplete read: %s', ([, letter, places, ...expected]) => {
  expect([null, 'Cut.'].map((gap) => judgeLetter(letter, toHistory(places, gap)).type)).toEqual(expected)
})

it.for([
  [at(5, 'letter'), 'large-value'],
  [undefined, 'large-value'],
  [at(6, 'whole'), null],
] as const)('knows whether a record with a placeholder can need the letter: %j', ([lastWhole, doubt]) => {
  const places = [at(7, 'new', { isPartial: true, lastWhole })]
  expect(judgeLetter(LETTER, toHistory(places, null))).toMatchObject({ type: 'followed', doubt })
})

it('has a doubt about the tombstone after a letter that it cannot decode', () => {
  const history = toHistory([at(6, null, { lastValue: at(5, 'letter') })], null)
  expect(judgeLetter({ ...LETTER, isDeletion: null }, history)).toMatchObject({ doubt: 'deletion' })
})
