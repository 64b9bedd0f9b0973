/** All partitions on one time axis. Only the visible rows are rendered. */
import { useElementSize, useMergedRef } from '@mantine/hooks'
import { defaultRangeExtractor, useVirtualizer } from '@tanstack/react-virtual'
import { type RefObject, useMemo, useRef } from 'react'
import type { PlannedOffset } from '#contract/offsets'
import { AxisHeader } from './axis-header.tsx'
import { AxisNames } from './axis-names.tsx'
import { keyOf, type PartitionId, type ResetDraft } from './draft.ts'
import { maxRateOf } from './lane.tsx'
import { timeAtOffset } from './lane-shape.ts'
import { PartitionLaneRow } from './partition-lane-row.tsx'
import { type PartitionRow, type PlanRow, rowKeyOf } from './plan-rows.ts'
import { marksOf } from './row-marks.ts'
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
  /** Previews a draft while the user drags a marker. Null ends the drag. */
  readonly onPreview: (draft: ResetDraft | null) => void
}

export function LanesPanel(props: LanesPanelProps) {
  const { partitions, rows, axisWindow, isApplied } = props
  const scroller = useRef<HTMLDivElement>(null)
  const track = useRef<HTMLDivElement>(null)
  const { ref: sizeRef, width } = useElementSize<HTMLDivElement>()
  const { flagMs } = axisWindow
  const { fromMs, toMs } = axisWindow.window
  const axis = useMemo((): TimeAxis => ({ fromMs, toMs, widthPx: width }), [fromMs, toMs, width])
  const virtualizer = useRowVirtualizer(props, scroller)
  const items = virtualizer.getVirtualItems()
  const visibleRows = items.flatMap(({ index }): PartitionRow[] => {
    const row = rows[index]
    return row?.kind === 'partition' ? [row] : []
  })
  const visible = new Set(visibleRows.map(({ planned }) => keyOf(planned)))
  const lanes = useLanes(partitions, { visible, axisWindow })
  const firstRecords = useFirstRecords(
    visibleRows.flatMap(({ planned: { topic, partition, newOffset } }) =>
      newOffset === null ? [] : [{ topic, partition, offset: newOffset }],
    ),
    !props.isDragging,
  )
  const maxRates = useMemo(
    () =>
      new Map(
        [...Map.groupBy(partitions, ({ topic }) => topic)].map(([topic, ofTopic]) => [
          topic,
          maxRateOf(ofTopic.flatMap((id) => lanes.get(keyOf(id)) ?? [])),
        ]),
      ),
    [partitions, lanes],
  )
  const partitionRows = useMemo(
    () => rows.flatMap((row): PartitionId[] => (row.kind === 'partition' ? [row.planned] : [])),
    [rows],
  )
  const focusLane = (key: string) => {
    const index = rows.findIndex((row) => row.kind === 'partition' && rowKeyOf(row) === key)
    virtualizer.scrollToIndex(index)
    requestAnimationFrame(() =>
      scroller.current?.querySelector<HTMLElement>(`[data-lane="${CSS.escape(key)}"]`)?.focus(),
    )
  }
  const { laneActions, onGrabFlag, onFlagKey } = useLaneActions({
    ...props,
    changesMs: props.history.changesMs,
    flagMs,
    axis,
    lanes,
    track,
    partitionRows,
    focusLane,
  })
  const committedTimesMs = visibleRows.flatMap(({ planned, isSelected }) => {
    const lane = lanes.get(keyOf(planned))
    return !isSelected || lane === undefined || planned.committedOffset === null
      ? []
      : [timeAtOffset(lane, Number(planned.committedOffset))]
  })
  // If some partitions move back and others forward, no single span describes the change.
  const isMixed =
    flagMs !== null &&
    committedTimesMs.some((ms) => ms < flagMs) &&
    committedTimesMs.some((ms) => ms > flagMs)
  const flagPx = flagMs === null ? null : positionOf(flagMs, axis)
  return (
    <>
      <AxisHeader
        axis={axis}
        axisRef={useMergedRef(track, sizeRef)}
        flagMs={flagMs}
        strategy={props.draft.strategy}
        isReadOnly={isApplied}
        segments={props.history.segments}
        range={props.range}
        onRangeChange={props.onRangeChange}
        onGrabFlag={onGrabFlag}
        onFlagKey={onFlagKey}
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
            <AxisNames
              axis={axis}
              earliestMs={axisWindow.earliestMs}
              flagMs={flagMs}
              committedMs={committedTimesMs.length === 0 || isMixed ? null : Math.min(...committedTimesMs)}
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
          {items.map(({ index, key, start, size }) => {
            const row = rows[index]
            if (row === undefined) return null
            return (
              <div key={key} role="presentation" style={{ top: start, height: size }}>
                {row.kind === 'topic' ? (
                  <TopicLaneRow
                    row={row}
                    isApplied={isApplied}
                    flagPx={flagPx}
                    onFold={() => props.onFold(row.topic, !row.isFolded)}
                    onSelect={(isSelected) => laneActions.onSelect(row.partitions, isSelected)}
                  />
                ) : (
                  <LaneRow
                    {...props}
                    row={row}
                    flagMs={flagMs}
                    axis={axis}
                    lane={lanes.get(rowKeyOf(row))}
                    maxPerMinute={maxRates.get(row.planned.topic) ?? 0}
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
  readonly flagMs: number | null
}

function LaneRow(props: LaneRowProps) {
  const { row, lane, draft, flagMs, isApplied, activeKey } = props
  const { planned, isSelected } = row
  const marks =
    lane === undefined
      ? { committedMs: null, newMs: null, flagMs }
      : marksOf(lane, { planned, isSelected, moved: draft.moved, flagMs, isApplied })
  return (
    <PartitionLaneRow
      {...marks}
      planned={planned}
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
