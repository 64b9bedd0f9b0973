import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { DAY_MS, HOUR_MS } from '../../base/units.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import { appendKeyed, COMPACTED_LOG_CONFIG, compactNow, readKeyed } from '../../testing/compaction-fixture.ts'
import { append, encodeTestBatch, openTestLog } from '../../testing/log-fixture.ts'
import type { LogConfig } from '../config/log-config.ts'
import type { PartitionLog } from './partition-log.ts'

/** The default timestamp of the fixtures' records. */
const SAVED_AT_MS = 1_700_000_000_000
const RESTORED_AT_MS = SAVED_AT_MS + 30 * DAY_MS
const WEEK_MS = 7 * DAY_MS
const CONFIG = { retentionMs: WEEK_MS, messageTimestampAfterMaxMs: Number.POSITIVE_INFINITY }
const RESTORE = {
  restoredAtMs: RESTORED_AT_MS,
  firstLeaderEpoch: 10,
  retentionMs: WEEK_MS,
  localRetentionMs: DAY_MS,
}

function openRestoredLog(config: Partial<LogConfig> = {}): PartitionLog {
  const { log } = openTestLog({ config: { ...CONFIG, ...config, restore: RESTORE } })
  append(log, ['saved'], { key: 'k' })
  log.advanceHighWatermark(1)
  return log
}

function appendNew(log: PartitionLog, options: Parameters<typeof encodeTestBatch>[1], leaderEpoch = 10) {
  const result = log.appendAsLeader(encodeTestBatch(['new'], options), { leaderEpoch, origin: 'client' })
  log.advanceHighWatermark(log.logEndOffset)
  return result
}

describe('retention of restored records', () => {
  it('applies to their timestamps if a test requests it', () => {
    const log = openRestoredLog()
    expect(log.applyRetention(RESTORED_AT_MS)).toBe(0)
    expect(log.applyRetention(RESTORED_AT_MS, { isRequested: true })).toBe(1)
  })

  it('starts at the restore in both tiers', () => {
    const { tiers } = openRestoredLog({ isRemoteStorageEnabled: true, localRetentionMs: DAY_MS })
    const countExpired = (afterMs: number) => tiers.countLocallyExpired(RESTORED_AT_MS + afterMs, 1)
    const findStart = (afterMs: number) => tiers.retainedStartOffset(RESTORED_AT_MS + afterMs, 1)
    expect([DAY_MS, DAY_MS + 1].map(countExpired)).toEqual([0, 1])
    expect([WEEK_MS, WEEK_MS + 1].map(findStart)).toEqual([0, 1])
  })

  it.each(listSeeds(30))('matches a model of restores, writes and changed limits, with seed %i', (seed) => {
    const random = new SeededRandom(seed)
    const limitsMs = [-1, HOUR_MS, DAY_MS, WEEK_MS]
    const { log } = openTestLog({ config: CONFIG })
    let nowMs = SAVED_AT_MS
    let leaderEpoch = 0
    let limitAtRestoreMs = WEEK_MS
    const records: { timestampMs: number; restoredAtMs?: number }[] = []
    for (let step = 0; step < 60; step += 1) {
      const action = random.below(8)
      if (action < 3) {
        const timestampMs = nowMs - random.below(3) * random.below(10) * DAY_MS
        appendNew(log, { timestampMs }, leaderEpoch)
        log.roll()
        records.push({ timestampMs })
      } else if (action === 3) {
        nowMs += random.below(30) * DAY_MS
        leaderEpoch += 1
        limitAtRestoreMs = log.config.retentionMs
        const restore = {
          ...RESTORE,
          restoredAtMs: nowMs,
          firstLeaderEpoch: leaderEpoch,
          retentionMs: limitAtRestoreMs,
        }
        log.applyConfig({ ...log.config, restore })
        for (const record of records) record.restoredAtMs = nowMs
      } else if (action === 4)
        log.applyConfig({ ...log.config, retentionMs: limitsMs[random.below(4)] ?? -1 })
      else nowMs += random.below(100) * HOUR_MS
      const [limitMs, earlierLimitMs] = [log.config.retentionMs, limitAtRestoreMs].map((ms) =>
        ms < 0 ? Infinity : ms,
      )
      const isExpired = ({ timestampMs, restoredAtMs }: (typeof records)[number]) =>
        nowMs - (Number(limitMs) < Number(earlierLimitMs) ? timestampMs : (restoredAtMs ?? timestampMs)) >
        Number(limitMs)
      while (records[0] !== undefined && isExpired(records[0])) records.shift()
      log.applyRetention(nowMs)
      expect(log.logEndOffset - log.logStartOffset, `step ${step}`).toBe(records.length)
    }
  })
})

describe('compaction of restored records', () => {
  it('keeps a tombstone whose saved horizon has passed for delete.retention.ms', async () => {
    const { log } = openTestLog({ config: { ...COMPACTED_LOG_CONFIG, deleteRetentionMs: DAY_MS } })
    appendKeyed(log, [['gone', null]])
    log.roll()
    await compactNow(log)
    log.applyConfig({ ...log.config, restore: RESTORE })
    const hasTombstoneAfter = async (afterMs: number) => {
      appendNew(log, { key: 'other' })
      log.roll()
      await compactNow(log, { nowMs: RESTORED_AT_MS + afterMs })
      return readKeyed(log).some((record) => record.includes('gone'))
    }
    expect([await hasTombstoneAfter(DAY_MS - 1), await hasTombstoneAfter(DAY_MS)]).toEqual([true, false])
  })

  it('measures both compaction lags from the restore', () => {
    const log = openRestoredLog({
      ...COMPACTED_LOG_CONFIG,
      minCompactionLagMs: HOUR_MS,
      maxCompactionLagMs: DAY_MS,
    })
    log.roll()
    const isOverdue = (afterMs: number) => log.compaction.plan(RESTORED_AT_MS + afterMs)?.isOverdue
    expect([HOUR_MS - 1, HOUR_MS, DAY_MS + 1].map(isOverdue)).toEqual([undefined, false, true])
  })

  it('measures the age of the active segment from the restore', () => {
    const log = openRestoredLog({ segmentMs: DAY_MS })
    appendNew(log, { timestampMs: RESTORED_AT_MS + DAY_MS })
    expect(log.segmentCount).toBe(1)
    appendNew(log, { timestampMs: RESTORED_AT_MS + DAY_MS + 1 })
    expect(log.segmentCount).toBe(2)
  })
})

it('lets a saved producer skip the sequence numbers that the restore has discarded, but only once', () => {
  const log = openRestoredLog()
  const producer = { producerId: 3, producerEpoch: 0 }
  append(log, ['saved'], { ...producer, baseSequence: 0 })
  expect(appendNew(log, { ...producer, baseSequence: 20 }).firstOffset).toBe(2)
  expect(() => appendNew(log, { ...producer, baseSequence: 30 })).toThrow('expected 21')
})
