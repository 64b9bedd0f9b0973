import { useQuery } from '@tanstack/react-query'
import { useContext, useMemo, useState } from 'react'
import { formatInteger } from '#broker/data'
import { explainCaveats } from '#contract/caveat'
import type { ClusterSummary } from '#contract/kafka/brokers'
import { type ClusterMap, MAX_RETAINED_EVENTS } from '#contract/types/cluster-map'
import { findAttentionItems, toGroupItemId } from '#logic/health/attention'
import { listReadTopics } from '#logic/health/left-over-offsets'
import { useClient } from '../../bridge/client-context.tsx'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useStream } from '../../bridge/use-stream.ts'
import { useClusterMap } from '../../domain/cluster/use-cluster-map.ts'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { UnsavedSamplesBanner } from '../../domain/groups/unsaved-samples.tsx'
import { HealthVerdict } from '../../domain/health/health-verdict.tsx'
import { useClusterHealth, useGroupStats } from '../../domain/health/use-cluster-health.ts'
import { QueryFailure } from '../../domain/requests/describe-error.tsx'
import { groupQueries, topicQueries } from '../../domain/requests/queries.ts'
import { useTopicStats } from '../../domain/topics/use-topic-stats.ts'
import { useWritten } from '../../domain/topics/use-written.ts'
import { pickGroupTopics } from '../../domain/topics/written-model.ts'
import { Age } from '../../domain/values/age.tsx'
import { Page, PageScroll } from '../../ui/layout/page.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { OutageContext } from '../../ui/stale-context.ts'
import { AttentionList } from './attention-list.tsx'
import { BrokerTable } from './broker-table.tsx'
import { HistoryCharts } from './history-charts.tsx'
import { NotChecked } from './not-checked.tsx'
import { OtherGroups } from './other-groups.tsx'
import { findOutOfSyncStartMs } from './out-of-sync-since.ts'
import { TopicTable, useTopicRows } from './topic-table.tsx'
import { useBusiestTopicNames, useLagHistories } from './use-history.ts'
import './overview.css'
import { isPlumbing } from '#contract/kafka/topics'

/** Maximum number of topics whose statistics are loaded. */
const MAX_RANKED_TOPICS = 2_000

/** Maximum number of topics whose statistics are refreshed every few seconds. */
const MAX_REFRESHED_TOPICS = 100

const MAX_COLLAPSED_ITEMS = 5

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
  const caveats = [...(summary?.caveats ?? []), ...(groupsQuery.data?.caveats ?? [])]
  const { statsByName, oldestReadAtMs } = useTopicStats({
    visibleNames: refreshedNames,
    allNames: rankedNames,
    needsAllRows: true,
  })
  const loadedTopicCount = rankedNames.filter((name) => statsByName.has(name)).length
  const allFacts = facts && { ...facts, lagHistories, ...replicaProblems }
  // During an outage, the problems follow from it or are out of date, and the banner above the page describes it.
  const hasOutage = useContext(OutageContext)
  const items = allFacts === undefined || hasOutage ? [] : findAttentionItems(allFacts)
  const [showsAll, setShowsAll] = useState(false)
  const groupsByItemId = new Map(groupStats.data?.map((group) => [toGroupItemId(group.groupId), group]))
  const rows = (showsAll ? items : items.slice(0, MAX_COLLAPSED_ITEMS)).map((item) => ({
    item,
    group: groupsByItemId.get(item.id),
  }))
  const topicRows = useTopicRows({ topics: nonInternalTopics, statsByName, candidateNames: busiestNames })
  const groupTopics = rows.flatMap(({ group }) =>
    group === undefined
      ? []
      : pickGroupTopics(listReadTopics(group), group.verdict.stuckAt?.topic ?? group.worstTopic),
  )
  // The rows are not final before the first sample, and each further reading costs a round of requests for each hour.
  const isSettled = facts !== undefined && !groupStats.isPending
  const written = useWritten(isSettled && !hasOutage ? [...topicRows, ...groupTopics] : [])
  const hasFailed = summaryQuery.isError && summary === undefined
  return (
    <Page
      title="Overview"
      readAtMs={summaryQuery.dataUpdatedAt}
      summary={<HealthVerdict facts={allFacts} isFailed={summaryQuery.isError} />}
    >
      <UnsavedSamplesBanner />
      <PageScroll>
        <div className="overview">
          {hasFailed ? (
            <QueryFailure what="Brokers, groups and topics" query={summaryQuery} />
          ) : (
            <>
              <div>
                <AttentionList
                  rows={rows}
                  hiddenCount={items.length - rows.length}
                  onShowAll={() => setShowsAll(true)}
                  written={written}
                  lagHistories={lagHistories}
                />
                <OtherGroups stats={groupStats.data} groups={groupsQuery.data?.groups} caveats={caveats} />
                {!hasOutage && <NotChecked caveats={facts?.caveats ?? []} />}
              </div>
              <TopicTable
                topics={nonInternalTopics}
                error={topicsQuery.error}
                statsByName={statsByName}
                names={topicRows}
                written={written}
                hiddenReason={explainCaveats(caveats, 'topics')}
              />
            </>
          )}
          <HistoryCharts
            lagHistories={lagHistories}
            caveats={caveats}
            topicNames={names}
            statsByName={statsByName}
          />
          {!hasFailed && <BrokerTable brokers={summary?.brokers} />}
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
  readonly fencedSinceMs: ReadonlyMap<number, number>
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
  const fencedSinceMs = new Map<number, number>()
  for (const { timeMs, what } of clusterEvents) {
    // After a gap, an event can be that of an earlier failure, or can be late.
    if (what.kind === 'gap') fencedSinceMs.clear()
    else if (what.kind === 'broker' && what.change === 'fenced') fencedSinceMs.set(what.brokerId, timeMs)
  }
  return {
    map,
    fencedSinceMs,
    outOfSyncSinceMs: map === undefined ? null : findOutOfSyncStartMs(map, clusterEvents),
  }
}
