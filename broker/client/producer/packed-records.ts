import { assert } from '../../base/index.ts'
import {
  BATCH_HEADER_BYTES,
  type EncodedRecords,
  RecordCursor,
  RecordView,
  readRecord,
} from '../../protocol/index.ts'

/** Uncompressed records with consecutive offsets, and space for a batch header. */
export interface PackedBatch extends EncodedRecords {
  /** True if the records should share a batch with those of other calls. */
  readonly isSmall: boolean
}

/** The result of a packer. Send it only once, because the producer writes its headers into the batches. */
export class PackedRecords {
  /** Null if the producer selects a partition for each batch, as for records without a key. */
  readonly partition: number | null
  readonly batches: readonly PackedBatch[]
  /** The number of records. */
  readonly length: number

  constructor(partition: number | null, batches: readonly PackedBatch[]) {
    this.partition = partition
    this.batches = batches
    this.length = batches.reduce((sum, { recordCount }) => sum + recordCount, 0)
  }

  /** Decodes the records from index `start` to before `end`. Neither may be negative. */
  slice(start = 0, end = this.length) {
    assert(start >= 0, 'a slice starts at an index')
    const records = []
    const view = new RecordView()
    let nextIndex = 0
    for (const { bytes, recordCount, baseTimestampMs } of this.batches) {
      const baseOffset = nextIndex
      nextIndex += recordCount
      if (nextIndex <= start || baseOffset >= end) continue
      view.bytes = bytes
      const cursor = new RecordCursor(bytes, BATCH_HEADER_BYTES, bytes.length)
      const context = { baseOffset, baseTimestampMs, logAppendTimeMs: null }
      for (let index = baseOffset; index < Math.min(nextIndex, end); index += 1) {
        readRecord(cursor, context, view)
        assert(view.offset === index, 'packed records have consecutive offsets')
        if (index < start) continue
        const { key, value, headers, timestampMs } = view.toRecord()
        records.push({ partition: this.partition, key, value, headers, timestampMs })
      }
    }
    return records
  }
}
