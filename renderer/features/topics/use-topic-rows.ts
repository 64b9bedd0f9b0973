import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { explainCaveats } from '#contract/caveat'
import {
  MAX_RATES_TOPICS,
  type TopicLag,
  type TopicRates,
  type TopicStats,
  type TopicSummary,
} from '#contract/kafka/topics'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { type StatsSource, type StatsView, useBatchedStats } from '../../domain/lists/use-batched-stats.ts'
import { topicQueries } from '../../domain/requests/queries.ts'
import { useTopicStats } from '../../domain/topics/use-topic-stats.ts'
import { memoizeTopicRow, type TopicRow } from './topic-row.ts'

/**
 * Rates are refreshed rarely, because each request needs many offset lookups, and an hour of history changes slowly.
 */
const RATES_REFRESH_INTERVAL_MS = 60_000

const NO_NAMES: readonly string[] = []

export interface TopicRows {
  readonly rows: readonly TopicRow[]
  /** Number of topics whose statistics are loaded. Always 0 unless the caller needs the statistics of all topics. */
  readonly loadedCount: number
  readonly stats: StatsView<TopicStats>
  /** True while statistics or lags that a filter can need are loading. */
  readonly isLoadingValues: boolean
}

/** Combines topics with their statistics, lag and rates. Data for the visible topics is loaded first. */
export function useTopicRows(
  topics: readonly TopicSummary[],
  options: { readonly visibleNames: readonly string[]; readonly needsAllRows: boolean },
): TopicRows {
  const { visibleNames, needsAllRows } = options
  const allNames = useMemo(() => topics.map(({ name }) => name), [topics])
  const stats = useTopicStats({ visibleNames, allNames, needsAllRows })
  const { statsByName } = stats
  const { statsByName: ratesByName } = useTopicRates(visibleNames)
  const { getTopicLag, lagGap, isPending } = useTopicLags()
  const rows = useMemo(
    () =>
      topics.map((topic) =>
        memoizeTopicRow(topic, {
          topic,
          stats: statsByName.get(topic.name)?.stats,
          lag: getTopicLag(topic.name),
          lagGap,
          rates: ratesByName.get(topic.name)?.stats,
        }),
      ),
    [topics, statsByName, getTopicLag, lagGap, ratesByName],
  )
  const loadedCount = useMemo(
    () => (needsAllRows ? allNames.filter((name) => statsByName.has(name)).length : 0),
    [needsAllRows, allNames, statsByName],
  )
  return { rows, loadedCount, stats, isLoadingValues: stats.isLoadingAll || isPending }
}

/**
 * Returns a function that looks up the highest consumer lag of a topic. The function returns null if no known group reads the
 * topic, and undefined while the lags load.
 */
function useTopicLags() {
  const { data, isPending } = useQuery(topicQueries.lags(useClient(), useConnectionId()))
  return useMemo(() => {
    const lagByTopic = new Map(data?.lags.map((lag) => [lag.topic, lag]))
    return {
      getTopicLag: (topic: string): TopicLag | null | undefined => data && (lagByTopic.get(topic) ?? null),
      lagGap: explainCaveats(data?.caveats, 'groups') ?? undefined,
      isPending,
    }
  }, [data, isPending])
}

function useTopicRates(visibleNames: readonly string[]): StatsView<TopicRates> {
  const client = useClient()
  const connectionId = useConnectionId()
  const source = useMemo(
    (): StatsSource<TopicRates> => ({
      queryKey: [...topicQueries.all(connectionId), 'rates'],
      maxBatchSize: MAX_RATES_TOPICS,
      visibleMaxAgeMs: RATES_REFRESH_INTERVAL_MS,
      fetchStats: (names, signal) => client.topics.rates({ connectionId, names }, { signal }),
      nameOf: ({ name }) => name,
    }),
    [client, connectionId],
  )
  return useBatchedStats(source, { visibleNames, allNames: NO_NAMES, needsAllRows: false })
}
