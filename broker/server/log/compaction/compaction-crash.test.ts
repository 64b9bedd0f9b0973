import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { DiskError } from '../../../base/runtime/disk.ts'
import { CASE_STEP } from '../../../testing/case-counts.ts'
import {
  appendKeyed,
  COMPACTED_LOG_CONFIG,
  compactNow,
  endTransaction,
  ignoreKill,
  readBatches,
} from '../../../testing/compaction-fixture.ts'
import { openTestLog, TEST_LOG_DIRECTORY } from '../../../testing/log-fixture.ts'
import type { MemoryDisk } from '../../../testing/memory-disk.ts'

const CONFIG = { ...COMPACTED_LOG_CONFIG, segmentBytes: 700, indexIntervalBytes: 100 }

/**
 * Creates a flushed log with several segments. The log contains repeated keys, tombstones, batches of an
 * idempotent producer, and aborted transactions.
 */
async function createLog() {
  const testLog = openTestLog({ config: CONFIG })
  const { log } = testLog
  for (let round = 0; round < 12; round += 1) {
    appendKeyed(log, [
      ['a', `${round}`],
      ['b', round % 3 === 0 ? null : `${round}`],
    ])
    const transactionalBatchOptions = {
      producerId: 1,
      producerEpoch: 0,
      isTransactional: true,
      baseSequence: round,
    }
    appendKeyed(log, [[`t${round % 2}`, `${round}`]], transactionalBatchOptions)
    endTransaction(log, 1, round % 2 === 0)
    appendKeyed(log, [[`p${round % 4}`, `${round}`]], {
      producerId: 2,
      producerEpoch: 0,
      baseSequence: round,
    })
  }
  await log.flush()
  return testLog
}

/** Returns the latest value of each key that a `read_committed` consumer reads. */
function readCommittedValues(log: ReturnType<typeof openTestLog>['log']): Record<string, string> {
  log.advanceHighWatermark(log.logEndOffset)
  const batches = readBatches(log)
  const abortedBatchOffsets = new Set(
    log.abortedTransactions(0, log.logEndOffset).flatMap(({ producerId, firstOffset, lastOffset }) =>
      batches
        .filter(({ header }) => header.producerId === producerId && header.isTransactional)
        .filter(({ header }) => header.baseOffset >= firstOffset && header.lastOffset <= lastOffset)
        .map(({ header }) => header.baseOffset),
    ),
  )
  const state: Record<string, string> = {}
  for (const { header, records } of batches) {
    if (header.isControl || abortedBatchOffsets.has(header.baseOffset)) continue
    for (const { key, value } of records) state[String(key)] = value === null ? 'deleted' : String(value)
  }
  return state
}

/** Checks that the indexes find every offset that a full scan finds. */
function expectIndexed(log: ReturnType<typeof openTestLog>['log'], context: string): void {
  const batches = readBatches(log).map(({ header }) => header)
  const offsets = Array.from({ length: log.logEndOffset }, (_, offset) => offset)
  const limits = { maxBytes: 1, upperBoundOffset: log.logEndOffset, minOneMessage: true }
  const indexedOffsets = offsets.map((fetchOffset) => log.read({ fetchOffset, ...limits }).firstOffset)
  const scannedOffsets = offsets.map(
    (offset) => batches.find(({ lastOffset }) => lastOffset >= offset)?.baseOffset,
  )
  expect(indexedOffsets.join(), context).toBe(scannedOffsets.join())
}

function listTemporaryFiles(disk: MemoryDisk): string[] {
  return disk
    .list(TEST_LOG_DIRECTORY)
    .map(({ name }) => name)
    .filter((name) => /\.(cleaned|swap|deleted|tmp)$/.test(name))
}

async function checkAfterCrash(
  disk: MemoryDisk,
  expected: { state: Record<string, string>; logEndOffset: number; recoveryPoint: number },
  context: string,
) {
  const { log } = openTestLog({ disk, config: CONFIG, recoveryPoint: expected.recoveryPoint })
  expect(log.logEndOffset, context).toBe(expected.logEndOffset)
  expect(log.logStartOffset, context).toBe(0)
  expect(readCommittedValues(log), context).toEqual(expected.state)
  expect(listTemporaryFiles(disk), context).toEqual([])
  expectIndexed(log, context)
  const repeatedAppend = appendKeyed(log, [['p3', '11']], {
    producerId: 2,
    producerEpoch: 0,
    baseSequence: 11,
  })
  expect(repeatedAppend.isDuplicate, context).toBe(true)
  // Compacting the log again must give the same result.
  await compactNow(log)
  expect(readCommittedValues(log), context).toEqual(expected.state)
}

/** Wraps `rename` so that it fails once, at call number `failAt`. */
function createFailingRename(rename: MemoryDisk['rename'], failAt: number): MemoryDisk['rename'] {
  let callCount = 0
  return (from, to) => {
    callCount += 1
    if (callCount === failAt) throw new DiskError('IO', from, 'injected rename failure')
    rename(from, to)
  }
}

describe('a log after a crash during compaction', () => {
  it('contains either the old or the new segments after a crash at any file operation', async () => {
    const { log, disk } = await createLog()
    const expected = {
      state: readCommittedValues(log),
      logEndOffset: log.logEndOffset,
      recoveryPoint: log.recoveryPoint,
    }
    disk.fileChangesUntilKill = 1_000_000
    const sizeBeforeCompaction = log.sizeBytes
    await compactNow(log)
    const changeCount = 1_000_000 - disk.fileChangesUntilKill
    expect(changeCount).toBeGreaterThan(20)
    expect(log.sizeBytes).toBeLessThan(sizeBeforeCompaction)
    expect(readCommittedValues(log)).toEqual(expected.state)
    for (let killAt = 0; killAt < changeCount; killAt += 1) {
      const testLog = await createLog()
      testLog.disk.fileChangesUntilKill = killAt
      await compactNow(testLog.log).catch(ignoreKill)
      await checkAfterCrash(testLog.disk.clone(), expected, `killed at change ${killAt}`)
      for (let seed = 0; seed < 4; seed += 1) {
        const crashedDisk = testLog.disk.afterPowerLoss(new SeededRandom(seed))
        await checkAfterCrash(crashedDisk, expected, `power lost at change ${killAt}, seed ${seed}`)
      }
    }
  })

  it('loses no data after a crash at any byte of a write', async () => {
    const { log, disk } = await createLog()
    const expected = {
      state: readCommittedValues(log),
      logEndOffset: log.logEndOffset,
      recoveryPoint: log.recoveryPoint,
    }
    disk.bytesUntilKill = 1_000_000
    await compactNow(log)
    const byteCount = 1_000_000 - disk.bytesUntilKill
    for (let killAt = 0; killAt < byteCount; killAt += 37 * CASE_STEP) {
      const testLog = await createLog()
      testLog.disk.bytesUntilKill = killAt
      await compactNow(testLog.log).catch(ignoreKill)
      await checkAfterCrash(testLog.disk.clone(), expected, `killed at byte ${killAt}`)
      await checkAfterCrash(
        testLog.disk.afterPowerLoss(new SeededRandom(killAt)),
        expected,
        `power lost at byte ${killAt}`,
      )
    }
  })

  it('loses no data if the recovery also crashes', async () => {
    const { log } = await createLog()
    const expected = {
      state: readCommittedValues(log),
      logEndOffset: log.logEndOffset,
      recoveryPoint: log.recoveryPoint,
    }
    for (let firstKillAt = 0; firstKillAt < 60; firstKillAt += 1) {
      const testLog = await createLog()
      testLog.disk.fileChangesUntilKill = firstKillAt
      await compactNow(testLog.log).catch(ignoreKill)
      for (let secondKillAt = 0; secondKillAt < 12; secondKillAt += 1) {
        const recoveryDisk = testLog.disk.clone()
        recoveryDisk.fileChangesUntilKill = secondKillAt
        try {
          openTestLog({ disk: recoveryDisk, config: CONFIG, recoveryPoint: expected.recoveryPoint })
        } catch (error) {
          ignoreKill(error) // the second crash can interrupt the recovery
        }
        await checkAfterCrash(
          recoveryDisk.clone(),
          expected,
          `killed at change ${firstKillAt}, then at ${secondKillAt}`,
        )
      }
    }
  })

  it('stays closed after a failed segment replacement, until it is opened again', async () => {
    let closedCount = 0
    for (let failAt = 0; failAt < 40; failAt += 1) {
      const { log, disk } = await createLog()
      const state = readCommittedValues(log)
      const logEndOffset = log.logEndOffset
      const rename = disk.rename.bind(disk)
      disk.rename = createFailingRename(rename, failAt)
      await compactNow(log).catch(ignoreKill)
      disk.rename = rename
      try {
        expect(readCommittedValues(log)).toEqual(state)
      } catch (error) {
        expect(error).toMatchObject({ errorName: 'KAFKA_STORAGE_ERROR' })
        closedCount += 1
      }
      const reopenedLog = openTestLog({ disk, config: CONFIG }).log
      expect(reopenedLog.logEndOffset).toBe(logEndOffset)
      expect(readCommittedValues(reopenedLog)).toEqual(state)
    }
    expect(closedCount).toBeGreaterThan(0)
  })
})
