/** Decides where the stream starts, and reports what the binary log will not contain. */
import type { SourceBatch } from '../../plugin.ts'
import { BinlogDecoder, type EventHeader } from './binlog/binlog-events.ts'
import type { BinlogPosition } from './binlog/binlog-stream.ts'
import type { MysqlCapture } from './mysql-capture.ts'
import { readLogEnd, readLogStatus, readSnapshot } from './mysql-snapshot.ts'

const FIRST_EVENT_POS = 4

type OpenLog = (position: BinlogPosition) => AsyncIterable<Buffer[]>

/** Tells a log file from a later one with its name, by the server and the time of its first event. */
export function toLogId(file: string, { serverId, timeMs }: EventHeader): string {
  return `${file}/${serverId}/${timeMs}`
}

/** Takes the snapshot if one is due. @throws ConnectError if the log no longer has the stored position. */
export async function* findStart(
  capture: MysqlCapture,
  openLog: OpenLog,
): AsyncGenerator<SourceBatch, BinlogPosition & { rowCount: number }> {
  const { settings, context, session, events, partition } = capture
  const mode = settings.text('snapshot.mode')
  const {
    file,
    pos,
    snapshot,
    rows_done: rowCount = 0,
    log_id: logId,
  } = context.storedOffset(partition) ?? {}
  let stored = typeof file === 'string' && mode !== 'always' ? { file, pos: Number(pos) } : null
  const gap = stored && (await findGap(capture, { ...stored, logId: String(logId) }, openLog))
  if (gap !== null) {
    events.problems.reportGap(gap, snapshot !== undefined)
    stored = null
  }
  if (stored !== null && snapshot === undefined) return { ...stored, rowCount: Number(rowCount) }
  const skipsSnapshot = ['no_data', 'never', 'schema_only'].includes(mode)
  return {
    ...(skipsSnapshot ? await readLogEnd(session) : yield* readSnapshot(capture, stored)),
    rowCount: 0,
  }
}

/** Warns of the captured tables whose changes the server does not log. */
export async function warnOfUnloggedChanges(capture: MysqlCapture): Promise<void> {
  const { session, events } = capture
  const [, , logged = [], ignored = []] = (await readLogStatus(session)).map((list) =>
    list ? String(list).split(',') : [],
  )
  for (const [database] of await capture.listTables())
    if (logged.length > 0 ? !logged.includes(database) : ignored.includes(database))
      events.problems.warn(
        `The server does not log the database ${database}, because of binlog-do-db or binlog-ignore-db.`,
      )
  // Since MySQL 9.6, cascades are logged unless this variable is on.
  const [[, isNative] = []] = await session.query(`SHOW VARIABLES LIKE 'innodb_native_foreign_keys'`)
  if (isNative === 'OFF') return
  const children =
    await session.query(`SELECT DISTINCT constraint_schema, table_name FROM information_schema.referential_constraints
    WHERE delete_rule IN ('CASCADE', 'SET NULL') OR update_rule IN ('CASCADE', 'SET NULL')`)
  for (const [database, name] of children)
    if (capture.isCaptured([String(database), String(name)]))
      events.problems.warn(
        `The server does not log what a cascading foreign key changes in ${[database, name].join('.')}.`,
      )
}

async function findGap(
  { session }: MysqlCapture,
  { file, pos, logId }: BinlogPosition & { logId: string },
  openLog: OpenLog,
): Promise<string | null> {
  const [, sizeBytes] = (await session.query('SHOW BINARY LOGS')).find(([name]) => name === file) ?? []
  if (sizeBytes === undefined) return `The server has deleted the log ${file}`
  const wasReset = `The log ${file} was reset or replaced`
  if (pos > Number(sizeBytes)) return wasReset
  if (!logId.startsWith(`${file}/`)) return null // an offset of the snapshot, of a user, or of Debezium
  const decoder = new BinlogDecoder()
  for await (const packets of openLog({ file, pos: FIRST_EVENT_POS })) {
    // Only the name of the file precedes its first event.
    const first = packets
      .slice(0, 2)
      .flatMap((packet) => [...decoder.decode(packet)])
      .find(({ type }) => type === 'format')
    if (first !== undefined) return toLogId(file, first) === logId ? null : wasReset
  }
  return null
}
