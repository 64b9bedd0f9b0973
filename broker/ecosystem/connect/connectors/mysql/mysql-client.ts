/** Connects to MySQL or MariaDB, with options that keep numbers, times and JSON as the server sends them. */

import type { ConnectionOptions, FieldPacket, QueryOptions } from 'mysql2'
import { z } from 'zod'
import { describeError } from '../../../../base/logger.ts'
import { fieldsOf } from '../../../../base/objects.ts'
import { ConnectError, DataError } from '../../../../serde/model/data-error.ts'
import { RetriableError } from '../../errors.ts'
import type { PostgresAddress } from '../postgres/postgres-client.ts'

const CONNECT_TIMEOUT_MS = 10_000
/** The server limits the prepared statements of all its connections together. */
const MAX_PREPARED_STATEMENTS = 64

/** A full disk, too many connections, a shutdown, a lock timeout, a deadlock, and a killed connection. */
const TEMPORARY_ERRORS = [1021, 1040, 1053, 1114, 1205, 1213, 1927]
/** A truncated value, no default, and an incorrect value. They have no SQL state of class 22 or 23. */
const DATA_ERRORS = [1265, 1364, 1366]

/** Where and how to connect. */
export type MysqlAddress = PostgresAddress

/** A value of a result. */
export type MysqlValue = string | number | Buffer | null

/** An open connection. Its methods throw the errors of `toMysqlError`. */
export interface MysqlSession {
  readonly isEncrypted: boolean
  /** With parameters, the statement is prepared, so that no value becomes part of its text. */
  query(sql: string, parameters?: readonly MysqlValue[]): Promise<MysqlValue[][]>
  /** Reads a result of any size. It has at least one batch. */
  read(
    sql: string,
    parameters: readonly MysqlValue[],
    batchSize: number,
  ): AsyncIterable<{ readonly fields: readonly FieldPacket[]; readonly rows: MysqlValue[][] }>
  close(): Promise<void>
}

/** The connection closes when `signal` is aborted. */
export async function connectToMysql(address: MysqlAddress, signal: AbortSignal): Promise<MysqlSession> {
  const { default: mysql } = await import('mysql2')
  signal.throwIfAborted()
  const connection = mysql.createConnection(toDriverOptions(address))
  // A destroyed connection does not call back, so its waiters are told here.
  const waiters = new Set<(error: unknown) => void>()
  let lostError: unknown = null
  const onLost = (error: unknown) => {
    lostError ??= error
    for (const waiter of waiters) waiter(lostError)
  }
  connection.on('error', onLost)
  const drop = () => {
    signal.removeEventListener('abort', drop)
    connection.destroy()
    onLost(new Error('The connection is closed'))
  }
  signal.addEventListener('abort', drop)
  const close = async () => drop()
  const query = (sql: string, parameters: readonly MysqlValue[] = []) =>
    new Promise<MysqlValue[][]>((resolve, reject) => {
      const finish = (error: unknown, rows?: unknown) => {
        waiters.delete(finish)
        if (error) reject(toMysqlError(error, address))
        else resolve(Array.isArray(rows) ? rows : [])
      }
      if (lostError !== null) return finish(lostError)
      waiters.add(finish)
      if (parameters.length === 0) return void connection.query(sql, finish)
      return void connection.execute(sql, [...parameters], finish)
    })
  async function* read(sql: string, parameters: readonly MysqlValue[], batchSize: number) {
    const options: QueryOptions = { sql }
    const command =
      parameters.length === 0 ? connection.query(options) : connection.execute(options, [...parameters])
    let fields: readonly FieldPacket[] = []
    command.on('fields', (packets: FieldPacket[] | undefined) => (fields = packets ?? fields))
    const stream = command.stream({ highWaterMark: batchSize })
    const abort = (error: unknown) =>
      void stream.destroy(error instanceof Error ? error : new ConnectError(String(error)))
    waiters.add(abort)
    let rows: MysqlValue[][] = []
    try {
      for await (const row of stream) {
        if (rows.push(row) < batchSize) continue
        yield { fields, rows }
        rows = []
      }
    } catch (error) {
      throw toMysqlError(error, address)
    } finally {
      waiters.delete(abort)
    }
    yield { fields, rows }
  }
  try {
    await query(`SET time_zone = '+00:00'`)
  } catch (error) {
    await close()
    if (['prefer', 'allow'].includes(address.sslMode) && /does not support secure/.test(describeError(error)))
      return connectToMysql({ ...address, sslMode: 'disable' }, signal)
    throw error
  }
  return { isEncrypted: address.sslMode !== 'disable', query, read, close }
}

const DriverError = z.object({
  errno: z.number().catch(0),
  code: z.string().catch(''),
  sqlState: z.string().catch(''),
})

/** Wraps an error of the driver: DataError for a refused value, and RetriableError if the cause can end by itself. */
export function toMysqlError(cause: unknown, { host, port }: MysqlAddress): ConnectError {
  const { errno, code, sqlState } = DriverError.parse(fieldsOf(cause))
  const hint = /^(ENOTFOUND|EAI_AGAIN)$/.test(code)
    ? ' If this is the name of a container, try localhost.'
    : ''
  const message = `MySQL at ${host}:${port}: ${(describeError(cause) || code).replace(/\.?$/, '.')}${hint}`
  if (/^2[23]/.test(sqlState) || DATA_ERRORS.includes(errno)) return new DataError(message, { cause })
  const isTemporary = errno >= 1_000 ? TEMPORARY_ERRORS.includes(errno) : !/CERT|TLS|SSL|AUTH/.test(code)
  return isTemporary ? new RetriableError(message, { cause }) : new ConnectError(message, { cause })
}

/** Quotes a name, so that it stays an identifier whatever it contains. */
export function quoteMysqlName(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``
}

/** Returns the options of the driver. */
export function toDriverOptions({
  sslMode,
  certificates,
  database,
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
