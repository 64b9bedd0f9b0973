import { useQueries } from '@tanstack/react-query'
import type { Figure } from '#contract/figure'
import type { TopicConsumer } from '#contract/kafka/topics'
import type { GroupVerdict } from '#contract/types/verdict'
import { maxDelay } from '#logic/health/lag'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'

/** About one screen. The back end samples these groups together, and less often the more partitions they have. */
const MAX_JUDGED_GROUPS = 25
const REFRESH_INTERVAL_MS = 10_000

export interface JudgedConsumer extends TopicConsumer {
  /** The delay and the worst verdict of the group's partitions in this topic. Undefined if there is no sample. */
  readonly delay?: Figure
  readonly verdict?: Pick<GroupVerdict, 'kind' | 'reason'>
  /** Why there is no verdict. Undefined while it loads. */
  readonly problem?: string
}

/** Adds to the groups of a topic how they progress in it. `groups` are sorted by lag, and the running ones have priority. */
export function useTopicVerdicts(topic: string, groups: readonly TopicConsumer[]): readonly JudgedConsumer[] {
  const client = useClient()
  const connectionId = useConnectionId()
  const groupIds = groups
    .filter(({ isLeftOver }) => !isLeftOver)
    .toSorted((a, b) => Math.sign(b.memberCount) - Math.sign(a.memberCount))
    .slice(0, MAX_JUDGED_GROUPS)
    .map(({ groupId }) => groupId)
  const results = useQueries({
    queries: groupIds.map((groupId) => ({
      ...contractQuery(client, 'history.verdicts', { connectionId, groupId }),
      refetchInterval: REFRESH_INTERVAL_MS,
      retry: false,
    })),
  })
  return groups.map((group) => {
    const result = results[groupIds.indexOf(group.groupId)]
    if (group.isLeftOver) return { ...group, problem: 'no member subscribes to this topic' }
    if (result === undefined) return { ...group, problem: 'open the group to see it' }
    if (result.error !== null) return { ...group, problem: result.error.message }
    // The back end lists the worst partition first.
    const partitions = result.data?.partitions.filter((row) => row.topic === topic) ?? []
    const [verdict] = partitions
    if (verdict === undefined) return group
    const delays = partitions.map(({ delay }) => delay)
    return { ...group, verdict, delay: maxDelay(delays, verdict.delay.readAtMs) }
  })
}
