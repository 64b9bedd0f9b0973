/** The row below the filter: the number of records, their histogram, the progress, and the buttons of the scan. */
import { useQuery } from '@tanstack/react-query'
import { Pause, Play, Square } from 'lucide-react'
import { useMemo } from 'react'
import type { Histogram, ScanInput } from '#contract/messages'
import { useClient } from '../../../bridge/client-context.tsx'
import { topicQueries } from '../../../domain/queries.ts'
import { formatRate } from '../../../lib/format-bytes.ts'
import { formatDuration } from '../../../lib/format-duration.ts'
import { formatInteger, plural } from '../../../lib/format-number.ts'
import { Button } from '../../../ui/button.tsx'
import { liveBars, recentRate } from '../scan/live-series.ts'
import { failedPartitions, recordsBehind, type ScanModel } from '../scan/scan-model.ts'
import { countText } from '../scan/scan-text.ts'
import type { Scan } from '../scan/use-scan.ts'
import { matchBars, readBars, type TimeBars } from './strip-model.ts'
import { TimeStrip } from './time-strip.tsx'
import './run-row.css'

export interface RunRowProps {
  readonly scan: Scan
  readonly isFiltered: boolean
  readonly histogram: Histogram | null
  readonly onLimit: (times: { readonly fromMs: number; readonly toMs: number }) => void
}

export function RunRow(props: RunRowProps) {
  const { scan, isFiltered } = props
  const { model, state } = scan
  const isLive = scan.input?.from.type === 'live'
  return (
    <div className="run-row" role="region" aria-label="Progress">
      <strong role="status" className="run-count">
        {countText(scan, isFiltered)}
      </strong>
      {isLive ? <LiveStrip {...props} /> : <RangeStrip {...props} />}
      <span className="secondary nowrap">
        {isLive ? <LiveProgress scan={scan} /> : <ReadProgress {...props} />}
      </span>
      <span className="run-buttons">
        {state === 'running' && (
          <Button icon={<Pause size={13} />} onClick={scan.pause}>
            Pause
          </Button>
        )}
        {state === 'paused' && (
          <Button icon={<Play size={13} />} onClick={scan.continue}>
            Continue
          </Button>
        )}
        {(state === 'running' || state === 'paused') && (
          <Button icon={<Square size={13} />} title="Ctrl ." onClick={scan.stop}>
            Stop
          </Button>
        )}
        {state === 'ended' && !isLive && model.rest.length > 0 && <ReadMore {...props} />}
      </span>
    </div>
  )
}

/** Continues a scan that was stopped or has reached its limit. */
function ReadMore({ scan, isFiltered, histogram }: RunRowProps) {
  const { model, input } = scan
  const remainingCount = histogram === null ? null : Math.max(0, histogram.recordCount - model.scannedRecords)
  const hasHitSearchLimit = isFiltered && input?.readLimit !== null && model.end === 'limit'
  if (hasHitSearchLimit) {
    return (
      <Button onClick={scan.readMore}>
        Search {remainingCount === null ? 'the rest' : `${formatInteger(remainingCount)} more`}
      </Button>
    )
  }
  return (
    <Button icon={model.end === null ? <Play size={13} /> : undefined} onClick={scan.readMore}>
      {model.end === null ? 'Continue' : 'Read more'}
    </Button>
  )
}

function RangeStrip({ scan, histogram, isFiltered, onLimit }: RunRowProps) {
  const { model, input } = scan
  const order = input?.order ?? 'newest'
  const readCount = model.scannedRecords
  const isRead = useMemo(
    () => (histogram === null ? [] : readBars(histogram, { readCount, order })),
    [histogram, readCount, order],
  )
  const matches = useMemo(
    () => (histogram === null || !isFiltered ? [] : matchBars(histogram, model.rows)),
    [histogram, isFiltered, model.rows],
  )
  if (histogram === null || histogram.counts.length === 0) return <span className="fill" />
  return <TimeStrip bars={histogram} isRead={isRead} matches={matches} onLimit={onLimit} />
}

const NO_BARS: readonly boolean[] = []

function LiveStrip({ scan, isFiltered }: RunRowProps) {
  const bars = useMemo(() => liveBars(scan.samples), [scan.samples])
  const isRead = useMemo(() => bars?.counts.map(() => true) ?? NO_BARS, [bars])
  if (bars === null) return <span className="fill" />
  const visibleBars: TimeBars = bars
  return (
    <TimeStrip bars={visibleBars} isRead={isRead} matches={isFiltered ? bars.matches : []} onLimit={null} />
  )
}

/** `2 480 rec/s · 38 records behind`. */
function LiveProgress({ scan }: { readonly scan: Scan }) {
  const { state, model, samples, input } = scan
  if (state === 'paused' && input !== null) return <PausedProgress model={model} input={input} />
  if (state !== 'running') return 'Stopped'
  const failedCount = failedPartitions(model).length
  // The end of an unreadable partition is unknown.
  const lag =
    failedCount > 0
      ? `${plural(failedCount, 'partition')} not readable`
      : lagText(recordsBehind(model.partitions))
  const rate = recentRate(samples)
  return (
    <span title="Records read per second in the last seconds, and records of the topic that were not read yet">
      {rate === null ? lag : `${formatRate(rate)} · ${lag}`}
    </span>
  )
}

/** `Paused, 1 204 records behind`. A paused scan receives no events, so this queries the end offsets itself. */
function PausedProgress({ model, input }: { readonly model: ScanModel; readonly input: ScanInput }) {
  const { data } = useQuery(topicQueries.get(useClient(), input.connectionId, input.topic))
  const ends = new Map(data?.partitions.map(({ partition, endOffset }) => [partition, endOffset]))
  const behind = recordsBehind(
    model.partitions.map(({ partition, position, toOffset }) => ({
      position,
      toOffset: Math.max(toOffset, ends.get(partition) ?? 0),
    })),
  )
  return `Paused, ${lagText(behind)}`
}

function lagText(behind: number): string {
  return behind === 0 ? 'up to date' : `${plural(behind, 'record')} behind`
}

/** `1 305 885 of 2 418 306 read · 2 s left`. */
function ReadProgress({ scan, histogram }: RunRowProps) {
  const { model, state, input } = scan
  const read = formatInteger(model.scannedRecords)
  const totalCount = histogram === null ? null : Math.max(histogram.recordCount, model.scannedRecords)
  if (state === 'idle' || (state === 'failed' && model.scannedRecords === 0)) return ''
  if (model.end === 'end') {
    const { length: partitionCount } = model.partitions
    const { length: failedCount } = failedPartitions(model)
    if (failedCount > 0)
      return `${read} read, ${partitionCount - failedCount} of ${plural(partitionCount, 'partition')}`
    return model.scannedRecords === 0 ? '' : `All ${read} read`
  }
  if (totalCount === null) return `${read} read`
  const total =
    input?.readLimit === null || state !== 'running'
      ? totalCount
      : Math.min(totalCount, input?.readLimit ?? totalCount)
  const progress = `${read} of ${formatInteger(total)} read`
  const leftMs = (model.elapsedMs * (total - model.scannedRecords)) / Math.max(1, model.scannedRecords)
  const showsTimeLeft = state === 'running' && model.elapsedMs > MIN_ESTIMATE_MS && leftMs >= 1_000
  return showsTimeLeft ? `${progress} · ${formatDuration(Math.round(leftMs / 1_000) * 1_000)} left` : progress
}

/** Minimum scan duration before the remaining time is shown, because earlier estimates are unreliable. */
const MIN_ESTIMATE_MS = 500
