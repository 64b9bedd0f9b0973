/** The progress and the result of a copy that was started. */

import { Download } from 'lucide-react'
import { useMemo, useState } from 'react'
import { formatCsvText, formatDuration, formatInteger } from '#broker/data'
import { incomplete } from '#contract/caveat'
import { type Choice, refusal } from '#contract/errors'
import type { Copy, CopyProgress, CopySpec, SkippedRecord } from '#contract/kafka/copy'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { FailureNotice } from '../../domain/requests/failure-notice.tsx'
import { formatDateTime } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { saveFile } from '../../lib/save-file.ts'
import { Button } from '../../ui/button.tsx'
import { TimeSeriesChart } from '../../ui/charts/time-series-chart.tsx'
import { Figure, Figures } from '../../ui/figure.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { Progress, RatioBar } from '../../ui/progress.tsx'
import { Notices, SchemasSection, SkippedSection } from './result-tables.tsx'

const MAX_SHOWN_PARTITIONS = 24
const MAX_SAMPLES = 600
const MIN_CHART_MS = 60_000
const SAMPLE_INTERVAL_MS = 1_000
/** A longer time without progress is a pause or an outage. */
const GAP_MS = 10_000
/** The time that is left is estimated from this many samples. */
const ESTIMATE_SAMPLES = 10

interface Sample {
  readonly atMs: number
  readonly written: number
  readonly fraction: number
}

export function ProgressPane({
  copy,
  spec,
  skipped,
  onChoose,
}: {
  readonly copy: Copy
  readonly spec: CopySpec
  readonly skipped: readonly SkippedRecord[]
  readonly onChoose: (choice: Choice) => void
}) {
  const { timeZone } = useSettings().settings
  const { state, message, progress, choices } = copy
  const { read, written, filtered, skipped: skippedCount } = progress.counts
  const samples = useSamples(progress)
  const limit = spec.speed.type === 'rate' ? spec.speed.recordsPerSecond : null
  const rates = useMemo(() => toRates(samples, limit), [samples, limit])
  const leftMs = state === 'running' ? estimateLeftMs(samples) : null
  const firstMs = samples[0]?.atMs ?? copy.startedAtMs
  const isActive = state === 'running' || state === 'waiting'
  return (
    <>
      <div className="copy-summary">
        <Figures>
          <Figure label="read">{`${Math.min(state === 'done' ? 100 : 99, Math.floor(100 * progress.fraction))} %`}</Figure>
          <Figure label={`${written === 1 ? 'record' : 'records'} written`}>{formatInteger(written)}</Figure>
          {leftMs !== null && (
            <Figure label="left">{formatDuration(Math.ceil(leftMs / 1_000) * 1_000)}</Figure>
          )}
        </Figures>
        <Progress ratio={progress.fraction} label="Read" />
        <p className="secondary" role="status" hidden={choices !== undefined && read === written}>
          {formatInteger(read)} read: {formatInteger(written)} written, {formatInteger(filtered)} filtered
          out,{' '}
          <span className={skippedCount > 0 ? 'copy-skipped-count' : undefined}>
            {formatInteger(skippedCount)} skipped
          </span>
          .{isActive && ' The copy continues if you close this tab.'}
          {spec.target.type === 'file' && ` The file is ${spec.target.path}.`}
          {state === 'cancelled' && ' The written records are kept.'}
        </p>
        {choices && <FailureNotice error={refusal(message ?? '', choices)} onChoose={onChoose} />}
        <Notices
          problem={state === 'failed' && choices === undefined ? message : null}
          caveats={[
            ...(state === 'waiting' ? [incomplete('unreadable', `${message} Loupe keeps trying.`)] : []),
            ...progress.caveats,
          ]}
        />
      </div>
      {(isActive || samples.length > 2) && (
        <Section title="Records written per second">
          <TimeSeriesChart
            label="Records written per second"
            data={rates}
            unit="records"
            timeZone={timeZone}
            gapMs={GAP_MS}
            range={{ fromMs: firstMs, toMs: Math.max(firstMs + MIN_CHART_MS, samples.at(-1)?.atMs ?? 0) }}
            height={160}
            emptyText="Waiting for the first records"
          />
        </Section>
      )}
      <PartitionsSection partitions={progress.partitions} />
      <SkippedSection
        title="Skipped"
        records={skipped}
        count={skippedCount}
        source={spec.source}
        aside={
          <Button
            isSmall
            icon={<Download size={13} />}
            onClick={() => saveFile('skipped.csv', toCsv(skipped, spec.source.type === 'topic'))}
          >
            Export
          </Button>
        }
      />
      <SchemasSection schemas={progress.schemas} />
      <StatusBarText>Started at {formatDateTime(copy.startedAtMs, timeZone).slice(0, 19)}</StatusBarText>
    </>
  )
}

function PartitionsSection({ partitions }: Pick<CopyProgress, 'partitions'>) {
  if (partitions.length === 0) return null
  const shares = partitions.map(({ partition, from, position, to }) => ({
    partition,
    share: to === from ? 1 : (position - from) / (to - from),
  }))
  const isCut = shares.length > MAX_SHOWN_PARTITIONS
  const shownShares = isCut
    ? shares.toSorted((a, b) => a.share - b.share).slice(0, MAX_SHOWN_PARTITIONS)
    : shares
  return (
    <Section
      title="Source partitions"
      remark={isCut ? `Share read in the slowest of ${shares.length}` : 'Share read'}
    >
      <ul className="copy-partitions">
        {shownShares.map(({ partition, share }) => (
          <li key={partition}>
            <span className="mono">{partition}</span>
            <RatioBar ratio={share} />
            <span className="secondary">{Math.floor(100 * share)} %</span>
          </li>
        ))}
      </ul>
    </Section>
  )
}

/** Collects the progress while the page is open. */
function useSamples({ counts: { written }, fraction }: CopyProgress): readonly Sample[] {
  const [samples, setSamples] = useState<readonly Sample[]>([])
  const last = samples.at(-1)
  const atMs = nowMs()
  if (last === undefined || (fraction !== last.fraction && atMs - last.atMs >= SAMPLE_INTERVAL_MS))
    setSamples([...samples.slice(-MAX_SAMPLES), { atMs, written, fraction }])
  return samples
}

function toRates(samples: readonly Sample[], limit: number | null) {
  const laterSamples = samples.slice(1)
  const values = laterSamples.map(({ atMs, written }, index) => {
    const previous = samples[index]
    return previous === undefined
      ? null
      : Math.round((1_000 * (written - previous.written)) / (atMs - previous.atMs))
  })
  const limitSeries =
    limit === null ? [] : [{ name: 'Limit', isDashed: true, values: values.map(() => limit) }]
  return {
    timesMs: laterSamples.map(({ atMs }) => atMs),
    series: [{ name: 'Written', values }, ...limitSeries],
  }
}

function estimateLeftMs(samples: readonly Sample[]): number | null {
  const [first] = samples.slice(-ESTIMATE_SAMPLES)
  const last = samples.at(-1)
  if (first === undefined || last === undefined || last.fraction <= first.fraction) return null
  return ((1 - last.fraction) * (last.atMs - first.atMs)) / (last.fraction - first.fraction)
}

function toCsv(skipped: readonly SkippedRecord[], isTopic: boolean): string {
  const lines = skipped.map(({ partition, offset, reason }) =>
    [...(isTopic ? [partition] : []), offset, formatCsvText(reason, 'spreadsheet')].join(),
  )
  return [isTopic ? 'partition,offset,reason' : 'line,reason', ...lines, ''].join('\r\n')
}
