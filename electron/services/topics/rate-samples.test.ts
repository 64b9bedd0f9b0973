import { describe, expect, it } from 'vitest'
import type { Clock } from '#broker/base/clock'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { TopicTracker } from './topic-stats.ts'

/** Creates a clock that advances only when the test calls `advanceTime`. */
function createManualClock() {
  let timeMs = 0
  const clock: Clock = {
    nowMs: () => timeMs,
    monotonicMs: () => timeMs,
    after: () => () => {},
    every: () => () => {},
  }
  return { clock, advanceTime: (elapsedMs: number) => void (timeMs += elapsedMs) }
}

describe('TopicTracker', () => {
  it('returns the rate between two samples of the same partitions', () => {
    const { clock, advanceTime } = createManualClock()
    const tracker = new TopicTracker(clock)
    expect(tracker.updateRate(LOCAL_CONNECTION_ID, 'orders', { sum: 100, partitions: [0, 1] })).toBeNull()
    advanceTime(2_000)
    expect(tracker.updateRate(LOCAL_CONNECTION_ID, 'orders', { sum: 120, partitions: [0, 1] })).toBe(10)
  })

  it('returns no rate if the set of partitions has changed', () => {
    const { clock, advanceTime } = createManualClock()
    const tracker = new TopicTracker(clock)
    tracker.updateRate(LOCAL_CONNECTION_ID, 'orders', { sum: 50, partitions: [0] })
    advanceTime(1_000)
    expect(tracker.updateRate(LOCAL_CONNECTION_ID, 'orders', { sum: 5_000, partitions: [0, 1] })).toBeNull()
  })

  it('returns no rate if the topic cannot be read', () => {
    const { clock, advanceTime } = createManualClock()
    const tracker = new TopicTracker(clock)
    tracker.updateRate(LOCAL_CONNECTION_ID, 'orders', { sum: 0, partitions: [] })
    advanceTime(1_000)
    expect(tracker.updateRate(LOCAL_CONNECTION_ID, 'orders', { sum: 0, partitions: [] })).toBeNull()
  })
})
