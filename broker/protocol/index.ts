/**
 * The Kafka protocol, without I/O: frames, record batches and compression. The codecs in `generated/` are made from
 * `schema/`, and are imported by their file.
 *
 * - Check a length before you allocate memory. Each length field in a request is checked against the number of bytes
 *   received.
 * - Copy any bytes that must outlive the request. Decoded byte fields point into the request buffer, which is reused.
 */

export { type AbortedTransaction, AbortedTransactionFilter } from './aborted-transactions.ts'
export type { AnyApiCodec, ApiCodec, MessageCodec, RecordCodec } from './codec.ts'
export {
  COMPRESSION_NAMES,
  type CompressionName,
  compress,
  compressionIdByName,
  compressionNameById,
  decompress,
  MAX_DECOMPRESSED_BATCH_BYTES,
} from './compression/codec.ts'
export { decompressInPool } from './compression/decompress-in-pool.ts'
export { isOutputLimitError, OutputTooLargeError } from './compression/malformed.ts'
export {
  decodeConsumerAssignment,
  decodeConsumerSubscription,
  decodeSubscribedTopics,
  encodeConsumerAssignment,
  encodeConsumerSubscription,
} from './consumer-protocol.ts'
export { decodeMarker, encodeMarkerBatch, type TransactionMarker } from './control-record.ts'
export {
  decodeCoordinatorKey,
  decodeGroupMetadataValue,
  decodeOffsetCommitValue,
  encodeCoordinatorKey,
  encodeGroupMetadataValue,
  encodeOffsetCommitValue,
} from './coordinator-record.ts'
export { decodeRequestHeader } from './decode-request-header.ts'
export { encodeForwardedResponse, readForwardedRequest, sendInEnvelope } from './envelope.ts'
export { FrameAssembler, withLengthPrefix } from './frame.ts'
export {
  type ApiHeaderInfo,
  decodeResponseHeader,
  encodeRequestHeader,
  encodeResponseHeader,
  type RequestHeader,
} from './header.ts'
export { errorCode, errorNameOf, KafkaError } from './kafka-error.ts'
export { type LegacyEntry, openLegacyEntry, splitLogEntries } from './legacy-messages.ts'
export { decodeMetadataRecord, encodeMetadataRecord, type MetadataRecord } from './metadata-record.ts'
export { Reader, type Uuid, ZERO_UUID } from './reader.ts'
export {
  corruptRecordError,
  type KafkaRecord,
  type RecordContext,
  RecordCursor,
  type RecordHeader,
  type RecordInput,
  RecordView,
  readRecord,
  recordBodySize,
  varintSize,
  writeRecord,
  writeVarint,
} from './record.ts'
export {
  BATCH_ATTRIBUTES,
  BATCH_FIELD_POSITIONS,
  BATCH_HEADER_BYTES,
  BATCH_LOG_OVERHEAD_BYTES,
  type BatchHeader,
  isBatchComplete,
  isCrcValid,
  MAGIC_V2,
  MIN_RECORD_BYTES,
  NO_TIMESTAMP,
  readBatchHeader,
  splitBatches,
  tryReadBatchHeader,
  writeBaseOffset,
  writeCrc,
  writeMaxTimestamp,
  writePartitionLeaderEpoch,
} from './record-batch.ts'
export {
  BatchRecordReader,
  decodeRecords,
  type EncodedRecords,
  encodeBatch,
  finishBatch,
  forEachRecord,
  recompressBatch,
} from './record-batch-records.ts'
export { extractProducedBatch, validateProducedBatch } from './record-batch-validation.ts'
export type { ErrorName } from './schema/errors.ts'
export {
  formatGuid,
  readSchemaFrame,
  SCHEMA_HEADERS,
  type SchemaIdOrGuid,
  withSchemaFrame,
} from './schema-frame.ts'
export { decodeSnapshotControlType, encodeSnapshotFooter, encodeSnapshotHeader } from './snapshot-control.ts'
export {
  EARLIEST_LOCAL_TIMESTAMP,
  EARLIEST_PENDING_UPLOAD_TIMESTAMP,
  EARLIEST_TIMESTAMP,
  LATEST_TIERED_TIMESTAMP,
  LATEST_TIMESTAMP,
  MAX_TIMESTAMP,
} from './special-timestamps.ts'
export {
  type Allocate,
  allocateUnpooled,
  type BufferLease,
  BufferPool,
  MIN_POOLED_BYTES,
} from './values/buffer-pool.ts'
export { crc32c } from './values/crc32c.ts'
export {
  addInt64,
  clampInt64,
  divideInt64,
  type Int64,
  int64FromJson,
  int64ToJson,
  maxInt64,
  readClampedInt64,
  readInt64,
  subtractInt64,
  toInt64,
  writeInt64,
} from './values/int64.ts'
export { encodeVersioned } from './versioned-value.ts'
export { Writer } from './writer.ts'
