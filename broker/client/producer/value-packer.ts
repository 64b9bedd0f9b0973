/**
 * Encodes many values without keys and headers into batches. It makes no object for a record and reuses its memory,
 * because collecting that garbage takes about as long as all the other work of sending.
 */
import { assert } from '../../base/index.ts'
import { BATCH_HEADER_BYTES, varintSize, writeVarint } from '../../protocol/index.ts'
import { type PackedBatch, PackedRecords } from './packed-records.ts'

/** The attributes, the timestamp delta, the length of the key and the number of headers have one byte each. */
const FIXED_BYTES = 4
/** A record has three more varints of at most five bytes, and can start a batch. */
const MAX_OVERHEAD_BYTES = FIXED_BYTES + 15 + BATCH_HEADER_BYTES

/** Packs the values of one `sendBatch` call after the other. */
export class ValuePacker {
  readonly #batchBytes: number
  #memory = Buffer.alloc(0)

  /** Takes the `batchBytes` of the producer. */
  constructor(batchBytes: number) {
    this.#batchBytes = batchBytes
  }

  /** Copies ranges of `source`. It overwrites the last result, so call it only after that one was sent successfully. */
  pack(
    source: Buffer,
    ranges: readonly { readonly start: number; readonly end: number }[],
    { partition, timestampMs }: { readonly partition: number | null; readonly timestampMs: number },
  ): PackedRecords {
    const maxBytes = ranges.reduce((sum, { start, end }) => sum + end - start + MAX_OVERHEAD_BYTES, 0)
    if (this.#memory.length < maxBytes) this.#memory = Buffer.allocUnsafe(2 * maxBytes)
    const memory = this.#memory
    const batches: PackedBatch[] = []
    let batchStart = 0
    let position = BATCH_HEADER_BYTES
    let recordCount = 0
    const closeBatch = () => {
      const bytes = memory.subarray(batchStart, position)
      const times = { baseTimestampMs: timestampMs, maxTimestampMs: timestampMs }
      batches.push({ bytes, isSmall: false, recordCount, lastOffsetDelta: recordCount - 1, ...times })
      batchStart = position
      position += BATCH_HEADER_BYTES
      recordCount = 0
    }
    for (const { start, end } of ranges) {
      const sizeBytes = end - start
      if (recordCount > 0 && position - batchStart + sizeBytes + MAX_OVERHEAD_BYTES > this.#batchBytes)
        closeBatch()
      const bodySize = FIXED_BYTES + varintSize(recordCount) + varintSize(sizeBytes) + sizeBytes
      position = writeVarint(memory, position, bodySize)
      const bodyEnd = position + bodySize
      memory[position++] = 0 // the attributes
      memory[position++] = 0 // the timestamp delta
      position = writeVarint(memory, position, recordCount)
      position = writeVarint(memory, position, -1) // no key
      position = writeVarint(memory, position, sizeBytes)
      position += source.copy(memory, position, start, end)
      memory[position++] = 0 // the number of headers
      assert(position === bodyEnd, 'the packed record has the calculated size')
      recordCount += 1
    }
    if (recordCount > 0) closeBatch()
    return new PackedRecords(partition, batches)
  }
}
