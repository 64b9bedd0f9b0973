/** Reads the binary log as a replica, and no faster than its events are taken. */
import { ChangeNotifier, describeError, MIB } from '../../../../../base/index.ts'
import { ConnectError } from '../../../../../data/serde/index.ts'
import { RetriableError } from '../../../errors.ts'
import type { PluginContext } from '../../../plugin.ts'
import { connectToMysql, type MysqlAddress } from '../mysql-client.ts'

const MAX_QUEUED_BYTES = MIB
/** Without events, an empty list comes after this time, so that heartbeats can be sent. */
const IDLE_MS = 500
const SERVER_HEARTBEAT_NANOS = 5_000_000_000
const MAX_SILENCE_MS = 60_000
const BINLOG_DUMP = 0x12

/** Says that this replica understands checksums and MariaDB's GTIDs, and asks for heartbeats, in old and new words. */
const REPLICA_SETTINGS = `SET @master_binlog_checksum = 'NONE', @source_binlog_checksum = 'NONE', @mariadb_slave_capability = 4,
  @master_heartbeat_period = ${SERVER_HEARTBEAT_NANOS}, @source_heartbeat_period = ${SERVER_HEARTBEAT_NANOS}`

/** A place in the binary log. */
export interface BinlogPosition {
  readonly file: string
  readonly pos: number
}

/** Yields the bytes of events until the task stops. While the caller `isBusy`, it does not wait. @throws ConnectError or RetriableError. */
export async function* readBinlog(
  address: MysqlAddress,
  { file, pos, serverId }: BinlogPosition & { readonly serverId: number },
  context: Pick<PluginContext, 'clock' | 'signal'> & { readonly isBusy?: () => boolean },
): AsyncGenerator<Buffer[]> {
  const { clock, signal } = context
  const session = await connectToMysql(address, context)
  const notifier = new ChangeNotifier()
  const queue: Buffer[] = []
  let queuedBytes = 0
  let failure: unknown = null
  try {
    await session.query(REPLICA_SETTINGS)
    const request = Buffer.concat([Buffer.of(BINLOG_DUMP), Buffer.alloc(10), Buffer.from(file)])
    request.writeUInt32LE(pos, 1)
    request.writeUInt32LE(serverId, 7)
    const flow = session.subscribe(request, {
      onPacket: (bytes) => {
        queue.push(bytes)
        queuedBytes += bytes.length
        if (queuedBytes > MAX_QUEUED_BYTES) flow.pause()
        notifier.notify()
      },
      onError: (error) => {
        failure ??= explain(error, serverId)
        notifier.notify()
      },
    })
    for (let silentMs = 0; !signal.aborted;) {
      // Bytes count, not events, because one large event can take long to arrive.
      const receivedBytes = flow.receivedBytes()
      if (queue.length === 0 && failure !== null) throw failure
      const waitMs = context.isBusy?.() ? 0 : IDLE_MS
      if (queue.length === 0 && waitMs > 0) await notifier.wait(clock, waitMs, signal)
      silentMs = queue.length === 0 && flow.receivedBytes() === receivedBytes ? silentMs + waitMs : 0
      if (silentMs > MAX_SILENCE_MS)
        throw new RetriableError(`MySQL at ${address.host}:${address.port} no longer answers.`)
      const packets = queue.splice(0)
      queuedBytes = 0
      flow.resume()
      yield packets
    }
  } finally {
    await session.close()
  }
}

function explain(cause: unknown, serverId: number): unknown {
  if (!/same server_(uu)?id/.test(describeError(cause))) return cause
  return new ConnectError(
    `Another connector or replica reads the log with the server id ${serverId}, so this one needs another database.server.id.`,
  )
}
