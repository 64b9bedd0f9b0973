/** Queries for the history of the last hour. Loupe samples the cluster every ten seconds. */

import { queryOptions, useQueries, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { HOUR_MS } from '#broker/base'
import type { AppReader } from '#contract'
import { type GroupStats, MAX_HISTORY_TOPICS } from '#contract/kafka/history'
import { type ConnectionId, isLocalId } from '#contract/values'
import type { LagHistory } from '#logic/health/attention'
import { createRowRule } from '#logic/health/group-rows'
import { findAbsence, findLagStart } from '#logic/health/lag-history'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey, contractQuery } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { nowMs } from '../../lib/now.ts'
import type { TimeRange } from '../../ui/charts/time-series.ts'
import { fitRange } from './fit-range.ts'

export type ClusterPoint = Awaited<ReturnType<AppReader['history']['cluster']>>[number]

const SAMPLE_INTERVAL_MS = 10_000
/** The refresh interval until the first rates exist. */
const FIRST_VALUES_INTERVAL_MS = 1_000
const CHART_POINT_COUNT = 180

/** Of a remote cluster, the statistics of this many topics are read. */
const BUSIEST_TOPIC_COUNT = 12

/** Maximum number of groups whose history is loaded. */
const MAX_LAG_HISTORIES = 5

const historyKey = (id: ConnectionId) => [...connectionKey(id), 'history'] as const

function lastHour(): TimeRange {
  const toMs = nowMs()
  return { fromMs: toMs - HOUR_MS, toMs }
}

/** Loads the cluster's throughput and lag for the last hour. The result includes the time range that has values. */
export function useClusterHistory() {
  const client = useClient()
  const connectionId = useConnectionId()
  return useQuery({
    queryKey: [...historyKey(connectionId), 'cluster'],
    queryFn: async ({ signal }) => {
      const range = lastHour()
      const points = await client.history.cluster(
        { connectionId, ...range, pointCount: CHART_POINT_COUNT },
        { signal },
      )
      const firstPoint = points.find((point) => (point.producedPerSecond ?? point.lagRecords) !== null)
      const hasRates = points.some(({ producedPerSecond }) => producedPerSecond !== null)
      if (firstPoint === undefined) return { range: fitRange(range, undefined), points, hasRates }
      // A point averages the time before it. Drawing that time makes even a single point a visible line.
      const startPoint = { ...firstPoint, timeMs: firstPoint.timeMs - SAMPLE_INTERVAL_MS }
      const visiblePoints = [startPoint, ...points.slice(points.indexOf(firstPoint))]
      return { range: fitRange(range, startPoint.timeMs), points: visiblePoints, hasRates }
    },
    refetchInterval: ({ state }) =>
      state.data?.hasRates === false ? FIRST_VALUES_INTERVAL_MS : SAMPLE_INTERVAL_MS,
  })
}

/**
 * Returns the busiest of these topics according to the samples, so that the page need not read the statistics of all
 * topics of a remote cluster. Null if it may read them all.
 */
export function useBusiestTopicNames(names: readonly string[]): readonly string[] | null {
  const connectionId = useConnectionId()
  const isNeeded = !isLocalId(connectionId) && names.length > BUSIEST_TOPIC_COUNT
  const { data } = useQuery({
    ...contractQuery(useClient(), 'history.busiestTopics', { connectionId, count: MAX_HISTORY_TOPICS }),
    enabled: isNeeded,
    refetchInterval: ({ state }) => (state.data?.length ? SAMPLE_INTERVAL_MS : FIRST_VALUES_INTERVAL_MS),
  })
  return useMemo(() => {
    if (!isNeeded) return null
    const knownNames = new Set(names)
    return [...new Set([...(data ?? []).filter((name) => knownNames.has(name)), ...names])].slice(
      0,
      BUSIEST_TOPIC_COUNT,
    )
  }, [isNeeded, data, names])
}

/** Returns when each lagging group fell behind, and whether it had lost members. */
export function useLagHistories(groups: readonly GroupStats[]): ReadonlyMap<string, LagHistory> {
  const client = useClient()
  const connectionId = useConnectionId()
  const laggingGroupIds = groups
    .filter(createRowRule(groups))
    .slice(0, MAX_LAG_HISTORIES)
    .map(({ groupId }) => groupId)
  return useQueries({
    queries: laggingGroupIds.map((groupId) => lagHistoryQuery(client, connectionId, groupId)),
    combine: combineLagHistories,
  })
}

function lagHistoryQuery(client: AppReader, connectionId: ConnectionId, groupId: string) {
  return queryOptions({
    queryKey: [...historyKey(connectionId), 'story', groupId],
    queryFn: async ({ signal }) => {
      const range = lastHour()
      const input = { connectionId, groupId, partition: null, ...range, pointCount: CHART_POINT_COUNT }
      const { points } = await client.history.group(input, { signal })
      const spans = await client.history.members({ connectionId, groupId, ...range }, { signal })
      return {
        groupId,
        since: findLagStart(points),
        absence: findAbsence(spans, range),
      }
    },
    refetchInterval: 3 * SAMPLE_INTERVAL_MS,
  })
}

function combineLagHistories(
  results: readonly { readonly data: (LagHistory & { readonly groupId: string }) | undefined }[],
): ReadonlyMap<string, LagHistory> {
  return new Map(results.flatMap(({ data }) => (data === undefined ? [] : [[data.groupId, data]])))
}
