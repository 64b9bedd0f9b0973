/**
 * Turns the replication stream into change events. PostgreSQL resends whole transactions, so an offset inside one names
 * the end of the previous transaction and the last event, and a restart skips up to that event.
 */
import { BoundedCache } from '../../../../base/index.ts'
import { type Int64, readInt64 } from '../../../../protocol/index.ts'
import type { ConnectRecord, OffsetFields, SourceBatch } from '../../plugin.ts'
import type { Signals } from '../debezium/signals.ts'
import type { StreamPosition, TableSnapshots } from '../debezium/table-snapshots.ts'
import { decodePgoutput, type RowMessage, type Tuple } from './pgoutput.ts'
import { type Capture, createSourceBuilder, toCommitOffset } from './postgres-capture.ts'
import {
  type CapturedTable,
  createTableFilter,
  type StreamedRelation,
  type TableName,
} from './postgres-catalog.ts'
import { findMissingChanges } from './postgres-publication.ts'
import { LOG_END } from './postgres-table-reader.ts'
import { parseLsn } from './postgres-text.ts'
import type { ReplicationStream } from './replication-stream.ts'
import { readUnchangedValues } from './unchanged-values.ts'

const MAX_BATCH_RECORDS = 1_000
/** While only other tables change, the position is stored at this interval, so that the slot does not retain WAL. */
const IDLE_OFFSET_INTERVAL_MS = 10_000
/** Tables can be created, or leave the publication, without a trace in the stream. */
const PUBLICATION_CHECK_INTERVAL_MS = 30_000
/** Each has a session that waits for its commit, and a server has fewer sessions. */
const MAX_INVISIBLE_TRANSACTIONS = 5_000
const OPEN_TRANSACTIONS = `SELECT transactionid FROM pg_locks WHERE locktype = 'transactionid' AND mode = 'ExclusiveLock'`
const WAL_DATA = 0x77
/** The type, two positions and a time come before the message of `pgoutput`. */
const WAL_HEADER_BYTES = 25
const OPERATIONS = { INSERT: 'c', UPDATE: 'u', DELETE: 'd', TRUNCATE: 't' } as const

interface Relation extends StreamedRelation {
  readonly table: CapturedTable
}

/** Returns a position from an offset. */
export function readLsn(offset: OffsetFields | null, ...names: readonly string[]): Int64 | null {
  return (
    names
      .map((name) => offset?.[name])
      .find((value) => typeof value === 'number' || typeof value === 'bigint') ?? null
  )
}

/** The state of the stream between its messages. */
export class ChangeReader {
  readonly #capture: Capture
  readonly #toSource: ReturnType<typeof createSourceBuilder>
  readonly #isCaptured: ReturnType<typeof createTableFilter>
  readonly #snapshots: TableSnapshots
  readonly #signals: Signals
  readonly #streamedTransactions = new BoundedCache<number, true>(MAX_INVISIBLE_TRANSACTIONS)
  readonly #relations = new Map<number, Relation>()
  /** Null once the stream has passed it. */
  #resumeOffset: OffsetFields | null
  #commitLsn: Int64
  #transaction: { readonly transactionId: number; readonly timeMicros: number } | null = null
  #event = { lsn: 0 as Int64, count: 0, type: 'BEGIN' }
  #lastTransactionId: number | null = null
  #records: ConnectRecord[] = []

  constructor(
    capture: Capture & { readonly snapshots: TableSnapshots; readonly signals: Signals },
    start: { readonly lsn: Int64; readonly offset: OffsetFields | null },
  ) {
    this.#capture = capture
    this.#snapshots = capture.snapshots
    this.#signals = capture.signals
    this.#toSource = createSourceBuilder(capture.settings)
    this.#isCaptured = createTableFilter(capture.settings)
    this.#commitLsn = start.lsn
    this.#resumeOffset = start.offset?.['messageType'] === 'COMMIT' ? null : start.offset
  }

  async *read(stream: ReplicationStream): AsyncGenerator<SourceBatch> {
    const { context, events, session, settings } = this.#capture
    let checkAtMs = 0
    let storedLsn = this.#commitLsn
    let storeAtMs = 0
    let hasOpenOffset = false
    const position = this.#toPosition(stream)
    while (!context.signal.aborted) {
      if (context.clock.monotonicMs() >= checkAtMs) {
        for (const text of await stream.whileAlive(findMissingChanges(session, settings)))
          events.problems.warn(text)
        checkAtMs = context.clock.monotonicMs() + PUBLICATION_CHECK_INTERVAL_MS
        this.#snapshots.checkTables()
      }
      for (const steps = this.#snapshots.step(position); ;) {
        const { done, value } = await stream.whileAlive(steps.next())
        if (done) break
        yield value
      }
      for (const bytes of await stream.next(context.signal, this.#snapshots.isBusy)) {
        const lastEvent = this.#event
        try {
          const waiting = this.#handle(bytes)
          if (waiting !== undefined) await stream.whileAlive(waiting)
        } catch (error) {
          // The changes before the failure are delivered.
          this.#event = lastEvent
          if (!this.#signals.isPending) yield this.#takeBatch()
          throw error
        }
        if (this.#records.length < MAX_BATCH_RECORDS) continue
        await stream.whileAlive(this.#signals.apply())
        yield this.#takeBatch()
      }
      await stream.whileAlive(this.#signals.apply())
      this.#records.push(...events.toHeartbeat())
      const hasMoved = this.#transaction === null && this.#commitLsn > storedLsn
      if (
        this.#records.length === 0 &&
        !(hasMoved && (hasOpenOffset || context.clock.monotonicMs() >= storeAtMs))
      )
        continue
      storedLsn = this.#commitLsn
      storeAtMs = context.clock.monotonicMs() + IDLE_OFFSET_INTERVAL_MS
      hasOpenOffset = this.#transaction !== null
      yield this.#takeBatch()
    }
  }

  #toPosition(stream: ReplicationStream): StreamPosition {
    const { session } = this.#capture
    return {
      takeBatch: () => this.#takeBatch(),
      markLogEnd: async () => {
        const endLsn = parseLsn((await session.query(`SELECT ${LOG_END}`))[0]?.[0])
        stream.requestPosition()
        return () => this.#commitLsn >= endLsn
      },
      // A commit is in the stream before other sessions see it, and long before if it waits for a standby.
      isVisible: async () =>
        !(await session.query(OPEN_TRANSACTIONS)).some(([id]) => this.#streamedTransactions.has(Number(id))),
    }
  }

  #takeBatch(): SourceBatch {
    const { partition, context } = this.#capture
    const records = this.#records
    this.#records = []
    if (this.#resumeOffset !== null) return { records } // the stored offset is still ahead
    if (this.#transaction === null) {
      const timeMicros = Math.round(context.clock.nowMs()) * 1_000
      return {
        records,
        partition,
        offset: toCommitOffset({ lsn: this.#commitLsn, transactionId: this.#lastTransactionId, timeMicros }),
      }
    }
    const { lsn, count, type } = this.#event
    const { transactionId: txId, timeMicros } = this.#transaction
    return {
      records,
      partition,
      offset: {
        lsn_proc: lsn,
        lsn_events_processed: count,
        messageType: type,
        lsn_commit: this.#commitLsn,
        lsn,
        txId,
        ts_usec: timeMicros,
      },
    }
  }

  /** Returns a promise only if the message needs the catalog. */
  #handle(bytes: Buffer): Promise<void> | undefined {
    const lsn = readInt64(bytes, 1)
    if (bytes[0] !== WAL_DATA) {
      // A keepalive: the server has sent all transactions that ended before this position.
      if (this.#transaction === null && this.#resumeOffset === null && lsn > this.#commitLsn)
        this.#commitLsn = lsn
      return undefined
    }
    const message = decodePgoutput(bytes, WAL_HEADER_BYTES)
    const { events } = this.#capture
    switch (message.type) {
      case 'BEGIN':
        this.#transaction = message
        this.#streamedTransactions.set(message.transactionId, true)
        this.#event = { lsn, count: 0, type: 'BEGIN' }
        // The transaction of the stored offset is the first that the server sends, unless the slot has passed it.
        if (this.#resumeOffset?.['txId'] !== message.transactionId) this.#resumeOffset = null
        this.#add(
          events.toBoundary(
            'BEGIN',
            `${message.transactionId}:${lsn}`,
            Math.floor(message.timeMicros / 1_000),
          ),
        )
        return undefined
      case 'COMMIT': {
        const { transactionId = 0, timeMicros = 0 } = this.#transaction ?? {}
        this.#resumeOffset = null
        this.#add(
          events.toBoundary('END', `${transactionId}:${message.endLsn}`, Math.floor(timeMicros / 1_000)),
        )
        this.#commitLsn = message.endLsn
        this.#lastTransactionId = transactionId
        this.#transaction = null
        return undefined
      }
      case 'relation': {
        const { table, columns } = message
        const names = columns.map(({ name }) => name)
        // A second description follows DDL, even if it has the same names.
        const isOutdated = this.#snapshots.tables.noteStreamed(table.oid, [table.schema, table.name], names)
        if (isOutdated || this.#isCaptured(table)) this.#snapshots.checkTables({ isOutdated })
        return this.#describe(table, { ...message, nullableNames: new Set() })
      }
      case 'other':
        return undefined
      default:
        return this.#handleRows(message, lsn)
    }
  }

  #handleRows(message: RowMessage, lsn: Int64): Promise<void> | undefined {
    const { type, oldRow } = message
    const relation = this.#relations.get(message.oids[0] ?? 0)
    const wrongColumns =
      relation?.table.events.columns.filter(
        ({ schema }, index) => schema.optional !== true && message.newRow?.[index] === null,
      ) ?? []
    if (relation !== undefined && wrongColumns.length > 0) {
      for (const { name } of wrongColumns) relation.nullableNames.add(name)
      return this.#describe(relation.table, relation).then(() => this.#handleRows(message, lsn))
    }
    // The rows of one COPY share a position.
    this.#event = { lsn, type, count: lsn === this.#event.lsn ? this.#event.count + 1 : 1 }
    if (this.#isAfterStoredOffset()) this.#resumeOffset = null
    const newRow =
      message.newRow?.map((text, index) => (text === undefined ? (oldRow?.[index] ?? undefined) : text)) ??
      null
    if (relation === undefined || type === 'INSERT' || type === 'TRUNCATE')
      return this.#addRows(message, newRow)
    const { events: table, placeholders, hasDeferrableKey } = relation.table
    const { problems } = this.#capture.events
    const keyIndexes = table.key?.indexes ?? []
    const unknownKey = keyIndexes
      .map((index) => relation.columns[index])
      .find((column) => column?.isKey === false)
    if (unknownKey !== undefined) {
      const cause = `its replica identity lacks the key column ${unknownKey.name}. REPLICA IDENTITY FULL has it.`
      if (type === 'DELETE') {
        problems.reportLoss(`A delete from ${table.id} has no key, because ${cause}`)
        return undefined
      }
      problems.warn(`A change of the key of ${table.id} would go unnoticed, because ${cause}`)
    }
    if (newRow === null) return this.#addRows(message, null)
    const update = unknownKey === undefined ? message : { ...message, oldRow: null }
    const hasNewKey = update.oldRow !== null && keyIndexes.some((index) => oldRow?.[index] !== newRow[index])
    if (hasNewKey && hasDeferrableKey)
      problems.warn(
        `The deferrable key of ${table.id} has changed. If two rows had the same key for a moment, a copy loses one of them.`,
      )
    const indexes = table.value.indexes.filter(
      (index) => newRow[index] === undefined && (hasNewKey || placeholders[index] === null),
    )
    if (indexes.length === 0 || this.#resumeOffset !== null) return this.#addRows(update, newRow)
    const transactionId = this.#transaction?.transactionId ?? null
    return readUnchangedValues(this.#capture, relation.table, { row: newRow, indexes, transactionId }).then(
      (row) => this.#addRows(update, row),
    )
  }

  #addRows({ type, oids, oldRow, isOldRowKey }: RowMessage, newRow: Tuple | null): undefined {
    const { lsn } = this.#event
    const { transactionId = null, timeMicros = 0 } = this.#transaction ?? {}
    for (const oid of oids) {
      const table = this.#relations.get(oid)?.table
      if (table === undefined) continue
      if (this.#snapshots.tables.noteEvents([table.schema, table.name], oid))
        this.#snapshots.checkTables({ isOutdated: true })
      if (type === 'TRUNCATE') {
        this.#snapshots.tables.update(table.events.id, { isTruncated: true })
        this.#snapshots.checkTables({ isOutdated: true })
      }
      const source = this.#toSource(
        table,
        { lsn, commitLsn: this.#commitLsn, transactionId, timeMicros },
        null,
      )
      // Skipped changes are built too, so that the counts of their transaction stay right.
      this.#add(
        this.#capture.events.toRecords(table.events, () => ({
          op: OPERATIONS[type],
          before: oldRow && table.parseRow(oldRow),
          after: newRow && table.parseRow(newRow),
          source,
          isBeforePartial: isOldRowKey,
          transactionId: `${transactionId}:${lsn}`,
        })),
      )
    }
    return undefined
  }

  #isAfterStoredOffset(): boolean {
    const offset = this.#resumeOffset
    if (offset === null || offset['messageType'] === 'BEGIN') return true
    const storedLsn = readLsn(offset, 'lsn_proc', 'lsn') ?? 0
    const { lsn, count } = this.#event
    return (
      lsn > storedLsn ||
      (lsn === storedLsn && count > Number(offset['lsn_events_processed'] ?? Number.POSITIVE_INFINITY))
    )
  }

  #add(records: readonly ConnectRecord[]): void {
    if (this.#resumeOffset === null) this.#records.push(...records)
  }

  async #describe(name: TableName, relation: StreamedRelation): Promise<void> {
    if (!this.#isCaptured(name)) this.#relations.delete(name.oid)
    else
      this.#relations.set(name.oid, {
        ...relation,
        table: await this.#capture.catalog.describe(name, relation),
      })
  }
}
