/** The methods of the `sql-engine` thread. The app and the thread have the same version, so nothing is validated. */
import { z } from 'zod'
import { query, stream } from '#contract/define'
import type { PayloadFormats } from '#contract/messages'
import type {
  SqlColumn,
  SqlExportFormat,
  SqlFunction,
  SqlProgress,
  SqlResult,
  SqlRow,
  SqlScope,
  SqlStatement,
  TopicScan,
} from '#contract/sql'
import type { SqlSpan } from '#contract/sql-text'
import type { ClusterAddress } from '../cluster-access.ts'
import type { Demand, ParsedStatement } from './parse-statement.ts'

export interface SqlLimits {
  /** DuckDB's memory limit. A query that needs more spills to disk. */
  readonly memoryBytes: number
  /** Applies separately to the records of a topic, to spilled data, and to the result. */
  readonly diskBytes: number
  /** Maximum total size of all snapshots. With 0, no snapshots are created. */
  readonly snapshotBytes: number
  readonly resultRows: number
  /** Time limit for the statement. It starts after the topics are read. */
  readonly timeoutMs: number
}

export interface EngineSettings {
  /** Contains snapshots, results and temporary files. */
  readonly folder: string
  /** The only folder whose files queries can read. */
  readonly filesFolder: string
  readonly limits: SqlLimits
}

export interface TopicSource {
  /** Identifies the snapshot. A recreated topic gets a different key. */
  readonly key: string
  readonly address: ClusterAddress
  readonly topic: string
  readonly formats: PayloadFormats
  readonly demand: Demand
  readonly mayBeCompacted: boolean
  readonly sizeBytes: number | null
}

/** A `kafka.*` table. */
export interface RowSource {
  readonly columns: Readonly<Record<string, string>>
  readonly rows: readonly (readonly unknown[])[]
  readonly notes: readonly string[]
}

export interface RunCall extends EngineSettings {
  readonly statement: SqlStatement
  readonly scope: SqlScope
  readonly resultFile: string
  /** Keyed by view name. */
  readonly sources: Readonly<Record<string, TopicSource | RowSource>>
  /** Text edits that replace table names with view names, and relative paths with absolute paths. */
  readonly edits: readonly SqlSpan[]
}

export interface StoredResult {
  readonly resultFile: string
  readonly columns: readonly SqlColumn[]
  /** If the result is truncated, its file contains one row more than this. */
  readonly rowCount: number
}

const method = <Input, Output>(doc: string) =>
  query({ doc, input: z.custom<Input>(), output: z.custom<Output>(), errors: [] })

export const engineContract = {
  engine: {
    parse: method<SqlStatement, ParsedStatement>('The tables and files of a statement.'),
    explain: method<{ folder: string; source: TopicSource }, TopicScan>('As sql.explain, for one topic.'),
    run: stream({
      doc: 'As sql.run.',
      input: z.custom<RunCall>(),
      item: z.custom<SqlProgress | SqlResult>(),
      maxUnread: 1,
      errors: [],
    }),
    rows: method<StoredResult & { offset: number }, SqlRow[]>('As sql.rows.'),
    export: method<StoredResult & { format: SqlExportFormat; filePath: string }, null>('As sql.export.'),
    columns: method<TopicSource, SqlColumn[]>('As sql.columns.'),
    functions: method<null, SqlFunction[]>('As sql.functions.'),
    deleteSnapshots: method<{ folder: string }, null>('As sql.deleteSnapshots.'),
  },
} as const
