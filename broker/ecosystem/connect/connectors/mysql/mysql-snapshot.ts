/** Reads the existing rows of all captured tables, as they are at one position of the binary log. */
import { ConnectError } from '../../../../serde/model/data-error.ts'
import type { SourceBatch } from '../../plugin.ts'
import { snapshotMarker } from '../debezium/change-events.ts'
import type { BinlogPosition, MysqlCapture, TablePath } from './mysql-capture.ts'
import { type MysqlSession, type MysqlValue, quoteMysqlName } from './mysql-client.ts'

const BATCH_ROWS = 500

/** Returns the end of the binary log. */
export async function readLogEnd(session: MysqlSession): Promise<BinlogPosition> {
  // MySQL 8.4 has only the second statement.
  const [[file, pos] = []] = await session
    .query('SHOW MASTER STATUS')
    .catch((error: unknown) => session.query('SHOW BINARY LOG STATUS').catch(() => Promise.reject(error)))
  if (file === undefined) throw new ConnectError('The server has no binary log. Start it with log_bin.')
  return { file: String(file), pos: Number(pos) }
}

/** Returns the position from which the stream must continue. */
export async function* readSnapshot(capture: MysqlCapture): AsyncGenerator<SourceBatch, BinlogPosition> {
  const { session, events, partition, context } = capture
  const position = await beginTransaction(capture)
  const place = { ...position, timeMs: Math.round(context.clock.nowMs()), serverId: 0, gtid: null, row: 0 }
  const paths: TablePath[] = []
  for (const [database, name] of await session.query(
    `SELECT table_schema, table_name FROM information_schema.tables WHERE table_type = 'BASE TABLE' ORDER BY 1, 2`,
  )) {
    const path = [String(database), String(name)] as const
    // This also locks the table against a change of its columns.
    if (
      capture.isCaptured(path) &&
      (await session.query(`SELECT 1 FROM ${quotePath(path)} LIMIT 1`)).length > 0
    )
      paths.push(path)
  }
  for (const [tableIndex, path] of paths.entries()) {
    const { columns, keyNames } = await capture.describe(path)
    const table = capture.defineTable(path, columns, keyNames)
    // The server would print a float with six digits.
    const names = columns.map(
      ({ name, type }) => `${quoteMysqlName(name)}${type.startsWith('float') ? ' * 1e0' : ''}`,
    )
    let isFirstOfTable = true
    const toRecords = (row: readonly MysqlValue[], isLastOfTable: boolean) => {
      const isFirst = isFirstOfTable && tableIndex === 0
      const snapshot = snapshotMarker({
        isFirstOfTable,
        isLastOfTable,
        isFirst,
        isLast: isLastOfTable && tableIndex === paths.length - 1,
      })
      isFirstOfTable = false
      const source = capture.toSource(path, { ...place, snapshot })
      return events.toRecords(table.events, { op: 'r', before: null, after: table.readRow(row), source })
    }
    const offset = { ...position, snapshot: 'INITIAL' }
    // One row is held back, because only the end of the result shows that it was the last.
    let heldRows: MysqlValue[][] = []
    for await (const batch of session.read(
      `SELECT ${names.join(', ')} FROM ${quotePath(path)}`,
      [],
      BATCH_ROWS,
    )) {
      const rows = [...heldRows, ...batch.rows]
      heldRows = rows.splice(-1)
      yield { records: rows.flatMap((row) => toRecords(row, false)), partition, offset }
    }
    const records = heldRows.flatMap((row) => toRecords(row, true))
    yield { records, partition, offset: tableIndex === paths.length - 1 ? { ...position } : offset }
  }
  await session.query('COMMIT')
  yield { records: [], partition, offset: { ...position } }
  return position
}

/** MariaDB names the position of a transaction. MySQL needs a short lock, so that nothing commits in between. */
async function beginTransaction({ session, context }: MysqlCapture): Promise<BinlogPosition> {
  const readStatus = () => session.query(`SHOW STATUS LIKE 'binlog_snapshot_%'`)
  const needsLock = !context.isPreview && (await readStatus()).length === 0
  await session.query('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ')
  if (needsLock) await session.query('FLUSH TABLES WITH READ LOCK')
  await session.query('START TRANSACTION WITH CONSISTENT SNAPSHOT')
  if (needsLock) {
    const position = await readLogEnd(session)
    await session.query('UNLOCK TABLES')
    return position
  }
  const status = new Map((await readStatus()).map(([name, value]) => [String(name).toLowerCase(), value]))
  return {
    file: String(status.get('binlog_snapshot_file') ?? ''),
    pos: Number(status.get('binlog_snapshot_position') ?? 0),
  }
}

function quotePath(path: TablePath): string {
  return path.map(quoteMysqlName).join('.')
}
