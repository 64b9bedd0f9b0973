/** Finds the group with the highest lag on each topic. */

import { partitionKey } from '#broker/base/partition-key'
import type { Gap } from '#contract/gaps'
import { groupBy } from '#contract/logic/group-by'
import type { TopicLag } from '#contract/topics'
import type { ClusterView } from '../shared/cluster/cluster-view.ts'
import { computeLag, readOffsetsOfGroups, sumLags } from '../shared/cluster/group-offsets.ts'
import { readEndOffsets } from '../shared/cluster/read-offsets.ts'
import { listUnreadGroups } from '../shared/cluster/result-gaps.ts'

/** Maximum number of groups to read. */
const MAX_GROUPS = 20_000

/** The lag of one group on one topic. `lagRecords` is null if the lag is unknown. */
export interface GroupLag {
  readonly topic: string
  readonly groupId: string
  readonly lagRecords: number | null
}

/** For each topic, returns the group with the highest lag. `isPartial` is true if some groups could not be read. */
export async function readTopicLags(
  client: ClusterView,
  signal: AbortSignal,
): Promise<{ readonly lags: TopicLag[]; readonly isPartial: boolean; readonly gaps: Gap[] }> {
  const listing = await client.admin.listGroups({ signal })
  const hidden = await client.findGaps(['groups'], signal)
  const checkedGroups = listing.groups.slice(0, MAX_GROUPS)
  const filterGroupIds = (isShare: boolean) =>
    checkedGroups.filter(({ groupType }) => isShareType(groupType) === isShare).map(({ groupId }) => groupId)
  const groupOffsets = await readOffsetsOfGroups(
    client,
    { consumerGroups: filterGroupIds(false), shareGroups: filterGroupIds(true) },
    { signal },
  )
  const committedOffsets = [...groupOffsets].flatMap(([groupId, { offsets }]) =>
    offsets.filter(({ offset }) => offset !== null).map((groupOffset) => ({ groupId, ...groupOffset })),
  )
  const endOffsets = await readEndOffsets(
    client,
    committedOffsets.filter(({ reportedLag }) => reportedLag === null),
    signal,
  )
  const groupTypes = new Map(checkedGroups.map(({ groupId, groupType }) => [groupId, groupType]))
  const offsetsByGroupAndTopic = groupBy(committedOffsets, ({ groupId, topic }) => `${groupId}\n${topic}`)
  const lags = [...offsetsByGroupAndTopic.values()].flatMap((offsets): GroupLag[] => {
    const [firstOffset] = offsets
    if (firstOffset === undefined) return []
    const kind = isShareType(groupTypes.get(firstOffset.groupId) ?? '') ? 'share' : 'classic'
    const { lagRecords } = sumLags(
      offsets.map((groupOffset) =>
        computeLag({ kind }, groupOffset, endOffsets.get(partitionKey(groupOffset)) ?? null),
      ),
    )
    return [{ topic: firstOffset.topic, groupId: firstOffset.groupId, lagRecords }]
  })
  const gaps = [...hidden, ...listUnreadGroups(listing, [...groupOffsets.values()])]
  return { lags: highestLagPerTopic(lags), isPartial: gaps.length > 0, gaps }
}

function isShareType(groupType: string): boolean {
  return groupType.toLowerCase() === 'share'
}

/** Returns one entry for each topic, with the highest known lag. */
export function highestLagPerTopic(lags: readonly GroupLag[]): TopicLag[] {
  const highestLags = new Map<string, TopicLag>()
  for (const { topic, groupId, lagRecords } of lags) {
    const highestSoFar = highestLags.get(topic)
    const isHigher = highestSoFar === undefined || (lagRecords ?? -1) > (highestSoFar.lagRecords ?? -1)
    highestLags.set(topic, {
      topic,
      groupCount: (highestSoFar?.groupCount ?? 0) + 1,
      ...(isHigher
        ? { groupId, lagRecords }
        : { groupId: highestSoFar.groupId, lagRecords: highestSoFar.lagRecords }),
    })
  }
  return [...highestLags.values()]
}
