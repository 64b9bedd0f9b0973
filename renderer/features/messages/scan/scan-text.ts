/** Formats the status messages of a scan: the result count, and the partitions and batches that could not be read. */

import { formatInteger, formatNames, plural } from '#broker/data'
import { exactFigure, type Figure, withDoubt } from '#contract/figure'
import type { PartitionProgress } from '#contract/kafka/messages'
import { formatPartitions } from '#logic/records/partition-text'
import { countTailOffsets } from '#logic/records/range'
import { nowMs } from '../../../lib/now.ts'
import {
  countRest,
  failedPartitions,
  hasOmissions,
  hasReadNothing,
  type SkippedPartition,
} from './scan-model.ts'
import type { ScanSnapshot } from './scan-session.ts'

/** Maximum number of partitions to list. Any further partitions are shown as a count. */
const MAX_LISTED_PARTITIONS = 5

/**
 * Formats the number of records or matches. If the scan failed or has read nothing yet, counts the previously loaded
 * rows that the table still shows.
 */
export function formatResultCount(scan: Omit<ScanSnapshot, 'samples'>, isFiltered: boolean): string {
  const { model, state, staleRows, staleRowsMatchFilter } = scan
  if (state === 'failed' && scan.error?.code === 'invalid-input') return 'Not searched'
  if (state === 'failed' && staleRows.length > 0) {
    if (!isFiltered) return plural(staleRows.length, 'loaded record')
    return staleRowsMatchFilter ? plural(staleRows.length, 'loaded match', 'loaded matches') : 'Not searched'
  }
  const staleCount = staleRowsMatchFilter && state === 'running' ? staleRows.length : 0
  if (staleCount > 0 && isFiltered && model.scannedRecords === 0)
    return plural(staleCount, 'loaded match', 'loaded matches')
  if (hasReadNothing(model) || (state === 'failed' && model.scannedRecords === 0 && model.rows.length === 0))
    return isFiltered ? 'Not searched' : 'Not read'
  const isLive = scan.input?.from.type === 'live'
  // A search has also counted the matches that wait for other partitions. Only a live tail drops listed rows.
  const matchCount = Math.max(staleCount, isLive ? model.matchedRecords : model.rows.length)
  if (isFiltered) {
    const isOpen = model.end !== 'end' && (matchCount === 0 || (!isLive && state !== 'running'))
    const count = matchCount === 0 ? 'No match' : plural(matchCount, 'match', 'matches')
    if (isOpen) return `${count} so far`
    return matchCount === 0 && (hasOmissions(model) || model.undecoded)
      ? 'No match in the records that were read'
      : count
  }
  return plural(isLive ? matchCount : model.rows.length, 'record')
}

/**
 * Returns the records of the range of an unfiltered scan: those that are listed, and the offsets that remain. Returns
 * null unless the scan has ended with a rest that it could read.
 */
export function countRange(
  { model, state, input }: Omit<ScanSnapshot, 'samples'>,
  offsetGapReason: string | null,
): Figure | null {
  const isPage = input !== null && input.from.type !== 'live' && state === 'ended' && model.end === 'limit'
  if (!isPage || failedPartitions(model).length > 0 || model.failedTopics?.length) return null
  const hasTime = input.from.type === 'timestamp' || input.to.type === 'timestamp'
  const timeReason = hasTime
    ? 'These numbers count offsets, and some of their records may be outside the time range.'
    : null
  const tailCount = countTailOffsets(model.rest)
  const tailReason =
    tailCount === 0
      ? (model.heldBack?.message ?? null)
      : 'Newer offsets can still contain records of the time range.'
  const offsets = exactFigure(model.rows.length + countRest(model) - tailCount, nowMs() - model.elapsedMs)
  return withDoubt(withDoubt(offsets, 'atMost', timeReason ?? offsetGapReason), 'atLeast', tailReason)
}

/** Returns a list such as `0, 3, 6, 9, 12 and 328 more`. Short lists are not abbreviated. */
export function abbreviatePartitions(partitions: readonly number[]): string {
  const fullList = formatPartitions(partitions)
  if (fullList.split(', ').length <= MAX_LISTED_PARTITIONS) return fullList
  return formatNames(partitions, { maxCount: MAX_LISTED_PARTITIONS })
}

/**
 * Returns a message that lists the unreadable partitions. If all partitions failed with the same error, the message
 * includes that error.
 */
export function failedPartitionsText(
  partitionsWithErrors: readonly PartitionProgress[],
  partitionCount: number,
): string {
  const partitionList = abbreviatePartitions(partitionsWithErrors.map(({ partition }) => partition))
  const reasons = new Set(partitionsWithErrors.map(({ error }) => error))
  const [reason] = reasons.size === 1 ? reasons : [null]
  const reasonSuffix = reason === null || reason === undefined ? '' : ` ${reason}`
  if (partitionsWithErrors.length === 1) return `Partition ${partitionList} could not be read.${reasonSuffix}`
  const failedCountText = `${formatInteger(partitionsWithErrors.length)} of ${formatInteger(partitionCount)} partitions`
  return `${failedCountText} could not be read: ${partitionList}.${reasonSuffix}`
}

/**
 * Returns a message with the partition and offset of the first skipped batch. If several batches were skipped, the
 * message also gives their count and their partitions.
 */
export function skippedBatchesText(skippedPartitions: readonly SkippedPartition[]): string {
  const [firstSkipped] = skippedPartitions
  if (firstSkipped === undefined) return ''
  const firstLocation = `partition ${firstSkipped.partition}, offset ${formatInteger(firstSkipped.offset)}`
  const batchCount = countBatches(skippedPartitions)
  if (batchCount === 1) return `P${firstLocation.slice(1)}: ${firstSkipped.reason}.`
  const partitionList = abbreviatePartitions(skippedPartitions.map(({ partition }) => partition))
  const partitionsText =
    skippedPartitions.length === 1 ? `partition ${partitionList}` : `partitions ${partitionList}`
  return `Skipped ${plural(batchCount, 'batch', 'batches')} in ${partitionsText}. One is at ${firstLocation}: ${firstSkipped.reason}.`
}

export function countBatches(skippedPartitions: readonly SkippedPartition[]): number {
  return skippedPartitions.reduce((sum, { batchCount }) => sum + batchCount, 0)
}
