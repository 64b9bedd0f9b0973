/**
 * Turns the events of the binary log into records. The log can be entered only before a transaction, so an offset is
 * that position and the number of row changes that are done after it.
 */
import { ConnectError } from '../../../../serde/model/data-error.ts'
import type { ConnectRecord, SourceBatch } from '../../plugin.ts'
import { BinlogDecoder, type BinlogEvent, type EventHeader, type RowsEvent } from './binlog/binlog-events.ts'
import type { BinlogPosition } from './binlog/binlog-stream.ts'
import type { RowImage } from './binlog/table-map.ts'
import { type LoggedTable, LoggedTables } from './logged-tables.ts'
import { type ChangePlace, type MysqlCapture, type MysqlTable, SYSTEM_DATABASES } from './mysql-capture.ts'
import { describeMysqlTable, type TablePath } from './mysql-catalog.ts'
import { toLogId } from './mysql-start.ts'
import { readStatement, type Statement } from './read-statement.ts'
import { toSchemaChange } from './schema-changes.ts'

const MAX_BATCH_RECORDS = 1_000

type StatementEvent = Extract<BinlogEvent, { type: 'statement' }>

/** The state of the stream. */
export class MysqlChanges {
  readonly #capture: MysqlCapture
  readonly #decoder = new BinlogDecoder()
  readonly #tables: LoggedTables
  readonly #tablesById = new Map<number, LoggedTable>()
  /** The captured tables of all XA transactions so far. The log has their rows before their outcome. */
  readonly #preparedTables = new Set<string>()
  readonly #records: ConnectRecord[] = []
  #position: BinlogPosition
  #logId: string | null = null
  #rowCount = 0
  #skippedRowCount: number
  #isInTransaction = false
  /** Null until the transaction changes a captured table. */
  #transactionId: string | null = null
  #gtid: string | null = null
  #thread: number | null = null

  constructor(capture: MysqlCapture, start: BinlogPosition & { readonly rowCount: number }) {
    this.#capture = capture
    this.#tables = new LoggedTables(capture)
    this.#position = { file: start.file, pos: start.pos }
    this.#skippedRowCount = start.rowCount
  }

  /** Before it fails, it yields the changes that precede the failure. */
  async *read(packets: readonly Buffer[]): AsyncGenerator<SourceBatch> {
    const { pos } = this.#position
    const logId = this.#logId
    try {
      for (const packet of packets)
        for (const event of this.#decoder.decode(packet)) {
          await this.#handle(event)
          if (this.#records.length >= MAX_BATCH_RECORDS) yield this.#takeBatch()
        }
    } catch (error) {
      yield this.#takeBatch()
      throw error
    }
    this.#records.push(...this.#capture.events.toHeartbeat())
    if (this.#records.length > 0 || pos !== this.#position.pos || logId !== this.#logId)
      yield this.#takeBatch()
  }

  #takeBatch(): SourceBatch {
    const records = this.#records.splice(0)
    if (this.#logId === null) return { records }
    const rowCount = Math.max(this.#rowCount, this.#skippedRowCount)
    const offset = {
      ...this.#position,
      ...(rowCount === 0 ? {} : { rows_done: rowCount }),
      log_id: this.#logId,
    }
    return { records, partition: this.#capture.partition, offset }
  }

  async #handle(event: BinlogEvent): Promise<void> {
    switch (event.type) {
      case 'table':
        return void this.#tablesById.set(event.tableId, await this.#tables.find(event.bytes))
      case 'rows':
        return this.#handleRows(event)
      case 'commit':
        return this.#commit(event)
      case 'statement':
        return this.#handleStatement(event)
      case 'gap':
        return this.#capture.events.problems.reportLoss(event.reason)
      case 'gtid':
        this.#gtid = event.gtid
        this.#isInTransaction = event.beginsTransaction
        return
      case 'rotate':
        if (event.file !== this.#position.file) this.#commit(event)
        this.#position = { file: event.file, pos: event.pos }
        return
      case 'format':
        this.#logId = toLogId(this.#position.file, event)
    }
  }

  #handleRows(event: RowsEvent & EventHeader): void {
    const { events } = this.#capture
    const { file, pos } = this.#position
    const logged = this.#tablesById.get(event.tableId)
    if (logged === undefined)
      throw new ConnectError(`The position ${pos} of ${file} is not the start of a transaction.`)
    const { table } = logged
    for (const [index, { before, after }] of logged.readRows(event).entries()) {
      if (table !== null && (before ?? after) !== null && this.#isComplete(table, { before, after })) {
        const isFirst = this.#transactionId === null
        const transactionId = (this.#transactionId ??= this.#gtid ?? `file=${file},pos=${pos}`)
        const boundary = isFirst ? events.toBoundary('BEGIN', transactionId, event.timeMs) : []
        // Skipped changes are built too, so that the counts of their transaction stay right.
        const records = events.toRecords(table.events, () => ({
          op: before === null ? 'c' : after === null ? 'd' : 'u',
          before: before && table.readRow(before),
          after: after && table.readRow(after),
          isBeforePartial: table.events.value.indexes.some((column) => before?.[column] === undefined),
          source: this.#capture.toSource(table.path, this.#placeOf(event, index)),
          transactionId,
        }))
        if (this.#rowCount >= this.#skippedRowCount) this.#records.push(...boundary, ...records)
      }
      this.#rowCount += 1
    }
  }

  /** A change needs the key of the old row, and all captured columns of the new one. */
  #isComplete(
    { events: table }: MysqlTable,
    { before, after }: Record<'before' | 'after', RowImage | null>,
  ): boolean {
    const lacks = (row: RowImage | null, index: number) => row !== null && row[index] === undefined
    const missingIndex =
      table.key?.indexes.find((index) => lacks(before ?? after, index)) ??
      table.value.indexes.find((index) => lacks(after, index))
    if (missingIndex === undefined) return true
    this.#capture.events.problems.reportLoss(
      `A change of ${table.id} lacks the column ${table.columns[missingIndex]?.name}, because its session did not have binlog_row_image=FULL.`,
    )
    return false
  }

  async #handleStatement(event: StatementEvent): Promise<void> {
    const statement = readStatement(event)
    const { kind } = statement
    const listChangedTables = () =>
      [...this.#tablesById.values()].flatMap(({ table }) => table?.events.id ?? [])
    if (kind === 'begin') this.#thread = event.thread
    if (event.sql.startsWith('XA END')) for (const id of listChangedTables()) this.#preparedTables.add(id)
    if (kind === 'begin') this.#isInTransaction = true
    else if (kind === 'rows') await this.#reportStatement(statement)
    else if (kind === 'rollback' || kind === 'undo') {
      const names = event.sql.startsWith('XA')
        ? [...this.#preparedTables].join(', ') || 'captured tables'
        : listChangedTables().join(', ')
      if (names !== '')
        this.#capture.events.problems.warn(
          `A transaction was rolled back after the server had logged its rows, so events of ${names} can show changes that were undone.`,
        )
    } else if (kind !== 'commit' && kind !== 'other') {
      this.#tables.forget()
      const records = await this.#readDefinition(statement, event)
      if (this.#skippedRowCount === 0) this.#records.push(...records)
    }
    if (kind === 'commit' || kind === 'rollback' || !this.#isInTransaction) this.#commit(event)
  }

  /** The statement is not quoted, because it contains values. */
  async #reportStatement({ paths }: Statement): Promise<void> {
    const { events } = this.#capture
    const toId = (path: TablePath) => path.join('.').toLowerCase()
    const ids = new Set(paths.map(toId))
    const tables = (await this.#capture.listTables()).filter((path) => ids.has(toId(path)))
    const cause = 'A session without binlog_format=ROW has logged a statement instead of its rows'
    if (tables.length > 0)
      events.problems.reportLoss(
        `${cause}, so changes of ${tables.map((path) => path.join('.')).join(', ')} are missing.`,
      )
    else if (!paths.some(([database]) => SYSTEM_DATABASES.includes(database)))
      events.problems.warn(
        `${cause}. It names no captured table, but what it changed through views, triggers or functions is missing.`,
      )
  }

  async #readDefinition(
    { kind, paths, movesRows }: Statement,
    event: StatementEvent,
  ): Promise<ConnectRecord[]> {
    const capture = this.#capture
    const { events, session, settings } = capture
    const place = this.#placeOf(event, 0)
    const records: ConnectRecord[] = []
    for (const [index, path] of paths.entries()) {
      const [database, table] = kind === 'database' ? [path[1], null] : path
      if (!(table === null ? capture.isDatabaseCaptured(database) : capture.isCaptured(path))) continue
      const oldPath = kind === 'rename' && index % 2 === 1 ? paths[index - 1] : undefined
      if (movesRows || (oldPath !== undefined && !capture.isCaptured(oldPath)))
        events.problems.warn(
          `A statement has moved rows into or out of ${path.join('.')} as a whole, which gives no events.`,
        )
      if (kind === 'truncate') {
        const source = capture.toSource(path, place)
        const emptied = capture.defineTable(path, await describeMysqlTable(session, path))
        records.push(
          ...events.toRecords(emptied.events, () => ({ op: 't', before: null, after: null, source })),
        )
      } else if (settings.flag('include.schema.changes') && (kind !== 'rename' || oldPath !== undefined)) {
        const type = kind === 'rename' ? 'ALTER' : kind.toUpperCase()
        records.push(await toSchemaChange(capture, { type, database, table, ddl: event.sql }, place))
      }
    }
    return records
  }

  #commit({ endPos, timeMs }: EventHeader): void {
    if (this.#transactionId !== null)
      this.#records.push(...this.#capture.events.toBoundary('END', this.#transactionId, timeMs))
    this.#position = { file: this.#position.file, pos: endPos }
    this.#isInTransaction = false
    this.#transactionId = null
    this.#thread = null
    this.#rowCount = 0
    this.#skippedRowCount = 0
    this.#tablesById.clear()
  }

  #placeOf({ timeMs, serverId, startPos }: EventHeader, row: number): ChangePlace {
    const { file, pos } = this.#position
    return {
      file,
      pos: startPos || pos,
      timeMs,
      serverId,
      gtid: this.#gtid,
      thread: this.#thread,
      row,
      snapshot: null,
    }
  }
}
