/**
 * SQL over topics. DuckDB runs the queries on this machine. Result values are strings, so numbers lose no precision.
 */

import { z } from 'zod'
import { BYTE_MARKS, CsvForm } from '#broker/data'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { PayloadFormats } from '../payload-formats.ts'
import { Allowances, Partitioner } from '../types/write-plan.ts'
import { Confirmation, ConnectionId, IgnoredRules, TimestampMs, TopicName, TypeName } from '../values.ts'
import { PlannedTopic } from './producing.ts'

const ByteForm = z.object({
  field: z.object({
    name: z.string(),
    notation: z.enum(['base64', 'latin1']),
    takesPlainUuid: z.boolean(),
    isNumeric: z.boolean(),
  }),
  kind: z.enum(BYTE_MARKS),
  reading: z.enum(BYTE_MARKS),
})

/** The size of the chunks in which `addFile` receives a file. */
export const FILE_CHUNK_BYTES = 1_048_576

/** Number of records that a query reads from each topic if its scope is `newest`. */
export const NEWEST_RECORD_COUNT = 10_000
/** Maximum number of rows in the result of a query that runs in the app. */
export const MAX_RESULT_ROWS = 1_000_000

const SqlText = z.string().max(100_000, 'A query must not be longer than 100,000 characters.')
const RunId = z.uuid()

/**
 * Selects which records a query reads: all records, the newest records of each topic, or local snapshots of the topics.
 * With `snapshot`, a topic that has no snapshot yet is read from Kafka.
 */
export const SqlScope = z.enum(['all', 'newest', 'snapshot'])
export type SqlScope = z.infer<typeof SqlScope>

/** One statement, with the values of its `:parameters`. */
export const SqlStatement = z.object({
  connectionId: ConnectionId,
  text: SqlText,
  parameters: z.record(z.string(), z.string().max(10_000)),
})
export type SqlStatement = z.infer<typeof SqlStatement>

/** A column with its DuckDB type. */
export const SqlColumn = z.object({ name: z.string(), type: z.string() })
export type SqlColumn = z.infer<typeof SqlColumn>

/** The values of a row. Nested values are JSON. */
export const SqlRow = z.array(z.string().nullable())
export type SqlRow = z.infer<typeof SqlRow>

/** An estimate of how much a statement must read from one topic. It is computed from offsets. */
export const TopicScan = z.object({
  topic: z.string(),
  partitionCount: z.number(),
  /** Number of records to read from Kafka if the `SqlScope` is `all`. */
  recordCount: z.number(),
  /** Number of records that are not read because a condition or `LIMIT` excludes them. */
  skippedCount: z.number(),
  /** The position in the SQL text of the last condition or `LIMIT` clause that excludes records. */
  textOffset: z.number().nullable(),

  sizeBytes: z.number().nullable(),
  /**
   * Estimated time to read the records, from the last query that read many. Null for a remote cluster that was not the
   * source of that query.
   */
  durationMs: z.number().nullable(),
  snapshot: z.object({ takenAtMs: TimestampMs, newerCount: z.number() }).nullable(),
})
export type TopicScan = z.infer<typeof TopicScan>

/** The metadata of a stored query result. */
export const SqlResult = z.object({
  columns: z.array(SqlColumn),
  rowCount: z.number(),

  /** Records and bytes that were read from Kafka. */
  readRecords: z.number(),
  readBytes: z.number(),
  /** Creation time of the oldest topic snapshot that the query used without refreshing it. */
  snapshotAtMs: TimestampMs.nullable(),
  /** How the topics' fields of bytes were shown, so that their strings can be written to a topic as the same bytes (ADR 43). */
  byteForms: z.array(ByteForm).readonly().optional(),
  caveats: Caveats,
})
export type SqlResult = z.infer<typeof SqlResult>

/** One execution of a statement, as stored in the query history. It has either a result or an error. */
export const SqlRun = SqlStatement.extend({
  id: RunId,
  startedAtMs: TimestampMs,
  elapsedMs: z.number(),
  result: SqlResult.nullable(),
  error: z.string().nullable(),
  /** Identifies the masking rules that were applied to the result. Undefined if masking was off. */
  maskingId: z.string().optional(),
  /** True if the result rows are still stored on disk. */
  hasRows: z.boolean(),
  isPinned: z.boolean(),
})
export type SqlRun = z.infer<typeof SqlRun>

/** The current step of a running statement. `totalRecords` is 0 for steps that read no records. */
export const SqlProgress = z.object({
  step: z.string(),
  doneRecords: z.number(),
  totalRecords: z.number(),
  recordsPerSec: z.number().optional(),
  /** True if `step` says why the statement waits for a broker, the registry or another statement. */
  isWaiting: z.boolean().optional(),
})
export type SqlProgress = z.infer<typeof SqlProgress>

/** File formats for results. */
export const SqlExportFormat = z.enum(['csv', 'json', 'ndjson', 'parquet'])
export type SqlExportFormat = z.infer<typeof SqlExportFormat>

/** The path of a saved query without `.sql`, for example `shop/revenue`. */
export const SavedQueryName = z
  .string()
  .max(200)
  .regex(
    /^[\p{L}\d_][\p{L}\d_ .-]*(\/[\p{L}\d_][\p{L}\d_ .-]*)*$/u,
    'Use letters, digits, spaces and dashes. A slash separates folders.',
  )

/** A DuckDB function, as the SQL editor shows it. */
export const SqlFunction = z.object({ name: z.string(), signature: z.string(), description: z.string() })
export type SqlFunction = z.infer<typeof SqlFunction>

/** How to produce the rows that can have two meanings. */
export const SqlProduceOptions = z.object({
  /** If true, a row whose value columns are all NULL becomes a tombstone. Default: true with `_offset` or `_value`. */
  writesTombstones: z.boolean(),
  /** If true, a key or header in the form in which SQL shows binary data (`0x…`) becomes bytes. Default: true. */
  writesHexAsBytes: z.boolean(),
})
export type SqlProduceOptions = z.infer<typeof SqlProduceOptions>

/** Describes the records that the rows of a result become in a topic. */
export const SqlProducePlan = z.object({
  /** The format or schema of the keys. Null if the result has no column `_key`. */
  key: z.string().nullable(),
  /** The format or schema of the values. */
  value: z.string(),
  /** The fields of the values. Empty if the value is the column `_value`. */
  fieldNames: z.array(z.string()),
  hasHeaders: z.boolean(),
  /** The source of the timestamps. `broker` means that the topic uses LogAppendTime. */
  timestamp: z.enum(['column', 'now', 'broker']),
  /** The beginning of the first value, before it is encoded. */
  example: z.string().nullable(),
  /** Pass it to `produce`, which then writes exactly what this plan describes. */
  planned: PlannedTopic,
  options: SqlProduceOptions,
  /** Number of rows to which `writesTombstones` applies. */
  emptyRowCount: z.number(),
  /** Number of rows to which `writesHexAsBytes` applies. */
  hexRowCount: z.number(),
  caveats: Caveats,
  /** Why a row cannot be written, or null if all rows fit. The counts include only the rows up to this row. */
  problem: z.string().nullable(),
})
export type SqlProducePlan = z.infer<typeof SqlProducePlan>

const ProduceRowsInput = z.object({
  runId: RunId,
  connectionId: ConnectionId,
  topic: TopicName,
  options: SqlProduceOptions.optional(),
  ignoreRules: IgnoredRules,
  /** If true, text gets no envelope, type header or binary integer, and keys go by Kafka's default. */
  isLiteral: z.boolean().optional(),
  planned: PlannedTopic.optional(),
  allow: Allowances,
  partitioner: Partitioner.optional(),
  keyType: TypeName,
  valueType: TypeName,
})

const EmptyObject = z.object({})

/**
 * The `sql` service. If an error refers to a place in the statement, `detail.offset` contains that character position.
 */
export const sql = {
  explain: query({
    doc: 'Checks the syntax and the tables of a statement, and estimates how many records it would read.',
    input: SqlStatement,
    output: z.array(TopicScan),
  }),
  run: stream({
    doc: 'Runs one SELECT statement and stores its result. Sends progress updates, and then the finished `SqlRun`. Statements read different topics at the same time, and then run one after another.',
    input: SqlStatement.extend({
      scope: SqlScope,
      /** Replace the formats that are selected for each topic of the statement. */
      formats: PayloadFormats.partial().optional(),
      /** The folder whose files the statement can read. Default: `filesFolder` of `catalog`. */
      filesFolder: z.string().max(4_096).optional(),
      limits: z
        .partialRecord(
          z.enum(['memoryBytes', 'timeoutMs', 'readTimeoutMs', 'resultRows']),
          z.int().positive(),
        )
        .optional(),
    }),
    item: z.union([SqlProgress, SqlRun]),
    maxUnread: 1, // with this limit, a busy UI skips outdated progress updates
  }),
  rows: query({
    doc: 'Returns the rows of a result, starting at `offset`. A response is limited to 10,000 rows and to about 8 MiB.',
    input: z.object({ runId: RunId, offset: z.number().int().min(0) }),
    output: z.array(SqlRow),
  }),
  export: mutation({
    doc: 'Writes a result to a new file. A relative path is resolved against `filesFolder` (see `catalog`).',
    effect: 'local-setting',
    input: z.object({
      runId: RunId,
      format: SqlExportFormat,
      file: z.string().min(1).max(4_096),
      /** Default: `spreadsheet`. */
      csvForm: CsvForm.optional(),
    }),
    output: z.object({ filePath: z.string() }),
  }),
  planProduce: query({
    doc: 'Checks that the rows of a result fit the format of a topic, and describes the records. Writes nothing.',
    input: ProduceRowsInput,
    output: SqlProducePlan,
  }),
  produce: mutation({
    doc: 'Checks all rows of a result, and then starts a job that produces them in the format of the topic. The columns `_key`, `_headers` and `_timestamp` become the key, the headers and the timestamp.',
    effect: 'cluster-change',
    input: ProduceRowsInput.extend({ confirmation: Confirmation }),
    label: ({ topic }) => ({ action: 'produce records', objectName: topic }),
    output: z.object({ jobId: z.string() }),
  }),
  columns: query({
    doc: 'The columns of a topic, inferred from its newest records and their schemas.',
    input: z.object({ connectionId: ConnectionId, topic: TopicName }),
    output: z.array(SqlColumn),
  }),
  catalog: query({
    doc: 'The built-in `kafka.*` tables, and up to 1,000 files that queries can read.',
    input: EmptyObject,
    output: z.object({
      kafkaTables: z.array(
        z.object({ name: z.string(), description: z.string(), columns: z.array(SqlColumn) }),
      ),
      filesFolder: z.string(),
      files: z.array(z.string()),
    }),
  }),
  functions: query({
    doc: 'The functions of DuckDB, sorted by name.',
    input: EmptyObject,
    output: z.array(SqlFunction),
  }),
  history: query({
    doc: 'The last 200 runs and all pinned runs, newest first.',
    input: EmptyObject,
    output: z.array(SqlRun),
  }),
  pin: mutation({
    doc: 'Pins or unpins a result. Pinned results stay on disk.',
    effect: 'local-setting',
    input: z.object({ runId: RunId, isPinned: z.boolean() }),
    output: EmptyObject,
  }),
  saved: query({
    doc: 'Up to 1,000 saved queries, sorted by name.',
    input: EmptyObject,
    output: z.array(z.object({ name: z.string(), text: z.string() })),
  }),
  save: mutation({
    doc: 'Saves a query as a `.sql` file. If `text` is null, deletes the saved query.',
    effect: 'local-setting',
    input: z.object({ name: SavedQueryName, text: SqlText.nullable() }),
    output: EmptyObject,
  }),
  addFile: mutation({
    doc: 'Writes one chunk of a data file to the files folder. The file appears after its last chunk, and replaces no other file.',
    effect: 'local-setting',
    input: z.object({
      name: z
        .string()
        .max(200)
        .regex(/^[^./\\:][^/\\:]*$/, 'The file name cannot start with a dot, or contain / \\ or :.'),
      offset: z.number().int().min(0),
      base64: z.base64().max(2 * FILE_CHUNK_BYTES),
      isLast: z.boolean(),
    }),
    output: EmptyObject,
  }),
  deleteSnapshots: mutation({
    doc: 'Deletes the snapshots of all topics.',
    effect: 'local-setting',
    input: EmptyObject,
    output: EmptyObject,
  }),
} as const
