/** Reads the existing rows of all captured tables in one transaction, a page at a time. */
import type { Int64 } from '../../../../base/int64.ts'
import { MIB } from '../../../../base/units.ts'
import type { SourceBatch } from '../../plugin.ts'
import { snapshotMarker } from '../debezium/change-events.ts'
import { type Capture, createSourceBuilder, toCommitOffset } from './postgres-capture.ts'
import { createTableFilter, listTables } from './postgres-catalog.ts'
import { quoteIdentifier, type TextRow } from './postgres-client.ts'

/** The first page is small, because the size of the rows is not known yet. Later pages aim at `PAGE_BYTES`. */
const FIRST_PAGE_ROWS = 4
const MAX_PAGE_ROWS = 1_000
const PAGE_BYTES = 2 * MIB

/** `name` is the snapshot that the new slot has exported, or null for the current state. The stream starts at `lsn`. */
export async function* readSnapshot(
  capture: Capture,
  { name, lsn }: { readonly name: string | null; readonly lsn: Int64 },
): AsyncGenerator<SourceBatch> {
  const { session, settings, catalog, events, partition, context } = capture
  await session.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY')
  if (name !== null) await session.query(`SET TRANSACTION SNAPSHOT '${name.replaceAll("'", "''")}'`)
  const [[transactionId] = []] = await session.query('SELECT txid_snapshot_xmax(txid_current_snapshot())')
  const position = {
    lsn,
    commitLsn: null,
    transactionId: Number(transactionId),
    timeMicros: Math.round(context.clock.nowMs()) * 1_000,
  }
  const toSource = createSourceBuilder(settings)
  const tables = []
  for (const table of (await listTables(session)).filter(createTableFilter(settings))) {
    const qualifiedName = `${quoteIdentifier(table.schema)}.${quoteIdentifier(table.name)}`
    // This also locks the table against a rewrite, which would hide its rows from the snapshot.
    if ((await session.query(`SELECT FROM ONLY ${qualifiedName} LIMIT 1`)).length > 0)
      tables.push({ ...table, qualifiedName })
  }
  const offset = {
    last_snapshot_record: false,
    lsn,
    txId: position.transactionId,
    ts_usec: position.timeMicros,
    snapshot: 'INITIAL',
    snapshot_completed: false,
  }
  for (const [tableIndex, { qualifiedName, ...tableName }] of tables.entries()) {
    const table = await catalog.describe(tableName)
    const columns = table.events.columns.map((column) => quoteIdentifier(column.name))
    await session.query(
      `DECLARE loupe NO SCROLL CURSOR FOR SELECT ${columns.join(', ')} FROM ONLY ${qualifiedName}`,
    )
    let rows = await session.query(`FETCH ${FIRST_PAGE_ROWS} FROM loupe`)
    for (let isFirstPage = true; rows.length > 0; isFirstPage = false) {
      const nextRows = await session.query(`FETCH ${countNextRows(rows)} FROM loupe`)
      const middleSource = toSource(table, position, 'true')
      const lastIndex = nextRows.length === 0 ? rows.length - 1 : -1
      const records = rows.flatMap((row, index) => {
        const [isFirstOfTable, isLastOfTable] = [isFirstPage && index === 0, index === lastIndex]
        const place = {
          isFirstOfTable,
          isLastOfTable,
          isFirst: isFirstOfTable && tableIndex === 0,
          isLast: isLastOfTable && tableIndex === tables.length - 1,
        }
        const source =
          isFirstOfTable || isLastOfTable ? toSource(table, position, snapshotMarker(place)) : middleSource
        return events.toRecords(table.events, { op: 'r', before: null, after: table.parseRow(row), source })
      })
      // The last row and the end of the snapshot share a batch, so that no crash can separate them.
      const isEnd = lastIndex >= 0 && tableIndex === tables.length - 1
      yield { records, partition, offset: isEnd ? toCommitOffset(position) : offset }
      rows = nextRows
    }
    await session.query('CLOSE loupe')
  }
  await session.query('COMMIT')
  yield { records: events.toHeartbeat(), partition, offset: toCommitOffset(position) }
}

function countNextRows(rows: readonly TextRow[]): number {
  const sizeBytes = rows.reduce(
    (sum, row) => row.reduce((rowSum, text) => rowSum + (text?.length ?? 0), sum),
    1,
  )
  return Math.max(
    1,
    Math.min(MAX_PAGE_ROWS, rows.length * 16, Math.floor((PAGE_BYTES * rows.length) / sizeBytes)),
  )
}
