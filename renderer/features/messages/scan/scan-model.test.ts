import { describe, expect, it } from 'vitest'
import type { RecordPreview, ScanEvent } from '#contract/kafka/messages'
import {
  applyEvents,
  calculateLag,
  countNewerOffsets,
  EMPTY_SCAN,
  failedPartitions,
  getSkippedPartitions,
  MAX_LIVE_ROWS,
  modelForResuming,
} from './scan-model.ts'

const payload = { kind: 'text', sizeBytes: 1, text: 'x', isTruncated: false } as const

function row(partition: number, offset: number, timestampMs: number): RecordPreview {
  return {
    topicId: null,
    partition,
    offset,
    timestampMs,
    timestampType: 'createTime',
    key: payload,
    value: payload,
    headerCount: 0,
    sizeBytes: 2,
  }
}

const recordAddresses = (rows: readonly RecordPreview[]) =>
  rows.map(({ partition, offset }) => `${partition}@${offset}`)
const recordsEvent = (...rows: RecordPreview[]) => ({ type: 'records', records: rows }) as const

describe('a scan', () => {
  it('keeps the order of the rows', () => {
    const input = { from: { type: 'earliest' } } as const
    const firstModel = applyEvents(EMPTY_SCAN, [recordsEvent(row(0, 5, 50), row(0, 6, 40))], input)
    const secondModel = applyEvents(firstModel, [recordsEvent(row(1, 2, 45))], input)
    expect(recordAddresses(secondModel.rows)).toEqual(['0@5', '0@6', '1@2'])
  })

  it('keeps its rows, counters and partition errors when it resumes after it has reached the row limit', () => {
    const input = { from: { type: 'earliest' } } as const
    const counters = {
      matchedRecords: 2,
      restScannedRecords: 0,
      caveats: [],
      undecoded: null,
      scannedBytes: 10,
      elapsedMs: 5,
      rest: [],
    }
    const healthyPartition = {
      partition: 0,
      fromOffset: 0,
      toOffset: 4,
      position: 2,
      error: null,
      skipped: null,
    }
    const failedPartition = {
      partition: 1,
      fromOffset: 0,
      toOffset: 0,
      position: 0,
      error: 'No leader',
      skipped: null,
    }
    const rest = [{ partition: 0, from: 0, to: 2 }]
    const modelAtLimit = applyEvents(
      EMPTY_SCAN,
      [
        recordsEvent(row(0, 3, 3), row(0, 2, 2)),
        { type: 'progress', partitions: [healthyPartition, failedPartition], scannedRecords: 2, ...counters },
        { type: 'done', reason: 'limit', rest },
      ],
      input,
    )
    expect(modelAtLimit).toMatchObject({ end: 'limit', rest })
    const nextModel = applyEvents(
      modelForResuming(modelAtLimit),
      [
        recordsEvent(row(0, 1, 1), row(0, 0, 0)),
        {
          type: 'progress',
          partitions: [{ ...healthyPartition, position: 4 }],
          scannedRecords: 3,
          ...counters,
        },
        { type: 'done', reason: 'end', rest: [] },
      ],
      input,
    )
    expect(recordAddresses(nextModel.rows)).toEqual(['0@3', '0@2', '0@1', '0@0'])
    expect(nextModel).toMatchObject({ end: 'end', rest: [], scannedRecords: 5, elapsedMs: 10 })
    expect(failedPartitions(nextModel)).toEqual([failedPartition])
  })

  it('rereads the rows received since the last progress event when it resumes after a stop', () => {
    const input = { from: { type: 'earliest' } } as const
    const rest = [{ partition: 0, from: 2, to: 9 }]
    const stoppedModel = applyEvents(
      EMPTY_SCAN,
      [
        recordsEvent(row(0, 0, 0), row(0, 1, 1)),
        {
          type: 'progress',
          partitions: [],
          scannedRecords: 5,
          matchedRecords: 4,
          restScannedRecords: 3,
          caveats: [],
          undecoded: null,
          scannedBytes: 0,
          elapsedMs: 0,
          rest,
        },
        recordsEvent(row(0, 2, 2)),
      ],
      input,
    )
    expect(stoppedModel).toMatchObject({ end: null, rest })
    expect(recordAddresses(modelForResuming(stoppedModel).rows)).toEqual(['0@0', '0@1'])
    expect(modelForResuming(stoppedModel).previousTotals).toMatchObject({
      scannedRecords: 2,
      matchedRecords: 2,
    })
    // The user can stop again before the next progress event.
    expect(modelForResuming(stoppedModel).rest).toEqual(rest)
  })

  it('adds live records at the top and drops the oldest', () => {
    const input = { from: { type: 'live' }, limit: 1 } as const
    const liveRows = Array.from({ length: MAX_LIVE_ROWS }, (_, offset) => row(0, offset, offset))
    const fullModel = applyEvents(EMPTY_SCAN, [recordsEvent(...liveRows)], input)
    const nextModel = applyEvents(fullModel, [recordsEvent(row(0, MAX_LIVE_ROWS, 1))], input)
    expect(nextModel.rows).toHaveLength(MAX_LIVE_ROWS)
    expect(nextModel.rows[0]?.offset).toBe(MAX_LIVE_ROWS)
  })

  it('sums skipped batches across resumed scans, and reports the first skipped offset of each partition', () => {
    const input = { from: { type: 'earliest' } } as const
    const counters = {
      scannedRecords: 0,
      matchedRecords: 0,
      restScannedRecords: 0,
      caveats: [],
      undecoded: null,
      scannedBytes: 0,
      elapsedMs: 0,
      rest: [],
    }
    const progressWithSkips = (partition: number, offset: number, batchCount: number) =>
      ({
        partition,
        fromOffset: 0,
        toOffset: 9,
        position: 9,
        error: null,
        skipped: { batchCount, offset, reason: 'r' },
      }) as const
    const firstModel = applyEvents(
      EMPTY_SCAN,
      [{ type: 'progress', partitions: [progressWithSkips(1, 5, 2)], ...counters }],
      input,
    )
    const nextModel = applyEvents(
      modelForResuming(firstModel),
      [
        {
          type: 'progress',
          partitions: [progressWithSkips(1, 8, 1), progressWithSkips(0, 3, 1)],
          ...counters,
        },
      ],
      input,
    )
    expect(getSkippedPartitions(nextModel)).toEqual([
      { partition: 0, offset: 3, batchCount: 1, reason: 'r' },
      { partition: 1, offset: 5, batchCount: 3, reason: 'r' },
    ])
    expect(getSkippedPartitions(modelForResuming(nextModel))).toEqual(getSkippedPartitions(nextModel))
  })
})

it('counts how many records a live tail is behind', () => {
  const partition = { fromOffset: 0, error: null, skipped: null }
  const partitions = [
    { ...partition, partition: 0, position: 70, toOffset: 100 },
    { ...partition, partition: 1, position: 5, toOffset: 5 },
  ]
  expect(calculateLag(partitions)).toBe(30)
})

it('counts undecoded records once across resumed scans, and knows what was written since', () => {
  const progress = (toOffset: number, count: number, restCount: number): ScanEvent => ({
    type: 'progress',
    partitions: [{ partition: 0, fromOffset: 0, toOffset, position: 0, error: null, skipped: null }],
    scannedRecords: 10,
    matchedRecords: 0,
    restScannedRecords: restCount,
    caveats: [],
    undecoded: { count, restCount, reason: 'No schema.' },
    scannedBytes: 0,
    elapsedMs: 0,
    rest: [],
  })
  const input = { from: { type: 'earliest' } } as const
  const firstRun = applyEvents(EMPTY_SCAN, [progress(11_766, 5, 2)], input)
  const model = applyEvents(modelForResuming(firstRun), [progress(1_766, 4, 0)], input)
  expect(model.undecoded?.count).toBe(7)
  expect(countNewerOffsets(model, [15_896])).toBe(4_130)
})

it('tells the partitions of several topics apart, and keeps naming a failed topic in further runs', () => {
  const input = { from: { type: 'earliest' } } as const
  const counts = {
    scannedRecords: 2,
    matchedRecords: 2,
    restScannedRecords: 0,
    scannedBytes: 0,
    elapsedMs: 0,
  }
  const progress = { ...counts, type: 'progress', undecoded: null, caveats: [] } as const
  const failedTopics = [{ topic: 'c', message: 'Denied' }]
  const rest = [{ topic: 'b', partition: 0, from: 5, to: 9 }]
  const rows = ['a', 'b'].map((topic) => ({ ...row(0, 5, 50), topic }))
  const first = applyEvents(
    EMPTY_SCAN,
    [recordsEvent(...rows), { ...progress, partitions: [], failedTopics, rest }],
    input,
  )
  expect(
    applyEvents(modelForResuming(first), [{ ...progress, partitions: [], failedTopics: [], rest }], input),
  ).toMatchObject({
    rows: [{ topic: 'a' }],
    failedTopics,
  })
})
