/** Control records at the start and the end of a metadata snapshot. Source: Kafka's ControlRecordType, KIP-630. */

import type { BatchHeader } from './record-batch.ts'
import { encodeBatch, forEachRecord } from './record-batch-records.ts'
import { writeInt64 } from './values/int64.ts'

/** The type of a snapshot control record. */
export type SnapshotControlType = 'header' | 'footer'

const KEY_VERSION = 0
const VALUE_VERSION = 0
const HEADER_TYPE = 3
const FOOTER_TYPE = 4
const KEY_BYTES = 4
const HEADER_VALUE_BYTES = 11
const FOOTER_VALUE_BYTES = 3
const INT16_BYTES = 2

/** Offset, leader epoch and timestamp of a snapshot control batch. */
export interface SnapshotBatchInfo {
  readonly baseOffset: number
  readonly epoch: number
  readonly timestampMs: number
}

/** Encodes the first batch of a snapshot. */
export function encodeSnapshotHeader(
  batchInfo: SnapshotBatchInfo & { readonly lastContainedLogTimestampMs: number },
): Buffer {
  const value = Buffer.alloc(HEADER_VALUE_BYTES)
  value.writeInt16BE(VALUE_VERSION, 0)
  writeInt64(value, INT16_BYTES, batchInfo.lastContainedLogTimestampMs)
  return encodeControlBatch(HEADER_TYPE, value, batchInfo)
}

/** Encodes the last batch of a snapshot. If this batch is missing, the snapshot is incomplete. */
export function encodeSnapshotFooter(batchInfo: SnapshotBatchInfo): Buffer {
  const value = Buffer.alloc(FOOTER_VALUE_BYTES)
  value.writeInt16BE(VALUE_VERSION, 0)
  return encodeControlBatch(FOOTER_TYPE, value, batchInfo)
}

/**
 * Returns the type of a snapshot control batch, or null for other control batches.
 * @throws KafkaError CORRUPT_MESSAGE.
 */
export function decodeSnapshotControlType(buffer: Buffer, header: BatchHeader): SnapshotControlType | null {
  let controlType: SnapshotControlType | null = null
  forEachRecord(buffer, header, (view) => {
    const key = view.key()
    if (key === null || key.length < KEY_BYTES) return false
    const type = key.readInt16BE(INT16_BYTES)
    if (type === HEADER_TYPE) controlType = 'header'
    else if (type === FOOTER_TYPE) controlType = 'footer'
    return false
  })
  return controlType
}

function encodeControlBatch(type: number, value: Buffer, batchInfo: SnapshotBatchInfo): Buffer {
  const key = Buffer.alloc(KEY_BYTES)
  key.writeInt16BE(KEY_VERSION, 0)
  key.writeInt16BE(type, INT16_BYTES)
  return encodeBatch({
    records: [{ timestampMs: batchInfo.timestampMs, key, value }],
    baseOffset: batchInfo.baseOffset,
    partitionLeaderEpoch: batchInfo.epoch,
    isControl: true,
  })
}
