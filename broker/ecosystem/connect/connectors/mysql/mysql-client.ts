/** Connects to MySQL or MariaDB, with options that keep numbers, times and JSON as the server sends them. */

import type { Socket } from 'node:net'
import type { Connection, ConnectionOptions, FieldPacket, QueryOptions } from 'mysql2'
import { z } from 'zod'
import { describeError, fieldsOf } from '../../../../base/index.ts'
import { ConnectError, DataError } from '../../../../data/serde/index.ts'
import { describeCause, RetriableError } from '../../errors.ts'
import type { PostgresAddress } from '../postgres/postgres-client.ts'
import { type SessionContext, watchAnswer } from '../watch-answer.ts'

const CONNECT_TIMEOUT_MS = 10_000
/** The server limits the prepared statements of all its connections together. */
const MAX_PREPARED_STATEMENTS = 64
const MAX_QUEUED_ROWS = 16
const MAX_BATCH_BYTES = 4_000_000

/** A full disk, too many connections, a shutdown, a lock timeout, a deadlock, a killed query, a changed table, and a killed or idle connection. */
const TEMPORARY_ERRORS = [1021, 1040, 1053, 1114, 1205, 1213, 1317, 1412, 1927, 4031]
/** A truncated value, no default, an incorrect value, and a broken check. They have no SQL state of class 22 or 23. */
const DATA_ERRORS = [1265, 1364, 1366, 3819]

/** Where and how to connect. */
export type MysqlAddress = PostgresAddress & {
  /** Whether a login without TLS may trust the RSA key that the server sends. */
  readonly allowPublicKeyRetrieval?: boolean
}

/** The driver has no public way to send a command that it does not know. */
interface DriverConnection extends Connection {
  readonly stream: Socket
  sequenceId: number
  addCommand(command: { execute(packet: DriverPacket | undefined): boolean }): void
}

interface DriverPacket {
  isError(): boolean
  isEOF(): boolean
  asError(encoding: string): Error
  readBuffer(): Buffer
}

/** A value of a result. */
export type MysqlValue = string | number | Buffer | null

/** An open connection. Its methods throw the errors of `toMysqlError`. */
export interface MysqlSession {
  /** With parameters, the statement is prepared, so that no value becomes part of its text. */
  query(sql: string, parameters?: readonly MysqlValue[]): Promise<MysqlValue[][]>
  /** Like `query`, and returns the number of rows that the statement has matched. */
  run(sql: string, parameters?: readonly MysqlValue[]): Promise<number>
  /** Reads a result of any size. It has at least one batch. */
  read(
    sql: string,
    parameters: readonly MysqlValue[],
    batchSize: number,
  ): AsyncIterable<{ readonly fields: readonly FieldPacket[]; readonly rows: MysqlValue[][] }>
  /** Sends a command whose answer never ends. The packets are copies, without their status byte. */
  subscribe(
    request: Buffer,
    listener: { readonly onPacket: (bytes: Buffer) => void; readonly onError: (error: unknown) => void },
  ): { pause(): void; resume(): void; receivedBytes(): number }
  close(): Promise<void>
}

/** Opens a session in UTC. */
export async function connectToMysql(address: MysqlAddress, context: SessionContext): Promise<MysqlSession> {
  const { default: mysql } = await import('mysql2')
  context.signal.throwIfAborted()
  // The version of the driver is pinned, and each test of change capture uses these members.
  const connection = mysql.createConnection(toDriverOptions(address)) as DriverConnection
  const session = new DriverSession(connection, address, context)
  try {
    await session.query(`SET time_zone = '+00:00'`)
  } catch (error) {
    await session.close()
    if (['prefer', 'allow'].includes(address.sslMode) && /does not support secure/.test(describeError(error)))
      return connectToMysql({ ...address, sslMode: 'disable' }, context)
    throw error
  }
  return session
}

class DriverSession implements MysqlSession {
  readonly #connection: DriverConnection
  readonly #address: MysqlAddress
  readonly #context: SessionContext
  /** A destroyed connection does not call back, so its waiters are told here. */
  readonly #waiters = new Set<(error: unknown) => void>()
  #lostError: unknown = null

  constructor(connection: DriverConnection, address: MysqlAddress, context: SessionContext) {
    this.#connection = connection
    this.#address = address
    this.#context = context
    connection.on('error', (error) => this.#lose(error))
    context.signal.addEventListener('abort', this.#drop)
  }

  async query(sql: string, parameters: readonly MysqlValue[] = []): Promise<MysqlValue[][]> {
    const rows = await this.#execute(sql, parameters)
    return Array.isArray(rows) ? rows : []
  }

  async run(sql: string, parameters: readonly MysqlValue[] = []): Promise<number> {
    return Number(fieldsOf(await this.#execute(sql, parameters))['affectedRows'])
  }

  #execute(sql: string, parameters: readonly MysqlValue[]): Promise<unknown> {
    return this.#request((finish) =>
      parameters.length === 0
        ? this.#connection.query(sql, finish)
        : this.#connection.execute(sql, [...parameters], finish),
    )
  }

  async *read(sql: string, parameters: readonly MysqlValue[], batchSize: number) {
    if (this.#lostError !== null) throw toMysqlError(this.#lostError, this.#address)
    const options: QueryOptions = {
      sql,
      typeCast: (field, next) =>
        field.type === 'GEOMETRY' || field.type === 'VECTOR' ? field.buffer() : next(),
    }
    // Always prepared, because the text protocol rounds a float to six digits.
    const command = this.#connection.execute(options, [...parameters])
    let fields: readonly FieldPacket[] = []
    command.on('fields', (packets: FieldPacket[] | undefined) => (fields = packets ?? fields))
    const stream = command.stream({ highWaterMark: MAX_QUEUED_ROWS })
    const iterator = stream[Symbol.asyncIterator]()
    let isLast = false
    const fill = async (rows: MysqlValue[][]) => {
      const endBytes = this.#connection.stream.bytesRead + MAX_BATCH_BYTES
      while (!isLast && rows.length < batchSize && this.#connection.stream.bytesRead < endBytes) {
        const { done, value } = await iterator.next()
        if (done === true) isLast = true
        else rows.push(value)
      }
    }
    try {
      while (!isLast) {
        const rows: MysqlValue[][] = []
        await this.#request((finish) => fill(rows).then(finish, finish))
        yield { fields, rows }
      }
    } finally {
      stream.destroy()
    }
  }

  subscribe(request: Buffer, { onPacket, onError }: Parameters<MysqlSession['subscribe']>[1]) {
    const connection = this.#connection
    this.#waiters.add((error) => onError(toMysqlError(error, this.#address)))
    connection.addCommand({
      execute: (packet) => {
        if (packet === undefined) {
          const header = Buffer.alloc(4)
          header.writeUIntLE(request.length, 0, 3)
          connection.sequenceId = 1
          connection.stream.write(Buffer.concat([header, request]))
        } else if (packet.isError()) this.#lose(packet.asError('utf8'))
        else if (packet.isEOF()) this.#lose(new RetriableError('The server has ended the stream'))
        else onPacket(Buffer.from(packet.readBuffer().subarray(1)))
        return false
      },
    })
    const { stream } = connection
    return {
      pause: () => stream.pause(),
      resume: () => stream.resume(),
      receivedBytes: () => stream.bytesRead,
    }
  }

  async close(): Promise<void> {
    this.#drop()
  }

  #request(start: (finish: (error: unknown, result?: unknown) => void) => unknown): Promise<unknown> {
    const { host, port, queryTimeoutMs } = this.#address
    const answer = new Promise((resolve, reject) => {
      const finish = (error: unknown, result?: unknown) => {
        this.#waiters.delete(finish)
        if (error) reject(toMysqlError(error, this.#address))
        else resolve(result)
      }
      this.#waiters.add(finish)
      if (this.#lostError === null) start(finish)
      else finish(this.#lostError)
    })
    return watchAnswer(answer, this.#context, {
      name: `MySQL at ${host}:${port}`,
      timeoutMs: queryTimeoutMs,
      drop: this.#drop,
    })
  }

  #lose(error: unknown): void {
    this.#lostError ??= error
    for (const waiter of this.#waiters) waiter(this.#lostError)
  }

  readonly #drop = () => {
    this.#context.signal.removeEventListener('abort', this.#drop)
    this.#connection.destroy()
    this.#connection.stream.destroy() // the driver would wait for the server
    this.#lose(new RetriableError('The connection is closed'))
  }
}

const DriverError = z.object({
  errno: z.number().catch(0),
  code: z.string().catch(''),
  sqlState: z.string().catch(''),
})

/** Wraps an error of the driver: DataError for a refused value, and RetriableError if the cause can end by itself. */
function toMysqlError(cause: unknown, { host, port }: MysqlAddress): ConnectError {
  const { errno, code, sqlState } = DriverError.parse(fieldsOf(cause))
  const hint = /^(ENOTFOUND|EAI_AGAIN)$/.test(code)
    ? ' If this is the name of a container, try localhost.'
    : ''
  const reason = (errno >= 1_000 ? describeCause : describeError)(cause) || code
  const message = `MySQL at ${host}:${port}: ${reason.replace(/\.?$/, '.')}${hint}`
  if (/^2[23]/.test(sqlState) || DATA_ERRORS.includes(errno)) return new DataError(message, { cause })
  const isTemporary =
    errno >= 1_000 ? TEMPORARY_ERRORS.includes(errno) : !/CERT|TLS|SSL|AUTH|PUBLIC_KEY/.test(code)
  return isTemporary ? new RetriableError(message, { cause }) : new ConnectError(message, { cause })
}

/** Quotes a name, so that it stays an identifier whatever it contains. */
export function quoteMysqlName(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``
}

function toDriverOptions({
  sslMode,
  certificates,
  database,
  queryTimeoutMs: _queryTimeoutMs,
  ...address
}: MysqlAddress): ConnectionOptions {
  const ssl = {
    ...certificates,
    rejectUnauthorized: sslMode.startsWith('verify-'),
    verifyIdentity: sslMode === 'verify-full',
  }
  return {
    ...address,
    ...(database === '' ? {} : { database }),
    ...(sslMode === 'disable' ? {} : { ssl }),
    flags: ['-LOCAL_FILES'],
    connectTimeout: CONNECT_TIMEOUT_MS,
    maxPreparedStatements: MAX_PREPARED_STATEMENTS,
    rowsAsArray: true,
    supportBigNumbers: true,
    bigNumberStrings: true,
    dateStrings: true,
    jsonStrings: true,
  }
}
