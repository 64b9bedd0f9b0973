/** Finds the group with the highest lag on each topic. */

import type { Clock } from '#broker/base'
import { type Caveat, explainCaveats } from '#contract/caveat'
import { numberOf, withDoubt } from '#contract/figure'
import type { TopicLag } from '#contract/kafka/topics'
import {
  type ClusterView,
  listGroupsOfAllCoordinators,
  listUnreadGroups,
  readLags,
  readOffsetsOfGroups,
} from '../../engines/cluster/index.ts'

/** Maximum number of groups to read. */
const MAX_GROUPS = 20_000

/** The lag of one group on one topic. */
export type GroupLag = Omit<TopicLag, 'groupCount'>

/** For each topic, returns the group with the highest lag. */
export async function readTopicLags(
  client: ClusterView,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<{ readonly lags: TopicLag[]; readonly caveats: Caveat[] }> {
  const listing = await listGroupsOfAllCoordinators(client, { signal })
  const hidden = await client.findHidden(['groups'], signal)
  const checkedGroups = listing.groups.slice(0, MAX_GROUPS)
  const filterGroupIds = (isShare: boolean) =>
    checkedGroups.filter(({ groupType }) => isShareType(groupType) === isShare).map(({ groupId }) => groupId)
  const groupOffsets = await readOffsetsOfGroups(
    client,
    { consumerGroups: filterGroupIds(false), shareGroups: filterGroupIds(true) },
    { signal },
  )
  const readers = checkedGroups.flatMap(({ groupId, groupType }) => {
    const committed = (groupOffsets.get(groupId)?.offsets ?? []).filter(({ offset }) => offset !== null)
    const group = { kind: isShareType(groupType) ? 'share' : 'classic', state: '', members: [] } as const
    return [...Map.groupBy(committed, ({ topic }) => topic)].map(([topic, offsets]) => ({
      topic,
      groupId,
      group,
      offsets,
    }))
  })
  const results = await readLags(client, readers, { nowMs: () => clock.nowMs(), signal })
  const lags = results.map(({ topic, groupId, lag }): GroupLag => ({ topic, groupId, lag }))
  const caveats = [...hidden, ...listUnreadGroups(listing, [...groupOffsets.values()])]
  const reason = explainCaveats(caveats, 'groups')
  return {
    lags: highestLagPerTopic(lags).map((row) => ({ ...row, lag: withDoubt(row.lag, 'atLeast', reason) })),
    caveats,
  }
}

function isShareType(groupType: string): boolean {
  return groupType.toLowerCase() === 'share'
}

/** Returns one entry for each topic, with the highest known lag. A lag that is not exact could be the higher one. */
export function highestLagPerTopic(lags: readonly GroupLag[]): TopicLag[] {
  return [...Map.groupBy(lags, ({ topic }) => topic).values()].map((rows) => {
    const highest = rows.reduce((a, b) => ((numberOf(b.lag) ?? -1) > (numberOf(a.lag) ?? -1) ? b : a))
    const [reason = null] = rows.flatMap(({ lag }) => (lag.kind === 'exact' ? [] : lag.reason))
    return { ...highest, groupCount: rows.length, lag: withDoubt(highest.lag, 'atLeast', reason) }
  })
}
