/**
 * Decides whether the kept batches of a partition are still what a fetch would return. Below its last stable offset, a log changes
 * in only these ways, and each has its check:
 *
 * - The topic is created again. Batches are kept under the id of their topic, which the fetch of the check names too.
 * - Its end is truncated, or it returns to a backup. Batches are kept under the leader's epoch, and the newest one must still be
 *   in the log. Two logs that have the same offset in the same epoch are equal up to there (KIP-101).
 * - Its start is deleted. The fetch of the check returns the log start offset.
 * - It is compacted. `cleanup.policy` must be `delete` when batches are kept, and when they are used.
 *
 * The check always sends a Fetch, because that alone proves the right to read.
 */

import { KIB } from '#broker/base'
import type { FetchedPartition, OffsetResult } from '#broker/client'
import { type BatchHeader, tryReadBatchHeader } from '#broker/protocol'
import type { FetchPipeline, PartitionFetch } from './fetch-pipeline.ts'
import type { GatheredLookups } from './gathered-lookups.ts'

/** A larger batch is looked up by its timestamp, which needs no transfer. */
const MAX_REFETCHED_BYTES = 4 * KIB
/**
 * One read also fetches larger batches again, up to this size in all. A lookup cannot tell other records with the same
 * timestamps, such as those of a test that runs again after a restore.
 */
export const MAX_COMPARED_BYTES = 256 * KIB

interface CheckOptions {
  /** True to fetch the batch again, whatever its size. */
  readonly isCompared?: boolean
  readonly lookups: Pick<GatheredLookups, 'listOffsets'>
  readonly send: FetchPipeline['fetch']
  /** Names the partition, its leader and the limits. */
  readonly base: Omit<PartitionFetch, 'expectedBytes'>
}

type BatchPlace = Pick<
  BatchHeader,
  'baseOffset' | 'lastOffset' | 'sizeBytes' | 'maxTimestampMs' | 'partitionLeaderEpoch'
>

export function isLookedUpByTime({ sizeBytes, maxTimestampMs }: BatchPlace): boolean {
  return sizeBytes > MAX_REFETCHED_BYTES && maxTimestampMs >= 0
}

/** Returns true if the lookup of a batch's highest timestamp has led to this batch. */
export function isBatchAt(batch: BatchPlace, found: OffsetResult): boolean {
  return (
    found.timestampMs === batch.maxTimestampMs &&
    found.leaderEpoch === batch.partitionLeaderEpoch &&
    found.offset >= batch.baseOffset &&
    found.offset <= batch.lastOffset
  )
}

/** Returns the leader's response if the log still has this batch. @throws KafkaError. */
export async function confirmNewestBatch(
  newest: BatchHeader,
  { lookups, send, base, isCompared }: CheckOptions,
): Promise<FetchedPartition | 'outdated' | 'throttled'> {
  const { target, signal, timeoutMs } = base
  const fetchAt = async (fetchOffset: number, maxBytes: number) => {
    const response = await send({
      ...base,
      target: { ...target, fetchOffset, maxBytes },
      isolation: 'readCommitted',
      expectedBytes: maxBytes,
      maxWaitMs: 0,
    })
    if (response === null) return 'throttled'
    return response.error === null && response.lastStableOffset > newest.lastOffset ? response : 'outdated'
  }
  if (!isCompared && isLookedUpByTime(newest)) {
    const { topic, partition } = target
    const [response, [found]] = await Promise.all([
      fetchAt(newest.lastOffset + 1, 1),
      lookups.listOffsets([{ topic, partition, timestampMs: newest.maxTimestampMs }], { signal, timeoutMs }),
    ])
    // Otherwise, an earlier batch may only have a later timestamp.
    if (typeof response === 'string' || (found !== undefined && isBatchAt(newest, found))) return response
  }
  const response = await fetchAt(newest.lastOffset, newest.sizeBytes)
  if (typeof response === 'string') return response
  const batch = tryReadBatchHeader(response.records)
  const isSame =
    batch?.crc === newest.crc &&
    batch.baseOffset === newest.baseOffset &&
    batch.partitionLeaderEpoch === newest.partitionLeaderEpoch
  return isSame ? response : 'outdated'
}
