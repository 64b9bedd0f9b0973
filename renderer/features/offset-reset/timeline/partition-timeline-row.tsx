import { TriangleAlert } from 'lucide-react'
import { type KeyboardEvent, memo, type PointerEvent, useState } from 'react'
import type { PartitionId } from '#broker/base'
import { formatInteger, plural } from '#broker/data'
import { type Figure, isZero } from '#contract/figure'
import type { RecordPreview } from '#contract/kafka/messages'
import type { PlannedOffset } from '#contract/kafka/offsets'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { NO_HIGHLIGHT } from '../../../domain/records/highlight.ts'
import { PreviewText } from '../../../domain/records/table/preview-text.tsx'
import { readTopicFormats } from '../../../domain/records/topic-formats.ts'
import { FigureValue } from '../../../domain/values/figure-value.tsx'
import { OffsetText, Timestamp } from '../../../domain/values/values.tsx'
import { cx } from '../../../lib/cx.ts'
import { formatTimeOfDay } from '../../../lib/format-time.ts'
import { RowCheckbox } from '../../../ui/data-table/row-checkbox.tsx'
import { partitionKey } from '../draft.ts'
import { OffsetInput } from '../offset-input.tsx'
import { noteText } from '../plan-text.ts'
import { describeBlank, offsetAt, type PartitionTimeline, recordsPerMinuteAt } from './partition-timeline.ts'
import { pxToTime, type TimeAxis, timeToPx } from './time-axis.ts'
import { TimelineDrawing, type TimelineMarkers } from './timeline-drawing.tsx'

export interface TimelineActions {
  readonly onActivate: (id: PartitionId) => void
  readonly onSelect: (ids: readonly PartitionId[], isSelected: boolean) => void
  readonly onMove: (id: PartitionId, offset: number | null) => void
  readonly onDragStart: (id: PartitionId, event: PointerEvent) => void
  readonly onTimelineKeyDown: (id: PartitionId, event: KeyboardEvent) => void
}

export interface PartitionTimelineRowProps extends TimelineMarkers {
  readonly plannedOffset: PlannedOffset
  readonly isSelected: boolean
  readonly isActive: boolean
  readonly isApplied: boolean
  /** The timeline data of the partition. Undefined while it loads. */
  readonly timeline: PartitionTimeline | undefined
  readonly axis: TimeAxis
  readonly heightPx: number
  readonly maxPerMinute: number
  /** The record at the new offset. Null if the offset is the log end, and undefined while loading. */
  readonly firstRecord: RecordPreview | null | undefined
  readonly actions: TimelineActions
}

/** The table row for one partition: its timeline on the left, and its committed and new offsets on the right. */
export const PartitionTimelineRow = memo(function PartitionTimelineRow(props: PartitionTimelineRowProps) {
  const { plannedOffset, isSelected, isActive, isApplied, actions } = props
  const { topic, partition, committedOffset, newOffset, readAgain, skipped } = plannedOffset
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
      <span role="gridcell" className="reset-timeline-cell">
        <TimelineSlider {...props} />
      </span>
      <span role="gridcell" className="reset-number reset-committed">
        {committedOffset === null ? (
          <span className="reset-none">No commit</span>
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
            onApply={(offset) => actions.onMove(plannedOffset, offset)}
          />
        )}
        {isChanged && isApplied && <b>{formatInteger(newOffset)}</b>}
      </span>
      <RecordCountCell count={isChanged ? readAgain : null} />
      <RecordCountCell count={isChanged ? skipped : null} warnIfNonZero />
      <FirstRecord {...props} />
    </div>
  )
})

function RecordCountCell({
  count,
  warnIfNonZero,
}: {
  readonly count: Figure | null
  readonly warnIfNonZero?: boolean
}) {
  return (
    <span
      role="gridcell"
      className={cx(
        'reset-number',
        isZero(count) && 'muted',
        warnIfNonZero && !isZero(count) && 'reset-notice',
      )}
    >
      {count !== null && <FigureValue figure={count} />}
    </span>
  )
}

function FirstRecord({ plannedOffset, isSelected, isApplied, firstRecord }: PartitionTimelineRowProps) {
  const note = isSelected ? noteText(plannedOffset) : null
  const problem = isSelected ? plannedOffset.error : null
  const showsFirstRecord = isSelected && plannedOffset.newOffset !== null
  return (
    <span role="gridcell" className="reset-first truncate">
      {showsFirstRecord && firstRecord === null && 'Next new record'}
      {showsFirstRecord && firstRecord !== null && firstRecord !== undefined && (
        <>
          <Timestamp ms={firstRecord.timestampMs} form="short" />
          <FirstKey topic={plannedOffset.topic} payload={firstRecord.key} />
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

function FirstKey({ topic, payload }: { readonly topic: string; readonly payload: RecordPreview['key'] }) {
  const formats = readTopicFormats(useConnectionId(), topic)
  return (
    payload.kind !== 'null' && <PreviewText {...{ payload, formats }} part="key" highlight={NO_HIGHLIGHT} />
  )
}

/** The partition's timeline. It also acts as a slider, so that the user can move the offset with the keyboard. */
function TimelineSlider(props: PartitionTimelineRowProps) {
  const { plannedOffset, timeline, axis, isActive, isSelected, newMs, actions } = props
  const { startOffset, endOffset, newOffset, committedOffset } = plannedOffset
  const [hoverPx, setHoverPx] = useState<number | null>(null)
  const value = newOffset ?? Number(committedOffset ?? 0)
  const text = isSelected && newOffset !== null ? `New offset ${newOffset}` : 'Not changed'
  return (
    <div
      className="reset-timeline"
      role="slider"
      tabIndex={isActive ? 0 : -1}
      data-timeline={partitionKey(plannedOffset)}
      aria-label={`Offset of ${partitionKey(plannedOffset)}`}
      aria-valuemin={startOffset ?? 0}
      aria-valuemax={Math.max(endOffset ?? 0, value)}
      aria-valuenow={value}
      aria-valuetext={text}
      onKeyDown={(event) => actions.onTimelineKeyDown(plannedOffset, event)}
      onPointerMove={(event) => setHoverPx(event.clientX - event.currentTarget.getBoundingClientRect().left)}
      onPointerLeave={() => setHoverPx(null)}
    >
      {timeline !== undefined && timeline.startMs === null && (
        <span className="reset-none">{describeBlank(timeline)}</span>
      )}
      {timeline !== undefined && timeline.startMs !== null && axis.widthPx > 0 && (
        <TimelineDrawing
          timeline={timeline}
          axis={axis}
          heightPx={props.heightPx}
          maxPerMinute={props.maxPerMinute}
          committedMs={props.committedMs}
          newMs={newMs}
          commonTimeMs={props.commonTimeMs}
          isApplied={props.isApplied}
          onDragStart={(event) => actions.onDragStart(plannedOffset, event)}
        />
      )}
      {hoverPx !== null && timeline !== undefined && timeline.startMs !== null && (
        <TimelineTooltip timeline={timeline} axis={axis} atPx={hoverPx} />
      )}
    </div>
  )
}

/** A tooltip that shows the time, offset and record rate at the mouse position. */
function TimelineTooltip({
  timeline,
  axis,
  atPx,
}: {
  readonly timeline: PartitionTimeline
  readonly axis: TimeAxis
  readonly atPx: number
}) {
  const { timeZone } = useSettings().settings
  const timeMs = pxToTime(atPx, axis)
  const leftPx = timeToPx(timeMs, axis)
  const isInRightHalf = leftPx > axis.widthPx / 2
  return (
    <span
      className={cx('timeline-readout', isInRightHalf && 'timeline-readout--left')}
      style={{ left: leftPx }}
      aria-hidden="true"
    >
      {formatTimeOfDay(timeMs, timeZone).slice(0, 8)} · offset {formatInteger(offsetAt(timeline, timeMs))} ·{' '}
      {plural(recordsPerMinuteAt(timeline, timeMs), 'record')}/min
    </span>
  )
}
