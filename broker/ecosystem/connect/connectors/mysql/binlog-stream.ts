/** Reads the binary log as a replica, and no faster than its events are taken. */
import type { AnyBinlogEvent } from '@vlasky/zongji'
import { delay } from '../../../../base/clock.ts'
import { MIB } from '../../../../base/units.ts'
import type { BinlogPosition, MysqlCapture } from './mysql-capture.ts'
import { type MysqlAddress, toDriverOptions, toMysqlError } from './mysql-client.ts'

const MAX_QUEUED_BYTES = MIB
/** Without events, an empty list comes after this time, so that heartbeats can be sent. */
const IDLE_MS = 500

/** Ends when the task stops. @throws the errors of `toMysqlError`. */
export async function* readBinlog(
  { settings, context, session }: MysqlCapture,
  address: MysqlAddress,
  { file, pos }: BinlogPosition,
): AsyncGenerator<AnyBinlogEvent[]> {
  const { default: ZongJi } = await import('@vlasky/zongji')
  const options = toDriverOptions(session.isEncrypted ? address : { ...address, sslMode: 'disable' })
  const reader = new ZongJi({ ...options, rowsAsArray: false, timezone: 'Z' })
  const queue: AnyBinlogEvent[] = []
  const state: { bytes: number; error: unknown; wake: AbortController | null } = {
    bytes: 0,
    error: null,
    wake: null,
  }
  reader.on('binlog', (event) => {
    if (state.error !== null) return // the events after one that cannot be read must not move the offset
    queue.push(event)
    state.bytes += event.size
    if (state.bytes > MAX_QUEUED_BYTES) reader.connection?.pause()
    state.wake?.abort()
  })
  reader.on('error', (error) => {
    state.error ??= error
    state.wake?.abort()
  })
  reader.start({ serverId: settings.number('database.server.id'), filename: file, position: pos })
  try {
    while (!context.signal.aborted) {
      if (queue.length === 0) {
        if (state.error !== null) throw toMysqlError(state.error, address)
        state.wake = new AbortController()
        await delay(context.clock, IDLE_MS, state.wake.signal).catch(() => null)
        state.wake = null
      }
      const events = queue.splice(0)
      state.bytes = 0
      reader.connection?.resume()
      yield events
    }
  } finally {
    reader.stop()
  }
}
