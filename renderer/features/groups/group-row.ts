import type { GroupListing, GroupSummary } from '#contract/groups'
import type { GroupStats } from '#contract/history'
import { createObjectCache } from '../../lib/object-cache.ts'

/** A row of the group list. The statistics load later than the group id and the state. */
export interface GroupRow {
  readonly group: GroupListing
  /** Loaded for visible rows. */
  readonly summary: GroupSummary | undefined
  /** The statistics of the last sample; undefined until the group has a sample. */
  readonly sampled: GroupStats | undefined
}

/** Caches row objects, so that unchanged rows do not re-render. */
export const cachedGroupRow = createObjectCache<GroupRow>()

export const groupRowKey = ({ group }: GroupRow): string => group.groupId

/** Prefers the sampled lag, which exists for all groups, so that the sort order matches the displayed values. */
export function lagOfRow({ summary, sampled }: GroupRow): number | null {
  return sampled?.lagRecords ?? summary?.lagRecords ?? null
}
