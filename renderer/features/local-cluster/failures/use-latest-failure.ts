import { useMemo } from 'react'
import { MAX_RETAINED_EVENTS } from '#contract/types/cluster-map'
import { useContractStream } from '../../../bridge/contract-requests.ts'
import { useStream } from '../../../bridge/use-stream.ts'
import { useClusterMap } from '../../../domain/cluster/use-cluster-map.ts'
import { useLocalCluster, useLocalClusterId } from '../../../domain/local-cluster/local-cluster-context.tsx'
import { latestFailure, leaderCounts, leaderCountsBeforeFailure } from './failure.ts'

/**
 * Returns the events of the local cluster, its latest failure, and the leader counts per broker before and after that
 * failure.
 */
export function useLatestFailure(isRunning: boolean) {
  const connectionId = useLocalClusterId()
  const openStream = useContractStream('brokers.events', { connectionId })
  const { items: events } = useStream(openStream, {
    capacity: MAX_RETAINED_EVENTS,
    shouldReopen: true,
  })
  const { latest } = useClusterMap(connectionId)
  const nodes = useLocalCluster()?.nodes ?? []
  const hasNoBroker =
    nodes.length > 0 && nodes.every(({ role, state }) => role === 'controller' || state === 'stopped')
  const map = useMemo(() => {
    if (!isRunning || latest === undefined) return undefined // `latest` is stale after the cluster stops
    // After the last broker has stopped, none can report that.
    return hasNoBroker
      ? { ...latest, brokers: latest.brokers.map((each) => ({ ...each, isDown: true })) }
      : latest
  }, [isRunning, latest, hasNoBroker])
  const failure = useMemo(() => latestFailure(events, map), [events, map])
  const leaders = useMemo(() => {
    if (map === undefined || map.brokers.length === 0) return null
    const currentCounts = leaderCounts(map)
    return {
      now: currentCounts,
      before:
        failure === null || failure.hasRecovered
          ? currentCounts
          : leaderCountsBeforeFailure(failure, currentCounts),
    }
  }, [map, failure])
  return { events, map, failure, leaders }
}
