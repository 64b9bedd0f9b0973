/**
 * Turns the events of the binary log into records. The log can be entered only before a transaction, so an offset is
 * that position and the number of row changes that are done after it.
 */

import { ConnectError } from '../../../../data/serde/index.ts'
import type { ConnectRecord, SourceBatch } from '../../plugin.ts'
import type { Signals } from '../debezium/signals.ts'
import type { StreamPosition, TableSnapshots } from '../debezium/table-snapshots.ts'
import { BinlogDecoder, type BinlogEvent, type EventHeader, type RowsEvent } from './binlog/binlog-events.ts'
import type { BinlogPosition } from './binlog/binlog-stream.ts'
import type { RowImage } from './binlog/table-map.ts'
import { type LoggedTable, LoggedTables } from './logged-tables.ts'
import { type ChangePlace, type MysqlCapture, type MysqlTable, SYSTEM_DATABASES } from './mysql-capture.ts'
import { describeMysqlTable, type TablePath } from './mysql-catalog.ts'
import { readLogEnd } from './mysql-snapshot.ts'
import { toLogId } from './mysql-start.ts'
import { readAlteration } from './read-alteration.ts'
import { readStatement, type Statement } from './read-statement.ts'
import { toSchemaChange } from './schema-changes.ts'

const MAX_BATCH_RECORDS = 1_000
/** The place in the header of an event that says where the event ends. */
const END_POS_OFFSET = 13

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
  readonly #snapshots: TableSnapshots
  readonly #signals: Signals
  /** The end of the last event of any type, in the file of `#position`. */
  #readPos = 0
  #position: BinlogPosition
  #logId: string | null = null
  #rowCount = 0
  #skippedRowCount: number
  #isInTransaction = false
  /** Null until the transaction changes a captured table. */
  #transactionId: string | null = null
  #gtid: string | null = null
  #thread: number | null = null

  constructor(
    capture: MysqlCapture,
    start: BinlogPosition & { readonly rowCount: number },
    { snapshots, signals }: { readonly snapshots: TableSnapshots; readonly signals: Signals },
  ) {
    this.#snapshots = snapshots
    this.#signals = signals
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
      for (const packet of packets) {
        this.#readPos = packet.readUInt32LE(END_POS_OFFSET)
        for (const event of this.#decoder.decode(packet)) {
          await this.#handle(event)
          if (this.#records.length < MAX_BATCH_RECORDS) continue
          await this.#signals.apply()
          yield this.#takeBatch()
        }
      }
      await this.#signals.apply()
    } catch (error) {
      if (!this.#signals.isPending) yield this.#takeBatch()
      throw error
    }
    this.#records.push(...this.#capture.events.toHeartbeat())
    if (this.#records.length > 0 || pos !== this.#position.pos || logId !== this.#logId)
      yield this.#takeBatch()
    yield* this.#snapshots.step(this.#streamPosition)
  }

  readonly #streamPosition: StreamPosition = {
    takeBatch: () => this.#takeBatch(),
    markLogEnd: async () => {
      const end = await readLogEnd(this.#capture.session)
      return () => {
        const { file, pos } = this.#position
        return file === end.file
          ? Math.max(pos, this.#readPos) >= end.pos
          : file.localeCompare(end.file, 'en', { numeric: true }) > 0
      }
    },
  }

  #takeBatch(): SourceBatch {
    const records = this.#records.splice(0)
    this.#snapshots.noteChanges(records)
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
        this.#readPos = 0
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
    if (table !== null && this.#snapshots.tables.noteEvents(table.path, null))
      this.#snapshots.checkTables({ isOutdated: true })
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
    } else if (kind === 'other') {
      for (const path of statement.paths)
        this.#snapshots.tables.noteDifference(path.join('.'), {
          cause: 'is named in a statement that Loupe does not know, so it can have rows without events',
        })
    } else if (kind !== 'commit' && kind !== 'harmless') {
      this.#tables.forget()
      this.#noteDefinition(statement)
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

  #noteDefinition({
    kind,
    paths,
    otherPaths,
    clauses,
    renames,
    drops,
    movesRows,
    mayExist,
  }: Statement): void {
    const { isCaptured } = this.#capture
    const { tables } = this.#snapshots
    const [[, database] = []] = kind === 'database' ? paths : []
    const namedIds =
      database === undefined
        ? paths.filter(isCaptured).map((path) => path.join('.'))
        : tables.ids.filter((id) => tables.find(id)?.path[0] === database)
    for (const id of drops ? namedIds : []) tables.noteRemoved(id)
    for (const path of paths.filter(isCaptured)) {
      // IF NOT EXISTS is also logged for a table that exists, and that can be new to the connector.
      if (kind === 'create' && (tables.isListed || !mayExist)) tables.noteCreated(path, { isEmpty: true })
      if (kind === 'alter' && !movesRows) this.#noteAlteration(path.join('.'), clauses)
    }
    for (const id of movesRows ? [...paths, ...otherPaths].map((path) => path.join('.')) : []) {
      const table = tables.find(id)
      if (table !== undefined) tables.noteEvents(table.path, null)
      tables.noteDifference(id, {
        cause: 'had rows moved into or out of it as a whole, which gives no events',
        keepsRows: true,
      })
    }
    for (const [oldPath, path] of renames) {
      if (isCaptured(oldPath)) tables.noteRemoved(oldPath.join('.'))
      if (!isCaptured(path)) continue
      tables.noteCreated(path, { isEmpty: false })
      tables.noteDifference(path.join('.'), {
        cause: 'got its name by a rename, so its existing rows have no events',
      })
    }
    if (namedIds.length > 0 || renames.flat().some(isCaptured))
      this.#snapshots.checkTables({ isOutdated: true })
  }

  #noteAlteration(id: string, clauses: Statement['clauses']): void {
    const { tables } = this.#snapshots
    const table = tables.find(id)
    if (table === undefined) return
    const isMariaDb = this.#capture.connector === 'mariadb'
    const { harmfulClause, ...facts } = readAlteration(clauses ?? ['ALTER', 'TABLE'], table, isMariaDb)
    tables.update(id, facts)
    if (harmfulClause !== null)
      tables.noteDifference(id, {
        cause: `was altered with ${harmfulClause}, which can change existing rows without events`,
      })
  }

  async #readDefinition({ kind, paths }: Statement, event: StatementEvent): Promise<ConnectRecord[]> {
    const capture = this.#capture
    const { events, session, settings } = capture
    const place = this.#placeOf(event, 0)
    const records: ConnectRecord[] = []
    for (const [index, path] of paths.entries()) {
      const [database, table] = kind === 'database' ? [path[1], null] : path
      if (!(table === null ? capture.isDatabaseCaptured(database) : capture.isCaptured(path))) continue
      const oldPath = kind === 'rename' && index % 2 === 1 ? paths[index - 1] : undefined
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
