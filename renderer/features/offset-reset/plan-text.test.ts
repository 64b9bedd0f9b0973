import { describe, expect, it } from 'vitest'
import { exactFigure, numberOf } from '#contract/figure'
import type { PlannedOffset } from '#contract/kafka/offsets'
import { createDraft, partitionKey, selectPartitions, setManualOffset, toResetStrategy } from './draft.ts'
import { buildPlanRows, calculateTotals, hasMovedSince, withAppliedResult } from './plan-rows.ts'
import { describeResetScope, planNotices } from './plan-text.ts'

function createPlannedOffset(
  topic: string,
  partition: number,
  overrides: Partial<PlannedOffset> = {},
): PlannedOffset {
  return {
    topic,
    partition,
    isSelected: true,
    committedOffset: 10,
    startOffset: 0,
    endOffset: 20,
    newOffset: 4,
    readAgain: exactFigure(6, 0),
    skipped: exactFigure(0, 0),
    note: null,
    deletedCount: 0,
    error: null,
    ...overrides,
  }
}

const partitions = [
  createPlannedOffset('orders', 0),
  createPlannedOffset('orders', 1),
  createPlannedOffset('payments', 0),
]

describe('describeResetScope', () => {
  it('names the topics that change, and the topics and partitions that do not', () => {
    const isSelected = (row: PlannedOffset) => partitionKey(row) === 'orders-0'
    expect(describeResetScope(partitions, { isSelected, start: 'from 14:00' })).toBe(
      'orders from 14:00; orders-1 and payments do not change',
    )
  })

  it('lists the first three topics and counts the rest', () => {
    const manyPartitions = Array.from({ length: 9 }, (_, index) => createPlannedOffset(`t${index}`, 0))
    expect(describeResetScope(manyPartitions, { isSelected: () => true, start: 'from 14:00' })).toBe(
      't0, t1, t2 and 6 more from 14:00',
    )
  })
})

describe('planNotices', () => {
  it('warns of moving back in a repartition topic', () => {
    const rows = ['words', 'count-by-word-repartition'].map((topic) =>
      createPlannedOffset(topic, 0, { readAgain: exactFigure(1, 0) }),
    )
    expect(planNotices(rows, false)).toEqual([expect.stringMatching(/^count-by-word-repartition.*twice/)])
  })

  it('reports how many records were deleted if the new offset falls back to the log start', () => {
    const rows = [createPlannedOffset('orders', 4, { note: 'log-start', deletedCount: 5_083 })]
    expect(planNotices(rows, false)).toEqual([
      'orders-4: the new offset is the log start, because 5,083 older records were deleted',
    ])
  })

  it('says that a time before the first record means the log start', () => {
    const rows = [createPlannedOffset('orders', 0, { newOffset: 0, startOffset: 0, endOffset: 9 })]
    expect(planNotices(rows, true, true)).toEqual([
      'orders-0: no record is older than this time, so the new offset is the log start',
    ])
    expect(planNotices(rows, true, false)).toEqual([])
  })

  it('ignores partitions that are not selected', () => {
    expect(
      planNotices([createPlannedOffset('orders', 4, { note: 'log-end', isSelected: false })], true),
    ).toEqual([])
  })
})

describe('buildPlanRows', () => {
  it('returns a totals row for each topic, and omits the partitions of collapsed topics', () => {
    const rows = buildPlanRows(partitions, {
      isSelected: ({ topic }) => topic === 'orders',
      isCollapsed: (_, selectedCount) => selectedCount === 0,
    })
    expect(rows.map((row) => (row.kind === 'topic' ? row.topic : partitionKey(row.plannedOffset)))).toEqual([
      'orders',
      'orders-0',
      'orders-1',
      'payments',
    ])
    expect(rows[0]).toMatchObject({
      readAgain: exactFigure(12, 0),
      skipped: exactFigure(0, 0),
      selectedCount: 2,
    })
  })
})

describe('withAppliedResult', () => {
  it('shows the applied offsets, and leaves failed and unchanged partitions without a new offset', () => {
    const result = {
      partitions: [
        { topic: 'orders', partition: 0, previousOffset: 10, committedOffset: 12, error: null },
        { topic: 'orders', partition: 1, previousOffset: 10, committedOffset: 10, error: 'No leader.' },
      ],
    }
    const rows = withAppliedResult(partitions, result)
    expect(rows.map(({ newOffset, skipped, error }) => [newOffset, numberOf(skipped), error])).toEqual([
      [12, 2, null],
      [null, 0, 'No leader.'],
      [null, 0, null],
    ])
    expect(calculateTotals(rows)).toMatchObject({
      readAgain: exactFigure(0, 0),
      skipped: { kind: 'atMost', roughValue: 2 },
    })
  })
})

describe('draft', () => {
  const draft = createDraft(1_700_000_000_000, { source: null, topics: [] })

  it('returns no strategy until the user has entered the value that the strategy needs', () => {
    const context = { timeZone: 'utc', nowMs: 0 } as const
    expect(toResetStrategy({ ...draft, strategy: 'shift' }, context)).toBeNull()
    expect(toResetStrategy({ ...draft, strategy: 'shift', shiftBy: -5 }, context)).toEqual({
      type: 'shift',
      by: -5,
    })
  })

  it('stores a selection of all partitions as null', () => {
    const draftWithoutFirst = selectPartitions(draft, partitions, {
      ids: partitions.slice(0, 1),
      isSelected: false,
    })
    expect(draftWithoutFirst.selected?.map(partitionKey)).toEqual(['orders-1', 'payments-0'])
    expect(
      selectPartitions(draftWithoutFirst, partitions, { ids: partitions, isSelected: true }).selected,
    ).toBeNull()
  })

  it('keeps at most one manual offset per partition', () => {
    const draftWithManualOffset = setManualOffset(
      setManualOffset(draft, { topic: 'orders', partition: 0 }, 3),
      { topic: 'orders', partition: 0 },
      5,
    )
    expect(draftWithManualOffset.moved).toEqual([{ topic: 'orders', partition: 0, offset: 5 }])
    expect(setManualOffset(draftWithManualOffset, { topic: 'orders', partition: 0 }, null).moved).toEqual([])
  })
})

it('notices offsets that have moved since a reset, but not in a reading from before it', () => {
  const row = { topic: 'clicks', partition: 0, previousOffset: 9, committedOffset: 0, error: null }
  const result = { appliedAtMs: 10_000, partitions: [row] }
  const read = (sampledAtMs: number, committedOffset: number) => ({
    sampledAtMs,
    partitions: [{ ...row, committedOffset }],
  })
  expect(
    [read(15_000, 429), read(15_000, 0), read(10_100, 429)].map((group) => hasMovedSince(result, group)),
  ).toEqual([true, false, false])
})
