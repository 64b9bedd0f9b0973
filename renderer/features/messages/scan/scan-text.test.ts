import { describe, expect, it } from 'vitest'
import { AppError } from '#contract/errors'
import { EMPTY_SCAN } from './scan-model.ts'
import {
  abbreviatePartitions,
  failedPartitionsText,
  formatResultCount,
  skippedBatchesText,
} from './scan-text.ts'

const failedPartition = (partition: number, error = 'It has no leader.') => ({
  partition,
  fromOffset: 0,
  toOffset: 0,
  position: 0,
  error,
  skipped: null,
})

describe('the message about unreadable partitions', () => {
  it('lists a few partitions and counts the others', () => {
    const everyThirdPartition = Array.from({ length: 333 }, (_, index) => index * 3)
    expect(abbreviatePartitions(everyThirdPartition)).toBe('0, 3, 6, 9, 12 and 328 more')
    expect(abbreviatePartitions([0, 1, 2, 3, 4, 5, 6, 9])).toBe('0-6, 9')
    const message = failedPartitionsText(
      everyThirdPartition.map((partition) => failedPartition(partition)),
      1_000,
    )
    expect(message).toBe(
      '333 of 1,000 partitions could not be read: 0, 3, 6, 9, 12 and 328 more. It has no leader.',
    )
    expect(failedPartitionsText([failedPartition(2)], 3)).toBe(
      'Partition 2 could not be read. It has no leader.',
    )
  })

  it('omits the reason if the partitions have different reasons', () => {
    expect(failedPartitionsText([failedPartition(1), failedPartition(2, 'Its disk failed.')], 3)).toBe(
      '2 of 3 partitions could not be read: 1, 2.',
    )
  })

  it('describes a single skipped batch, and gives the count if there are several', () => {
    const skippedBatch = { partition: 0, batchCount: 1, offset: 5, reason: 'it is broken; it was skipped' }
    expect(skippedBatchesText([skippedBatch])).toBe('Partition 0, offset 5: it is broken; it was skipped.')
    expect(skippedBatchesText([skippedBatch, { ...skippedBatch, partition: 4, batchCount: 2 }])).toBe(
      'Skipped 3 batches in partitions 0, 4. One is at partition 0, offset 5: it is broken; it was skipped.',
    )
  })
})

describe('the record count shown for an incomplete scan', () => {
  const payload = { kind: 'text', sizeBytes: 1, text: 'x', isTruncated: false } as const
  const row = {
    topicId: null,
    partition: 0,
    offset: 0,
    timestampMs: 0,
    timestampType: 'createTime',
    key: payload,
    value: payload,
    headerCount: 0,
    sizeBytes: 2,
  } as const
  const scan = {
    input: null,
    model: EMPTY_SCAN,
    state: 'failed',
    error: new AppError('not-connected', 'No broker responds.'),
    staleRows: [row, row],
    staleRowsMatchFilter: true,
  } as const

  it('counts the loaded rows that the list shows', () => {
    expect(formatResultCount(scan, true)).toBe('2 loaded matches')
    expect(formatResultCount(scan, false)).toBe('2 loaded records')
  })

  it('does not count the previous rows after a stop, because the list no longer shows them', () => {
    expect(formatResultCount({ ...scan, state: 'ended', error: null }, true)).toBe('No match so far')
  })

  it('calls the matches loaded while a search has read nothing', () => {
    expect(formatResultCount({ ...scan, state: 'running', error: null }, true)).toBe('2 loaded matches')
  })

  it('claims no count if no partition could be read', () => {
    const model = { ...EMPTY_SCAN, partitions: [failedPartition(0)] }
    expect(formatResultCount({ ...scan, model, state: 'ended', staleRows: [] }, false)).toBe('Not read')
    expect(formatResultCount({ ...scan, staleRows: [] }, true)).toBe('Not searched')
  })

  it('does not count rows that the filter was not applied to', () => {
    expect(formatResultCount({ ...scan, staleRowsMatchFilter: false }, true)).toBe('Not searched')
  })
})
