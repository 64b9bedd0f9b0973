import { describe, expect, it } from 'vitest'
import { TRAFFIC_STEP_MS, TrafficLog } from './traffic.ts'

const STEP_MS = TRAFFIC_STEP_MS

/** Returns counter readings that grow by the same number of records at each step. */
const linearReadings = (recordsPerStep: number, { from = 0, to = 10 } = {}) =>
  Array.from({ length: to - from + 1 }, (_, index) => ({
    atMs: 1_000 + (from + index) * STEP_MS,
    total: (from + index) * recordsPerStep,
  }))

describe('TrafficLog', () => {
  it('sums the record counts of all nodes, and interpolates between readings', () => {
    const trafficLog = new TrafficLog()
    trafficLog.addNodeReadings(1, linearReadings(30))
    trafficLog.addNodeReadings(
      2,
      linearReadings(60).map((reading) => ({ ...reading, atMs: reading.atMs + STEP_MS / 2 })),
    )
    const fromMs = 1_000 + STEP_MS
    expect(trafficLog.trafficBetween(fromMs, fromMs + 3 * STEP_MS).recordCounts).toEqual([90, 90, 90])
  })

  it('ignores readings that are reported twice, and counts no records for a node after its last reading', () => {
    const trafficLog = new TrafficLog()
    trafficLog.addNodeReadings(1, linearReadings(30, { to: 6 }))
    trafficLog.addNodeReadings(1, linearReadings(30, { from: 4, to: 10 }))
    trafficLog.addNodeReadings(2, linearReadings(50, { to: 2 }))
    expect(trafficLog.trafficBetween(1_000, 1_000 + 5 * STEP_MS).recordCounts).toEqual([80, 80, 30, 30, 30])
  })

  it('returns null for the intervals before the first reading and after the last reading', () => {
    const trafficLog = new TrafficLog()
    trafficLog.addNodeReadings(1, linearReadings(30, { to: 2 }))
    expect(trafficLog.trafficBetween(1_000 - STEP_MS, 1_000 + 3 * STEP_MS).recordCounts).toEqual([
      null,
      30,
      30,
      null,
    ])
  })

  it('reports how many demo records were delayed in the time range', () => {
    const trafficLog = new TrafficLog()
    trafficLog.addDemoDelays(1_000, { delayedCount: 5, waitingCount: 0, lostCount: 1 })
    trafficLog.addDemoDelays(2_000, { delayedCount: 5, waitingCount: 40, lostCount: 1 })
    trafficLog.addDemoDelays(3_000, { delayedCount: 163, waitingCount: 0, lostCount: 1 })
    expect(trafficLog.trafficBetween(1_000, 2_500).demo).toEqual({
      delayedCount: 0,
      waitingCount: 40,
      lostCount: 0,
    })
    expect(trafficLog.trafficBetween(1_000, 9_000).demo).toEqual({
      delayedCount: 158,
      waitingCount: 0,
      lostCount: 0,
    })
    expect(new TrafficLog().trafficBetween(0, 9_000).demo).toBeNull()
    trafficLog.addDemoDelays(4_000, { delayedCount: 163, waitingCount: 7, lostCount: 1 })
    trafficLog.addDemoDelays(5_000, null) // the demo is turned off
    expect(trafficLog.trafficBetween(8_000, 9_000).demo?.waitingCount).toBe(0)
  })
})
