/**
 * Estimates the bytes of a range of offsets. A fetch has a size but no end offset, so a larger one brings batches that are already
 * known. A smaller one ends inside a batch, which must then be fetched again.
 */

import { BoundedCache, KIB, MIB, partitionKey } from '#broker/base'
import type { FetchedPartition } from '#broker/client'
import { type BatchHeader, tryReadBatchHeader } from '#broker/protocol'
import type { FetchTarget } from './fetch-pipeline.ts'

const MAX_REMEMBERED = 20_000
/** Before the first response of a topic. */
const ASSUMED_RECORD_BYTES = KIB
const MIN_FIRST_FETCH_BYTES = 64 * KIB
/** The batches of a topic are seldom of exactly one size. */
const MARGIN = 1.04
/** A smaller fetch saves little beside its headers, and can cost a round trip. */
const MIN_FETCH_BYTES = 2 * KIB
/** As `maxBytes` of the first partition of a request, it brings exactly one batch. */
export const ONE_BATCH = 1
/** Batches of this size are fetched one by one, so that no fetch ends inside one, if the open fetches still fill the link. */
const SINGLE_LIMITS = { batchBytes: 48 * KIB, openBytes: MIB }
/** The weight of the latest response in the average of its topic. */
const LATEST_WEIGHT = 0.25

/** The batches of the latest response. */
interface Sample {
  readonly batchBytes: number
  readonly batchOffsetCount: number
  readonly endOffset: number
  readonly highWatermark: number
  /** The batch in which the response has ended. */
  readonly cutBatch: BatchHeader | null
}

export class FetchSizes {
  /** By partition, and by topic for the partitions that have none. */
  readonly #samples = new BoundedCache<string, Sample>(MAX_REMEMBERED)
  readonly #batchBytesByTopic = new BoundedCache<string, number>(MAX_REMEMBERED)

  knows({ topic }: FetchTarget): boolean {
    return this.#batchBytesByTopic.has(topic)
  }

  /** `batches` are the whole batches of the response. */
  note(response: FetchedPartition, batches: readonly BatchHeader[]): void {
    const [first, last] = [batches[0], batches.at(-1)]
    const noteSize = (batchBytes: number) => {
      const averageBytes = this.#batchBytesByTopic.get(response.topic) ?? batchBytes
      this.#batchBytesByTopic.set(response.topic, averageBytes + (batchBytes - averageBytes) * LATEST_WEIGHT)
    }
    if (first === undefined || last === undefined) {
      const cutBatch = tryReadBatchHeader(response.records)
      if (cutBatch !== null) noteSize(cutBatch.sizeBytes)
      return
    }
    const sizeBytes = last.position + last.sizeBytes
    const sample = {
      batchBytes: sizeBytes / batches.length,
      batchOffsetCount: Math.max(1, (last.lastOffset + 1 - first.baseOffset) / batches.length),
      endOffset: last.lastOffset + 1,
      highWatermark: response.highWatermark,
      cutBatch: tryReadBatchHeader(response.records.subarray(sizeBytes)),
    }
    noteSize(sample.batchBytes)
    this.#samples.set(partitionKey(response), sample).set(response.topic, sample)
  }

  /** `maxBytes` exceeds that of the target only for a single batch. `openCount` fetches of the read are under way. */
  estimate(
    target: FetchTarget,
    openCount: number,
  ): { readonly maxBytes: number; readonly expectedBytes: number } {
    const { fetchOffset, endOffset = Number.POSITIVE_INFINITY } = target
    const offsetCount = endOffset - fetchOffset
    const own = this.#samples.get(partitionKey(target))
    const sample = own ?? this.#samples.get(target.topic)
    const usualBytes = this.#batchBytesByTopic.get(target.topic) ?? 0
    const needsOne =
      usualBytes >= target.maxBytes / 2 || offsetCount <= (sample?.batchOffsetCount ?? offsetCount)
    if (
      usualBytes >= SINGLE_LIMITS.batchBytes &&
      (needsOne || usualBytes * openCount >= SINGLE_LIMITS.openBytes)
    )
      return { maxBytes: ONE_BATCH, expectedBytes: Math.ceil(usualBytes) }
    if (sample === undefined) {
      const expectedBytes = Math.min(target.maxBytes, offsetCount * ASSUMED_RECORD_BYTES)
      return { maxBytes: Math.max(MIN_FIRST_FETCH_BYTES, expectedBytes), expectedBytes }
    }
    const isAtBatchStart = own?.endOffset === fetchOffset
    const cutBatch = isAtBatchStart ? own.cutBatch : null
    if (cutBatch !== null && cutBatch.lastOffset + 1 >= endOffset)
      return { maxBytes: cutBatch.sizeBytes, expectedBytes: cutBatch.sizeBytes }
    const batchBytes = sample.batchBytes * MARGIN
    const batchCount = offsetCount / sample.batchOffsetCount
    const limitBytes = Math.max(1, Math.floor(target.maxBytes / batchBytes)) * batchBytes
    // A fetch that starts inside a batch brings all of it.
    const neededBytes = (isAtBatchStart ? batchCount : Math.ceil(batchCount)) * batchBytes
    const expectedBytes = Math.ceil(
      Math.max(MIN_FETCH_BYTES, cutBatch?.sizeBytes ?? 0, Math.min(limitBytes, neededBytes)),
    )
    // Nothing follows the end of the log.
    const isAtLogEnd = own !== undefined && endOffset >= own.highWatermark
    return { maxBytes: Math.max(expectedBytes, isAtLogEnd ? Math.ceil(limitBytes) : 0), expectedBytes }
  }
}
