import { describe, expect, it } from 'vitest'
import { DAY_MS } from '../../../base/units.ts'
import {
  appendKeyed,
  COMPACTED_LOG_CONFIG,
  compactNow,
  endTransaction,
  readBatches,
  readKeyed,
} from '../../../testing/compaction-fixture.ts'
import {
  append,
  encodeTestBatch,
  openTestLog,
  readAll,
  TEST_LOG_DIRECTORY,
} from '../../../testing/log-fixture.ts'
import type { LogConfig } from '../../config/log-config.ts'
import type { PartitionLog } from '../partition-log.ts'

const BASE_TIMESTAMP_MS = 1_700_000_000_000

function openCompactedLog(config: Partial<LogConfig> = {}) {
  return openTestLog({ config: { ...COMPACTED_LOG_CONFIG, ...config } })
}

/** Appends a record that is large enough to roll the active segment, so that the earlier records can be compacted. */
function rollSegment(log: PartitionLog): void {
  appendKeyed(log, [['filler', 'x'.repeat(220)]])
}

describe('PartitionLog.compaction', () => {
  it('keeps the last record of each key at its offset, and removes the earlier records', async () => {
    const { log } = openCompactedLog()
    appendKeyed(log, [
      ['a', '1'],
      ['b', '1'],
      ['a', '2'],
    ])
    appendKeyed(log, [
      ['a', '3'],
      ['c', '1'],
    ])
    rollSegment(log)
    const logEndOffset = log.logEndOffset
    const result = await compactNow(log)
    expect(result).toMatchObject({ endOffset: 5, keyCount: 3 })
    expect(readKeyed(log).slice(0, 3)).toEqual(['1:b=1', '3:a=3', '4:c=1'])
    expect(log).toMatchObject({ logStartOffset: 0, logEndOffset })
    expect(log.compaction.cleanedOffset).toBe(5)
  })

  it('keeps the first batch of a leader epoch without its records, so that a follower finds the start of the epoch', async () => {
    const { log } = openCompactedLog({ segmentBytes: 500 })
    for (const leaderEpoch of [0, 2, 2, 2])
      log.appendAsLeader(encodeTestBatch(['1'], { key: 'a' }), { leaderEpoch, origin: 'client' })
    log.appendAsLeader(encodeTestBatch(['x'.repeat(300)], { key: 'b' }), { leaderEpoch: 2, origin: 'client' })
    log.advanceHighWatermark(log.logEndOffset)
    await compactNow(log)
    expect(readBatches(log).map(({ header }) => `${header.baseOffset}:${header.recordCount}`)).toEqual([
      '1:0',
      '3:1',
      '4:1',
    ])
  })

  it('does not compact the active segment, or a log with `cleanup.policy=delete`', async () => {
    const { log } = openCompactedLog()
    appendKeyed(log, [
      ['a', '1'],
      ['a', '2'],
    ])
    expect(await compactNow(log)).toBeNull()
    const deletePolicyLog = openTestLog({ config: { segmentBytes: 300 } }).log
    appendKeyed(deletePolicyLog, [
      ['a', '1'],
      ['a', '2'],
    ])
    rollSegment(deletePolicyLog)
    expect(await compactNow(deletePolicyLog)).toBeNull()
    expect(readKeyed(deletePolicyLog).slice(0, 2)).toEqual(['0:a=1', '1:a=2'])
  })

  it('merges small adjacent segments and deletes their files after `file.delete.delay.ms`', async () => {
    const { log, disk, clock } = openCompactedLog({ fileDeleteDelayMs: 1_000 })
    for (let round = 0; round < 20; round += 1) appendKeyed(log, [['a', `${round}-${'x'.repeat(100)}`]])
    const previousSegmentCount = log.segmentCount
    await compactNow(log)
    await compactNow(log)
    expect(previousSegmentCount).toBeGreaterThan(8)
    clock.advance(1_001)
    // Segments that were compacted once are merged in the next pass.
    for (let round = 0; round < 20; round += 1) appendKeyed(log, [['a', `${round}-${'y'.repeat(100)}`]])
    await compactNow(log)
    expect(log.segmentCount).toBeLessThan(previousSegmentCount + 10)
    clock.advance(1_001)
    const names = disk.list(TEST_LOG_DIRECTORY).map(({ name }) => name)
    expect(names.filter((name) => /deleted|cleaned|swap/.test(name))).toEqual([])
    expect(names.filter((name) => name.endsWith('.log'))).toHaveLength(log.segmentCount)
  })

  it('removes records without a key that were written before compaction was enabled', async () => {
    const { log } = openTestLog({ config: { segmentBytes: 300 } })
    append(log, ['old'])
    log.applyConfig({ ...log.config, ...COMPACTED_LOG_CONFIG })
    appendKeyed(log, [['a', '1']])
    rollSegment(log)
    await compactNow(log)
    expect(readKeyed(log)[0]).toBe('1:a=1')
  })

  it.each(['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const)(
    'keeps the compression type %s',
    async (compression) => {
      const { log } = openCompactedLog({ segmentBytes: 400 })
      appendKeyed(
        log,
        [
          ['a', 'x'.repeat(50)],
          ['b', 'y'.repeat(50)],
        ],
        { compression },
      )
      appendKeyed(log, [['a', 'z']], { compression })
      appendKeyed(log, [['filler', 'x'.repeat(320)]])
      await compactNow(log)
      const [firstBatch] = readBatches(log)
      expect(firstBatch?.header).toMatchObject({ compression, baseOffset: 0, lastOffset: 1, recordCount: 1 })
      expect(readKeyed(log).slice(0, 2)).toEqual([`1:b=${'y'.repeat(50)}`, '2:a=z'])
    },
  )

  it('keeps the offsets, the producer id and the epochs of a batch', async () => {
    const { log } = openCompactedLog()
    const producer = { producerId: 9, producerEpoch: 3, baseSequence: 0 }
    appendKeyed(
      log,
      [
        ['a', '1'],
        ['b', '1'],
        ['a', '2'],
      ],
      producer,
    )
    rollSegment(log)
    await compactNow(log)
    expect(readBatches(log)[0]?.header).toMatchObject({
      ...producer,
      baseOffset: 0,
      lastOffset: 2,
      recordCount: 2,
      partitionLeaderEpoch: 0,
    })
  })

  it('finds only retained records in lookups by timestamp', async () => {
    const { log } = openCompactedLog()
    appendKeyed(log, [['a', '1']], { timestampMs: BASE_TIMESTAMP_MS + 50 })
    appendKeyed(log, [['b', '1']], { timestampMs: BASE_TIMESTAMP_MS + 20 })
    appendKeyed(log, [['a', '2']], { timestampMs: BASE_TIMESTAMP_MS + 10 })
    rollSegment(log)
    await compactNow(log)
    expect(log.findOffsetByTimestamp(BASE_TIMESTAMP_MS + 15)).toMatchObject({
      offset: 1,
      timestampMs: BASE_TIMESTAMP_MS + 20,
    })
    expect(log.findOffsetByTimestamp(BASE_TIMESTAMP_MS + 30)).toBeNull()
    expect(log.findMaxTimestamp()).toMatchObject({ offset: 1, timestampMs: BASE_TIMESTAMP_MS + 20 })
  })

  it('finds the record with the latest timestamp when an empty batch has a later timestamp', async () => {
    const { log } = openCompactedLog()
    appendKeyed(log, [['b', '1']], { timestampMs: BASE_TIMESTAMP_MS + 20 })
    appendKeyed(log, [['a', 'x'.repeat(130)]], { timestampMs: BASE_TIMESTAMP_MS + 50 })
    appendKeyed(log, [['a', 'x'.repeat(220)]], { timestampMs: BASE_TIMESTAMP_MS + 10 })
    rollSegment(log)
    await compactNow(log)
    expect(
      readBatches(log).some(
        ({ header }) => header.recordCount === 0 && header.maxTimestampMs === BASE_TIMESTAMP_MS + 50,
      ),
    ).toBe(true)
    expect(log.findMaxTimestamp()).toMatchObject({ offset: 0, timestampMs: BASE_TIMESTAMP_MS + 20 })
  })

  it('lets consumers read across offset gaps', async () => {
    const { log } = openCompactedLog()
    for (let round = 0; round < 12; round += 1)
      appendKeyed(log, [
        ['a', String(round)],
        ['b', String(round)],
      ])
    rollSegment(log)
    await compactNow(log)
    const allRecords = readKeyed(log)
    for (let offset = 0; offset < log.logEndOffset; offset += 1) {
      expect(readKeyed(log, offset)).toEqual(
        allRecords.filter((record) => Number.parseInt(record, 10) >= offset),
      )
    }
  })

  it('lets a follower replicate the whole log', async () => {
    const { log } = openCompactedLog()
    appendKeyed(log, [['a', '1']])
    appendKeyed(log, [['a', null]])
    rollSegment(log)
    appendKeyed(log, [['filler', 'y'.repeat(220)]])
    await compactNow(log)
    await compactNow(log, { nowMs: BASE_TIMESTAMP_MS + 2 * DAY_MS })
    const follower = openCompactedLog().log
    for (let round = 0; follower.logEndOffset < log.logEndOffset && round < 50; round += 1) {
      const { records } = log.read({
        fetchOffset: follower.logEndOffset,
        maxBytes: 500,
        upperBoundOffset: log.logEndOffset,
        minOneMessage: true,
      })
      follower.appendAsFollower(Buffer.from(records))
    }
    expect(follower.logEndOffset).toBe(log.logEndOffset)
    expect(readKeyed(follower)).toEqual(readKeyed(log))
  })

  it('needs several passes when the keys do not fit in the offset map', async () => {
    const { log } = openCompactedLog({ segmentBytes: 2_000 })
    const keys = Array.from({ length: 60 }, (_, index) => `key-${index}`)
    for (const value of ['1', '2']) for (const key of keys) appendKeyed(log, [[key, value]])
    appendKeyed(log, [['filler', 'x'.repeat(1_900)]])
    let passCount = 0
    while (log.compaction.plan(BASE_TIMESTAMP_MS) !== null && passCount < 50) {
      await compactNow(log, { offsetMapBytes: 24 * 24 })
      passCount += 1
    }
    expect(passCount).toBeGreaterThan(3)
    const records = readKeyed(log)
    for (const key of keys) expect(records.filter((record) => record.includes(`:${key}=`))).toHaveLength(1)
    expect(records.filter((record) => record.endsWith('=2'))).toHaveLength(60)
  })

  it('rejects a batch with more keys than fit in the offset map', async () => {
    const { log } = openCompactedLog({ segmentBytes: 4_000 })
    appendKeyed(
      log,
      Array.from({ length: 50 }, (_, index) => [`key-${index}`, 'v'] as const),
    )
    appendKeyed(log, [['filler', 'x'.repeat(3_900)]])
    await expect(compactNow(log, { offsetMapBytes: 24 * 8 })).rejects.toMatchObject({
      errorName: 'CORRUPT_MESSAGE',
    })
  })

  it('removes compacted records from the cache of recent appends', async () => {
    const { log } = openCompactedLog()
    appendKeyed(log, [['a', '1']])
    appendKeyed(log, [['a', '2']])
    rollSegment(log)
    expect(readKeyed(log)[0]).toBe('0:a=1')
    await compactNow(log)
    expect(readKeyed(log)[0]).toBe('1:a=2')
  })

  it('compacts a segment only when all its records are older than `min.compaction.lag.ms`', async () => {
    const { log } = openCompactedLog({ minCompactionLagMs: 1_000 })
    appendKeyed(
      log,
      [
        ['a', '1'],
        ['a', '2'],
      ],
      { timestampMs: BASE_TIMESTAMP_MS },
    )
    rollSegment(log)
    expect(await compactNow(log, { nowMs: BASE_TIMESTAMP_MS + 900 })).toBeNull()
    expect(await compactNow(log, { nowMs: BASE_TIMESTAMP_MS + 1_001 })).not.toBeNull()
  })

  it('does not compact records above the high watermark', async () => {
    const { log } = openCompactedLog()
    appendKeyed(log, [
      ['a', '1'],
      ['a', '2'],
    ])
    rollSegment(log)
    const reopenedLog = openTestLog({ config: COMPACTED_LOG_CONFIG }).log
    for (const { header } of readBatches(log)) {
      const { records } = log.read({
        fetchOffset: header.baseOffset,
        maxBytes: header.sizeBytes,
        upperBoundOffset: log.logEndOffset,
        minOneMessage: true,
      })
      reopenedLog.appendAsFollower(Buffer.from(records))
    }
    expect(reopenedLog.highWatermark).toBe(0)
    expect(await compactNow(reopenedLog)).toBeNull()
    reopenedLog.advanceHighWatermark(reopenedLog.logEndOffset)
    expect(await compactNow(reopenedLog)).not.toBeNull()
  })
})

describe('compaction of tombstones', () => {
  async function createLogWithTombstone(config: Partial<LogConfig> = {}) {
    const testLog = openCompactedLog({ deleteRetentionMs: DAY_MS, ...config })
    appendKeyed(testLog.log, [
      ['a', '1'],
      ['b', '1'],
    ])
    appendKeyed(testLog.log, [['a', null]])
    rollSegment(testLog.log)
    await compactNow(testLog.log, { nowMs: BASE_TIMESTAMP_MS })
    return testLog.log
  }

  /** Appends enough records to make the log due for another compaction pass. */
  function makeCompactionDue(log: PartitionLog): void {
    appendKeyed(log, [['other', 'x'.repeat(200)]])
    appendKeyed(log, [['other', 'x'.repeat(200)]])
  }

  it('keeps a tombstone until `delete.retention.ms` has elapsed since the tombstone was first compacted', async () => {
    const log = await createLogWithTombstone()
    expect(readKeyed(log).slice(0, 2)).toEqual(['1:b=1', '2:a'])
    const batch = readBatches(log).find(({ header }) => header.baseOffset === 2)
    expect(batch?.header).toMatchObject({
      hasDeleteHorizon: true,
      baseTimestampMs: BASE_TIMESTAMP_MS + DAY_MS,
    })
    expect(batch?.records[0]?.timestampMs).toBe(BASE_TIMESTAMP_MS)
    makeCompactionDue(log)
    await compactNow(log, { nowMs: BASE_TIMESTAMP_MS + DAY_MS - 1 })
    expect(readKeyed(log)).toContain('2:a')
    makeCompactionDue(log)
    await compactNow(log, { nowMs: BASE_TIMESTAMP_MS + DAY_MS })
    expect(readKeyed(log)).not.toContain('2:a')
    expect(readKeyed(log)).toContain('1:b=1')
  })

  it('does not change the delete horizon of a tombstone in later passes', async () => {
    const log = await createLogWithTombstone()
    makeCompactionDue(log)
    await compactNow(log, { nowMs: BASE_TIMESTAMP_MS + 1_000 })
    const batch = readBatches(log).find(({ header }) => header.baseOffset === 2)
    expect(batch?.header.baseTimestampMs).toBe(BASE_TIMESTAMP_MS + DAY_MS)
  })

  it('removes a tombstone when a later record has the same key', async () => {
    const log = await createLogWithTombstone()
    appendKeyed(log, [['a', '9']])
    rollSegment(log)
    await compactNow(log, { nowMs: BASE_TIMESTAMP_MS })
    expect(readKeyed(log)).not.toContain('2:a')
    expect(readKeyed(log).some((record) => record.endsWith(':a=9'))).toBe(true)
  })
})

describe('compaction of producer state', () => {
  it('keeps the last sequence number of a producer even if all its records were removed', async () => {
    const { log, disk } = openCompactedLog()
    appendKeyed(log, [['a', '1']], { producerId: 5, producerEpoch: 0, baseSequence: 0 })
    appendKeyed(log, [['a', '2']], { producerId: 5, producerEpoch: 0, baseSequence: 1 })
    appendKeyed(log, [['a', '3']])
    rollSegment(log)
    rollSegment(log)
    await compactNow(log)
    const emptyBatch = readBatches(log).find(({ header }) => header.baseOffset === 1)
    expect(emptyBatch?.header).toMatchObject({ recordCount: 0, producerId: 5, baseSequence: 1 })
    expect(readBatches(log).some(({ header }) => header.baseOffset === 0)).toBe(false)
    log.closeWithoutWriting()
    // Without snapshots and a recovery point, the broker rebuilds the producer state from the log.
    for (const { name } of disk.list(TEST_LOG_DIRECTORY)) {
      if (name.endsWith('.snapshot')) disk.removeFile(`${TEST_LOG_DIRECTORY}/${name}`)
    }
    const reopenedLog = openTestLog({ disk, config: COMPACTED_LOG_CONFIG }).log
    const duplicate = appendKeyed(reopenedLog, [['a', '2']], {
      producerId: 5,
      producerEpoch: 0,
      baseSequence: 1,
    })
    expect(duplicate).toMatchObject({ isDuplicate: true, firstOffset: 1 })
    expect(() =>
      appendKeyed(reopenedLog, [['a', '4']], { producerId: 5, producerEpoch: 0, baseSequence: 3 }),
    ).toThrow(expect.objectContaining({ errorName: 'OUT_OF_ORDER_SEQUENCE_NUMBER' }))
  })

  it('removes the last batch of an expired producer', async () => {
    const { log } = openCompactedLog()
    appendKeyed(log, [['a', '1']], { producerId: 5, producerEpoch: 0, baseSequence: 0 })
    appendKeyed(log, [['a', '3']])
    rollSegment(log)
    rollSegment(log)
    log.expireProducers(BASE_TIMESTAMP_MS + DAY_MS, DAY_MS)
    await compactNow(log)
    expect(readBatches(log).some(({ header }) => header.producerId === 5)).toBe(false)
  })
})

describe('compaction of transactions', () => {
  const transactionalOptions = (producerId: number, baseSequence: number) => ({
    producerId,
    producerEpoch: 0,
    baseSequence,
    isTransactional: true,
  })

  it('removes aborted records, and keeps earlier records with the same keys', async () => {
    const { log } = openCompactedLog({ segmentBytes: 400 })
    appendKeyed(log, [['a', 'good']])
    appendKeyed(log, [['a', 'bad']], transactionalOptions(1, 0))
    endTransaction(log, 1, false)
    appendKeyed(log, [['filler', 'x'.repeat(320)]])
    appendKeyed(log, [['filler', 'x'.repeat(320)]])
    await compactNow(log)
    expect(readKeyed(log)).toContain('0:a=good')
    expect(readKeyed(log).some((record) => record.includes('bad'))).toBe(false)
  })

  it('does not compact the records of an open transaction, or any records after them', async () => {
    const { log } = openCompactedLog()
    appendKeyed(log, [['a', '1']], transactionalOptions(1, 0))
    appendKeyed(log, [['b', '1']])
    appendKeyed(log, [['b', '2']])
    rollSegment(log)
    expect(await compactNow(log)).toBeNull()
    endTransaction(log, 1, true)
    rollSegment(log)
    expect(await compactNow(log)).not.toBeNull()
    expect(readKeyed(log)).toContain('0:a=1')
    expect(readKeyed(log).some((record) => record.endsWith(':b=1'))).toBe(false)
  })

  it('does not reopen a transaction whose marker was removed, even when an older producer snapshot is loaded', async () => {
    const { log, disk } = openCompactedLog({ deleteRetentionMs: 0 })
    // The segments between the transaction and its marker are too full to be merged, so their producer snapshots
    // survive.
    appendKeyed(log, [['a', 'bad']], transactionalOptions(1, 0))
    appendKeyed(log, [['k0', 'x'.repeat(100)]])
    appendKeyed(log, [['k1', 'x'.repeat(220)]])
    endTransaction(log, 1, false)
    appendKeyed(log, [['k2', 'x'.repeat(220)]])
    log.expireProducers(BASE_TIMESTAMP_MS + DAY_MS, DAY_MS)
    for (let pass = 1; pass <= 8; pass += 1) {
      rollSegment(log)
      rollSegment(log)
      await compactNow(log, { nowMs: BASE_TIMESTAMP_MS + pass })
    }
    expect(readBatches(log).some(({ header }) => header.isControl && header.recordCount > 0)).toBe(false)
    log.closeWithoutWriting()
    for (let recoveryPoint = 0; recoveryPoint <= log.logEndOffset; recoveryPoint += 1) {
      const reopenedLog = openTestLog({ disk: disk.clone(), config: COMPACTED_LOG_CONFIG, recoveryPoint }).log
      reopenedLog.advanceHighWatermark(reopenedLog.logEndOffset)
      expect(reopenedLog.lastStableOffset, `from ${recoveryPoint}`).toBe(log.logEndOffset)
    }
  })

  it('removes a marker when its transaction has no remaining records and the delete horizon has passed', async () => {
    const { log } = openCompactedLog({ segmentBytes: 400, deleteRetentionMs: 1_000 })
    appendKeyed(log, [['a', 'bad']], transactionalOptions(1, 0))
    endTransaction(log, 1, false)
    appendKeyed(log, [['b', '1']], transactionalOptions(1, 1))
    endTransaction(log, 1, true)
    const readMarkers = () =>
      readBatches(log).filter(({ header }) => header.isControl && header.recordCount > 0)
    const pass = async (nowMs: number) => {
      appendKeyed(log, [['filler', 'x'.repeat(320)]])
      appendKeyed(log, [['filler', 'x'.repeat(320)]])
      await compactNow(log, { nowMs })
    }
    await pass(BASE_TIMESTAMP_MS)
    expect(readMarkers().map(({ header }) => header.hasDeleteHorizon)).toEqual([false, false])
    expect(log.abortedTransactions(0, log.logEndOffset)).toHaveLength(1)
    await pass(BASE_TIMESTAMP_MS)
    expect(readMarkers().map(({ header }) => [header.baseOffset, header.hasDeleteHorizon])).toEqual([
      [1, true],
      [3, false],
    ])
    expect(log.abortedTransactions(0, log.logEndOffset)).toEqual([])
    await pass(BASE_TIMESTAMP_MS + 1_000)
    expect(readMarkers().map(({ header }) => header.baseOffset)).toEqual([3])
    expect(readKeyed(log)).toContain('2:b=1')
  })
})

describe('a compaction pass', () => {
  const throttleWithActionAtFifthPause = (action: () => void) => {
    let pauseCount = 0
    return {
      addBytes: () => {},
      mustPause: () => true,
      pause: () => {
        pauseCount += 1
        if (pauseCount === 5) action()
        return Promise.resolve()
      },
    }
  }

  it.each([
    ['closing the log', (log: PartitionLog) => void log.close()],
    ['closing the log without writing', (log: PartitionLog) => log.closeWithoutWriting()],
    ['truncation', (log: PartitionLog) => log.truncateTo(3)],
    ['full truncation', (log: PartitionLog) => log.truncateFullyAndStartAt(2)],
    [
      'a change to cleanup.policy=delete',
      (log: PartitionLog) =>
        log.applyConfig({ ...log.config, cleanupPolicy: { isDelete: true, isCompact: false } }),
    ],
  ])('stops on %s, and deletes the unfinished files', async (_, action) => {
    const { log, disk } = openCompactedLog()
    for (let round = 0; round < 20; round += 1)
      appendKeyed(log, [
        ['a', `${round}`],
        ['b', `${round}`],
      ])
    await log.flush()
    expect(await compactNow(log, { throttle: throttleWithActionAtFifthPause(() => action(log)) })).toBeNull()
    await Promise.resolve()
    const names = disk.list(TEST_LOG_DIRECTORY).map(({ name }) => name)
    expect(names.filter((name) => /cleaned|swap/.test(name))).toEqual([])
    expect(log.compaction.isRunning).toBe(false)
    expect(log.compaction.cleanedOffset).toBe(0)
  })

  it('continues while records are appended and segments are created', async () => {
    const { log } = openCompactedLog()
    for (let round = 0; round < 20; round += 1) appendKeyed(log, [['a', `${round}`]])
    const throttle = {
      addBytes: () => {},
      mustPause: () => true,
      pause: () => Promise.resolve(void appendKeyed(log, [['a', 'x'.repeat(100)]])),
    }
    expect(await compactNow(log, { throttle })).not.toBeNull()
    expect(readKeyed(log).at(-1)).toBe(`${log.logEndOffset - 1}:a=${'x'.repeat(100)}`)
  })

  it('does not rewrite a segment if no record is removed from it', async () => {
    const { log, disk } = openCompactedLog()
    appendKeyed(log, [['a', '1']])
    rollSegment(log)
    const previousContent = disk.copyFileContent(`${TEST_LOG_DIRECTORY}/00000000000000000000.log`)
    await compactNow(log)
    expect(disk.copyFileContent(`${TEST_LOG_DIRECTORY}/00000000000000000000.log`)).toEqual(previousContent)
    expect(log.compaction.cleanedOffset).toBe(1)
    expect(log.compaction.plan(BASE_TIMESTAMP_MS)).toBeNull()
  })

  it('throws CORRUPT_MESSAGE for a corrupt batch, and changes nothing', async () => {
    const { log, disk } = openCompactedLog()
    appendKeyed(log, [['a', '1']])
    appendKeyed(log, [['a', '2']])
    rollSegment(log)
    const path = `${TEST_LOG_DIRECTORY}/00000000000000000000.log`
    const bytes = disk.copyFileContent(path)
    bytes.writeUInt8(bytes.readUInt8(66) ^ 1, 66)
    disk.overwrite(path, bytes)
    await expect(compactNow(log)).rejects.toMatchObject({ errorName: 'CORRUPT_MESSAGE' })
    expect(disk.copyFileContent(path)).toEqual(bytes)
    expect(readAll(log, 1).length).toBeGreaterThan(0)
  })

  it('stops when the disk is full, and succeeds when the disk has space again', async () => {
    const { log, disk } = openCompactedLog()
    for (let round = 0; round < 10; round += 1)
      appendKeyed(log, [
        ['a', `${round}`],
        ['b', 'kept'],
      ])
    disk.freeBytes = 40
    await expect(compactNow(log)).rejects.toMatchObject({ code: 'DISK_FULL' })
    disk.freeBytes = Number.POSITIVE_INFINITY
    const allRecords = readKeyed(log)
    expect(allRecords.length).toBeGreaterThan(10)
    await compactNow(log)
    expect(readKeyed(log).length).toBeLessThan(allRecords.length)
  })
})
