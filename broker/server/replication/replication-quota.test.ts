import { describe, expect, it } from 'vitest'
import { ReplicationQuota } from './replication-quota.ts'

function createQuota(maxBytesPerSecond: number) {
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs }
  const quota = new ReplicationQuota(clock, () => ({ maxBytesPerSecond, sampleCount: 11, sampleMs: 1_000 }))
  return { clock, quota }
}

describe('a replication quota', () => {
  it('is not exceeded before any bytes are recorded, even with a rate of 0', () => {
    expect(createQuota(0).quota.isExceeded).toBe(false)
  })

  it('measures the initial rate over at least `sampleCount - 1` sample windows', () => {
    const { quota } = createQuota(100)
    quota.record(1_000)
    expect(quota.isExceeded).toBe(false)
    quota.record(1)
    expect(quota.isExceeded).toBe(true)
  })

  it('allows more bytes after enough time has passed', () => {
    const { clock, quota } = createQuota(100)
    quota.record(1_050)
    clock.nowMs = 10_400
    expect(quota.isExceeded).toBe(true)
    clock.nowMs = 10_600
    expect(quota.isExceeded).toBe(false)
    clock.nowMs = 11_000
    quota.record(1_000)
    expect(quota.isExceeded).toBe(false)
  })

  it('limits a sender that checks the quota before each chunk', () => {
    const { clock, quota } = createQuota(1_000)
    let sentBytes = 0
    for (clock.nowMs = 0; clock.nowMs < 100_000; clock.nowMs += 50) {
      if (quota.isExceeded) continue
      quota.record(500)
      sentBytes += 500
    }
    expect(sentBytes).toBeGreaterThan(90_000)
    expect(sentBytes).toBeLessThan(125_000)
  })
})
