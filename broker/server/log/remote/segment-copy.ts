import { MIB } from '../../../base/index.ts'
import {
  type BatchHeader,
  crc32c,
  type Int64,
  int64ToJson,
  isCrcValid,
  KafkaError,
  maxInt64,
  splitBatches,
} from '../../../protocol/index.ts'
import type { PartitionLog } from '../partition-log.ts'
import { readMaxTimestamp } from '../record-times.ts'
import {
  type Chunk,
  type CopyId,
  chunkName,
  type Manifest,
  manifestName,
  partitionPrefix,
  type RemoteSegment,
} from './remote-segment.ts'
import type { RemoteStore } from './remote-store.ts'
import { sealJson } from './sealed-json.ts'

/** The size of a chunk, unless one batch is larger. A consumer waits for a whole chunk. */
const CHUNK_BYTES = 2 * MIB

type CopyPlan = CopyId & Pick<RemoteSegment, 'previousId' | 'copiedAtMs'>

/** Copies one segment to the remote tier. A step that failed is repeated with the same key and the same records. */
export class SegmentCopy {
  readonly plan: CopyPlan
  readonly #chunks: Chunk[] = []
  #lastBatch: BatchHeader | null = null
  #sizeBytes = 0
  #maxTimestampMs: Int64 = -1

  constructor(plan: CopyPlan) {
    this.plan = plan
  }

  /** Stores the next chunk and resolves with null, or stores the manifest and resolves with the segment. */
  async step(log: PartitionLog, store: RemoteStore): Promise<RemoteSegment | null> {
    if (this.#lastBatch === null || this.#lastBatch.lastOffset + 1 < this.plan.endOffset) {
      await this.#putChunk(log, store)
      return null
    }
    const newest = log.tiers.findLocally(this.#maxTimestampMs, this.plan.baseOffset)
    const segment: RemoteSegment = {
      ...this.plan,
      lastBatchEpoch: this.#lastBatch.partitionLeaderEpoch,
      lastBatchCrc: this.#lastBatch.crc,
      sizeBytes: this.#sizeBytes,
      maxTimestampMs: this.#maxTimestampMs,
      maxTimestampOffset: newest?.timestampMs === this.#maxTimestampMs ? newest.offset : -1,
    }
    const manifest: Manifest = { chunks: this.#chunks, endState: log.tiers.stateAt(segment.endOffset) }
    await store.put(partitionPrefix(log, 'manifests') + manifestName(segment), sealJson(manifest))
    return segment
  }

  async #putChunk(log: PartitionLog, store: RemoteStore): Promise<void> {
    const baseOffset = this.#chunks.at(-1)?.endOffset ?? this.plan.baseOffset
    const { records } = log.read({
      fetchOffset: baseOffset,
      maxBytes: CHUNK_BYTES,
      minOneMessage: true,
      upperBoundOffset: this.plan.endOffset,
    })
    const batches = splitBatches(records, 'tolerant')
    const lastBatch = batches.at(-1)
    // The other replicas would delete their intact segments in favour of a damaged copy.
    if (lastBatch === undefined || !batches.every((batch) => isCrcValid(records, batch)))
      throw new KafkaError('CORRUPT_MESSAGE', `The local log is damaged after offset ${baseOffset}`)
    const bytes = records.subarray(0, lastBatch.position + lastBatch.sizeBytes)
    const endOffset = lastBatch.lastOffset + 1
    const maxTimestampMs = batches.reduce<Int64>(
      (max, batch) => maxInt64(max, readMaxTimestamp(records, batch)),
      -1,
    )
    const aborted = log
      .abortedTransactions(baseOffset, endOffset)
      .map(
        ({ producerId, firstOffset, lastOffset }) =>
          [int64ToJson(producerId), firstOffset, lastOffset] as const,
      )
    await store.put(partitionPrefix(log, 'chunks') + chunkName(this.plan, this.#chunks.length), bytes)
    this.#chunks.push({
      baseOffset,
      endOffset,
      crc: crc32c(bytes),
      maxTimestampMs: int64ToJson(maxTimestampMs),
      aborted,
    })
    this.#lastBatch = lastBatch
    this.#sizeBytes += bytes.length
    this.#maxTimestampMs = maxInt64(this.#maxTimestampMs, maxTimestampMs)
  }
}
