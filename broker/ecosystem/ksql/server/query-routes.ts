/** The routes of ksqlDB's REST API that stream rows. */
import { z } from 'zod'
import {
  HttpError,
  type HttpReply,
  type HttpRequest,
  type HttpRoute,
  jsonReply,
} from '../../../system/index.ts'
import { createJsonWriter } from '../formats/json-writer.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType } from '../types/sql-type.ts'
import { openInserts } from './insert-rows.ts'
import { KsqlRequest } from './ksql-routes.ts'
import type { KsqlServer } from './ksql-server.ts'
import { openRows } from './open-rows.ts'
import { lateErrorBody, readBody, toHttpError } from './rest-body.ts'
import type { ResultRow, RowSource } from './row-source.ts'
import { createSession, readScript, type Session } from './script.ts'

const DELIMITED = 'application/vnd.ksqlapi.delimited.v1'
const V1 = 'application/vnd.ksql.v1+json'

const Settings = z.record(z.string(), z.unknown()).nullish()
const StreamRequest = z.object({ sql: z.string(), properties: Settings, sessionVariables: Settings })

/** Returns the routes. */
export function queryRoutes(server: KsqlServer): HttpRoute[] {
  const post = (path: string, handle: HttpRoute['handle']): HttpRoute => ({ method: 'POST', path, handle })
  return [
    post('/query', async (request) => {
      const { ksql, streamsProperties, sessionVariables } = await readBody(request, KsqlRequest)
      const source = await open(server, request, {
        sql: ksql,
        ...createSession(streamsProperties, sessionVariables),
      })
      return toReply(
        toQueryItems(source),
        request.headers.accept?.includes(DELIMITED) ? DELIMITED : 'application/json',
      )
    }),
    post('/query-stream', async (request) => {
      const { sql, properties, sessionVariables } = await readBody(request, StreamRequest)
      const source = await open(server, request, { sql, ...createSession(properties, sessionVariables) })
      const type = chooseType(request)
      return toReply(type === V1 ? toQueryItems(source) : toStreamItems(source), type)
    }),
    post('/close-query', async (request) => {
      const { queryId } = await readBody(request, z.object({ queryId: z.string() }))
      const query = server.transientQueries.get(queryId)
      if (query === undefined) throw new HttpError(400, `There is no running query ${queryId}.`)
      query.stop()
      return jsonReply({})
    }),
    post('/inserts-stream', async (request) =>
      toReply(await openInserts(server, request.lines()), chooseType(request)),
    ),
  ]
}

function chooseType({ headers: { accept = '' } }: HttpRequest): string {
  return [DELIMITED, V1, 'application/json'].find((type) => accept.includes(type)) ?? DELIMITED
}

async function open(
  server: KsqlServer,
  { signal }: HttpRequest,
  { sql, ...session }: Session & { readonly sql: string },
): Promise<RowSource> {
  try {
    const [step, extra] = [...readScript(sql, session)].filter(
      ({ statement: { kind } }) => kind !== 'setProperty' && kind !== 'defineVariable',
    )
    const source = step === undefined || extra !== undefined ? null : await openRows(server, step, signal)
    if (source === null)
      throw new KsqlError('This route takes one SELECT or PRINT. Send other statements to /ksql.')
    return source
  } catch (error) {
    throw toHttpError(error, { statementText: sql, entities: [] })
  }
}

/** Sends batches of JSON values as lines, or as one array. In an array, an empty batch keeps the connection alive. */
function toReply(batches: AsyncIterable<readonly string[]>, type: string): HttpReply {
  async function* body() {
    let separator = '['
    for await (const items of batches) {
      if (type === DELIMITED) yield items.map((item) => `${item}\n`).join('')
      else if (items.length === 0) yield '\n'
      else {
        yield separator + items.join(',\n')
        separator = ',\n'
      }
    }
    if (type !== DELIMITED) yield separator === '[' ? '[]\n' : ']\n'
  }
  return { headers: { 'content-type': type }, body: body(), hasFramePerLine: type === DELIMITED }
}

function createRowWriter({ columns }: RowSource): (row: ResultRow) => string {
  const writers = columns.map(({ type }) => createJsonWriter(type, 'text'))
  return ({ values }) => `[${writers.map((write, index) => write(values[index] ?? null)).join(',')}]`
}

async function* toQueryItems(source: RowSource): AsyncGenerator<readonly string[]> {
  const { id: queryId, kind, columns, limit } = source
  const schema = columns
    .map(
      ({ name, type, isKey }) =>
        `\`${name}\` ${formatType(type)}${isKey && kind === 'pull-table' ? ' KEY' : ''}`,
    )
    .join(', ')
  yield [JSON.stringify({ header: { queryId, schema } })]
  const write = createRowWriter(source)
  let rowCount = 0
  try {
    for await (const rows of source.batches) {
      rowCount += rows.length
      yield rows.map(
        (row) => `{"row":{"columns":${write(row)}${row.info?.isTombstone ? ',"tombstone":true' : ''}}}`,
      )
    }
    if (kind !== 'pull-table')
      yield [JSON.stringify({ finalMessage: rowCount === limit ? 'Limit Reached' : 'Query Completed' })]
  } catch (error) {
    yield [JSON.stringify({ errorMessage: lateErrorBody(error) })]
  }
}

async function* toStreamItems(source: RowSource): AsyncGenerator<readonly string[]> {
  const { id, kind, columns } = source
  const columnTypes = columns.map(({ type }) => formatType(type))
  yield [
    JSON.stringify({
      queryId: kind === 'pull-table' ? null : id,
      columnNames: columns.map(({ name }) => name),
      columnTypes,
    }),
  ]
  const write = createRowWriter(source)
  try {
    for await (const rows of source.batches) yield rows.map(write)
  } catch (error) {
    yield [JSON.stringify(lateErrorBody(error))]
  }
}
