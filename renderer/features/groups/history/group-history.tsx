import { useMemo } from 'react'
import type { PartitionId } from '#broker/base'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { nowMs } from '../../../lib/now.ts'
import { Button } from '../../../ui/button.tsx'
import { Segmented, type SegmentedOption } from '../../../ui/fields/segmented.tsx'
import { HistoryChart } from './history-chart.tsx'
import { sampledRange } from './history-lines.ts'
import { PastProblemLink } from './past-problem-link.tsx'
import type { HistoryRange, useGroupHistory } from './use-group-history.ts'
import type { PointInTimeMenu } from './use-point-in-time-menu.tsx'

export interface GroupHistoryProps {
  readonly view: ReturnType<typeof useGroupHistory>
  /** The partition whose history is shown, or null for the whole group. */
  readonly partition: PartitionId | null
  readonly onShowAll: () => void
  readonly menu: PointInTimeMenu
}

const RANGES: readonly SegmentedOption<HistoryRange>[] = [
  { value: '1h', label: '1 h' },
  { value: '6h', label: '6 h' },
  { value: '24h', label: '24 h' },
  { value: '7d', label: '7 d' },
]

const LOADING_SPAN_MS = 3_600_000

/** Shows the lag history of a group as a chart, with a selector for the time range. */
export function GroupHistory({ view, partition, onShowAll, menu }: GroupHistoryProps) {
  const { history, error, range, setRange, segments, membershipChangeTimesMs } = view
  const visibleData = useMemo(() => {
    const now = nowMs()
    if (history === undefined)
      return { points: undefined, range: { fromMs: now - LOADING_SPAN_MS, toMs: now } }
    const rangeWithSamples = sampledRange(history.points, history.range)
    return {
      points: history.points.filter(({ timeMs }) => timeMs >= rangeWithSamples.fromMs),
      range: rangeWithSamples,
    }
  }, [history])
  return (
    <HistoryChart
      partitionName={partition === null ? null : `${partition.topic} ${partition.partition}`}
      points={visibleData.points}
      range={visibleData.range}
      segments={segments}
      membershipChangeTimesMs={membershipChangeTimesMs}
      menu={menu}
      hasPast={history?.pastProblem === undefined}
      message={chartMessage(view, error)}
      controls={
        <>
          {history?.pastProblem !== undefined && <PastProblemLink problem={history.pastProblem} />}
          {partition !== null && (
            <Button isSmall variant="quiet" onClick={onShowAll}>
              Show all partitions
            </Button>
          )}
          <Segmented label="Time range" value={range} options={RANGES} onChange={setRange} />
        </>
      }
    />
  )
}

function chartMessage({ history }: GroupHistoryProps['view'], error: Error | null): string | null {
  if (history === undefined)
    return error === null ? '' : `The history is not available. ${errorMessage(error)}`
  const hasSamples = history.points.some(
    ({ lagRecords, readPerSecond }) => (lagRecords ?? readPerSecond) !== null,
  )
  return hasSamples
    ? null
    : 'No lag is known for this period: the group had no offset commits, or Loupe was not monitoring it.'
}
