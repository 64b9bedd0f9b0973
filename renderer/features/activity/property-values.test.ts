import { expect, it } from 'vitest'
import { breakOffsetLines, parsePropertyValues, summarizeOffsets } from './property-values.ts'

it.each([
  ['retention.ms=604800000', 'retention.ms=60000', ['retention.ms', '604800000', '60000']],
  ['records=3', null, ['records', '3', null]],
  [null, 'cleanup.policy=compact,delete', ['cleanup.policy', null, 'compact,delete']],
  [null, '6 partitions', [null, null, '6 partitions']],
  ['a=1', 'b=2', [null, 'a=1', 'b=2']],
  ['t-0=5 t-1=2', 'Earliest: t-0=0 t-1=0', [null, 't-0=5 t-1=2', 'Earliest: t-0=0 t-1=0']],
] as const)(
  'returns the property and its values for a change from %j to %j',
  (before, after, [property, ...values]) => {
    expect(parsePropertyValues({ before, after })).toEqual({ property, before: values[0], after: values[1] })
  },
)

it.each([
  ['eu-1.t-0=100', 'To 250: eu-1.t-0=250', { property: 'eu-1.t-0', before: '100', after: '250' }],
  ['t-0=5 t-1=2', 't-1=3', { property: 't-1', before: '2', after: '3' }],
  [
    't-0=5 t-1=none',
    'To 12:30: t-0=0 t-1=0',
    { property: null, before: null, after: 'To 12:30: 2 partitions' },
  ],
  ['t-0=5 t-1=2', null, { property: null, before: null, after: '2 partitions' }],
  ['retention.ms=1', 'retention.ms=2', null],
  [null, null, null],
])('summarizes the offsets of a change from %j to %j', (before, after, summary) => {
  expect(summarizeOffsets({ before, after })).toEqual(summary)
})

it.each([
  ['Shift by −25: t-0=73 t-1=none', 'Shift by −25:\nt-0=73\nt-1=none'],
  ['t-0=5 t-1=2', 't-0=5\nt-1=2'],
  ['Note: 6 partitions', 'Note: 6 partitions'],
])('puts only offsets on lines of their own in %j', (text, lines) => {
  expect(breakOffsetLines(text)).toBe(lines)
})
