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
import { keyOf, type PartitionId } from './draft.ts'
import { LaneDrawing, type LaneMarks } from './lane.tsx'
import { type Lane, offsetAt, perMinuteAt } from './lane-shape.ts'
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

export interface PartitionLaneRowProps extends LaneMarks {
  readonly planned: PlannedOffset
  readonly isSelected: boolean
  readonly isActive: boolean
  readonly isApplied: boolean
  /** Undefined while it loads. */
  readonly lane: Lane | undefined
  readonly axis: TimeAxis
  readonly heightPx: number
  readonly maxPerMinute: number
  /** Null at the end of the log; undefined while it loads. */
  readonly firstRecord: RecordPreview | null | undefined
  readonly actions: LaneActions
}

/** A partition: its lane on the left, its plan on the right. */
export const PartitionLaneRow = memo(function PartitionLaneRow(props: PartitionLaneRowProps) {
  const { planned, isSelected, isActive, isApplied, actions } = props
  const { topic, partition, committedOffset, newOffset, readAgainCount, skippedCount } = planned
  const name = keyOf(planned)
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
            if (!isApplied) actions.onSelect([planned], next)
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
            onCommit={(offset) => actions.onMove(planned, offset)}
          />
        )}
        {isChanged && isApplied && <b>{formatInteger(newOffset)}</b>}
      </span>
      <Effect count={isChanged ? readAgainCount : null} />
      <Effect count={isChanged ? skippedCount : null} isNotice />
      <FirstRecord {...props} />
    </div>
  )
})

function Effect({ count, isNotice }: { readonly count: number | null; readonly isNotice?: boolean }) {
  return (
    <span
      role="gridcell"
      className={cx('reset-number', count === 0 && 'muted', isNotice && count !== 0 && 'reset-notice')}
    >
      {count === null ? '' : formatInteger(count)}
    </span>
  )
}

function FirstRecord({ planned, isSelected, isApplied, firstRecord }: PartitionLaneRowProps) {
  const note = isSelected ? noteText(planned) : null
  const problem = isSelected ? planned.error : null
  const isShown = isSelected && planned.newOffset !== null
  return (
    <span role="gridcell" className="reset-first truncate">
      {isShown && firstRecord === null && 'Next record written'}
      {isShown && firstRecord !== null && firstRecord !== undefined && (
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

/** The lane, which is also a slider for the keyboard. */
function LaneSlider(props: PartitionLaneRowProps) {
  const { planned, lane, axis, isActive, isSelected, newMs, actions } = props
  const { startOffset, endOffset, newOffset, committedOffset } = planned
  const [hoverPx, setHoverPx] = useState<number | null>(null)
  const value = newOffset ?? Number(committedOffset ?? 0)
  const text = isSelected && newOffset !== null ? `New offset ${newOffset}` : 'Not changed'
  return (
    <div
      className="reset-lane"
      role="slider"
      tabIndex={isActive ? 0 : -1}
      data-lane={keyOf(planned)}
      aria-label={`Offset of ${keyOf(planned)}`}
      aria-valuemin={startOffset ?? 0}
      aria-valuemax={Math.max(endOffset ?? 0, value)}
      aria-valuenow={value}
      aria-valuetext={text}
      onKeyDown={(event) => actions.onLaneKey(planned, event)}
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
          flagMs={props.flagMs}
          isApplied={props.isApplied}
          onGrab={(event) => actions.onGrab(planned, event)}
        />
      )}
      {hoverPx !== null && lane !== undefined && lane.startMs !== null && (
        <LaneReadout lane={lane} axis={axis} atPx={hoverPx} />
      )}
    </div>
  )
}

/** Time, offset and records at the pointer. */
function LaneReadout({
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
  const isNearEnd = leftPx > axis.widthPx / 2
  return (
    <span
      className={cx('lane-readout', isNearEnd && 'lane-readout--left')}
      style={{ left: leftPx }}
      aria-hidden="true"
    >
      {formatTimeOfDay(timeMs, timeZone).slice(0, 8)} · offset {formatInteger(offsetAt(lane, timeMs))} ·{' '}
      {plural(perMinuteAt(lane, timeMs), 'record')}/min
    </span>
  )
}
