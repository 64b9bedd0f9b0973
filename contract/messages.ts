/** Reading records: scans, live tail and single records for the message browser. */

import { z } from 'zod'
import { mutation, query, stream } from './define.ts'
import { ProtoSchema } from './proto-schema.ts'
import { SchemaType } from './schemas.ts'
import { ConnectionId, GroupId, Int64, Offset, PartitionIndex, RecordTimestamp, SizeBytes } from './values.ts'

/** Maximum number of characters of a key or value in a row of the grid. The full payload is loaded on demand. */
export const PREVIEW_CHARACTERS = 2_048

/** `get` truncates values that are larger than this. */
export const MAX_WHOLE_VALUE_BYTES = 524_288

/** Size of one part of a large value: small enough that the UI stays responsive. Divisible by 3 for base64. */
export const VALUE_PART_BYTES = 196_608

/** Maximum number of records that one scan returns. */
export const MAX_SCAN_RECORDS = 100_000

/**
 * The detected format of a key, value or header. `null` is a missing payload (as in a tombstone); `empty` has 0
 * bytes.
 */
export const PayloadKind = z.enum(['null', 'empty', 'json', 'text', 'binary'])
export type PayloadKind = z.infer<typeof PayloadKind>

/**
 * How the bytes of a key or value are decoded. `auto` detects JSON, text and binary data. Numbers have the format of
 * the serializers of the Java client. A `uuid` has 16 bytes.
 */
export const PayloadFormat = z
  .enum(['auto', 'text', 'hex', 'int16', 'int32', 'int64', 'float32', 'float64', 'uuid'])
  .or(ProtoSchema)
export type PayloadFormat = z.infer<typeof PayloadFormat>

export const PayloadFormats = z.object({ key: PayloadFormat, value: PayloadFormat })
export type PayloadFormats = z.infer<typeof PayloadFormats>

export const AUTOMATIC_FORMATS: PayloadFormats = { key: 'auto', value: 'auto' }

/** The workspace key that stores the `PayloadFormats` of a topic. */
export function formatsKey(connectionId: string, topic: string): string {
  return `formats.${connectionId}.${topic}`
}

/** The id of a schema in the registry, or its GUID. */
export const SchemaKey = z.union([z.number().int(), z.string()])
export type SchemaKey = z.infer<typeof SchemaKey>

/** The schema of a payload. */
export const PayloadSchema = z.object({
  key: SchemaKey,
  /** True if the id is in a header of the record, and not at the start of the payload. */
  isInHeader: z.boolean(),
  /** Null if the schema could not be loaded. */
  type: SchemaType.nullable(),
  /** A subject and version that use this schema. Prefers the topic's own subject. */
  subject: z.string().nullable(),
  version: z.number().int().nullable(),
  /** The full name of the Protobuf message. */
  message: z.string().nullable(),
})
export type PayloadSchema = z.infer<typeof PayloadSchema>

/**
 * The beginning of a payload, for a row of the grid. JSON is the producer's text: numbers are not parsed, so no digit
 * is lost.
 */
export const PayloadPreview = z.object({
  kind: PayloadKind,
  sizeBytes: SizeBytes,
  /** At most `PREVIEW_CHARACTERS`. Binary payloads are shown as lower-case hex pairs. */
  text: z.string(),
  isTruncated: z.boolean(),
  /** The text around the first match of a search, if the match lies beyond the end of `text`. */
  excerpt: z.string().optional(),
  /** For payloads with a schema. `text` is the JSON text of the decoded payload. */
  schemaKey: SchemaKey.optional(),
  /** The reason why a payload with a schema could not be decoded. `text` then has its bytes. */
  undecodedReason: z.string().optional(),
})
export type PayloadPreview = z.infer<typeof PayloadPreview>

/** A payload, complete unless `isPartial` is true. */
export const Payload = z.object({
  kind: PayloadKind,
  sizeBytes: SizeBytes,
  /** The complete text; null for binary payloads. */
  text: z.string().nullable(),
  /** All bytes; null when the payload is null. */
  base64: z.string().nullable(),
  /** The error of the decoder if the payload could not be decoded and is therefore shown as binary. */
  undecodedReason: z.string().nullable(),
  /** For payloads with a schema. `text` is the JSON text of the decoded payload; `base64` has the original bytes. */
  schema: PayloadSchema.optional(),
  /** The `.proto` files with which `text` was decoded. */
  protoSchema: ProtoSchema.optional(),
  /** True if `text` and `base64` contain only the beginning of a large value. `readValue` returns the whole value. */
  isPartial: z.boolean().optional(),
})
export type Payload = z.infer<typeof Payload>

/** A record in a row of the grid. */
export const RecordPreview = z.object({
  /** Distinguishes a topic from a deleted topic with the same name. Null when the cluster has no topic ids. */
  topicId: z.string().nullable(),
  partition: PartitionIndex,
  offset: Offset,
  timestampMs: RecordTimestamp,
  timestampType: z.enum(['createTime', 'logAppendTime']),
  key: PayloadPreview,
  value: PayloadPreview,
  headerCount: z.number().int(),
  /**
   * True for a record of an aborted transaction. A scan with the isolation `readUncommitted` returns these records. A
   * live tail cannot recognise them.
   */
  isAborted: z.boolean().optional(),
  /** Uncompressed size of key, value and headers. */
  sizeBytes: SizeBytes,
})
export type RecordPreview = z.infer<typeof RecordPreview>

/** A record with its complete key, value and headers. */
export const RecordDetail = z.object({
  topic: z.string(),
  topicId: z.string().nullable(),
  partition: PartitionIndex,
  offset: Offset,
  timestampMs: RecordTimestamp,
  timestampType: z.enum(['createTime', 'logAppendTime']),
  leaderEpoch: z.number().int(),
  compression: z.enum(['none', 'gzip', 'snappy', 'lz4', 'zstd']),
  producerId: Int64,
  isTransactional: z.boolean(),
  sizeBytes: SizeBytes,
  key: Payload,
  value: Payload,
  headers: z.array(z.object({ key: z.string(), value: Payload })),
})
export type RecordDetail = z.infer<typeof RecordDetail>

/** The part of a record that a filter compares. */
export const FilterTarget = z.discriminatedUnion('type', [
  /** Key, value and headers. */
  z.object({ type: z.literal('any') }),
  z.object({ type: z.literal('key') }),
  z.object({ type: z.literal('value') }),
  z.object({ type: z.literal('header'), name: z.string().max(4_096) }),
  /** A field of a JSON value: keys and array indexes. */
  z.object({ type: z.literal('field'), path: z.array(z.string().max(4_096)).min(1).max(100) }),
  z.object({ type: z.enum(['partition', 'offset', 'time']) }),
])
export type FilterTarget = z.infer<typeof FilterTarget>

export const FilterOperator = z.enum([
  'contains',
  'equals',
  'less',
  'atMost',
  'greater',
  'atLeast',
  'matches',
  'exists',
])
export type FilterOperator = z.infer<typeof FilterOperator>

/** One condition. A record matches when it satisfies all conditions. */
export const RecordFilter = z.object({
  target: FilterTarget,
  operator: FilterOperator,
  /**
   * If this value and the value in the record are numbers, they are compared as numbers, without rounding; otherwise
   * as text. For `time`, Unix milliseconds. For `matches`, a regular expression.
   */
  value: z.string().max(10_000),
  /** Selects the records that do not satisfy the condition. */
  isNegated: z.boolean(),
  isCaseSensitive: z.boolean(),
})
export type RecordFilter = z.infer<typeof RecordFilter>

/** Returns a filter for records that contain a text in the key, the value or a header. */
export function searchFilter(value: string, isCaseSensitive = false): RecordFilter {
  return { target: { type: 'any' }, operator: 'contains', value, isNegated: false, isCaseSensitive }
}

/** The start of the range of a scan. */
export const SeekPosition = z.discriminatedUnion('type', [
  z.object({ type: z.literal('earliest') }),
  z.object({ type: z.literal('offset'), offset: Offset.min(0) }),
  z.object({
    type: z.literal('timestamp'),
    timestampMs: RecordTimestamp.refine(
      (time) => !String(time).startsWith('-'),
      'The timestamp is negative.',
    ),
  }),
  /** The committed offsets of a consumer group. Partitions without a committed offset are read from their start. */
  z.object({ type: z.literal('group'), groupId: GroupId }),
  /** The latest records, then each new record, until the scan is cancelled. */
  z.object({ type: z.literal('live') }),
])
export type SeekPosition = z.infer<typeof SeekPosition>

/** The position where a scan ends if it does not reach its limit first; exclusive. */
export const ScanEnd = z.discriminatedUnion('type', [
  /** The end of the log when the scan starts. */
  z.object({ type: z.literal('latest') }),
  z.object({ type: z.literal('offset'), offset: Offset.min(0) }),
  z.object({
    type: z.literal('timestamp'),
    timestampMs: RecordTimestamp.refine(
      (time) => !String(time).startsWith('-'),
      'The timestamp is negative.',
    ),
  }),
])
export type ScanEnd = z.infer<typeof ScanEnd>

/** Offsets of one partition: `from` inclusive, `to` exclusive. */
export const ScanRange = z.object({ partition: PartitionIndex, from: Offset, to: Offset })
export type ScanRange = z.infer<typeof ScanRange>

/** Selects the records that a scan reads. */
export const ScanInput = z.object({
  connectionId: ConnectionId,
  topic: z.string(),
  from: SeekPosition,
  to: ScanEnd,
  /** Whether the oldest or the newest records are read and returned first. Not used for a live tail. */
  order: z.enum(['oldest', 'newest']),
  /** Empty means all. */
  partitions: z.array(PartitionIndex).max(10_000),
  /** Reads only these ranges. To continue an earlier scan, pass its `rest` here and do not change the other fields. */
  ranges: z.array(ScanRange).max(10_000).optional(),
  /** Maximum number of records over all partitions. Not used for a live tail. */
  limit: z.number().int().min(1).max(MAX_SCAN_RECORDS),
  /**
   * The maximum number of records to read. The scan starts with the oldest or newest records, see `order`. The
   * limit is divided among the partitions in proportion to their size. Null reads the whole range.
   */
  readLimit: z.number().int().min(1).nullable(),
  filters: z.array(RecordFilter).max(32),
  /**
   * A JavaScript condition. It can use only `key`, `value`, `headers`, `partition`, `offset` and `timestamp`, and has
   * a time limit. An empty condition selects all records.
   */
  predicate: z.string().max(20_000),
  isolation: z.enum(['readCommitted', 'readUncommitted']),
  /** How keys and values are decoded, for the rows and for the conditions; `AUTOMATIC_FORMATS` by default. */
  formats: PayloadFormats.optional(),
})
export type ScanInput = z.infer<typeof ScanInput>

/** Batches that were skipped because they cannot be decoded. */
export const SkippedBatches = z.object({
  batchCount: z.number().int().min(1),
  /** Offset and error of the first skipped batch. */
  offset: Offset,
  reason: z.string(),
})
export type SkippedBatches = z.infer<typeof SkippedBatches>

/** The progress of a scan in one partition. */
export const PartitionProgress = z.object({
  partition: PartitionIndex,
  /**
   * The scan reads the offsets [fromOffset, toOffset) of this partition. For a live tail, `toOffset` is the latest
   * known end offset of the log.
   */
  fromOffset: Offset,
  toOffset: Offset,
  /** `fromOffset` plus the number of offsets read. In an oldest-first scan, this is the next offset to read. */
  position: Offset,
  error: z.string().nullable(),
  /**
   * Skipped batches that the scan has passed; null if there are none. Batches in the remaining ranges (`rest`) are not
   * included, because the next scan reads them again.
   */
  skipped: SkippedBatches.nullable(),
})
export type PartitionProgress = z.infer<typeof PartitionProgress>

/** An item of the stream `scan`. */
export const ScanEvent = z.discriminatedUnion('type', [
  /**
   * Up to 1,000 rows, in display order. Records of different partitions are sorted by timestamp in the `order` of the
   * scan. Records of one partition are sorted by offset, in the same direction.
   */
  z.object({ type: z.literal('records'), records: z.array(RecordPreview) }),
  z.object({
    type: z.literal('progress'),
    partitions: z.array(PartitionProgress),
    scannedRecords: z.number().int(),
    matchedRecords: z.number().int(),
    /** Number of `scannedRecords` in `rest`. A scan that continues this scan reads them again. */
    restScannedRecords: z.number().int(),
    scannedBytes: SizeBytes,
    elapsedMs: z.number(),
    /** The ranges whose records were not returned yet. They are needed to continue a stopped scan. */
    rest: z.array(ScanRange),
  }),
  /**
   * `end`: the scan has read the whole range of every readable partition. `limit`: the scan reached a limit first.
   * `rest` has the ranges that were not read, including the ranges of failed partitions.
   */
  z.object({ type: z.literal('done'), reason: z.enum(['end', 'limit']), rest: z.array(ScanRange) }),
])
export type ScanEvent = z.infer<typeof ScanEvent>

/** The range of a scan, without its conditions. */
export const RangeInput = ScanInput.pick({
  connectionId: true,
  topic: true,
  from: true,
  to: true,
  partitions: true,
  isolation: true,
})
export type RangeInput = z.infer<typeof RangeInput>

/** Maximum number of bars of a histogram. */
export const MAX_HISTOGRAM_BUCKETS = 200

/** The number of records over time. It is estimated from the offsets at certain timestamps; no records are read. */
export const Histogram = z.object({
  /** Start of the first bar and end of the last bar, in Unix milliseconds. Equal when the range is empty. */
  fromMs: z.number(),
  toMs: z.number(),
  /** Number of records in each bar. All bars cover the same length of time. */
  counts: z.array(z.number().int()),
  /** Number of offsets in the whole range. Compacted and transactional topics have fewer records than offsets. */
  recordCount: z.number().int(),
  /** Partitions whose offsets could not be read. The counts do not include them. */
  missingPartitions: z.array(PartitionIndex),
})
export type Histogram = z.infer<typeof Histogram>

/** Maximum number of sample keys for detecting the partitioner of a topic. */
export const MAX_KEY_SAMPLES = 100

/** The hash function that selects the partition of a key: `murmur2` in Java clients, `crc32` in librdkafka. */
export const KeyPartitioner = z.enum(['murmur2', 'crc32'])
export type KeyPartitioner = z.infer<typeof KeyPartitioner>

/** The file format of an export. `ndjson` has one JSON document per line. */
export const ExportFormat = z.enum(['ndjson', 'json', 'csv', 'parquet'])
export type ExportFormat = z.infer<typeof ExportFormat>

/** Records to write to a file. */
export const ExportInput = z.object({
  /** All matching records in the range are exported: `limit` and `readLimit` are ignored. */
  scan: ScanInput,
  format: ExportFormat,
  /** An absolute path on the machine where Loupe runs; empty for the user's download folder. */
  folder: z.string().max(4_096),
})
export type ExportInput = z.infer<typeof ExportInput>

const RecordInput = z.object({
  connectionId: ConnectionId,
  topic: z.string(),
  /** Expected topic id; null accepts any topic with that name. */
  topicId: z.string().nullable(),
  partition: PartitionIndex,
  offset: Offset.min(0),
  formats: PayloadFormats.optional(),
})

/** One chunk of a value. Concatenate the `text` or `base64` of all chunks to get the whole payload. */
export const ValuePart = Payload.pick({ kind: true, text: true, undecodedReason: true }).extend({
  base64: z.string(),
})
export type ValuePart = z.infer<typeof ValuePart>

/** The `messages` service: reading records. */
export const messages = {
  scan: stream({
    doc: 'Reads the records of a topic between two positions, until `limit` records match. A normal scan ignores records that are written after it starts. A live tail keeps reading new records until it is cancelled.',
    input: ScanInput,
    item: ScanEvent,
    errors: ['not-connected', 'timeout', 'not-found', 'broker-error', 'invalid-input'],
  }),
  histogram: query({
    doc: 'Estimates the number of records over time. Reads offsets only, no records.',
    input: RangeInput.extend({ bucketCount: z.number().int().min(1).max(MAX_HISTOGRAM_BUCKETS) }),
    output: Histogram,
    errors: ['not-connected', 'timeout', 'not-found', 'broker-error', 'invalid-input'],
  }),
  partitionOfKey: query({
    doc: 'The partition to which producers write the records with a key; null when it is unknown.',
    input: z.object({
      connectionId: ConnectionId,
      topic: z.string(),
      /** The key as text. Its UTF-8 bytes select the partition. */
      key: z.string().max(10_000),
      /** Null detects the partitioner from the samples. */
      partitioner: KeyPartitioner.nullable(),
      /** Keys of the topic and their partitions. */
      samples: z.array(z.object({ key: z.string(), partition: PartitionIndex })).max(MAX_KEY_SAMPLES),
    }),
    output: z.object({ partition: PartitionIndex.nullable(), partitioner: KeyPartitioner.nullable() }),
    errors: ['not-connected', 'timeout', 'not-found', 'broker-error'],
  }),
  export: mutation({
    doc: 'Starts a job that writes complete records to a new file.',
    input: ExportInput,
    output: z.object({ jobId: z.string(), filePath: z.string() }),
    errors: ['not-connected', 'not-found', 'invalid-input'],
  }),
  get: query({
    doc: 'One record. A large value is truncated. Fails with `not-found` when the record was deleted, or when the topic was deleted and created again.',
    input: RecordInput,
    output: RecordDetail,
    errors: ['not-connected', 'timeout', 'not-found', 'broker-error'],
  }),
  readValue: stream({
    doc: 'The whole value of a record, in parts.',
    input: RecordInput,
    item: ValuePart,
    maxUnread: 2,
    errors: ['not-connected', 'timeout', 'not-found', 'broker-error'],
  }),
} as const
