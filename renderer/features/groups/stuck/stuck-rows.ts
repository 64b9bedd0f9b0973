/** Chooses and orders the partitions whose records the tab shows. */
import { partitionKey } from '#broker/base'
import type { AppReader } from '#contract'
import type { GroupDetail, GroupPartition } from '#contract/kafka/groups'
import type { PartitionVerdict, VerdictCause } from '#contract/types/verdict'
import type { ConnectionId } from '#contract/values'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { HAS_RECORDS_META } from '../../../domain/records/use-masking.ts'

/** No consumer of the running group has had these records, so none of them has stopped it. */
const WITHOUT_CONSUMER: readonly VerdictCause[] = ['leftOver', 'unassigned', 'newPartition']

export interface StuckRow {
  readonly verdict: PartitionVerdict
  readonly position: GroupPartition
  /** True for a row that no longer applies, and stays only because the pointer is over the list. */
  readonly isOutdated: boolean
}

/**
 * Returns the partitions that are not known to move, the worst first. A verdict comes from a sample, so it is left out if
 * the group has moved since.
 */
export function listStuckRows(
  verdicts: readonly PartitionVerdict[],
  { partitions }: GroupDetail,
): StuckRow[] {
  const positions = new Map(partitions.map((row) => [partitionKey(row), row]))
  return verdicts.flatMap((verdict) => {
    const { kind, cause, offset, nextOffset } = verdict
    const position = positions.get(partitionKey(verdict))
    const isShown = kind !== 'keepsUp' && kind !== 'slow' && !WITHOUT_CONSUMER.includes(cause)
    const hasWork = nextOffset !== null && position?.committedOffset === offset
    return isShown && hasWork ? { verdict, position, isOutdated: false } : []
  })
}

/** True if the group has moved in each partition that its verdict calls stuck, as after a skip. */
export function hasMovedOn(verdicts: readonly PartitionVerdict[], { partitions }: GroupDetail): boolean {
  const offsets = new Map(partitions.map((row) => [partitionKey(row), row.committedOffset]))
  const stuck = verdicts.filter(({ kind }) => kind === 'stuck')
  return stuck.length > 0 && stuck.every((verdict) => offsets.get(partitionKey(verdict)) !== verdict.offset)
}

/** Without a commit, a consumer that starts at the beginning stands at the start of the log. */
export function findCommit({ position }: StuckRow): number {
  return Number(position.committedOffset ?? position.startOffset)
}

export function waitingQuery(
  client: AppReader,
  connectionId: ConnectionId,
  row: StuckRow,
  options: { readonly limit?: number; readonly isBrief?: boolean },
) {
  const { topic, partition } = row.position
  const input = { connectionId, topic, partition, offset: Math.max(0, findCommit(row)), ...options }
  return { ...contractQuery(client, 'recovery.explainPosition', input), retry: false, meta: HAS_RECORDS_META }
}

/** Returns `current` in the places of `shown`, so that no row moves: none is removed, and new ones come last. */
export function holdRows(shown: readonly StuckRow[], current: readonly StuckRow[]): StuckRow[] {
  const currentByKey = new Map(current.map((row) => [partitionKey(row.position), row]))
  const held = shown.map((row) => {
    const key = partitionKey(row.position)
    const newer = currentByKey.get(key)
    currentByKey.delete(key)
    // Another record in the same place would be skipped by a click that was meant for this one.
    return newer?.verdict.offset === row.verdict.offset ? newer : { ...row, isOutdated: true }
  })
  return [...held, ...currentByKey.values()]
}
