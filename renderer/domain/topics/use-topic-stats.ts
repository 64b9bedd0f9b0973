import { useMemo } from 'react'
import { MAX_STATS_TOPICS, type TopicStats } from '#contract/kafka/topics'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../connection/connection-context.tsx'
import {
  type StatsRequest,
  type StatsSource,
  type StatsView,
  useBatchedStats,
} from '../lists/use-batched-stats.ts'
import { topicQueries } from '../requests/queries.ts'

const VISIBLE_REFRESH_MS = 5_000
const FIRST_RATE_AFTER_MS = 900

/**
 * Loads the statistics of topics. Visible topics are refreshed every five seconds. Other topics are loaded only if a
 * sort order or a filter needs them.
 */
export function useTopicStats(request: StatsRequest): StatsView<TopicStats> {
  const client = useClient()
  const connectionId = useConnectionId()
  const source = useMemo(
    (): StatsSource<TopicStats> => ({
      queryKey: [...topicQueries.all(connectionId), 'stats'],
      maxBatchSize: MAX_STATS_TOPICS,
      visibleMaxAgeMs: VISIBLE_REFRESH_MS,
      firstReadMaxAgeMs: FIRST_RATE_AFTER_MS,
      fetchStats: (names, signal) => client.topics.stats({ connectionId, names }, { signal }),
      nameOf: ({ name }) => name,
    }),
    [client, connectionId],
  )
  return useBatchedStats(source, request)
}
