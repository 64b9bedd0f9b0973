/** Builds the text of the scan banner, which shows how much data a SQL statement will read. */

import { formatBytes, formatDuration, formatInteger, plural } from '#broker/data'
import { NEWEST_RECORD_COUNT, type SqlScope, type TopicScan } from '#contract/kafka/sql'
import { formatDate, formatTimeOfDay, type TimeZone } from '../../lib/format-time.ts'

/**
 * If a statement would read more records or bytes than these limits, the user must choose which records to read before
 * the first run.
 */
const LARGE_SCAN_RECORD_COUNT = 200_000
const LARGE_SCAN_BYTES = 128 * 1024 * 1024

type Scans = readonly TopicScan[]

function sum(scans: Scans, getValue: (scan: TopicScan) => number | null | undefined): number {
  return scans.reduce((total, scan) => total + (getValue(scan) ?? 0), 0)
}

export function isLargeScan(scans: Scans): boolean {
  return (
    sum(scans, (scan) => scan.recordCount) > LARGE_SCAN_RECORD_COUNT ||
    sum(scans, (scan) => scan.sizeBytes) > LARGE_SCAN_BYTES
  )
}

export function describeScans(scans: Scans): { readonly title: string; readonly detail: string } {
  const sizeBytes = sum(scans, (scan) => scan.sizeBytes)
  const skippedCount = sum(scans, (scan) => scan.skippedCount)
  const recordCount = sum(scans, (scan) => scan.recordCount)
  const hasSnapshot = scans.some(({ snapshot }) => snapshot !== null)

  return {
    title:
      hasSnapshot && recordCount === 0 && skippedCount === 0
        ? 'No new records to read from Kafka'
        : `${plural(recordCount, 'record')} to read from Kafka${sizeBytes > 0 ? `, ${formatBytes(sizeBytes)}` : ''}`,
    detail: `${plural(
      sum(scans, (scan) => scan.partitionCount),
      'partition',
    )} of ${scans.map(({ topic }) => topic).join(', ')}${skippedCount > 0 ? `; the query does not need the other ${plural(skippedCount, 'record')}` : ''}`,
  }
}

/**
 * Returns inline editor hints that show how many records each condition lets the scan skip. `statementStart` is the
 * character offset of the statement in the editor.
 */
export function conditionHints(scans: Scans, statementStart: number) {
  return scans.flatMap(({ textOffset, skippedCount }) =>
    textOffset === null || skippedCount === 0
      ? []
      : { offset: statementStart + textOffset, text: `skips ${plural(skippedCount, 'record')}` },
  )
}

/** Formats the time of a snapshot. The date is included only if the snapshot was not taken today. */
export function formatSnapshotTime(atMs: number, nowMs: number, zone: TimeZone): string {
  const date = formatDate(atMs, zone)
  return `${date === formatDate(nowMs, zone) ? '' : `${date} `}${formatTimeOfDay(atMs, zone).slice(0, 5)}`
}

export function scopeChoices(
  scans: Scans,
  nowMs: number,
  zone: TimeZone,
): { readonly scope: SqlScope; readonly title: string; readonly detail: string }[] {
  const snapshotTimesMs = scans.flatMap(({ snapshot }) => snapshot?.takenAtMs ?? [])
  const timedScans = scans.some(({ durationMs }) => durationMs === null) ? [] : scans
  const fullScanDurationMs = sum(timedScans, (scan) => scan.durationMs)
  const newestScanDurationMs = sum(
    timedScans,
    (scan) => (scan.durationMs ?? 0) * Math.min(1, NEWEST_RECORD_COUNT / scan.recordCount),
  )
  const newerCount = sum(scans, (scan) => scan.snapshot?.newerCount)
  const freshnessText = newerCount === 0 ? 'up to date' : `missing ${plural(newerCount, 'record')}`
  return [
    ...(snapshotTimesMs.length === 0
      ? []
      : [
          {
            scope: 'snapshot',
            title: `Snapshot of ${formatSnapshotTime(Math.min(...snapshotTimesMs), nowMs, zone)}`,
            detail: `${agePrefix(nowMs - Math.min(...snapshotTimesMs))}${freshnessText}`,
          } as const,
        ]),
    {
      scope: 'newest',
      title: `Newest ${formatInteger(NEWEST_RECORD_COUNT)}`,
      detail: `${durationPrefix(newestScanDurationMs)}of each topic`,
    },
    { scope: 'all', title: 'Everything', detail: `${durationPrefix(fullScanDurationMs)}exact` },
  ]
}

function durationPrefix(ms: number): string {
  return ms < 1_000 ? '' : `about ${formatDuration(Math.round(ms / 1_000) * 1_000)}, `
}

function agePrefix(ms: number): string {
  return ms < 60_000 ? '' : `${formatDuration(ms - (ms % 60_000))} old, `
}
