/** Declares the topic of a captured database table with the columns of that table. */
import { FORMATS } from '../formats/formats.ts'
import type { CreateSource } from '../language/ast.ts'
import { quoteName, suggestName } from '../language/suggest-name.ts'
import {
  columnsOf,
  type DataSource,
  isSystemColumn,
  readsChangeEvents,
  type SourceColumn,
  type SourceFormat,
} from '../plan/data-source.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { containsType, type SqlField } from '../types/sql-type.ts'
import type { CapturedTopic } from './describe-capture.ts'
import { writeColumns, writeTimestamp } from './infer-source.ts'
import { defaultFormatOf } from './source-formats.ts'
import type { StatementContext } from './statement-effect.ts'
import type { WithClause } from './with-clause.ts'

type Declared = Pick<DataSource, 'name' | 'kind' | 'topic' | 'columns'> &
  Partial<Pick<DataSource, 'timestamp'>>

/** True if the statement asks for the table's columns. Without CAPTURED, that is a statement whose columns ksqlDB could not infer. */
export function wantsTableColumns(
  { columns, sourceKind }: CreateSource,
  captured: CapturedTopic | null,
  { clause, context }: { readonly clause: WithClause; readonly context: StatementContext },
): boolean {
  const choice = clause.flag('CAPTURED')
  if (choice !== undefined || columns.length > 0 || !captured?.isRecognised) return choice === true
  const key = clause.format('KEY_FORMAT') ?? defaultFormatOf('key', context.properties)
  const value = clause.format('VALUE_FORMAT') ?? defaultFormatOf('value', context.properties)
  if (value === undefined) return true
  if (FORMATS[value].schemaType === null)
    return captured.value?.format.endsWith('JSON') === true && value.endsWith('JSON')
  return (
    value === captured.value?.format && sourceKind === 'TABLE' && FORMATS[key ?? 'KAFKA'].schemaType === null
  )
}

/** Returns the columns and formats of a captured source. @throws KsqlError if the declared columns do not fit the table. */
export function resolveCapturedSource(
  declared: Declared,
  captured: CapturedTopic | null,
): Pick<DataSource, 'columns' | 'key' | 'value'> {
  const { topic, kind } = declared
  const refuse = (problem: string) =>
    new KsqlError(`${problem} ${adviseCapturedStatement(declared, captured)}`.trim())
  const { key = null, value = null } = captured ?? {}
  if (value === null && declared.columns.length === 0)
    throw new KsqlError(
      `The topic ${topic} has no row from which to take the columns. Wait until the connector has written one, or list the columns.`,
    )
  if (value !== null && key === null && kind === 'TABLE')
    throw refuse(
      `The keys in ${topic} do not contain a primary key with its columns, so only a stream can read the topic.`,
    )
  if (declared.columns.length === 0 && value?.format === 'JSON')
    throw refuse(
      `The records in ${topic} have no schema, so the types of their columns are unknown. Set value.converter.schemas.enable=true in the connector, or list the columns. Decimals then need decimal.handling.mode=string in the connector.`,
    )
  const columns = declared.columns.length > 0 ? declared.columns : listColumns(captured)
  const problem =
    value === null ? null : findMisfit({ ...declared, columns }, { key: key?.columns ?? [], value })
  if (problem !== null) throw refuse(problem)
  // The reader takes the format from each record. These formats are those that the results of queries inherit.
  const formatOf = (format = value?.format ?? 'JSON'): SourceFormat => ({
    format: format === 'JSON' ? 'CONNECT_JSON' : format,
    ...(format === 'PROTOBUF' && { nullableRepresentation: 'OPTIONAL' }),
  })
  return { columns, key: formatOf(key?.format), value: formatOf() }
}

/** Returns a sentence with the statement that declares a captured topic, or an empty text if it has no rows. */
export function adviseCapturedStatement(
  source: Omit<Declared, 'columns'>,
  captured: CapturedTopic | null,
): string {
  return captured?.value ? `This statement reads the topic: ${writeCapturedStatement(source, captured)}` : ''
}

/** Returns the CREATE statement with all columns. A table without a primary key becomes a stream. With `indent`, each column gets its own line. */
export function writeCapturedStatement(
  { name, kind: wantedKind, topic, timestamp }: Omit<Declared, 'columns'>,
  captured: CapturedTopic,
  indent?: string,
): string {
  const kind = captured.key === null ? 'STREAM' : wantedKind
  const source = { columns: listColumns(captured) }
  const columns = writeColumns(
    { kind, key: columnsOf(source, 'key'), value: columnsOf(source, 'value') },
    indent,
  )
  return `CREATE ${kind} ${quoteName(name)} (${columns}) WITH (KAFKA_TOPIC = '${topic}', CAPTURED = true${writeTimestamp(timestamp, source.columns)});`
}

/** @throws KsqlError if a statement would write rows between the change events of a connector. */
export function refuseCapturedTarget(source: DataSource): void {
  if (readsChangeEvents(source))
    throw new KsqlError(
      `A connector writes the topic of ${quoteName(source.name)}. Change the row in the database instead.`,
    )
}

function listColumns(captured: CapturedTopic | null): SourceColumn[] {
  const keys = captured?.key?.columns ?? []
  const values = (captured?.value?.columns ?? []).filter(
    ({ name }) => !isSystemColumn(name) && keys.every((key) => key.name !== name),
  )
  return [
    ...keys.map((column) => ({ ...column, role: 'key' as const, headerKey: null })),
    ...values.map((column) => ({ ...column, role: 'value' as const, headerKey: null })),
  ]
}

function findMisfit(
  source: Declared,
  { key, value }: { readonly key: readonly SqlField[]; readonly value: NonNullable<CapturedTopic['value']> },
): string | null {
  const namesOf = (columns: readonly SqlField[]) => columns.map(({ name }) => name.toUpperCase())
  const declaredKey = namesOf(columnsOf(source, 'key'))
  // A part of the primary key would let one row replace others.
  if (
    (declaredKey.length > 0 || source.kind === 'TABLE') &&
    declaredKey.toSorted().join() !== namesOf(key).toSorted().join()
  )
    return key.length === 0
      ? 'The table has no primary key.'
      : `The primary key of the table is (${namesOf(key).join(', ')}).`
  if (value.format === 'JSON') {
    const time = source.columns.find(({ type }) => containsType(type, ({ kind }) => kind.startsWith('TIME')))
    return time === undefined
      ? null
      : `The records have no schema, so the unit of the time in ${quoteName(time.name)} is unknown.`
  }
  const names = namesOf(value.columns)
  const unknown = namesOf(columnsOf(source, 'value')).find((name) => !names.includes(name))
  return unknown === undefined
    ? null
    : `The table has no column ${quoteName(unknown)}.${suggestName(unknown, names)}`
}
