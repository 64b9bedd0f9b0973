import { useQuery } from '@tanstack/react-query'
import { useCallback, useMemo } from 'react'
import { MAX_STATS_TOPICS } from '#contract/kafka/topics'
import type { ClusterMap } from '#contract/types/cluster-map'
import { useClient } from '../../bridge/client-context.tsx'
import { useLocalClusterId } from '../../domain/local-cluster/local-cluster-context.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'

const REFRESH_MS = 30_000

/** Returns a function that looks up `min.insync.replicas` for a topic in the local cluster; null if unknown. */
export function useMinInSyncReplicas(map: ClusterMap | undefined): (topic: string) => number | null {
  const connectionId = useLocalClusterId()
  const client = useClient()
  const topicNames = useMemo(
    () => (map?.topics ?? []).slice(0, MAX_STATS_TOPICS).map(({ name }) => name),
    [map],
  )
  const { data } = useQuery({
    queryKey: [...topicQueries.all(connectionId), 'min-in-sync', topicNames],
    queryFn: async ({ signal }) => {
      const stats = await client.topics.stats({ connectionId, names: topicNames }, { signal })
      return new Map(stats.map(({ name, minInSyncReplicas }) => [name, minInSyncReplicas]))
    },
    enabled: topicNames.length > 0,
    placeholderData: (previous) => previous,
    refetchInterval: REFRESH_MS,
  })
  return useCallback((topic: string) => data?.get(topic) ?? null, [data])
}
