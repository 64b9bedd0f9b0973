/** What the snapshot and the stream of one task share: the tables, and the `source` block of their events. */

import { ConnectError } from '../../../../serde/model/data-error.ts'
import {
  OPTIONAL_STRING_SCHEMA,
  STRING_SCHEMA,
  Struct,
  type StructSchema,
} from '../../../../serde/model/schema.ts'
import type { OffsetFields, SourceContext } from '../../plugin.ts'
import type { Settings } from '../../settings.ts'
import { createNameFilter } from '../debezium/capture-settings.ts'
import {
  ChangeEvents,
  DEBEZIUM_VERSION,
  type EventTable,
  type Row,
  SOURCE_FIELDS,
  structOf,
} from '../debezium/change-events.ts'
import type { MysqlSession } from './mysql-client.ts'
import { toMysqlType } from './mysql-types.ts'

const SYSTEM_DATABASES = ['mysql', 'sys', 'information_schema', 'performance_schema']

/** The database and the name of a table. */
export type TablePath = readonly [string, string]

/** `type` is like `decimal(10,2) unsigned`. */
export interface MysqlColumn {
  readonly name: string
  readonly type: string
}

/** A captured table. */
export interface MysqlTable {
  readonly path: TablePath
  readonly events: EventTable
  readonly readRow: (values: readonly unknown[]) => Row
}

/** A place in the binary log. */
export interface BinlogPosition {
  readonly file: string
  readonly pos: number
}

/** Where and when a change happened. */
export interface ChangePlace extends BinlogPosition {
  readonly timeMs: number
  readonly serverId: number
  readonly gtid: string | null
  readonly row: number
  readonly snapshot: string | null
}

/** One run of a task. */
export class MysqlCapture {
  readonly session: MysqlSession
  readonly settings: Settings
  readonly context: SourceContext
  readonly events: ChangeEvents
  readonly partition: OffsetFields
  readonly isCaptured: (path: TablePath) => boolean
  readonly #connector: string
  readonly #sourceSchema: StructSchema

  /** `connector` is `mysql` or `mariadb`. */
  constructor(
    session: MysqlSession,
    options: { settings: Settings; context: SourceContext; connector: string },
  ) {
    const { settings, context, connector } = options
    const [isDatabase, isTable] = [
      createNameFilter(settings, 'database'),
      createNameFilter(settings, 'table'),
    ]
    this.session = session
    this.settings = settings
    this.context = context
    this.partition = { server: settings.text('topic.prefix') }
    this.isCaptured = (path) =>
      !SYSTEM_DATABASES.includes(path[0]) && isDatabase(path[0]) && isTable(path.join('.'))
    this.#connector = connector
    this.#sourceSchema = structOf(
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
      clock: context.clock,
      connectorName: connector,
      sourceSchema: this.#sourceSchema,
    })
  }

  /** Returns the columns and the key that the table has now. */
  async describe(path: TablePath): Promise<{ columns: MysqlColumn[]; keyNames: string[] }> {
    const where = 'WHERE table_schema = ? AND table_name = ?'
    const columns = await this.session.query(
      `SELECT column_name, column_type FROM information_schema.columns ${where} ORDER BY ordinal_position`,
      path,
    )
    const keys = await this.session.query(
      `SELECT column_name FROM information_schema.key_column_usage ${where} AND constraint_name = 'PRIMARY' ORDER BY ordinal_position`,
      path,
    )
    return {
      columns: columns.map(([name, type]) => ({ name: String(name), type: String(type) })),
      keyNames: keys.map(String),
    }
  }

  /** Only keys are required, because the log does not say which columns were NOT NULL. @throws ConnectError. */
  defineTable(path: TablePath, columns: readonly MysqlColumn[], keyNames: readonly string[]): MysqlTable {
    const isIncluded = createNameFilter(this.settings, 'column')
    const types = columns.map(({ name, type }) => {
      const id = [...path, name].join('.')
      if (!isIncluded(id) && !keyNames.includes(name) && this.settings.text('message.key.columns') === '')
        return null
      const mysqlType = toMysqlType(type, this.settings)
      if (mysqlType !== null || !isIncluded(id)) return mysqlType
      throw new ConnectError(
        `Loupe cannot read the type ${type} of the column ${id}. Leave it out with column.exclude.list.`,
      )
    })
    const fields = columns.map(({ name }, index) => {
      const schema = types[index]?.schema
      return { name, schema: schema === undefined ? null : { ...schema, optional: !keyNames.includes(name) } }
    })
    return {
      path,
      events: this.events.defineTable(path, fields, keyNames),
      readRow: (values) =>
        values.map((value, index) => (value === null ? null : (types[index]?.read(value ?? '') ?? null))),
    }
  }

  toSource(
    [database, table]: TablePath,
    { timeMs, snapshot, serverId, gtid, file, pos, row }: ChangePlace,
  ): Struct {
    const head = [
      DEBEZIUM_VERSION,
      this.#connector,
      this.settings.text('topic.prefix'),
      timeMs,
      snapshot,
      database,
      null,
    ]
    const times = [timeMs * 1_000, BigInt(timeMs) * 1_000_000n]
    return new Struct(this.#sourceSchema, [
      ...head,
      ...times,
      table,
      serverId,
      gtid,
      file,
      pos,
      row,
      null,
      null,
    ])
  }
}
