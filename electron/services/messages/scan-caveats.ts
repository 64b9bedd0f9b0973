/** Decides what a scan must say about its result. */

import { TopicReplacedError } from '#broker'
import { countOf } from '#broker/base/count-of'
import { advice, approximate, type Caveat, incomplete } from '#contract/caveat'
import { describeUnreadableTime } from '#contract/logic/filter/time-value'
import { describeUnreadTail } from '#contract/logic/records/range'
import type { ScanEvent, ScanInput } from '#contract/messages'
import { describeDeleted, describeReplaced, describeUnreadable } from '../shared/records/omissions.ts'
import { formatNames } from '../shared/runtime/sentence.ts'
import type { ScanRun } from './scan-run.ts'

export type ScanProgress = Omit<Extract<ScanEvent, { type: 'progress' }>, 'caveats'>

const MASKED_MESSAGE =
  'The conditions saw some records with masked values. They cannot match a value that masking hides.'

const COMPARED_MASK_MESSAGE =
  'Some of these records have masked values. A condition on such a value has compared the mask, so it can be true by mistake.'

export function listScanCaveats(
  input: ScanInput,
  {
    partitions,
    undecoded,
    unreadableTime,
    unreadTailOffsets,
    matchedRecords,
  }: Omit<ScanProgress, 'elapsedMs'>,
  run: Pick<ScanRun, 'hasMissedMaskedRecord' | 'hasFoundMaskedRecord' | 'deletedCount' | 'isReplaced'>,
): Caveat[] {
  const { topic, filters, predicate } = input
  const replacedText = run.isReplaced ? new TopicReplacedError(topic).message : undefined
  const caveats = [
    ...(run.isReplaced ? [describeReplaced(topic)] : []),
    ...describeUnreadable(partitions.filter(({ error }) => error !== replacedText)),
    ...describeDeleted(topic, run.deletedCount),
    ...describeDeletedStart(input, partitions),
  ]
  for (const { partition, skipped } of partitions)
    if (skipped !== null)
      caveats.push(
        incomplete(
          'damaged',
          `Partition ${partition} has damaged batches (${skipped.batchCount}), which were skipped: ${skipped.reason}`,
        ),
      )
  if (undecoded !== null) {
    const message = `${countOf(undecoded.count, 'record')} could not be decoded, so output and filters used the raw bytes. ${undecoded.reason}`
    caveats.push((filters.length > 0 || predicate !== '' ? incomplete : approximate)('undecoded', message))
  }
  if (unreadableTime !== undefined)
    caveats.push(incomplete('unreadable-time', describeUnreadableTime(unreadableTime)))
  if (unreadTailOffsets !== undefined) caveats.push(incomplete('late', describeUnreadTail(unreadTailOffsets)))
  // This must not depend on the hidden values, or a search could guess them.
  if (run.hasMissedMaskedRecord && matchedRecords === 0) caveats.push(incomplete('masked', MASKED_MESSAGE))
  const canMatchMask = filters
    .flatMap((filter) => [filter, ...(filter.or ?? [])])
    .some(
      ({ operator, isNegated, target }) =>
        !['partition', 'offset', 'time'].includes(target.type) &&
        operator !== 'exists' &&
        (isNegated || !['equals', 'contains', 'matches'].includes(operator)),
    )
  if (run.hasFoundMaskedRecord && canMatchMask) caveats.push(approximate('masked', COMPARED_MASK_MESSAGE))
  return caveats
}

/** Offset 0 only means "from the start". A continued or limited read has its own reason to begin later. */
function describeDeletedStart(
  { from, ranges, readLimit }: ScanInput,
  partitions: ScanProgress['partitions'],
): Caveat[] {
  if (from.type !== 'offset' || from.offset === 0 || ranges !== undefined || readLimit !== null) return []
  const starts = partitions
    .filter(({ fromOffset }) => fromOffset > from.offset)
    .map(({ partition, fromOffset }) => `${fromOffset} in partition ${partition}`)
  if (starts.length === 0) return []
  return [advice(`Offset ${from.offset} is deleted. The log starts at ${formatNames(starts)}.`, 'deleted')]
}
