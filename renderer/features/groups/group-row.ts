import type { Figure } from '#contract/figure'
import type { GroupListing, GroupSummary } from '#contract/kafka/groups'
import type { GroupStats } from '#contract/kafka/history'
import { createObjectCache } from '../../lib/object-cache.ts'

/** A row of the group list. The statistics load later than the group id and the state. */
export interface GroupRow {
  readonly group: GroupListing
  /**
   * The member count, topics and lag of the group. Undefined until the summary has loaded. Usually, only the summaries
   * of visible rows are loaded.
   */
  readonly summary: GroupSummary | undefined
  /** The statistics from the latest history sample. Undefined until Loupe has sampled the group. */
  readonly sampledStats: GroupStats | undefined
}

/** Caches row objects, so that unchanged rows do not re-render. */
export const cachedGroupRow = createObjectCache<GroupRow>()

export const groupRowKey = ({ group }: GroupRow): string => group.groupId

/** Returns the newer of the two readings of the lag. Samples exist for all groups, and summaries for the visible ones. */
export function lagOfRow({ summary, sampledStats }: GroupRow): Figure | undefined {
  if (summary === undefined || sampledStats === undefined) return (summary ?? sampledStats)?.lag
  // Only a summary knows what Kafka hides.
  const isSampleBetter = summary.lag.kind === 'exact' && sampledStats.lag.readAtMs > summary.lag.readAtMs
  return isSampleBetter ? sampledStats.lag : summary.lag
}
