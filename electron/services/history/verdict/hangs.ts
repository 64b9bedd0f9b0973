/**
 * Finds the partitions whose consumer does not get on, and says at which record. A consumer that hangs or crashes stands
 * still in all its partitions, so the evidence often does not tell which record is the cause.
 */
import { groupBy } from '#broker/base/group-by'
import { partitionKey } from '#broker/base/partition-key'
import { isZero, numberOf } from '#contract/figure'
import type { PartitionDelay } from '../delays.ts'
import { SAMPLE_INTERVAL_MS } from '../sample-interval.ts'
import type { Evidence } from './evidence.ts'
import type { GroupProgress } from './progress.ts'

export interface Hang {
  readonly cause: keyof Evidence
  /** True for the oldest record at which a consumer stands, if Loupe knows which that is. */
  readonly isOldest: boolean
  /** True if no other record can be the cause. */
  readonly isProven: boolean
}

/** `rows` are the partitions that the group reads. */
export function findHangs(
  progress: GroupProgress,
  rows: readonly PartitionDelay[],
): Map<PartitionDelay, Hang> {
  const sortedRows = rows.toSorted(
    (a, b) => findEarliestArrivalMs(progress, a) - findEarliestArrivalMs(progress, b),
  )
  const findProof = (row: PartitionDelay, cause: keyof Evidence) => {
    const proof = progress.evidence.get(partitionKey(row))?.[cause]
    const isReadable = row.nextOffset !== null && !row.isHeld
    return proof && isReadable && findWaitStartMs(progress, row) <= proof.sinceMs ? proof : null
  }
  const hangs = new Map<PartitionDelay, Hang>()
  const addSingle = (cause: 'passedOver' | 'notCommitted') => {
    for (const row of sortedRows.filter((each) => findProof(each, cause) !== null))
      hangs.set(row, { cause, isOldest: true, isProven: cause === 'passedOver' })
  }
  const addHangs = (own: readonly PartitionDelay[], cause: 'restarts' | 'noProgress') => {
    const stalled = own.filter((row) => findProof(row, cause) !== null)
    const [first, second] = stalled.filter(({ topic }) => isKnownToRead(progress, topic))
    // A record whose age is only a bound comes first, but need not be the oldest.
    const oldest = first && second && findEarliestArrivalMs(progress, first) === 0 ? undefined : first
    const { failedAtMs = 0, confirmedAtMs = 0 } = (oldest && findProof(oldest, cause)) ?? {}
    const isProven =
      confirmedAtMs >= progress.loosenedAtMs &&
      (progress.subscriptions !== null || oldest?.offset !== null) &&
      own.every((row) => row === oldest || !mayHaveWaitedAt(progress, row, failedAtMs))
    for (const row of stalled) hangs.set(row, { cause, isOldest: row === oldest, isProven })
  }
  // Stronger evidence comes later, and replaces weaker.
  addSingle('notCommitted')
  for (const own of groupBy(
    sortedRows,
    (row) => progress.partitions.get(partitionKey(row))?.ownerId,
  ).values())
    addHangs(own, 'noProgress')
  // While members come and go, the partitions move among them, so they count as one consumer.
  addHangs(sortedRows, 'restarts')
  addSingle('passedOver')
  return hangs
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

/** Without the subscriptions, the oldest record can be in a topic that the group does not read any more. */
function isKnownToRead({ subscriptions, partitions }: GroupProgress, topic: string): boolean {
  return (
    subscriptions !== null ||
    [...partitions].some(([key, { advance }]) => advance && key.startsWith(`${topic}/`))
  )
}

/** Retention can have deleted a record that waited at that time. */
function mayHaveWaitedAt(progress: GroupProgress, row: PartitionDelay, timeMs: number): boolean {
  const {
    timeMs: sinceMs = Infinity,
    offset = 0,
    endOffset = 0,
  } = progress.partitions.get(partitionKey(row))?.waiting ?? {}
  return (
    (sinceMs <= timeMs && endOffset - offset > 1) ||
    (!isZero(row.delay) && findEarliestArrivalMs(progress, row) <= timeMs)
  )
}

function findEarliestArrivalMs({ timeMs }: GroupProgress, { delay, record, offset }: PartitionDelay): number {
  if (record && offset !== null) return record.timestampMs
  return delay.kind === 'unknown' || delay.kind === 'atLeast' ? 0 : timeMs - (numberOf(delay) ?? 0) * 1_000
}
