/** Encodes metadata records as record batches for `__cluster_metadata`, and decodes them. */

import { assert } from '../../base/index.ts'
import {
  clampInt64,
  decodeMetadataRecord,
  decodeRecords,
  encodeBatch,
  encodeMetadataRecord,
  type MetadataRecord,
  splitBatches,
} from '../../protocol/index.ts'

/** The topic of the metadata log. It has one partition. */
export const METADATA_TOPIC = '__cluster_metadata'

/** The topic id of the metadata log. It is the same in every Kafka cluster: the reserved UUID 1. */
export const METADATA_TOPIC_ID = 'AAAAAAAAAAAAAAAAAAAAAQ'

/** A metadata record with its position in the log. */
export interface MetadataLogEntry {
  readonly offset: number
  /** Quorum epoch in which the record was written. */
  readonly epoch: number
  readonly timestampMs: number
  readonly record: MetadataRecord
}

/** Encodes one batch with base offset 0. The log assigns the real offset. */
export function encodeMetadataBatch(records: readonly MetadataRecord[], timestampMs: number): Buffer {
  assert(records.length > 0, 'a batch must contain at least one record')
  return encodeBatch({
    records: records.map((record) => ({ timestampMs, key: null, value: encodeMetadataRecord(record) })),
  })
}

/** Decodes the records at and after `fromOffset`. Ignores an incomplete batch at the end. */
export function decodeMetadataBatches(buffer: Buffer, fromOffset: number): MetadataLogEntry[] {
  return [...iterateMetadataRecords(buffer, fromOffset)]
}

/** Decodes the records lazily, so that the caller can pause between records. */
export function* iterateMetadataRecords(buffer: Buffer, fromOffset: number): Generator<MetadataLogEntry> {
  for (const header of splitBatches(buffer, 'tolerant')) {
    if (header.isControl) continue
    for (const { offset, timestampMs, value } of decodeRecords(buffer, header)) {
      if (offset < fromOffset || value === null) continue
      yield {
        offset,
        epoch: header.partitionLeaderEpoch,
        timestampMs: clampInt64(timestampMs),
        record: decodeMetadataRecord(value),
      }
    }
  }
}
