/**
 * Finds the partitions in which a group does not get on. Offsets cannot tell which record is the cause: a consumer that
 * hangs or crashes stands still in all its partitions, and its commit can be a whole batch before the record.
 */
import { partitionKey } from '#broker/base'
import type { PartitionDelay } from '../delays.ts'
import { SAMPLE_INTERVAL_MS } from '../sample-interval.ts'
import { isWithinStep } from './commit-habit.ts'
import type { Evidence } from './evidence.ts'
import type { GroupProgress } from './progress.ts'

export type Hang = keyof Evidence

/** The strongest evidence first. */
const HANGS: readonly Hang[] = ['passedOver', 'restarts', 'noProgress', 'notCommitted']

/** Returns the evidence that the next record has waited for too long, if there is any. */
export function findHang(progress: GroupProgress, row: PartitionDelay): Hang | undefined {
  const evidence = progress.evidence.get(partitionKey(row))
  if (evidence === undefined || row.nextOffset === null || row.isHeld) return undefined
  const waitStartMs = findWaitStartMs(progress, row)
  const mayCollect = isWithinStep(progress, progress.partitions.get(partitionKey(row)))
  return HANGS.find(
    (hang) => waitStartMs <= (evidence[hang] ?? -Infinity) && (hang === 'restarts' || !mayCollect),
  )
}

/** The latest time from which the next record can have waited, as far as Loupe has seen it. */
export function findWaitStartMs({ partitions, timeMs }: GroupProgress, row: PartitionDelay): number {
  const waiting = partitions.get(partitionKey(row))?.waiting ?? null
  if (waiting === null || row.record === null) return timeMs
  const { record } = row
  const grownAtMs = waiting.grownAtMs ?? timeMs
  const wasHeld = waiting.hold !== null && (record?.offset ?? Infinity) >= waiting.hold.offset
  // The transaction has ended at some time before the next snapshot.
  const releasedAtMs = wasHeld ? waiting.hold.untilMs + SAMPLE_INTERVAL_MS : 0
  // Without a look at the record, a single offset can be a transaction marker.
  const wasThere =
    record === undefined ? waiting.endOffset - waiting.offset > 1 : record.offset < waiting.endOffset
  return Math.max(releasedAtMs, wasThere ? waiting.timeMs : Math.max(grownAtMs, record?.timestampMs ?? 0))
}

/** Without the subscriptions, a partition that stands still can be in a topic that the group does not read any more. */
export function isKnownToRead({ subscriptions, partitions }: GroupProgress, topic: string): boolean {
  return (
    subscriptions !== null ||
    [...partitions].some(([key, { advance }]) => advance && key.startsWith(`${topic}/`))
  )
}
