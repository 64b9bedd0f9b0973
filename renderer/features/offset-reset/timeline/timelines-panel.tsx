/**
 * The table of the offset reset page: one row per partition. The timelines of all rows share one time axis. Only the
 * visible rows are rendered.
 */
import { useElementSize, useMergedRef } from '@mantine/hooks'
import { defaultRangeExtractor, useVirtualizer } from '@tanstack/react-virtual'
import { type RefObject, useMemo, useRef } from 'react'
import type { PartitionId } from '#broker/base'
import type { PlannedOffset } from '#contract/kafka/offsets'
import { partitionKey, type ResetDraft } from '../draft.ts'
import { getRowKey, type PartitionRow, type PlanRow } from '../plan-rows.ts'
import type { ResetHistory } from '../use-history.ts'
import { useFirstRecords } from '../use-records.ts'
import { AxisHeader } from './axis-header.tsx'
import { MarkerLabels } from './marker-labels.tsx'
import { timeAtOffset } from './partition-timeline.ts'
import { PartitionTimelineRow } from './partition-timeline-row.tsx'
import { getMarkerTimes } from './row-markers.ts'
import { type AxisRange, type TimeAxis, timeToPx } from './time-axis.ts'
import { highestRecordRate } from './timeline-drawing.tsx'
import { TopicHeaderRow } from './topic-header-row.tsx'
import { useTimelineActions } from './use-timeline-actions.ts'
import { type AxisWindow, useTimelines } from './use-timelines.ts'

const TOPIC_HEIGHT_PX = 26
const HEADER_HEIGHT_PX = 24
const OVERSCAN_ROWS = 6

export interface TimelinesPanelProps {
  readonly partitions: readonly PlannedOffset[]
  readonly rows: readonly PlanRow[]
  readonly draft: ResetDraft
  readonly axisWindow: AxisWindow
  readonly history: ResetHistory
  readonly range: AxisRange
  readonly isApplied: boolean
  readonly isDragging: boolean
  readonly rowHeightPx: number
  readonly activeKey: string | null
  readonly onRangeChange: (range: AxisRange) => void
  readonly onActivate: (key: string) => void
  readonly onCollapse: (topic: string, isCollapsed: boolean) => void
  readonly onChange: (draft: ResetDraft) => void
  /** Called with temporary reset settings while the user drags a marker, and with null when the drag ends. */
  readonly onPreview: (draft: ResetDraft | null) => void
}

export function TimelinesPanel(props: TimelinesPanelProps) {
  const { partitions, rows, axisWindow, isApplied } = props
  const scroller = useRef<HTMLDivElement>(null)
  const track = useRef<HTMLDivElement>(null)
  const { ref: sizeRef, width } = useElementSize<HTMLDivElement>()
  const { commonTimeMs } = axisWindow
  const { fromMs, toMs } = axisWindow.window
  const axis = useMemo((): TimeAxis => ({ fromMs, toMs, widthPx: width }), [fromMs, toMs, width])
  const virtualizer = useRowVirtualizer(props, scroller)
  const virtualItems = virtualizer.getVirtualItems()
  const visibleRows = virtualItems.flatMap(({ index }): PartitionRow[] => {
    const row = rows[index]
    return row?.kind === 'partition' ? [row] : []
  })
  const visibleKeys = new Set(visibleRows.map(({ plannedOffset }) => partitionKey(plannedOffset)))
  const timelines = useTimelines(partitions, { visibleKeys, axisWindow })
  const firstRecords = useFirstRecords(
    visibleRows.flatMap(({ plannedOffset: { topic, partition, newOffset } }) =>
      newOffset === null ? [] : [{ topic, partition, offset: newOffset }],
    ),
    !props.isDragging,
  )
  const maxRateByTopic = useMemo(
    () =>
      new Map(
        [...Map.groupBy(partitions, ({ topic }) => topic)].map(([topic, topicPartitions]) => [
          topic,
          highestRecordRate(topicPartitions.flatMap((id) => timelines.get(partitionKey(id)) ?? [])),
        ]),
      ),
    [partitions, timelines],
  )
  const partitionRows = useMemo(
    () => rows.flatMap((row): PartitionId[] => (row.kind === 'partition' ? [row.plannedOffset] : [])),
    [rows],
  )
  const focusTimeline = (key: string) => {
    const index = rows.findIndex((row) => row.kind === 'partition' && getRowKey(row) === key)
    virtualizer.scrollToIndex(index)
    requestAnimationFrame(() =>
      scroller.current?.querySelector<HTMLElement>(`[data-timeline="${CSS.escape(key)}"]`)?.focus(),
    )
  }
  const { timelineActions, onMarkerPointerDown, onMarkerKeyDown } = useTimelineActions({
    ...props,
    membershipChangeTimesMs: props.history.membershipChangeTimesMs,
    commonTimeMs,
    axis,
    timelines: timelines,
    track,
    partitionRows,
    focusTimeline: focusTimeline,
  })
  const committedTimesMs = visibleRows.flatMap(({ plannedOffset, isSelected }) => {
    const timeline = timelines.get(partitionKey(plannedOffset))
    return !isSelected || timeline === undefined || plannedOffset.committedOffset === null
      ? []
      : [timeAtOffset(timeline, Number(plannedOffset.committedOffset))]
  })
  // If some offsets move back and others move forward, the header cannot label the change as one time span.
  const hasMixedDirections =
    commonTimeMs !== null &&
    committedTimesMs.some((ms) => ms < commonTimeMs) &&
    committedTimesMs.some((ms) => ms > commonTimeMs)
  const commonTimePx = commonTimeMs === null ? null : timeToPx(commonTimeMs, axis)
  return (
    <>
      <AxisHeader
        axis={axis}
        axisRef={useMergedRef(track, sizeRef)}
        markerMs={commonTimeMs}
        strategy={props.draft.strategy}
        isReadOnly={isApplied}
        segments={props.history.segments}
        range={props.range}
        onRangeChange={props.onRangeChange}
        onMarkerPointerDown={onMarkerPointerDown}
        onMarkerKeyDown={onMarkerKeyDown}
      />
      <div
        ref={scroller}
        className="reset-grid"
        role="grid"
        aria-label="Partitions"
        aria-rowcount={rows.length + 1}
      >
        <div role="row" className="reset-row reset-titles">
          <span role="columnheader" aria-label="Selected" />
          <span role="columnheader" aria-label="Partition" />
          <span role="columnheader" aria-label="Records over time" className="reset-timeline-cell">
            <MarkerLabels
              axis={axis}
              earliestMs={axisWindow.earliestMs}
              commonTimeMs={commonTimeMs}
              committedMs={
                committedTimesMs.length === 0 || hasMixedDirections ? null : Math.min(...committedTimesMs)
              }
              isApplied={isApplied}
            />
          </span>
          <span role="columnheader">{isApplied ? 'Before' : 'Committed'}</span>
          <span role="columnheader">{isApplied ? 'Committed' : 'New'}</span>
          <span role="columnheader">Read again</span>
          <span role="columnheader">Skipped</span>
          <span role="columnheader" className="reset-first">
            First record read
          </span>
        </div>
        <div role="rowgroup" className="reset-rows" style={{ height: virtualizer.getTotalSize() }}>
          {virtualItems.map(({ index, key, start, size }) => {
            const row = rows[index]
            if (row === undefined) return null
            return (
              <div key={key} role="presentation" style={{ top: start, height: size }}>
                {row.kind === 'topic' ? (
                  <TopicHeaderRow
                    row={row}
                    isApplied={isApplied}
                    commonTimePx={commonTimePx}
                    onToggleCollapsed={() => props.onCollapse(row.topic, !row.isCollapsed)}
                    onSelect={(isSelected) => timelineActions.onSelect(row.partitions, isSelected)}
                  />
                ) : (
                  <PartitionRowWithMarkers
                    {...props}
                    row={row}
                    commonTimeMs={commonTimeMs}
                    axis={axis}
                    timeline={timelines.get(getRowKey(row))}
                    maxPerMinute={maxRateByTopic.get(row.plannedOffset.topic) ?? 0}
                    firstRecord={firstRecords.get(getRowKey(row))}
                    actions={timelineActions}
                  />
                )}
              </div>
            )
          })}
        </div>
      </div>
    </>
  )
}

function useRowVirtualizer(
  { rows, rowHeightPx, activeKey }: TimelinesPanelProps,
  scroller: RefObject<HTMLDivElement | null>,
) {
  const activeIndex = rows.findIndex((row) => row.kind === 'partition' && getRowKey(row) === activeKey)
  return useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => (rows[index]?.kind === 'topic' ? TOPIC_HEIGHT_PX : rowHeightPx),
    getItemKey: (index) => {
      const row = rows[index]
      return row === undefined ? index : `${row.kind} ${getRowKey(row)}`
    },
    scrollPaddingStart: HEADER_HEIGHT_PX,
    overscan: OVERSCAN_ROWS,
    // Keep rendering the active row when it scrolls out of view, so that it keeps the focus.
    rangeExtractor: (range) => {
      const indexes = defaultRangeExtractor(range)
      return activeIndex < 0 || indexes.includes(activeIndex)
        ? indexes
        : [...indexes, activeIndex].sort((a, b) => a - b)
    },
  })
}

type RowProps = Parameters<typeof PartitionTimelineRow>[0]

interface PartitionRowWithMarkersProps
  extends Pick<TimelinesPanelProps, 'draft' | 'isApplied' | 'rowHeightPx' | 'activeKey'>,
    Pick<RowProps, 'axis' | 'timeline' | 'maxPerMinute' | 'firstRecord' | 'actions'> {
  readonly row: PartitionRow
  readonly commonTimeMs: number | null
}

function PartitionRowWithMarkers(props: PartitionRowWithMarkersProps) {
  const { row, timeline, draft, commonTimeMs, isApplied, activeKey } = props
  const { plannedOffset, isSelected } = row
  const markers =
    timeline === undefined
      ? { committedMs: null, newMs: null, commonTimeMs }
      : getMarkerTimes(timeline, {
          plannedOffset,
          isSelected,
          manualOffsets: draft.moved,
          commonTimeMs,
          isApplied,
        })
  return (
    <PartitionTimelineRow
      {...markers}
      plannedOffset={plannedOffset}
      isSelected={isSelected}
      isActive={getRowKey(row) === activeKey}
      isApplied={isApplied}
      timeline={timeline}
      axis={props.axis}
      heightPx={props.rowHeightPx}
      maxPerMinute={props.maxPerMinute}
      firstRecord={props.firstRecord}
      actions={props.actions}
    />
  )
}
