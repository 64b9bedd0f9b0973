/** What a mirror's page says about the groups that its table does not list. */
import { formatNames } from '#broker/data'
import type { MirrorStatus } from '#contract/kafka/mirror'

const MAX_NAMED_GROUPS = 5

export function explainNoGroups({
  excludedGroupIds,
  hasReadAllGroups,
}: Pick<MirrorStatus, 'excludedGroupIds' | 'hasReadAllGroups'>): string {
  if (!hasReadAllGroups) return 'Loupe could not read all groups of the source'
  return `No ${excludedGroupIds.length === 0 ? 'group' : 'mirrored group'} has offsets in these topics`
}

export function describeExcludedGroups(groupIds: readonly string[]): string {
  // The groups of services and console consumers matter least, and the list is cut.
  const isMinor = (groupId: string) => Number(/^(_|console-consumer-)/.test(groupId))
  const names = groupIds.toSorted((a, b) => isMinor(a) - isMinor(b))
  return `The mirror does not copy the offsets of ${formatNames(names, { maxCount: MAX_NAMED_GROUPS })}. Such a group cannot resume on the target. To include it, change groups or groups.exclude in the checkpoint connector.`
}
