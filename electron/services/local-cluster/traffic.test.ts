import { describe, expect, it } from 'vitest'
import { TRAFFIC_STEP_MS, TrafficLog } from './traffic.ts'

const STEP = TRAFFIC_STEP_MS

/** Returns counter readings that grow by the same number of records at each step. */
const countsOf = (perStep: number, { from = 0, to = 10 } = {}) =>
  Array.from({ length: to - from + 1 }, (_, index) => ({
    atMs: 1_000 + (from + index) * STEP,
    total: (from + index) * perStep,
  }))

describe('TrafficLog', () => {
  it('sums the records of all nodes, and interpolates between readings', () => {
    const log = new TrafficLog()
    log.addNode(1, countsOf(30))
    log.addNode(
      2,
      countsOf(60).map((count) => ({ ...count, atMs: count.atMs + STEP / 2 })),
    )
    const fromMs = 1_000 + STEP
    expect(log.between(fromMs, fromMs + 3 * STEP).recordCounts).toEqual([90, 90, 90])
  })

  it('ignores readings that are reported twice, and adds nothing for a node after it was killed', () => {
    const log = new TrafficLog()
    log.addNode(1, countsOf(30, { to: 6 }))
    log.addNode(1, countsOf(30, { from: 4, to: 10 }))
    log.addNode(2, countsOf(50, { to: 2 }))
    expect(log.between(1_000, 1_000 + 5 * STEP).recordCounts).toEqual([80, 80, 30, 30, 30])
  })

  it('has no counts before the first report and after the last', () => {
    const log = new TrafficLog()
    log.addNode(1, countsOf(30, { to: 2 }))
    expect(log.between(1_000 - STEP, 1_000 + 3 * STEP).recordCounts).toEqual([null, 30, 30, null])
  })

  it('reports how many demo records were delayed in the time range', () => {
    const log = new TrafficLog()
    log.addDemo(1_000, { delayedCount: 5, waitingCount: 0, lostCount: 1 })
    log.addDemo(2_000, { delayedCount: 5, waitingCount: 40, lostCount: 1 })
    log.addDemo(3_000, { delayedCount: 163, waitingCount: 0, lostCount: 1 })
    expect(log.between(1_000, 2_500).demo).toEqual({ delayedCount: 0, waitingCount: 40, lostCount: 0 })
    expect(log.between(1_000, 9_000).demo).toEqual({ delayedCount: 158, waitingCount: 0, lostCount: 0 })
    expect(new TrafficLog().between(0, 9_000).demo).toBeNull()
  })
})
