/** What the snapshot and the stream of one task share: the tables, and the `source` block of their events. */

import {
  OPTIONAL_STRING_SCHEMA,
  STRING_SCHEMA,
  Struct,
  type StructSchema,
} from '../../../../data/serde/index.ts'
import { JAVA_DIFFERENCES } from '../../checks/java-differences.ts'
import type { OffsetFields, SourceContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { createNameFilter, isSignalTable } from '../debezium/capture-settings.ts'
import {
  ChangeEvents,
  DEBEZIUM_VERSION,
  type EventTable,
  type Row,
  SOURCE_FIELDS,
  structOf,
} from '../debezium/change-events.ts'
import { binaryType } from '../debezium/column-types.ts'
import type { BinlogPosition } from './binlog/binlog-stream.ts'
import { listMysqlTables, type MysqlColumn, type TableDescription, type TablePath } from './mysql-catalog.ts'
import type { MysqlSession } from './mysql-client.ts'
import { toMysqlType } from './mysql-types.ts'

/** They are never captured. */
export const SYSTEM_DATABASES = ['mysql', 'sys', 'information_schema', 'performance_schema']

/** A captured table. */
export interface MysqlTable {
  readonly path: TablePath
  readonly events: EventTable
  /** @throws DataError. */
  readonly readRow: (values: readonly unknown[]) => Row
}

/** Where and when a change happened. A row of a snapshot lacks the optional fields. */
export interface ChangePlace extends BinlogPosition {
  readonly timeMs: number
  readonly serverId?: number
  readonly gtid?: string | null
  readonly row?: number
  readonly thread?: number | null
  readonly snapshot: string | null
}

/** Returns a function that says whether the settings include a table. */
export function createMysqlTableFilter(settings: Settings): (path: TablePath) => boolean {
  const [isDatabase, isTable] = [createNameFilter(settings, 'database'), createNameFilter(settings, 'table')]
  return (path) =>
    (!SYSTEM_DATABASES.includes(path[0]) && isDatabase(path[0]) && isTable(path.join('.'))) ||
    isSignalTable(settings, path.join('.'))
}

/** One run of a task. */
export class MysqlCapture {
  readonly session: MysqlSession
  readonly settings: Settings
  readonly context: SourceContext
  readonly events: ChangeEvents
  readonly partition: OffsetFields
  readonly isCaptured: (path: TablePath) => boolean
  readonly isDatabaseCaptured: (name: string) => boolean
  readonly connector: string
  readonly sourceSchema: StructSchema

  /** `connector` is `mysql` or `mariadb`. */
  constructor(
    session: MysqlSession,
    options: { settings: Settings; context: SourceContext; connector: string },
  ) {
    const { settings, context, connector } = options
    const isDatabase = createNameFilter(settings, 'database')
    this.session = session
    this.settings = settings
    this.context = context
    this.partition = { server: settings.text('topic.prefix') }
    this.isDatabaseCaptured = (name) => !SYSTEM_DATABASES.includes(name) && isDatabase(name)
    this.isCaptured = createMysqlTableFilter(settings)
    this.connector = connector
    this.sourceSchema = structOf(
      { name: `io.debezium.connector.${connector}.Source`, version: 1 },
      {
        ...SOURCE_FIELDS,
        table: OPTIONAL_STRING_SCHEMA,
        server_id: { type: 'int64' },
        gtid: OPTIONAL_STRING_SCHEMA,
        file: STRING_SCHEMA,
        pos: { type: 'int64' },
        row: { type: 'int32' },
        thread: { type: 'int64', optional: true },
        query: OPTIONAL_STRING_SCHEMA,
      },
    )
    this.events = new ChangeEvents(settings, {
      context,
      connectorName: connector,
      sourceSchema: this.sourceSchema,
    })
  }

  /** Lists the captured tables that exist now. */
  async listTables(): Promise<TablePath[]> {
    return (await listMysqlTables(this.session)).filter(this.isCaptured)
  }

  /** Only keys are required, because a column that is NOT NULL can still have a zero date. */
  defineTable(
    path: TablePath,
    {
      columns,
      keyNames,
      rowEndName,
    }: Pick<TableDescription, 'keyNames' | 'rowEndName'> & { readonly columns: readonly MysqlColumn[] },
  ): MysqlTable {
    const { schema: rawSchema, parse } = binaryType(this.settings, (text) => Buffer.from(text, 'hex'))
    const unknownType = this.settings.flag('include.unknown.datatypes')
      ? {
          schema: rawSchema,
          read: (value: unknown) =>
            parse((Buffer.isBuffer(value) ? value : Buffer.from(String(value))).toString('hex')),
        }
      : null
    const types = columns.map(({ type }) => toMysqlType(type, this.settings) ?? unknownType)
    const fields = columns.map(
      ({ name, type, isNullable, hasDefault = false, maxLength = Infinity }, index) => {
        const schema = types[index]?.schema
        return {
          name,
          typeName: type,
          textLength: /^((var)?char|\w*text|enum|set)\b/.test(type) ? maxLength : null,
          hasJavaDefault: hasDefault,
          schema: schema ? { ...schema, optional: isNullable || !keyNames.includes(name) } : null,
        }
      },
    )
    const events = this.events.defineTable(
      path,
      fields,
      keyNames.filter((name) => name !== rowEndName),
    )
    for (const index of events.value.indexes)
      if (columns[index]?.isScaledFloat)
        this.events.problems.warn(
          `The column ${columns[index].name} of ${events.id} is a float32. ${JAVA_DIFFERENCES.scaledFloat.text}`,
        )
    const readers = types.map((type, index) => this.events.guardReader(events, index, type?.read))
    return { path, events, readRow: (values) => readers.map((read, index) => read(values[index] ?? null)) }
  }

  toSource(
    [database, table]: readonly [string, string | null],
    { timeMs, snapshot, serverId = 0, gtid = null, file, pos, row = 0, thread = null }: ChangePlace,
  ): Struct {
    const head = [
      DEBEZIUM_VERSION,
      this.connector,
      this.settings.text('topic.prefix'),
      timeMs,
      snapshot,
      database,
      null,
    ]
    const times = [timeMs * 1_000, BigInt(timeMs) * 1_000_000n]
    return new Struct(this.sourceSchema, [
      ...head,
      ...times,
      table,
      serverId,
      gtid,
      file,
      pos,
      row,
      thread,
      null,
    ])
  }
}
