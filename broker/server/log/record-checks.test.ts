import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { SeededRandom } from '../../base/random.ts'
import { COMPRESSION_NAMES } from '../../protocol/compression/codec.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import {
  BATCH_FIELD_POSITIONS as FIELDS,
  isCrcValid,
  readBatchHeader,
  writeCrc,
} from '../../protocol/record-batch.ts'
import { type BatchInput, decodeRecords, encodeBatch } from '../../protocol/record-batch-records.ts'
import { writeInt64 } from '../../protocol/values/int64.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import { openTestLog, readAll } from '../../testing/log-fixture.ts'
import type { LogConfig } from '../config/log-config.ts'
import type { PartitionLog } from './partition-log.ts'
import { InvalidRecordsError } from './record-checks.ts'

const NOW_MS = new ManualClock().nowMs()
const COMPACT = { isDelete: false, isCompact: true }

const recordAt = (timestampMs: number, fields: Partial<BatchInput['records'][number]> = {}) => ({
  timestampMs,
  key: Buffer.from('k'),
  value: Buffer.from('v'),
  ...fields,
})

/** Encodes a batch as a faulty client would: with a valid checksum over wrong fields. */
function encodeChanged(input: BatchInput, change: (batch: Buffer) => void): Buffer {
  const batch = encodeBatch(input)
  change(batch)
  writeCrc(batch, 0, batch.length)
  return batch
}

const withoutMaxTimestamp = (input: BatchInput) =>
  encodeChanged(input, (batch) => writeInt64(batch, FIELDS.maxTimestamp, -1))

function produce(log: PartitionLog, batch: Buffer) {
  try {
    log.appendAsLeader(batch, { leaderEpoch: 0, origin: 'client' })
    return { error: null, indexes: [] }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    const errors = error instanceof InvalidRecordsError ? error.recordErrors : []
    return { error: error.errorName, indexes: errors.map(({ batchIndex }) => batchIndex) }
  }
}

function readStored(log: PartitionLog) {
  const range = { fetchOffset: 0, maxBytes: 100_000, upperBoundOffset: log.logEndOffset, minOneMessage: true }
  const { records: bytes } = log.read(range)
  const header = readBatchHeader(bytes, 0)
  expect(isCrcValid(bytes, header)).toBe(true)
  return { header, records: decodeRecords(bytes, header) }
}

describe('the records of a produced batch', () => {
  it.each(listSeeds(4))('decide alone whether it is stored, and its max timestamp (seed %i)', (seed) => {
    const random = new SeededRandom(seed)
    const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] ?? expect.fail()
    for (let round = 0; round < 100; round += 1) {
      const isCompact = pick([true, false])
      const { log } = openTestLog({
        config: {
          messageTimestampBeforeMaxMs: 1_000,
          messageTimestampAfterMaxMs: 500,
          compressionType: pick(['producer', 'producer', 'lz4', 'uncompressed'] as const),
          ...(isCompact && { cleanupPolicy: COMPACT }),
        },
      })
      const times = [-1, ...[-1_001, -1_000, -1_000, -3, 0, 0, 7, 500, 500, 501].map((ms) => NOW_MS + ms)]
      const records = Array.from({ length: 1 + random.below(4) }, () =>
        recordAt(pick(times), random.below(8) === 0 ? { key: null } : {}),
      )
      const batch = encodeChanged({ records, compression: pick(COMPRESSION_NAMES) }, (bytes) =>
        writeInt64(bytes, FIELDS.maxTimestamp, pick([-1, 0, NOW_MS, NOW_MS * 2])),
      )
      const problems = records.map(({ key, timestampMs }) => {
        if (isCompact && key === null) return 'INVALID_RECORD'
        return [NOW_MS - 1_001, NOW_MS + 501].includes(Number(timestampMs)) ? 'INVALID_TIMESTAMP' : null
      })
      const error = problems.includes('INVALID_TIMESTAMP')
        ? 'INVALID_TIMESTAMP'
        : (problems.find(Boolean) ?? null)
      const indexes = problems.flatMap((problem, index) => (problem === null ? [] : [index]))
      expect(produce(log, batch)).toEqual({ error, indexes })
      expect(log.logEndOffset).toBe(error === null ? records.length : 0)
      if (error !== null) continue
      const stored = readStored(log)
      expect(stored.records).toMatchObject(records)
      expect(stored.header.maxTimestampMs).toBe(
        Math.max(...records.map(({ timestampMs }) => Number(timestampMs))),
      )
    }
  })

  it.each(COMPRESSION_NAMES)('must be as many as the header says, with %s', (compression) => {
    for (const count of [2, 4]) {
      const batch = encodeChanged(
        { records: [0, 1, 2].map(() => recordAt(NOW_MS)), compression },
        (bytes) => {
          bytes.writeInt32BE(count, FIELDS.recordCount)
          bytes.writeInt32BE(count - 1, FIELDS.lastOffsetDelta)
        },
      )
      expect(produce(openTestLog().log, batch).error).toBe('INVALID_RECORD')
    }
  })

  it('must have readable headers', () => {
    const records = [recordAt(NOW_MS, { headers: [{ key: 'a', value: Buffer.from('b') }] })]
    const batch = encodeChanged({ records }, (bytes) => bytes.writeInt8(1, bytes.length - 4)) // a null key
    expect(produce(openTestLog().log, batch).error).toBe('INVALID_RECORD')
    expect(produce(openTestLog().log, encodeBatch({ records })).error).toBeNull()
  })

  it.each([
    ['none', 'producer', [0, 3]],
    ['gzip', 'lz4', [0, 1]],
    ['gzip', 'producer', null],
  ] as const)(
    'with wrong offset deltas, from %s to %s, get the offsets %j',
    (compression, target, offsets) => {
      const records = [0, 3].map((offset) => recordAt(NOW_MS, { offset }))
      const batch = encodeChanged({ records, compression }, (bytes) =>
        bytes.writeInt32BE(1, FIELDS.lastOffsetDelta),
      )
      const { log } = openTestLog({ config: { compressionType: target } })
      expect(produce(log, batch).error).toBe(offsets === null ? 'INVALID_RECORD' : null)
      if (offsets !== null) expect(readStored(log).records.map(({ offset }) => offset)).toEqual(offsets)
    },
  )

  it('keep their own times if the producer has claimed LogAppendTime', () => {
    const create = () => encodeBatch({ records: [recordAt(5), recordAt(9)], timestampType: 'LogAppendTime' })
    const { log } = openTestLog()
    expect(produce(log, create()).error).toBeNull()
    expect(readStored(log).records.map(({ timestampMs }) => timestampMs)).toEqual([5, 9])
    const other = openTestLog({ config: { messageTimestampType: 'LogAppendTime' } }).log
    expect(produce(other, create())).toEqual({ error: 'INVALID_TIMESTAMP', indexes: [0, 1] })
  })

  it('are limited by max.decompressed.message.bytes one by one, and only if compressed', () => {
    const { log } = openTestLog({ config: { maxDecompressedMessageBytes: 47 } })
    const send = (valueBytes: number, compression: 'none' | 'zstd') => {
      const record = recordAt(NOW_MS, { value: Buffer.alloc(valueBytes) })
      return produce(log, encodeBatch({ records: [recordAt(NOW_MS), record, record], compression })).error
    }
    expect([send(40, 'zstd'), send(41, 'zstd'), send(41, 'none')]).toEqual([null, 'INVALID_RECORD', null])
  })
})

describe('retention', () => {
  const config: Partial<LogConfig> = { retentionMs: 20_000 }

  it('keeps young records that come without a max timestamp, and a seek by time finds them', () => {
    const { log, clock } = openTestLog({ config })
    clock.advance(60_000)
    produce(log, withoutMaxTimestamp({ records: [recordAt(clock.nowMs() - 9), recordAt(clock.nowMs())] }))
    log.advanceHighWatermark(2)
    expect(log.applyRetention(clock.nowMs() + 20_000)).toBe(0)
    expect(log.findOffsetByTimestamp(clock.nowMs(), 2)).toMatchObject({ offset: 1 })
    expect(log.applyRetention(clock.nowMs() + 20_001)).toBe(1)
  })

  it('measures the age of records without any timestamp from the last append', () => {
    const { log, clock } = openTestLog({ config })
    clock.advance(60_000)
    produce(log, encodeBatch({ records: [recordAt(-1)] }))
    log.advanceHighWatermark(1)
    expect([20_000, 20_001].map((ms) => log.applyRetention(clock.nowMs() + ms))).toEqual([0, 1])
  })

  it.each([false, true])(
    'keeps such batches of an older log behind an old record; reopened: %s',
    async (isReopened) => {
      const first = openTestLog({ config })
      const value = Buffer.alloc(100_000)
      // A follower stores batches as they are, as the leaders of Loupe 0.2 did.
      for (let baseOffset = 0; baseOffset < 9; baseOffset += 1)
        first.log.appendAsFollower(
          encodeBatch({ records: [recordAt(5, { value })], baseOffset, partitionLeaderEpoch: 0 }),
        )
      const records = [recordAt(7), recordAt(NOW_MS)]
      first.log.appendAsFollower(
        withoutMaxTimestamp({ records, baseOffset: 9, partitionLeaderEpoch: 0, compression: 'gzip' }),
      )
      if (isReopened) await first.log.close()
      const { log } = isReopened
        ? openTestLog({ config, disk: first.disk, recoveryPoint: 11, hadCleanShutdown: true })
        : first
      log.advanceHighWatermark(11)
      expect(log.prepareRetention(NOW_MS + 20_000)).toBe(true)
      expect(log.applyRetention(NOW_MS + 20_000)).toBe(0)
      expect(readAll(log)).toHaveLength(11)
      expect(log.applyRetention(NOW_MS + 20_001)).toBe(1)
    },
  )
})
