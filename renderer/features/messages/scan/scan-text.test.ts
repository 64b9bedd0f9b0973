import { describe, expect, it } from 'vitest'
import { AppError } from '#contract/errors'
import { EMPTY_SCAN } from './scan-model.ts'
import { countText, failedText, namePartitions, skippedText } from './scan-text.ts'

const failed = (partition: number, error = 'It has no leader.') => ({
  partition,
  fromOffset: 0,
  toOffset: 0,
  position: 0,
  error,
  skipped: null,
})

describe('the text about unread partitions', () => {
  it('lists a few partitions and counts the others', () => {
    const every3rd = Array.from({ length: 333 }, (_, at) => at * 3)
    expect(namePartitions(every3rd)).toBe('0, 3, 6, 9, 12 and 328 more')
    expect(namePartitions([0, 1, 2, 3, 4, 5, 6, 9])).toBe('0-6, 9')
    const words = failedText(
      every3rd.map((partition) => failed(partition)),
      1_000,
    )
    expect(words).toBe(
      '333 of 1\u202f000 partitions could not be read: 0, 3, 6, 9, 12 and 328 more. It has no leader.',
    )
    expect(failedText([failed(2)], 3)).toBe('Partition 2 could not be read. It has no leader.')
  })

  it('omits the reason if the partitions have different reasons', () => {
    expect(failedText([failed(1), failed(2, 'Its disk failed.')], 3)).toBe(
      '2 of 3 partitions could not be read: 1, 2.',
    )
  })

  it('describes a single skipped batch, or counts them', () => {
    const one = { partition: 0, batchCount: 1, offset: 5, reason: 'it is broken; it was skipped' }
    expect(skippedText([one])).toBe('Partition 0, offset 5: it is broken; it was skipped.')
    expect(skippedText([one, { ...one, partition: 4, batchCount: 2 }])).toBe(
      '3 batches of partitions 0, 4 were skipped. The first is at partition 0, offset 5: it is broken; it was skipped.',
    )
  })
})

describe('the count of an incomplete scan', () => {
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
    expect(countText(scan, true)).toBe('2 loaded matches')
    expect(countText(scan, false)).toBe('2 loaded records')
  })

  it('does not count the previous rows after a stop, because the list no longer shows them', () => {
    expect(countText({ ...scan, state: 'ended', error: null }, true)).toBe('0 matches')
  })

  it('does not count rows that were not tested', () => {
    expect(countText({ ...scan, staleRowsMatchFilter: false }, true)).toBe('Not searched')
  })
})
