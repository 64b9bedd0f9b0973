/** Decides what a scan must say about its result. */
import { countOf } from '#broker/base/count-of'
import type { Caveat } from '#contract/caveat'
import { describeUnreadableTime } from '#contract/logic/filter/time-value'
import { describeUnreadTail } from '#contract/logic/records/range'
import type { ScanEvent, ScanInput } from '#contract/messages'

export type ScanProgress = Omit<Extract<ScanEvent, { type: 'progress' }>, 'caveats'>

const MASKED_MESSAGE =
  'The conditions saw some records with masked values. They cannot match a value that masking hides.'

/** `hasMissedMaskedRecord` is true if a record did not match after masking had changed it. */
export function listScanCaveats(
  { filters, predicate }: Pick<ScanInput, 'filters' | 'predicate'>,
  { partitions, undecoded, unreadableTime, unreadTailOffsets, matchedRecords }: ScanProgress,
  hasMissedMaskedRecord: boolean,
): Caveat[] {
  const caveats: Caveat[] = []
  const add = (code: Caveat['code'], message: string, effect: Caveat['effect'] = 'incomplete') =>
    caveats.push({ code, effect, message })
  for (const { partition, error, skipped } of partitions) {
    if (error !== null) add('unreadable', `Partition ${partition} was not read to its end: ${error}`)
    if (skipped !== null)
      add(
        'damaged',
        `Partition ${partition} has damaged batches (${skipped.batchCount}), which were skipped: ${skipped.reason}`,
      )
  }
  if (undecoded !== null)
    add(
      'undecoded',
      `${countOf(undecoded.count, 'record')} could not be decoded, so output and filters used the raw bytes. ${undecoded.reason}`,
      filters.length > 0 || predicate !== '' ? 'incomplete' : 'approximate',
    )
  if (unreadableTime !== undefined) add('unreadable-time', describeUnreadableTime(unreadableTime))
  if (unreadTailOffsets !== undefined) add('late', describeUnreadTail(unreadTailOffsets))
  // This must not depend on the hidden values, or a search could guess them.
  if (hasMissedMaskedRecord && matchedRecords === 0) add('masked', MASKED_MESSAGE)
  return caveats
}
