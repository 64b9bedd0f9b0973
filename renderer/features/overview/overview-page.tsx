import { useQuery } from '@tanstack/react-query'
import { useContext, useMemo } from 'react'
import type { ClusterSummary } from '#contract/brokers'
import { type ClusterMap, MAX_RETAINED_EVENTS } from '#contract/cluster-map'
import { explainGaps } from '#contract/gaps'
import { findAttentionItems } from '#contract/logic/health/attention'
import { formatInteger } from '#contract/logic/text/format-number'
import { useClient } from '../../bridge/client-context.tsx'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useStream } from '../../bridge/use-stream.ts'
import { useClusterMap } from '../../domain/cluster/use-cluster-map.ts'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { UnsavedSamplesBanner } from '../../domain/groups/unsaved-samples.tsx'
import { HealthVerdict } from '../../domain/health/health-verdict.tsx'
import { useClusterHealth, useGroupStats } from '../../domain/health/use-cluster-health.ts'
import { LoadFailure } from '../../domain/requests/describe-error.tsx'
import { groupQueries, topicQueries } from '../../domain/requests/queries.ts'
import { useTopicStats } from '../../domain/topics/use-topic-stats.ts'
import { Age } from '../../domain/values/age.tsx'
import { Page, PageScroll } from '../../ui/page.tsx'
import { StatusBarText } from '../../ui/slots.tsx'
import { OutageContext } from '../../ui/stale-context.ts'
import { AttentionList } from './attention-list.tsx'
import { BrokerTable } from './broker-table.tsx'
import { GroupTable } from './group-table.tsx'
import { HistoryCharts } from './history-charts.tsx'
import { findOutOfSyncStartMs } from './out-of-sync-since.ts'
import { TopicTable } from './topic-table.tsx'
import { useBusiestTopicNames, useLagHistories } from './use-history.ts'
import './overview.css'
import { isPlumbing } from '#contract/topics'

/** Maximum number of topics whose statistics are loaded. */
const MAX_RANKED_TOPICS = 2_000

/** Maximum number of topics whose statistics are refreshed every few seconds. */
const MAX_REFRESHED_TOPICS = 100

/** The group table has as many rows as the broker table next to it, but never fewer than this. */
const MIN_GROUP_ROWS = 5

const NO_BROKERS: readonly number[] = []

export function OverviewPage() {
  const client = useClient()
  const connection = useConnection()
  const { summaryQuery, summary, facts } = useClusterHealth()
  const topicsQuery = useQuery(topicQueries.list(client, connection.id))
  useQuery(topicQueries.prepareReader(client, connection.id, topicsQuery))
  const groupsQuery = useQuery(groupQueries.list(client, connection.id))
  const groupStats = useGroupStats()
  const lagHistories = useLagHistories(groupStats.data ?? [])
  const replicaProblems = useReplicaProblems(summary)
  const nonInternalTopics = useMemo(
    () => topicsQuery.data?.filter((topic) => !isPlumbing(topic)),
    [topicsQuery.data],
  )
  const names = useMemo(() => (nonInternalTopics ?? []).map(({ name }) => name), [nonInternalTopics])
  const busiestNames = useBusiestTopicNames(names)
  const rankedNames = useMemo(() => busiestNames ?? names.slice(0, MAX_RANKED_TOPICS), [busiestNames, names])
  const refreshedNames = useMemo(() => rankedNames.slice(0, MAX_REFRESHED_TOPICS), [rankedNames])
  const gaps = [...(summary?.gaps ?? []), ...(groupsQuery.data?.gaps ?? [])]
  const { statsByName, oldestReadAtMs } = useTopicStats({
    visibleNames: refreshedNames,
    allNames: rankedNames,
    needsAllRows: true,
  })
  const loadedTopicCount = rankedNames.filter((name) => statsByName.has(name)).length
  const allFacts = facts && { ...facts, lagHistories, ...replicaProblems }
  const items = allFacts === undefined ? [] : findAttentionItems(allFacts)
  // During an outage, the problems follow from it or are out of date, and the banner above the page describes it.
  const hasOutage = useContext(OutageContext)
  return (
    <Page
      title="Overview"
      readAtMs={summaryQuery.dataUpdatedAt}
      summary={<HealthVerdict facts={allFacts} isFailed={summaryQuery.isError} />}
    >
      <UnsavedSamplesBanner />
      <PageScroll>
        <div className="overview">
          <HistoryCharts
            lagHistories={lagHistories}
            gaps={gaps}
            topicNames={names}
            statsByName={statsByName}
          />
          {summaryQuery.isError && summary === undefined ? (
            <LoadFailure
              what="Brokers, groups and topics"
              error={summaryQuery.error}
              onRetry={() => void summaryQuery.refetch()}
            />
          ) : (
            <>
              {!hasOutage && <AttentionList items={items} caveats={facts?.caveats ?? []} />}
              <div className="overview-columns">
                <GroupTable
                  stats={groupStats.data}
                  error={groupStats.error}
                  groups={groupsQuery.data?.groups}
                  unreachableBrokerIds={groupsQuery.data?.unreachable ?? NO_BROKERS}
                  gaps={gaps}
                  maxRows={Math.max(MIN_GROUP_ROWS, summary?.brokers.length ?? 0)}
                />
                <BrokerTable brokers={summary?.brokers} />
              </div>
              <TopicTable
                topics={nonInternalTopics}
                error={topicsQuery.error}
                statsByName={statsByName}
                candidateNames={busiestNames}
                hiddenReason={explainGaps(gaps, 'topics')}
              />
            </>
          )}
        </div>
      </PageScroll>
      {summary !== undefined && (
        <StatusBarText>
          {busiestNames === null && loadedTopicCount < names.length && (
            <span>
              Rates loaded for {formatInteger(loadedTopicCount)} of {formatInteger(names.length)} topics
            </span>
          )}
          <Age
            atMs={Math.min(
              summaryQuery.dataUpdatedAt,
              oldestReadAtMs,
              groupStats.data?.[0]?.sampledAtMs ?? Infinity,
            )}
          />
        </StatusBarText>
      )}
    </Page>
  )
}

/**
 * Loads the partition states, and the time when replicas left the ISR. Loads nothing while all brokers and partitions
 * are healthy.
 */
function useReplicaProblems(summary: ClusterSummary | undefined): {
  readonly map: ClusterMap | undefined
  readonly outOfSyncSinceMs: number | null
} {
  const { id: connectionId } = useConnection()
  const hasProblem =
    summary !== undefined &&
    (summary.leaderlessCount > 0 ||
      summary.underReplicatedCount > 0 ||
      summary.brokers.some(({ isFenced }) => isFenced))
  const openStream = useContractStream('brokers.events', { connectionId })
  const { latest } = useClusterMap(connectionId, hasProblem)
  const { items: clusterEvents } = useStream(openStream, {
    capacity: MAX_RETAINED_EVENTS,
    isEnabled: hasProblem,
    shouldReopen: true,
  })
  const map = hasProblem ? latest : undefined
  return { map, outOfSyncSinceMs: map === undefined ? null : findOutOfSyncStartMs(map, clusterEvents) }
}
