import { plural } from '#broker/data'
import { formatFigure, isZero } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import { absenceReason } from '#logic/health/attention'
import { capitalize, formatRoughDuration } from '#logic/health/forecast-text'
import type { Absence } from '#logic/health/lag-history'

/** Says where a group stands and why. Its name and its verdict stand beside the text. */
export function describeGroupRow(
  { lag, delay, verdict, memberCount, stoppedAtMs, uncommittedText, isPastUnread }: GroupStats,
  {
    absence,
    formatTime,
  }: { readonly absence: Absence | null; readonly formatTime: (timeMs: number) => string },
): string {
  const { stuckAt } = verdict
  const delayText =
    delay.kind === 'unknown' || isZero(delay)
      ? ''
      : `, ${formatFigure(delay, (seconds) => formatRoughDuration(seconds, delay.kind).replaceAll(' ', '\u00a0'))} delay`
  const hasStopped = memberCount === 0 && stoppedAtMs !== undefined
  // Only a partition without a commit gives an upper bound.
  const position = stuckAt
    ? `has not advanced past offset ${stuckAt.offset} in partition ${stuckAt.partition} of ${stuckAt.topic}${delayText}`
    : delay.kind === 'atMost' && uncommittedText !== undefined
      ? uncommittedText.replace(/\.$/, '')
      : lag.kind === 'unknown'
        ? `its lag is unknown${delayText}`
        : `${formatFigure(lag, (count) => plural(count, 'record'))} behind${delayText}`
  return [
    position,
    hasStopped && verdict.kind === 'stopped' ? '' : verdict.reason,
    hasStopped ? `Loupe has seen no member since ${formatTime(stoppedAtMs)}` : absenceReason(absence),
    isPastUnread ? 'Loupe has not read its recent past' : '',
  ]
    .filter((clause) => clause !== '')
    .map((clause) => `${capitalize(clause)}.`)
    .join(' ')
}
