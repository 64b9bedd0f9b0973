/** Words for the lag forecast of the back end. They are empty if the trend is unclear. */

import { formatDuration, formatRate } from '#broker/data'
import type { Figure } from '#contract/figure'
import type { LagForecast } from '#contract/kafka/history'

/** Why a table shows no catch-up time. */
export const NO_ESTIMATE_REASONS: Readonly<Record<LagForecast['trend'], string>> = {
  noLag: 'no lag',
  keepsUp: 'the group keeps up',
  steady: 'the lag is steady',
  rising: 'the lag is rising',
  falling: 'more than a week',
  unclear: 'the trend is unclear',
}

/** Returns a phrase in lower case, such as `catches up in about 6 min`. */
export function forecastText({ trend, changePerSecond, secondsUntilCaughtUp }: LagForecast): string {
  if (secondsUntilCaughtUp !== null) return `catches up in about ${formatRoughDuration(secondsUntilCaughtUp)}`
  const texts = {
    noLag: '',
    unclear: '',
    keepsUp: 'keeps up',
    steady: 'the lag is steady',
    rising: `the lag grows by ${formatRate(Math.abs(changePerSecond))}`,
    falling: 'catches up slowly',
  }
  return texts[trend]
}

/** Describes the total lag of several groups. The total reaches zero only when the last group has caught up. */
export function totalForecastText(forecasts: readonly LagForecast[]): string {
  const laggingGroups = forecasts.filter(({ trend }) => trend !== 'noLag' && trend !== 'keepsUp')
  if (laggingGroups.length === 0 || laggingGroups.some(({ trend }) => trend === 'unclear')) return ''
  const changePerSecond = laggingGroups.reduce((sum, forecast) => sum + forecast.changePerSecond, 0)
  if (changePerSecond >= 0) return changePerSecond === 0 ? 'steady' : 'rising'
  const seconds = laggingGroups.reduce(
    (longest, { secondsUntilCaughtUp }) =>
      Math.max(longest, secondsUntilCaughtUp ?? Number.POSITIVE_INFINITY),
    0,
  )
  return Number.isFinite(seconds) ? `falling, catches up in about ${formatRoughDuration(seconds)}` : 'falling'
}

/** Rounds an estimated duration to whole seconds, minutes or hours, and formats it: `6 min` instead of `6 min 12 s`. */
export function formatRoughDuration(seconds: number, kind: Figure['kind'] = 'estimate'): string {
  // A bound must still hold after the rounding.
  const round = kind === 'atLeast' ? Math.floor : kind === 'atMost' ? Math.ceil : Math.round
  const unitSeconds = seconds < 60 ? 1 : seconds < 3_600 ? 60 : 3_600
  return formatDuration(Math.max(1, round(seconds / unitSeconds)) * unitSeconds * 1_000)
}

/** Turns a phrase into the start of a sentence. */
export function capitalize(text: string): string {
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}`
}
