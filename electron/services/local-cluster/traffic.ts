/**
 * Tracks how many records the local cluster has received in the last 30 minutes, and how many demo records were
 * delayed. The nodes count their records several times per second, so that the counts show short interruptions.
 */
import type { LocalCluster } from '#broker'

/** How long counter readings are kept. */
const RETENTION_MS = 30 * 60_000

/** Length of one interval in the result. */
export const TRAFFIC_STEP_MS = 300

type NodeCount = NonNullable<LocalCluster['nodes'][number]['metrics']>['recordCounts'][number]

/** How failures have affected the demo producer. The delayed and lost counts are cumulative. */
export interface DemoDelays {
  /** Records that were acknowledged late. */
  readonly delayedCount: number
  /** Records that are still pending. */
  readonly waitingCount: number
  /** Records that could not be delivered. */
  readonly lostCount: number
}

export interface Traffic {
  /** Records in each interval of `TRAFFIC_STEP_MS`; null before the first count. */
  readonly recordCounts: readonly (number | null)[]
  /** Null without a demo. */
  readonly demo: DemoDelays | null
}

export class TrafficLog {
  readonly #countsByNode = new Map<number, NodeCount[]>()
  #delays: readonly { readonly atMs: number; readonly delays: DemoDelays }[] = []

  /** Call it every second. Readings that were already added are ignored. */
  addNode(nodeId: number, counts: readonly NodeCount[]): void {
    const storedCounts = this.#countsByNode.get(nodeId) ?? []
    const lastMs = storedCounts.at(-1)?.atMs ?? 0
    const newCounts = counts.filter(({ atMs }) => atMs > lastMs)
    const oldestMs = (newCounts.at(-1)?.atMs ?? lastMs) - RETENTION_MS
    const expiredCount = storedCounts.findIndex(({ atMs }) => atMs >= oldestMs)
    if (expiredCount > 0) storedCounts.splice(0, expiredCount)
    storedCounts.push(...newCounts)
    this.#countsByNode.set(nodeId, storedCounts)
  }

  addDemo(atMs: number, delays: DemoDelays): void {
    const recentSamples = this.#delays.filter((sample) => sample.atMs >= atMs - RETENTION_MS)
    this.#delays = [...recentSamples, { atMs, delays }]
  }

  between(fromMs: number, toMs: number): Traffic {
    const stepCount = Math.max(0, Math.floor((toMs - fromMs) / TRAFFIC_STEP_MS))
    const recordCounts = Array.from({ length: stepCount }, (_, index) => {
      const startMs = fromMs + index * TRAFFIC_STEP_MS
      return this.#recordsIn(startMs, startMs + TRAFFIC_STEP_MS)
    })
    return { recordCounts, demo: this.#delaysIn(fromMs, toMs) }
  }

  /** Null if no node's readings cover the whole interval. */
  #recordsIn(fromMs: number, toMs: number): number | null {
    let sum: number | null = null
    let isKnown = false
    for (const counts of this.#countsByNode.values()) {
      const [first] = counts
      if (first === undefined || first.atMs > fromMs) continue
      // For a stopped node, `totalAt` returns its last reading, so the node adds nothing.
      sum = (sum ?? 0) + Math.max(0, totalAt(counts, toMs) - totalAt(counts, fromMs))
      isKnown ||= (counts.at(-1)?.atMs ?? 0) >= toMs
    }
    return isKnown ? sum : null
  }

  #delaysIn(fromMs: number, toMs: number): DemoDelays | null {
    const before = this.#delays.findLast(({ atMs }) => atMs <= fromMs) ?? this.#delays[0]
    const last = this.#delays.findLast(({ atMs }) => atMs <= toMs)
    if (before === undefined || last === undefined) return null
    return {
      delayedCount: Math.max(0, last.delays.delayedCount - before.delays.delayedCount),
      waitingCount: last.delays.waitingCount,
      lostCount: Math.max(0, last.delays.lostCount - before.delays.lostCount),
    }
  }
}

/** Estimates a node's record counter at `timeMs` by linear interpolation between readings. */
function totalAt(counts: readonly NodeCount[], timeMs: number): number {
  const after = counts.findIndex(({ atMs }) => atMs >= timeMs)
  const next = counts[after]
  const previous = counts[after - 1]
  if (next === undefined) return counts.at(-1)?.total ?? 0
  if (previous === undefined) return next.total
  if (next.total < previous.total) return next.total // a restart has reset the counter
  return (
    previous.total + ((next.total - previous.total) * (timeMs - previous.atMs)) / (next.atMs - previous.atMs)
  )
}
