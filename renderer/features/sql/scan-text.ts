/** The texts of the status line that shows what a statement reads. */
import { NEWEST_RECORDS, type SqlScope, type TopicScan } from '#contract/sql'
import { formatBytes } from '../../lib/format-bytes.ts'
import { formatDuration } from '../../lib/format-duration.ts'
import { formatInteger, plural } from '../../lib/format-number.ts'
import { formatDate, formatTimeOfDay, type TimeZone } from '../../lib/format-time.ts'

/** Above these limits, the first run asks the user which records to read. */
const LARGE_RECORDS = 200_000
const LARGE_BYTES = 128 * 1024 * 1024

type Scans = readonly TopicScan[]

function sum(scans: Scans, value: (scan: TopicScan) => number | null | undefined): number {
  return scans.reduce((total, scan) => total + (value(scan) ?? 0), 0)
}

export function isLarge(scans: Scans): boolean {
  return (
    sum(scans, (scan) => scan.recordCount) > LARGE_RECORDS ||
    sum(scans, (scan) => scan.sizeBytes) > LARGE_BYTES
  )
}

export function scanText(scans: Scans): { readonly title: string; readonly detail: string } {
  const sizeBytes = sum(scans, (scan) => scan.sizeBytes)
  const skippedCount = sum(scans, (scan) => scan.skippedCount)
  return {
    title: `${plural(
      sum(scans, (scan) => scan.recordCount),
      'record',
    )} to read from Kafka${sizeBytes > 0 ? `, ${formatBytes(sizeBytes)}` : ''}`,
    detail: `${plural(
      sum(scans, (scan) => scan.partitionCount),
      'partition',
    )} of ${scans.map(({ topic }) => topic).join(', ')}${skippedCount > 0 ? `; skips ${plural(skippedCount, 'record')}` : ''}`,
  }
}

/**
 * Inline editor hints that show how many records each condition skips. `start` is the position of the statement in the
 * editor.
 */
export function conditionHints(scans: Scans, start: number) {
  return scans.flatMap(({ textOffset, skippedCount }) =>
    textOffset === null || skippedCount === 0
      ? []
      : { offset: start + textOffset, text: `skips ${plural(skippedCount, 'record')}` },
  )
}

/** Includes the date if it is not today. */
export function snapshotTime(atMs: number, nowMs: number, zone: TimeZone): string {
  const date = formatDate(atMs, zone)
  return `${date === formatDate(nowMs, zone) ? '' : `${date} `}${formatTimeOfDay(atMs, zone).slice(0, 5)}`
}

export function scopeChoices(
  scans: Scans,
  nowMs: number,
  zone: TimeZone,
): { readonly scope: SqlScope; readonly title: string; readonly detail: string }[] {
  const times = scans.flatMap(({ snapshot }) => snapshot?.takenAtMs ?? [])
  const allMs = sum(scans, (scan) => scan.durationMs)
  const newestMs = sum(scans, (scan) => scan.durationMs * Math.min(1, NEWEST_RECORDS / scan.recordCount))
  const accuracy = scans.every(({ isExact }) => isExact) ? 'exact' : 'can miss records'
  const newerCount = sum(scans, (scan) => scan.snapshot?.newerCount)
  const lacks = newerCount === 0 ? 'up to date' : `lacks ${plural(newerCount, 'record')}`
  return [
    ...(times.length === 0
      ? []
      : [
          {
            scope: 'snapshot',
            title: `Snapshot of ${snapshotTime(Math.min(...times), nowMs, zone)}`,
            detail: `${ageText(nowMs - Math.min(...times))}${lacks}`,
          } as const,
        ]),
    {
      scope: 'newest',
      title: `Newest ${formatInteger(NEWEST_RECORDS)}`,
      detail: `${durationText(newestMs)}of each topic`,
    },
    { scope: 'all', title: 'Everything', detail: `${durationText(allMs)}${accuracy}` },
  ]
}

function durationText(ms: number): string {
  return ms < 1_000 ? '' : `about ${formatDuration(Math.round(ms / 1_000) * 1_000)}, `
}

function ageText(ms: number): string {
  return ms < 60_000 ? '' : `${formatDuration(ms - (ms % 60_000))} old, `
}
