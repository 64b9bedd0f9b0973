import { describe, expect, it } from 'vitest'
import { type RecordFilter, type RecordPreview, type ScanInput, searchFilter } from '#contract/messages'
import { ConnectionId } from '#contract/values'
import { continueLive, continueWithAddedFilters, matchingRows } from './narrow.ts'
import { applyEvents, EMPTY_SCAN } from './scan-model.ts'

const INPUT: ScanInput = {
  connectionId: ConnectionId.parse('local'),
  topic: 'orders',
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

function row(offset: number, value: string, change: Partial<RecordPreview> = {}): RecordPreview {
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
    ...change,
  }
}

const rows = [row(3, '{"total":100}'), row(2, '{"total":20}'), row(1, '{"name":"Ada"}')]
const offsetsOf = (found: readonly RecordPreview[] | undefined) => found?.map(({ offset }) => offset)

const total: RecordFilter = {
  target: { type: 'field', path: ['total'] },
  operator: 'atLeast',
  value: '50',
  isNegated: false,
  isCaseSensitive: false,
}

describe('matchingRows', () => {
  it.each([
    ['a comparison of a field', total, [3]],
    ['a text search that ignores case', searchFilter('ada'), [1]],
    ['a negated comparison', { ...total, isNegated: true }, [2, 1]],
    ['an offset', { ...total, target: { type: 'offset' }, operator: 'less', value: '3' }, [2, 1]],
  ] as const)('returns the rows that match %s', (_, filter, offsets) => {
    const matching = matchingRows(rows, INPUT, { ...INPUT, filters: [filter as RecordFilter] })
    expect(offsetsOf(matching?.rows)).toEqual(offsets)
    expect(matching?.isComplete).toBe(true)
  })

  it('is incomplete if the search term might be in a header or in the truncated part of a value', () => {
    const long = row(5, '{"note":"lamp', { value: { ...payload, text: 'a lamp', isTruncated: true } })
    const headers = row(4, 'x', { headerCount: 1 })
    const search = (text: string) =>
      matchingRows([long, headers], INPUT, { ...INPUT, filters: [searchFilter(text)] })
    expect(search('lamp')).toMatchObject({ rows: [long], isComplete: false })
    expect(search('desk')).toMatchObject({ rows: [], isComplete: false })
  })

  it('is incomplete after a condition was removed', () => {
    const matching = matchingRows(rows, { ...INPUT, filters: [total] }, INPUT)
    expect(matching).toEqual({ rows, isComplete: false })
  })

  it('returns null for a new JavaScript condition', () => {
    expect(matchingRows(rows, INPUT, { ...INPUT, predicate: 'value.total > 1' })).toBeNull()
  })
})

const read = (scannedRecords: number, rest: { partition: number; from: number; to: number }[]) =>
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
        scannedBytes: 9,
        elapsedMs: 5,
        rest,
      },
    ],
    INPUT,
  )

describe('continueWithAddedFilters', () => {
  const next = { ...INPUT, filters: [total] }

  it('keeps the matches of a long scan, and continues with the other ranges', () => {
    const rest = [{ partition: 0, from: 0, to: 1 }]
    const continuation = continueWithAddedFilters(read(20_000, rest), INPUT, next)
    expect(offsetsOf(continuation?.model.rows)).toEqual([3])
    expect(continuation).toMatchObject({
      model: { matchedRecords: 1, scannedRecords: 20_000 },
      ranges: rest,
    })
  })

  it('returns null for a short scan, which is repeated to find the latest records', () => {
    expect(continueWithAddedFilters(read(500, []), INPUT, next)).toBeNull()
  })
})

it('continueLive resumes at the next unread offset and keeps the rows before it', () => {
  const live = { ...INPUT, from: { type: 'live' } } as const
  const rest = [{ partition: 0, from: 3, to: Number.MAX_SAFE_INTEGER }]
  const continuation = continueLive(read(500, rest), live, { ...live, filters: [{ ...total, value: '1' }] })
  expect(offsetsOf(continuation?.model.rows)).toEqual([2])
  expect(continuation?.ranges).toEqual(rest)
})
