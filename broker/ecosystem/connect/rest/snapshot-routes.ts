/** Requests, lists and cancels snapshots of single tables. Java workers do not have these routes. */
import { randomUUID } from 'node:crypto'
import { formatNames, getJsonProperty } from '../../../data/index.ts'
import { HttpError, type HttpRequest, type HttpRoute, jsonReply } from '../../../system/index.ts'
import { REQUEST_PREFIX } from '../connectors/debezium/snapshot-requests.ts'
import { keepNote, readNotes } from '../runtime/kept-notes.ts'
import type { ConnectWorker } from '../runtime/worker.ts'
import { callConnector } from './plugin-routes.ts'
import { readBody } from './rest-body.ts'

const PATH = '/connectors/{name}/snapshots'
const MAX_NAMED_TABLES = 20

/** Returns the routes. Each answers with the tables that are still to be read. */
export function snapshotRoutes(worker: ConnectWorker): HttpRoute[] {
  const listPending = (name: string) =>
    readNotes(worker.parts, name).flatMap(([key]) =>
      key.startsWith(REQUEST_PREFIX) ? key.slice(REQUEST_PREFIX.length) : [],
    )
  const change = (name: string, tables: readonly string[], value: string | null) =>
    worker.change(async () => {
      for (const table of tables) {
        const note = [REQUEST_PREFIX + table, value] as const
        await keepNote(worker.parts, name, note)
        worker.running.get(name)?.note?.(note)
      }
      return jsonReply({ tables: listPending(name) }, { status: 202 })
    })
  return [
    {
      method: 'GET',
      path: PATH,
      handle: (request) => {
        const name = request.param('name')
        worker.configOf(name)
        return jsonReply({ tables: listPending(name) })
      },
    },
    {
      method: 'POST',
      path: PATH,
      handle: async (request) => {
        const list = getJsonProperty(await readBody(request), 'tables')
        const names =
          list?.kind === 'array' ? list.items.map((item) => (item.kind === 'string' ? item.value : '')) : []
        if (names.length === 0 || names.includes(''))
          throw new HttpError(400, 'The body must be like {"tables": ["public.orders"]}.')
        const captured = await listCaptured(worker, request)
        return change(
          request.param('name'),
          names.map((name) => findTable(captured, name)),
          randomUUID(),
        )
      },
    },
    {
      method: 'DELETE',
      path: PATH,
      handle: (request) => {
        const name = request.param('name')
        worker.configOf(name)
        return change(name, listPending(name), null)
      },
    },
  ]
}

async function listCaptured(worker: ConnectWorker, request: HttpRequest): Promise<readonly string[]> {
  const name = request.param('name')
  const config = worker.configOf(name)
  if (worker.java.catalog.isNeededBy(config))
    throw new HttpError(400, `${name} runs in Java. For Debezium, send it the signal execute-snapshot.`)
  if (config['snapshot.mode']?.trim().toLowerCase() === 'initial_only')
    throw new HttpError(
      400,
      `${name} has snapshot.mode=initial_only, so it reads nothing after its first snapshot.`,
    )
  const tables = await callConnector(worker, { request, config }, (connector, ...args) =>
    connector.type === 'source' ? connector.listTables?.(...args) : undefined,
  )
  if (tables === undefined)
    throw new HttpError(400, `${name} does not capture the changes of a database, so it takes no snapshots.`)
  return tables
}

/** The name of the schema can be left out if that leaves one table. */
function findTable(captured: readonly string[], name: string): string {
  const matches = captured.includes(name)
    ? [name]
    : captured.filter((id) => `.${id}`.toLowerCase().endsWith(`.${name.toLowerCase()}`))
  const [match] = matches
  if (match !== undefined && matches.length === 1) return match
  const list = (ids: readonly string[]) => formatNames(ids, { maxCount: MAX_NAMED_TABLES })
  throw new HttpError(
    400,
    match === undefined
      ? `The connector captures no table ${name}. It captures: ${list(captured) || 'none'}.`
      : `${name} can mean ${list(matches)}. Use the full name.`,
  )
}
