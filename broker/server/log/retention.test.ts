import { describe, expect, it } from 'vitest'
import { appendKeyed, COMPACTED_LOG_CONFIG } from '../../testing/compaction-fixture.ts'
import { append, encodeTestBatch, openTestLog, readAll } from '../../testing/log-fixture.ts'
import type { LogConfig } from '../config/log-config.ts'
import { DEFAULT_LOG_CONFIG } from './log-types.ts'
import { countExpiredSegments, type RetentionInput, type RetentionSegment } from './retention.ts'

const NOW_MS = 1_700_000_000_000

/** Creates one segment for each given age. Each segment has 100 bytes and ten records. */
function segments(...agesMs: readonly number[]): RetentionSegment[] {
  return agesMs.map((ageMs, index) => ({
    sizeBytes: 100,
    nextOffset: (index + 1) * 10,
    latestTimestampMs: NOW_MS - ageMs,
  }))
}

function countExpired(config: Partial<LogConfig>, input: Partial<RetentionInput> = {}): number {
  return countExpiredSegments({
    segments: segments(5_000, 4_000, 3_000, 2_000, 0),
    config: { ...DEFAULT_LOG_CONFIG, retentionMs: -1, retentionBytes: -1, ...config },
    nowMs: NOW_MS,
    highWatermark: 50,
    logStartOffset: 0,
    ...input,
  })
}

describe('countExpiredSegments', () => {
  it('counts segments that are older than retention.ms', () => {
    expect(countExpired({ retentionMs: 2_999 })).toBe(3)
    expect(countExpired({ retentionMs: 3_000 })).toBe(2)
    expect(countExpired({ retentionMs: 0 })).toBe(4)
  })

  it('stops at the first segment that is younger than retention.ms', () => {
    expect(countExpired({ retentionMs: 1_000 }, { segments: segments(5_000, 500, 4_000, 0) })).toBe(1)
  })

  it('counts the oldest segments if the log exceeds retention.bytes, but never shrinks the log below that size', () => {
    expect(countExpired({ retentionBytes: 300 })).toBe(2)
    expect(countExpired({ retentionBytes: 301 })).toBe(1)
    expect(countExpired({ retentionBytes: 0 })).toBe(5)
  })

  it('applies the limit that deletes more segments if both age and size are limited', () => {
    expect(countExpired({ retentionMs: 3_999, retentionBytes: 200 })).toBe(3)
    expect(countExpired({ retentionMs: 1_999, retentionBytes: 400 })).toBe(4)
  })

  it('counts no segments at or above the high watermark', () => {
    expect(countExpired({ retentionMs: 0, retentionBytes: 0 }, { highWatermark: 29 })).toBe(2)
    expect(countExpired({ retentionMs: 0 }, { highWatermark: 0 })).toBe(0)
  })

  it('ignores age and size with cleanup.policy=compact, but not with compact,delete', () => {
    const deleteAndCompactPolicy = { isDelete: true, isCompact: true }
    const compactOnlyPolicy = { isDelete: false, isCompact: true }
    expect(countExpired({ cleanupPolicy: deleteAndCompactPolicy, retentionMs: 2_999 })).toBe(3)
    expect(countExpired({ cleanupPolicy: compactOnlyPolicy, retentionMs: 2_999, retentionBytes: 0 })).toBe(0)
    expect(countExpired({ cleanupPolicy: compactOnlyPolicy }, { logStartOffset: 20 })).toBe(2)
  })

  it('counts only segments below the log start offset when cleanup.policy is empty', () => {
    const noPolicy = { isDelete: false, isCompact: false }
    expect(countExpired({ cleanupPolicy: noPolicy, retentionMs: 0, retentionBytes: 0 })).toBe(0)
    expect(countExpired({ cleanupPolicy: noPolicy }, { logStartOffset: 10 })).toBe(1)
  })
})

describe('PartitionLog.deleteRecordsBefore', () => {
  it('interrupts a running compaction pass, and the deleted records do not reappear', async () => {
    const { log } = openTestLog({
      config: {
        ...COMPACTED_LOG_CONFIG,
        cleanupPolicy: { isDelete: true, isCompact: true },
        retentionMs: -1,
      },
    })
    for (let round = 0; round < 20; round += 1) appendKeyed(log, [['a', `${round}`]])
    let pauseCount = 0
    const throttle = {
      addBytes: () => {},
      mustPause: () => true,
      pause: () => {
        pauseCount += 1
        if (pauseCount === 10) log.deleteRecordsBefore(12)
        return Promise.resolve()
      },
    }
    const options = { nowMs: NOW_MS, offsetMapBytes: 10_000, seed: Buffer.alloc(16) }
    expect(await log.compaction.run({ ...options, throttle })).toBeNull()
    expect(log.logStartOffset).toBe(12)
    expect(() =>
      log.read({ fetchOffset: 11, maxBytes: 1, upperBoundOffset: 20, minOneMessage: true }),
    ).toThrow(expect.objectContaining({ errorName: 'OFFSET_OUT_OF_RANGE' }))
    expect(await log.compaction.run({ ...options, throttle })).not.toBeNull()
    expect(log.logStartOffset).toBe(12)
  })
})

describe('PartitionLog with compaction', () => {
  it('rolls the active segment after max.compaction.lag.ms if that is shorter than segment.ms', () => {
    const { log } = openTestLog({
      config: { ...COMPACTED_LOG_CONFIG, segmentBytes: 10_000, maxCompactionLagMs: 1_000 },
    })
    appendKeyed(log, [['a', '1']], { timestampMs: NOW_MS })
    appendKeyed(log, [['a', '2']], { timestampMs: NOW_MS + 1_000 })
    expect(log.segmentCount).toBe(1)
    appendKeyed(log, [['a', '3']], { timestampMs: NOW_MS + 1_001 })
    expect(log.segmentCount).toBe(2)
    const deletePolicyLog = openTestLog({ config: { maxCompactionLagMs: 1_000 } }).log
    append(deletePolicyLog, ['a'], { timestampMs: NOW_MS })
    append(deletePolicyLog, ['a'], { timestampMs: NOW_MS + 5_000 })
    expect(deletePolicyLog.segmentCount).toBe(1)
  })
})

describe('a new follower', () => {
  it('accepts the batch that contains the log start offset of its leader', () => {
    const { log } = openTestLog()
    log.truncateFullyAndStartAt(2)
    log.appendAsFollower(encodeTestBatch(['a', 'b', 'c']))
    expect(readAll(log, 2)).toEqual([{ offset: 2, value: 'c' }])
  })
})
