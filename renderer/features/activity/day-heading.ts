import { dayBounds, formatDate, type TimeZone } from '../../lib/format-time.ts'

/** Returns `Today`, `Yesterday, 2026-11-20`, or the date of any other day. */
export function dayHeading(
  timeMs: number,
  { nowMs, timeZone }: { readonly nowMs: number; readonly timeZone: TimeZone },
): string {
  const day = dayBounds(timeMs, timeZone)
  const today = dayBounds(nowMs, timeZone)
  if (day.fromMs === today.fromMs) return 'Today'
  const date = formatDate(timeMs, timeZone)
  return day.untilMs === today.fromMs ? `Yesterday, ${date}` : date
}
