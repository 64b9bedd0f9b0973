import { formatRate } from '#broker/data'
import type { Traffic } from '#contract/kafka/local-cluster'
import { averageRate } from '../traffic-text.ts'
import { BASELINE_DURATION_MS } from '../use-traffic.ts'

const WIDTH = 1_000
const HEIGHT = 26
const PLOT_HEIGHT = 22

export interface RecordRateChartProps {
  readonly traffic: Traffic
  /** Time of the failure. */
  readonly failureTimeMs: number
  /** Converts a timestamp to its position on the time axis, from 0 to 1. */
  readonly axisFractionOf: (timeMs: number) => number
}

/**
 * Line chart of the cluster's incoming record rate. It shares its time axis with the partition lanes of the failure
 * chart.
 */
export function RecordRateChart({ traffic, failureTimeMs, axisFractionOf }: RecordRateChartProps) {
  const { stepMs, recordCounts } = traffic
  const rateBeforeFailure = averageRate(traffic, Math.floor(BASELINE_DURATION_MS / stepMs))
  const points = recordCounts
    .map((count, index) => ({
      count,
      axisFraction: axisFractionOf(failureTimeMs - BASELINE_DURATION_MS + (index + 0.5) * stepMs),
    }))
    .filter(({ axisFraction }) => axisFraction > 0 && axisFraction < 1)
  const maxCount = Math.max(1, ...points.map(({ count }) => count ?? 0))
  let path = ''
  let isGap = true
  for (const { count, axisFraction } of points) {
    if (count !== null)
      path += `${isGap ? 'M' : 'L'}${(axisFraction * WIDTH).toFixed(1)} ${yOf(count / maxCount)}`
    isGap = count === null
  }
  if (path === '') return null
  return (
    <div className="lanes-row lanes-records">
      <span className="lanes-label">
        <span>Records in</span>
        <span className="muted" title="Before the failure">
          {rateBeforeFailure === null ? '' : formatRate(rateBeforeFailure)}
        </span>
      </span>
      <div>
        <svg width="100%" height={HEIGHT} viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none">
          <path d={path} />
        </svg>
      </div>
    </div>
  )
}

function yOf(fraction: number): string {
  return (HEIGHT - 2 - fraction * PLOT_HEIGHT).toFixed(1)
}
