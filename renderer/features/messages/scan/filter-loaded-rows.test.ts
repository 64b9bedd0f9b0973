import { describe, expect, it } from 'vitest'
import type { RecordPreview, TopicsScan } from '#contract/kafka/messages'
import { createSearchFilter, type RecordFilter } from '#contract/types/record-filter'
import { ConnectionId } from '#contract/values'
import { continueLiveTail, continueWithAddedFilters, filterLoadedRows } from './filter-loaded-rows.ts'
import { applyEvents, EMPTY_SCAN } from './scan-model.ts'

const INPUT: TopicsScan = {
  connectionId: ConnectionId.parse('local'),
  topics: [{ topic: 'orders' }],
  from: { type: 'earliest' },
  to: { type: 'latest' },
  order: 'newest',
  partitions: [],
  limit: 10_000,
  readLimit: null,
  filters: [],
  predicate: '',
  isolation: 'readCommitted',
}

const payload = { kind: 'text', sizeBytes: 1, text: 'k', isTruncated: false } as const

function row(offset: number, value: string, overrides: Partial<RecordPreview> = {}): RecordPreview {
  return {
    topicId: null,
    partition: 0,
    offset,
    timestampMs: offset,
    timestampType: 'createTime',
    key: payload,
    value: { ...payload, kind: 'json', text: value },
    headerCount: 0,
    sizeBytes: 2,
    ...overrides,
  }
}

const rows = [row(3, '{"total":100}'), row(2, '{"total":20}'), row(1, '{"name":"Ada"}')]
const offsetsOf = (matchedRows: readonly RecordPreview[] | undefined) =>
  matchedRows?.map(({ offset }) => offset)

const totalFilter: RecordFilter = {
  target: { type: 'field', path: ['total'] },
  operator: 'atLeast',
  value: '50',
  isNegated: false,
  isCaseSensitive: false,
}

describe('filterLoadedRows', () => {
  it.each([
    ['a comparison of a field', totalFilter, [3]],
    ['a case-insensitive text search', createSearchFilter('ada'), [1]],
    ['a negated comparison', { ...totalFilter, isNegated: true }, [2, 1]],
    ['an offset', { ...totalFilter, target: { type: 'offset' }, operator: 'less', value: '3' }, [2, 1]],
  ] as const)('returns the rows that match %s', (_, filter, offsets) => {
    const filterResult = filterLoadedRows(rows, INPUT, { ...INPUT, filters: [filter as RecordFilter] })
    expect(offsetsOf(filterResult?.rows)).toEqual(offsets)
    expect(filterResult?.isComplete).toBe(true)
  })

  it('marks the result as incomplete if the search term might be in a header or in the truncated part of a value', () => {
    const truncatedRow = row(5, '{"note":"lamp', { value: { ...payload, text: 'a lamp', isTruncated: true } })
    const rowWithHeaders = row(4, 'x', { headerCount: 1 })
    const search = (text: string) =>
      filterLoadedRows([truncatedRow, rowWithHeaders], INPUT, {
        ...INPUT,
        filters: [createSearchFilter(text)],
      })
    expect(search('lamp')).toMatchObject({ rows: [truncatedRow], isComplete: false })
    expect(search('desk')).toMatchObject({ rows: [], isComplete: false })
  })

  it('marks the result as incomplete after a condition is removed', () => {
    const filterResult = filterLoadedRows(rows, { ...INPUT, filters: [totalFilter] }, INPUT)
    expect(filterResult).toEqual({ rows, isComplete: false })
  })

  it('returns null for a new JavaScript condition', () => {
    expect(filterLoadedRows(rows, INPUT, { ...INPUT, predicate: 'value.total > 1' })).toBeNull()
  })
})

const modelAfterScan = (
  scannedRecords: number,
  unreadRanges: { partition: number; from: number; to: number }[],
) =>
  applyEvents(
    EMPTY_SCAN,
    [
      { type: 'records', records: [...rows] },
      {
        type: 'progress',
        partitions: [],
        scannedRecords,
        matchedRecords: 3,
        restScannedRecords: 0,
        caveats: [],
        undecoded: null,
        scannedBytes: 9,
        elapsedMs: 5,
        rest: unreadRanges,
      },
    ],
    INPUT,
  )

describe('continueWithAddedFilters', () => {
  const nextInput = { ...INPUT, filters: [totalFilter] }

  it('keeps the matches of a long scan, and continues with the unread offset ranges', () => {
    const unreadRanges = [{ partition: 0, from: 0, to: 1 }]
    const continuation = continueWithAddedFilters(modelAfterScan(20_000, unreadRanges), INPUT, nextInput)
    expect(offsetsOf(continuation?.model.rows)).toEqual([3])
    expect(continuation).toMatchObject({
      model: { matchedRecords: 1, scannedRecords: 20_000 },
      ranges: unreadRanges,
    })
  })

  it('returns null for a short scan, so that the scan restarts and includes the latest records', () => {
    expect(continueWithAddedFilters(modelAfterScan(500, []), INPUT, nextInput)).toBeNull()
  })
})

it('continueLiveTail resumes at the next unread offset and keeps the rows before it', () => {
  const liveInput = { ...INPUT, from: { type: 'live' } } as const
  const unreadRanges = [{ partition: 0, from: 3, to: Number.MAX_SAFE_INTEGER }]
  const continuation = continueLiveTail(modelAfterScan(500, unreadRanges), liveInput, {
    ...liveInput,
    filters: [{ ...totalFilter, value: '1' }],
  })
  expect(offsetsOf(continuation?.model.rows)).toEqual([2])
  expect(continuation?.ranges).toEqual(unreadRanges)
})
