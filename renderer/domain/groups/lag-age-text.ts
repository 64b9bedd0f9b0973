import type { LagAge } from '#contract/history'
import { formatDuration } from '#contract/logic/format-duration'

/** Formats a duration rounded to whole seconds, with a minimum of one second. */
export function formatRoundedSeconds(seconds: number): string {
  return formatDuration(Math.max(1, Math.round(seconds)) * 1_000)
}

/**
 * Formats the age of the oldest unread record, for example `2 min 1 s` or `<1 s`. If the record is older than the oldest
 * offset sample, the age is a lower bound, such as `>6 h`.
 */
export function ageText({ seconds, isLowerBound }: LagAge): string {
  if (seconds === 0) return '0 s'
  if (seconds < 1) return '<1 s'
  return `${isLowerBound ? '>' : ''}${formatRoundedSeconds(seconds)}`
}
