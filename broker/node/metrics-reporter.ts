/** Calculates the rates per second of a node from its counters, and reports them to the supervisor. */
import { performance } from 'node:perf_hooks'
import type { Clock } from '../base/clock.ts'
import { SECOND_MS } from '../base/units.ts'
import type { NodeMetrics } from '../cluster/control-messages.ts'
import type { RunningNode } from './node-options.ts'

const INTERVAL_MS = SECOND_MS

/** How often the record count is sampled. The samples reveal short interruptions, such as a broker failure. */
const COUNT_INTERVAL_MS = 300

/** Number of samples per report. They span more than two report intervals, so a late report loses none. */
const MAX_COUNTS = 8

/** Calls `report` once per second; returns a function that stops it. */
export function reportMetrics(
  clock: Clock,
  node: RunningNode,
  report: (metrics: NodeMetrics) => void,
): () => void {
  let before = node.metricsSnapshot()
  let beforeMs = clock.monotonicMs()
  let loop = performance.eventLoopUtilization()
  let recordCounts: NodeMetrics['recordCounts'] = []
  const stopCounts = clock.every(COUNT_INTERVAL_MS, () => {
    const count = { atMs: clock.nowMs(), total: node.recordsIn() }
    recordCounts = [...recordCounts, count].slice(-MAX_COUNTS)
  })
  const stopReports = clock.every(INTERVAL_MS, () => {
    const now = node.metricsSnapshot()
    const nowMs = clock.monotonicMs()
    const seconds = Math.max(0.001, (nowMs - beforeMs) / SECOND_MS)
    const memory = process.memoryUsage()
    report({
      atMs: clock.nowMs(),
      diskBytes: now.diskBytes,
      heapBytes: memory.heapUsed,
      externalBytes: memory.external,
      partitionCount: now.partitionCount,
      leaderCount: now.leaderCount,
      connectionCount: now.connectionCount,
      bytesInPerSec: (now.bytesIn - before.bytesIn) / seconds,
      bytesOutPerSec: (now.bytesOut - before.bytesOut) / seconds,
      recordsInPerSec: (now.recordsIn - before.recordsIn) / seconds,
      recordCounts,
      busyRatio: performance.eventLoopUtilization(loop).utilization,
      leadership: now.leadership,
    })
    before = now
    beforeMs = nowMs
    loop = performance.eventLoopUtilization()
  })
  return () => {
    stopCounts()
    stopReports()
  }
}
