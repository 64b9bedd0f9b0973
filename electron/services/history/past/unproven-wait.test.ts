import { expect, it } from 'vitest'
import { hasUnprovenWait } from './unproven-wait.ts'

/** Five minutes of a partition, with the seconds of its records' timestamps and of their commits. */
const partition = (stamps: number[], commits: number[]) =>
  Array.from({ length: 31 }, (_, index) => ({
    timeMs: index * 10_000,
    offset: commits.filter((seconds) => seconds <= index * 10).length,
    endOffset: stamps.filter((seconds) => seconds <= index * 10).length,
  }))

it.each([
  ['a new record with an old timestamp, on a quiet topic', [partition([-900, -300], [-300])], true],
  ['the same after a commit that seems late', [partition([-500, -300], [105])], true],
  ['the same in two partitions', [partition([-300], []), partition([100], [])], true],
  ['one waiting record after a prompt commit', [partition([52, 100], [57])], false],
  [
    'one waiting record beside a partition that is read',
    [partition([100], []), partition([52], [57])],
    false,
  ],
  ['records that pile up', [partition([-300, 100, 200], [])], false],
  ['a record that has just come', [partition([295], [])], false],
  ['no waiting record', [partition([-900], [100])], false],
])('%s', (_name, partitions, isUnproven) => {
  expect(hasUnprovenWait(partitions)).toBe(isUnproven)
})
