/**
 * The methods of the `sql-engine` thread. The app and the thread come from the same build, so the inputs and outputs
 * are not validated.
 */

import { z } from 'zod'
import type { CsvForm } from '#broker/data'
import type { ByteForm } from '#broker/data/serde'
import { type Caveat } from '#contract/caveat'
import { query, stream } from '#contract/define'
import type {
  SqlColumn,
  SqlExportFormat,
  SqlFunction,
  SqlProducePlan,
  SqlProgress,
  SqlResult,
  SqlRow,
  SqlScope,
  SqlStatement,
  TopicScan,
} from '#contract/kafka/sql'
import type { PayloadFormats } from '#contract/payload-formats'
import type { Allowance } from '#contract/types/write-plan'
import type { SqlSpan } from '#logic/sql/sql-text'
import type { ClusterAddress } from '../cluster/index.ts'
import type { ProduceTarget } from '../write/index.ts'
import type { ParsedStatement, ScanRequirements } from './statements/parse-statement.ts'

export interface SqlLimits {
  /** DuckDB's memory limit. If a query needs more memory, DuckDB spills to disk. */
  readonly memoryBytes: number
  /** Disk space limit. It applies separately to the records of a topic, to spilled data, and to the result. */
  readonly diskBytes: number
  /** Maximum total size of all topic snapshots (local copies of records). 0 disables snapshots. */
  readonly snapshotBytes: number
  /** From so many offsets on, a read decodes only the fields that the statement names. */
  readonly partialReadOffsets: number
  readonly resultRows: number
  /** Time limit for the statement. The timer starts after the topics have been read. */
  readonly timeoutMs: number
  /** If set, a statement is refused as soon as it is clear that reading a topic would take longer. */
  readonly readTimeoutMs?: number | undefined
}

export interface EngineSettings {
  /** The working folder, which contains snapshots, results and temporary files. */
  readonly folder: string
  /** Queries can read files only from this folder. */
  readonly filesFolder: string
  readonly limits: SqlLimits
}

export interface TopicSource {
  /** Identifies the local snapshot of the topic. A re-created topic gets a different key. */
  readonly key: string
  readonly address: ClusterAddress
  readonly topic: string
  readonly topicId: string | null
  readonly formats: PayloadFormats
  readonly requirements: ScanRequirements
  readonly mayBeCompacted: boolean
  /** True if the statement names a size or the schema id. */
  readonly hasSizes?: boolean
  readonly sizeBytes: number | null
}

/** The columns and rows of a built-in `kafka.*` table. */
export interface RowSource {
  readonly columns: Readonly<Record<string, string>>
  readonly rows: readonly (readonly unknown[])[]
  readonly caveats: readonly Caveat[]
}

/** A CSV or JSON file. `name` is the path as the statement has it. */
export interface FileSource {
  readonly file: string
  readonly name: string
}

export interface RunCall extends EngineSettings {
  readonly statement: SqlStatement
  readonly scope: SqlScope
  /** True if the statement looks for masks itself, as that of an audit does. */
  readonly handlesMasks: boolean
  readonly resultFile: string
  /** Keyed by view name. */
  readonly sources: Readonly<Record<string, TopicSource | RowSource | FileSource>>
  /** Text edits that replace table names with view names, and relative paths with absolute paths. */
  readonly edits: readonly SqlSpan[]
}

export interface StoredResult {
  readonly resultFile: string
  readonly columns: readonly SqlColumn[]
  /** The number of result rows. If the result is truncated, the result file contains one additional row. */
  readonly rowCount: number
  readonly byteForms?: readonly ByteForm[] | undefined
}

export interface ExportCall extends StoredResult {
  readonly format: SqlExportFormat
  readonly csvForm: CsvForm
  readonly filePath: string
}

export interface ProduceCall {
  readonly result: StoredResult
  readonly address: ClusterAddress
  readonly target: ProduceTarget
  readonly options: SqlProducePlan['options']
  readonly allow: readonly Allowance[]
}

const defineMethod = <Input, Output>(doc: string) =>
  query({ doc, input: z.custom<Input>(), output: z.custom<Output>() })

export const engineContract = {
  engine: {
    parse: defineMethod<SqlStatement, ParsedStatement>('Returns the tables and files that a statement uses.'),
    connect: defineMethod<{ address: ClusterAddress }, null>('Opens the connection for a later read.'),
    explain: defineMethod<{ folder: string; source: TopicSource }, TopicScan>(
      'Same as sql.explain, for one topic.',
    ),
    run: stream({
      doc: 'Same as sql.run.',
      input: z.custom<RunCall>(),
      item: z.custom<SqlProgress | SqlResult>(),
      maxUnread: 1,
    }),
    rows: defineMethod<StoredResult & { offset: number }, SqlRow[]>('Same as sql.rows.'),
    export: defineMethod<ExportCall, null>('Same as sql.export.'),
    planProduce: defineMethod<ProduceCall, SqlProducePlan>('Same as sql.planProduce.'),
    produce: stream({
      doc: 'Produces the rows. Each item is the number of records produced so far.',
      input: z.custom<ProduceCall>(),
      item: z.number(),
      maxUnread: 1,
    }),
    columns: defineMethod<TopicSource, SqlColumn[]>('Same as sql.columns.'),
    functions: defineMethod<null, SqlFunction[]>('Same as sql.functions.'),
    deleteSnapshots: defineMethod<{ folder: string }, null>('Same as sql.deleteSnapshots.'),
  },
} as const
