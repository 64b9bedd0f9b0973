import type { AttentionItem } from '#contract/kafka/health'
import { formatRecentTime } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { useSettings } from '../app-state/settings-context.tsx'

/** Returns a function that gives the title of a problem with its start, in the user's time zone. */
export function useProblemTitle(): (item: AttentionItem) => string {
  const { timeZone } = useSettings().settings
  return ({ title, since }) =>
    since === null ? title : `${title} since ${formatRecentTime(since.timeMs, timeZone, nowMs())}`
}
