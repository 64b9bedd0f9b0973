import { formatInteger, plural } from '#broker/data'
import { type Figure } from '#contract/figure'
import { formatDateTime, type TimeZone } from '../../lib/format-time.ts'
import { BAR_PITCH, BASELINE_Y, recordBarsPath } from '../../ui/charts/bars-path.ts'
import { useSettings } from '../app-state/settings-context.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { MissingValue } from '../values/values.tsx'
import type { WrittenView } from './use-written.ts'
import { findUnreadStartMs, sumWritten, type WrittenSum } from './written-model.ts'
import './written-bars.css'

interface WrittenBarsProps {
  readonly view: WrittenView
  /** The bars are the sum of these topics, as far as the view has them. */
  readonly topics: readonly string[]
  /** The delay of a group that is behind. It marks where the unread part begins. */
  readonly delay?: Figure | undefined
}

/** One bar for each of the last 24 hours. The baseline is dotted where Kafka may have deleted records. */
export function WrittenBars({ view: { data, error }, topics, delay }: WrittenBarsProps) {
  const { timeZone } = useSettings().settings
  const sum = data === undefined ? null : sumWritten(data, topics)
  const problem = error === null ? sum?.problem : errorMessage(error)
  if (data === undefined || sum === null || sum.counts.length === 0 || error !== null)
    return <span className="written-bars">{problem && <MissingValue reason={problem} />}</span>
  const { counts, partialBarCount } = sum
  const unreadMs = findUnreadStartMs(delay)
  const unreadBar =
    unreadMs === null
      ? counts.length
      : findUnreadBar(data, { barCount: counts.length, unreadMs, nowMs: delay?.readAtMs ?? 0 })
  const unreadX = unreadBar * BAR_PITCH
  const bars = recordBarsPath(counts, () => true)
  const [width, partialWidth] = [counts.length * BAR_PITCH, partialBarCount * BAR_PITCH]
  const text = [describeCounts(sum, topics.length), describeUnread(delay, timeZone)].filter(Boolean).join(' ')
  return (
    <span className="written-bars" role="img" aria-label={text} title={text}>
      {sum.isDisordered && <span className="written-doubt">≈</span>}
      <svg viewBox={`0 0 ${width} ${BASELINE_Y + 1}`} preserveAspectRatio="none" aria-hidden="true">
        <path className="written-read" d={bars} />
        {unreadX < width && (
          <svg
            x={unreadX}
            width={width - unreadX}
            viewBox={`${unreadX} 0 ${width - unreadX} ${BASELINE_Y + 1}`}
            preserveAspectRatio="none"
            className="written-clip"
          >
            <path className="written-unread" d={bars} />
          </svg>
        )}
        <path className="written-base written-base--partial" d={`M0 ${BASELINE_Y + 0.5}H${partialWidth}`} />
        <path className="written-base" d={`M${partialWidth} ${BASELINE_Y + 0.5}H${width}`} />
        {unreadMs !== null && <path className="written-mark" d={`M${unreadX} -1V${BASELINE_Y + 3}`} />}
      </svg>
    </span>
  )
}

/** Returns a position in bars. The bar of the current hour stands for the part of it that has passed. */
function findUnreadBar(
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
  {
    barCount,
    unreadMs,
    nowMs,
  }: { readonly barCount: number; readonly unreadMs: number; readonly nowMs: number },
): number {
  const barMs = (toMs - fromMs) / barCount
  const lastMs = toMs - barMs
  if (unreadMs <= lastMs) return Math.max(0, (unreadMs - fromMs) / barMs)
  return barCount - 1 + Math.min(1, (unreadMs - lastMs) / Math.max(1, nowMs - lastMs))
}

function describeCounts(
  { counts, partialBarCount, isDisordered, topicCount, problem }: WrittenSum,
  allCount: number,
): string {
  const total = counts.reduce((sum, count) => sum + count, 0)
  const scope = topicCount < allCount ? ` to ${topicCount} of ${plural(allCount, 'topic')}` : ''
  return [
    total === 0
      ? `No records from the last 24 hours were found${scope.replace(' to ', ' in ')}.`
      : `About ${plural(total, 'record')} written${scope} in 24 hours, up to ${formatInteger(Math.max(...counts))} an hour.`,
    partialBarCount > 0 && 'Where the baseline is dotted, Kafka may have deleted records.',
    isDisordered && 'Timestamps seem to be out of order, so records may be counted in the wrong hour.',
    problem,
  ]
    .filter(Boolean)
    .join(' ')
}

function describeUnread(delay: Figure | undefined, timeZone: TimeZone): string {
  const startMs = findUnreadStartMs(delay)
  if (delay?.kind === 'unknown') return 'It is not known where the unread part begins.'
  if (startMs === null) return ''
  const time = formatDateTime(startMs, timeZone).slice(0, 'yyyy-mm-dd hh:mm'.length)
  const bound = delay?.kind === 'atLeast' ? ' or earlier' : delay?.kind === 'atMost' ? ' or later' : ''
  return `The unread part begins at ${bound === '' ? 'about ' : ''}${time}${bound}.`
}
