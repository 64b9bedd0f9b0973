/** Tests scans with simulated partitions and real batches. The clock advances only when all tasks are waiting. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { KafkaError } from '#broker'
import { ManualClock } from '#broker/base/clock'
import { SeededRandom } from '#broker/base/random'
import { writeCrc } from '#broker/wire/record-batch'
import { encodeBatch } from '#broker/wire/record-batch-records'
import { type ScanEvent, type ScanInput, type ScanRange, searchFilter } from '#contract/messages'
import { clientOn, type FakePartition, INPUT, timeouts } from '../../testing/scan-fixture.ts'
import { type ScanOptions, scan } from './scan.ts'

/** A batch with a valid header and a payload that is not gzip. */
function withInvalidGzip(batch: Buffer): Buffer {
  const corruptBatch = Buffer.concat([batch.subarray(0, 61), Buffer.from('garbage')])
  corruptBatch.writeInt32BE(corruptBatch.length - 12, 8)
  corruptBatch.writeInt16BE(1, 21)
  return withChecksum(corruptBatch)
}

/** A batch with fewer records than its header declares. */
function withTruncatedRecords(batch: Buffer): Buffer {
  const corruptBatch = Buffer.from(batch.subarray(0, batch.length - 4))
  corruptBatch.writeInt32BE(corruptBatch.length - 12, 8)
  return withChecksum(corruptBatch)
}

/** Recomputes the checksum. */
function withChecksum(batch: Buffer): Buffer {
  writeCrc(batch, 0, batch.length)
  return batch
}

const random = new SeededRandom(3)

async function run(client: ScanOptions['client'], overrides: Partial<ScanInput>) {
  const clock = new ManualClock()
  const signal = new AbortController().signal
  const events: ScanEvent[] = []
  let isDone = false
  const reading = (async () => {
    for await (const event of scan({ client, input: { ...INPUT, ...overrides }, clock, random, signal }))
      events.push(event)
  })()
  const finish = () => {
    isDone = true
  }
  reading.then(finish, finish)
  for (let turn = 0; turn < 5_000 && !isDone; turn += 1) {
    await nextTurn()
    clock.advance(10)
    if (clock.monotonicMs() % 8_000 < 10) for (const expire of timeouts.splice(0)) expire()
  }
  await reading
  const rows = events.flatMap((event) => (event.type === 'records' ? event.records : []))
  const done = events.find((event) => event.type === 'done')
  const progress = events.findLast((event) => event.type === 'progress')
  return {
    names: rows.map(({ partition, offset }) => `${partition}@${offset}`),
    times: rows.map(({ timestampMs }) => timestampMs),
    reason: done?.reason,
    rest: done?.rest ?? [],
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

const ascending = (values: readonly number[]) => [...values].sort((a, b) => a - b)
const descending = (values: readonly number[]) => ascending(values).reverse()

/** A clock that moves by a millisecond whenever it is read. */
class BusyClock extends ManualClock {
  override monotonicMs(): number {
    this.advance(1)
    return super.monotonicMs()
  }
}

/** Partitions with very different rates and interleaved timestamps. */
function topic(): FakePartition[] {
  const random = new SeededRandom(7)
  return [400, 30, 3, 0, 150].map((count) => {
    let at = 1_000
    return { timestamps: Array.from({ length: count }, () => (at += 1 + random.below(50))) }
  })
}

const allTimes = (partitions: readonly FakePartition[]) =>
  ascending(partitions.flatMap(({ timestamps }) => timestamps))

describe('a scan over several partitions', () => {
  it('returns the rows of all partitions in the order of their timestamps', async () => {
    const partitions = topic()
    const { times, names, reason } = await run(clientOn(partitions), { limit: 60 })
    expect(times).toEqual(allTimes(partitions).slice(0, 60))
    expect(new Set(names.map((name) => name.split('@')[0])).size).toBeGreaterThan(2)
    expect(reason).toBe('limit')
  })

  it.each(['oldest', 'newest'] as const)(
    'counts each record once across a resumed scan, %s first',
    async (order) => {
      const input = { order, limit: 25, filters: [searchFilter('1')] }
      const first = await run(clientOn(topic()), input)
      const second = await run(clientOn(topic()), { ...input, limit: 1_000, ranges: first.rest })
      expect(first.restScannedRecords).toBeGreaterThan(0)
      const counted = (first.scannedRecords ?? 0) - (first.restScannedRecords ?? 0)
      expect(counted + (second.scannedRecords ?? 0)).toBe(allTimes(topic()).length)
    },
  )

  it('does not count the matches that a full buffer drops and the scan reads again', async () => {
    // The newest records do not match, so the window grows. Then all records match.
    const timestamps = Array.from({ length: 2_000 }, (_, offset) => offset)
    const older = { ...searchFilter('1000'), target: { type: 'offset' }, operator: 'less' } as const
    const result = await run(clientOn([{ timestamps }]), { order: 'newest', limit: 20, filters: [older] })
    const unreadCount = (result.rest[0]?.to ?? 0) - (result.restScannedRecords ?? 0)
    expect(result.scannedRecords).toBe(2_000 - unreadCount)
    expect(result.matchedRecords).toBe(1_000 - unreadCount)
  })

  it('fails when asked to start at the offsets of a group that has committed none', async () => {
    await expect(run(clientOn(topic()), { from: { type: 'group', groupId: 'nope' } })).rejects.toThrow(
      'Group nope has no committed offsets for t.',
    )
  })

  it('keeps the offset order of a partition if its timestamps decrease', async () => {
    const { names } = await run(clientOn([{ timestamps: [50, 10, 60] }, { timestamps: [20, 55] }]), {})
    expect(names).toEqual(['1@0', '0@0', '0@1', '1@1', '0@2'])
  })

  it('merges the rows of a scan that starts at a timestamp or an offset', async () => {
    const partitions = topic()
    const middle = allTimes(partitions)[200] ?? 0
    const fromTimestamp = await run(clientOn(partitions), {
      from: { type: 'timestamp', timestampMs: middle },
      limit: 40,
    })
    expect(fromTimestamp.times).toEqual(
      allTimes(partitions)
        .filter((time) => time >= middle)
        .slice(0, 40),
    )
    const offset = await run(clientOn(partitions), { from: { type: 'offset', offset: 20 }, limit: 40 })
    const expected = ascending(partitions.flatMap(({ timestamps }) => timestamps.slice(20))).slice(0, 40)
    expect(offset.times).toEqual(expected)
  })

  it('returns the newest records of all partitions first', async () => {
    const partitions = topic()
    const { times, reason } = await run(clientOn(partitions), { order: 'newest', limit: 60 })
    expect(times).toEqual(descending(allTimes(partitions)).slice(0, 60))
    expect(reason).toBe('limit')
  })

  it.each(['oldest', 'newest'] as const)('resumes without gaps or duplicates, %s first', async (order) => {
    const partitions = topic()
    const client = clientOn(partitions)
    const names: string[] = []
    let ranges: readonly ScanRange[] | undefined
    let reason: string | undefined = 'limit'
    for (let round = 0; round < 30 && reason === 'limit'; round += 1) {
      const next = await run(client, {
        order,
        limit: 50,
        ...(ranges === undefined ? {} : { ranges: [...ranges] }),
      })
      names.push(...next.names)
      ranges = next.rest
      reason = next.reason
    }
    expect(reason).toBe('end')
    expect(names).toHaveLength(583)
    expect(new Set(names).size).toBe(583)
  })

  it.each(['oldest', 'newest'] as const)(
    'reads only the %s records with a read limit, and then the remaining records',
    async (order) => {
      const client = clientOn([
        { timestamps: ascending(Array.from({ length: 900 }, (_, at) => at * 2)) },
        { timestamps: Array.from({ length: 100 }, (_, at) => at * 18) },
      ])
      const first = await run(client, { order, limit: 1_000, readLimit: 100 })
      expect(first).toMatchObject({ reason: 'limit', scannedRecords: 100 })
      expect(first.names.filter((name) => name.startsWith('1@'))).toHaveLength(10)
      expect(first.names[0]).toBe(order === 'newest' ? '0@899' : '0@0')
      const second = await run(client, { order, limit: 1_000, ranges: [...first.rest] })
      expect(second).toMatchObject({ reason: 'end', rest: [] })
      expect(new Set([...first.names, ...second.names]).size).toBe(1_000)
    },
  )

  it('reads exactly the read limit, including a record of a very small partition', async () => {
    const logs = [700, 0, 333, 2].map((length) => ({ timestamps: Array.from({ length }, (_, at) => at) }))
    const { names, scannedRecords } = await run(clientOn(logs), {
      order: 'newest',
      limit: 1_000,
      readLimit: 100,
    })
    expect(scannedRecords).toBe(100)
    expect(names).toContain('3@1')
  })

  it.each(['oldest', 'newest'] as const)(
    'can be stopped and continued after a progress event, %s first',
    async (order) => {
      const log = { timestamps: Array.from({ length: 3_000 }, (_, at) => at) }
      const client = clientOn([log, log])
      const clock = new BusyClock()
      const input = { ...INPUT, order, limit: 1_000 }
      const first: string[] = []
      let rest: readonly ScanRange[] = []
      const abort = new AbortController()
      for await (const event of scan({ client, input, clock, random, signal: abort.signal })) {
        if (event.type === 'records')
          first.push(...event.records.map(({ partition, offset }) => `${partition}@${offset}`))
        if (event.type !== 'progress' || first.length === 0) continue
        rest = event.rest
        break
      }
      const next = await run(client, { order, limit: 10_000, ranges: [...rest] })
      expect(first.length).toBeLessThan(6_000)
      expect(first.length + next.names.length).toBe(6_000)
      expect(new Set([...first, ...next.names]).size).toBe(6_000)
    },
  )

  it('ends at the limit when a thousand partitions have more records', async () => {
    const manyPartitions = Array.from({ length: 1_000 }, (_, partition) => ({
      timestamps: [1, 2, 3, 4, 5].map((turn) => turn * 10_000 + partition),
    }))
    const { names, reason, rest } = await run(clientOn(manyPartitions), { order: 'newest', limit: 500 })
    expect(names).toHaveLength(500)
    expect(new Set(names).size).toBe(500)
    expect(reason).toBe('limit')
    expect(rest).toHaveLength(1_000)
  })

  it('buffers only a limited number of rows while it waits for other partitions', async () => {
    const reads = { count: 0 }
    const largePartitions = Array.from({ length: 3 }, () => ({
      timestamps: Array.from({ length: 50_000 }, (_, at) => at),
    }))
    await run(clientOn(largePartitions, reads), { limit: 30 })
    expect(reads.count).toBeLessThan(60)
  })

  it('returns matches while it still reads partitions without a match', async () => {
    const partitions = topic()
    const { names, reason } = await run(clientOn(partitions), {
      filters: [searchFilter('4@149')],
      order: 'newest',
    })
    expect(names).toEqual(['4@149'])
    expect(reason).toBe('end')
  })
})

describe('a partition that cannot be read', () => {
  const healthyPartition = { timestamps: [10, 30, 50] }

  it('is reported, and the other partitions are read', async () => {
    const error = new KafkaError('KAFKA_STORAGE_ERROR', 'The disk failed')
    const { names, errors, reason } = await run(clientOn([healthyPartition, { timestamps: [20], error }]), {})
    expect(names).toEqual(['0@0', '0@1', '0@2'])
    expect(errors).toMatchObject([{ partition: 1, error: 'The disk failed' }])
    expect(reason).toBe('end')
  })

  it.each(['oldest', 'newest'] as const)(
    'delays the other partitions only for a limited time if its leader does not respond, %s first',
    async (order) => {
      const silent = { timestamps: [20], leaderId: 2, isSilent: true }
      const { names, errors, rest } = await run(clientOn([healthyPartition, silent]), { order })
      expect(names).toHaveLength(3)
      expect(errors).toMatchObject([{ partition: 1, error: 'The broker is silent' }])
      expect(rest).toEqual([{ partition: 1, from: 0, to: 1 }])
    },
  )

  it('is reported when it has no leader', async () => {
    const { names, errors } = await run(clientOn([healthyPartition, { timestamps: [20], leaderId: -1 }]), {})
    expect(names).toHaveLength(3)
    expect(errors).toMatchObject([{ partition: 1 }])
  })
})

describe('decoding', () => {
  it('lets other work run every few milliseconds', async () => {
    const records = Array.from({ length: 20_000 }, () => ({
      timestampMs: 1,
      key: null,
      value: Buffer.from('x'),
    }))
    const batch = encodeBatch({ records, compression: 'gzip' })
    const log = clientOn([{ timestamps: records.map(() => 1), corrupt: () => batch }])
    let turns = 0
    let isDone = false
    const otherTask = (async () => {
      for (; !isDone; turns += 1) await nextTurn()
    })()
    const input = { ...INPUT, filters: [{ ...searchFilter('x'), isNegated: true }] }
    const { signal } = new AbortController()
    const events: ScanEvent[] = []
    for await (const event of scan({ client: log, input, clock: new BusyClock(), random, signal })) {
      events.push(event)
    }
    isDone = true
    await otherTask
    expect(events.findLast((event) => event.type === 'progress')).toMatchObject({ scannedRecords: 20_000 })
    expect(turns).toBeGreaterThan(20)
  })
})

describe('a batch that cannot be decoded', () => {
  const times = (count: number) => Array.from({ length: count }, (_, at) => at * 10)
  const corruptAt =
    (...offsets: number[]) =>
    (batch: Buffer, base: number) =>
      offsets.includes(base) ? withInvalidGzip(batch) : batch

  it.each(['oldest', 'newest'] as const)(
    'is skipped and reported, and all other batches are read within a second, %s first',
    async (order) => {
      const client = clientOn([{ timestamps: times(30), corrupt: corruptAt(7) }, { timestamps: times(9) }])
      const result = await run(client, { order })
      expect(result.names).toHaveLength(30 - 7 + 9)
      expect(result.names.filter((name) => /^0@(?:[7-9]|1[0-3])$/.test(name))).toEqual([])
      expect(result.skipped).toMatchObject([{ partition: 0, batchCount: 1, offset: 7 }])
      expect(result.skipped?.[0]?.reason).toMatch(
        /^the batch cannot be decoded \(.*gzip.*\); it was skipped$/,
      )
      expect(result).toMatchObject({ reason: 'end', rest: [], errors: [], scannedRecords: 32 })
      expect(result.elapsedMs).toBeLessThan(1_000)
    },
  )

  it('is skipped if its checksum is wrong', async () => {
    const flipLastBit = (batch: Buffer, base: number) => {
      if (base === 7) batch.writeUInt8(batch.readUInt8(batch.length - 1) ^ 1, batch.length - 1)
      return batch
    }
    const result = await run(clientOn([{ timestamps: times(21), corrupt: flipLastBit }]), {
      from: { type: 'earliest' },
    })
    expect(result.names).toHaveLength(21 - 7)
    expect(result.skipped).toMatchObject([{ partition: 0, batchCount: 1, offset: 7 }])
    expect(result.skipped?.[0]?.reason).toContain('checksum')
  })

  it.each(['oldest', 'newest'] as const)(
    'does not stop the scan if no batch of the partition can be decoded, %s first',
    async (order) => {
      const result = await run(clientOn([{ timestamps: times(700), corrupt: withInvalidGzip }]), { order })
      expect(result).toMatchObject({ names: [], reason: 'end', rest: [], scannedRecords: 0 })
      expect(result.skipped).toMatchObject([{ partition: 0, batchCount: 100 }])
    },
  )

  it('still yields the records that precede the malformed one', async () => {
    const corrupt = (batch: Buffer, base: number) => (base === 7 ? withTruncatedRecords(batch) : batch)
    for (const order of ['oldest', 'newest'] as const) {
      const result = await run(clientOn([{ timestamps: times(21), corrupt }]), { order })
      expect(result.names).toHaveLength(20)
      expect(result.skipped).toMatchObject([{ batchCount: 1, offset: 13 }])
      expect(result.skipped?.[0]?.reason).toContain('the rest of it was skipped')
    }
  })

  it.each(['oldest', 'newest'] as const)(
    'is counted once when a scan is resumed several times, %s first',
    async (order) => {
      const client = clientOn([
        { timestamps: times(210), corrupt: corruptAt(0, 35, 42, 105, 203) },
        { timestamps: times(50) },
      ])
      let ranges: readonly ScanRange[] | undefined
      let batchCount = 0
      let reason: string | undefined = 'limit'
      const names: string[] = []
      for (let round = 0; round < 40 && reason === 'limit'; round += 1) {
        const part = ranges === undefined ? {} : { ranges: [...ranges] }
        const next = await run(client, { order, limit: 11, ...part })
        names.push(...next.names)
        batchCount += next.skipped?.[0]?.batchCount ?? 0
        ranges = next.rest
        reason = next.reason
      }
      expect(new Set(names).size).toBe(names.length)
      expect({ reason, rows: names.length, batchCount }).toEqual({
        reason: 'end',
        rows: 260 - 35,
        batchCount: 5,
      })
    },
  )

  it('does not stop a live tail', async () => {
    const timestamps: number[] = []
    const log = clientOn([{ timestamps, corrupt: corruptAt(7) }])
    const fetchBatches: typeof log.fetchBatches = async (query) => {
      await nextTurn() // yields to the event loop, as a real fetch does
      return log.fetchBatches(query)
    }
    const client = { ...log, fetchBatches }
    const abort = new AbortController()
    const clock = new ManualClock()
    const events: ScanEvent[] = []
    const input: ScanInput = { ...INPUT, from: { type: 'live' } }
    const reading = (async () => {
      for await (const event of scan({ client, input, clock, random, signal: abort.signal }))
        events.push(event)
    })()
    for (let turn = 0; turn < 150; turn += 1) {
      if (turn === 20) timestamps.push(...times(21))
      await nextTurn()
      clock.advance(10)
    }
    abort.abort()
    await reading
    const rows = events.flatMap((event) => (event.type === 'records' ? event.records : []))
    expect(rows.map(({ offset }) => offset)).toEqual([0, 1, 2, 3, 4, 5, 6, 14, 15, 16, 17, 18, 19, 20])
    const progress = events.findLast((event) => event.type === 'progress')
    expect(progress?.partitions[0]?.skipped).toMatchObject({ batchCount: 1, offset: 7 })
  })

  it('makes its partition fail if the end of the batch is unknown', async () => {
    const corrupt = (batch: Buffer) => {
      batch.writeInt8(9, 16) // an invalid magic byte
      return batch
    }
    const { names, errors, reason } = await run(
      clientOn([{ timestamps: times(3), corrupt }, { timestamps: times(3) }]),
      {},
    )
    expect(names).toHaveLength(3)
    expect(errors).toMatchObject([{ partition: 0, error: expect.stringContaining('offset 0') }])
    expect(reason).toBe('end')
  })
})
