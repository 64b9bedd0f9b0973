import type { Traffic } from '#contract/local-cluster'
import { formatRate } from '../../lib/format-bytes.ts'
import { averageRate } from './traffic-text.ts'
import { BEFORE_MS } from './use-traffic.ts'

const WIDTH = 1_000
const HEIGHT = 26
const LINE_HEIGHT = 22

export interface RecordsLineProps {
  readonly traffic: Traffic
  /** Time of the failure. */
  readonly causeMs: number
  /** The position of a time, from 0 to 1. */
  readonly partOf: (timeMs: number) => number
}

/** The records that the cluster received over time, on the axis of the lanes. */
export function RecordsLine({ traffic, causeMs, partOf }: RecordsLineProps) {
  const { stepMs, recordCounts } = traffic
  const rateBefore = averageRate(traffic, Math.floor(BEFORE_MS / stepMs))
  const points = recordCounts
    .map((count, index) => ({ count, part: partOf(causeMs - BEFORE_MS + (index + 0.5) * stepMs) }))
    .filter(({ part }) => part > 0 && part < 1)
  const maxCount = Math.max(1, ...points.map(({ count }) => count ?? 0))
  let path = ''
  let isGap = true
  for (const { count, part } of points) {
    if (count !== null) path += `${isGap ? 'M' : 'L'}${(part * WIDTH).toFixed(1)} ${yOf(count / maxCount)}`
    isGap = count === null
  }
  if (path === '') return null
  return (
    <div className="lanes-row lanes-records">
      <span className="lanes-label">
        <span>Records in</span>
        <span className="muted" title="Before the failure">
          {rateBefore === null ? '' : formatRate(rateBefore)}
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

function yOf(part: number): string {
  return (HEIGHT - 2 - part * LINE_HEIGHT).toFixed(1)
}
