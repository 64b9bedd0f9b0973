import type { CSSProperties } from 'react'
import type { MemberSegment } from './member-segments.ts'
import './members-band.css'

export interface MembersBandProps {
  readonly segments: readonly MemberSegment[]
  /** The time range of the adjacent chart, so that this timeline is aligned with the chart. */
  readonly range: { readonly fromMs: number; readonly toMs: number }
}

/** A timeline that shows when each client was a member of the group. It fills the width of its container. */
export function MembersBand({ segments, range: { fromMs, toMs } }: MembersBandProps) {
  const fractionAt = (timeMs: number) =>
    Math.min(1, Math.max(0, (timeMs - fromMs) / Math.max(1, toMs - fromMs)))
  return (
    <ul className="members-band" aria-label="Members over time">
      {segments
        .filter((segment) => segment.toMs > fromMs && segment.fromMs < toMs)
        .map(({ label, ...segment }) => {
          const start = fractionAt(segment.fromMs)
          return (
            <li
              key={segment.fromMs}
              className="truncate"
              title={label}
              style={{ '--start': start, '--part': fractionAt(segment.toMs) - start } as CSSProperties}
            >
              {label}
            </li>
          )
        })}
    </ul>
  )
}
