import { useMemo, useState } from 'react'
import { z } from 'zod'
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#broker/base'
import { nowMs } from '../../lib/now.ts'
import { usePageState } from '../../navigation/page-state.ts'
import type { TimeRange } from '../../ui/charts/time-series.ts'

export const TIME_SPAN_OPTIONS = [
  [5 * MINUTE_MS, '5 minutes'],
  [30 * MINUTE_MS, '30 minutes'],
  [3 * HOUR_MS, '3 hours'],
  [DAY_MS, '24 hours'],
  [7 * DAY_MS, '7 days'],
  [30 * DAY_MS, '30 days'],
  [90 * DAY_MS, '90 days'],
] as const
export const COMPARISON_OPTIONS = [
  [HOUR_MS, 'One hour earlier'],
  [DAY_MS, 'One day earlier'],
  [7 * DAY_MS, 'One week earlier'],
] as const

const RangeState = z.object({
  spanMs: z.number().positive(),
  fixed: z.object({ fromMs: z.number(), toMs: z.number() }).nullable(),
  compareMs: z.number(),
})

/**
 * Manages the time range of the Metrics page. The range ends at the latest sample, unless the user has zoomed or
 * paused.
 */
export function useTimeRange(sampledAtMs: number | null) {
  const [rangeState, setRangeState] = usePageState<z.infer<typeof RangeState>>(
    'range',
    { spanMs: 5 * MINUTE_MS, fixed: null, compareMs: 0 },
    (storedValue) => RangeState.safeParse(storedValue).data ?? null,
  )
  const [openedAtMs] = useState(nowMs)
  const { spanMs, fixed } = rangeState
  const latestMs = sampledAtMs ?? openedAtMs
  // Queries that span a day or more are slower, so they run only once per minute.
  const refreshedAtMs = spanMs >= DAY_MS ? Math.ceil(latestMs / MINUTE_MS) * MINUTE_MS : latestMs
  const range = useMemo(
    () => fixed ?? { fromMs: refreshedAtMs - spanMs, toMs: refreshedAtMs },
    [fixed, refreshedAtMs, spanMs],
  )
  return {
    ...rangeState,
    range,
    refreshedAtMs,
    showLast: (next: number) => setRangeState({ ...rangeState, spanMs: next, fixed: null }),
    compare: (timeShiftMs: number) =>
      setRangeState({ ...rangeState, compareMs: Math.round(timeShiftMs / 10_000) * 10_000 }),
    zoom: (next: TimeRange | null) =>
      setRangeState({
        ...rangeState,
        fixed: next && {
          fromMs: Math.round(Math.min(next.fromMs, next.toMs - MINUTE_MS)),
          toMs: Math.round(next.toMs),
        },
      }),
  }
}
