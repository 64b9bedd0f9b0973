/** Decides what a scan must say about its result. */
import { TopicReplacedError } from '#broker'
import { countOf } from '#broker/base/count-of'
import { approximate, type Caveat, incomplete } from '#contract/caveat'
import { describeUnreadableTime } from '#contract/logic/filter/time-value'
import { describeUnreadTail } from '#contract/logic/records/range'
import type { ScanEvent, ScanInput } from '#contract/messages'
import { describeDeleted, describeReplaced, describeUnreadable } from '../shared/records/omissions.ts'
import type { ScanRun } from './scan-run.ts'

export type ScanProgress = Omit<Extract<ScanEvent, { type: 'progress' }>, 'caveats'>

const MASKED_MESSAGE =
  'The conditions saw some records with masked values. They cannot match a value that masking hides.'

const COMPARED_MASK_MESSAGE =
  'Some of these records have masked values. A condition on such a value has compared the mask, so it can be true by mistake.'

export function listScanCaveats(
  { topic, filters, predicate }: Pick<ScanInput, 'topic' | 'filters' | 'predicate'>,
  { partitions, undecoded, unreadableTime, unreadTailOffsets, matchedRecords }: ScanProgress,
  run: Pick<ScanRun, 'hasMissedMaskedRecord' | 'hasFoundMaskedRecord' | 'deletedCount' | 'isReplaced'>,
): Caveat[] {
  const replacedText = new TopicReplacedError(topic).message
  const caveats = [
    ...(run.isReplaced ? [describeReplaced(topic)] : []),
    ...describeUnreadable(partitions.filter(({ error }) => error !== replacedText)),
    ...describeDeleted(topic, run.deletedCount),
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
