/** Lists MySQL's captured tables, and reads one of them in the order of its key. */
import { assert } from '../../../../base/assert.ts'
import type { ConnectRecord } from '../../plugin.ts'
import { createNameFilter, limitFetch } from '../debezium/capture-settings.ts'
import type { ColumnFacts, TableFacts } from '../debezium/known-tables.ts'
import type { Cursor, TableReader } from '../debezium/table-snapshots.ts'
import { warnOfHiddenColumns } from './missing-rights.ts'
import type { MysqlCapture } from './mysql-capture.ts'
import { describeMysqlTable, type MysqlColumn, quotePath, type TablePath } from './mysql-catalog.ts'
import { type MysqlValue, quoteMysqlName } from './mysql-client.ts'
import { BATCH_ROWS, readLogEnd } from './mysql-snapshot.ts'

/** MariaDB shows the default null as a text. */
const COLUMNS = `SELECT table_name, column_name, column_type, is_nullable = 'NO' OR COALESCE(column_default, 'NULL') <> 'NULL' OR extra LIKE '%GENERATED%'
  FROM information_schema.columns WHERE table_schema = ? ORDER BY table_name, ordinal_position`

const NUMBER_TYPE = /^((tiny|small|medium|big)?int|decimal)\b/
const BINARY_TYPE = /^(var)?binary/
/** Others, such as an enum, compare with a text in another order than they sort. */
const TEXT_TYPE = /^((var)?char|date|timestamp|uuid)/

/** Returns the reader for one run of a task. */
export function createMysqlTableReader(capture: MysqlCapture): TableReader {
  const { session, settings } = capture
  const isColumn = createNameFilter(settings, 'column')
  return {
    isCaptured: capture.isCaptured,
    listTables: async () => {
      const paths = await capture.listTables()
      const columns = new Map(paths.map((path): [string, ColumnFacts[]] => [path.join('.'), []]))
      for (const database of new Set(paths.map(([name]) => name)))
        for (const [table, name, type, isFilled] of await session.query(COLUMNS, [database])) {
          const id = `${database}.${String(table)}`
          columns.get(id)?.push({
            name: String(name),
            type: String(type),
            number: null,
            isCaptured: isColumn(`${id}.${String(name)}`),
            isFilled: Number(isFilled) === 1,
          })
        }
      return paths.map(
        (path): TableFacts => ({
          path,
          oid: null,
          isPublished: true,
          columns: columns.get(path.join('.')) ?? [],
        }),
      )
    },
    async *readChunk({ path }, cursor) {
      await session.query('START TRANSACTION READ ONLY')
      try {
        return yield* readChunk(capture, path, cursor)
      } finally {
        await session.query('ROLLBACK').catch(() => null) // the error of the query says more
      }
    },
  }
}

/** A table without a key that can be compared is one chunk. */
async function* readChunk(
  capture: MysqlCapture,
  path: TablePath,
  cursor: Cursor | null,
): AsyncGenerator<ConnectRecord[], Cursor | null> {
  const { session, settings, events, context } = capture
  // Like any query, this keeps DDL away until the transaction ends.
  await session.query(`SELECT 1 FROM ${quotePath(path)} LIMIT 1`)
  if (cursor === null) await warnOfHiddenColumns(capture, path)
  const description = await describeMysqlTable(session, path)
  const { columns, keyNames, rowEndName } = description
  const table = capture.defineTable(path, description)
  const keyColumns = keyNames.flatMap((key) =>
    columns.filter(({ name }) => name === key && name !== rowEndName),
  )
  const isOrdered = keyColumns.every(({ type }) =>
    [NUMBER_TYPE, BINARY_TYPE, TEXT_TYPE].some((each) => each.test(type)),
  )
  const key = isOrdered ? keyColumns : []
  const names = key.map(({ name }) => name)
  const values = JSON.stringify(cursor?.names) === JSON.stringify(names) ? (cursor?.values ?? []) : []
  const chunkRows = settings.number('incremental.snapshot.chunk.size')
  const parameters: MysqlValue[] = []
  // MySQL uses no index for a comparison of rows.
  const alternatives = values.map((_, last) =>
    key
      .slice(0, last + 1)
      .map(
        (column, index) =>
          `${quoteMysqlName(column.name)} ${index === last ? '>' : '='} ${bind(column, values[index] ?? '', parameters)}`,
      )
      .join(' AND '),
  )
  const clauses = [
    `SELECT ${columns.map(({ name }) => quoteMysqlName(name)).join(', ')} FROM ${quotePath(path)}`,
    alternatives.length === 0 ? '' : `WHERE ${alternatives.join(' OR ')}`,
    key.length === 0 ? '' : `ORDER BY ${names.map(quoteMysqlName).join(', ')} LIMIT ${chunkRows}`,
  ]
  const source = capture.toSource(path, {
    ...(await readLogEnd(session)),
    timeMs: Math.round(context.clock.nowMs()),
    serverId: 0,
    gtid: null,
    thread: null,
    row: 0,
    snapshot: 'incremental',
  })
  let rowCount = 0
  let lastRow: readonly MysqlValue[] = []
  for await (const { rows } of session.read(
    clauses.join(' '),
    parameters,
    limitFetch(settings, BATCH_ROWS),
  )) {
    rowCount += rows.length
    lastRow = rows.at(-1) ?? lastRow
    yield rows.flatMap((row) =>
      events.toRecords(table.events, () => ({ op: 'r', before: null, after: table.readRow(row), source })),
    )
  }
  if (key.length === 0 || rowCount < chunkRows) return null
  const lastKey = key.map((column) => lastRow[columns.indexOf(column)])
  return {
    names,
    values: lastKey.map((value) => (Buffer.isBuffer(value) ? value.toString('hex') : String(value))),
  }
}

/** A number is part of the SQL, because MySQL would compare a text with it as a double. */
function bind({ type }: MysqlColumn, value: string, parameters: MysqlValue[]): string {
  if (NUMBER_TYPE.test(type)) {
    assert(/^-?[\d.]+$/.test(value), 'the value of a numeric key is a number')
    return value
  }
  parameters.push(BINARY_TYPE.test(type) ? Buffer.from(value, 'hex') : value)
  return '?'
}
