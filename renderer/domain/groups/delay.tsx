import { formatDuration } from '#broker/data'
import { exactFigure, type Figure, isZero } from '#contract/figure'
import { FigureValue } from '../values/figure-value.tsx'
import { MissingValue, roundForCsv } from '../values/values.tsx'

interface DelayProps {
  /** In seconds. Undefined until Loupe has sampled the group. */
  readonly delay: Figure | null | undefined
  readonly hasWords?: boolean
}

/**
 * Shows the age of the oldest record that a group has not read. Every delay is an estimate, so only a bound is marked.
 * That a login may not see all topics is said by the lag beside it. */
export function Delay({ delay, hasWords = false }: DelayProps) {
  if (delay === null || delay === undefined) return <MissingValue reason="not sampled yet" />
  const unmarked = delay.kind === 'estimate' ? exactFigure(delay.roughValue, delay.readAtMs) : delay
  return (
    <FigureValue
      figure={unmarked}
      hasWords={hasWords}
      format={(seconds) => (
        <span
          className={isZero(delay) && !hasWords ? 'figure muted' : 'figure'}
          data-csv={roundForCsv(seconds)}
          data-unit="s"
        >
          {formatDelay(seconds)}
        </span>
      )}
    />
  )
}

/** Formats seconds, for example `2 min 1 s` or `<1 s`. */
export function formatDelay(seconds: number): string {
  if (seconds === 0) return '0 s'
  return seconds < 1 ? '<1 s' : formatRoundedSeconds(seconds)
}

/** Formats a duration rounded to whole seconds, with a minimum of one second. */
export function formatRoundedSeconds(seconds: number): string {
  return formatDuration(Math.max(1, Math.round(seconds)) * 1_000)
}
