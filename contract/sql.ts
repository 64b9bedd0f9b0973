/** SQL over topics. DuckDB runs the queries on this machine. Result values are strings, so no digit is lost. */
import { z } from 'zod'
import { mutation, query, stream } from './define.ts'
import { Confirmation, ConnectionId, TimestampMs, TopicName } from './values.ts'

/** Number of records per topic for the scope `newest`. */
export const NEWEST_RECORDS = 10_000
/** Maximum number of rows in a result of the app. */
export const MAX_RESULT_ROWS = 1_000_000

const SqlText = z.string().max(100_000, 'A query must not be longer than 100,000 characters.')
const RunId = z.uuid()

/**
 * Which records a query reads: all, the newest of each topic, or local snapshots of the topics. A topic without a
 * snapshot is read from Kafka.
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

/** The records of one topic that a statement needs, estimated from offsets. */
export const TopicScan = z.object({
  topic: z.string(),
  partitionCount: z.number(),
  /** Records to read from Kafka for the scope `all`. */
  recordCount: z.number(),
  /** Records that conditions or LIMIT exclude. */
  skippedCount: z.number(),
  /** The position in the statement of the last condition or LIMIT that excludes records. */
  textOffset: z.number().nullable(),
  /** False if records are skipped based on sampled keys or timestamps, so that matching records might be missed. */
  isExact: z.boolean(),
  sizeBytes: z.number().nullable(),
  /** Estimated from the speed of the last large read, or from a default speed if there was none. */
  durationMs: z.number(),
  snapshot: z.object({ takenAtMs: TimestampMs, newerCount: z.number() }).nullable(),
})
export type TopicScan = z.infer<typeof TopicScan>

/** The description of a stored result. */
export const SqlResult = z.object({
  columns: z.array(SqlColumn),
  rowCount: z.number(),
  /** True if the statement has more rows than the limit. */
  isTruncated: z.boolean(),
  /** Records and bytes that were read from Kafka. */
  readRecords: z.number(),
  readBytes: z.number(),
  /** Time of the oldest snapshot that was used without a refresh. */
  snapshotAtMs: TimestampMs.nullable(),
  /** Warnings about missing records, invalid values and fields with several types. */
  notes: z.array(z.string()),
})
export type SqlResult = z.infer<typeof SqlResult>

/** An entry of the history. It has a result or an error. */
export const SqlRun = SqlStatement.extend({
  id: RunId,
  startedAtMs: TimestampMs,
  elapsedMs: z.number(),
  result: SqlResult.nullable(),
  error: z.string().nullable(),
  /** Identifies the masking rules of the run. Missing if masking was off. */
  maskingId: z.string().optional(),
  /** True while the rows are on disk. */
  hasRows: z.boolean(),
  isPinned: z.boolean(),
})
export type SqlRun = z.infer<typeof SqlRun>

/** The current step of a run. `totalRecords` is 0 for steps that read no records. */
export const SqlProgress = z.object({
  step: z.string(),
  doneRecords: z.number(),
  totalRecords: z.number(),
  recordsPerSec: z.number().optional(),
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

/** A function of DuckDB, for the editor. */
export const SqlFunction = z.object({ name: z.string(), signature: z.string(), description: z.string() })
export type SqlFunction = z.infer<typeof SqlFunction>

const errors = [
  'invalid-input',
  'not-found',
  'not-connected',
  'timeout',
  'broker-error',
  'unsupported',
] as const
const EmptyObject = z.object({})

/** The `sql` service. `detail.offset` of an error is its character offset in the statement, if known. */
export const sql = {
  explain: query({
    doc: 'Checks the syntax and the tables of a statement, and estimates the records that it reads.',
    input: SqlStatement,
    output: z.array(TopicScan),
    errors,
  }),
  run: stream({
    doc: 'Runs one SELECT statement and stores its result. Sends the progress, and then the finished run. Only one statement runs at a time.',
    input: SqlStatement.extend({ scope: SqlScope }),
    item: z.union([SqlProgress, SqlRun]),
    maxUnread: 1, // a busy UI skips outdated progress
    errors,
  }),
  rows: query({
    doc: 'Rows of a result from `offset`: at most 10,000, and about 8 MiB.',
    input: z.object({ runId: RunId, offset: z.number().int().min(0) }),
    output: z.array(SqlRow),
    errors,
  }),
  export: mutation({
    doc: 'Writes a result to a new file. A relative path is resolved against `filesFolder` (see `catalog`).',
    input: z.object({ runId: RunId, format: SqlExportFormat, file: z.string().min(1).max(4_096) }),
    output: z.object({ filePath: z.string() }),
    errors: [...errors, 'already-exists'],
  }),
  produce: mutation({
    doc: 'Starts a job that produces each row of a result as a JSON record. The column `_key` is the key.',
    input: z.object({
      runId: RunId,
      connectionId: ConnectionId,
      topic: TopicName,
      confirmation: Confirmation,
    }),
    output: z.object({ jobId: z.string() }),
    errors: [...errors, 'read-only', 'confirmation-required'],
  }),
  columns: query({
    doc: 'The columns of a topic, from its newest records and their schemas.',
    input: z.object({ connectionId: ConnectionId, topic: TopicName }),
    output: z.array(SqlColumn),
    errors,
  }),
  catalog: query({
    doc: 'The tables `kafka.*`, and up to 1,000 files that queries can read.',
    input: EmptyObject,
    output: z.object({
      kafkaTables: z.array(
        z.object({ name: z.string(), description: z.string(), columns: z.array(SqlColumn) }),
      ),
      filesFolder: z.string(),
      files: z.array(z.string()),
    }),
    errors: [],
  }),
  functions: query({
    doc: 'The functions of DuckDB, by name.',
    input: EmptyObject,
    output: z.array(SqlFunction),
    errors,
  }),
  history: query({
    doc: 'The last 200 runs and all pinned runs, newest first.',
    input: EmptyObject,
    output: z.array(SqlRun),
    errors: [],
  }),
  pin: mutation({
    doc: 'Pins or unpins a result. Pinned results stay on disk.',
    input: z.object({ runId: RunId, isPinned: z.boolean() }),
    output: EmptyObject,
    errors,
  }),
  saved: query({
    doc: 'Up to 1,000 saved queries, by name.',
    input: EmptyObject,
    output: z.array(z.object({ name: z.string(), text: z.string() })),
    errors: [],
  }),
  save: mutation({
    doc: 'Writes a `.sql` file, or deletes it if `text` is null.',
    input: z.object({ name: SavedQueryName, text: SqlText.nullable() }),
    output: EmptyObject,
    errors,
  }),
  deleteSnapshots: mutation({
    doc: 'Deletes the snapshots of all topics.',
    input: EmptyObject,
    output: EmptyObject,
    errors,
  }),
} as const
