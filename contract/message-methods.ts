/** Reading records: scans, live tail and single records for the message browser. */
import { z } from 'zod'
import { query, stream } from './define.ts'
import {
  DeclaredField,
  Histogram,
  KeyPartitioner,
  LinesEvent,
  MAX_HISTOGRAM_BUCKETS,
  MAX_KEY_SAMPLES,
  PayloadFormats,
  RangeInput,
  ReadEvent,
  RecordDetail,
  ScanEvent,
  ScanInput,
  SchemaKey,
  ValueChunk,
} from './messages.ts'
import { ConnectionId, Offset, PartitionIndex } from './values.ts'

const RecordInput = z.object({
  connectionId: ConnectionId,
  topic: z.string(),
  /** Expected topic id; null accepts any topic with that name. */
  topicId: z.string().nullable(),
  partition: PartitionIndex,
  offset: Offset.min(0),
  formats: PayloadFormats.optional(),
})

/** The `messages` service: reading records. */
export const messages = {
  scan: stream({
    doc: 'Reads the records of a topic between two positions, until `limit` records match. A normal scan ignores records that are written after it starts. A live tail keeps reading new records until it is cancelled.',
    input: ScanInput,
    item: ScanEvent,
  }),
  read: stream({
    doc: 'Like `scan`, but sends whole records, and any number of them.',
    input: ScanInput.extend({ limit: z.number().int().min(1), includesBytes: z.boolean().optional() }),
    item: ReadEvent,
    maxUnread: 2,
  }),
  readLines: stream({
    doc: 'Like `read`, but sends only the values, as lines in one block of bytes, which is several times as fast.',
    input: ScanInput.extend({ limit: z.number().int().min(1) }),
    item: LinesEvent,
    maxUnread: 4,
  }),
  histogram: query({
    doc: 'Estimates the number of records over time. Reads offsets, and a few batches if timestamps can be out of order.',
    input: RangeInput.extend({ bucketCount: z.number().int().min(1).max(MAX_HISTOGRAM_BUCKETS) }),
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
      names: z.array(z.string()).max(100).optional(),
    }),
    output: z.array(DeclaredField),
  }),
  partitionOfKey: query({
    doc: 'Returns the partition that producers select for the given key, or null if it is unknown.',
    input: z.object({
      connectionId: ConnectionId,
      topic: z.string(),
      /** The key as text. Its UTF-8 bytes select the partition. */
      key: z.string().max(10_000),
      /** If null, the partitioner is detected from `samples`. */
      partitioner: KeyPartitioner.nullable(),
      /** Sample keys from the topic, and the partitions in which they were found. */
      samples: z.array(z.object({ key: z.string(), partition: PartitionIndex })).max(MAX_KEY_SAMPLES),
    }),
    output: z.object({ partition: PartitionIndex.nullable(), partitioner: KeyPartitioner.nullable() }),
  }),
  get: query({
    doc: 'One record. A large value is truncated. Fails with `not-found` when the record was deleted, or when the topic was deleted and created again.',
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
