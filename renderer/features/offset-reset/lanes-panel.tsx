/**
 * The table of the offset reset page: one row (lane) per partition, all on one time axis. Only the visible rows are
 * rendered.
 */
import { useElementSize, useMergedRef } from '@mantine/hooks'
import { defaultRangeExtractor, useVirtualizer } from '@tanstack/react-virtual'
import { type RefObject, useMemo, useRef } from 'react'
import type { PlannedOffset } from '#contract/offsets'
import { AxisHeader } from './axis-header.tsx'
import { type PartitionId, partitionKey, type ResetDraft } from './draft.ts'
import { maxRateOf } from './lane.tsx'
import { timeAtOffset } from './lane-shape.ts'
import { MarkerLabels } from './marker-labels.tsx'
import { PartitionLaneRow } from './partition-lane-row.tsx'
import { type PartitionRow, type PlanRow, rowKeyOf } from './plan-rows.ts'
import { markersOf } from './row-markers.ts'
import { type AxisRange, positionOf, type TimeAxis } from './time-axis.ts'
import { TopicLaneRow } from './topic-lane-row.tsx'
import type { ResetHistory } from './use-history.ts'
import { useLaneActions } from './use-lane-actions.ts'
import { type AxisWindow, useLanes } from './use-lanes.ts'
import { useFirstRecords } from './use-records.ts'

const TOPIC_HEIGHT_PX = 26
const HEADER_HEIGHT_PX = 24
const OVERSCAN_ROWS = 6

export interface LanesPanelProps {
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
  readonly onFold: (topic: string, isFolded: boolean) => void
  readonly onChange: (draft: ResetDraft) => void
  /** Called with temporary reset settings while the user drags a marker, and with null when the drag ends. */
  readonly onPreview: (draft: ResetDraft | null) => void
}

export function LanesPanel(props: LanesPanelProps) {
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
  const visible = new Set(visibleRows.map(({ plannedOffset }) => partitionKey(plannedOffset)))
  const lanes = useLanes(partitions, { visible, axisWindow })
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
          maxRateOf(topicPartitions.flatMap((id) => lanes.get(partitionKey(id)) ?? [])),
        ]),
      ),
    [partitions, lanes],
  )
  const partitionRows = useMemo(
    () => rows.flatMap((row): PartitionId[] => (row.kind === 'partition' ? [row.plannedOffset] : [])),
    [rows],
  )
  const focusLane = (key: string) => {
    const index = rows.findIndex((row) => row.kind === 'partition' && rowKeyOf(row) === key)
    virtualizer.scrollToIndex(index)
    requestAnimationFrame(() =>
      scroller.current?.querySelector<HTMLElement>(`[data-lane="${CSS.escape(key)}"]`)?.focus(),
    )
  }
  const { laneActions, onMarkerPointerDown, onMarkerKeyDown } = useLaneActions({
    ...props,
    changesMs: props.history.membershipChangeTimesMs,
    commonTimeMs,
    axis,
    lanes,
    track,
    partitionRows,
    focusLane,
  })
  const committedTimesMs = visibleRows.flatMap(({ plannedOffset, isSelected }) => {
    const lane = lanes.get(partitionKey(plannedOffset))
    return !isSelected || lane === undefined || plannedOffset.committedOffset === null
      ? []
      : [timeAtOffset(lane, Number(plannedOffset.committedOffset))]
  })
  // If some offsets move back and others move forward, the header cannot label the change as one time span.
  const hasMixedDirections =
    commonTimeMs !== null &&
    committedTimesMs.some((ms) => ms < commonTimeMs) &&
    committedTimesMs.some((ms) => ms > commonTimeMs)
  const commonTimePx = commonTimeMs === null ? null : positionOf(commonTimeMs, axis)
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
          <span role="columnheader" aria-label="Records over time" className="reset-lane-cell">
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
                  <TopicLaneRow
                    row={row}
                    isApplied={isApplied}
                    commonTimePx={commonTimePx}
                    onFold={() => props.onFold(row.topic, !row.isFolded)}
                    onSelect={(isSelected) => laneActions.onSelect(row.partitions, isSelected)}
                  />
                ) : (
                  <LaneRow
                    {...props}
                    row={row}
                    commonTimeMs={commonTimeMs}
                    axis={axis}
                    lane={lanes.get(rowKeyOf(row))}
                    maxPerMinute={maxRateByTopic.get(row.plannedOffset.topic) ?? 0}
                    firstRecord={firstRecords.get(rowKeyOf(row))}
                    actions={laneActions}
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
  { rows, rowHeightPx, activeKey }: LanesPanelProps,
  scroller: RefObject<HTMLDivElement | null>,
) {
  const activeIndex = rows.findIndex((row) => row.kind === 'partition' && rowKeyOf(row) === activeKey)
  return useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => (rows[index]?.kind === 'topic' ? TOPIC_HEIGHT_PX : rowHeightPx),
    getItemKey: (index) => {
      const row = rows[index]
      return row === undefined ? index : `${row.kind} ${rowKeyOf(row)}`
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

type RowProps = Parameters<typeof PartitionLaneRow>[0]

interface LaneRowProps
  extends Pick<LanesPanelProps, 'draft' | 'isApplied' | 'rowHeightPx' | 'activeKey'>,
    Pick<RowProps, 'axis' | 'lane' | 'maxPerMinute' | 'firstRecord' | 'actions'> {
  readonly row: PartitionRow
  readonly commonTimeMs: number | null
}

function LaneRow(props: LaneRowProps) {
  const { row, lane, draft, commonTimeMs, isApplied, activeKey } = props
  const { plannedOffset, isSelected } = row
  const markers =
    lane === undefined
      ? { committedMs: null, newMs: null, commonTimeMs }
      : markersOf(lane, { planned: plannedOffset, isSelected, moved: draft.moved, commonTimeMs, isApplied })
  return (
    <PartitionLaneRow
      {...markers}
      plannedOffset={plannedOffset}
      isSelected={isSelected}
      isActive={rowKeyOf(row) === activeKey}
      isApplied={isApplied}
      lane={lane}
      axis={props.axis}
      heightPx={props.rowHeightPx}
      maxPerMinute={props.maxPerMinute}
      firstRecord={props.firstRecord}
      actions={props.actions}
    />
  )
}
