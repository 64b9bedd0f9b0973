/** Calculates per-second rates from the counters of a node, and reports them to the supervisor. */
import { performance } from 'node:perf_hooks'
import v8 from 'node:v8'
import { type CancelTimer, SECOND_MS } from '../../../base/index.ts'
import type { NodeMetrics } from '../../cluster/control-messages.ts'
import type { RunningNode } from '../node-options.ts'
import type { RunningClock } from '../running-clock.ts'

const REPORT_INTERVAL_MS = SECOND_MS

/**
 * How often the record count is sampled. The samples reveal short gaps in the traffic, for example after a broker
 * failure. A node without traffic takes one sample per report.
 */
const SAMPLE_INTERVAL_MS = 300

/**
 * Number of samples per report. The samples span more than two report intervals, so no sample is lost if a report is
 * late.
 */
const MAX_COUNT_SAMPLES = 8

/** Calls `report` once per second; returns a function that stops the reporting. */
export function reportMetrics(
  clock: RunningClock,
  node: RunningNode,
  report: (metrics: NodeMetrics) => void,
): () => void {
  let previousSnapshot = node.metricsSnapshot()
  let previousStalledMs = clock.totalStalledMs
  let previousReportMs = clock.monotonicMs()
  let previousUtilization = performance.eventLoopUtilization()
  let recordCounts: NodeMetrics['recordCounts'] = []
  const sample = () => {
    recordCounts = [...recordCounts, { atMs: clock.nowMs(), total: node.recordsIn() }].slice(
      -MAX_COUNT_SAMPLES,
    )
  }
  let stopSampling: CancelTimer | null = null
  const stopReporting = clock.every(REPORT_INTERVAL_MS, () => {
    const snapshot = node.metricsSnapshot()
    if (stopSampling === null) sample()
    if (snapshot.recordsIn !== (recordCounts[0]?.total ?? 0))
      stopSampling ??= clock.every(SAMPLE_INTERVAL_MS, sample)
    else {
      stopSampling?.()
      stopSampling = null
    }
    const nowMs = clock.monotonicMs()
    const elapsedSeconds = Math.max(0.001, (nowMs - previousReportMs) / SECOND_MS)
    const { totalStalledMs } = clock
    const memory = v8.getHeapStatistics()
    report({
      atMs: clock.nowMs(),
      diskBytes: snapshot.diskBytes,
      heapBytes: memory.used_heap_size,
      partitionCount: snapshot.partitionCount,
      leaderCount: snapshot.leaderCount,
      connectionCount: snapshot.connectionCount,
      bytesInPerSec: (snapshot.bytesIn - previousSnapshot.bytesIn) / elapsedSeconds,
      bytesOutPerSec: (snapshot.bytesOut - previousSnapshot.bytesOut) / elapsedSeconds,
      recordsInPerSec: (snapshot.recordsIn - previousSnapshot.recordsIn) / elapsedSeconds,
      recordCounts,
      busyRatio: performance.eventLoopUtilization(previousUtilization).utilization,
      stalledMs: totalStalledMs - previousStalledMs,
      leadership: snapshot.leadership,
    })
    previousSnapshot = snapshot
    previousReportMs = nowMs
    previousStalledMs = totalStalledMs
    previousUtilization = performance.eventLoopUtilization()
  })
  return () => {
    stopSampling?.()
    stopReporting()
  }
}
