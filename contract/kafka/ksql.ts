/** Streaming SQL: the server of the local cluster, one that the app runs for a connection from its first use, ksqlDB or Flink. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { OpenWindows, Stage } from '../types/query-stages.ts'
import { Confirmation, ConnectionId } from '../values.ts'
import { SqlColumn, SqlFunction, SqlRow } from './sql.ts'

const MAX_SCRIPT_CHARACTERS = 2_000_000

/** A stream or a table. Type names are those of ksqlDB, such as `ARRAY<STRING>`. */
export const KsqlSource = z.object({
  name: z.string(),
  kind: z.enum(['STREAM', 'TABLE']),
  topic: z.string(),
  format: z.string(),
  isWindowed: z.boolean(),
  columns: z.array(SqlColumn.extend({ isKey: z.boolean() })),
  sql: z.string(),
})
export type KsqlSource = z.infer<typeof KsqlSource>

/** A record that a query could not handle. */
export const KsqlRecordError = z.object({
  message: z.string(),
  topic: z.string(),
  partition: z.number(),
  offset: z.number(),
})
export type KsqlRecordError = z.infer<typeof KsqlRecordError>

/** A persistent query. Counts start when the query does. */
export const KsqlQuery = z.object({
  id: z.string(),
  sql: z.string(),
  sources: z.array(z.string()),
  sink: z.string().nullable(),
  state: z.enum(['starting', 'running', 'paused', 'stopped', 'failed']),
  /** Why the query has failed or does not run. */
  problem: z.string().nullable(),
  /** Records written per second. */
  recordsPerSec: z.number().nullable(),
  /** Its lag is the lag of the query. */
  groupId: z.string(),
  stateBytes: z.number().nullable(),
  lateCount: z.number(),
  skippedCount: z.number(),
  /** True if the query has skipped each record since its start, and written none. */
  isSkippingAll: z.boolean().optional(),
  /** Why results can be wrong. */
  caveats: Caveats,
  /** The partitions for whose older records the query waits. */
  awaitedPartitions: z.array(z.object({ topic: z.string(), partition: z.number() })).readonly(),
  /** True if processing again from the beginning solves the problem or a caveat. */
  needsReprocessing: z.boolean(),
  errorCount: z.number(),
  lastError: KsqlRecordError.nullable(),
})
export type KsqlQuery = z.infer<typeof KsqlQuery>

/** An error, with its place in the script. */
export const KsqlProblem = z.object({
  message: z.string(),
  start: z.number(),
  end: z.number(),
  /** `exists` for a CREATE whose name is in use. */
  code: z.string().optional(),
})
export type KsqlProblem = z.infer<typeof KsqlProblem>

/** What a statement of a script would do. */
export const KsqlStep = z.object({
  start: z.number(),
  end: z.number(),
  /** True if it needs `execute`, and false if it needs `read`. */
  isChange: z.boolean(),
  deletesTopic: z.boolean(),
  /** Its first words, such as `CREATE TABLE REVENUE`. They contain no password. */
  label: z.string(),
})
export type KsqlStep = z.infer<typeof KsqlStep>

/** One part of the answer to a statement. */
export const KsqlEvent = z.discriminatedUnion('type', [
  z.object({ type: z.literal('message'), text: z.string() }),
  /** Starts a result. In a table, a row replaces the row with the same key. */
  z.object({
    type: z.literal('columns'),
    columns: z.array(SqlColumn),
    isTable: z.boolean(),
    isLive: z.boolean(),
  }),
  z.object({
    type: z.literal('rows'),
    /** The key of a table's row starts with the start of its window in milliseconds, or with 0. */
    rows: z.array(z.object({ key: z.string(), cells: SqlRow, isDeleted: z.boolean() })),
  }),
  /** Sent each second while a query reads topics. */
  z.object({
    type: z.literal('progress'),
    readCount: z.number(),
    /** Until the first row, to explain where the records stop. */
    stages: z.array(Stage).optional(),
    openWindows: OpenWindows.nullable().optional(),
    caveats: Caveats.optional(),
    errorCount: z.number(),
    lastError: KsqlRecordError.nullable(),
  }),
  /** The statement has failed. Nothing follows. */
  KsqlProblem.extend({ type: z.literal('problem') }),
])
export type KsqlEvent = z.infer<typeof KsqlEvent>

/** An engine that the settings of a connection name. */
export const RemoteEngine = z.enum(['ksqlDb', 'flink'])
export type RemoteEngine = z.infer<typeof RemoteEngine>

/** A job of Flink, or a query of ksqlDB. */
export const EngineJob = z.object({
  id: z.string(),
  /** Flink's name for the job, or ksqlDB's statement. */
  name: z.string(),
  /** The engine's word, such as `RUNNING`. */
  state: z.string(),
  startedAtMs: z.number().nullable(),
  /** Why the job has failed or restarts. */
  problem: z.string().nullable(),
  /** The statement that stops it. Null if it has ended. */
  stopStatement: z.string().nullable(),
})
export type EngineJob = z.infer<typeof EngineJob>

/** A query in Flink SQL. */
export const FlinkTranslation = z.object({
  /** Null if there are problems. It contains no secret: a placeholder stands for each. */
  sql: z.string().nullable(),
  /** What cannot be translated, or the first mistake. */
  problems: z.array(KsqlProblem),
  /** What to settle before the job starts. */
  warnings: z.array(z.string()),
  /** Where Flink's result can differ from that of the built-in engine. */
  differences: z.array(z.string()),
})
export type FlinkTranslation = z.infer<typeof FlinkTranslation>

const Cluster = z.object({ connectionId: ConnectionId })

/** Without `server`, the call goes to the built-in engine. */
const Server = Cluster.extend({ server: RemoteEngine.optional() })

/** The statements from `start` to `end`. The SET and DEFINE statements before them apply too. */
const Script = Server.extend({
  text: z.string().max(MAX_SCRIPT_CHARACTERS),
  start: z.int().min(0),
  end: z.int().min(0),
  /** Where queries start, unless the script sets `auto.offset.reset`. */
  startAt: z.enum(['earliest', 'latest']),
})

/** The `ksql` service. The first call for a connection starts a thread, and continues its persistent queries. */
export const ksql = {
  catalog: query({
    doc: 'The streams, tables and persistent queries, by name. For a remote engine, only the sources of ksqlDB.',
    input: Server,
    output: z.object({ sources: z.array(KsqlSource), queries: z.array(KsqlQuery) }),
  }),
  functions: query({
    doc: "The built-in functions and the user's, by name.",
    input: Cluster,
    output: z.array(SqlFunction),
  }),
  infer: query({
    doc: 'Writes a CREATE statement for a topic, from its schemas or its newest records. Changes nothing.',
    input: Server.extend({ topic: z.string().max(249) }),
    output: z.object({ text: z.string() }),
  }),
  check: query({
    doc: 'Checks statements in their order, up to the first problem. Changes nothing.',
    input: Script,
    output: z.object({ steps: z.array(KsqlStep), problem: KsqlProblem.nullable() }),
  }),
  read: stream({
    doc: 'Runs queries and other statements that change nothing. A change is a problem.',
    input: Script,
    item: KsqlEvent,
  }),
  jobs: query({
    doc: 'The jobs of a remote engine, the newest first.',
    input: Cluster.extend({ server: RemoteEngine }),
    output: z.array(EngineJob),
  }),
  translate: query({
    doc: 'Writes the last query of the script in Flink SQL, for the brokers of the connection `targetId`. Changes nothing.',
    input: Script.omit({ server: true }).extend({ targetId: ConnectionId }),
    output: FlinkTranslation,
  }),
  execute: mutation({
    doc: 'Runs changes in their order. If one fails, `messages` has the results of those before it.',
    effect: 'destroys-data',
    input: Script.extend({ confirmation: Confirmation }),
    label: (_input, connectionName) => ({ action: 'run this statement', objectName: connectionName }),
    output: z.object({ messages: z.array(z.string()), problem: KsqlProblem.nullable() }),
  }),
} as const

/** A query is called after the stream or table that it creates. An INSERT INTO has only its id. */
export function queryNameOf({ id, sink }: Pick<KsqlQuery, 'id' | 'sink'>): string {
  return /^C[ST]AS_/.test(id) ? (sink ?? id) : id
}
