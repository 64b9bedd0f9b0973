/**
 * Tracks how many records the local cluster has received in the last 30 minutes, and how many demo records were
 * delayed. Each node takes a reading of its record counter several times per second, so that short interruptions are
 * visible.
 */
import type { LocalCluster } from '#broker/server'

/** How long counter readings are kept. */
const RETENTION_MS = 30 * 60_000

/** Length of one interval in the result. */
export const TRAFFIC_STEP_MS = 300

type CounterReading = NonNullable<LocalCluster['nodes'][number]['metrics']>['recordCounts'][number]

/** How failures have affected the demo producer. The delayed and lost counts are cumulative. */
export interface DemoDelays {
  /** Number of records that were acknowledged late. */
  readonly delayedCount: number
  /** Number of records that are not yet acknowledged. */
  readonly waitingCount: number
  /** Number of records that could not be delivered. */
  readonly lostCount: number
}

export interface Traffic {
  /**
   * The number of records received in each interval of `TRAFFIC_STEP_MS`; null for an interval that no node's readings
   * cover.
   */
  readonly recordCounts: readonly (number | null)[]
  /** Null if there are no readings from the demo producer. */
  readonly demo: DemoDelays | null
}

export class TrafficLog {
  readonly #readingsByNode = new Map<number, CounterReading[]>()
  #delaySamples: readonly { readonly atMs: number; readonly delays: DemoDelays }[] = []

  /** Adds the record counter readings of a node. Call it every second. Readings that were already added are ignored. */
  addNodeReadings(nodeId: number, readings: readonly CounterReading[]): void {
    const storedReadings = this.#readingsByNode.get(nodeId) ?? []
    const lastReadingAtMs = storedReadings.at(-1)?.atMs ?? 0
    const newReadings = readings.filter(({ atMs }) => atMs > lastReadingAtMs)
    const retentionStartMs = (newReadings.at(-1)?.atMs ?? lastReadingAtMs) - RETENTION_MS
    const expiredCount = storedReadings.findIndex(({ atMs }) => atMs >= retentionStartMs)
    if (expiredCount > 0) storedReadings.splice(0, expiredCount)
    storedReadings.push(...newReadings)
    this.#readingsByNode.set(nodeId, storedReadings)
  }

  /** `delays` is null while the demo is off. Its last record then no longer waits. */
  addDemoDelays(atMs: number, delays: DemoDelays | null): void {
    if (delays === null) {
      const last = this.#delaySamples.at(-1)?.delays
      if (last !== undefined && last.waitingCount > 0) this.addDemoDelays(atMs, { ...last, waitingCount: 0 })
      return
    }
    const recentSamples = this.#delaySamples.filter((sample) => sample.atMs >= atMs - RETENTION_MS)
    this.#delaySamples = [...recentSamples, { atMs, delays }]
  }

  trafficBetween(fromMs: number, toMs: number): Traffic {
    const stepCount = Math.max(0, Math.floor((toMs - fromMs) / TRAFFIC_STEP_MS))
    const recordCounts = Array.from({ length: stepCount }, (_, index) => {
      const startMs = fromMs + index * TRAFFIC_STEP_MS
      return this.#countRecordsBetween(startMs, startMs + TRAFFIC_STEP_MS)
    })
    return { recordCounts, demo: this.#countDelaysBetween(fromMs, toMs) }
  }

  /**
   * Returns the number of records that all nodes received in an interval, or null if no node's readings cover the whole
   * interval.
   */
  #countRecordsBetween(fromMs: number, toMs: number): number | null {
    let sum: number | null = null
    let isIntervalCovered = false
    for (const readings of this.#readingsByNode.values()) {
      const [firstReading] = readings
      if (firstReading === undefined || firstReading.atMs > fromMs) continue
      // For a stopped node, `estimateCounterAt` returns the last reading, so the node adds nothing.
      sum = (sum ?? 0) + Math.max(0, estimateCounterAt(readings, toMs) - estimateCounterAt(readings, fromMs))
      isIntervalCovered ||= (readings.at(-1)?.atMs ?? 0) >= toMs
    }
    return isIntervalCovered ? sum : null
  }

  #countDelaysBetween(fromMs: number, toMs: number): DemoDelays | null {
    const startSample = this.#delaySamples.findLast(({ atMs }) => atMs <= fromMs) ?? this.#delaySamples[0]
    const endSample = this.#delaySamples.findLast(({ atMs }) => atMs <= toMs)
    if (startSample === undefined || endSample === undefined) return null
    return {
      delayedCount: Math.max(0, endSample.delays.delayedCount - startSample.delays.delayedCount),
      waitingCount: endSample.delays.waitingCount,
      lostCount: Math.max(0, endSample.delays.lostCount - startSample.delays.lostCount),
    }
  }
}

/** Estimates a node's record counter at `timeMs` by linear interpolation between readings. */
function estimateCounterAt(readings: readonly CounterReading[], timeMs: number): number {
  const nextIndex = readings.findIndex(({ atMs }) => atMs >= timeMs)
  const nextReading = readings[nextIndex]
  const previousReading = readings[nextIndex - 1]
  if (nextReading === undefined) return readings.at(-1)?.total ?? 0
  if (previousReading === undefined) return nextReading.total
  if (nextReading.total < previousReading.total) return nextReading.total // a restart has reset the counter
  return (
    previousReading.total +
    ((nextReading.total - previousReading.total) * (timeMs - previousReading.atMs)) /
      (nextReading.atMs - previousReading.atMs)
  )
}
