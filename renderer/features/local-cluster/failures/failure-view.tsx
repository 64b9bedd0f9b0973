import { useMemo, useState } from 'react'
import { formatDuration, plural } from '#broker/data'
import type { LocalNode } from '#contract/kafka/local-cluster'
import type { ClusterMap } from '#contract/types/cluster-map'
import { nodeName } from '../../../domain/local-cluster/node-name.ts'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { useNow } from '../../../ui/use-now.ts'
import { describeFaultTolerance, type FaultToleranceSummary } from '../fault-tolerance.ts'
import { delayedRecordsText } from '../traffic-text.ts'
import { useMinInSyncReplicas } from '../use-min-in-sync-replicas.ts'
import { useTraffic } from '../use-traffic.ts'
import { type Failure, failureSentence, findAwaitedBrokerIds, findNewLeaderIds } from './failure.ts'
import { axisDurationAfterFailureMs, FailureChart } from './failure-chart.tsx'
import { BrokerText, FailureTimeline } from './failure-timeline.tsx'
import { buildTimeline, type TextWithBrokers } from './timeline.ts'

/** The chart refreshes at this interval while partitions have no leader. */
const TICK_MS = 250

/** Maximum number of timeline entries. The "All events" tab has no such limit. */
const MAX_TIMELINE_ENTRIES = 50

export interface FailureViewProps {
  readonly failure: Failure | null
  readonly map: ClusterMap | undefined
  readonly nodes: readonly LocalNode[]
}

/**
 * Explains the latest broker failure with a one-sentence summary, a chart of the affected partitions, and a timeline.
 */
export function FailureView({ failure, map, nodes }: FailureViewProps) {
  const [highlightedId, setHighlightedId] = useState<number | null>(null)
  const now = useNow(TICK_MS, (failure?.leaderlessCount ?? 0) > 0)
  const traffic = useTraffic(failure, failure === null ? 0 : axisDurationAfterFailureMs(failure, now))
  const minInSyncReplicas = useMinInSyncReplicas(map)
  const faultTolerance = useMemo(
    () =>
      map === undefined || map.topics.length === 0 ? null : describeFaultTolerance(map, minInSyncReplicas),
    [map, minInSyncReplicas],
  )
  const timeline = useMemo(() => {
    const nameOf = (id: number) =>
      nodeName({ id, role: nodes.find((node) => node.id === id)?.role ?? 'broker' })
    return buildTimeline(failure?.events ?? [], nameOf).slice(0, MAX_TIMELINE_ENTRIES)
  }, [failure, nodes])
  if (failure === null) return <NoFailure currentState={faultTolerance} />
  return (
    <div className="failure" tabIndex={0} role="group" aria-label="Latest failure">
      <h2>{failureSentence(failure)}</h2>
      <p className="secondary">
        {delayedRecordsText(traffic?.demo ?? null)} <BrokerText text={leadersText(failure, map)} />
      </p>
      {failure.lanes.length > 0 && (
        <FailureChart
          failure={failure}
          timeline={timeline}
          highlightedId={highlightedId}
          onHighlight={setHighlightedId}
          nowMs={now}
          traffic={traffic}
        />
      )}
      <FailureTimeline
        timeline={timeline}
        failureTimeMs={failure.cause.timeMs}
        highlightedId={highlightedId}
        onHighlight={setHighlightedId}
        currentState={faultTolerance}
      />
    </div>
  )
}

function NoFailure({
  currentState: faultTolerance,
}: {
  readonly currentState: FaultToleranceSummary | null
}) {
  return (
    <EmptyState title="No failure recorded">
      Use the menu of a broker to kill or freeze it. This page then shows which partitions lost their leader,
      and for how long.
      {faultTolerance !== null && ` ${faultTolerance.title}. ${faultTolerance.text}.`}
    </EmptyState>
  )
}

/** Returns text such as `New leaders: 1 and 2. 47 other partitions kept their leader.` */
function leadersText(failure: Failure, clusterMap: ClusterMap | undefined): TextWithBrokers {
  const { lanes, leaderlessCount, longestLeaderlessMs, events } = failure
  if (failure.isCounting && leaderlessCount === 0) return []
  if (lanes.length === 0) {
    const movedCount = events.filter(({ what }) => what.kind === 'leader').length
    return [movedCount === 0 ? '' : `${plural(movedCount, 'partition')} moved to another leader.`]
  }
  const awaitedIds = leaderlessCount > 0 && clusterMap ? findAwaitedBrokerIds(clusterMap) : []
  if (awaitedIds.length > 0)
    return [
      'The controller waits for ',
      ...listBrokers(awaitedIds),
      ', because the running replicas may lack records.',
    ]
  if (leaderlessCount > 0 && leaderlessCount < lanes.length)
    return [`The other partitions had no leader for up to ${formatDuration(longestLeaderlessMs)}.`]
  if (leaderlessCount > 0)
    return ['Reads from and writes to these partitions are blocked until the controller elects new leaders.']
  const partitionCount = clusterMap?.topics.reduce((sum, { partitions }) => sum + partitions.length, 0) ?? 0
  const unaffectedCount = partitionCount - lanes.length
  const newLeaderIds = findNewLeaderIds(failure)
  const otherPartitionsText =
    unaffectedCount > 0
      ? ` ${plural(unaffectedCount, 'other partition')} kept ${unaffectedCount === 1 ? 'its' : 'their'} leader.`
      : ''
  if (newLeaderIds.length === 0) return [`No other broker has taken over.${otherPartitionsText}`]
  return [
    newLeaderIds.length === 1 ? 'New leader: ' : 'New leaders: ',
    ...listBrokers(newLeaderIds),
    `.${otherPartitionsText}`,
  ]
}

function listBrokers(ids: readonly number[]): TextWithBrokers {
  return ids.flatMap((id, index) => [index === 0 ? '' : index === ids.length - 1 ? ' and ' : ', ', id])
}
