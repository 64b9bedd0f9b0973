/** Reads the existing rows of all captured tables in one transaction, a page at a time. */

import { MIB } from '../../../../base/index.ts'
import type { Int64 } from '../../../../protocol/index.ts'
import { RetriableError } from '../../errors.ts'
import type { SourceBatch } from '../../plugin.ts'
import { limitFetch } from '../debezium/capture-settings.ts'
import { snapshotMarker } from '../debezium/change-events.ts'
import { type Capture, createSourceBuilder, toCommitOffset } from './postgres-capture.ts'
import { quoteTableName, type TableName } from './postgres-catalog.ts'
import { quoteIdentifier, type TextRow } from './postgres-client.ts'
import { listTables, selectCaptured } from './postgres-publication.ts'

/** The first page is small, because the size of the rows is not known yet. Later pages aim at `PAGE_BYTES`. */
const FIRST_PAGE_ROWS = 4
const MAX_PAGE_ROWS = 1_000
const PAGE_BYTES = 2 * MIB

/** Compares the files of a table and its partitions at the time of the snapshot with those of now. */
const REWRITTEN = `SELECT FROM pg_class WHERE oid = ANY ($1::oid || ARRAY(SELECT relid::oid FROM pg_partition_tree($1::oid)))
  AND relfilenode <> pg_relation_filenode(oid)`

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
  const keepsLocks = settings.text('snapshot.locking.mode') !== 'none'
  // Going back to the savepoint releases the locks and closes the cursor.
  const releaseLocks = async () => keepsLocks || session.query('ROLLBACK TO unlocked')
  await session.query(
    `SET LOCAL lock_timeout = ${Math.min(Math.max(1, settings.number('snapshot.lock.timeout.ms')), 2 ** 31 - 1)}`,
  )
  await session.query('SAVEPOINT unlocked')
  const tables = []
  for (const table of selectCaptured(await listTables(session, settings), settings)) {
    const qualifiedName = `${table.kind === 'partitioned' ? '' : 'ONLY '}${quoteTableName(table)}`
    if (table.hidesRows) warnOfHiddenRows(capture, table)
    // This also locks the table against a rewrite, which would hide its rows from the snapshot.
    if ((await session.query(`SELECT FROM ${qualifiedName} LIMIT 1`)).length > 0)
      tables.push({ ...table, qualifiedName })
    await checkRewrite(capture, table)
    await releaseLocks()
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
      `DECLARE loupe NO SCROLL CURSOR FOR SELECT ${columns.join(', ')} FROM ${qualifiedName}`,
    )
    if (!keepsLocks) await checkRewrite(capture, table)
    let rows = await session.query(`FETCH ${limitFetch(settings, FIRST_PAGE_ROWS)} FROM loupe`)
    for (let isFirstPage = true; rows.length > 0; isFirstPage = false) {
      const nextRows = await session.query(`FETCH ${limitFetch(settings, countNextRows(rows))} FROM loupe`)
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
        return events.toRecords(table.events, () => ({
          op: 'r',
          before: null,
          after: table.parseRow(row),
          source,
        }))
      })
      // The last row and the end of the snapshot share a batch, so that no crash can separate them.
      const isEnd = lastIndex >= 0 && tableIndex === tables.length - 1
      yield { records, partition, offset: isEnd ? toCommitOffset(position) : offset }
      rows = nextRows
    }
    await session.query('CLOSE loupe')
    await releaseLocks()
  }
  await session.query('COMMIT')
  yield { records: events.toHeartbeat(), partition, offset: toCommitOffset(position) }
}

/** For a table with row-level security. */
export function warnOfHiddenRows({ events }: Capture, { schema, name }: TableName): void {
  events.problems.warn(
    `Row-level security can hide rows of ${schema}.${name} from the snapshot. Give the user BYPASSRLS.`,
  )
}

async function checkRewrite({ session }: Capture, { oid, schema, name }: TableName): Promise<void> {
  if ((await session.query(REWRITTEN, [oid])).length > 0)
    throw new RetriableError(`The table ${schema}.${name} was rewritten while the snapshot began.`)
}

/** Returns the size of the page after `rows`, which are none before the first page. */
export function countNextRows(rows: readonly TextRow[]): number {
  if (rows.length === 0) return FIRST_PAGE_ROWS
  const sizeBytes = rows.reduce(
    (sum, row) => row.reduce((rowSum, text) => rowSum + (text?.length ?? 0), sum),
    1,
  )
  return Math.max(
    1,
    Math.min(MAX_PAGE_ROWS, rows.length * 16, Math.floor((PAGE_BYTES * rows.length) / sizeBytes)),
  )
}
