/** Reads the existing rows of all captured tables, as they are at one position of the binary log. */

import { ChangeNotifier, delay, fieldsOf } from '../../../../base/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import type { SourceBatch } from '../../plugin.ts'
import { limitFetch } from '../debezium/capture-settings.ts'
import { snapshotMarker } from '../debezium/change-events.ts'
import { COMMIT_MARGIN_MS } from '../debezium/table-snapshots.ts'
import type { BinlogPosition } from './binlog/binlog-stream.ts'
import { warnOfHiddenColumns } from './missing-rights.ts'
import type { MysqlCapture } from './mysql-capture.ts'
import { describeMysqlTable, quotePath, type TablePath } from './mysql-catalog.ts'
import { type MysqlSession, type MysqlValue, quoteMysqlName } from './mysql-client.ts'
import { toSchemaChange } from './schema-changes.ts'

/** The rows of one batch of a snapshot. */
export const BATCH_ROWS = 500
/** Only an exactly-once task commits later, and it stores its rows together with their offset. */
const MAX_COMMIT_WAIT_MS = 10_000
const MISSING_RIGHT_ERROR = 1227

/** Returns the last file, its size, and the lists of logged and ignored databases. */
export async function readLogStatus(session: MysqlSession): Promise<MysqlValue[]> {
  // MySQL 8.4 has only the second statement, and answers the first with a syntax error.
  const [row = []] = await session
    .query('SHOW MASTER STATUS')
    .catch((error: Error) =>
      error.message.includes('MASTER STATUS')
        ? session.query('SHOW BINARY LOG STATUS')
        : Promise.reject(error),
    )
  return row
}

/** Returns the end of the binary log. */
export async function readLogEnd(session: MysqlSession): Promise<BinlogPosition> {
  const [file, pos] = await readLogStatus(session)
  if (file === undefined) throw new ConnectError('The server has no binary log. Start it with log_bin.')
  return { file: String(file), pos: Number(pos) }
}

/**
 * Returns the position from which the stream must continue. After an interrupted snapshot, that is `firstPosition`,
 * because a row that it has delivered can have been deleted since.
 */
export async function* readSnapshot(
  capture: MysqlCapture,
  firstPosition: BinlogPosition | null,
): AsyncGenerator<SourceBatch, BinlogPosition> {
  const { session, events, partition, context, settings } = capture
  if (!context.isPreview) await delay(context.clock, settings.number('snapshot.delay.ms'), context.signal)
  const currentPosition = await beginTransaction(capture)
  const position = firstPosition ?? currentPosition
  const offset = { ...position, snapshot: 'INITIAL' }
  const place = {
    ...currentPosition,
    timeMs: Math.round(context.clock.nowMs()),
  }
  const paths: TablePath[] = []
  for (const path of await capture.listTables()) {
    // This also locks the table against a change of its columns.
    if ((await session.query(`SELECT 1 FROM ${quotePath(path)} LIMIT 1`)).length > 0) paths.push(path)
    if (context.isPreview || !settings.flag('include.schema.changes')) continue
    const [[, ddl] = []] = await session.query(`SHOW CREATE TABLE ${quotePath(path)}`)
    const change = { type: 'CREATE', database: path[0], table: path[1], ddl: String(ddl) }
    yield { records: [await toSchemaChange(capture, change, { ...place, snapshot: 'true' })] }
  }
  if (!context.isPreview && firstPosition === null && paths.length > 0) {
    // The position must be stored before the first row can reach Kafka.
    const commits = new ChangeNotifier()
    context.onCommitted(() => commits.notify())
    yield { records: [], partition, offset }
    await commits.wait(context.clock, MAX_COMMIT_WAIT_MS, context.signal)
  }
  for (const [tableIndex, path] of paths.entries()) {
    if (!context.isPreview) await warnOfHiddenColumns(capture, path)
    const description = await describeMysqlTable(session, path)
    const table = capture.defineTable(path, description)
    const names = description.columns.map(({ name }) => quoteMysqlName(name))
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
      return events.toRecords(table.events, () => ({
        op: 'r',
        before: null,
        after: table.readRow(row),
        source,
      }))
    }
    // One row is held back, because only the end of the result shows that it was the last.
    let heldRows: MysqlValue[][] = []
    for await (const batch of session.read(
      `SELECT ${names.join(', ')} FROM ${quotePath(path)}`,
      [],
      limitFetch(settings, BATCH_ROWS),
    )) {
      const rows = [...heldRows, ...batch.rows]
      heldRows = rows.splice(-1)
      yield { records: rows.flatMap((row) => toRecords(row, false)), partition, offset }
    }
    const records = heldRows.flatMap((row) => toRecords(row, true))
    yield { records, partition, offset: tableIndex === paths.length - 1 ? { ...position } : offset }
  }
  await session.query('COMMIT')
  await session.query('SET SESSION lock_wait_timeout = DEFAULT')
  yield { records: [], partition, offset: { ...position } }
  return position
}

/**
 * MariaDB names the position of a transaction. MySQL needs a short lock, so that nothing commits in between.
 * Without the lock, the stream starts earlier.
 */
async function beginTransaction({ session, context, settings }: MysqlCapture): Promise<BinlogPosition> {
  const readStatus = () => session.query(`SHOW STATUS LIKE 'binlog_snapshot_%'`)
  const needsLock = !context.isPreview && (await readStatus()).length === 0
  await session.query('SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ')
  await session.query(
    `SET SESSION lock_wait_timeout = ${Math.max(1, Math.ceil(settings.number('snapshot.lock.timeout.ms') / 1_000))}`,
  )
  if (needsLock && ['none', 'minimal_percona'].includes(settings.text('snapshot.locking.mode'))) {
    const position = await readLogEnd(session)
    await delay(context.clock, COMMIT_MARGIN_MS, context.signal)
    await session.query('START TRANSACTION WITH CONSISTENT SNAPSHOT')
    return position
  }
  if (needsLock)
    await session.query('FLUSH TABLES WITH READ LOCK').catch((cause: Error) => {
      if (fieldsOf(cause.cause)['errno'] !== MISSING_RIGHT_ERROR) throw cause
      throw new ConnectError(
        `${cause.message} With snapshot.locking.mode=none, the snapshot needs neither.`,
        { cause },
      )
    })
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
