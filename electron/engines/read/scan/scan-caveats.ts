/** Decides what a scan must say about its result. */

import { countOf } from '#broker/base'
import { TopicReplacedError } from '#broker/client'
import { formatNames } from '#broker/data'
import { advice, approximate, type Caveat, incomplete } from '#contract/caveat'
import type { ScanEvent, ScanInput } from '#contract/kafka/messages'
import { describeUnreadableTime } from '#logic/filter/time-value'
import { describeDeleted, describeReplaced, describeUnreadable } from '../omissions.ts'
import type { ScanRun } from './scan-run.ts'
import { TRUNCATED_ERROR } from './topic-cursors.ts'

export type ScanProgress = Omit<Extract<ScanEvent, { type: 'progress' }>, 'caveats'>

const MASKED_MESSAGE =
  'The conditions were applied to some records with masked values. A condition cannot match a value that masking hides.'

const COMPARED_MASK_MESSAGE =
  'Some of these records have masked values. A condition on such a value was applied to the mask, so it may have matched by mistake.'

export function listScanCaveats(
  input: ScanInput,
  {
    partitions,
    undecoded,
    unreadableTime,
    skippedOffsets,
    isBlind,
  }: Omit<ScanProgress, 'elapsedMs' | 'logs'> & { readonly isBlind: boolean },
  run: Pick<ScanRun, 'hasMissedMaskedRecord' | 'hasFoundMaskedRecord' | 'partitions'>,
): Caveat[] {
  const { topic, filters, predicate } = input
  const { replacedCount, deletedCount, plan } = run.partitions
  // These have a caveat of their own. A live tail loses nothing while it waits, and says that it is waiting.
  const ownErrors = [new TopicReplacedError(topic).message, TRUNCATED_ERROR]
  const awaited = new Set(input.from.type === 'live' ? run.partitions.awaitedPartitions : [])
  const caveats = [
    ...(replacedCount > 0 ? [describeReplaced(topic, replacedCount)] : []),
    ...describeTruncations(topic, partitions, plan.truncatedPartitions),
    ...describeUnreadable(
      partitions.filter(
        ({ partition, error }) => !ownErrors.includes(error ?? '') && !awaited.has(partition),
      ),
    ),
    ...describeDeleted(topic, deletedCount),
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
    const isSearch = filters.length > 0 || predicate !== ''
    caveats.push(
      isSearch
        ? incomplete('undecoded', message, isBlind ? { isBlind } : {})
        : approximate('undecoded', message),
    )
  }
  if (skippedOffsets !== undefined)
    caveats.push(
      incomplete(
        'sampled',
        `The tail has skipped up to ${countOf(skippedOffsets, 'record')} to keep up with the newest records.`,
      ),
    )
  if (unreadableTime !== undefined)
    caveats.push(incomplete('unreadable-time', describeUnreadableTime(unreadableTime)))
  // This must not depend on the hidden values, or a search could guess them.
  if (run.hasMissedMaskedRecord) caveats.push(incomplete('masked', MASKED_MESSAGE))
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

function describeTruncations(
  topic: string,
  partitions: ScanProgress['partitions'],
  planned: readonly number[] = [],
): Caveat[] {
  const rewound = partitions.flatMap(({ partition, truncation }) =>
    truncation ? { partition, ...truncation } : [],
  )
  const cut = [
    ...planned,
    ...partitions.flatMap(({ partition, error }) => (error === TRUNCATED_ERROR ? partition : [])),
  ]
  if (rewound.length + cut.length === 0) return []
  const count = Math.max(1, ...rewound.map((each) => each.count))
  const start = `The log of ${topic} was truncated or restored${count > 1 ? ` ${count} times` : ''} during the read.`
  const places = formatNames(
    rewound.map(({ partition, offset }) => `offset ${offset} of partition ${partition}`),
  )
  const effect =
    rewound.length > 0
      ? `Reading continues at ${places}. Records that were shown from there on may no longer exist, or may appear again.`
      : `Records of ${cut.length === 1 ? 'partition' : 'partitions'} ${formatNames(cut.map(String))} may be missing, or may no longer exist.`
  return [incomplete('truncated', `${start} ${effect}`)]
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
