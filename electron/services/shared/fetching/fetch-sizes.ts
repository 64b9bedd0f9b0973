/**
 * Estimates the bytes of a range of offsets. A fetch has a size but no end offset, so a larger one brings batches that are already
 * known. A smaller one ends inside a batch, which must then be fetched again.
 */
import type { BatchHeader, FetchedPartition } from '#broker'
import { BoundedCache } from '#broker/base/bounded-cache'
import { partitionKey } from '#broker/base/partition-key'
import { KIB } from '#broker/base/units'
import { tryReadBatchHeader } from '#broker/wire/record-batch'
import type { FetchTarget } from './fetch-pipeline.ts'

const MAX_REMEMBERED = 20_000
/** Before the first response of a topic. */
const ASSUMED_RECORD_BYTES = KIB
const MIN_FIRST_FETCH_BYTES = 64 * KIB
/** The batches of a topic are seldom of exactly one size. */
const MARGIN = 1.04
/** A smaller fetch saves little beside its headers, and can cost a round trip. */
const MIN_FETCH_BYTES = 2 * KIB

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

  /** `batches` are the whole batches of the response. */
  note(response: FetchedPartition, batches: readonly BatchHeader[]): void {
    const [first, last] = [batches[0], batches.at(-1)]
    if (first === undefined || last === undefined) return
    const sizeBytes = last.position + last.sizeBytes
    const sample = {
      batchBytes: sizeBytes / batches.length,
      batchOffsetCount: Math.max(1, (last.lastOffset + 1 - first.baseOffset) / batches.length),
      endOffset: last.lastOffset + 1,
      highWatermark: response.highWatermark,
      cutBatch: tryReadBatchHeader(response.records.subarray(sizeBytes)),
    }
    this.#samples.set(partitionKey(response), sample).set(response.topic, sample)
  }

  /** `maxBytes` exceeds that of the target only for a single batch. */
  estimate(target: FetchTarget): { readonly maxBytes: number; readonly expectedBytes: number } {
    const { fetchOffset, endOffset = Number.POSITIVE_INFINITY } = target
    const offsetCount = endOffset - fetchOffset
    const own = this.#samples.get(partitionKey(target))
    const sample = own ?? this.#samples.get(target.topic)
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
