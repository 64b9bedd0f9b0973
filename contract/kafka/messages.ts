/** Reading records: scans, live tail and single records for the message browser. */

import { z } from 'zod'
import { CsvForm } from '#broker/data'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { DecodedFormat, FormatName, PayloadFormats } from '../payload-formats.ts'
import { DeclaredField } from '../types/declared-field.ts'
import { DirectSchema } from '../types/direct-schema.ts'
import { Histogram, MAX_HISTOGRAM_BUCKETS } from '../types/histogram.ts'
import { RecordFilter } from '../types/record-filter.ts'
import { LikelyFirst, SearchBudget } from '../types/search-plan.ts'
import { Allowances } from '../types/write-plan.ts'
import {
  Bytes,
  ConnectionId,
  GroupId,
  Int64,
  Offset,
  PartitionIndex,
  RecordTimestamp,
  SizeBytes,
} from '../values.ts'
import { SchemaType } from './schemas.ts'

/**
 * Maximum number of characters of a key or value in a row of the message grid. The full payload is loaded on demand.
 */
export const PREVIEW_CHARACTERS = 2_048

/** The same for a JSON value in a scan with `readsWideValues`. It holds about 1,000 fields. */
export const WIDE_PREVIEW_CHARACTERS = 32_768

/** Maximum size of a value that `messages.get` returns in full. Larger values are truncated. */
export const MAX_UNTRUNCATED_VALUE_BYTES = 524_288

/** Maximum number of headers that `messages.get` returns. An export contains all headers. */
export const MAX_LOADED_HEADERS = 1_000

/**
 * Size of the chunks in which a large value is streamed. It is small enough that the UI stays responsive, and divisible
 * by 3 so that base64-encoded chunks can be concatenated.
 */
export const VALUE_CHUNK_BYTES = 196_608

/** Maximum number of records that one scan returns. */
export const MAX_SCAN_RECORDS = 100_000

/** Maximum number of topics that one scan reads together. */
export const MAX_SCAN_TOPICS = 200

/** Set only in a scan that names its topics; see `namesTopics`. */
const ScannedTopic = z.string().optional()

/**
 * The detected format of a key, value or header. `null` is a missing payload (as in a tombstone); `empty` has 0
 * bytes.
 */
export const PayloadKind = z.enum(['null', 'empty', 'json', 'text', 'binary'])
export type PayloadKind = z.infer<typeof PayloadKind>

/** The id of a schema in the registry, or its GUID. */
export const SchemaKey = z.union([z.number().int(), z.string()])
export type SchemaKey = z.infer<typeof SchemaKey>

/** The schema of a payload. */
export const PayloadSchema = z.object({
  key: SchemaKey,
  /** True if the schema id is in a header of the record, and not at the start of the payload. */
  isInHeader: z.boolean(),
  /** Null if the schema could not be loaded. */
  type: SchemaType.nullable(),
  /**
   * A subject and version that use this schema. If several subjects use the schema, the subject that is named after the
   * topic is preferred.
   */
  subject: z.string().nullable(),
  version: z.number().int().nullable(),
  /** The full name of the Protobuf message. */
  message: z.string().nullable(),
})
export type PayloadSchema = z.infer<typeof PayloadSchema>

/**
 * The beginning of a payload, as shown in a row of the message grid. JSON is kept as the producer wrote it. Numbers are
 * not parsed, so they lose no precision.
 */
export const PayloadPreview = z.object({
  kind: PayloadKind,
  sizeBytes: SizeBytes,
  /** At most `PREVIEW_CHARACTERS` or `WIDE_PREVIEW_CHARACTERS` characters. Binary payloads are shown as lower-case hex pairs. */
  text: z.string(),
  isTruncated: z.boolean(),
  /** For the columns of a value: the whole JSON with the defaults of proto2 and of the latest schema, if it differs. */
  textWithDefaults: z.string().optional(),
  /** Set only if the payload has a schema. `text` is then the decoded payload as JSON. */
  schemaKey: SchemaKey.optional(),
  /** The selected or detected format. Absent for UTF-8 text, raw bytes, and payloads that need only a schema. */
  format: DecodedFormat.optional(),
  /** The reason why the schema or the selected format cannot decode the payload. `text` then shows the raw bytes. */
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
  /** The reason why the payload could not be decoded, or null. A payload that cannot be decoded is shown as binary. */
  undecodedReason: z.string().nullable(),
  /**
   * Set only if the payload has a schema. `text` is then the decoded payload as JSON, and `base64` contains the
   * original bytes.
   */
  schema: PayloadSchema.optional(),
  /** The selected or detected format. Absent for UTF-8 text, raw bytes, and payloads that need only a schema. */
  format: DecodedFormat.optional(),
  /** Set if the bytes were not decoded, but are valid in this format. */
  fittingFormat: FormatName.optional(),
  /** True if encoding `text` in `format` results in the same bytes, apart from their compression. */
  isReversible: z.boolean().optional(),
  /** What has decoded the payload into `text`, and encodes it again. */
  directSchema: DirectSchema.optional(),
  /** What `text` lacks. */
  caveats: Caveats.optional(),
  /** True if `text` and `base64` contain only the beginning of a large value. `readValue` returns the whole value. */
  isPartial: z.boolean().optional(),
})
export type Payload = z.infer<typeof Payload>

/** Where a record has matched a search, with the text around that place. */
export const RecordMatch = z.object({
  part: z.enum(['key', 'value', 'header']),
  /** The field or the header; empty if the key or value has no fields. */
  name: z.string(),
  /** Set if a condition has compared this field. The path starts inside Connect's envelope. */
  path: z.array(z.string()).optional(),
  before: z.string(),
  text: z.string(),
  after: z.string(),
})
export type RecordMatch = z.infer<typeof RecordMatch>

/** A record as shown in a row of the message grid. */
export const RecordPreview = z.object({
  topic: ScannedTopic,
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
   * True for a record of an aborted transaction. Only a scan with the isolation level `readUncommitted` returns these
   * records. A live tail cannot detect that a record’s transaction was aborted.
   */
  isAborted: z.boolean().optional(),
  /** Only in a search with `readsWideValues`. A condition such as `a != 1` or `partition = 2` has no place. */
  match: RecordMatch.optional(),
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
  /** The first `MAX_LOADED_HEADERS` headers. */
  headers: z.array(z.object({ key: z.string(), value: Payload })),
  /** Number of headers beyond that limit. It is absent if `headers` is complete. */
  omittedHeaderCount: z.number().int().optional(),
})
export type RecordDetail = z.infer<typeof RecordDetail>

const TimePosition = z.object({
  type: z.literal('timestamp'),
  timestampMs: RecordTimestamp.refine((time) => !String(time).startsWith('-'), 'The timestamp is negative.'),
})

/** The position at which a scan starts. */
export const SeekPosition = z.discriminatedUnion('type', [
  z.object({ type: z.literal('earliest') }),
  z.object({ type: z.literal('offset'), offset: Offset.min(0) }),
  TimePosition,
  /** The committed offsets of a consumer group. Partitions without a committed offset are read from their start. */
  z.object({ type: z.literal('group'), groupId: GroupId }),
  /** A live tail: reads the latest records and then each new record, until the scan is cancelled. */
  z.object({ type: z.literal('live') }),
])
export type SeekPosition = z.infer<typeof SeekPosition>

/** The exclusive end position of a scan. The scan ends earlier if it reaches its record limit. */
export const ScanEnd = z.discriminatedUnion('type', [
  /** The end offset of each partition at the start of the scan. */
  z.object({ type: z.literal('latest') }),
  z.object({ type: z.literal('offset'), offset: Offset.min(0) }),
  /**
   * Records of the range can follow later ones, so the rest of the log is searched too, unless the broker sets the timestamps.
   * `readsToLogEnd` searches it even then, and in the order of the scan.
   */
  TimePosition.extend({ readsToLogEnd: z.boolean().optional() }),
])
export type ScanEnd = z.infer<typeof ScanEnd>

/** Offsets of one partition: `from` inclusive, `to` exclusive. */
export const ScanRange = z.object({
  topic: ScannedTopic,
  partition: PartitionIndex,
  from: Offset,
  to: Offset,
  /** True for offsets after the end of a time range, where only late records can match. */
  isTail: z.boolean().optional(),
})
export type ScanRange = z.infer<typeof ScanRange>

const Filters = z.array(RecordFilter).max(32)

/** Selects the records of one topic. As the input of a scan, it is short for a `TopicsScan` with a list of one. */
export const ScanInput = z.object({
  connectionId: ConnectionId,
  topic: z.string(),
  from: SeekPosition,
  to: ScanEnd,
  /** Whether the scan returns the oldest or the newest records first. Not used for a live tail. */
  order: z.enum(['oldest', 'newest']),
  /** An empty list selects all partitions. */
  partitions: z.array(PartitionIndex).max(10_000),
  /** If set, a search of a large topic reads likely places first. Its rows then come in any order; see `toScanOrder`. */
  likelyFirst: LikelyFirst.optional(),
  /** If true, the late records of a time range come after its other rows, as they do with a `readLimit`. See `toScanOrder`. */
  readsTailLast: z.boolean().optional(),
  /**
   * Restricts the scan to these offset ranges. To continue an earlier scan, pass its remaining ranges (`rest` in
   * `ScanEvent`) and leave the other fields unchanged. A partition can have several.
   */
  ranges: z.array(ScanRange).max(100_000).optional(),
  /** The topic that `ranges` belong to, as the earlier scan has reported it. */
  topicId: z.string().nullish(),
  /** Maximum number of matching records to return, in total for all partitions. Not used for a live tail. */
  limit: z.number().int().min(1).max(MAX_SCAN_RECORDS),
  /**
   * Maximum number of records to read, including those that do not match the filters. `order` determines whether the
   * oldest or the newest records are read. The limit is divided among the partitions in proportion to their size. Null
   * reads the whole range.
   */
  readLimit: z.number().int().min(1).nullable(),
  /** If set, the scan ends soon after it has spent the bytes or the time. Not used for a live tail. */
  budget: SearchBudget.optional(),
  filters: Filters,
  /**
   * A condition written as a JavaScript expression. It can use only the variables `key`, `value`, `headers`,
   * `partition`, `offset` and `timestamp`, and its execution time is limited. An empty condition selects all records.
   */
  predicate: z.string().max(20_000),
  isolation: z.enum(['readCommitted', 'readUncommitted']),
  /**
   * If true, the scan neither waits for open transactions nor reports them. It is for samples and single records. With
   * `readLimit`, it reads only some partitions of a remote topic if they are many and their batches are large.
   */
  ignoresTransactions: z.boolean().optional(),
  /** How keys and values are decoded for display and for filtering. The default is `AUTOMATIC_FORMATS`. */
  formats: PayloadFormats.optional(),
  /** If true, the scan waits while the registry is slow, busy or away. Otherwise it reports the records as undecoded. */
  waitsForRegistry: z.boolean().optional(),
  /** If true, the app forgets the batches that it has kept of this topic, so that all records come from the cluster. */
  isRefresh: z.boolean().optional(),
  /** If true, the rows of `scan` contain more of each JSON value, so that a table can show all its fields. Those of `read` get what columns need. */
  readsWideValues: z.boolean().optional(),
  /** If true, a live tail of a remote cluster that keeps falling behind jumps to the newest records, and reports how many it left out. */
  skipsAhead: z.boolean().optional(),
})
export type ScanInput = z.infer<typeof ScanInput>

/** The log that a scan has read under the name of a topic. A scan that continues must find the same log. */
export const ScannedLog = z.object({
  topic: z.string(),
  topicId: z.string().nullish(),
  /** A live tail that continues reads any further partition from its start. */
  partitionCount: z.number().int().optional(),
  /** The last fetched batch of each partition, by which a live tail recognizes a log that was restored or truncated. */
  marks: z
    .array(
      z.object({
        partition: PartitionIndex,
        baseOffset: Offset,
        lastOffset: Offset,
        sizeBytes: SizeBytes,
        crc: z.number(),
        leaderEpoch: z.number(),
        firstTimestampMs: z.number(),
        maxTimestampMs: z.number(),
      }),
    )
    .max(100_000)
    .optional(),
})
export type ScannedLog = z.infer<typeof ScannedLog>

/** A topic of a scan. Its `formats`, `filters` and `partitions` replace those of the scan. */
export const ScanTopic = ScannedLog.extend({
  formats: ScanInput.shape.formats,
  filters: Filters.optional(),
  partitions: ScanInput.shape.partitions.optional(),
})
export type ScanTopic = z.infer<typeof ScanTopic>

/**
 * Selects the records that a scan reads and merges. The topics share `limit`, `readLimit` and `budget`. A topic that cannot
 * be read is in `failedTopics`, unless none can.
 */
export const TopicsScan = ScanInput.omit({ topic: true, topicId: true }).extend({
  topics: z.array(ScanTopic).min(1).max(MAX_SCAN_TOPICS),
  /** Whether rows, ranges and caveats name their topic. They always do if there are several topics. */
  namesTopics: z.boolean().optional(),
  /** For complete records. If true, masking also hides the other places that repeat a hidden value. */
  masksCopies: z.boolean().optional(),
})
export type TopicsScan = z.infer<typeof TopicsScan>

const ANY_LIMIT = { limit: z.number().int().min(1) }
const WHOLE_READ = { ...ANY_LIMIT, includesBytes: z.boolean().optional() }

/** Batches that were skipped because they cannot be decoded. */
export const SkippedBatches = z.object({
  batchCount: z.number().int().min(1),
  /** Offset and error of the first skipped batch. */
  offset: Offset,
  reason: z.string(),
})
export type SkippedBatches = z.infer<typeof SkippedBatches>

/** Scanned records whose key or value could not be decoded with its schema or format. */
export const UndecodedRecords = z.object({
  count: z.number().int(),
  /** How many of them lie in the remaining ranges. */
  restCount: z.number().int(),
  /** The reason for the first record. */
  reason: z.string(),
})
export type UndecodedRecords = z.infer<typeof UndecodedRecords>

/** Where a record is in its topic. */
export const RecordPlace = RecordPreview.pick({ topic: true, partition: true, offset: true })
export type RecordPlace = z.infer<typeof RecordPlace>

/** The progress of a scan in one partition. */
export const PartitionProgress = z.object({
  topic: ScannedTopic,
  partition: PartitionIndex,
  /**
   * The scan reads the offsets [fromOffset, toOffset) of this partition. For a live tail, `toOffset` is the latest
   * known end offset of the log.
   */
  fromOffset: Offset,
  toOffset: Offset,
  /**
   * `fromOffset` plus the number of offsets that the scan has read. In an oldest-first scan, this is the next offset to
   * read.
   */
  position: Offset,
  error: z.string().nullable(),
  /**
   * The batches that the scan has skipped so far; null if there are none. Batches in the remaining ranges (`rest`) are
   * not included, because the next scan reads them again.
   */
  skipped: SkippedBatches.nullable(),
  /**
   * Set in a live tail whose log was truncated or restored `count` times. The rows from `offset` on that came before the first event
   * with this count may no longer exist. The tail continues at `offset`.
   */
  truncation: z.object({ count: z.number().int(), offset: Offset }).optional(),
})
export type PartitionProgress = z.infer<typeof PartitionProgress>

/** An event of the `scan` stream. */
export const ScanEvent = z.discriminatedUnion('type', [
  /**
   * Up to 1,000 rows, in display order. Records of different partitions are sorted by timestamp in the `order` of the
   * scan. Records of one partition are sorted by offset, in the same direction, so a late record stands where it has arrived.
   */
  z.object({ type: z.literal('records'), records: z.array(RecordPreview) }),
  z.object({
    type: z.literal('progress'),
    /** Pass them to `continueScan`. */
    logs: z.array(ScannedLog).optional(),
    /** In a scan of one topic: the id in `logs`. */
    topicId: z.string().nullish(),
    partitions: z.array(PartitionProgress),
    /** Those of several topics of which nothing could be read. `caveats` has the same messages. */
    failedTopics: z.array(z.object({ topic: z.string(), message: z.string() })).optional(),
    scannedRecords: z.number().int(),
    matchedRecords: z.number().int(),
    /**
     * Number of scanned records that lie in the remaining ranges (`rest`). If the scan is continued, these records are
     * read again.
     */
    restScannedRecords: z.number().int(),
    /** Set if records were read before their turn: their number, and that of the rows which do not yet count towards `limit`. */
    ahead: z.object({ scannedRecords: z.number().int(), rowCount: z.number().int() }).optional(),
    undecoded: UndecodedRecords.nullable(),
    /** The first record with a value that a condition could not read as a time. */
    unreadableTime: RecordPlace.optional(),
    /** With `skipsAhead`: the number of offsets that the tail has left out, if any. */
    skippedOffsets: z.number().int().optional(),
    /** Why the scan is waiting for the registry or for a broker. */
    waitingFor: z.string().optional(),
    /** What the scan has left out so far. The last event has all of them. */
    caveats: Caveats,
    scannedBytes: SizeBytes,
    /** In a read of a remote cluster: the bytes of batches that it has sent. The others were kept from earlier reads. */
    fetchedBytes: SizeBytes.optional(),
    elapsedMs: z.number(),
    /** The ranges whose records were not returned yet. To continue a stopped scan, pass them as `ScanInput.ranges`. */
    rest: z.array(ScanRange),
  }),
  /**
   * The scan has finished. `reason` is `end` if the scan has read the whole range of every readable partition,
   * `limit` if it reached a limit first, or `budget` if it has spent `ScanInput.budget`. `rest` contains the ranges that
   * were not read, including the ranges of failed partitions.
   */
  z.object({
    type: z.literal('done'),
    reason: z.enum(['end', 'limit', 'budget']),
    rest: z.array(ScanRange),
    /** Set if matches in `rest` can belong between the rows: those that come after this time in the scan's order. Null for any time. */
    gapsFromMs: z.number().nullable().optional(),
  }),
])
export type ScanEvent = z.infer<typeof ScanEvent>

const WholePayload = PayloadPreview.pick({
  kind: true,
  text: true,
  textWithDefaults: true,
  schemaKey: true,
}).extend({
  /** With `includesBytes`: set if the text is not the bytes as UTF-8. `base64` is null while masking is on. */
  decodedFrom: z.object({ base64: z.string().nullable(), schemaId: SchemaKey.optional() }).optional(),
})

/** A record with its whole key, value and headers as text. Binary payloads are base64. */
export const WholeRecord = RecordPreview.pick({
  topic: true,
  partition: true,
  offset: true,
  timestampMs: true,
}).extend({
  key: WholePayload,
  value: WholePayload,
  headers: z.array(z.object({ key: z.string(), value: WholePayload })),
})
export type WholeRecord = z.infer<typeof WholeRecord>

/** An event of the `read` stream: as in a scan, but with whole records. */
export const ReadEvent = z.discriminatedUnion('type', [
  z.object({ type: z.literal('records'), records: z.array(WholeRecord) }),
  ScanEvent.options[1],
  ScanEvent.options[2],
])
export type ReadEvent = z.infer<typeof ReadEvent>

/** An event of the `readLines` stream. */
export const LinesEvent = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('lines'),
    /** The text of each value in UTF-8, followed by a line feed. */
    bytes: Bytes,
    recordCount: z.number().int(),
    /** The first record whose value cannot be restored from its line. */
    lossyRecord: RecordPlace.nullable(),
  }),
  ScanEvent.options[1],
  ScanEvent.options[2],
])
export type LinesEvent = z.infer<typeof LinesEvent>

/** The fields of `ScanInput` that select the range of records. Filters are not included. */
export const RangeInput = ScanInput.pick({
  connectionId: true,
  topic: true,
  from: true,
  to: true,
  partitions: true,
  isolation: true,
})
export type RangeInput = z.infer<typeof RangeInput>

/** The range of a histogram, which counts the records of all its topics together. */
export const HistogramInput = RangeInput.omit({ topic: true }).extend({
  topics: z.array(z.string()).min(1).max(MAX_SCAN_TOPICS),
  bucketCount: z.number().int().min(1).max(MAX_HISTOGRAM_BUCKETS),
})
export type HistogramInput = z.infer<typeof HistogramInput>

/** The file format of an export. `ndjson` has one JSON document per line. */
export const ExportFormat = z.enum(['ndjson', 'json', 'csv', 'parquet'])
export type ExportFormat = z.infer<typeof ExportFormat>

const RecordInput = z.object({
  connectionId: ConnectionId,
  topic: z.string(),
  /** Expected topic id; null accepts any topic with that name. */
  topicId: z.string().nullable(),
  partition: PartitionIndex,
  offset: Offset.min(0),
  /** Expected timestamp. After a restore or a truncation, another record can have the offset. */
  timestampMs: RecordTimestamp.optional(),
  formats: PayloadFormats.optional(),
})

/** One chunk of a value. Concatenate the `text` or `base64` of all chunks to get the whole payload. */
export const ValueChunk = Payload.pick({ kind: true, text: true, undecodedReason: true }).extend({
  base64: z.string(),
})
export type ValueChunk = z.infer<typeof ValueChunk>

/** The `messages` service: reading records. */
export const messages = {
  scan: stream({
    doc: 'Reads the records of one or more topics between two positions, until `limit` records match. A normal scan ignores records that are written after it starts. A live tail keeps reading new records until it is cancelled.',
    input: z.union([TopicsScan, ScanInput]),
    item: ScanEvent,
  }),
  read: stream({
    doc: 'Like `scan`, but sends whole records, and any number of them.',
    input: z.union([TopicsScan.extend(WHOLE_READ), ScanInput.extend(WHOLE_READ)]),
    item: ReadEvent,
    maxUnread: 2,
  }),
  readLines: stream({
    doc: 'Like `read`, but sends only the values, as lines in one block of bytes, which is several times as fast.',
    input: z.union([TopicsScan.extend(ANY_LIMIT), ScanInput.extend(ANY_LIMIT)]),
    item: LinesEvent,
    maxUnread: 4,
  }),
  export: mutation({
    doc: 'Writes all matches of a scan of several topics to a new file, oldest first. An empty `folder` is that of downloads.',
    effect: 'local-setting',
    input: z.object({
      scan: TopicsScan,
      folder: z.string().max(4_096),
      format: z.enum(['ndjson', 'json', 'csv']),
      csvForm: CsvForm,
      allow: Allowances,
    }),
    output: z.object({ filePath: z.string(), recordCount: z.number().int(), caveats: Caveats }),
  }),
  histogram: query({
    doc: 'Estimates the number of records over time. Reads offsets, and a few batches if timestamps can be out of order.',
    input: z.union([HistogramInput, RangeInput.extend({ bucketCount: HistogramInput.shape.bucketCount })]),
    output: Histogram,
  }),
  prepare: query({
    doc: 'Gets ready to read records of this cluster, so that the first page of them comes sooner. It reads no records.',
    input: z.object({ connectionId: ConnectionId }),
    output: z.object({}),
  }),
  fields: query({
    doc: 'The fields of a schema in their order, with those of nested records. For Protobuf, those of the message that has the fields `names`.',
    input: z.object({
      connectionId: ConnectionId,
      schemaKey: SchemaKey,
      /** Selects the context of the id. */
      topic: z.string().optional(),
      names: z.array(z.string()).max(100).optional(),
    }),
    output: z.array(DeclaredField),
  }),
  get: query({
    doc: 'One record. A large value is truncated. Fails with `not-found` when the record was deleted or replaced, or when the topic was deleted and created again.',
    input: RecordInput,
    output: RecordDetail,
  }),
  readValue: stream({
    doc: 'Streams the complete value of a record in chunks.',
    input: RecordInput,
    item: ValueChunk,
    maxUnread: 2,
  }),
} as const
