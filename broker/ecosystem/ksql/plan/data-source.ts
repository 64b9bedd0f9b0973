/** A stream or table of the catalog, as plain JSON data. Commands store it, so a change needs a new command version. */
import type { FormatName, FormatSpec } from '../formats/format.ts'
import { FORMATS } from '../formats/formats.ts'
import type { SourceKind } from '../language/ast.ts'
import { BIGINT, INTEGER, type SqlField } from '../types/sql-type.ts'

/** A declared column. A header column with a null `headerKey` contains all headers. */
export interface SourceColumn extends SqlField {
  readonly role: 'key' | 'value' | 'headers'
  readonly headerKey: string | null
}

/** How the keys or the values of a source are encoded. */
export interface SourceFormat
  extends Pick<FormatSpec, 'delimiter' | 'schemaFullName' | 'nullableRepresentation'> {
  readonly format: FormatName
  /** Whether a single column is written inside an object. Undefined leaves it to the format. */
  readonly isWrapped?: boolean | undefined
  /** From KEY_SCHEMA_ID or VALUE_SCHEMA_ID: records are written with this schema. */
  readonly schemaId?: number | undefined
}

/** The window in the keys of a source. */
export type KeyWindow =
  | { readonly type: 'TUMBLING' | 'HOPPING'; readonly sizeMs: number }
  | { readonly type: 'SESSION'; readonly sizeMs: null }

/** The column that gives a record its time. `format` is the pattern for a STRING column. */
export interface TimestampColumn {
  readonly column: string
  readonly format: string | null
}

/** A stream with a record for each change of a captured table. */
export interface ChangeStream {
  readonly name: string
  readonly topic: string
  readonly isTyped: boolean
}

/** What is known about records that come from a captured database table, directly or through queries. */
export interface Capture {
  /** The columns are those of the table, and queries follow SQL's rules instead of ksqlDB's. */
  readonly isTyped: boolean
  /** Each record is a row, under the primary key of its table. */
  readonly hasRowKeys: boolean
  /** A column gives the records their time, so those of a snapshot are in no order. */
  readonly isUnordered: boolean
  /** A typed source of MySQL or MariaDB. */
  readonly isMysql?: boolean
  /** All columns of the table when a typed source was declared, by which a renamed column is found. */
  readonly columnNames?: readonly string[]
  /** The streams from which this one is computed. An aggregation watches them, because it cannot recognise an update here. */
  readonly changeStreams?: readonly ChangeStream[]
}

/** A stream or table. */
export interface DataSource {
  readonly name: string
  readonly kind: SourceKind
  readonly topic: string
  /** The topic's partitions when the source was created. */
  readonly partitionCount: number
  /** What the statement that created the topic has declared. A replacement of the statement need not repeat it. */
  readonly topicSettings?:
    | { readonly replicationFactor: number | null; readonly configs: Readonly<Record<string, string>> }
    | undefined
  readonly columns: readonly SourceColumn[]
  readonly key: SourceFormat
  readonly value: SourceFormat
  readonly window: KeyWindow | null
  readonly timestamp: TimestampColumn | null
  /** Created with the word SOURCE. */
  readonly isReadOnly: boolean
  /** Created with AS SELECT. */
  readonly isDerived: boolean
  /** The result of `joinDelayMsOf` for its query. Earlier releases stored none. */
  readonly joinDelayMs?: number
  readonly capture?: Capture | undefined
  /** The statement that created it. */
  readonly sql: string
}

/** The key or the value of a record. */
export type Part = 'key' | 'value'

/** The columns that every source has, and that `*` leaves out. */
export const PSEUDO_COLUMNS: readonly SqlField[] = [
  { name: 'ROWTIME', type: BIGINT },
  { name: 'ROWPARTITION', type: INTEGER },
  { name: 'ROWOFFSET', type: BIGINT },
]

/** The columns of a windowed source. */
export const WINDOW_COLUMNS: readonly SqlField[] = [
  { name: 'WINDOWSTART', type: BIGINT },
  { name: 'WINDOWEND', type: BIGINT },
]

/** Returns true for WINDOWSTART and WINDOWEND. */
export function isWindowColumn(name: string): boolean {
  return WINDOW_COLUMNS.some((column) => column.name === name)
}

/** Returns true for the names that no declared column may have. */
export function isSystemColumn(name: string): boolean {
  return isWindowColumn(name) || PSEUDO_COLUMNS.some((column) => column.name === name)
}

/** True if the records of the topic are change events, from which the reader takes the rows. */
export function readsChangeEvents({ capture, isDerived }: DataSource): boolean {
  return capture?.isTyped === true && !isDerived
}

/** Returns what the result of a query inherits from its sources, or undefined if none of them is captured. */
export function captureOf(sources: readonly { readonly source: DataSource }[]): Capture | undefined {
  const captures = sources.flatMap(({ source }) => source.capture ?? [])
  if (captures.length === 0) return undefined
  return {
    isTyped: captures.some(({ isTyped }) => isTyped),
    hasRowKeys: false,
    ...(captures.every(({ isMysql }) => isMysql) && { isMysql: true }),
    isUnordered: captures.some(({ isUnordered }) => isUnordered),
  }
}

/** True if equal keys can have different bytes, because the bytes name or contain a schema. */
export function hasSchemaInKeys(source: DataSource): boolean {
  const { format } = source.key
  return FORMATS[format].schemaType !== null || format === 'CONNECT_JSON' || readsChangeEvents(source)
}

/** Returns the columns in the key or in the value, in their order. */
export function columnsOf(source: Pick<DataSource, 'columns'>, part: Part): SourceColumn[] {
  return source.columns.filter((column) => column.role === part)
}

/** Returns every column that a query can read. A table's store keeps this order, in which ALTER only appends. */
export function readableColumnsOf(source: DataSource): SqlField[] {
  return [
    ...PSEUDO_COLUMNS,
    ...(source.window === null ? [] : WINDOW_COLUMNS),
    ...columnsOf(source, 'key'),
    ...source.columns.filter((column) => column.role !== 'key'),
  ]
}

/** Returns what a reader or writer needs to know. */
export function formatSpecOf(source: Pick<DataSource, 'columns' | Part>, part: Part): FormatSpec {
  const { format, delimiter, schemaFullName, nullableRepresentation, isWrapped } = source[part]
  const columns = columnsOf(source, part).map(({ name, type }) => ({ name, type }))
  return {
    format,
    columns,
    isKey: part === 'key',
    isUnwrapped: isWrapped === false,
    delimiter,
    schemaFullName,
    nullableRepresentation,
  }
}
