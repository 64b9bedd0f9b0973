/** Producing records. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { WireError } from '../errors.ts'
import { FormatName, PayloadFormats } from '../payload-formats.ts'
import { DirectSchema } from '../types/direct-schema.ts'
import { MAX_DESCRIPTOR_SET_BYTES, SchemaFiles } from '../types/proto-schema.ts'
import { Allowances, WritePlan } from '../types/write-plan.ts'
import {
  Bytes,
  Confirmation,
  ConnectionId,
  IgnoredRules,
  MAX_VALUE_BYTES,
  Offset,
  PartitionIndex,
  RecordTimestamp,
  SizeBytes,
  TimestampMs,
  TypeName,
} from '../values.ts'

/** Maximum number of types of one topic among which a text chooses. */
export const MAX_RECORD_TYPES = 8

/** The schema that is used to encode JSON text before it is produced. */
export const EncodingSchema = z
  .object({
    /** The schema id in the schema registry. */
    id: z.number().int(),
    /** A context, such as `.staging`. Without it, the id means what it means to the readers of the topic. */
    context: z.string().max(4_096).optional(),
    /**
     * The full name of a Protobuf message; null selects the first message of the schema. Always null for other schema
     * formats.
     */
    message: z.string().max(4_096).nullable(),
    ignoreRules: IgnoredRules,
    /** Set if the topic has several types of records, of which this is the first. A text gets the first that it fits. */
    types: z
      .array(z.object({ id: z.number().int(), message: z.string().max(4_096).nullable(), name: z.string() }))
      .max(MAX_RECORD_TYPES)
      .optional(),
  })
  .or(DirectSchema)
export type EncodingSchema = z.infer<typeof EncodingSchema>

/** How the keys or values of a topic are encoded. */
export const PartEncoding = z.object({
  format: FormatName,
  schema: EncodingSchema.nullable(),
  /** Of a schema in the registry, if they are known. */
  subject: z.string().optional(),
  version: z.number().int().optional(),
  /** For example `Avro schema orders-value, version 3`. */
  description: z.string(),
  /** Set if text in the format `auto` is completed like the topic's records, or differs from them. */
  habit: z.string().optional(),
  /** Why the encoding is not known. Only for `isLenient`. */
  problem: z.string().optional(),
})
export type PartEncoding = z.infer<typeof PartEncoding>

/** All that one sample has decided about a write. */
export const PlannedTopic = z.object({ key: PartEncoding, value: PartEncoding, plan: WritePlan })
export type PlannedTopic = z.infer<typeof PlannedTopic>

/** The plan of `target` that the user has seen. A call without one makes its own. */
const ShownPlan = WritePlan.optional()

/** The key, value or header to produce: null, empty, text, or bytes. Without a schema or format, text is sent as UTF-8. */
export const PayloadInput = z.discriminatedUnion('type', [
  z.object({ type: z.literal('null') }),
  z.object({ type: z.literal('empty') }),
  z.object({
    type: z.literal('text'),
    text: z.string().max(MAX_VALUE_BYTES),
    schema: EncodingSchema.optional(),
    /** A schema takes precedence, except that it encodes only the inner key of a windowed key. */
    format: FormatName.optional(),
    /** An envelope of Connect. The text becomes its payload. */
    envelope: z.string().max(MAX_VALUE_BYTES).optional(),
    /** The bytes that the text was decoded from. They are sent, because encoding the text again can give others. */
    sourceBase64: z
      .base64()
      .max(MAX_VALUE_BYTES * 2)
      .optional(),
    /** The bytes that the text was decoded from before its edit. The fields that their Protobuf schema lacks are kept. */
    originalBase64: z
      .base64()
      .max(MAX_VALUE_BYTES * 2)
      .optional(),
  }),
  z.object({
    type: z.literal('base64'),
    base64: z.base64().max(MAX_VALUE_BYTES * 2),
    /** For a file. If it contains JSON that the topic's consumers need in another form, it is encoded like a text. */
    jsonEncoding: z.object({ schema: EncodingSchema.optional(), format: FormatName }).optional(),
  }),
])
export type PayloadInput = z.infer<typeof PayloadInput>

/** The compression of a record batch. */
export const Compression = z.enum(['none', 'gzip', 'snappy', 'lz4', 'zstd'])
export type Compression = z.infer<typeof Compression>

const HeaderInputs = z.array(z.object({ key: z.string().max(4_096), value: PayloadInput })).max(1_000)

/** A record to produce. The UI has already expanded the template expressions in its key, value and headers. */
export const ProduceInput = z.object({
  connectionId: ConnectionId,
  topic: z.string(),
  /** Null selects the partition by the key, as the topic's producers do. Records without a key go to any partition. */
  partition: PartitionIndex.nullable(),
  key: PayloadInput,
  value: PayloadInput,
  headers: HeaderInputs,
  /** If null, the current time is used. */
  timestampMs: RecordTimestamp.nullable(),
  plan: ShownPlan,
  allow: Allowances,
  compression: Compression,
  confirmation: Confirmation,
})
export type ProduceInput = z.infer<typeof ProduceInput>

/** The metadata of a record that the broker has acknowledged (`acks=all`). */
export const ProducedRecord = z.object({
  partition: PartitionIndex,
  offset: Offset,
  timestampMs: RecordTimestamp,
  sizeBytes: SizeBytes,
  /** Time between sending the record and the acknowledgement. */
  elapsedMs: z.number(),
  caveats: Caveats.optional(),
})
export type ProducedRecord = z.infer<typeof ProducedRecord>

/**
 * Maximum number of records that a run (a job that produces records in bulk) can send without a `confirmation`. This
 * limit applies even if the connection does not require confirmations.
 */
export const MAX_UNCONFIRMED_RECORDS = 1_000

/** Maximum number of records in a produce run. */
export const MAX_RUN_RECORDS = 100_000_000
/** Maximum rate of a produce run, in records per second. */
export const MAX_RUN_RATE = 1_000_000
/** Maximum number of distinct keys in a produce run. */
export const MAX_RUN_KEYS = 10_000_000

const RunRate = z.number().int().min(1).max(MAX_RUN_RATE)
const RunTotal = z.number().int().min(1).max(MAX_RUN_RECORDS)

/** Determines how a run generates record keys. */
export const RunKeys = z.object({
  /** `zipf`: a few hot keys. `even`: uniform distribution. `inTurn`: round robin. `none`: null keys. */
  distribution: z.enum(['zipf', 'even', 'inTurn', 'none']),
  /** Number of distinct keys. */
  count: z.number().int().min(1).max(MAX_RUN_KEYS),
  /** Each key is this prefix followed by a number, starting with 1. */
  prefix: z.string().max(1_024),
})
export type RunKeys = z.infer<typeof RunKeys>

/** The settings of a bulk produce run, which produces records from a template at a constant rate. */
export const RunInput = z.object({
  connectionId: ConnectionId,
  topic: z.string(),
  ratePerSecond: RunRate,
  total: RunTotal,
  keys: RunKeys,
  /** The pattern of the keys (see `KEY_PLACEHOLDERS`), with its schema or format. Without it, keys are UTF-8 text. */
  keyPattern: PayloadInput.optional(),
  /** Runs with the same seed generate the same keys and random values. */
  seed: z.number().int().min(0).max(4_294_967_295),
  /** Null selects the partition by key. */
  partition: PartitionIndex.nullable(),
  value: PayloadInput,
  headers: HeaderInputs,
  /** If true, template expressions such as `{{uuid}}` are expanded. If false, the text is sent unchanged. */
  fillsTemplates: z.boolean(),
  plan: ShownPlan,
  allow: Allowances,
  compression: Compression,
  confirmation: Confirmation,
})
export type RunInput = z.infer<typeof RunInput>

/** Every record of a run has this header. Its value is the id of the run. */
export const RUN_HEADER = 'run'

/** The throughput and latency of a run at one point in time. */
export const RunSample = z.object({
  atMs: TimestampMs,
  ratePerSecond: z.number(),
  /** Time between sending a record and its acknowledgement; null when no record was acknowledged. */
  latencyP50Ms: z.number().nullable(),
  latencyP99Ms: z.number().nullable(),
})
export type RunSample = z.infer<typeof RunSample>

/** The state of a bulk produce run. */
export const RunStatus = z.object({
  /** The id of the run. It is also the value of the `run` header in each record. */
  id: z.string(),
  /** Cancelling this job stops the run. */
  jobId: z.string(),
  state: z.enum(['running', 'paused', 'done', 'stopped', 'failed']),
  input: RunInput.omit({ confirmation: true, plan: true }),
  startedAtMs: TimestampMs,
  /** Number of records sent so far, which is also the index of the next record. */
  sentCount: z.number().int(),
  storedCount: z.number().int(),
  failedCount: z.number().int(),
  storedBytes: SizeBytes,
  /** Number of acknowledged records in each partition. The array index is the partition. */
  partitionCounts: z.array(z.number().int()),
  /**
   * Throughput and latency over time. The list has at most 600 samples. When it is full, the interval between samples
   * is doubled.
   */
  samples: z.array(RunSample),
  /** Latency over the whole run. */
  latencyP50Ms: z.number().nullable(),
  latencyP99Ms: z.number().nullable(),
  /** The first error of the run, or null. */
  error: z.string().nullable(),
})
export type RunStatus = z.infer<typeof RunStatus>

/** Maximum number of records in one batch of a feed. */
export const MAX_BATCH_RECORDS = 5_000

const BatchRecord = ProduceInput.pick({
  partition: true,
  key: true,
  value: true,
  headers: true,
  timestampMs: true,
})
const TextEncoding = PayloadInput.options[2].pick({ schema: true, format: true })

/**
 * Records that differ only in their keys and values, which are lines of text. One block of bytes is much faster to send, to
 * validate and to encode than many short texts.
 */
const LineRecords = BatchRecord.pick({ partition: true, headers: true }).extend({
  /** Default: the current time. */
  timestampMs: RecordTimestamp.optional(),
  keyEncoding: TextEncoding,
  valueEncoding: TextEncoding,
  /** The key of all records, or the text between the key and the value of each line. */
  keys: z
    .object({ text: z.string().max(MAX_VALUE_BYTES).nullable() })
    .or(z.object({ separator: z.string().min(1) })),
  /** Lines in UTF-8 that end with LF or CRLF. An empty line is no record. */
  bytes: Bytes.refine(({ length }) => length <= 2 * MAX_VALUE_BYTES),
  /** True if an empty value is a tombstone. */
  hasTombstones: z.boolean(),
})

/** Records for one topic. */
export const BatchInput = z.object({
  connectionId: ConnectionId,
  topic: z.string(),
  records: z.array(BatchRecord).max(MAX_BATCH_RECORDS).or(LineRecords),
  plan: ShownPlan,
  allow: Allowances,
})
export type BatchInput = z.infer<typeof BatchInput>

/** One batch of a feed: the records that one command produces. The activity log has one entry per feed. */
export const FeedInput = BatchInput.extend({
  feedId: z.uuid(),
  isLast: z.boolean(),
  compression: Compression,
  confirmation: Confirmation,
})
export type FeedInput = z.infer<typeof FeedInput>

/** The first record of a batch that cannot be encoded, or that the broker did not acknowledge. */
export const BatchProblem = z.object({
  index: z.number().int(),
  message: z.string(),
  choices: WireError.shape.choices,
})
export type BatchProblem = z.infer<typeof BatchProblem>

/** The `producing` service. */
export const producing = {
  target: query({
    doc: 'Makes the plan for a write from the newest records of a topic. Fails with `not-found`, so that a typo cannot create a topic.',
    input: z.object({
      connectionId: ConnectionId,
      topic: z.string(),
      formats: PayloadFormats,
      ignoreRules: IgnoredRules,
      /** If true, a key or value whose schema cannot be found gets a `problem`, so that it does not fail the other. */
      isLenient: z.boolean().optional(),
      /** That of the records, if the user has chosen one. */
      timestampMs: RecordTimestamp.optional(),
      allow: Allowances,
      keyType: TypeName,
      valueType: TypeName,
    }),
    output: PlannedTopic.extend({
      /** What the plan guesses. A send reports those that it has used as its caveats. */
      guesses: Caveats,
      /** What the topic does with `timestampMs`. */
      caveats: Caveats.optional(),
      /** Null if the user may not read the configs. */
      maxMessageBytes: SizeBytes.nullable(),
    }),
  }),
  send: mutation({
    doc: 'Produces one record with acks=all and, where the cluster allows it, an idempotent producer; returns its partition and offset.',
    effect: 'cluster-change',
    input: ProduceInput,
    label: ({ topic }) => ({ action: 'produce', objectName: topic }),
    output: ProducedRecord,
  }),
  checkBatch: query({
    doc: 'Encodes records and checks their partitions without producing them, and returns the first problem.',
    input: BatchInput,
    output: z.object({
      problem: BatchProblem.nullable(),
      caveats: Caveats,
      /** Where the first record would go. */
      firstPartition: PartitionIndex.nullable(),
    }),
  }),
  sendBatch: mutation({
    doc: 'Produces records in order with acks=all. Stops before the first record that cannot be encoded.',
    effect: 'cluster-change',
    input: FeedInput,
    label: ({ topic }) => ({ action: 'produce', objectName: topic }),
    output: z.object({
      writtenCount: z.number().int(),
      problem: BatchProblem.nullable(),
      /** After a failed delivery: the records that were not written, if that is sure. The others were written. */
      refusedIndexes: z.array(z.number().int()).optional(),
      caveats: Caveats,
    }),
  }),
  describeSchema: query({
    doc: 'Returns a JSON Schema and an example value that describe the JSON text that the given schema can encode. The editor uses them to help the user write a valid value.',
    input: z.object({ connectionId: ConnectionId, schema: EncodingSchema }),
    output: z.object({
      /** The types that a payload can have, for Protobuf and for Avro files; empty for other formats. */
      messages: z.array(z.string()),
      /** A JSON Schema that describes the JSON text that the user can enter. */
      textSchema: z.string(),
      /** An example of a value. */
      sample: z.string(),
      /** The names of the write rules. */
      writeRules: z.array(z.string()).optional(),
    }),
  }),
  readDescriptorSet: query({
    doc: 'Converts a Protobuf descriptor set to `.proto` files, without the well-known files of Google.',
    input: z.object({ name: z.string().max(255), base64: z.base64().max(MAX_DESCRIPTOR_SET_BYTES * 2) }),
    output: SchemaFiles,
  }),
  checkText: query({
    doc: 'Encodes a text with a schema or format, and returns the encoded size or the validation error. Nothing is produced.',
    input: z.object({
      connectionId: ConnectionId,
      schema: EncodingSchema.optional(),
      format: FormatName.optional(),
      text: z.string().max(MAX_VALUE_BYTES),
    }),
    output: z.object({
      /** Null if the text is invalid. */
      sizeBytes: SizeBytes.nullable(),
      /** The validation error, or null. `start` and `end` are its position in the text. */
      problem: z.object({ message: z.string(), start: z.number().int(), end: z.number().int() }).nullable(),
    }),
  }),
  curl: query({
    doc: 'Returns the curl command that produces a record through a REST proxy: that of a local cluster, or one at the default address.',
    input: ProduceInput.pick({
      connectionId: true,
      topic: true,
      partition: true,
      key: true,
      value: true,
      headers: true,
      plan: true,
      allow: true,
    }).extend({ timestampMs: RecordTimestamp.nullish() }),
    output: z.string(),
  }),
  partitionsOf: query({
    doc: 'The partitions that the producer selects for the given keys, in the same order.',
    input: z.object({
      connectionId: ConnectionId,
      topic: z.string(),
      keys: z.array(PayloadInput).max(100),
      plan: ShownPlan,
    }),
    output: z.array(PartitionIndex.nullable()),
  }),
  startRun: mutation({
    doc: 'Starts a bulk produce run, which continues after the window closes. Each topic can have one run at a time.',
    effect: 'cluster-change',
    input: RunInput,
    label: ({ topic }) => ({ action: 'produce', objectName: topic }),
    output: z.object({ id: z.string(), jobId: z.string() }),
  }),
  changeRun: mutation({
    doc: 'Changes the rate or the number of records of a run, or pauses or resumes it.',
    effect: 'local-setting',
    input: z.object({
      id: z.string(),
      ratePerSecond: RunRate.optional(),
      total: RunTotal.optional(),
      isPaused: z.boolean().optional(),
    }),
    output: z.object({}),
  }),
  watchRun: stream({
    doc: 'The status of the latest run of a topic, or null if there has been no run. Sent immediately, and then every half second while the status changes.',
    input: z.object({ connectionId: ConnectionId, topic: z.string() }),
    item: RunStatus.nullable(),
  }),
} as const
