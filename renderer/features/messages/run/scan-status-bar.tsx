/**
 * The scan status bar below the filter field. It shows the record count, a histogram, the progress, and buttons that
 * control the scan.
 */

import { useQuery } from '@tanstack/react-query'
import { Pause, Play, Square } from 'lucide-react'
import { type ReactNode, useMemo } from 'react'
import { formatDuration, formatInteger, formatRate, plural } from '#broker/data'
import type { ScanInput } from '#contract/kafka/messages'
import type { Histogram } from '#contract/types/histogram'
import { toOnlyTopic } from '#logic/records/scan-topics'
import { useClient } from '../../../bridge/client-context.tsx'
import { topicQueries } from '../../../domain/requests/queries.ts'
import { FigureValue } from '../../../domain/values/figure-value.tsx'
import { Button } from '../../../ui/button.tsx'
import { liveBars, recentRate } from '../scan/live-series.ts'
import {
  calculateLag,
  countRest,
  failedPartitions,
  hasOmissions,
  hasReadNothing,
  type ScanModel,
} from '../scan/scan-model.ts'
import { countRange, formatResultCount } from '../scan/scan-text.ts'
import type { Scan } from '../scan/use-scan.ts'
import { countMatchesPerBar, markScannedBars, type TimeBars } from './histogram-model.ts'
import { TimeHistogram } from './time-histogram.tsx'
import './scan-status-bar.css'

export interface ScanStatusBarProps {
  readonly scan: Scan
  readonly isFiltered: boolean
  readonly histogram: Histogram | null
  readonly newerRecordCount: number
  /** Why the topic can have fewer records than offsets, or null. */
  readonly offsetGapReason: string | null
  readonly onSelectTimeRange: (timeRange: { readonly fromMs: number; readonly toMs: number }) => void
  /** Replaces the histogram. */
  readonly sortNote: ReactNode
  readonly children: ReactNode
}

export function ScanStatusBar(props: ScanStatusBarProps) {
  const { scan, isFiltered } = props
  const { model, state } = scan
  const isLive = scan.input?.from.type === 'live'
  const rangeCount = isFiltered ? null : countRange(scan, props.offsetGapReason)
  return (
    <div className="scan-status-bar" role="region" aria-label="Progress">
      <strong role="status" className="scan-count">
        {rangeCount === null ? (
          formatResultCount(scan, isFiltered)
        ) : (
          <>
            {scan.input?.order === 'oldest' ? 'Oldest' : 'Newest'} {formatInteger(model.rows.length)} of{' '}
            <FigureValue figure={rangeCount} format={formatInteger} hasWords />
          </>
        )}
      </strong>
      {props.sortNote ?? (isLive ? <LiveHistogram {...props} /> : <RangeHistogram {...props} />)}
      <span className="secondary nowrap">
        {isLive ? <LiveProgress scan={scan} /> : <ReadProgress {...props} />}
      </span>
      <span className="scan-buttons">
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
        {state === 'ended' && !isLive && model.rest.length > 0 && !hasReadNothing(model) && (
          <ReadMoreButton {...props} />
        )}
      </span>
      {props.children}
    </div>
  )
}

/** A button that continues a scan that the user stopped or that reached a limit. */
function ReadMoreButton({ scan }: ScanStatusBarProps) {
  const { model } = scan
  // An empty list has this button in its middle.
  if (model.end === 'budget') return model.rows.length > 0 && <SearchMoreButton scan={scan} />
  return (
    <Button icon={model.end === null ? <Play size={13} /> : undefined} onClick={scan.readMore}>
      {model.end === null ? 'Continue' : 'Read more'}
    </Button>
  )
}

/** The main button of a search that has stopped before the end of its range. */
export function SearchMoreButton({ scan }: { readonly scan: Scan }) {
  return (
    <Button variant="primary" onClick={scan.readMore}>
      Search {formatInteger(countRest(scan.model))} more
    </Button>
  )
}

function RangeHistogram({ scan, histogram, isFiltered, onSelectTimeRange }: ScanStatusBarProps) {
  const { model, input } = scan
  const order = input?.order ?? 'newest'
  const scannedFlags = useMemo(
    () => (histogram === null ? [] : markScannedBars(histogram, model, order)),
    [histogram, model, order],
  )
  const matchCounts = useMemo(
    () => (histogram === null || !isFiltered ? [] : countMatchesPerBar(histogram, model.rows)),
    [histogram, isFiltered, model.rows],
  )
  if (histogram === null || histogram.counts.length === 0) return <span className="fill" />
  return (
    <>
      <TimeHistogram
        bars={histogram}
        scannedFlags={scannedFlags}
        matchCounts={matchCounts}
        onSelectTimeRange={onSelectTimeRange}
      />
      {histogram.isSampled && (
        <span
          className="secondary nowrap"
          title="Timestamps are out of order, so Kafka cannot count the records by time. The bars are estimated from a few batches."
        >
          Bars estimated
        </span>
      )}
    </>
  )
}

const NO_SCANNED_FLAGS: readonly boolean[] = []

function LiveHistogram({ scan, isFiltered }: ScanStatusBarProps) {
  const bars = useMemo(() => liveBars(scan.samples), [scan.samples])
  const scannedFlags = useMemo(() => bars?.counts.map(() => true) ?? NO_SCANNED_FLAGS, [bars])
  if (bars === null) return <span className="fill" />
  const visibleBars: TimeBars = bars
  return (
    <TimeHistogram
      bars={visibleBars}
      scannedFlags={scannedFlags}
      matchCounts={isFiltered ? bars.matches : []}
      onSelectTimeRange={null}
    />
  )
}

/** Shows the rate and lag of a live tail, for example `2,480 rec/s · 38 records behind`. */
function LiveProgress({ scan }: { readonly scan: Scan }) {
  const { state, model, samples, input } = scan
  const only = input && toOnlyTopic(input)
  if (state === 'paused') return only === null ? 'Paused' : <PausedProgress model={model} input={only} />
  if (state !== 'running') return 'Stopped'
  // Records that are written before the tail has found the end of the log are not all shown.
  if (model.partitions.length === 0) return 'Starting'
  const failedCount = failedPartitions(model).length
  // The lag cannot be calculated if a partition is unreadable, because its end offset is unknown.
  const lag =
    failedCount > 0
      ? `${plural(failedCount, 'partition')} not readable`
      : model.heldBack === undefined
        ? formatLag(calculateLag(model.partitions))
        : 'held back'
  const rate = recentRate(samples)
  return (
    <span title="Recent read rate, and the number of records that have not been read yet">
      {rate === null ? lag : `${formatRate(rate)} · ${lag}`}
    </span>
  )
}

/**
 * Shows the lag of a paused live tail, for example `Paused, 1,204 records behind`. A paused scan receives no events, so
 * this component fetches the end offsets.
 */
function PausedProgress({ model, input }: { readonly model: ScanModel; readonly input: ScanInput }) {
  const { data } = useQuery(topicQueries.get(useClient(), input.connectionId, input.topic))
  const endOffsets = new Map(data?.partitions.map(({ partition, endOffset }) => [partition, endOffset]))
  const lagRecords = calculateLag(
    model.partitions.map(({ partition, position, toOffset }) => ({
      position,
      toOffset: Math.max(toOffset, endOffsets.get(partition) ?? 0),
    })),
  )
  return `Paused, ${formatLag(lagRecords)}`
}

function formatLag(lagRecords: number): string {
  return lagRecords === 0 ? 'up to date' : `${plural(lagRecords, 'record')} behind`
}

/** Shows the scan progress, for example `1,305,885 of 2,418,306 read · 2 s left`. */
function ReadProgress({ scan, isFiltered, histogram, newerRecordCount }: ScanStatusBarProps) {
  const { model, state } = scan
  const readCountText = formatInteger(model.scannedRecords)
  const restCount = countRest(model)
  const plannedCount =
    model.partitions.length === 0
      ? histogram?.recordCount
      : model.scannedRecords - model.restScannedRecords + restCount
  const rangeRecordCount = plannedCount === undefined ? null : Math.max(plannedCount, model.scannedRecords)
  if (state === 'idle' || (state === 'failed' && model.scannedRecords === 0)) return ''
  if (state === 'ended' && hasReadNothing(model)) return ''
  const { length: failedCount } = failedPartitions(model)
  // Without a filter, the count at the left says what was read.
  if (!isFiltered && state === 'ended' && model.end !== null && failedCount === 0)
    return newerRecordCount === 0 ? '' : `Up to ${formatInteger(newerRecordCount)} newer not read`
  if (model.end === 'end') {
    const { length: partitionCount } = model.partitions
    if (failedCount > 0)
      return `${readCountText} read, ${partitionCount - failedCount} of ${plural(partitionCount, 'partition')}`
    if (model.scannedRecords === 0) return ''
    if (hasOmissions(model)) return `${readCountText} read`
    return newerRecordCount === 0
      ? `All ${readCountText} read`
      : `${readCountText} read · up to ${formatInteger(newerRecordCount)} newer not read`
  }
  if (rangeRecordCount === null) return `${readCountText} read`
  // A page ends at its limit, so the time for the whole range says nothing.
  const pageRowCount = model.previousTotals.rowCount + (scan.input?.limit ?? 0)
  if (!isFiltered && model.end === null && pageRowCount < rangeRecordCount)
    return `${formatInteger(model.rows.length)} of ${formatInteger(pageRowCount)} read`
  const progress = `${readCountText} of ${formatInteger(rangeRecordCount)} read`
  // Without a record there is no speed, for example while the link is down.
  if (model.scannedRecords === 0) return progress
  const remainingMs = (model.elapsedMs * (rangeRecordCount - model.scannedRecords)) / model.scannedRecords
  const showsTimeLeft =
    state === 'running' && model.elapsedMs > MIN_ELAPSED_MS_FOR_ESTIMATE && remainingMs >= 1_000
  return showsTimeLeft
    ? `${progress} · ${formatDuration(Math.round(remainingMs / 1_000) * 1_000)} left`
    : progress
}

/** Minimum scan duration before the remaining time is shown, because earlier estimates are unreliable. */
const MIN_ELAPSED_MS_FOR_ESTIMATE = 500
