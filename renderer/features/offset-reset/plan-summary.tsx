import { TriangleAlert } from 'lucide-react'
import { formatDuration } from '#contract/logic/format-duration'
import { formatInteger } from '#contract/logic/format-number'
import { cx } from '../../lib/cx.ts'
import { Figure } from '../../ui/figure.tsx'
import type { Totals } from './plan-rows.ts'

export interface PlanSummaryProps {
  /** Null while the strategy lacks its value. */
  readonly totals: Totals | null
  readonly scope: string
  /** Estimated time until the group has no lag; null if it is unknown. */
  readonly catchUpMs: number | null
  readonly notices: readonly string[]
  /** True while a new plan is loading, so the totals still describe the previous plan. */
  readonly isOutdated: boolean
}

/** Summarizes the planned offset reset: how many records the group will read again, and how many it will skip. */
export function PlanSummary({ totals, scope, catchUpMs, notices, isOutdated }: PlanSummaryProps) {
  return (
    <section
      className={cx('reset-answer', isOutdated && 'reset-answer--outdated')}
      aria-label="Effect"
      aria-busy={isOutdated}
    >
      <SummaryValue count={totals?.readAgainCount} verb="read again" />
      <SummaryValue count={totals?.skippedCount} verb="skipped" warnIfNonZero />
      <div className="reset-facts">
        <p title={scope}>{scope}</p>
        {catchUpMs !== null && <p>Catches up in about {formatDuration(Math.max(1_000, catchUpMs))}</p>}
        {notices.map((notice) => (
          <p key={notice} className="reset-notice" title={notice}>
            <TriangleAlert size={12} aria-hidden="true" />
            {notice}
          </p>
        ))}
      </div>
    </section>
  )
}

function SummaryValue(props: {
  readonly count: number | undefined
  readonly verb: string
  readonly warnIfNonZero?: boolean
}) {
  const { count, verb, warnIfNonZero = false } = props
  return (
    <Figure
      label={`${count === 1 ? 'record' : 'records'} ${verb}`}
      tone={warnIfNonZero && count ? 'notice' : undefined}
    >
      {count === undefined ? '–' : formatInteger(count)}
    </Figure>
  )
}
