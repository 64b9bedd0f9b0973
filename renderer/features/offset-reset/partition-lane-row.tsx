import { TriangleAlert } from 'lucide-react'
import { type KeyboardEvent, memo, type PointerEvent, useState } from 'react'
import type { RecordPreview } from '#contract/messages'
import type { PlannedOffset } from '#contract/offsets'
import { useSettings } from '../../domain/settings-context.tsx'
import { OffsetText, Timestamp } from '../../domain/values.tsx'
import { cx } from '../../lib/cx.ts'
import { formatInteger, plural } from '../../lib/format-number.ts'
import { formatTimeOfDay } from '../../lib/format-time.ts'
import { RowCheckbox } from '../../ui/data-table/row-checkbox.tsx'
import { type PartitionId, partitionKey } from './draft.ts'
import { LaneDrawing, type LaneMarkers } from './lane.tsx'
import { type Lane, offsetAt, recordsPerMinuteAt } from './lane-shape.ts'
import { OffsetInput } from './offset-input.tsx'
import { noteText } from './plan-text.ts'
import { positionOf, type TimeAxis, timeAt } from './time-axis.ts'

export interface LaneActions {
  readonly onActivate: (id: PartitionId) => void
  readonly onSelect: (ids: readonly PartitionId[], isSelected: boolean) => void
  readonly onMove: (id: PartitionId, offset: number | null) => void
  readonly onGrab: (id: PartitionId, event: PointerEvent) => void
  readonly onLaneKey: (id: PartitionId, event: KeyboardEvent) => void
}

export interface PartitionLaneRowProps extends LaneMarkers {
  readonly plannedOffset: PlannedOffset
  readonly isSelected: boolean
  readonly isActive: boolean
  readonly isApplied: boolean
  /** The timeline data of the partition. Undefined while it loads. */
  readonly lane: Lane | undefined
  readonly axis: TimeAxis
  readonly heightPx: number
  readonly maxPerMinute: number
  /** The record at the new offset. Null if the offset is the log end, and undefined while loading. */
  readonly firstRecord: RecordPreview | null | undefined
  readonly actions: LaneActions
}

/** The table row for one partition: its timeline on the left, and its committed and new offsets on the right. */
export const PartitionLaneRow = memo(function PartitionLaneRow(props: PartitionLaneRowProps) {
  const { plannedOffset, isSelected, isActive, isApplied, actions } = props
  const { topic, partition, committedOffset, newOffset, readAgainCount, skippedCount } = plannedOffset
  const name = partitionKey(plannedOffset)
  const isChanged = isSelected && newOffset !== null
  return (
    <div
      role="row"
      aria-selected={isActive}
      className={cx('reset-row', 'reset-partition', isActive && 'reset-row--active', !isSelected && 'muted')}
      onPointerDown={() => actions.onActivate({ topic, partition })}
    >
      <span role="gridcell">
        <RowCheckbox
          label={`Change ${name}`}
          isChecked={isSelected}
          tabIndex={-1}
          onChange={(next) => {
            if (!isApplied) actions.onSelect([plannedOffset], next)
          }}
        />
      </span>
      <span role="gridcell" className="mono">
        {partition}
      </span>
      <span role="gridcell" className="reset-lane-cell">
        <LaneSlider {...props} />
      </span>
      <span role="gridcell" className="reset-number reset-committed">
        {committedOffset === null ? (
          <span className="reset-none">No commit yet</span>
        ) : (
          <OffsetText value={committedOffset} />
        )}
      </span>
      <span role="gridcell" className="reset-number">
        {isSelected && !isApplied && (
          <OffsetInput
            label={`New offset of ${name}`}
            value={newOffset}
            tabIndex={isActive ? 0 : -1}
            onCommit={(offset) => actions.onMove(plannedOffset, offset)}
          />
        )}
        {isChanged && isApplied && <b>{formatInteger(newOffset)}</b>}
      </span>
      <RecordCountCell count={isChanged ? readAgainCount : null} />
      <RecordCountCell count={isChanged ? skippedCount : null} isNotice />
      <FirstRecord {...props} />
    </div>
  )
})

function RecordCountCell({
  count,
  isNotice,
}: {
  readonly count: number | null
  readonly isNotice?: boolean
}) {
  return (
    <span
      role="gridcell"
      className={cx('reset-number', count === 0 && 'muted', isNotice && count !== 0 && 'reset-notice')}
    >
      {count === null ? '' : formatInteger(count)}
    </span>
  )
}

function FirstRecord({ plannedOffset, isSelected, isApplied, firstRecord }: PartitionLaneRowProps) {
  const note = isSelected ? noteText(plannedOffset) : null
  const problem = isSelected ? plannedOffset.error : null
  const showsFirstRecord = isSelected && plannedOffset.newOffset !== null
  return (
    <span role="gridcell" className="reset-first truncate">
      {showsFirstRecord && firstRecord === null && 'Next record written'}
      {showsFirstRecord && firstRecord !== null && firstRecord !== undefined && (
        <>
          <Timestamp ms={firstRecord.timestampMs} form="short" />
          <span className="mono truncate">{firstRecord.key.text}</span>
        </>
      )}
      {(note !== null || problem !== null) && (
        <span className="reset-notice truncate" title={problem ?? undefined}>
          <TriangleAlert size={11} aria-hidden="true" /> {problem ?? note}
          {problem !== null && isApplied && ' (not changed)'}
        </span>
      )}
    </span>
  )
}

/** The partition's timeline. It also acts as a slider, so that the user can move the offset with the keyboard. */
function LaneSlider(props: PartitionLaneRowProps) {
  const { plannedOffset, lane, axis, isActive, isSelected, newMs, actions } = props
  const { startOffset, endOffset, newOffset, committedOffset } = plannedOffset
  const [hoverPx, setHoverPx] = useState<number | null>(null)
  const value = newOffset ?? Number(committedOffset ?? 0)
  const text = isSelected && newOffset !== null ? `New offset ${newOffset}` : 'Not changed'
  return (
    <div
      className="reset-lane"
      role="slider"
      tabIndex={isActive ? 0 : -1}
      data-lane={partitionKey(plannedOffset)}
      aria-label={`Offset of ${partitionKey(plannedOffset)}`}
      aria-valuemin={startOffset ?? 0}
      aria-valuemax={Math.max(endOffset ?? 0, value)}
      aria-valuenow={value}
      aria-valuetext={text}
      onKeyDown={(event) => actions.onLaneKey(plannedOffset, event)}
      onPointerMove={(event) => setHoverPx(event.clientX - event.currentTarget.getBoundingClientRect().left)}
      onPointerLeave={() => setHoverPx(null)}
    >
      {lane !== undefined && lane.startMs === null && (
        <span className="reset-none">
          {lane.endOffset > lane.startOffset ? 'No timestamps' : 'No records'}
        </span>
      )}
      {lane !== undefined && lane.startMs !== null && axis.widthPx > 0 && (
        <LaneDrawing
          lane={lane}
          axis={axis}
          heightPx={props.heightPx}
          maxPerMinute={props.maxPerMinute}
          committedMs={props.committedMs}
          newMs={newMs}
          commonTimeMs={props.commonTimeMs}
          isApplied={props.isApplied}
          onGrab={(event) => actions.onGrab(plannedOffset, event)}
        />
      )}
      {hoverPx !== null && lane !== undefined && lane.startMs !== null && (
        <LaneTooltip lane={lane} axis={axis} atPx={hoverPx} />
      )}
    </div>
  )
}

/** A tooltip that shows the time, offset and record rate at the mouse position. */
function LaneTooltip({
  lane,
  axis,
  atPx,
}: {
  readonly lane: Lane
  readonly axis: TimeAxis
  readonly atPx: number
}) {
  const { timeZone } = useSettings().settings
  const timeMs = timeAt(atPx, axis)
  const leftPx = positionOf(timeMs, axis)
  const isInRightHalf = leftPx > axis.widthPx / 2
  return (
    <span
      className={cx('lane-readout', isInRightHalf && 'lane-readout--left')}
      style={{ left: leftPx }}
      aria-hidden="true"
    >
      {formatTimeOfDay(timeMs, timeZone).slice(0, 8)} · offset {formatInteger(offsetAt(lane, timeMs))} ·{' '}
      {plural(recordsPerMinuteAt(lane, timeMs), 'record')}/min
    </span>
  )
}
