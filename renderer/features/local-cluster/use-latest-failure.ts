import { useCallback, useMemo } from 'react'
import { MAX_KEPT_EVENTS } from '#contract/cluster-map'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useStream } from '../../bridge/use-stream.ts'
import { useClusterMap } from '../../domain/use-cluster-map.ts'
import { latestFailure, leaderCounts, leadersBefore } from './failure.ts'

/** Returns the events of the local cluster, its latest failure, and the number of leaders before and after it. */
export function useLatestFailure(isRunning: boolean) {
  const client = useClient()
  const openStream = useCallback(
    (signal: AbortSignal) => client.brokers.events({ connectionId: LOCAL_CONNECTION_ID }, { signal }),
    [client],
  )
  const { items: events } = useStream(openStream, { capacity: MAX_KEPT_EVENTS, reopens: true })
  const { latest } = useClusterMap(LOCAL_CONNECTION_ID)
  const map = isRunning ? latest : undefined // after a stop, the map has the last state
  const failure = useMemo(() => latestFailure(events, map), [events, map])
  const leaders = useMemo(() => {
    if (map === undefined || map.brokers.length === 0) return null
    const now = leaderCounts(map)
    return { now, before: failure === null || failure.isOver ? now : leadersBefore(failure, now) }
  }, [map, failure])
  return { events, map, failure, leaders }
}
