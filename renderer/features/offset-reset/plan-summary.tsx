import { TriangleAlert } from 'lucide-react'
import { formatDuration } from '#broker/data'
import { type Figure as FigureData, numberOf } from '#contract/figure'
import { FigureValue, nounFor } from '../../domain/values/figure-value.tsx'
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
      <SummaryValue count={totals?.readAgain} verb="will be read again" />
      <SummaryValue count={totals?.skipped} verb="will be skipped" warnIfNonZero />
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
  readonly count: FigureData | undefined
  readonly verb: string
  readonly warnIfNonZero?: boolean
}) {
  const { count, verb, warnIfNonZero = false } = props
  return (
    <Figure
      label={`${nounFor(count, 'record')} ${verb}`}
      tone={warnIfNonZero && numberOf(count) ? 'notice' : undefined}
    >
      {count === undefined ? '–' : <FigureValue figure={count} hasWords />}
    </Figure>
  )
}
