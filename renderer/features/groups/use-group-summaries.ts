import { useMemo } from 'react'
import { type GroupSummary, MAX_SUMMARY_GROUPS } from '#contract/kafka/groups'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import {
  type StatsRequest,
  type StatsSource,
  type StatsView,
  useBatchedStats,
} from '../../domain/lists/use-batched-stats.ts'
import { groupQueries } from '../../domain/requests/queries.ts'

const VISIBLE_MAX_AGE_MS = 2_000

/**
 * Loads the members, topics and lag of groups. Visible groups are refreshed every two seconds. Other groups are
 * loaded only if a sort order or a filter needs them.
 */
export function useGroupSummaries(request: StatsRequest): StatsView<GroupSummary> {
  const client = useClient()
  const connectionId = useConnectionId()
  const source = useMemo(
    (): StatsSource<GroupSummary> => ({
      queryKey: [...groupQueries.all(connectionId), 'stats'],
      maxBatchSize: MAX_SUMMARY_GROUPS,
      visibleMaxAgeMs: VISIBLE_MAX_AGE_MS,
      fetchStats: (groupIds, signal) => client.groups.summaries({ connectionId, groupIds }, { signal }),
      nameOf: ({ groupId }) => groupId,
    }),
    [client, connectionId],
  )
  return useBatchedStats(source, request)
}
