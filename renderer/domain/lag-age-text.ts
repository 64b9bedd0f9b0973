import type { LagAge } from '#contract/history'
import { formatDuration } from '../lib/format-duration.ts'

/** Formats seconds without fractions. */
export function secondsText(seconds: number): string {
  return formatDuration(Math.max(1, Math.round(seconds)) * 1_000)
}

/** Returns text such as `2 m 1 s`, `<1 s`, or `>6 h` if the oldest unread record is older than the samples. */
export function ageText({ seconds, isMinimum }: LagAge): string {
  if (seconds === 0) return '0 s'
  if (seconds < 1) return '<1 s'
  return `${isMinimum ? '>' : ''}${secondsText(seconds)}`
}
