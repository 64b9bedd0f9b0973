/** Moving records: one pipeline from a topic, a file or a SQL result, through filters and rules, to a topic or a file. */

import { z } from 'zod'
import { CsvForm, ENCODINGS } from '#broker/data'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { Choice } from '../errors.ts'
import { Figure } from '../figure.ts'
import { PayloadFormats } from '../payload-formats.ts'
import { FieldPath } from '../types/record-filter.ts'
import { Allowances, Partitioner, WritePlan } from '../types/write-plan.ts'
import {
  Confirmation,
  ConnectionId,
  IgnoredRules,
  MAX_VALUE_BYTES,
  Offset,
  PartitionIndex,
  RecordTimestamp,
  TimestampMs,
  TopicName,
  TypeName,
} from '../values.ts'
import { ExportFormat, RangeInput, ScanInput, SchemaKey } from './messages.ts'

/** The start of the transactional id and of the group of each copy. */
export const COPY_ID_PREFIX = 'loupe-copy-'

/** Maximum number of records that a copy can name one by one. */
export const MAX_SELECTED_RECORDS = 100_000

/** Maximum number of records that a copy can skip. All of them are listed. */
export const MAX_SKIPPED_RECORDS = 10_000

/** Size of the pieces in which the UI uploads a file. */
export const UPLOAD_CHUNK_BYTES = 3 * 1024 * 1024

const FilePath = z.string().min(1).max(4_096)
const ColumnName = z.string().max(4_096).nullable()

/** One record of the source topic. */
export const SelectedRecord = z.object({
  partition: PartitionIndex,
  offset: Offset.min(0),
  /** Replaces the value before the rules run. The text is encoded like the value that it replaces. */
  value: z.string().max(MAX_VALUE_BYTES).optional(),
  /** The partition in the target, unless the target partitions by key. */
  targetPartition: PartitionIndex.optional(),
})
export type SelectedRecord = z.infer<typeof SelectedRecord>

/** The format of a file to read. `lines` has one value per line, and `console` the lines of kafka-console-consumer. */
export const ImportFormat = z.enum([...ExportFormat.options, 'lines', 'console', 'avro', 'xlsx'])
export type ImportFormat = z.infer<typeof ImportFormat>

/** The column or JSON field of each part of a record. If `value` is null, the whole row is the value. */
export const ColumnMapping = z.object({
  key: ColumnName,
  value: ColumnName,
  headers: ColumnName,
  timestamp: ColumnName,
  partition: ColumnName,
})
export type ColumnMapping = z.infer<typeof ColumnMapping>

/** How the cells of a column are read. `base64` and `hex` stand for bytes. */
export const ColumnType = z.enum(['text', 'number', 'boolean', 'json', 'base64', 'hex'])
export type ColumnType = z.infer<typeof ColumnType>

/** How a file was understood. A field is missing if the format does not have it. */
export const FileLayout = z.object({
  format: ImportFormat,
  isGzip: z.boolean().optional(),
  encoding: z.enum(ENCODINGS).optional(),
  /** The program whose export the file looks like. */
  tool: z.string().optional(),
  /** The line with the names of the columns. Null for a table without one. */
  headerLine: z.int().nullable().optional(),
  separator: z.string().optional(),
  sheet: z.string().optional(),
  sheetNames: z.array(z.string()).optional(),
  columnNames: z.array(z.string()),
  columns: ColumnMapping,
  /** The columns that become the key or the value. In a `mixed` one, each cell has its own type. */
  types: z.array(z.object({ name: z.string(), type: z.enum([...ColumnType.options, 'date', 'mixed']) })),
})
export type FileLayout = z.infer<typeof FileLayout>

/** A range of a topic. Its end is fixed when the copy starts. */
export const TopicSource = RangeInput.extend({
  type: z.literal('topic'),
  formats: ScanInput.shape.formats,
  /** Limits the range to its newest offsets, which the partitions share by their sizes. */
  newestCount: z.int().min(1).optional(),
  /** If set, only these records are read, and the range is ignored. */
  records: z.array(SelectedRecord).min(1).max(MAX_SELECTED_RECORDS).optional(),
})
export type TopicSource = z.infer<typeof TopicSource>

/** A file on the machine where Loupe runs. What is not given is detected. */
export const FileSource = z.object({
  type: z.literal('file'),
  path: FilePath,
  format: ImportFormat.optional(),
  encoding: z.enum(ENCODINGS).optional(),
  hasHeader: z.boolean().optional(),
  /** What the row below the first one contains. Units are skipped, and names replace those of the first row. */
  secondRow: z.enum(['data', 'units', 'names']).optional(),
  decimalMark: z.enum(['.', ',']).optional(),
  /** What is first in a date such as `01/02/2024`, if no other date of its column shows that. */
  dateOrder: z.enum(['day', 'month']).optional(),
  /** What happens to the apostrophe in a CSV cell such as `'=1`, which can be data or a protection against formulas. */
  apostrophes: z.enum(['remove', 'keep']).optional(),
  /** `\t` stands for a tab. */
  separator: z.string().min(1).optional(),
  sheet: z.string().max(255).optional(),
  columns: ColumnMapping.partial().optional(),
  types: z
    .array(z.object({ name: z.string().max(4_096), type: ColumnType }))
    .max(1_000)
    .optional(),
})
export type FileSource = z.infer<typeof FileSource>

/** The records that a copy reads. */
export const CopySource = z.discriminatedUnion('type', [
  TopicSource,
  FileSource,
  z.object({ type: z.literal('sql'), runId: z.uuid(), columns: FileSource.shape.columns }),
])
export type CopySource = z.infer<typeof CopySource>

/** The part of a record that a rule changes. In a header name, `*` stands for any text. */
export const RuleTarget = z.discriminatedUnion('type', [
  z.object({ type: z.enum(['key', 'value']) }),
  z.object({ type: z.enum(['field', 'keyField']), path: FieldPath }),
  z.object({ type: z.literal('header'), name: z.string().min(1).max(4_096) }),
])
export type RuleTarget = z.infer<typeof RuleTarget>

/** One step of the transform. `mask` and `hash` keep the types of JSON values, so that a schema still fits. */
export const CopyRule = z.discriminatedUnion('action', [
  z.object({ action: z.enum(['mask', 'hash', 'remove']), target: RuleTarget }),
  /** For a field, `value` is JSON, or else a string. */
  z.object({ action: z.literal('set'), target: RuleTarget, value: z.string().max(100_000) }),
  /** Applies the masking rules of the settings, also while masking is off. */
  z.object({ action: z.literal('maskingRules') }),
  /** JavaScript statements that assign `key`, `value`, `headers` or `timestamp`. `return false` drops the record. */
  z.object({ action: z.literal('script'), source: z.string().max(20_000) }),
])
export type CopyRule = z.infer<typeof CopyRule>

/** A topic to write to. A missing topic is created. */
export const TopicTarget = z.object({
  type: z.literal('topic'),
  connectionId: ConnectionId,
  topic: TopicName,
  /** `auto` puts a key where the producers of the target do. If the target does not show that, it keeps the partition where it can. */
  partitioning: z.enum(['auto', 'same', 'key']).default('auto'),
  /** Places the records that go by key. Without it, they follow the records of the target, or else those of the source. */
  partitioner: Partitioner.optional(),
  /** The same as the format `text` in `formats`. A copy that 0.8.0 or an earlier release has started can have it. */
  textParts: z.array(z.enum(['key', 'value'])).optional(),
  /** Encodes the text of a file's rows. A record of an export keeps its original format. */
  formats: PayloadFormats.partial().optional(),
  /** The formats that the user has selected for the topic. The service sets them; `formats` and `textParts` take precedence. */
  topicFormats: PayloadFormats.optional(),
  /** For a new topic. The default is the number of partitions in the source. */
  partitionCount: z.number().int().min(1).max(10_000).optional(),
  timestamps: z.enum(['keep', 'now']).default('keep'),
  /**
   * `map` rewrites schema ids for the target's registry, and encodes the text of a file with the target's schema.
   * `keep` writes the bytes unchanged. `json` writes decoded JSON.
   */
  schemas: z.enum(['map', 'keep', 'json']).default('map'),
  /** The subject of the values. The default is the name of the topic with `-value`. */
  subject: z.string().min(1).max(1_024).optional(),
  keyType: TypeName,
  valueType: TypeName,
  ignoreRules: IgnoredRules,
  usesTransactions: z.boolean().default(true),
  /** Leaves out the records whose keys have newer values in a compacted topic, without asking. */
  skipOutdated: z.boolean().optional(),
})
export type TopicTarget = z.infer<typeof TopicTarget>

/** A new file. If `path` is a folder, or empty for the download folder, Loupe chooses the name. */
export const FileTarget = z.object({
  type: z.literal('file'),
  path: z.string().max(4_096),
  /** The name of the file takes precedence, unless `hasChosenFormat` is set. A name such as `a.xlsx` is then refused. */
  format: ExportFormat,
  hasChosenFormat: z.boolean().optional(),
  csvForm: CsvForm.default('spreadsheet'),
  /** If true, tabs separate the cells of CSV. */
  usesTabs: z.boolean().optional(),
  ignoreRules: IgnoredRules,
})
export type FileTarget = z.infer<typeof FileTarget>

/** How fast a copy writes. `recorded` keeps the time between the timestamps of the records. */
export const CopySpeed = z.discriminatedUnion('type', [
  z.object({ type: z.enum(['full', 'recorded']) }),
  z.object({ type: z.literal('rate'), recordsPerSecond: z.number().positive() }),
])
export type CopySpeed = z.infer<typeof CopySpeed>

/** Everything that defines a copy. Only `source` and `target` are required. */
export const CopySpec = z.object({
  source: CopySource,
  filters: ScanInput.shape.filters.default([]),
  predicate: ScanInput.shape.predicate.default(''),
  /** The rules run in order. */
  rules: z.array(CopyRule).max(100).default([]),
  target: z.discriminatedUnion('type', [TopicTarget, FileTarget]),
  speed: CopySpeed.default({ type: 'full' }),
  /** The copy stops before a bad record if it has already skipped this many. */
  maxSkipped: z.number().int().min(0).max(MAX_SKIPPED_RECORDS).default(100),
  allow: Allowances,
})
export type CopySpec = z.infer<typeof CopySpec>
/** A `CopySpec` that may omit its defaults. */
export type CopySpecInput = z.input<typeof CopySpec>

/** A record that could not be copied. In a file, `partition` is null and `offset` is the line, or the row of Parquet. */
export const SkippedRecord = z.object({
  partition: PartitionIndex.nullable(),
  offset: Offset,
  reason: z.string(),
})
export type SkippedRecord = z.infer<typeof SkippedRecord>

/** A schema of the source and its id in the target. */
export const SchemaMapping = z.object({
  sourceId: SchemaKey,
  sourceSubject: z.string().nullable(),
  targetSubject: z.string(),
  /** Null if the schema is not registered yet. */
  targetId: z.number().int().nullable(),
  state: z.enum(['exists', 'new', 'incompatible']),
  /** Why the target's registry refuses the schema. */
  reason: z.string().nullable(),
})
export type SchemaMapping = z.infer<typeof SchemaMapping>

/** A record in the preview, as decoded and truncated text. Binary data is shown as hex digits. */
export const SampleRecord = z.object({
  timestampMs: RecordTimestamp.nullable(),
  key: z.string().nullable(),
  value: z.string().nullable(),
  headers: z.array(z.object({ key: z.string(), value: z.string().nullable() })),
})
export type SampleRecord = z.infer<typeof SampleRecord>

/** `read` always equals the sum of the other three. */
export const CopyCounts = z.object({
  read: z.number().int(),
  written: z.number().int(),
  filtered: z.number().int(),
  skipped: z.number().int(),
})
export type CopyCounts = z.infer<typeof CopyCounts>

/** What a copy would do, found by running it on a sample. */
export const CopyPlan = z.object({
  /** This and the other figures are estimates, unless the sample is the whole source. */
  sourceRecordCount: Figure,
  /** The number and the uncompressed size of the records to write. */
  recordCount: Figure,
  sizeBytes: Figure,
  /** The time that the speed limit needs. Null at full speed. */
  durationMs: z.number().nullable(),
  sample: CopyCounts,
  rows: z.array(z.object({ before: SampleRecord, after: SampleRecord })),
  /** The first skipped records of the sample. */
  skipped: z.array(SkippedRecord),
  /** Null unless the source is a file or a SQL result. */
  file: FileLayout.nullable(),
  /** Changes when the source file is changed, or the source topic is created again. Pass it to `start` or `export`. */
  sourceId: z.string().nullish(),
  /** Null if the target is a file. */
  topic: z
    .object({
      isNew: z.boolean(),
      partitionCount: z.number().int(),
      partitioning: z.enum(['same', 'key']),
      hasTransactions: z.boolean(),
      /** The subjects whose latest schemas encode the text of a file. */
      encodingSubjects: z.array(z.string()),
      /** For a topic that exists. Pass it to `start`, which then writes exactly what the rows show. */
      writePlan: WritePlan.optional(),
    })
    .nullable(),
  schemas: z.array(SchemaMapping),
  caveats: Caveats,
  /** Why the copy cannot start, or null. */
  problem: z.string().nullable(),
})
export type CopyPlan = z.infer<typeof CopyPlan>

/** What a copy has done for certain. Records of an open transaction are not included. */
export const CopyProgress = z.object({
  counts: CopyCounts,
  /** The part of the source that has been read, from 0 to 1. */
  fraction: z.number(),
  /** For a topic: `position` is the next offset to read. */
  partitions: z.array(z.object({ partition: PartitionIndex, from: Offset, position: Offset, to: Offset })),
  schemas: z.array(SchemaMapping),
  /** Skipped records are not among them. */
  caveats: Caveats,
})
export type CopyProgress = z.infer<typeof CopyProgress>

/** `waiting`: a cluster or a registry does not answer, and the copy retries. A `paused` or `failed` copy can resume. */
export const CopyState = z.enum(['running', 'waiting', 'paused', 'failed', 'cancelled', 'done'])
export type CopyState = z.infer<typeof CopyState>

/** Also the field `remedy` in the detail of the error that ends a copy. */
export const CopyRemedy = z.enum(['new-copy', 'more-skips'])

/** A copy that was started. */
export const Copy = z.object({
  id: z.string(),
  /** For example `Copy orders to orders.replay`. */
  title: z.string(),
  state: CopyState,
  startedAtMs: TimestampMs,
  /** The result, or why the copy waits or has failed. */
  message: z.string().nullable(),
  /** What a failed copy needs, if resuming it as it is cannot succeed. Only the process that ran it knows this. */
  remedy: CopyRemedy.optional(),
  /** The ways in which a copy can continue that has stopped at a refused record. */
  choices: z.array(Choice).readonly().optional(),
  progress: CopyProgress,
})
export type Copy = z.infer<typeof Copy>

const CopyId = z.object({ id: z.string() })
const StartInput = CopySpec.extend({
  /**
   * Continues this copy instead of starting one. Only the connections, the speed, `maxSkipped` and the choices of a refusal can
   * differ from its start. A command needs this, because a connection from its flags ends with its process.
   */
  resumes: z.string().optional(),
  /** The `sourceId` of the plan that the user has seen. With another source, nothing is written. */
  plannedSourceId: z.string().nullish(),
  writePlan: WritePlan.optional(),
  /** True if the caller has just planned this copy, and has not waited for the user since. That plan is then not made again. */
  isJustPlanned: z.boolean().optional(),
})

/** The `copy` service. */
export const copy = {
  plan: query({
    doc: 'Runs a copy on a sample, and estimates the whole. Writes nothing.',
    input: CopySpec,
    output: CopyPlan,
  }),
  start: mutation({
    doc: 'Starts a copy to a topic. `connectionId` must be that of the target. Fails if the plan has a problem.',
    effect: 'cluster-change',
    input: StartInput.extend({ target: TopicTarget, connectionId: ConnectionId, confirmation: Confirmation }),
    label: ({ target }) => ({ action: 'copy records', objectName: target.topic }),
    output: CopyId,
  }),
  export: mutation({
    doc: 'Starts a copy to a new file.',
    effect: 'local-setting',
    input: StartInput.extend({ target: FileTarget }),
    output: CopyId.extend({ filePath: z.string() }),
  }),
  watch: stream({
    doc: 'The copies that can continue and the latest finished ones, oldest first. Sent again after each change.',
    input: z.object({
      /** The copy of the calling command. It pauses when the stream ends. */
      commandCopyId: z.string().optional(),
    }),
    item: z.array(Copy),
  }),
  get: query({
    doc: 'The definition of a copy, how it reads its file, and all records that it has skipped.',
    input: CopyId,
    output: z.object({ spec: CopySpec, file: FileLayout.nullable(), skipped: z.array(SkippedRecord) }),
  }),
  schema: query({
    doc: 'A schema with its references, as the field `original` of an export carries it.',
    input: z.object({ connectionId: ConnectionId, topic: TopicName, id: SchemaKey }),
    output: z.record(z.string(), z.unknown()),
  }),
  control: mutation({
    doc: 'Pauses, resumes or cancels a copy, or removes a finished one from the list. Written records stay.',
    effect: 'local-setting',
    input: CopyId.extend({ action: z.enum(['pause', 'resume', 'cancel', 'remove']) }),
    output: z.object({}),
  }),
  adjust: mutation({
    doc: 'Changes the speed of a copy at once, or how it continues when it resumes.',
    effect: 'local-setting',
    input: CopyId.extend({
      speed: CopySpeed.optional(),
      maxSkipped: CopySpec.shape.maxSkipped.unwrap().optional(),
      /** One of the copy's `choices`. */
      choice: Choice.optional(),
    }),
    output: z.object({}),
  }),
  discardUpload: mutation({
    doc: 'Deletes an uploaded file, unless a copy that can continue reads it.',
    effect: 'local-setting',
    input: z.object({ uploadId: z.uuid() }),
    output: z.object({}),
  }),
  upload: mutation({
    doc: 'Appends a piece to a file in the data directory. A browser does not reveal the path of a dropped file.',
    effect: 'local-setting',
    input: z.object({
      uploadId: z.uuid(),
      name: z.string().min(1).max(255),
      base64: z.string().max((UPLOAD_CHUNK_BYTES / 3) * 4),
    }),
    output: z.object({ path: z.string() }),
  }),
} as const
