import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { isCrcValid, readBatchHeader, splitBatches } from '../../protocol/record-batch.ts'
import { decodeRecords, encodeBatch } from '../../protocol/record-batch-records.ts'
import { pickSeed } from '../../testing/case-counts.ts'
import {
  append,
  encodeTestBatch,
  openTestLog,
  readAll,
  TEST_LOG_DIRECTORY,
} from '../../testing/log-fixture.ts'
import type { PartitionLog } from './partition-log.ts'
import { InvalidRecordsError } from './record-checks.ts'

const BASE_TIMESTAMP_MS = 1_700_000_000_000

function captureErrorName(action: () => unknown): string {
  try {
    action()
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
  return 'nothing thrown'
}

function readAt(
  log: PartitionLog,
  fetchOffset: number,
  options: { maxBytes?: number; upperBoundOffset?: number; minOneMessage?: boolean } = {},
) {
  return log.read({
    fetchOffset,
    maxBytes: options.maxBytes ?? 1_000_000,
    upperBoundOffset: options.upperBoundOffset ?? log.logEndOffset,
    minOneMessage: options.minOneMessage ?? true,
  })
}

describe('PartitionLog.appendAsLeader', () => {
  it('assigns consecutive offsets, sets the leader epoch, and makes one disk write per append', () => {
    const { log, disk } = openTestLog()
    const writesBefore = disk.writeCount
    const result = log.appendAsLeader(encodeTestBatch(['a', 'b', 'c'], { partitionLeaderEpoch: 99 }), {
      leaderEpoch: 4,
      origin: 'client',
    })
    expect(result).toMatchObject({ firstOffset: 0, lastOffset: 2, logAppendTimeMs: -1, isDuplicate: false })
    expect(append(log, ['d'])).toMatchObject({ firstOffset: 3, lastOffset: 3 })
    expect(log.logEndOffset).toBe(4)
    const header = readBatchHeader(readAt(log, 0).records, 0)
    expect(header.partitionLeaderEpoch).toBe(4)
    // One write for each of the two batches, and one for the leader epoch checkpoint.
    expect(disk.writeCount - writesBefore).toBe(3)
  })

  it('stores the broker time and a valid checksum for LogAppendTime', () => {
    const { log, clock } = openTestLog({ config: { messageTimestampType: 'LogAppendTime' } })
    clock.advance(5_000)
    expect(append(log, ['a', 'b'], { timestampMs: 7 }).logAppendTimeMs).toBe(clock.nowMs())
    const { records } = readAt(log, 0)
    const header = readBatchHeader(records, 0)
    expect(isCrcValid(records, header)).toBe(true)
    expect(decodeRecords(records, header).map((record) => record.timestampMs)).toEqual([
      clock.nowMs(),
      clock.nowMs(),
    ])
  })

  it('recompresses batches when the topic has a different compression type', () => {
    for (const [compressionType, expectedType] of [
      ['zstd', 'zstd'],
      ['uncompressed', 'none'],
      ['producer', 'gzip'],
    ] as const) {
      const { log } = openTestLog({ config: { compressionType } })
      append(log, ['x'.repeat(500), 'y'], { compression: 'gzip' })
      const { records } = readAt(log, 0)
      expect(readBatchHeader(records, 0).compression).toBe(expectedType)
      expect(readAll(log).map((record) => record.value)).toEqual(['x'.repeat(500), 'y'])
    }
  })

  it('rejects records without a key on compacted topics, and lists them in the error', () => {
    const { log } = openTestLog({ config: { cleanupPolicy: { isCompact: true, isDelete: false } } })
    const record = (key: string | null) => ({
      timestampMs: BASE_TIMESTAMP_MS,
      key: key === null ? null : Buffer.from(key),
      value: null,
    })
    const batch = encodeBatch({
      compression: 'lz4',
      records: [record('a'), record(null), record('b'), record(null)],
    })
    let thrownError: unknown
    try {
      log.appendAsLeader(batch, { leaderEpoch: 0, origin: 'client' })
    } catch (error) {
      thrownError = error
    }
    expect(thrownError).toBeInstanceOf(InvalidRecordsError)
    expect(
      thrownError instanceof InvalidRecordsError &&
        thrownError.recordErrors.map((recordError) => recordError.batchIndex),
    ).toEqual([1, 3])
    expect(log.logEndOffset).toBe(0)
    append(log, ['v'], { key: 'k' })
    expect(log.logEndOffset).toBe(1)
  })

  it('rejects control batches from clients, and accepts them from coordinators', () => {
    const { log } = openTestLog()
    const createControlBatch = () =>
      encodeTestBatch(['marker'], { isControl: true, producerId: 1, producerEpoch: 0, baseSequence: -1 })
    expect(
      captureErrorName(() => log.appendAsLeader(createControlBatch(), { leaderEpoch: 0, origin: 'client' })),
    ).toBe('INVALID_RECORD')
    log.appendAsLeader(createControlBatch(), { leaderEpoch: 0, origin: 'coordinator' })
    expect(log.logEndOffset).toBe(1)
  })

  it('rejects a corrupt batch, and a batch that exceeds `max.message.bytes` or `segment.bytes`', () => {
    const { log } = openTestLog({ config: { maxMessageBytes: 5_000, segmentBytes: 1_000 } })
    const corruptBatch = encodeTestBatch(['abc'])
    corruptBatch[corruptBatch.length - 2] = 0x55
    expect(
      captureErrorName(() => log.appendAsLeader(corruptBatch, { leaderEpoch: 0, origin: 'client' })),
    ).toBe('CORRUPT_MESSAGE')
    expect(captureErrorName(() => append(log, ['x'.repeat(6_000)]))).toBe('MESSAGE_TOO_LARGE')
    expect(captureErrorName(() => append(log, ['x'.repeat(2_000)]))).toBe('RECORD_LIST_TOO_LARGE')
    expect(log.logEndOffset).toBe(0)
  })
})

describe('PartitionLog.appendAsLeader with idempotent producers', () => {
  const producerFields = (baseSequence: number, producerEpoch = 0, producerId = 9) => ({
    producerId,
    producerEpoch,
    baseSequence,
  })

  it('accepts any sequence number in the first batch of a producer', () => {
    const { log } = openTestLog()
    expect(append(log, ['a'], producerFields(1234)).firstOffset).toBe(0)
  })

  it('detects duplicates of the last five batches, and returns the offsets of the first append', () => {
    const { log } = openTestLog()
    for (let sequence = 0; sequence < 14; sequence += 2) append(log, ['a', 'b'], producerFields(sequence))
    for (const sequence of [4, 6, 8, 10, 12]) {
      const duplicate = append(log, ['a', 'b'], producerFields(sequence))
      expect(duplicate).toMatchObject({ isDuplicate: true, firstOffset: sequence, lastOffset: sequence + 1 })
    }
    expect(log.logEndOffset).toBe(14)
    expect(captureErrorName(() => append(log, ['a', 'b'], producerFields(2)))).toBe(
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
    )
  })

  it('rejects a gap in the sequence numbers, an old epoch, and a new epoch whose first sequence number is not 0', () => {
    const { log } = openTestLog()
    append(log, ['a'], producerFields(0, 5))
    expect(captureErrorName(() => append(log, ['b'], producerFields(2, 5)))).toBe(
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
    )
    expect(captureErrorName(() => append(log, ['b'], producerFields(1, 4)))).toBe('INVALID_PRODUCER_EPOCH')
    expect(captureErrorName(() => append(log, ['b'], producerFields(1, 6)))).toBe(
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
    )
    expect(append(log, ['b'], producerFields(0, 6)).firstOffset).toBe(1)
    expect(append(log, ['c'], producerFields(1, 6)).firstOffset).toBe(2)
  })

  it('lets the sequence number wrap around from 2^31-1 to 0', () => {
    const { log } = openTestLog()
    append(log, ['a', 'b'], producerFields(2 ** 31 - 2))
    expect(append(log, ['c'], producerFields(0)).firstOffset).toBe(2)
    const { log: logAtWrap } = openTestLog()
    append(logAtWrap, ['a', 'b', 'c'], producerFields(2 ** 31 - 2))
    expect(append(logAtWrap, ['a', 'b', 'c'], producerFields(2 ** 31 - 2)).isDuplicate).toBe(true)
    expect(append(logAtWrap, ['d'], producerFields(1)).firstOffset).toBe(3)
  })

  it('keeps the producer state after a clean restart, a crash and a truncation', async () => {
    const first = openTestLog()
    append(first.log, ['a', 'b'], producerFields(0))
    append(first.log, ['c'], producerFields(2))
    const reopenedAfterCrash = openTestLog({ disk: first.disk.clone() }).log
    expect(append(reopenedAfterCrash, ['a', 'b'], producerFields(0))).toMatchObject({
      isDuplicate: true,
      firstOffset: 0,
    })
    await first.log.close()
    const reopenedAfterClose = openTestLog({ disk: first.disk, hadCleanShutdown: true }).log
    expect(append(reopenedAfterClose, ['c'], producerFields(2))).toMatchObject({
      isDuplicate: true,
      firstOffset: 2,
    })
    reopenedAfterClose.truncateTo(2)
    expect(append(reopenedAfterClose, ['c'], producerFields(2))).toMatchObject({
      isDuplicate: false,
      firstOffset: 2,
    })
  })

  it('removes the state of inactive producers', () => {
    const { log, clock } = openTestLog()
    append(log, ['a'], { ...producerFields(0), timestampMs: clock.nowMs() })
    expect(log.expireProducers(clock.nowMs() + 999, 1000)).toBe(0)
    expect(log.expireProducers(clock.nowMs() + 1000, 1000)).toBe(1)
    expect(log.producerStates()).toEqual([])
  })
})

describe('PartitionLog.read', () => {
  it('returns the whole batch that contains the offset, even if it is the last batch', () => {
    const { log } = openTestLog()
    append(log, ['a', 'b', 'c'])
    append(log, ['d', 'e', 'f'])
    const { records, firstOffset } = readAt(log, 4)
    expect(firstOffset).toBe(3)
    expect(splitBatches(records, 'strict').map((header) => header.baseOffset)).toEqual([3])
    expect(readAt(log, 1).firstOffset).toBe(0)
  })

  it('returns the first batch if it is larger than `maxBytes`, but only if `minOneMessage` is true', () => {
    const { log } = openTestLog()
    append(log, ['x'.repeat(1000)])
    append(log, ['y'])
    expect(splitBatches(readAt(log, 0, { maxBytes: 1 }).records, 'strict').length).toBe(1)
    expect(readAt(log, 0, { maxBytes: 1, minOneMessage: false })).toMatchObject({ firstOffset: -1 })
    expect(readAt(log, 0, { maxBytes: 0, minOneMessage: false }).records.length).toBe(0)
  })

  it('returns at most `maxBytes` bytes', () => {
    const { log } = openTestLog()
    for (let index = 0; index < 50; index += 1) append(log, [`value-${index}`])
    const { records } = readAt(log, 0, { maxBytes: 500 })
    expect(records.length).toBeLessThanOrEqual(500)
    expect(splitBatches(records, 'tolerant').length).toBeGreaterThan(3)
  })

  it('returns no records at or above `upperBoundOffset`', () => {
    const { log } = openTestLog()
    for (let index = 0; index < 10; index += 1) append(log, [`value-${index}`])
    const headers = splitBatches(readAt(log, 2, { upperBoundOffset: 5 }).records, 'strict')
    expect(headers.map((header) => header.baseOffset)).toEqual([2, 3, 4])
    expect(readAt(log, 5, { upperBoundOffset: 5 }).records.length).toBe(0)
    expect(readAt(log, 6, { upperBoundOffset: 5 }).records.length).toBe(0)
  })

  it('throws OFFSET_OUT_OF_RANGE outside the log, and returns no records at the log end offset', () => {
    const { log } = openTestLog()
    append(log, ['a'])
    expect(readAt(log, 1).records.length).toBe(0)
    expect(captureErrorName(() => readAt(log, 2))).toBe('OFFSET_OUT_OF_RANGE')
    expect(captureErrorName(() => readAt(log, -1))).toBe('OFFSET_OUT_OF_RANGE')
  })

  it('reads across many segments', () => {
    const { log } = openTestLog({ config: { segmentBytes: 600 } })
    const values = Array.from({ length: 120 }, (_, index) => `value-${index}`)
    for (const value of values) append(log, [value])
    expect(log.segmentCount).toBeGreaterThan(10)
    expect(readAll(log).map((record) => record.value)).toEqual(values)
    for (const offset of [0, 7, 63, 119]) expect(readAll(log, offset)[0]?.offset).toBe(offset)
  })

  it('reads the most recently appended batch with one disk operation', () => {
    const { log, disk } = openTestLog()
    for (let index = 0; index < 20; index += 1) append(log, [`value-${index}`])
    const readsBefore = disk.readCount
    expect(readAll(log, 19).map((record) => record.value)).toEqual(['value-19'])
    expect(disk.readCount - readsBefore).toBe(1)
    log.truncateTo(19)
    append(log, ['another'])
    expect(readAll(log, 18).map((record) => record.value)).toEqual(['value-18', 'another'])
  })

  it('throws KAFKA_STORAGE_ERROR after a disk error, and continues when the disk works again', () => {
    const { log, disk } = openTestLog()
    append(log, ['a'])
    disk.shouldFailRead = (path) => path.endsWith('.log')
    expect(captureErrorName(() => readAt(log, 0))).toBe('KAFKA_STORAGE_ERROR')
    disk.shouldFailRead = () => false
    expect(readAll(log).length).toBe(1)
  })
})

describe('PartitionLog.findOffsetByTimestamp', () => {
  it('finds the first record at or after a timestamp, in any segment and at any position in a batch', () => {
    const { log, disk } = openTestLog({ config: { segmentBytes: 2_000, indexIntervalBytes: 200 } })
    for (let index = 0; index < 200; index += 2) {
      const records = [0, 1].map((step) => ({
        timestampMs: BASE_TIMESTAMP_MS + (index + step) * 10,
        key: null,
        value: Buffer.from('v'),
      }))
      log.appendAsLeader(encodeBatch({ records }), { leaderEpoch: 3, origin: 'client' })
    }
    const reopenedLog = openTestLog({
      disk: disk.clone(),
      config: { segmentBytes: 2_000, indexIntervalBytes: 200 },
    }).log
    for (const searchedLog of [log, reopenedLog]) {
      for (let index = 0; index < 200; index += 1) {
        expect(searchedLog.findOffsetByTimestamp(BASE_TIMESTAMP_MS + index * 10)).toEqual({
          offset: index,
          timestampMs: BASE_TIMESTAMP_MS + index * 10,
          leaderEpoch: 3,
        })
        expect(searchedLog.findOffsetByTimestamp(BASE_TIMESTAMP_MS + index * 10 - 5)?.offset).toBe(index)
      }
      expect(searchedLog.findOffsetByTimestamp(BASE_TIMESTAMP_MS + 1991)).toBeNull()
      expect(searchedLog.findOffsetByTimestamp(0)?.offset).toBe(0)
      expect(searchedLog.findOffsetByTimestamp(BASE_TIMESTAMP_MS + 1000, 100)).toBeNull()
      expect(searchedLog.findMaxTimestamp()).toEqual({
        offset: 199,
        timestampMs: BASE_TIMESTAMP_MS + 1990,
        leaderEpoch: 3,
      })
    }
  })

  it('finds records by timestamp if the timestamps do not increase with the offsets', () => {
    const { log } = openTestLog({ config: { segmentBytes: 1_000, indexIntervalBytes: 0 } })
    const random = new SeededRandom(pickSeed(5))
    const timestampsMs = Array.from({ length: 120 }, () => BASE_TIMESTAMP_MS + random.below(1_000))
    for (const timestampMs of timestampsMs) append(log, ['v'], { timestampMs })
    for (
      let searchTimestampMs = BASE_TIMESTAMP_MS - 1;
      searchTimestampMs < BASE_TIMESTAMP_MS + 1_002;
      searchTimestampMs += 3
    ) {
      const expected = timestampsMs.findIndex((time) => time >= searchTimestampMs)
      expect(
        log.findOffsetByTimestamp(searchTimestampMs)?.offset ?? -1,
        `probe ${searchTimestampMs - BASE_TIMESTAMP_MS}`,
      ).toBe(expected)
    }
    const latestTimestampMs = Math.max(...timestampsMs)
    expect(log.findMaxTimestamp()).toMatchObject({
      offset: timestampsMs.indexOf(latestTimestampMs),
      timestampMs: latestTimestampMs,
    })
  })

  it('returns null for an empty log', () => {
    const { log } = openTestLog()
    expect(log.findOffsetByTimestamp(0)).toBeNull()
    expect(log.findMaxTimestamp()).toBeNull()
  })
})

describe('PartitionLog.appendAsFollower', () => {
  it('keeps offsets and epochs, ignores an incomplete last batch, and rejects batches below the log end offset', () => {
    const leader = openTestLog().log
    leader.appendAsLeader(encodeTestBatch(['a', 'b']), { leaderEpoch: 2, origin: 'client' })
    leader.appendAsLeader(encodeTestBatch(['c']), { leaderEpoch: 3, origin: 'client' })
    const { records } = readAt(leader, 0)
    const follower = openTestLog().log
    const incompleteRecords = Buffer.from(records.subarray(0, records.length - 3))
    expect(follower.appendAsFollower(incompleteRecords)).toMatchObject({ firstOffset: 0, lastOffset: 1 })
    expect(captureErrorName(() => follower.appendAsFollower(Buffer.from(records)))).toBe(
      'OFFSET_OUT_OF_RANGE',
    )
    follower.appendAsFollower(Buffer.from(readAt(leader, 2).records))
    expect(readAll(follower)).toEqual(readAll(leader))
    expect(follower.latestLeaderEpoch).toBe(3)
    expect(follower.leaderEpochOf(1)).toBe(2)
    expect(follower.appendAsFollower(Buffer.alloc(0))).toMatchObject({ firstOffset: -1, lastOffset: -1 })
  })

  it('splits a large fetch response into segments, and keeps offset gaps between batches', () => {
    const { log } = openTestLog({ config: { segmentBytes: 300 } })
    const batches = [0, 5, 6, 4_000_000_000, 4_000_000_001].map((baseOffset) =>
      encodeTestBatch(['value'], { baseOffset, partitionLeaderEpoch: 1 }),
    )
    log.appendAsFollower(Buffer.concat(batches))
    expect(readAll(log).map((record) => record.offset)).toEqual([0, 5, 6, 4_000_000_000, 4_000_000_001])
    expect(log.segmentCount).toBeGreaterThan(1)
  })

  it("starts over at a batch that overlaps its end, but only if the leader has deleted the follower's records", () => {
    const { log } = openTestLog()
    append(log, ['a', 'diverged'])
    const overlapping = encodeTestBatch(['b', 'c'], { baseOffset: 1, partitionLeaderEpoch: 1 })
    expect(captureErrorName(() => log.appendAsFollower(overlapping, 1))).toBe('OFFSET_OUT_OF_RANGE')
    log.appendAsFollower(overlapping, 2)
    expect([log.logStartOffset, log.logEndOffset, log.leaderEpochOf(1)]).toEqual([1, 3, 1])
  })

  it('rejects a corrupt batch', () => {
    const { log } = openTestLog()
    const batch = encodeTestBatch(['value'])
    batch[batch.length - 1] = 0x7f
    expect(captureErrorName(() => log.appendAsFollower(batch))).toBe('CORRUPT_MESSAGE')
    expect(log.logEndOffset).toBe(0)
  })
})

describe('PartitionLog.truncateTo', () => {
  it('truncates at the start of the batch that contains the offset, and removes the later leader epochs', () => {
    const { log, disk } = openTestLog({ config: { segmentBytes: 400 } })
    for (let index = 0; index < 30; index += 3) {
      log.appendAsLeader(encodeTestBatch(['a', 'b', 'c']), { leaderEpoch: index, origin: 'client' })
    }
    log.advanceHighWatermark(30)
    log.truncateTo(13)
    expect(log.logEndOffset).toBe(12)
    expect(log.highWatermark).toBe(12)
    expect(log.latestLeaderEpoch).toBe(9)
    expect(append(log, ['again']).firstOffset).toBe(12)
    expect(readAll(log).length).toBe(13)
    const reopenedLog = openTestLog({ disk: disk.clone() }).log
    expect(readAll(reopenedLog)).toEqual(readAll(log))
  })

  it('truncates to any offset, and reads the same records after a restart', () => {
    for (let offset = 0; offset <= 24; offset += 1) {
      const { log, disk } = openTestLog({ config: { segmentBytes: 300, indexIntervalBytes: 50 } })
      for (let index = 0; index < 24; index += 2) append(log, [`${index}`, `${index + 1}`])
      log.truncateTo(offset)
      expect(log.logEndOffset).toBe(offset - (offset % 2))
      append(log, ['x', 'y'])
      expect(readAll(log).length).toBe(log.logEndOffset)
      const reopenedLog = openTestLog({
        disk: disk.clone(),
        config: { segmentBytes: 300, indexIntervalBytes: 50 },
      }).log
      expect(readAll(reopenedLog), `offset ${offset}`).toEqual(readAll(log))
    }
  })

  it('removes all records and starts at the given offset with `truncateFullyAndStartAt`', () => {
    const { log } = openTestLog()
    append(log, ['a', 'b'], { producerId: 3, producerEpoch: 0, baseSequence: 0 })
    log.truncateFullyAndStartAt(100)
    expect([log.logStartOffset, log.highWatermark, log.logEndOffset]).toEqual([100, 100, 100])
    expect(log.producerStates()).toEqual([])
    expect(append(log, ['c']).firstOffset).toBe(100)
  })
})

describe('PartitionLog.applyRetention', () => {
  it('deletes whole segments below the log start offset', () => {
    const { log, disk, clock } = openTestLog({ config: { segmentBytes: 400, fileDeleteDelayMs: 1_000 } })
    for (let index = 0; index < 20; index += 1) append(log, [`value-${index}`])
    const segmentCountBefore = log.segmentCount
    expect(captureErrorName(() => log.deleteRecordsBefore(1))).toBe('OFFSET_OUT_OF_RANGE')
    log.advanceHighWatermark(20)
    log.deleteRecordsBefore(13)
    expect(log.logStartOffset).toBe(13)
    expect(log.segmentCount).toBeLessThan(segmentCountBefore)
    expect(readAll(log).map((record) => record.offset)).toEqual([13, 14, 15, 16, 17, 18, 19])
    expect(captureErrorName(() => readAt(log, 12))).toBe('OFFSET_OUT_OF_RANGE')
    const pendingDeletionCount = () =>
      disk.list(TEST_LOG_DIRECTORY).filter((entry) => entry.name.endsWith('.deleted')).length
    expect(pendingDeletionCount()).toBeGreaterThan(0)
    clock.advance(1_000)
    expect(pendingDeletionCount()).toBe(0)
    log.deleteRecordsBefore(20)
    expect([log.logStartOffset, log.logEndOffset]).toEqual([20, 20])
    expect(append(log, ['next']).firstOffset).toBe(20)
  })

  it('deletes old segments below the high watermark, and rolls an expired active segment', () => {
    const { log, clock } = openTestLog({ config: { segmentBytes: 400, retentionMs: 10_000 } })
    for (let index = 0; index < 20; index += 1)
      append(log, [`value-${index}`], { timestampMs: clock.nowMs() })
    expect(log.applyRetention(clock.nowMs() + 10_001)).toBe(0)
    log.advanceHighWatermark(8)
    log.applyRetention(clock.nowMs() + 10_001)
    expect(log.logStartOffset).toBeGreaterThan(0)
    expect(log.logStartOffset).toBeLessThanOrEqual(8)
    log.advanceHighWatermark(20)
    log.applyRetention(clock.nowMs() + 10_001)
    expect([log.logStartOffset, log.logEndOffset, log.segmentCount, log.sizeBytes]).toEqual([20, 20, 1, 0])
    expect(append(log, ['next']).firstOffset).toBe(20)
  })

  it('deletes the oldest segments when the log is larger than `retention.bytes`', () => {
    const { log } = openTestLog({ config: { segmentBytes: 400, retentionBytes: 1_000 } })
    for (let index = 0; index < 60; index += 1) append(log, [`value-${index}`])
    log.advanceHighWatermark(60)
    log.applyRetention(BASE_TIMESTAMP_MS)
    expect(log.sizeBytes).toBeGreaterThanOrEqual(1_000)
    expect(log.sizeBytes).toBeLessThan(1_400)
  })

  it('does not delete segments of compacted topics', () => {
    const cleanupPolicy = { isCompact: true, isDelete: false }
    const { log } = openTestLog({
      config: { segmentBytes: 400, retentionMs: 1, retentionBytes: 1, cleanupPolicy },
    })
    for (let index = 0; index < 20; index += 1) append(log, [`value-${index}`], { key: 'k' })
    log.advanceHighWatermark(20)
    expect(log.applyRetention(BASE_TIMESTAMP_MS * 2)).toBe(0)
  })
})

describe('PartitionLog: segment size and age', () => {
  it('rolls a new segment when `segment.ms` has elapsed', () => {
    const { log } = openTestLog({ config: { segmentMs: 1_000 } })
    append(log, ['a'], { timestampMs: BASE_TIMESTAMP_MS })
    append(log, ['b'], { timestampMs: BASE_TIMESTAMP_MS + 1_000 })
    expect(log.segmentCount).toBe(1)
    append(log, ['c'], { timestampMs: BASE_TIMESTAMP_MS + 1_001 })
    expect(log.segmentCount).toBe(2)
  })

  it('rolls a new segment when an index is full', () => {
    const { log } = openTestLog({ config: { segmentIndexBytes: 24, indexIntervalBytes: 0 } })
    for (let index = 0; index < 12; index += 1) append(log, ['a'], { timestampMs: BASE_TIMESTAMP_MS + index })
    expect(log.segmentCount).toBeGreaterThan(2)
    expect(readAll(log).length).toBe(12)
  })
})

describe('PartitionLog with a full disk', () => {
  it('fails an append without changing the log, and accepts appends again when the disk has space', () => {
    const { log, disk } = openTestLog()
    append(log, ['before'])
    for (const freeBytes of [0, 1, 30, 70]) {
      disk.freeBytes = freeBytes
      expect(captureErrorName(() => append(log, ['x'.repeat(100)]))).toBe('KAFKA_STORAGE_ERROR')
      expect(log.logEndOffset).toBe(1)
      expect(readAll(log).map((record) => record.value)).toEqual(['before'])
    }
    const reopenedLog = openTestLog({ disk: disk.clone() }).log
    expect(readAll(reopenedLog).map((record) => record.value)).toEqual(['before'])
    disk.freeBytes = Number.POSITIVE_INFINITY
    expect(append(log, ['after']).firstOffset).toBe(1)
    const reopenedAgain = openTestLog({ disk: disk.clone() }).log
    expect(readAll(reopenedAgain).map((record) => record.value)).toEqual(['before', 'after'])
  })

  it('does not expose the bytes of a failed write, even if the truncation that should remove them also fails', () => {
    const { log, disk } = openTestLog()
    append(log, ['before'])
    disk.freeBytes = 120
    disk.shouldFailTruncate = () => true
    expect(captureErrorName(() => append(log, ['x'.repeat(300)]))).toBe('KAFKA_STORAGE_ERROR')
    const reopenedLog = openTestLog({ disk: disk.clone() }).log
    expect(readAll(reopenedLog).map((record) => record.value)).toEqual(['before'])
    disk.freeBytes = Number.POSITIVE_INFINITY
    expect(captureErrorName(() => append(log, ['disk error']))).toBe('KAFKA_STORAGE_ERROR')
    disk.shouldFailTruncate = () => false
    append(log, ['after'])
    expect(readAll(log).map((record) => record.value)).toEqual(['before', 'after'])
  })

  it('accepts appends when the `.log` files are writable but the index files are not', async () => {
    const { log, disk } = openTestLog({ config: { segmentBytes: 400, indexIntervalBytes: 0 } })
    disk.shouldFailWrite = (path) => !path.endsWith('.log')
    for (let index = 0; index < 30; index += 1) append(log, [`value-${index}`])
    expect(readAll(log).length).toBe(30)
    await expect(log.close()).rejects.toMatchObject({ errorName: 'KAFKA_STORAGE_ERROR' })
    const reopenedLog = openTestLog({ disk: disk.clone() }).log
    expect(readAll(reopenedLog).length).toBe(30)
  })

  it('does not advance the producer’s sequence number if an append fails', () => {
    const { log, disk } = openTestLog()
    const producerFields = (baseSequence: number) => ({ producerId: 1, producerEpoch: 0, baseSequence })
    append(log, ['a'], producerFields(0))
    disk.freeBytes = 10
    expect(captureErrorName(() => append(log, ['b'], producerFields(1)))).toBe('KAFKA_STORAGE_ERROR')
    disk.freeBytes = Number.POSITIVE_INFINITY
    expect(append(log, ['b'], producerFields(1))).toMatchObject({ firstOffset: 1, isDuplicate: false })
  })
})

describe('PartitionLog.flush', () => {
  it('advances the recovery point, and shares one sync among all waiting callers', async () => {
    const { log } = openTestLog()
    append(log, ['a'])
    const first = log.flush()
    append(log, ['b'])
    const secondFlush = log.flush()
    expect(log.flush()).toBe(secondFlush)
    await first
    expect(log.recoveryPoint).toBe(1)
    await secondFlush
    expect(log.recoveryPoint).toBe(2)
  })
})
