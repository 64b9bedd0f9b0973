import { useQuery } from '@tanstack/react-query'
import { isLocalId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId, useRoundMs } from '../../domain/connection/connection-context.tsx'
import { topicQueries } from '../../domain/requests/queries.ts'

const SMALL_CLUSTER_SEARCH_MS = 30_000
/** The page of the topic and the samples for the verdicts have most of the traffic budget. */
const REFRESH_MS_PER_GROUP = 30_000

/**
 * Returns the groups that read a topic. Finding them needs the offsets of all groups, so on a large remote cluster that
 * happens only on request, and the polls read the groups that were found.
 */
export function useTopicConsumers(name: string) {
  const client = useClient()
  const connectionId = useConnectionId()
  const isPaced = useRoundMs() > 0
  const search = useQuery({
    ...topicQueries.consumers(client, connectionId, name),
    ...(!isLocalId(connectionId) && { refetchInterval: !isPaced && SMALL_CLUSTER_SEARCH_MS }),
  })
  const groupIds = search.data?.groups.map(({ groupId }) => groupId).sort() ?? []
  const found = useQuery({
    // Under another key, the polls do not wait for a round.
    queryKey: [...topicQueries.all(connectionId), 'found-consumers', name, groupIds],
    queryFn: ({ signal }) => client.topics.consumers({ connectionId, name, groupIds }, { signal }),
    enabled: !isLocalId(connectionId) && groupIds.length > 0,
    refetchInterval: groupIds.length * REFRESH_MS_PER_GROUP,
  })
  const latest = found.dataUpdatedAt > search.dataUpdatedAt ? found : search
  return { search, groups: latest.data?.groups, readAtMs: latest.dataUpdatedAt, isSearchManual: isPaced }
}
