import type { AlertListing, AlertRule, MetricEvent, MetricsStatus } from '#contract/kafka/metrics'
import { formatDateTime, formatTimeOfDay, type TimeZone } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import type { TimeRange } from '../../ui/charts/time-series.ts'
import type { RunAction } from './queries.ts'

/** The state that all charts of the page share. */
export interface ChartContext {
  readonly range: TimeRange
  /** The charts reload whenever this value changes. */
  readonly refreshedAtMs: number
  /**
   * The charts can overlay an earlier period for comparison. This is how much earlier that period is, or 0 if
   * comparison is off.
   */
  readonly compareMs: number
  readonly timeZone: TimeZone
  readonly status: MetricsStatus | undefined
  readonly rules: AlertListing['rules']
  readonly events: readonly MetricEvent[]
  /** Shows a fixed time range. Pass null to follow the latest samples again. */
  readonly zoom: (range: TimeRange | null) => void
  readonly compare: (shiftMs: number) => void
  readonly editRule: (rule: Partial<AlertRule>) => void
  readonly editEndpoints: () => void
  readonly runAction: RunAction
}

/** Returns the position of a timestamp on the time axis, as a percentage. */
export function timeAxisPercent(timeMs: number, { fromMs, toMs }: TimeRange): number {
  return Math.max(0, Math.min(100, (100 * (timeMs - fromMs)) / (toMs - fromMs)))
}

/** Formats a time with seconds. Includes the date if the time is more than 12 hours from the current time. */
export function formatTimeOrDateTime(timeMs: number, zone: TimeZone): string {
  return (Math.abs(nowMs() - timeMs) > 12 * 3_600_000 ? formatDateTime : formatTimeOfDay)(
    timeMs,
    zone,
  ).replace(/\.\d+$/, '')
}

/** The display name of a node. */
export function nodeLabel(node: string): string {
  return node.replace(/^\d+$/, 'Broker $&').replace(/^controller /, 'Controller ')
}
