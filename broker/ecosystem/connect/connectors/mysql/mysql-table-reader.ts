/** Lists MySQL's captured tables, and reads one of them in the order of its key. */
import { assert } from '../../../../base/index.ts'
import type { ConnectRecord } from '../../plugin.ts'
import { createNameFilter, limitFetch } from '../debezium/capture-settings.ts'
import type { ColumnFacts, TableFacts } from '../debezium/table-facts.ts'
import type { Cursor, TableReader } from '../debezium/table-snapshots.ts'
import { warnOfHiddenColumns } from './missing-rights.ts'
import type { MysqlCapture } from './mysql-capture.ts'
import { describeMysqlTable, type MysqlColumn, quotePath, type TablePath } from './mysql-catalog.ts'
import { type MysqlValue, quoteMysqlName } from './mysql-client.ts'
import { BATCH_ROWS, readLogEnd } from './mysql-snapshot.ts'

/** MariaDB shows the default null as a text. */
const COLUMNS = `SELECT table_name, column_name, column_type, is_nullable = 'NO' OR COALESCE(column_default, 'NULL') <> 'NULL' OR extra LIKE '%GENERATED%',
    COALESCE(generation_expression, ''), character_set_name, is_nullable, extra
  FROM information_schema.columns WHERE table_schema = ? ORDER BY table_name, ordinal_position`

const UNIQUE_KEYS = `SELECT table_name, index_name = 'PRIMARY', GROUP_CONCAT(column_name ORDER BY seq_in_index)
  FROM information_schema.statistics WHERE table_schema = ? AND non_unique = 0 GROUP BY table_name, index_name ORDER BY 1, 2, 3`

const MAX_LISTINGS = 4

const NUMBER_TYPE = /^((tiny|small|medium|big)?int|decimal)\b/
const BINARY_TYPE = /^(var)?binary/
/** Others, such as an enum, compare with a text in another order than they sort. */
const TEXT_TYPE = /^((var)?char|date|timestamp|uuid)/

/** Returns the reader for one run of a task. */
export function createMysqlTableReader(capture: MysqlCapture): TableReader {
  const { session } = capture
  return {
    isCaptured: capture.isCaptured,
    // MariaDB leaves out a table while ALTER TABLE swaps its files, so a listing counts only if the next one agrees.
    listTables: async () => {
      let tables = await listTables(capture)
      for (let count = 1; count < MAX_LISTINGS; count += 1) {
        const previous = JSON.stringify(tables)
        tables = await listTables(capture)
        if (JSON.stringify(tables) === previous) break
      }
      return tables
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

async function listTables(capture: MysqlCapture): Promise<TableFacts[]> {
  const { session, settings } = capture
  const isColumn = createNameFilter(settings, 'column')
  const paths = await capture.listTables()
  const columns = new Map(paths.map((path): [string, ColumnFacts[]] => [path.join('.'), []]))
  const keys = new Map<string, string>()
  for (const database of new Set(paths.map(([name]) => name))) {
    // The primary key comes last.
    for (const [table, isPrimary, names] of await session.query(UNIQUE_KEYS, [database])) {
      const id = `${database}.${String(table)}`
      keys.set(id, `${Number(isPrimary) === 1 ? '' : (keys.get(id) ?? '')}(${String(names)})`)
    }
    for (const row of await session.query(COLUMNS, [database])) {
      const [table, name, type, isFilled, expression, characterSet, isNullable, extra] = row
      const id = `${database}.${String(table)}`
      columns.get(id)?.push({
        name: String(name),
        type: String(type),
        number: null,
        isCaptured: isColumn(`${id}.${String(name)}`),
        isFilled: Number(isFilled) === 1,
        expression: String(expression),
        characterSet: characterSet ? String(characterSet) : null,
        isRequired: isNullable === 'NO',
        isCounter: String(extra).includes('auto_increment'),
      })
    }
  }
  return paths.map(
    (path): TableFacts => ({
      path,
      oid: null,
      isPublished: true,
      columns: columns.get(path.join('.')) ?? [],
      key: keys.get(path.join('.')) ?? '',
    }),
  )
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
  const key = isOrdered && cursor?.names.length !== 0 ? keyColumns : []
  const names = key.map(({ name }) => name)
  const values = JSON.stringify(cursor?.names) === JSON.stringify(names) ? (cursor?.values ?? []) : []
  const chunkRows = settings.number('incremental.snapshot.chunk.size')
  const parameters: MysqlValue[] = []
  const clauses = [
    `SELECT ${columns.map(({ name }) => quoteMysqlName(name)).join(', ')} FROM ${quotePath(path)}`,
    values.length === 0 ? '' : `WHERE ${toAfter(key, values, parameters)}`,
    key.length === 0 ? '' : `ORDER BY ${names.map(quoteMysqlName).join(', ')} LIMIT ${chunkRows}`,
  ]
  const source = capture.toSource(path, {
    ...(await readLogEnd(session)),
    timeMs: Math.round(context.clock.nowMs()),
    snapshot: 'incremental',
  })
  const readKeys: string[][] = []
  for await (const { rows } of session.read(
    clauses.join(' '),
    parameters,
    limitFetch(settings, BATCH_ROWS),
  )) {
    for (const row of key.length === 0 ? [] : rows)
      readKeys.push(key.map((column) => toText(row[columns.indexOf(column)])))
    yield rows.flatMap((row) =>
      events.toRecords(table.events, () => ({ op: 'r', before: null, after: table.readRow(row), source })),
    )
  }
  const lastKey = readKeys.at(-1)
  if (lastKey === undefined || readKeys.length < chunkRows) return null
  // The server sorts only by the start of a long text, but compares all of it. So the rows that the next chunk leaves out
  // must be rows of this one. Otherwise the table is read again in one query.
  const bounds: MysqlValue[] = []
  const conditions = [
    ...(values.length === 0 ? [] : [`(${toAfter(key, values, bounds)})`]),
    `NOT (${toAfter(key, lastKey, bounds)})`,
  ]
  const passedKeys = await session.query(
    `SELECT ${names.map(quoteMysqlName).join(', ')} FROM ${quotePath(path)} WHERE ${conditions.join(' AND ')} LIMIT ${chunkRows + 1}`,
    bounds,
  )
  const readIds = new Set(readKeys.map((each) => JSON.stringify(each)))
  const isInOrder =
    passedKeys.length > 0 && passedKeys.every((row) => readIds.has(JSON.stringify(row.map(toText))))
  return isInOrder ? { names, values: lastKey } : { names: [], values: [] }
}

function toText(value: MysqlValue | undefined): string {
  return Buffer.isBuffer(value) ? value.toString('hex') : String(value)
}

/** Returns the condition for the keys after `values`. MySQL uses no index for a comparison of rows. */
function toAfter(key: readonly MysqlColumn[], values: readonly string[], parameters: MysqlValue[]): string {
  const alternatives = values.map((_, last) =>
    key
      .slice(0, last + 1)
      .map(
        (column, index) =>
          `${quoteMysqlName(column.name)} ${index === last ? '>' : '='} ${bind(column, values[index] ?? '', parameters)}`,
      )
      .join(' AND '),
  )
  return alternatives.join(' OR ')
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
