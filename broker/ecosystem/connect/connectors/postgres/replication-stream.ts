/** Receives a logical replication stream, and tells PostgreSQL only what Kafka has stored. */
import { ChangeNotifier, type Clock, MIB } from '../../../../base/index.ts'
import { type Int64, writeInt64 } from '../../../../protocol/index.ts'
import { RetriableError } from '../../errors.ts'
import { POSTGRES_EPOCH_MICROS } from './pgoutput.ts'
import { type PostgresSession, quoteIdentifier, toPostgresError } from './postgres-client.ts'
import { formatLsn } from './postgres-text.ts'

/** Above this size of unread messages, the socket is paused. */
const MAX_QUEUED_BYTES = 2 * MIB
/** The server ends a connection that is silent for `wal_sender_timeout`, by default a minute. */
const STATUS_INTERVAL_MS = 5_000
/** Each status asks for an answer, so a server that is silent this long is gone. */
const MAX_SILENT_STATUSES = 24
const MAX_WAIT_MS = 1_000
const KEEPALIVE = 0x6b

/** A started stream. */
export class ReplicationStream {
  readonly #session: PostgresSession
  readonly #clock: Clock
  readonly #notifier = new ChangeNotifier()
  readonly #stopTimer: () => void
  #messages: Buffer[] = []
  #queuedBytes = 0
  #confirmedLsn: Int64
  #silentStatusCount = 0
  #failure: unknown = null
  #onSilence: ((error: unknown) => void) | null = null

  constructor(
    session: PostgresSession,
    clock: Clock,
    start: { readonly slot: string; readonly publication: string; readonly lsn: Int64 },
  ) {
    this.#session = session
    this.#clock = clock
    this.#confirmedLsn = start.lsn
    session.client.connection.on('copyData', ({ chunk }: { chunk: Buffer }) => this.#receive(chunk))
    const names = quoteIdentifier(start.publication).replaceAll("'", "''")
    session.client
      .query(
        `START_REPLICATION SLOT ${quoteIdentifier(start.slot)} LOGICAL ${formatLsn(start.lsn)} (proto_version '1', publication_names '${names}')`,
      )
      .then(
        () => new RetriableError('PostgreSQL has ended the replication stream.'),
        (error: unknown) => toPostgresError(error, session.client),
      )
      .then(
        (failure) => this.#fail(failure),
        () => {},
      )
    this.#stopTimer = clock.every(STATUS_INTERVAL_MS, () => {
      this.#silentStatusCount = this.#queuedBytes > MAX_QUEUED_BYTES ? 0 : this.#silentStatusCount + 1
      if (this.#silentStatusCount > MAX_SILENT_STATUSES) {
        this.#fail(new RetriableError('PostgreSQL no longer answers.'))
        this.#onSilence?.(this.#failure)
      }
      this.#sendStatus(true)
    })
  }

  /** Returns the messages that have arrived, or none after a second, or at once if the caller `isBusy`. */
  async next(signal: AbortSignal, isBusy: boolean): Promise<Buffer[]> {
    if (this.#messages.length === 0 && this.#failure === null && !isBusy)
      await this.#notifier.wait(this.#clock, MAX_WAIT_MS, signal)
    const messages = this.#messages
    if (messages.length === 0 && this.#failure !== null) throw this.#failure
    this.#messages = []
    this.#queuedBytes = 0
    this.#session.client.connection.stream.resume()
    return messages
  }

  /** Waits for a query of another connection, unless the server goes silent first. */
  whileAlive<Result>(query: Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#onSilence = reject
      query.then(resolve, reject)
    })
  }

  /** Allows PostgreSQL to delete the WAL before `lsn`. */
  confirm(lsn: Int64): void {
    this.#confirmedLsn = lsn
    this.#sendStatus(false)
  }

  /** Asks for a keepalive, which says how far the server has read its log. */
  requestPosition(): void {
    this.#sendStatus(true)
  }

  close(): void {
    this.#stopTimer()
    this.#failure ??= new RetriableError('The replication stream is closed.')
  }

  #receive(chunk: Buffer): void {
    this.#silentStatusCount = 0
    if (chunk[0] === KEEPALIVE && chunk.at(-1) === 1) this.#sendStatus(false)
    this.#messages.push(Buffer.from(chunk)) // the driver reuses its buffer
    this.#queuedBytes += chunk.length
    if (this.#queuedBytes > MAX_QUEUED_BYTES) this.#session.client.connection.stream.pause()
    this.#notifier.notify()
  }

  #fail(failure: unknown): void {
    this.#failure ??= failure
    this.#notifier.notify()
  }

  #sendStatus(wantsReply: boolean): void {
    if (this.#failure !== null) return
    const message = Buffer.alloc(39)
    message.write('d')
    message.writeInt32BE(message.length - 1, 1)
    message.write('r', 5)
    for (const position of [6, 14, 22]) writeInt64(message, position, this.#confirmedLsn)
    writeInt64(message, 30, Math.round(this.#clock.nowMs()) * 1_000 - POSTGRES_EPOCH_MICROS)
    message[38] = Number(wantsReply)
    this.#session.client.connection.stream.write(message)
  }
}
