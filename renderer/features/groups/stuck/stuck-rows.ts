/** Chooses and orders the partitions whose next record the tab shows. */
import { partitionKey } from '#broker/base/partition-key'
import type { GroupDetail, GroupPartition } from '#contract/groups'
import type { PartitionVerdict, VerdictCause } from '#contract/verdict'

/** No consumer of the running group has had these records, so none of them has stopped it. */
const WITHOUT_CONSUMER: readonly VerdictCause[] = ['leftOver', 'unassigned', 'newPartition']

export interface StuckRow {
  readonly verdict: PartitionVerdict
  readonly position: GroupPartition
  /** True for a row that no longer applies, and stays only because the pointer is over the list. */
  readonly isOutdated: boolean
}

/**
 * Returns the stuck partitions, and those that wait behind them. If none is stuck, it returns those that may be. A verdict
 * comes from a sample, so it is left out if the group has moved since.
 */
export function listStuckRows(
  verdicts: readonly PartitionVerdict[],
  { partitions }: GroupDetail,
): StuckRow[] {
  const positions = new Map(partitions.map((row) => [partitionKey(row), row]))
  const hasStuck = verdicts.some(({ kind, cause }) => kind === 'stuck' || cause === 'blocked')
  return verdicts.flatMap((verdict) => {
    const { kind, cause, offset, nextOffset } = verdict
    const position = positions.get(partitionKey(verdict))
    const isShown = hasStuck
      ? kind === 'stuck' || cause === 'blocked'
      : (kind === 'stopped' || kind === 'unknown') && !WITHOUT_CONSUMER.includes(cause)
    const hasWork = nextOffset !== null && position?.committedOffset === offset
    return isShown && hasWork ? { verdict, position, isOutdated: false } : []
  })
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
