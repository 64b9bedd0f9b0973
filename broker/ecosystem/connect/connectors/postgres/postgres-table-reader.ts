/** Lists PostgreSQL's captured tables, and reads one of them in the order of its key. */
import type { ConnectRecord } from '../../plugin.ts'
import { limitFetch } from '../debezium/capture-settings.ts'
import type { TableFacts } from '../debezium/table-facts.ts'
import type { Cursor, TableReader } from '../debezium/table-snapshots.ts'
import { type Capture, createSourceBuilder } from './postgres-capture.ts'
import { createTableFilter, quoteTableName } from './postgres-catalog.ts'
import { quoteIdentifier, type TextRow } from './postgres-client.ts'
import { preparePublication } from './postgres-publication.ts'
import { countNextRows, warnOfHiddenRows } from './postgres-snapshot.ts'
import { createTableLister } from './postgres-table-facts.ts'
import { parseLsn } from './postgres-text.ts'

/** The position up to which the stream can have changes. */
export const LOG_END =
  'CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END'

const TABLE = `SELECT oid, relkind = 'p', row_security_active(oid), ${LOG_END} FROM pg_class WHERE oid = $1::regclass`

/** Rows with null in their key would be in no chunk. */
const KEY = `WITH chosen AS (SELECT * FROM pg_index
    WHERE indrelid = $1 AND indisunique AND indisvalid AND indpred IS NULL AND indexprs IS NULL
      AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = indrelid AND attnum = ANY (indkey) AND NOT attnotnull)
    ORDER BY indisprimary DESC, indexrelid LIMIT 1)
  SELECT attname, format_type(atttypid, atttypmod) FROM chosen, generate_series(0, indnkeyatts - 1) place, pg_attribute
  WHERE attrelid = indrelid AND attnum = indkey[place] ORDER BY place`

/** Returns the reader for one run of a task. */
export function createPostgresTableReader(capture: Capture): TableReader {
  const { session, settings } = capture
  const isTable = createTableFilter(settings)
  const listTables = createTableLister(session, settings)
  return {
    isCaptured: ([schema, name]) => isTable({ schema, name }),
    listTables: async (isForSnapshot) => {
      if (isForSnapshot) await preparePublication(session, settings)
      return listTables()
    },
    async *readChunk({ path }, cursor) {
      await session.query('BEGIN READ ONLY')
      try {
        return yield* readChunk(capture, path, cursor)
      } finally {
        await session.query('ROLLBACK').catch(() => null) // the error of the query says more
      }
    },
  }
}

/** A table without a key is one chunk. PostgreSQL sorts and compares with the same operators, so no row is passed over. */
async function* readChunk(
  capture: Capture,
  [schema, name]: TableFacts['path'],
  cursor: Cursor | null,
): AsyncGenerator<ConnectRecord[], Cursor | null> {
  const { session, settings, catalog, events, context } = capture
  const quotedName = quoteTableName({ schema, name })
  // Like any query, this keeps DDL away until the transaction ends.
  await session.query(`SELECT FROM ONLY ${quotedName} LIMIT 0`)
  const [[oid, isPartitioned, hidesRows, lsn] = []] = await session.query(TABLE, [quotedName])
  const table = await catalog.describe({ oid: Number(oid), schema, name })
  if (hidesRows === 't') warnOfHiddenRows(capture, table)
  const keyRows = await session.query(KEY, [oid])
  const names = keyRows.map(([column]) => String(column))
  const key = names.map(quoteIdentifier).join(', ')
  const values = JSON.stringify(cursor?.names) === JSON.stringify(names) ? (cursor?.values ?? []) : []
  const chunkRows = settings.number('incremental.snapshot.chunk.size')
  const columns = table.events.columns.map((column) => column.name)
  const clauses = [
    `SELECT ${columns.map(quoteIdentifier).join(', ')} FROM ${isPartitioned === 't' ? '' : 'ONLY '}${quotedName}`,
    values.length === 0
      ? ''
      : `WHERE (${key}) > (${keyRows.map(([, type], index) => `$${index + 1}::${type}`).join(', ')})`,
    key === '' ? '' : `ORDER BY ${key} LIMIT ${chunkRows}`,
  ]
  await session.query(`DECLARE loupe NO SCROLL CURSOR FOR ${clauses.join(' ')}`, values)
  const timeMicros = Math.round(context.clock.nowMs()) * 1_000
  const position = { lsn: parseLsn(lsn), commitLsn: null, transactionId: null, timeMicros }
  const source = createSourceBuilder(settings)(table, position, 'incremental')
  let rowCount = 0
  for (let rows: readonly TextRow[] = []; ;) {
    const lastRow = rows.at(-1) ?? []
    rows = await session.query(`FETCH ${limitFetch(settings, countNextRows(rows))} FROM loupe`)
    if (rows.length === 0)
      return key === '' || rowCount < chunkRows
        ? null
        : { names, values: names.map((column) => String(lastRow[columns.indexOf(column)])) }
    rowCount += rows.length
    yield rows.flatMap((row) =>
      events.toRecords(table.events, () => ({ op: 'r', before: null, after: table.parseRow(row), source })),
    )
  }
}
