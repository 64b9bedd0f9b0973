/** Describes tables from PostgreSQL's catalog, for the snapshot and for the relations of the replication stream. */

import { toPlaceholder, type Value, withPlaceholder } from '../../../../data/serde/index.ts'
import type { Settings } from '../../settings.ts'
import { createNameFilter, isSignalTable } from '../debezium/capture-settings.ts'
import type { ChangeEvents, EventTable, TableColumn } from '../debezium/change-events.ts'
import type { ColumnType } from '../debezium/column-types.ts'
import { type PostgresSession, quoteIdentifier } from './postgres-client.ts'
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

/** A table as the replication stream describes it. */
export interface StreamedRelation {
  readonly columns: readonly RelationColumn[]
  /** The replica identity: `d` for the primary key, `i` for another index, `f` for all columns, and `n` for none. */
  readonly identity: string
  /** The columns that were null in a change, although they are required today. */
  readonly nullableNames: Set<string>
}

/** A table whose rows can be read. */
export interface CapturedTable extends TableName {
  readonly events: EventTable
  /** True if rows can share their key for a moment. */
  readonly hasDeferrableKey: boolean
  /** Null for a column whose type has none. */
  readonly placeholders: readonly Value[]
  /** Undefined stands for a large value that did not change. @throws DataError. */
  parseRow(texts: readonly (string | null | undefined)[]): Value[]
}

/** As in Debezium: the primary key, or else a unique index. The columns after INCLUDE are no part of it. */
const KEY = `WITH chosen AS (SELECT i.* FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid
    WHERE indrelid = $1 AND indisunique AND indisvalid AND indpred IS NULL AND indexprs IS NULL
    ORDER BY indisprimary DESC, indisreplident DESC, relname LIMIT 1)
  SELECT attname, indimmediate FROM chosen, generate_series(0, indnkeyatts - 1) place, pg_attribute
  WHERE attrelid = indrelid AND attnum = indkey[place] ORDER BY place`

const COLUMNS = `SELECT a.attname, a.atttypid, a.atttypmod, a.attnotnull, pg_get_expr(d.adbin, d.adrelid), a.attgenerated <> ''
  FROM pg_attribute a LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
  WHERE a.attrelid = $1 AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum`

const TYPE = `SELECT typname, typbasetype, typtypmod, CASE WHEN typcategory = 'A' THEN typelem END,
    (SELECT string_agg(enumlabel, ',' ORDER BY enumsortorder) FROM pg_enum WHERE enumtypid = t.oid) FROM pg_type t WHERE oid = $1`

const TEXT_TYPES = ['text', 'varchar', 'bpchar', 'name']
/** Debezium gives such a column a placeholder as its default, such as 1970 for `now()`. */
const COMPUTED_DEFAULT = /^\(?[\w.]+\(|^(current_|local)(time|date)/i

/** Returns a function that says whether the settings include a table. */
export function createTableFilter(settings: Settings): (table: Omit<TableName, 'oid'>) => boolean {
  const [hasSchema, hasTable] = [createNameFilter(settings, 'schema'), createNameFilter(settings, 'table')]
  return ({ schema, name }) =>
    (hasSchema(schema) && hasTable(`${schema}.${name}`)) || isSignalTable(settings, `${schema}.${name}`)
}

/** Returns the name of a table for SQL. */
export function quoteTableName({ schema, name }: Omit<TableName, 'oid'>): string {
  return `${quoteIdentifier(schema)}.${quoteIdentifier(name)}`
}

/** Resolves domains and arrays. A type that was dropped after a change counts as text. */
export async function readPostgresType(
  session: PostgresSession,
  oid: number,
  modifier: number,
): Promise<PostgresType> {
  const [[name, baseOid, baseModifier, elementOid = null, enumLabels = null] = []] = await session.query(
    TYPE,
    [oid],
  )
  if (Number(baseOid) > 0) return readPostgresType(session, Number(baseOid), Number(baseModifier))
  // These two have items, but not the text form of an array.
  const isArray = elementOid !== null && name !== 'int2vector' && name !== 'oidvector'
  return {
    name: name ?? 'text',
    modifier,
    enumLabels,
    element: isArray ? await readPostgresType(session, Number(elementOid), modifier) : null,
  }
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

  /** The stream has the columns of the time of a change, but the catalog only today's. */
  async describe(table: TableName, relation?: StreamedRelation): Promise<CapturedTable> {
    const { warn } = this.#events.problems
    const knownColumns = (await this.#session.query(COLUMNS, [table.oid])).map(
      ([name, typeOid, modifier, isRequired, defaultText = null, isGenerated]) => ({
        name: name ?? '',
        typeOid: Number(typeOid),
        modifier: Number(modifier),
        isGenerated: isGenerated === 't',
        // The stream can lack a generated column, and its schema must stay compatible with that of the snapshot.
        isRequired: isRequired === 't' && isGenerated === 'f',
        defaultText: isGenerated === 't' ? null : defaultText,
      }),
    )
    const placeholder = this.#settings.text('unavailable.value.placeholder')
    const columns: (TableColumn & { type: ColumnType | null })[] = []
    for (const { name, typeOid, modifier } of relation?.columns ?? knownColumns) {
      const known = knownColumns.find((column) => column.name === name)
      const postgresType = await readPostgresType(this.#session, typeOid, modifier)
      const type = mapPostgresType(postgresType, this.#settings)
      const optional = known?.isRequired !== true || relation?.nullableNames.has(name) === true
      const schema = type && {
        ...withPlaceholder(type.schema, placeholder),
        optional,
        defaultValue: readDefault(type, known?.defaultText ?? null),
      }
      const isText = postgresType.enumLabels !== null || TEXT_TYPES.includes(postgresType.name)
      columns.push({
        name,
        typeName: postgresType.name,
        type,
        schema,
        textLength: isText ? (postgresType.modifier > 0 ? postgresType.modifier - 4 : Infinity) : null,
        hasJavaDefault: schema?.defaultValue === null && COMPUTED_DEFAULT.test(known?.defaultText ?? ''),
      })
    }
    const keyRows = await this.#session.query(KEY, [table.oid])
    const keyNames = keyRows.map(([name]) => name ?? '')
    // The stream would show only the rest of such a key.
    const isKeyGenerated = knownColumns.some(
      ({ name, isGenerated }) => isGenerated && keyNames.includes(name),
    )
    const events = this.#events.defineTable(
      [table.schema, table.name],
      columns,
      isKeyGenerated ? keyNames : chooseKey(keyNames, relation),
    )
    const isCaptured = createNameFilter(this.#settings, 'column')
    for (const { name, isGenerated } of knownColumns)
      if (
        !columns.some((column) => column.name === name) &&
        isCaptured(`${events.id}.${name}`) &&
        (isGenerated || (await this.#hasColumnList(table)))
      )
        warn(
          `PostgreSQL does not publish the ${isGenerated ? 'generated ' : ''}column ${name} of ${events.id}, so only the snapshot has it. To accept this, add it to column.exclude.list.`,
        )
    const parsers = columns.map(({ name, type }, index) =>
      this.#events.guardReader(events, index, (text: string) => {
        if (type?.loss?.pattern.test(text))
          warn(`The events of the column ${name} of ${events.id} lose ${type.loss.text}.`)
        return type?.parse(text) ?? null
      }),
    )
    const placeholders = columns.map(({ schema }) => toPlaceholder(schema, placeholder))
    const parseRow: CapturedTable['parseRow'] = (texts) =>
      parsers.map((parse, index) => {
        const text = texts[index]
        return text === undefined ? (placeholders[index] ?? null) : parse(text)
      })
    return { ...table, events, placeholders, parseRow, hasDeferrableKey: keyRows[0]?.[1] === 'f' }
  }

  async #hasColumnList({ oid }: TableName): Promise<boolean> {
    const rows = await this.#session.query(
      `SELECT FROM pg_publication_rel r JOIN pg_publication p ON p.oid = prpubid WHERE prrelid = $1 AND pubname = $2 AND to_jsonb(r) ->> 'prattrs' IS NOT NULL`,
      [oid, this.#settings.text('publication.name')],
    )
    return rows.length > 0
  }
}

/** The stream knows the key of the time of the change, but not the order of its columns. */
function chooseKey(
  currentNames: readonly string[],
  relation: StreamedRelation | undefined,
): readonly string[] {
  const flagsKey = relation?.identity === 'd' || (relation?.identity === 'i' && currentNames.length === 0)
  const names = flagsKey ? relation.columns.filter(({ isKey }) => isKey).map(({ name }) => name) : []
  const isCurrent = names.length === currentNames.length && names.every((name) => currentNames.includes(name))
  return isCurrent || names.length === 0 ? currentNames : names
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
