/** Decides how the lag of a group develops. All pages show this one forecast. */
import type { LagForecast } from '#contract/kafka/history'

/** The forecast uses this many of the latest samples: one minute, unless the cluster is sampled less often. */
export const FORECAST_SAMPLE_COUNT = 7
const MIN_SAMPLE_COUNT = 3

/** Consumers commit only periodically, so a group that keeps up shows the records of up to this many seconds as lag. */
const COMMIT_INTERVAL_SECONDS = 10

/** The lag is steady if it stays within this fraction of the records that were written meanwhile. */
const STEADY_RATIO = 0.05

/** The fraction of the lag's variance that a straight line must explain (R²). One sudden jump stays below it. */
const MIN_LINE_FIT = 0.85

/** A catch-up time beyond a week says nothing. */
const MAX_FORECAST_SECONDS = 7 * 24 * 3_600

export interface LagSample {
  readonly timeSeconds: number
  readonly lagRecords: number
}

const withoutEstimate = (trend: LagForecast['trend']): LagForecast => ({
  trend,
  changePerSecond: 0,
  secondsUntilCaughtUp: null,
})

/**
 * `samples` are sorted by time. The rates are those of the same period, or null if they are unknown. If `isPartial`,
 * the samples lack the lag of some partitions, so they cannot tell whether the group keeps up, or when it catches up.
 */
export function forecastLag(
  samples: readonly LagSample[],
  rates: { readonly readPerSecond: number | null; readonly writtenPerSecond: number | null },
  isPartial = false,
): LagForecast {
  const [first] = samples
  const [previous, latest] = [samples.at(-2), samples.at(-1)]
  if (latest?.lagRecords === 0) return withoutEstimate('noLag')
  if (first === undefined || previous === undefined || latest === undefined) return withoutEstimate('unclear')
  const writtenPerSecond = rates.writtenPerSecond ?? 0
  const isReading = (rates.readPerSecond ?? 0) > 0
  if (isReading && !isPartial && latest.lagRecords <= writtenPerSecond * COMMIT_INTERVAL_SECONDS)
    return withoutEstimate('keepsUp')
  if (samples.length < MIN_SAMPLE_COUNT) return withoutEstimate('unclear')
  const lags = samples.map(({ lagRecords }) => lagRecords)
  const writtenCount = writtenPerSecond * (latest.timeSeconds - first.timeSeconds)
  if (Math.max(...lags) - Math.min(...lags) <= writtenCount * STEADY_RATIO) return withoutEstimate('steady')
  const { slope, fit } = fitLine(samples)
  // The last interval must agree with the line, so that the forecast never contradicts the end of the chart.
  const isStillMoving = Math.sign(latest.lagRecords - previous.lagRecords) === Math.sign(slope)
  if (!(fit >= MIN_LINE_FIT) || !isStillMoving) return withoutEstimate('unclear')
  if (slope > 0) return { trend: 'rising', changePerSecond: slope, secondsUntilCaughtUp: null }
  if (isPartial) return withoutEstimate('unclear')
  const seconds = latest.lagRecords / -slope
  return {
    trend: 'falling',
    changePerSecond: slope,
    secondsUntilCaughtUp: seconds > MAX_FORECAST_SECONDS ? null : seconds,
  }
}

/** Least squares. `slope` is in records per second, and `fit` is R². */
function fitLine(samples: readonly LagSample[]): { readonly slope: number; readonly fit: number } {
  const meanOf = (valueOf: (sample: LagSample) => number) =>
    samples.reduce((sum, sample) => sum + valueOf(sample), 0) / samples.length
  const meanTime = meanOf(({ timeSeconds }) => timeSeconds)
  const meanLag = meanOf(({ lagRecords }) => lagRecords)
  const covariance = meanOf(
    ({ timeSeconds, lagRecords }) => (timeSeconds - meanTime) * (lagRecords - meanLag),
  )
  const timeVariance = meanOf(({ timeSeconds }) => (timeSeconds - meanTime) ** 2)
  const lagVariance = meanOf(({ lagRecords }) => (lagRecords - meanLag) ** 2)
  return { slope: covariance / timeVariance, fit: covariance ** 2 / (timeVariance * lagVariance) }
}
