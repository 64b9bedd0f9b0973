import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { HOUR_MS } from '#broker/base'
import { useClient } from '../../../bridge/client-context.tsx'
import { connectionKey } from '../../../bridge/contract-requests.ts'
import { useConnectCluster } from '../connect-cluster.ts'

/** The history has no points of less than 20 seconds. */
const POINT_COUNT = 180
const POINT_MS = HOUR_MS / POINT_COUNT
const REFRESH_MS = 10_000

export type LastHour = ReturnType<typeof useLastHour>

/** Loupe's own samples of a connector's topics and group, which exist for every kind of worker. */
export function useLastHour(topics: readonly string[], groupId: string | null) {
  const client = useClient()
  const { connectionId } = useConnectCluster()
  return useQuery({
    queryKey: [...connectionKey(connectionId), 'connectorHour', topics, groupId],
    queryFn: async ({ signal }) => {
      const nowMs = Date.now()
      // The rates come without times. With whole points, the service neither widens nor moves them.
      const toMs = Math.ceil(nowMs / POINT_MS) * POINT_MS
      const range = { connectionId, fromMs: toMs - HOUR_MS, toMs, pointCount: POINT_COUNT }
      return {
        timesMs: Array.from({ length: POINT_COUNT }, (_, index) =>
          Math.min(nowMs, range.fromMs + (index + 1) * POINT_MS),
        ),
        topicRates:
          topics.length === 0
            ? []
            : await client.history.topics({ ...range, topics: [...topics] }, { signal }),
        group:
          groupId === null
            ? null
            : await client.history.group({ ...range, groupId, partition: null }, { signal }),
      }
    },
    placeholderData: keepPreviousData,
    refetchInterval: REFRESH_MS,
  }).data
}
