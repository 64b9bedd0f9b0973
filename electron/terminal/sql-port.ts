/**
 * `npm run sql` sends its queries to the running app through this loopback port, so that passwords stay in the app.
 * Requests need the token that the app generated at startup. The response is one JSON line per `TerminalOutput`.
 */
import { randomBytes } from 'node:crypto'
import type http from 'node:http'
import { describeError, type Logger } from '#broker/base/logger'
import { HttpError } from '#broker/http/http-error'
import type { HttpRequest } from '#broker/http/http-request'
import { openHttpServer } from '#broker/http/http-server'
import { nodeHttp } from '#broker/http/node-http'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { type RunTerminalQuery, TerminalOutput, TerminalQuery } from './terminal-query.ts'

const PATH = '/sql'
/** Timeout for the response headers. The execution of the query has a separate timeout. */
const RESPONSE_HEADERS_TIMEOUT_MS = 30_000

export async function openSqlPort(runQuery: RunTerminalQuery, logger: Logger) {
  const token = randomBytes(24).toString('base64url')
  const handle = async (request: HttpRequest) => {
    const query = TerminalQuery.safeParse(await request.json())
    if (!query.success) throw new HttpError(400, 'The query is invalid.')
    return { body: toJsonLines(runQuery(query.data, { signal: request.signal })) }
  }
  const server = await openHttpServer({
    port: 0,
    routes: [{ method: 'POST', path: PATH, handle }],
    originPolicy: 'deny-all',
    token,
    logger,
  })
  return { address: { port: server.port, token }, close: () => server.close() }
}

/** Runs a query in the running app. Closing the connection cancels the query. */
export async function* runInApp(
  query: TerminalQuery,
  { port, token, signal }: CallContext & { readonly port: number; readonly token: string },
): AsyncGenerator<TerminalOutput> {
  const headers = { authorization: `Bearer ${token}` }
  const request = nodeHttp.request({
    host: '127.0.0.1',
    port,
    path: PATH,
    method: 'POST',
    headers,
    signal,
    agent: false,
  })
  request.setTimeout(RESPONSE_HEADERS_TIMEOUT_MS, () =>
    request.destroy(new AppError('timeout', 'no response')),
  )
  try {
    const response = await new Promise<http.IncomingMessage>((resolve, reject) => {
      request.on('response', resolve).on('error', reject).end(JSON.stringify(query))
    })
    request.setTimeout(0)
    if (response.statusCode !== 200) throw new AppError('invalid-input', `HTTP status ${response.statusCode}`)
    let line = ''
    for await (const chunk of response.setEncoding('utf8')) {
      const [firstPart = '', ...remainingParts] = String(chunk).split('\n')
      line += firstPart
      for (const nextLine of remainingParts) {
        yield TerminalOutput.parse(JSON.parse(line))
        line = nextLine
      }
    }
  } catch (error) {
    if (!signal.aborted)
      yield {
        notice: `The app did not complete the query (${describeError(error)}). Run it again.`,
        exitCode: 1,
      }
  } finally {
    request.destroy()
  }
}

async function* toJsonLines(outputs: AsyncIterable<TerminalOutput>): AsyncGenerator<string> {
  yield '{}\n' // Flushes the HTTP headers, so that a long query does not cause a client timeout.
  for await (const output of outputs) yield `${JSON.stringify(output)}\n`
}
