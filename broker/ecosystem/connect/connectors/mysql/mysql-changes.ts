/**
 * Turns the events of the binary log into records. The log can be entered only before a transaction, so an offset is
 * that position and the number of row changes that are done after it.
 */
import type { AnyBinlogEvent, TableMapEvent } from '@vlasky/zongji'
import { BoundedCache } from '../../../../base/bounded-cache.ts'
import { fieldsOf } from '../../../../base/objects.ts'
import { ConnectError } from '../../../../serde/model/data-error.ts'
import type { ConnectRecord, SourceBatch } from '../../plugin.ts'
import type { BinlogPosition, ChangePlace, MysqlCapture, MysqlTable, TablePath } from './mysql-capture.ts'

const MAX_CACHED_TABLES = 10_000
const EVENT_HEADER_BYTES = 19
const OPERATIONS = { writerows: 'c', updaterows: 'u', deleterows: 'd' } as const
const NAME = '`(?:[^`]|``)+`|[^\\s.`;]+'
const TRUNCATE = new RegExp(`^\\s*TRUNCATE\\s+(?:TABLE\\s+)?(?:(${NAME})\\.)?(${NAME})`, 'i')

/** The state of the stream. */
export class MysqlChanges {
  readonly #capture: MysqlCapture
  /** By the JSON of the name and the columns, because the ids of tables change. */
  readonly #tablesByShape = new BoundedCache<string, MysqlTable>(MAX_CACHED_TABLES)
  /** Null for a table that is not captured. */
  readonly #tablesById = new Map<number, MysqlTable | null>()
  #position: BinlogPosition
  #rowCount = 0
  #skippedRowCount: number
  #records: ConnectRecord[] = []
  #transactionId: string | null = null
  #serverId: number

  constructor(
    capture: MysqlCapture,
    start: BinlogPosition & { readonly rowCount: number; readonly serverId: number },
  ) {
    this.#capture = capture
    this.#position = { file: start.file, pos: start.pos }
    this.#skippedRowCount = start.rowCount
    this.#serverId = start.serverId
  }

  /** Returns null if there is neither a record nor a new offset. */
  async handle(events: readonly AnyBinlogEvent[]): Promise<SourceBatch | null> {
    for (const event of events) {
      if (isEvent(event, 'tablemap')) await this.#defineTable(event)
      else if (isEvent(event, 'writerows') || isEvent(event, 'updaterows') || isEvent(event, 'deleterows'))
        this.#handleRows(event)
      else if (isEvent(event, 'xid') || isEvent(event, 'xaprepare')) this.#commit(event)
      else if (isEvent(event, 'query')) await this.#handleStatement(event)
      else if (isEvent(event, 'rotate'))
        this.#position = { file: event.binlogName, pos: Number(event.position) }
    }
    const records = [...this.#records.splice(0), ...this.#capture.events.toHeartbeat()]
    if (events.length + records.length === 0) return null
    const rowCount = Math.max(this.#rowCount, this.#skippedRowCount)
    const offset = { ...this.#position, ...(rowCount === 0 ? {} : { rows_done: rowCount }) }
    return { records, partition: this.#capture.partition, offset }
  }

  async #defineTable({
    tableId,
    schemaName,
    tableName,
    columnNames,
    primaryKey = [],
    tableMap,
  }: TableMapEvent): Promise<void> {
    const path: TablePath = [schemaName, tableName]
    if (!this.#capture.isCaptured(path)) return void this.#tablesById.set(tableId, null)
    if (columnNames === undefined)
      throw new ConnectError(
        `The log has no column names for ${path.join('.')}. Set binlog_row_metadata=FULL on the server, and reset the offsets of the connector.`,
      )
    const columns = (tableMap[tableId]?.columnSchemas ?? []).map((column) => ({
      name: column.COLUMN_NAME,
      type: column.COLUMN_TYPE,
    }))
    const shape = JSON.stringify([path, columns, primaryKey])
    if (!this.#tablesByShape.has(shape)) {
      // MariaDB logs its types uuid, inet4 and inet6 as binary.
      const current = columns.some(({ type }) => type.startsWith('binary'))
        ? (await this.#capture.describe(path)).columns
        : []
      const typedColumns = columns.map(
        (column) =>
          current.find(({ name, type }) => name === column.name && /^(uuid|inet)/.test(type)) ?? column,
      )
      const keyNames = primaryKey.map((index) => columnNames[index] ?? '')
      this.#tablesByShape.set(shape, this.#capture.defineTable(path, typedColumns, keyNames))
    }
    this.#tablesById.set(tableId, this.#tablesByShape.get(shape) ?? null)
  }

  #handleRows(event: EventOf<keyof typeof OPERATIONS>): void {
    const { events } = this.#capture
    const table = this.#tablesById.get(event.tableId)
    const op = OPERATIONS[event.getEventName()]
    if (!table) return void (this.#rowCount += event.rows.length)
    const read = (row: Readonly<Record<string, unknown>>) =>
      table.readRow(table.events.columns.map(({ name }) => row[name]))
    const isFirst = this.#transactionId === null
    const transactionId = (this.#transactionId ??=
      event.gtid ?? `file=${this.#position.file},pos=${this.#position.pos}`)
    if (isFirst) this.#add(events.toBoundary('BEGIN', transactionId, event.timestamp), this.#rowCount + 1)
    for (const [index, row] of event.rows.entries()) {
      const source = this.#capture.toSource(table.path, this.#placeOf(event, index))
      const [before, after] =
        op === 'u'
          ? [fieldsOf(row.before), fieldsOf(row.after)]
          : op === 'c'
            ? [null, fieldsOf(row)]
            : [fieldsOf(row), null]
      this.#rowCount += 1
      // Skipped changes are built too, so that the counts of their transaction stay right.
      this.#add(
        events.toRecords(table.events, {
          op,
          before: before && read(before),
          after: after && read(after),
          source,
          transactionId,
        }),
        this.#rowCount,
      )
    }
  }

  async #handleStatement(event: EventOf<'query'>): Promise<void> {
    if (/^\s*(COMMIT|ROLLBACK)\s*$/i.test(event.query)) return this.#commit(event)
    if (this.#tablesById.size > 0 || /^\s*(BEGIN|SAVEPOINT|XA START)/i.test(event.query)) return
    const [, database, name] = TRUNCATE.exec(event.query) ?? []
    const unquote = (text: string) => text.replace(/^`|`$/g, '').replaceAll('``', '`')
    const path: TablePath = [unquote(database ?? event.schema), unquote(name ?? '')]
    if (name !== undefined && this.#capture.isCaptured(path)) {
      const { columns, keyNames } = await this.#capture.describe(path)
      const source = this.#capture.toSource(path, this.#placeOf(event, 0))
      const table = this.#capture.defineTable(path, columns, keyNames)
      this.#records.push(
        ...this.#capture.events.toRecords(table.events, { op: 't', before: null, after: null, source }),
      )
    }
    this.#commit(event)
  }

  #add(records: readonly ConnectRecord[], rowNumber: number): void {
    if (rowNumber > this.#skippedRowCount) this.#records.push(...records)
  }

  #commit({ nextPosition, timestamp }: AnyBinlogEvent): void {
    if (this.#transactionId !== null)
      this.#records.push(...this.#capture.events.toBoundary('END', this.#transactionId, timestamp))
    this.#position = { file: this.#position.file, pos: nextPosition }
    this.#transactionId = null
    this.#rowCount = 0
    this.#skippedRowCount = 0
    this.#tablesById.clear()
  }

  #placeOf({ timestamp, gtid, nextPosition, size }: AnyBinlogEvent, row: number): ChangePlace {
    const pos = nextPosition === 0 ? this.#position.pos : nextPosition - size - EVENT_HEADER_BYTES
    return {
      file: this.#position.file,
      pos,
      timeMs: timestamp,
      serverId: this.#serverId,
      gtid: gtid ?? null,
      row,
      snapshot: null,
    }
  }
}

type EventOf<Name> = Extract<AnyBinlogEvent, { getEventName(): Name }>

function isEvent<Name extends string>(event: AnyBinlogEvent, name: Name): event is EventOf<Name> {
  return event.getEventName() === name
}
