import { expect, it } from 'vitest'
import type { Stage } from '#contract/types/query-stages'
import { explainNoOutput, withGracePeriod } from './debug-text.ts'

const stage = (kind: Stage['kind'], inCount: number, outCount: number, dropCounts = {}): Stage => ({
  id: kind,
  kind,
  title: kind,
  detail: `${kind}-topic`,
  span: { start: 0, end: 0 },
  inputs: [],
  inCount,
  outCount,
  dropCounts,
  nsPerRecord: null,
  stateBytes: null,
})
const window = { startMs: 0, endMs: 60, closesAtMs: 70, streamTimeMs: 42, partition: 3, keyCount: 1 }

it.each([
  [[stage('source', 5, 5), stage('sink', 5, 5)], null],
  [
    [stage('source', 5, 5), stage('source', 0, 0), stage('join', 5, 0), stage('sink', 0, 0)],
    'No record has been read',
  ],
  [
    [stage('source', 5, 5), stage('filter', 5, 0, { filtered: 5 }), stage('sink', 0, 0)],
    'filter. This step has received 5 records: 5 filtered out.',
  ],
  [
    [stage('source', 5, 5), stage('aggregate', 5, 0), stage('sink', 0, 0)],
    'timestamp 70 or later reaches partition 3, whose stream time is 42',
  ],
])('says where records stop: %#', (stages, text) => {
  const explanation = explainNoOutput(stages, { oldest: [window], count: 1, isComplete: true }, String)
  expect(explanation).toEqual(text && expect.stringContaining(text))
})

it.each([
  ['aggregate', 'WINDOW TUMBLING (SIZE 1 MINUTE)', 'WINDOW TUMBLING (SIZE 1 MINUTE, GRACE PERIOD 9 SECONDS)'],
  [
    'aggregate',
    'window session (1 minute, grace period 1 hour)',
    'window session (1 minute, GRACE PERIOD 9 SECONDS)',
  ],
  ['join', 'JOIN b WITHIN 1 HOUR ON (a = b)', 'JOIN b WITHIN 1 HOUR GRACE PERIOD 9 SECONDS ON (a = b)'],
] as const)('sets the grace period of %s %s', (kind, clause, expected) => {
  expect(withGracePeriod(`a ${clause} z`, { kind, span: { start: 2, end: 2 + clause.length } }, 9)).toBe(
    `a ${expected} z`,
  )
})
