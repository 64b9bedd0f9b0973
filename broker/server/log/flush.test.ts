import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { caseCount, listSeeds } from '../../testing/case-counts.ts'
import { append, openTestLog, readAll } from '../../testing/log-fixture.ts'

const SYNC_EVERY_RECORD_CONFIG = { flushMessages: 1, segmentBytes: 400 }

describe('flush.messages', () => {
  it('syncs a record to disk before it is acknowledged, so that the record survives a power failure', async () => {
    for (const seed of listSeeds(40)) {
      const { log, disk } = openTestLog({ config: SYNC_EVERY_RECORD_CONFIG })
      for (let index = 0; index < 12; index += 1) {
        append(log, [`value-${index}`])
        expect(log.acknowledgeableEndOffset).toBeLessThanOrEqual(index)
        while (log.isFlushDueByMessageCount) await log.flush()
        expect(log.acknowledgeableEndOffset).toBe(index + 1)
      }
      const { log: reopenedLog } = openTestLog({
        disk: disk.afterPowerLoss(new SeededRandom(seed)),
        config: SYNC_EVERY_RECORD_CONFIG,
      })
      expect(readAll(reopenedLog), `seed ${seed}`).toHaveLength(12)
    }
  })

  it('does not sync before the configured number of records is appended', async () => {
    const { log } = openTestLog({ config: { flushMessages: 3 } })
    append(log, ['a', 'b'])
    expect([log.isFlushDueByMessageCount, log.acknowledgeableEndOffset]).toEqual([false, 2])
    append(log, ['c'])
    expect([log.isFlushDueByMessageCount, log.acknowledgeableEndOffset]).toEqual([true, 0])
    await log.flush()
    expect([log.isFlushDueByMessageCount, log.acknowledgeableEndOffset]).toEqual([false, 3])
  })

  it('shares one sync among all waiting callers', async () => {
    const { log, disk } = openTestLog({ config: SYNC_EVERY_RECORD_CONFIG })
    expect(log.isFlushDueByMessageCount).toBe(false)
    append(log, ['a'])
    expect([log.isFlushDueByMessageCount, log.recoveryPoint]).toEqual([true, 0])
    const firstFlush = log.flush()
    append(log, ['b'])
    append(log, ['c'])
    const [secondFlush, thirdFlush] = [log.flush(), log.flush()]
    expect(secondFlush).toBe(thirdFlush)
    await firstFlush
    expect([log.isFlushDueByMessageCount, log.recoveryPoint]).toEqual([true, 1])
    await secondFlush
    expect([log.isFlushDueByMessageCount, log.recoveryPoint]).toEqual([false, 3])
    for (const seed of listSeeds(20)) {
      const crashedDisk = disk.afterPowerLoss(new SeededRandom(seed))
      expect(readAll(openTestLog({ disk: crashedDisk, config: SYNC_EVERY_RECORD_CONFIG }).log)).toHaveLength(
        3,
      )
    }
  })
})

it('writes no file for a log that is closed during a sync', async () => {
  const { log, disk } = openTestLog({ config: { segmentBytes: 400, indexIntervalBytes: 1 } })
  for (let index = 0; index < 13; index += 1) append(log, [`value-${index}`])
  const flush = log.flush()
  await Promise.resolve()
  log.closeWithoutWriting()
  await flush
  expect([...disk.openFiles]).toEqual([])
})

describe('a log after a power failure', () => {
  it('loses at most the records that were not synced, and has no gap', async () => {
    for (const seed of listSeeds(caseCount(200))) {
      const random = new SeededRandom(seed)
      const { log, disk } = openTestLog({ config: { segmentBytes: 300, indexIntervalBytes: 64 } })
      const syncAtIndex = random.below(20)
      for (let index = 0; index < 20; index += 1) {
        append(log, [`value-${index}`], { producerId: 7, producerEpoch: 0, baseSequence: index })
        if (index === syncAtIndex) await log.flush()
      }
      const { recoveryPoint } = log
      const crashedDisk = disk.afterPowerLoss(random)
      const { log: reopenedLog } = openTestLog({
        disk: crashedDisk,
        recoveryPoint: random.below(recoveryPoint + 1),
      })
      const records = readAll(reopenedLog)
      expect(records.length, `seed ${seed}`).toBeGreaterThanOrEqual(recoveryPoint)
      expect(records.map(({ value }) => value)).toEqual(records.map((_, index) => `value-${index}`))
      expect(reopenedLog.logEndOffset).toBe(records.length)
      append(reopenedLog, ['next'], { producerId: 7, producerEpoch: 0, baseSequence: records.length })
      expect(readAll(reopenedLog).at(-1)).toEqual({ offset: records.length, value: 'next' })
    }
  })

  it('loses no records if the shutdown was clean', async () => {
    for (const seed of listSeeds(50)) {
      const { log, disk } = openTestLog({ config: { segmentBytes: 300 } })
      for (let index = 0; index < 20; index += 1)
        append(log, [`value-${index}`], { timestampMs: 1_700_000_000_000 + index })
      await log.close()
      const crashedDisk = disk.afterPowerLoss(new SeededRandom(seed))
      const { log: reopenedLog } = openTestLog({ disk: crashedDisk, hadCleanShutdown: true })
      expect(readAll(reopenedLog), `seed ${seed}`).toHaveLength(20)
      expect(reopenedLog.findOffsetByTimestamp(1_700_000_000_019)?.offset).toBe(19)
    }
  })
})
