/** Creates the text of the status bar: the order, the partitions and the options of the scan. */
import { formatBytes, formatInteger, formatRate } from '#broker/data'
import type { ScanSnapshot } from './scan/scan-session.ts'

/** For example: `Newest first, all 6 partitions, committed records only · 350 MiB read at 612,000 rec/s`. */
export function formatScanSummary(
  { input, model }: Pick<ScanSnapshot, 'input' | 'model'>,
  partitionCount: number,
): string {
  if (input === null) return ''
  const isLive = input.from.type === 'live'
  const order = isLive ? 'Live, newest on top' : input.order === 'newest' ? 'Newest first' : 'Oldest first'
  const optionsText = [
    order,
    input.topics.length > 1 && input.partitions.length === 0
      ? `${input.topics.length} topics`
      : formatSelectedPartitions(input.partitions, partitionCount),
    input.isolation === 'readCommitted' ? 'committed records only' : 'also uncommitted records',
  ].join(', ')
  const { scannedRecords, scannedBytes, fetchedBytes, elapsedMs, matchedRecords, rows } = model
  const hasDroppedRows = isLive && matchedRecords > rows.length && rows.length > 0
  const rowCountSuffix = hasDroppedRows
    ? ` · lists ${formatInteger(rows.length)} of ${formatInteger(matchedRecords)} records`
    : ''
  if (scannedRecords === 0) return optionsText + rowCountSuffix
  const rate =
    isLive || elapsedMs < MIN_DURATION_FOR_RATE_MS || scannedRecords < MIN_RECORDS_FOR_RATE
      ? ''
      : ` at ${formatRate((scannedRecords * 1_000) / elapsedMs)}`
  const fetched = fetchedBytes === undefined ? '' : ` · ${formatBytes(fetchedBytes)} from the cluster`
  return `${optionsText} · ${formatBytes(scannedBytes)} read${rate}${fetched}${rowCountSuffix}`
}

/** The read rate is hidden for a scan below either minimum, because such a scan spends most of its time connecting. */
const MIN_DURATION_FOR_RATE_MS = 50
const MIN_RECORDS_FOR_RATE = 5_000

function formatSelectedPartitions(selectedPartitions: readonly number[], partitionCount: number): string {
  const [firstPartition] = selectedPartitions
  if (firstPartition === undefined)
    return partitionCount === 1 ? '1 partition' : `all ${partitionCount} partitions`
  return selectedPartitions.length === 1
    ? `partition ${firstPartition} only`
    : `${selectedPartitions.length} of ${partitionCount} partitions`
}
