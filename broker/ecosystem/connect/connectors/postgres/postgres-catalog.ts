/** Describes tables from PostgreSQL's catalog, for the snapshot and for the relations of the replication stream. */

import { DataError } from '../../../../serde/model/data-error.ts'
import type { Schema, Value } from '../../../../serde/model/schema.ts'
import type { Settings } from '../../settings.ts'
import { createNameFilter } from '../debezium/capture-settings.ts'
import type { ChangeEvents, EventTable } from '../debezium/change-events.ts'
import type { ColumnType } from '../debezium/column-types.ts'
import type { PostgresSession } from './postgres-client.ts'
import { mapPostgresType, type PostgresType } from './postgres-types.ts'

/** A table of the database. */
export interface TableName {
  readonly oid: number
  readonly schema: string
  readonly name: string
}

/** A column as the replication stream describes it. */
export interface RelationColumn {
  readonly name: string
  readonly typeOid: number
  readonly modifier: number
  readonly isKey: boolean
}

/** A table whose rows can be read. */
export interface CapturedTable extends TableName {
  readonly events: EventTable
  /** Undefined stands for a large value that did not change. @throws DataError. */
  parseRow(texts: readonly (string | null | undefined)[]): Value[]
}

/** Partitions are listed, not their parents, because the stream names the partition. */
const TABLES = `SELECT c.oid, n.nspname, c.relname, c.relreplident = 'f' OR EXISTS (
    SELECT FROM pg_index i WHERE i.indrelid = c.oid AND (i.indisreplident OR i.indisprimary AND c.relreplident = 'd'))
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE c.relkind = 'r' AND c.relpersistence = 'p' AND n.nspname NOT IN ('pg_catalog', 'information_schema') ORDER BY 2, 3`

const COLUMNS = `SELECT a.attname, a.atttypid, a.atttypmod, a.attnotnull, pg_get_expr(d.adbin, d.adrelid), a.attgenerated <> '',
    (SELECT array_position(i.indkey::int2[], a.attnum) FROM pg_index i
      WHERE i.indrelid = a.attrelid AND (i.indisprimary OR i.indisreplident) ORDER BY i.indisprimary DESC LIMIT 1)
  FROM pg_attribute a LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
  WHERE a.attrelid = $1 AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum`

const TYPE = `SELECT typname, typbasetype, typtypmod, CASE WHEN typcategory = 'A' THEN typelem END,
    (SELECT string_agg(enumlabel, ',' ORDER BY enumsortorder) FROM pg_enum WHERE enumtypid = t.oid) FROM pg_type t WHERE oid = $1`

/** Returns a function that says whether the settings include a table. */
export function createTableFilter(settings: Settings): (table: Omit<TableName, 'oid'>) => boolean {
  const [hasSchema, hasTable] = [createNameFilter(settings, 'schema'), createNameFilter(settings, 'table')]
  return ({ schema, name }) => hasSchema(schema) && hasTable(`${schema}.${name}`)
}

/** Lists all tables. Without an identity, PostgreSQL refuses updates and deletes of a published table. */
export async function listTables(
  session: PostgresSession,
): Promise<(TableName & { readonly hasIdentity: boolean })[]> {
  return (await session.query(TABLES)).map(([oid, schema, name, hasIdentity]) => ({
    oid: Number(oid),
    schema: schema ?? '',
    name: name ?? '',
    hasIdentity: hasIdentity === 't',
  }))
}

/** Builds the description of tables. */
export class PostgresCatalog {
  readonly #session: PostgresSession
  readonly #settings: Settings
  readonly #events: ChangeEvents

  constructor(session: PostgresSession, settings: Settings, events: ChangeEvents) {
    this.#session = session
    this.#settings = settings
    this.#events = events
  }

  /**
   * The stream has the columns of the time of a change, but the catalog only today's. `nullableNames` are columns that
   * were null in a change, although they are required today.
   */
  async describe(
    table: TableName,
    relation?: { readonly columns: readonly RelationColumn[]; readonly nullableNames: ReadonlySet<string> },
  ): Promise<CapturedTable> {
    const rows = await this.#session.query(COLUMNS, [table.oid])
    // The stream has no generated columns, so the snapshot leaves them out too.
    const knownColumns = rows
      .filter((row) => row[5] === 'f')
      .map(([name, typeOid, modifier, isRequired, defaultText, , keyPosition]) => ({
        name: name ?? '',
        typeOid: Number(typeOid),
        modifier: Number(modifier),
        isRequired: isRequired === 't',
        defaultText: defaultText ?? null,
        keyPosition: keyPosition === null ? null : Number(keyPosition),
      }))
    const isCaptured = createNameFilter(this.#settings, 'column')
    const keyNames =
      rows.length === 0
        ? (relation?.columns ?? []).filter(({ isKey }) => isKey).map(({ name }) => name) // the table was dropped
        : knownColumns
            .filter(({ keyPosition }) => keyPosition !== null)
            .sort((a, b) => Number(a.keyPosition) - Number(b.keyPosition))
            .map(({ name }) => name)
    const columns: { name: string; type: ColumnType | null; schema: Schema | null }[] = []
    for (const { name, typeOid, modifier } of relation?.columns ?? knownColumns) {
      const known = knownColumns.find((column) => column.name === name)
      const type = mapPostgresType(await this.#readType(typeOid, modifier), this.#settings)
      const optional = known?.isRequired !== true || relation?.nullableNames.has(name) === true
      columns.push({
        name,
        type,
        schema: type && {
          ...type.schema,
          optional,
          defaultValue: readDefault(type, known?.defaultText ?? null),
        },
      })
    }
    const events = this.#events.defineTable([table.schema, table.name], columns, keyNames)
    const parsers = columns.map(({ name, type }, index) =>
      isCaptured(`${events.id}.${name}`) || events.key?.indexes.includes(index)
        ? (type?.parse ?? null)
        : null,
    )
    const placeholders = columns.map(({ schema }) =>
      toPlaceholder(schema, this.#settings.text('unavailable.value.placeholder')),
    )
    const parseRow: CapturedTable['parseRow'] = (texts) =>
      parsers.map((parse, index) => {
        const text = texts[index]
        try {
          return text === null || parse === null
            ? null
            : text === undefined
              ? (placeholders[index] ?? null)
              : parse(text)
        } catch (cause) {
          throw new DataError(
            `The column ${columns[index]?.name} of ${events.id} cannot be read. ${cause instanceof Error ? cause.message : ''}`,
            { cause },
          )
        }
      })
    return { ...table, events, parseRow }
  }

  async #readType(oid: number, modifier: number): Promise<PostgresType> {
    const [[name, baseOid, baseModifier, elementOid = null, enumLabels = null] = []] =
      await this.#session.query(TYPE, [oid])
    if (Number(baseOid) > 0) return this.#readType(Number(baseOid), Number(baseModifier))
    // A type that was dropped after the change has no row. Its values are still text.
    return {
      name: name ?? 'text',
      modifier,
      enumLabels,
      element: elementOid === null ? null : await this.#readType(Number(elementOid), modifier),
    }
  }
}

/** Reads a literal default. For a sequence, Debezium gives 0. Other expressions give no default. */
function readDefault({ schema, parse }: ColumnType, expression: string | null): Value {
  if (expression === null || /struct|array|map/.test(schema.type)) return null
  const [, quoted, bare] =
    /^\(?(?:'((?:[^']|'')*)'|(-?\d[\d.]*|true|false))\)?(?:::[^']*)?$/.exec(expression) ?? []
  const text =
    quoted?.replaceAll("''", "'") ??
    bare ??
    (expression.startsWith('nextval(') && schema.type.startsWith('int') ? '0' : null)
  try {
    const value = text === null ? null : parse(text)
    return Number.isNaN(value) ? null : value
  } catch {
    return null // the literal has another type than the column
  }
}

function toPlaceholder(schema: Schema | null, text: string): Value {
  if (schema?.type === 'array')
    return schema.items.type === 'string'
      ? [text]
      : schema.items.type.startsWith('int')
        ? [...Buffer.from(text)]
        : null
  if (schema?.type === 'map') return new Map([[text, text]])
  if (schema?.type === 'bytes' && schema.parameters?.['scale'] === undefined) return Buffer.from(text)
  return schema?.type === 'string' ? text : null
}
