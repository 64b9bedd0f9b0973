/** Builds Debezium's schema change events, for the topic that is named like the prefix. */
import {
  cacheBySchema,
  OPTIONAL_STRING_SCHEMA,
  type Schema,
  STRING_SCHEMA,
  Struct,
  type StructSchema,
} from '../../../../data/serde/index.ts'
import type { ConnectRecord } from '../../plugin.ts'
import { structOf } from '../debezium/change-events.ts'
import type { ChangePlace, MysqlCapture } from './mysql-capture.ts'
import { describeMysqlTable, type TableDescription } from './mysql-catalog.ts'

const INT32: Schema = { type: 'int32' }
const OPTIONAL_INT32: Schema = { type: 'int32', optional: true }
const FLAG: Schema = { type: 'boolean', optional: true }
const NAMES: Schema = { type: 'array', items: STRING_SCHEMA, optional: true }
const named = (name: string) => ({ name: `io.debezium.connector.schema.${name}`, version: 1 })

const COLUMN = structOf(named('Column'), {
  name: STRING_SCHEMA,
  jdbcType: INT32,
  nativeType: OPTIONAL_INT32,
  typeName: STRING_SCHEMA,
  typeExpression: OPTIONAL_STRING_SCHEMA,
  charsetName: OPTIONAL_STRING_SCHEMA,
  length: OPTIONAL_INT32,
  scale: OPTIONAL_INT32,
  position: INT32,
  optional: FLAG,
  autoIncremented: FLAG,
  generated: FLAG,
  comment: OPTIONAL_STRING_SCHEMA,
  defaultValueExpression: OPTIONAL_STRING_SCHEMA,
  enumValues: NAMES,
})
const TABLE = structOf(
  { ...named('Table'), optional: true },
  {
    defaultCharsetName: OPTIONAL_STRING_SCHEMA,
    primaryKeyColumnNames: NAMES,
    columns: { type: 'array', items: COLUMN },
    comment: OPTIONAL_STRING_SCHEMA,
  },
)
const CHANGE = structOf(named('Change'), { type: STRING_SCHEMA, id: STRING_SCHEMA, table: TABLE })

/** The constants of `java.sql.Types`. */
const JDBC_TYPES: readonly (readonly [RegExp, number])[] = [
  [/^(tiny|small)int/, 5],
  [/^(mediumint|int|year)/, 4],
  [/^bigint/, -5],
  [/^decimal/, 3],
  [/^float/, 6],
  [/^double/, 8],
  [/^bit/, -7],
  [/^(char|enum|set)/, 1],
  [/^varchar|text$/, 12],
  [/^binary/, -2],
  [/^varbinary/, -3],
  [/blob$/, 2004],
  [/^date$/, 91],
  [/^time$/, 92],
  [/^datetime/, 93],
  [/^timestamp/, 2014],
]
const OTHER_JDBC_TYPE = 1111

const schemasOf = cacheBySchema((source: StructSchema) => {
  const inPackage = (name: string) => ({ name: source.name?.replace(/Source$/, name), version: 1 })
  return {
    key: structOf(inPackage('SchemaChangeKey'), { databaseName: STRING_SCHEMA }),
    value: structOf(inPackage('SchemaChangeValue'), {
      source,
      ts_ms: { type: 'int64' },
      databaseName: OPTIONAL_STRING_SCHEMA,
      schemaName: OPTIONAL_STRING_SCHEMA,
      ddl: OPTIONAL_STRING_SCHEMA,
      tableChanges: { type: 'array', items: CHANGE },
    }),
  }
})

/** A statement about a table, or about a database if `table` is null. */
export interface SchemaChange {
  readonly type: string
  readonly database: string
  readonly table: string | null
  readonly ddl: string
}

/** Debezium derives the columns from the DDL. Loupe has no parser for it, and lists those that the table has now. */
export async function toSchemaChange(
  capture: MysqlCapture,
  { type, database, table, ddl }: SchemaChange,
  place: ChangePlace,
): Promise<ConnectRecord> {
  const { key, value } = schemasOf(capture.sourceSchema)
  const description =
    table === null || type === 'DROP'
      ? null
      : toTable(await describeMysqlTable(capture.session, [database, table]))
  const changes = table === null ? [] : [new Struct(CHANGE, [type, `"${database}"."${table}"`, description])]
  const source = capture.toSource([database, table], place)
  return {
    topic: capture.settings.text('topic.prefix'),
    partition: 0,
    timestampMs: null,
    key: { schema: key, value: new Struct(key, [database]) },
    value: {
      schema: value,
      value: new Struct(value, [
        source,
        Math.round(capture.context.clock.nowMs()),
        database,
        null,
        ddl,
        changes,
      ]),
    },
    headers: [],
  }
}

function toTable({ columns, keyNames, characterSet }: TableDescription): Struct | null {
  const structs = columns.map((column, index) => {
    const [, name = '', list = '', suffix = ''] =
      /^(\w+)(?:\((.*)\))?((?: unsigned| zerofill)*)/s.exec(column.type) ?? []
    const typeName = (name + suffix).toUpperCase()
    const [length = null, scale = null] = /^\d/.test(list) ? list.split(',').map(Number) : []
    const isCounter = column.extra.includes('auto_increment')
    const jdbcType = JDBC_TYPES.find(([pattern]) => pattern.test(name))?.[1] ?? OTHER_JDBC_TYPE
    return new Struct(COLUMN, [
      column.name,
      jdbcType,
      null,
      typeName,
      typeName,
      column.characterSet,
      length,
      scale,
      index + 1,
      column.isNullable,
      isCounter,
      isCounter,
      null,
      null,
      list.match(/(?:'[^']*')+/g),
    ])
  })
  return columns.length === 0 ? null : new Struct(TABLE, [characterSet, keyNames, structs, null])
}
