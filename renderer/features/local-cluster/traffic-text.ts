import { formatInteger, plural } from '#broker/data'
import type { Traffic } from '#contract/kafka/local-cluster'

/** Describes the demo records that had to wait for a partition leader during a failure. Returns null if none waited. */
export function delayedRecordsText(demo: Traffic['demo']): string | null {
  if (demo === null) return null
  const { delayedCount, waitingCount, lostCount } = demo
  const count = delayedCount + waitingCount + lostCount
  if (count === 0) return null
  const recordsText = `${plural(count, 'record')} of the demo data`
  if (waitingCount > 0) return `${recordsText} ${count === 1 ? 'is waiting' : 'are waiting'} for a leader.`
  if (lostCount > 0)
    return `${recordsText} had to wait for a leader; ${formatInteger(lostCount)} of them were not acknowledged.`
  return count === 1
    ? `${recordsText} was delayed, but then written.`
    : `${recordsText} were delayed, but all of them were then written.`
}

/** Returns the average records per second in the first `stepCount` intervals, or null if none of them has a count. */
export function averageRate({ recordCounts, stepMs }: Traffic, stepCount: number): number | null {
  const counts = recordCounts.slice(0, stepCount).filter((count) => count !== null)
  if (counts.length === 0) return null
  return (counts.reduce((sum, count) => sum + count, 0) * 1_000) / (counts.length * stepMs)
}
