/** A record with an old timestamp seems to have waited, although it was written a moment ago. */
import { SAMPLE_INTERVAL_MS } from '../sample-interval.ts'

/** A consumer that keeps up commits a record within this time. */
const PROMPT_MS = 3 * SAMPLE_INTERVAL_MS

export interface PastPosition {
  readonly timeMs: number
  /** The commit. Null without one, and undefined if it is unknown. */
  readonly offset: number | null | undefined
  /** By the timestamps of the records. */
  readonly endOffset: number | undefined
}

/**
 * True if only a timestamp says that a group has waited. Records with different times that wait together prove a wait, and a
 * prompt commit proves that the timestamps are current. Each list has the positions of a partition, and ends with today's.
 */
export function hasUnprovenWait(partitions: readonly (readonly PastPosition[])[]): boolean {
  const waits = partitions.map(listWaiting).filter((wait) => findSpanMs(wait) > PROMPT_MS)
  const hasGrown = (wait: readonly PastPosition[]) => wait[0]?.endOffset !== wait.at(-1)?.endOffset
  return waits.length > 0 && !waits.some(hasGrown) && !partitions.some(hasPromptCommit)
}

function listWaiting(positions: readonly PastPosition[]): PastPosition[] {
  const offset = positions.at(-1)?.offset
  return positions.filter((row) => row.offset === offset && (row.endOffset ?? 0) > (offset ?? 0))
}

function findSpanMs(positions: readonly PastPosition[]): number {
  return (positions.at(-1)?.timeMs ?? 0) - (positions[0]?.timeMs ?? 0)
}

function hasPromptCommit(positions: readonly PastPosition[]): boolean {
  return positions.some(({ timeMs, offset }, index) =>
    positions
      .slice(Math.max(0, index - PROMPT_MS / SAMPLE_INTERVAL_MS), index)
      .some(
        (before) => timeMs - before.timeMs <= PROMPT_MS && (before.endOffset ?? Infinity) < (offset ?? 0),
      ),
  )
}
