import type { TimeRange } from '../../ui/charts/time-series.ts'

/** The shortest time axis. */
const MIN_SPAN_MS = 10_000

/** Starts the time axis at the first value, so that a few minutes of history fill the chart. */
export function fitRange({ fromMs, toMs }: TimeRange, firstValueMs: number | undefined): TimeRange {
  return { fromMs: Math.max(fromMs, Math.min(firstValueMs ?? toMs, toMs - MIN_SPAN_MS)), toMs }
}
