import type { CSSProperties } from 'react'
import type { Traffic } from '#contract/local-cluster'
import { BrokerChip, brokerColor } from '../../domain/broker-chip.tsx'
import { cx } from '../../lib/cx.ts'
import { formatDuration } from '../../lib/format-duration.ts'
import { plural } from '../../lib/format-number.ts'
import type { Failure, LaneSpan } from './failure.ts'
import { type PictureRow, pictureRows, SEVERAL_LEADERS } from './picture-rows.ts'
import { RecordsLine } from './records-line.tsx'
import type { TimelineEntry } from './timeline.ts'

const LINE_HEIGHT = 2

/** Target height of all lanes together, in px. It leaves room for the timeline below. */
const PICTURE_HEIGHT = 144
const MIN_LANE_HEIGHT = 4
const MAX_LANE_HEIGHT = 12

/** Margins of the time axis before the failure and after the elections, as fractions of the leaderless period. */
const PART_BEFORE = 0.35
const PART_AFTER = 0.75
const MIN_GAP_MS = 1_000

/** Minimum distance between two labels, as a fraction of the width. */
const MIN_LABEL_GAP = 0.07

export interface FailurePictureProps {
  readonly failure: Failure
  readonly timeline: readonly TimelineEntry[]
  /** The id of the highlighted timeline entry, or null. */
  readonly highlightedId: number | null
  readonly onHighlight: (id: number | null) => void
  readonly nowMs: number
  readonly traffic: Traffic | undefined
}

/** The time from the failure to the end of the axis. */
export function durationAfter({ cause, longestMs }: Failure, nowMs: number): number {
  return gapOfFailure({ cause, longestMs }, nowMs) * (1 + PART_AFTER)
}

function gapOfFailure(failure: Pick<Failure, 'cause' | 'longestMs'>, nowMs: number): number {
  const { cause, longestMs } = failure
  return Math.max(MIN_GAP_MS, longestMs === 0 ? nowMs - cause.timeMs : longestMs)
}

/**
 * Shows each partition that lost its leader as a lane. The colour of the line identifies the leader. The red area is
 * the time without a leader. The timeline shows the same information as text.
 */
export function FailurePicture(props: FailurePictureProps) {
  const { failure, timeline, highlightedId, onHighlight, nowMs, traffic } = props
  const { cause, lanes, openCount } = failure
  const { rows, hiddenCount } = pictureRows(lanes)
  const laneCount = rows.reduce((sum, row) => sum + row.heightLanes, 0)
  const laneHeight = Math.min(
    MAX_LANE_HEIGHT,
    Math.max(MIN_LANE_HEIGHT, 2 * Math.floor(PICTURE_HEIGHT / laneCount / 2)),
  )
  const gapMs = gapOfFailure(failure, nowMs)
  const fromMs = cause.timeMs - gapMs * PART_BEFORE
  const spanMs = gapMs * (1 + PART_BEFORE + PART_AFTER)
  const partOf = (timeMs: number) => Math.min(1, Math.max(0, (timeMs - fromMs) / spanMs))
  const lines = timeline
    .filter(({ isMajor, timeMs }) => isMajor && timeMs < fromMs + spanMs)
    .map(({ id, timeMs }) => ({
      id,
      part: partOf(timeMs),
      label: offsetText(timeMs - cause.timeMs, cause.kind),
    }))
  const leaders = [...new Set(lanes.map(({ spans }) => spans.at(-1)?.leaderId ?? null))]
  return (
    <figure className="lanes" aria-label="Leaders of the affected partitions over time">
      <div className="lanes-head" aria-hidden="true">
        <span>
          led by <BrokerChip id={cause.nodeId} />
        </span>
        {withoutOverlap(lines).map(({ id, part, label }) => (
          <strong key={id} style={{ left: `${part * 100}%` }}>
            {label}
          </strong>
        ))}
        {openCount === 0 && (
          <span>
            led by{' '}
            {leaders
              .toSorted((left, right) => (left ?? 0) - (right ?? 0))
              .map((id) => id !== null && <BrokerChip key={id} id={id} />)}
          </span>
        )}
      </div>
      <div className="lanes-rows" aria-hidden="true">
        {rows.map((row) => (
          <LaneRow
            key={row.label}
            row={row}
            partOf={partOf}
            laneHeight={(laneHeight * row.heightLanes) / row.lanes.length}
            isLargest={row === largestOf(rows)}
          />
        ))}
        {traffic !== undefined && <RecordsLine traffic={traffic} causeMs={cause.timeMs} partOf={partOf} />}
        <div className="lanes-lines">
          {lines.map(({ id, part }) => (
            <i
              key={id}
              className={cx(id === highlightedId && 'marked')}
              style={{ left: `${part * 100}%` }}
              onPointerEnter={() => onHighlight(id)}
              onPointerLeave={() => onHighlight(null)}
            />
          ))}
        </div>
      </div>
      {hiddenCount > 0 && (
        <p className="muted">and {plural(hiddenCount, 'more partition', 'more partitions')}</p>
      )}
    </figure>
  )
}

interface LaneRowProps {
  readonly row: PictureRow
  readonly partOf: (timeMs: number) => number
  readonly laneHeight: number
  readonly isLargest: boolean
}

function LaneRow({ row, partOf, laneHeight, isLargest }: LaneRowProps) {
  const gap = row.lanes[0] === undefined ? null : gapOf(row.lanes[0], partOf)
  return (
    <div className="lanes-row">
      <span className="lanes-label">
        <span className="mono truncate" title={row.label}>
          {row.label}
        </span>
        <span className="muted">{row.partitions}</span>
      </span>
      <div>
        <svg width="100%" height={row.lanes.length * laneHeight}>
          {row.lanes.map((spans, index) => (
            // The order of the lanes is fixed.
            // biome-ignore lint/suspicious/noArrayIndexKey: a lane has no other key
            <LaneShape
              key={index}
              spans={spans}
              top={index * laneHeight}
              height={laneHeight}
              partOf={partOf}
            />
          ))}
        </svg>
        {isLargest && gap !== null && (
          <span
            className="lanes-gap"
            style={{ left: `${gap.from * 100}%`, width: `${(gap.to - gap.from) * 100}%` }}
          >
            no leader
          </span>
        )}
      </div>
    </div>
  )
}

function LaneShape({
  spans,
  top,
  height,
  partOf,
}: {
  readonly spans: readonly LaneSpan[]
  readonly top: number
  readonly height: number
  readonly partOf: (timeMs: number) => number
}) {
  return spans.map(({ untilMs, leaderId }, index) => {
    const previousMs = spans[index - 1]?.untilMs
    const from = typeof previousMs === 'number' ? partOf(previousMs) : 0
    const to = untilMs === null ? 1 : partOf(untilMs)
    const isGap = leaderId === null
    return (
      <rect
        key={untilMs ?? 'end'}
        x={`${from * 100}%`}
        width={`${Math.max(0, to - from) * 100}%`}
        y={isGap ? top : top + (height - LINE_HEIGHT) / 2}
        height={isGap ? height : LINE_HEIGHT}
        style={{ fill: isGap ? 'var(--lane-gap)' : colorOf(leaderId) } satisfies CSSProperties}
      />
    )
  })
}

function colorOf(leaderId: number): string {
  return leaderId === SEVERAL_LEADERS ? 'var(--text-muted)' : brokerColor(leaderId)
}

function gapOf(spans: readonly LaneSpan[], partOf: (timeMs: number) => number) {
  const index = spans.findIndex(({ leaderId }) => leaderId === null)
  const sinceMs = spans[index - 1]?.untilMs
  const untilMs = spans[index]?.untilMs
  if (index < 0 || typeof sinceMs !== 'number') return null
  return { from: partOf(sinceMs), to: typeof untilMs === 'number' ? partOf(untilMs) : 1 }
}

/** Returns the row with the most lanes, which gets the label. Undefined if the label does not fit. */
function largestOf(rows: readonly PictureRow[]): PictureRow | undefined {
  const [largest] = rows.toSorted((left, right) => right.heightLanes - left.heightLanes)
  return largest !== undefined && largest.heightLanes > 2 ? largest : undefined
}

/** Returns the time since the failure: `+1.8 s`. For the failure itself, returns its kind. */
function offsetText(offsetMs: number, kind: string): string {
  return offsetMs === 0 ? kind : `+${formatDuration(offsetMs)}`
}

/** Leaves out labels that would overlap the previous label. */
function withoutOverlap<Line extends { readonly part: number }>(lines: readonly Line[]): readonly Line[] {
  const visibleLines: Line[] = []
  for (const line of lines)
    if (line.part - (visibleLines.at(-1)?.part ?? -1) >= MIN_LABEL_GAP) visibleLines.push(line)
  return visibleLines
}
