import type { LagForecast } from '#contract/kafka/history'
import { formatRoughDuration, NO_ESTIMATE_REASONS } from '#logic/health/forecast-text'
import { MissingValue } from '../values/values.tsx'

/** A table cell with the time until a group has caught up. `forecast` is undefined before the first sample. */
export function CatchUpTime({ forecast }: { readonly forecast: LagForecast | undefined }) {
  if (forecast === undefined) return <MissingValue reason="not sampled yet" />
  const { trend, secondsUntilCaughtUp } = forecast
  if (secondsUntilCaughtUp === null) return <MissingValue reason={NO_ESTIMATE_REASONS[trend]} />
  return <span className="figure">{formatRoughDuration(secondsUntilCaughtUp)}</span>
}
