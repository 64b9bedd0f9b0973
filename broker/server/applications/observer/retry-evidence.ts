/**
 * Decides whether an equal record is a retry. With the same timestamp, it is. Some clients, such as kafkajs, give a retry
 * a new timestamp, but so does a heartbeat. Then one of two things must hold:
 * - The client's next write repeats the whole batch, and the client does not send this batch regularly.
 * - The record comes soon, and no third copy comes shortly before or after.
 */

import { isSameList, KIB, SECOND_MS } from '../../../base/index.ts'
import type { RetryDoubt, UnansweredBatch } from '../../../model/index.ts'
import { KafkaError, splitBatches } from '../../../protocol/index.ts'
import type { Exchange } from './observed-client.ts'
import { listDigests, listTimestamps, type WrittenBatch } from './written-batch.ts'

/** A record with a new timestamp is no retry after this time. */
const MAX_RESTAMPED_WAIT_MS = 30 * SECOND_MS
/** A third copy counts within this many times the distance of the first two, plus the slack. */
const REPEAT_DISTANCES = 3
const REPEAT_SLACK_MS = 2 * SECOND_MS
/** A shorter distance is the back-off of a retry, and not the period of a timer. */
const MIN_PERIOD_MS = 500
const EARLIER_RECORDS = 200
const EARLIER_BYTES = 256 * KIB

interface Candidate {
  readonly batch: UnansweredBatch
  readonly written: WrittenBatch
  readonly digests: readonly number[]
  /** True if this is the first request of the client to the topic since the batch. */
  readonly isNextWrite: boolean
}

/** `isAt` and `doubtAt` take the index of a written record that equals a record of the batch. */
export function findRetry({ batch, written, digests, isNextWrite }: Candidate, exchange: Exchange) {
  const atMs = exchange.tallies.nowMs
  const distanceMs = atMs - batch.atMs
  const windowMs = REPEAT_DISTANCES * distanceMs + REPEAT_SLACK_MS
  const stamps = new Set(batch.digests.map((digest, index) => `${digest} ${batch.timestampsMs[index]}`))
  const timestampsMs = listTimestamps(written, digests.length)
  const hasOldTimestamp = digests.map((digest, index) => stamps.has(`${digest} ${timestampsMs[index]}`))
  // The copy before a retry is its original, and says nothing about the habits of the client.
  const earlier =
    hasOldTimestamp.every(Boolean) || batch.isRetry ? [] : readEarlier(batch, { exchange, windowMs })
  const doubt: RetryDoubt = {
    atMs,
    distanceMs,
    untilMs: atMs + windowMs,
    isWholeBatch: isNextWrite && isSameList(digests, batch.digests),
    hasOtherWrites: batch.isRetry || earlier.some((each) => !isSameList(each.digests, batch.digests)),
  }
  const repeated = new Set(earlier.flatMap((each) => listRepeats(batch, { ...each, doubt })))
  return {
    isAt: (index: number) =>
      hasOldTimestamp[index] === true ||
      (distanceMs <= MAX_RESTAMPED_WAIT_MS && !repeated.has(digests[index] ?? 0)),
    doubtAt: (index: number) => (hasOldTimestamp[index] === true ? undefined : doubt),
  }
}

/** Returns the digests of another write that may show that the client repeats them on purpose. `gapMs` is its distance. */
export function listRepeats(
  batch: UnansweredBatch,
  {
    digests,
    gapMs,
    doubt,
  }: { readonly digests: readonly number[]; readonly gapMs: number; readonly doubt: RetryDoubt },
): readonly number[] {
  if (!doubt.isWholeBatch) return digests
  const isPeriodic = doubt.distanceMs >= MIN_PERIOD_MS && gapMs >= doubt.distanceMs / 2
  return isSameList(digests, batch.digests) && (isPeriodic || !doubt.hasOtherWrites) ? digests : []
}

/** Returns the batches shortly before a batch, as far as this broker has them. */
function readEarlier(
  { topic, partition, offset, timestampsMs: [firstMs = 0] }: UnansweredBatch,
  { exchange, windowMs }: { readonly exchange: Exchange; readonly windowMs: number },
): { readonly digests: readonly number[]; readonly gapMs: number }[] {
  const log = exchange.context.services.replicas.find(topic, partition)?.log
  if (log === undefined) return []
  try {
    const fetchOffset = Math.max(log.logStartOffset, offset - EARLIER_RECORDS)
    const options = { fetchOffset, maxBytes: EARLIER_BYTES, upperBoundOffset: offset, minOneMessage: false }
    const { records: bytes } = log.read(options)
    return splitBatches(bytes, 'tolerant').flatMap((header) => {
      const gapMs = firstMs - Number(header.maxTimestampMs)
      return gapMs > windowMs
        ? []
        : { gapMs, digests: listDigests({ topic, partition, offset, bytes, header }, EARLIER_RECORDS) }
    })
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return [] // records that cannot be read are no evidence
  }
}
