/** The groups of a coordinator that does not answer have no samples and no verdict, so health reports their lag itself. */
import type { Clock } from '#broker/base'
import { formatFigure, numberOf, withDoubt } from '#contract/figure'
import type { AttentionItem } from '#contract/kafka/health'
import { toGroupItemId, toSilentItemId } from '#logic/health/attention'
import {
  type ClusterView,
  explainLoggedLag,
  readLags,
  readLoggedGroups,
} from '../../engines/cluster/index.ts'

const MAX_LISTED_GROUPS = 3

/** Returns the groups that are furthest behind. It sends no request while all brokers answer. */
export async function findSilentGroups(
  client: ClusterView,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<Omit<AttentionItem, 'since'>[]> {
  const { groups } = await readLoggedGroups(client, { clock, signal })
  if (groups.size === 0) return []
  const entries = await readLags(client, [...groups.values()], { nowMs: () => clock.nowMs(), signal })
  const behind = entries
    .filter(({ lag }) => (numberOf(lag) ?? 0) > 0)
    .toSorted((left, right) => (numberOf(right.lag) ?? 0) - (numberOf(left.lag) ?? 0))
  return behind.slice(0, MAX_LISTED_GROUPS).map((entry, index) => {
    const { groupId, coordinatorId } = entry.group
    const lag = formatFigure(withDoubt(entry.lag, 'atLeast', explainLoggedLag(entry)))
    const otherCount = behind.length - MAX_LISTED_GROUPS
    const others =
      index === MAX_LISTED_GROUPS - 1 && otherCount > 0
        ? ` Other lagging groups with unknown members: ${otherCount}.`
        : ''
    return {
      id: toSilentItemId(toGroupItemId(groupId)),
      tone: 'notice',
      title: `${groupId} is behind`,
      reason: `Its lag is ${lag}. Its members are unknown, because its coordinator, broker ${coordinatorId}, does not answer.${others}`,
      destination: { page: 'group', groupId },
    }
  })
}
