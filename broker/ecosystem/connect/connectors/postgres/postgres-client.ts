/** Connects to PostgreSQL. All values arrive as text, because the driver's parsers round numbers and drop microseconds. */
import type { Client, QueryArrayResult } from 'pg'
import { describeError, fieldsOf } from '../../../../base/index.ts'
import { ConnectError } from '../../../../data/serde/index.ts'
import { describeCause, RetriableError } from '../../errors.ts'
import { type SessionContext, watchAnswer } from '../watch-answer.ts'

const CONNECT_TIMEOUT_MS = 10_000

/** The text forms that the parsers expect, whatever the defaults of the server are. */
const SESSION_SETTINGS = `SET TimeZone = 'UTC'; SET DateStyle = 'ISO'; SET IntervalStyle = 'iso_8601'; SET bytea_output = 'hex';
  SET extra_float_digits = 3; SET standard_conforming_strings = on`

/** Connection errors, deadlocks, lack of resources, a slot in use, lock and idle timeouts, and shutdowns. */
const TEMPORARY_STATES = /^(08|40|53|55006|55P03|25P03|57P0[1235])/

/** Where and how to connect. */
export interface PostgresAddress {
  readonly host: string
  readonly port: number
  readonly database: string
  readonly user: string
  readonly password: string
  /** As in libpq. */
  readonly sslMode: string
  /** How long a query may go unanswered; 0 for no limit. */
  readonly queryTimeoutMs?: number | undefined
  /** PEM texts. */
  readonly certificates?: {
    readonly ca?: string
    readonly cert?: string
    readonly key?: string
    readonly passphrase?: string
  }
}

/** A row of a result. */
export type TextRow = readonly (string | null)[]

/** An open connection. */
export interface PostgresSession {
  readonly client: Client
  /** @throws ConnectError, or RetriableError if the cause can end by itself. */
  query(text: string, values?: readonly unknown[]): Promise<TextRow[]>
  /** Like `query`, with the columns and the count of changed rows. */
  execute(text: string, values?: readonly unknown[]): Promise<QueryArrayResult<(string | null)[]>>
  close(): Promise<void>
}

/** The connection closes when `signal` is aborted. @throws ConnectError or RetriableError. */
export async function connectToPostgres(
  address: PostgresAddress,
  options: SessionContext & { readonly isReplication?: boolean },
): Promise<PostgresSession> {
  const { default: pg } = await import('pg')
  const { host, port, database, user, password, sslMode } = address
  const ssl = {
    ...address.certificates,
    rejectUnauthorized: sslMode.startsWith('verify-'),
    ...(sslMode === 'verify-ca' ? { checkServerIdentity: () => undefined } : {}),
  }
  const client = new pg.Client({
    host,
    port,
    database,
    user,
    password: () => password, // a function, so that the driver reads neither the environment nor ~/.pgpass
    ssl: sslMode === 'disable' ? false : ssl,
    application_name: 'Loupe Connect',
    connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
    keepAlive: true,
    types: { getTypeParser: () => (text: string) => text },
    ...(options.isReplication === true ? { replication: 'database' } : {}),
  })
  client.on('error', () => {}) // the running or next query fails with it
  const drop = () => void client.connection.stream.destroy()
  options.signal.addEventListener('abort', drop)
  const close = async () => {
    options.signal.removeEventListener('abort', drop)
    // The goodbye is sent, but a silent server would never confirm it.
    client.end().catch(drop)
    drop()
  }
  const server = { name: `PostgreSQL at ${host}:${port}`, timeoutMs: address.queryTimeoutMs, drop }
  try {
    options.signal.throwIfAborted()
    await client.connect()
    await watchAnswer(client.query(SESSION_SETTINGS), options, server)
  } catch (error) {
    await close()
    // Words of the PostgreSQL driver.
    if (['prefer', 'allow'].includes(sslMode) && /does not support SSL/.test(describeError(error)))
      return connectToPostgres({ ...address, sslMode: 'disable' }, options)
    throw toPostgresError(error, address)
  }
  const execute = (text: string, values: readonly unknown[] = []) => {
    const answer = client
      .query<(string | null)[]>({ text, values: [...values], rowMode: 'array' })
      .catch((error: unknown) => Promise.reject(toPostgresError(error, address)))
    return watchAnswer(answer, options, server)
  }
  return { client, execute, query: async (text, values) => (await execute(text, values)).rows, close }
}

/** Wraps an error of the driver. Its `cause` keeps the SQL state in `code`. */
export function toPostgresError(
  cause: unknown,
  { host, port }: Pick<PostgresAddress, 'host' | 'port'>,
): ConnectError {
  const { code: givenCode } = fieldsOf(cause)
  const code = typeof givenCode === 'string' ? givenCode : ''
  const hint = /^(ENOTFOUND|EAI_AGAIN)$/.test(code)
    ? ' If this is the name of a container, try localhost.'
    : ''
  const isFromServer = 'severity' in fieldsOf(cause)
  const reason = (isFromServer ? describeCause : describeError)(cause) || code
  const message = `PostgreSQL at ${host}:${port}: ${reason.replace(/\.?$/, '.')}${hint}`
  const isTemporary = isFromServer
    ? TEMPORARY_STATES.test(code)
    : !/CERT|TLS|SSL|SASL/.test(code + describeError(cause))
  return isTemporary ? new RetriableError(message, { cause }) : new ConnectError(message, { cause })
}

/** Quotes a name, so that it stays an identifier whatever it contains. */
export function quoteIdentifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`
}
