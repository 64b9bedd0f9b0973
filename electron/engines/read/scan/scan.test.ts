/**
 * Tests scans with simulated partitions and real batches. The tests advance a manual clock between event loop turns.
 */

import { setImmediate as nextEventLoopTurn } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import { KafkaError } from '#broker/protocol'
import { writeCrc } from '#broker/protocol/record-batch'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { listSeeds } from '#broker/testing/case-counts'
import type { ScanEvent, ScanInput, ScanRange } from '#contract/kafka/messages'
import { createSearchFilter } from '#contract/types/record-filter'
import {
  createFakeClient,
  DEFAULT_SCAN_INPUT,
  type FakePartition,
  fetchTimeoutTriggers,
} from '../../../testing/scan-fixture.ts'
import { type ScanOptions, scan } from './scan.ts'

/** Returns a batch whose header declares gzip compression, but whose payload is not valid gzip data. */
function withInvalidGzip(batch: Buffer): Buffer {
  const corruptBatch = Buffer.concat([batch.subarray(0, 61), Buffer.from('garbage')])
  corruptBatch.writeInt32BE(corruptBatch.length - 12, 8)
  corruptBatch.writeInt16BE(1, 21)
  return withChecksum(corruptBatch)
}

/** Returns a copy of the batch in which the last record is truncated. The length and the checksum are valid. */
function withTruncatedRecords(batch: Buffer): Buffer {
  const corruptBatch = Buffer.from(batch.subarray(0, batch.length - 4))
  corruptBatch.writeInt32BE(corruptBatch.length - 12, 8)
  return withChecksum(corruptBatch)
}

/** Recomputes the checksum of the batch in place, and returns the batch. */
function withChecksum(batch: Buffer): Buffer {
  writeCrc(batch, 0, batch.length)
  return batch
}

const random = new SeededRandom(3)

async function runScan(client: ScanOptions['client'], overrides: Partial<ScanInput>) {
  const clock = new ManualClock()
  const signal = new AbortController().signal
  const events: ScanEvent[] = []
  let isDone = false
  const whenScanEnds = (async () => {
    for await (const event of scan({
      client,
      input: { ...DEFAULT_SCAN_INPUT, ...overrides },
      clock,
      random,
      signal,
    }))
      events.push(event)
  })()
  const markDone = () => {
    isDone = true
  }
  whenScanEnds.then(markDone, markDone)
  for (let turn = 0; turn < 5_000 && !isDone; turn += 1) {
    await nextEventLoopTurn()
    clock.advance(10)
    if (clock.monotonicMs() % 8_000 < 10) for (const expire of fetchTimeoutTriggers.splice(0)) expire()
  }
  await whenScanEnds
  const rows = events.flatMap((event) => (event.type === 'records' ? event.records : []))
  const doneEvent = events.find((event) => event.type === 'done')
  const progress = events.findLast((event) => event.type === 'progress')
  return {
    recordIds: rows.map(({ partition, offset }) => `${partition}@${offset}`),
    timestampsMs: rows.map(({ timestampMs }) => timestampMs),
    reason: doneEvent?.reason,
    rest: doneEvent?.rest ?? [],
    errors: progress?.partitions.filter(({ error }) => error !== null) ?? [],
    skipped: progress?.partitions.flatMap(({ partition, skipped }) =>
      skipped === null ? [] : [{ partition, ...skipped }],
    ),
    scannedRecords: progress?.scannedRecords,
    matchedRecords: progress?.matchedRecords,
    restScannedRecords: progress?.restScannedRecords,
    elapsedMs: progress?.elapsedMs ?? Number.POSITIVE_INFINITY,
  }
}

const sortAscending = (values: readonly number[]) => [...values].sort((a, b) => a - b)
const sortDescending = (values: readonly number[]) => sortAscending(values).reverse()

/** A clock that advances by one millisecond each time it is read. */
class BusyClock extends ManualClock {
  override monotonicMs(): number {
    this.advance(1)
    return super.monotonicMs()
  }
}

/** Creates partitions with very different record counts and interleaved timestamps. */
function createPartitions(): FakePartition[] {
  const random = new SeededRandom(7)
  return [400, 30, 3, 0, 150].map((count) => {
    let timestampMs = 1_000
    return { timestamps: Array.from({ length: count }, () => (timestampMs += 1 + random.below(50))) }
  })
}

const sortedTimestamps = (partitions: readonly FakePartition[]) =>
  sortAscending(partitions.flatMap(({ timestamps }) => timestamps))

describe('a scan over several partitions', () => {
  it('returns the rows of all partitions in the order of their timestamps', async () => {
    const partitions = createPartitions()
    const { timestampsMs, recordIds, reason } = await runScan(createFakeClient(partitions), { limit: 60 })
    expect(timestampsMs).toEqual(sortedTimestamps(partitions).slice(0, 60))
    expect(new Set(recordIds.map((recordId) => recordId.split('@')[0])).size).toBeGreaterThan(2)
    expect(reason).toBe('limit')
  })

  it.each(['oldest', 'newest'] as const)(
    'counts each record only once when the scan is resumed, %s first',
    async (order) => {
      const input = { order, limit: 25, filters: [createSearchFilter('1')] }
      const firstScan = await runScan(createFakeClient(createPartitions()), input)
      const resumedScan = await runScan(createFakeClient(createPartitions()), {
        ...input,
        limit: 1_000,
        ranges: firstScan.rest,
      })
      expect(firstScan.restScannedRecords).toBeGreaterThan(0)
      const notRescannedCount = (firstScan.scannedRecords ?? 0) - (firstScan.restScannedRecords ?? 0)
      expect(notRescannedCount + (resumedScan.scannedRecords ?? 0)).toBe(
        sortedTimestamps(createPartitions()).length,
      )
    },
  )

  it('does not count matches twice when they are dropped from a full buffer and read again', async () => {
    // The newest records do not match, so the scan reads increasingly large offset ranges. All records below offset
    // 1000 match.
    const timestamps = Array.from({ length: 2_000 }, (_, offset) => offset)
    const offsetBelow1000Filter = {
      ...createSearchFilter('1000'),
      target: { type: 'offset' },
      operator: 'less',
    } as const
    const scanResult = await runScan(createFakeClient([{ timestamps }]), {
      order: 'newest',
      limit: 20,
      filters: [offsetBelow1000Filter],
    })
    const unreadCount = (scanResult.rest[0]?.to ?? 0) - (scanResult.restScannedRecords ?? 0)
    expect(scanResult.scannedRecords).toBe(2_000 - unreadCount)
    expect(scanResult.matchedRecords).toBe(1_000 - unreadCount)
  })

  it('fails if the start position is a group without committed offsets', async () => {
    await expect(
      runScan(createFakeClient(createPartitions()), { from: { type: 'group', groupId: 'nope' } }),
    ).rejects.toMatchObject({ code: 'invalid-input', message: expect.stringContaining('nope') })
  })

  it('keeps the offset order of a partition if its timestamps decrease', async () => {
    const { recordIds } = await runScan(
      createFakeClient([{ timestamps: [50, 10, 60] }, { timestamps: [20, 55] }]),
      {},
    )
    expect(recordIds).toEqual(['1@0', '0@0', '0@1', '1@1', '0@2'])
  })

  it('merges the rows of a scan that starts at a timestamp or an offset', async () => {
    const partitions = createPartitions()
    const middleTimestampMs = sortedTimestamps(partitions)[200] ?? 0
    const fromTimestamp = await runScan(createFakeClient(partitions), {
      from: { type: 'timestamp', timestampMs: middleTimestampMs },
      limit: 40,
    })
    expect(fromTimestamp.timestampsMs).toEqual(
      sortedTimestamps(partitions)
        .filter((time) => time >= middleTimestampMs)
        .slice(0, 40),
    )
    const offset = await runScan(createFakeClient(partitions), {
      from: { type: 'offset', offset: 20 },
      limit: 40,
    })
    const expected = sortAscending(partitions.flatMap(({ timestamps }) => timestamps.slice(20))).slice(0, 40)
    expect(offset.timestampsMs).toEqual(expected)
  })

  it('returns the newest records of all partitions first', async () => {
    const partitions = createPartitions()
    const { timestampsMs, reason } = await runScan(createFakeClient(partitions), {
      order: 'newest',
      limit: 60,
    })
    expect(timestampsMs).toEqual(sortDescending(sortedTimestamps(partitions)).slice(0, 60))
    expect(reason).toBe('limit')
  })

  it.each(['oldest', 'newest'] as const)('resumes without gaps or duplicates, %s first', async (order) => {
    const partitions = createPartitions()
    const client = createFakeClient(partitions)
    const recordIds: string[] = []
    let ranges: readonly ScanRange[] | undefined
    let reason: string | undefined = 'limit'
    for (let round = 0; round < 30 && reason === 'limit'; round += 1) {
      const scanResult = await runScan(client, {
        order,
        limit: 50,
        ...(ranges === undefined ? {} : { ranges: [...ranges] }),
      })
      recordIds.push(...scanResult.recordIds)
      ranges = scanResult.rest
      reason = scanResult.reason
    }
    expect(reason).toBe('end')
    expect(recordIds).toHaveLength(583)
    expect(new Set(recordIds).size).toBe(583)
  })

  it.each(['oldest', 'newest'] as const)(
    'reads only the %s records if `readLimit` is set, and reads the remaining records when it is resumed',
    async (order) => {
      const client = createFakeClient([
        { timestamps: sortAscending(Array.from({ length: 900 }, (_, index) => index * 2)) },
        { timestamps: Array.from({ length: 100 }, (_, index) => index * 18) },
      ])
      const firstScan = await runScan(client, { order, limit: 1_000, readLimit: 100 })
      expect(firstScan).toMatchObject({ reason: 'limit', scannedRecords: 100 })
      expect(firstScan.recordIds.filter((recordId) => recordId.startsWith('1@'))).toHaveLength(10)
      expect(firstScan.recordIds[0]).toBe(order === 'newest' ? '0@899' : '0@0')
      const resumedScan = await runScan(client, { order, limit: 1_000, ranges: [...firstScan.rest] })
      expect(resumedScan).toMatchObject({ reason: 'end', rest: [] })
      expect(new Set([...firstScan.recordIds, ...resumedScan.recordIds]).size).toBe(1_000)
    },
  )

  it.each([
    ['newest', { sizeBytes: 2_000, durationMs: 1e9 }],
    ['oldest', { sizeBytes: 2_000, durationMs: 1e9 }],
    ['newest', { sizeBytes: 1e9, durationMs: 0 }],
    ['oldest', { sizeBytes: 1e9, durationMs: 0 }],
  ] as const)(
    'stops at its budget, and finds each match once when resumed: %s first, %o',
    async (order, budget) => {
      const lengths = [450, 0, 230, 3]
      const client = createFakeClient(
        lengths.map((length) => ({ timestamps: Array.from({ length }, (_, index) => index) })),
      )
      const search = { order, budget, limit: 1_000, filters: [createSearchFilter('7')] }
      let result = await runScan(client, search)
      expect(result.reason).toBe('budget')
      const recordIds = [...result.recordIds]
      for (let round = 0; round < 200 && result.reason === 'budget'; round += 1) {
        result = await runScan(client, { ...search, ranges: [...result.rest] })
        recordIds.push(...result.recordIds)
      }
      expect(result).toMatchObject({ reason: 'end', rest: [] })
      const allIds = lengths.flatMap((length, partition) =>
        Array.from({ length }, (_, offset) => `${partition}@${offset}`),
      )
      expect(recordIds.toSorted()).toEqual(allIds.filter((id) => id.includes('7')).toSorted())
    },
  )

  it('reads exactly `readLimit` records, including a record from a very small partition', async () => {
    const partitions = [700, 0, 333, 2].map((length) => ({
      timestamps: Array.from({ length }, (_, index) => index),
    }))
    const { recordIds, scannedRecords } = await runScan(createFakeClient(partitions), {
      order: 'newest',
      limit: 1_000,
      readLimit: 100,
    })
    expect(scannedRecords).toBe(100)
    expect(recordIds).toContain('3@1')
  })

  it.each(['oldest', 'newest'] as const)(
    'can be stopped and resumed after a progress event, %s first',
    async (order) => {
      const log = { timestamps: Array.from({ length: 3_000 }, (_, index) => index) }
      const client = createFakeClient([log, log])
      const clock = new BusyClock()
      const input = { ...DEFAULT_SCAN_INPUT, order, limit: 1_000 }
      const firstScan: string[] = []
      let rest: readonly ScanRange[] = []
      const abortController = new AbortController()
      for await (const event of scan({ client, input, clock, random, signal: abortController.signal })) {
        if (event.type === 'records')
          firstScan.push(...event.records.map(({ partition, offset }) => `${partition}@${offset}`))
        if (event.type !== 'progress' || firstScan.length === 0) continue
        rest = event.rest
        break
      }
      const scanResult = await runScan(client, { order, limit: 10_000, ranges: [...rest] })
      expect(firstScan.length).toBeLessThan(6_000)
      expect(firstScan.length + scanResult.recordIds.length).toBe(6_000)
      expect(new Set([...firstScan, ...scanResult.recordIds]).size).toBe(6_000)
    },
  )

  it('stops at the row limit and reports the unread ranges of all 1,000 partitions', async () => {
    const manyPartitions = Array.from({ length: 1_000 }, (_, partition) => ({
      timestamps: [1, 2, 3, 4, 5].map((turn) => turn * 10_000 + partition),
    }))
    const { recordIds, reason, rest } = await runScan(createFakeClient(manyPartitions), {
      order: 'newest',
      limit: 500,
    })
    expect(recordIds).toHaveLength(500)
    expect(new Set(recordIds).size).toBe(500)
    expect(reason).toBe('limit')
    expect(rest).toHaveLength(1_000)
  })

  it('buffers only a limited number of rows while it waits for other partitions', async () => {
    const fetchCounter = { count: 0 }
    const largePartitions = Array.from({ length: 3 }, () => ({
      timestamps: Array.from({ length: 50_000 }, (_, index) => index),
    }))
    await runScan(createFakeClient(largePartitions, fetchCounter), { limit: 30 })
    expect(fetchCounter.count).toBeLessThan(60)
  })

  it('returns a match from one partition when the other partitions have no matches', async () => {
    const partitions = createPartitions()
    const { recordIds, reason } = await runScan(createFakeClient(partitions), {
      filters: [createSearchFilter('4@149')],
      order: 'newest',
    })
    expect(recordIds).toEqual(['4@149'])
    expect(reason).toBe('end')
  })
})

describe('a partition that cannot be read', () => {
  const healthyPartition = { timestamps: [10, 30, 50] }

  it('is reported, and the other partitions are read', async () => {
    const error = new KafkaError('KAFKA_STORAGE_ERROR')
    const { recordIds, errors, reason } = await runScan(
      createFakeClient([healthyPartition, { timestamps: [20], error }]),
      {},
    )
    expect(recordIds).toEqual(['0@0', '0@1', '0@2'])
    expect(errors).toMatchObject([{ partition: 1, error: expect.stringMatching(/offset 0 .*disk/) }])
    expect(reason).toBe('end')
  })

  it.each(['oldest', 'newest'] as const)(
    'delays the other partitions only for a limited time if its leader does not respond, %s first',
    async (order) => {
      const unresponsivePartition = { timestamps: [20], leaderId: 2, isUnresponsive: true }
      const { recordIds, errors, rest } = await runScan(
        createFakeClient([healthyPartition, unresponsivePartition]),
        {
          order,
        },
      )
      expect(recordIds).toHaveLength(3)
      expect(errors).toMatchObject([{ partition: 1, error: 'The broker is silent' }])
      expect(rest).toEqual([{ partition: 1, from: 0, to: 1 }])
    },
  )

  it('is reported when it has no leader', async () => {
    const { recordIds, errors } = await runScan(
      createFakeClient([healthyPartition, { timestamps: [20], leaderId: -1 }]),
      {},
    )
    expect(recordIds).toHaveLength(3)
    expect(errors).toMatchObject([{ partition: 1 }])
  })
})

describe('decoding', () => {
  it('yields to the event loop every few milliseconds', async () => {
    const records = Array.from({ length: 20_000 }, () => ({
      timestampMs: 1,
      key: null,
      value: Buffer.from('x'),
    }))
    const batch = encodeBatch({ records, compression: 'gzip' })
    const log = createFakeClient([{ timestamps: records.map(() => 1), corrupt: () => batch }])
    let turnCount = 0
    let isDone = false
    const whenTurnCountingEnds = (async () => {
      for (; !isDone; turnCount += 1) await nextEventLoopTurn()
    })()
    const input = { ...DEFAULT_SCAN_INPUT, filters: [{ ...createSearchFilter('x'), isNegated: true }] }
    const { signal } = new AbortController()
    const events: ScanEvent[] = []
    for await (const event of scan({ client: log, input, clock: new BusyClock(), random, signal })) {
      events.push(event)
    }
    isDone = true
    await whenTurnCountingEnds
    expect(events.findLast((event) => event.type === 'progress')).toMatchObject({ scannedRecords: 20_000 })
    expect(turnCount).toBeGreaterThan(20)
  })
})

describe('a batch that cannot be decoded', () => {
  const times = (count: number) => Array.from({ length: count }, (_, index) => index * 10)
  const corruptBatchesAt =
    (...offsets: number[]) =>
    (batch: Buffer, baseOffset: number) =>
      offsets.includes(baseOffset) ? withInvalidGzip(batch) : batch

  it.each(['oldest', 'newest'] as const)(
    'is skipped and reported, and all other batches are read within a second, %s first',
    async (order) => {
      const client = createFakeClient([
        { timestamps: times(30), corrupt: corruptBatchesAt(7) },
        { timestamps: times(9) },
      ])
      const scanResult = await runScan(client, { order })
      expect(scanResult.recordIds).toHaveLength(30 - 7 + 9)
      expect(scanResult.recordIds.filter((recordId) => /^0@(?:[7-9]|1[0-3])$/.test(recordId))).toEqual([])
      expect(scanResult.skipped).toMatchObject([{ partition: 0, batchCount: 1, offset: 7 }])
      expect(scanResult.skipped?.[0]?.reason).toMatch(/gzip.*; it was skipped$/)
      expect(scanResult).toMatchObject({ reason: 'end', rest: [], errors: [], scannedRecords: 32 })
      expect(scanResult.elapsedMs).toBeLessThan(1_000)
    },
  )

  it('is skipped if its checksum is wrong', async () => {
    const flipLastBit = (batch: Buffer, baseOffset: number) => {
      if (baseOffset === 7) batch.writeUInt8(batch.readUInt8(batch.length - 1) ^ 1, batch.length - 1)
      return batch
    }
    const scanResult = await runScan(createFakeClient([{ timestamps: times(21), corrupt: flipLastBit }]), {
      from: { type: 'earliest' },
    })
    expect(scanResult.recordIds).toHaveLength(21 - 7)
    expect(scanResult.skipped).toMatchObject([{ partition: 0, batchCount: 1, offset: 7 }])
    expect(scanResult.skipped?.[0]?.reason).toContain('checksum')
  })

  it.each(['oldest', 'newest'] as const)(
    'does not stop the scan if no batch of the partition can be decoded, %s first',
    async (order) => {
      const scanResult = await runScan(
        createFakeClient([{ timestamps: times(700), corrupt: withInvalidGzip }]),
        {
          order,
        },
      )
      expect(scanResult).toMatchObject({ recordIds: [], reason: 'end', rest: [], scannedRecords: 0 })
      expect(scanResult.skipped).toMatchObject([{ partition: 0, batchCount: 100 }])
    },
  )

  it('still provides the records before its first malformed record', async () => {
    const corrupt = (batch: Buffer, baseOffset: number) =>
      baseOffset === 7 ? withTruncatedRecords(batch) : batch
    for (const order of ['oldest', 'newest'] as const) {
      const scanResult = await runScan(createFakeClient([{ timestamps: times(21), corrupt }]), { order })
      expect(scanResult.recordIds).toHaveLength(20)
      expect(scanResult.skipped).toMatchObject([{ batchCount: 1, offset: 13 }])
      expect(scanResult.skipped?.[0]?.reason).toContain('the rest of it was skipped')
    }
  })

  it.each(['oldest', 'newest'] as const)(
    'is counted once when a scan is resumed several times, %s first',
    async (order) => {
      const client = createFakeClient([
        { timestamps: times(210), corrupt: corruptBatchesAt(0, 35, 42, 105, 203) },
        { timestamps: times(50) },
      ])
      let ranges: readonly ScanRange[] | undefined
      let batchCount = 0
      let reason: string | undefined = 'limit'
      const recordIds: string[] = []
      for (let round = 0; round < 40 && reason === 'limit'; round += 1) {
        const resumeInput = ranges === undefined ? {} : { ranges: [...ranges] }
        const scanResult = await runScan(client, { order, limit: 11, ...resumeInput })
        recordIds.push(...scanResult.recordIds)
        batchCount += scanResult.skipped?.[0]?.batchCount ?? 0
        ranges = scanResult.rest
        reason = scanResult.reason
      }
      expect(new Set(recordIds).size).toBe(recordIds.length)
      expect({ reason, rows: recordIds.length, batchCount }).toEqual({
        reason: 'end',
        rows: 260 - 35,
        batchCount: 5,
      })
    },
  )

  it('does not stop a live tail', async () => {
    const timestamps: number[] = []
    const log = createFakeClient([{ timestamps, corrupt: corruptBatchesAt(7) }])
    const fetchBatches: typeof log.fetchBatches = async (query) => {
      await nextEventLoopTurn() // yields to the event loop, as a real fetch does
      return log.fetchBatches(query)
    }
    const client = { ...log, fetchBatches }
    const abortController = new AbortController()
    const clock = new ManualClock()
    const events: ScanEvent[] = []
    const input: ScanInput = { ...DEFAULT_SCAN_INPUT, from: { type: 'live' } }
    const whenScanEnds = (async () => {
      for await (const event of scan({ client, input, clock, random, signal: abortController.signal }))
        events.push(event)
    })()
    for (let turn = 0; turn < 150; turn += 1) {
      if (turn === 20) timestamps.push(...times(21))
      await nextEventLoopTurn()
      clock.advance(10)
    }
    abortController.abort()
    await whenScanEnds
    const rows = events.flatMap((event) => (event.type === 'records' ? event.records : []))
    expect(rows.map(({ offset }) => offset)).toEqual([0, 1, 2, 3, 4, 5, 6, 14, 15, 16, 17, 18, 19, 20])
    const progress = events.findLast((event) => event.type === 'progress')
    expect(progress?.partitions[0]?.skipped).toMatchObject({ batchCount: 1, offset: 7 })
  })

  it('marks the partition as failed if the end of the batch is unknown', async () => {
    const corrupt = (batch: Buffer) => {
      batch.writeInt8(9, 16) // an invalid magic byte
      return batch
    }
    const { recordIds, errors, reason } = await runScan(
      createFakeClient([{ timestamps: times(3), corrupt }, { timestamps: times(3) }]),
      {},
    )
    expect(recordIds).toHaveLength(3)
    expect(errors).toMatchObject([{ partition: 0, error: expect.stringContaining('offset 0') }])
    expect(reason).toBe('end')
  })
})

it.each(listSeeds(20))(
  'does not let late records hold back the newest ones of their partition (seed %i)',
  async (seed) => {
    const draw = new SeededRandom(seed)
    const partitions = [1, 1, 2, 3, 5, 1].map((rate) => ({
      timestamps: Array.from(
        { length: 400 * rate },
        (_, n) => 1e9 + Math.floor((n * 1_000) / rate) - (draw.below(30) === 0 ? 1e8 : 0),
      ),
    }))
    const { timestampsMs } = await runScan(createFakeClient(partitions), { order: 'newest', limit: 300 })
    const punctualMs = timestampsMs.map(Number).filter((timeMs) => timeMs >= 1e9)
    const newestMs = partitions.flatMap(({ timestamps }) => timestamps).sort((a, b) => b - a)
    // A late record stands a little behind its place, and so do the records before it.
    expect(Math.min(...punctualMs)).toBeGreaterThanOrEqual((newestMs[punctualMs.length] ?? 0) - 3_000)
  },
)
