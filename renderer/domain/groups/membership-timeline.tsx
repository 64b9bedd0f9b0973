import type { CSSProperties } from 'react'
import type { MemberSegment } from './member-segments.ts'
import './membership-timeline.css'

export interface MembershipTimelineProps {
  readonly segments: readonly MemberSegment[]
  /** The time range of the adjacent chart, so that this timeline is aligned with the chart. */
  readonly range: { readonly fromMs: number; readonly toMs: number }
}

/** A timeline that shows when each client was a member of the group. It fills the width of its container. */
export function MembershipTimeline({ segments, range: { fromMs, toMs } }: MembershipTimelineProps) {
  const fractionAt = (timeMs: number) =>
    Math.min(1, Math.max(0, (timeMs - fromMs) / Math.max(1, toMs - fromMs)))
  return (
    <ul className="membership-timeline" aria-label="Members over time">
      {segments
        .filter((segment) => segment.toMs > fromMs && segment.fromMs < toMs)
        .map(({ label, ...segment }) => {
          const startFraction = fractionAt(segment.fromMs)
          return (
            <li
              key={segment.fromMs}
              className="truncate"
              title={label}
              style={
                {
                  '--start': startFraction,
                  '--part': fractionAt(segment.toMs) - startFraction,
                } as CSSProperties
              }
            >
              {label}
            </li>
          )
        })}
    </ul>
  )
}
