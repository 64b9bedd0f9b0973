/** Short texts about the result of a scan, and about partitions and batches that it could not read. */
import type { PartitionProgress } from '#contract/messages'
import { formatPartitions } from '../../../domain/partition-picker-text.ts'
import { formatInteger, plural } from '../../../lib/format-number.ts'
import type { SkippedPartition } from './scan-model.ts'
import type { ScanSnapshot } from './scan-session.ts'

/** Maximum number of partitions to list. The rest appear as a count. */
const MAX_NAMED = 5

/** The number of records or matches. After a failure, it describes the loaded rows that the list still shows. */
export function countText(scan: Omit<ScanSnapshot, 'samples'>, isFiltered: boolean): string {
  const { model, state, staleRows, staleRowsMatchFilter } = scan
  if (state === 'failed' && scan.error?.code === 'invalid-input') return 'Not searched'
  if (state === 'failed' && staleRows.length > 0) {
    if (!isFiltered) return plural(staleRows.length, 'loaded record')
    return staleRowsMatchFilter ? plural(staleRows.length, 'loaded match', 'loaded matches') : 'Not searched'
  }
  const staleCount = staleRowsMatchFilter && state === 'running' ? staleRows.length : 0
  const matchCount = Math.max(staleCount, model.matchedRecords)
  if (isFiltered) return plural(matchCount, 'match', 'matches')
  return plural(scan.input?.from.type === 'live' ? matchCount : model.rows.length, 'record')
}

/** Returns a list such as `0, 3, 6, 9, 12 and 328 more`. Short lists are not abbreviated. */
export function namePartitions(partitions: readonly number[]): string {
  const all = formatPartitions(partitions)
  const moreCount = partitions.length - MAX_NAMED
  if (moreCount <= 0 || all.split(', ').length <= MAX_NAMED) return all
  return `${partitions.slice(0, MAX_NAMED).join(', ')} and ${formatInteger(moreCount)} more`
}

/** The partitions that could not be read, and the reason if it is the same for all. */
export function failedText(failed: readonly PartitionProgress[], partitionCount: number): string {
  const names = namePartitions(failed.map(({ partition }) => partition))
  const reasons = new Set(failed.map(({ error }) => error))
  const [reason] = reasons.size === 1 ? reasons : [null]
  const why = reason === null || reason === undefined ? '' : ` ${reason}`
  if (failed.length === 1) return `Partition ${names} could not be read.${why}`
  const count = `${formatInteger(failed.length)} of ${formatInteger(partitionCount)} partitions`
  return `${count} could not be read: ${names}.${why}`
}

/** The skipped batch, or the number of batches and their partitions. */
export function skippedText(skipped: readonly SkippedPartition[]): string {
  const [first] = skipped
  if (first === undefined) return ''
  const place = `partition ${first.partition}, offset ${formatInteger(first.offset)}`
  const batchCount = countBatches(skipped)
  if (batchCount === 1) return `P${place.slice(1)}: ${first.reason}.`
  const names = namePartitions(skipped.map(({ partition }) => partition))
  const where = skipped.length === 1 ? `partition ${names}` : `partitions ${names}`
  return `${plural(batchCount, 'batch', 'batches')} of ${where} were skipped. The first is at ${place}: ${first.reason}.`
}

export function countBatches(skipped: readonly SkippedPartition[]): number {
  return skipped.reduce((sum, { batchCount }) => sum + batchCount, 0)
}
