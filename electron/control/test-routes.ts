/** The routes of the control port that wait, read, write and reset. */
import { fieldsOf } from '#broker/base'
import { getJsonProperty, parseJsonNode } from '#broker/data'
import { KafkaError } from '#broker/protocol'
import { HttpError, type HttpRoute, jsonReply } from '#broker/system'
import type { TestActions } from './test-actions.ts'

/** A timeout is not 408, which clients repeat by themselves. */
const STATUSES: Readonly<Record<string, number>> = { 'invalid-input': 400, 'not-found': 404, timeout: 504 }

export function createTestRoutes(load: () => Promise<TestActions>): HttpRoute[] {
  const route = (
    method: HttpRoute['method'],
    path: string,
    name: Exclude<keyof TestActions, 'close'>,
  ): HttpRoute => ({
    method,
    path,
    query: method === 'GET' ? [name === 'findings' ? 'all' : 'filter'] : [],
    handle: async (request) => {
      const input = {
        ...(method === 'GET' ? Object.fromEntries(request.query) : parseBody((await request.text()) || '{}')),
        ...(path.includes('{topic}') && { topic: request.param('topic') }),
        ...((path.startsWith('/wait/') || name === 'audit') && { signal: request.signal }),
      }
      const result = await (await load())[name](input).catch(async (error: unknown) => {
        const { AppError } = await import('#contract/errors') // its schemas would slow every start
        if (error instanceof AppError || error instanceof KafkaError)
          throw new HttpError(STATUSES[error.code] ?? 409, error.message)
        throw request.signal.aborted ? new HttpError(409, 'The request was cancelled.') : error
      })
      if (typeof result === 'string') return jsonReply({ command: result })
      return jsonReply(result ?? {})
    },
  })
  return [
    route('POST', '/wait/assigned', 'waitUntilAssigned'),
    route('POST', '/wait/caught-up', 'waitUntilCaughtUp'),
    route('POST', '/wait/records', 'waitForRecords'),
    route('POST', '/audit', 'audit'),
    route('POST', '/topics', 'createTopic'),
    route('GET', '/topics/{topic}/records', 'records'),
    route('POST', '/topics/{topic}/records', 'produce'),
    route('POST', '/topics/{topic}/compact', 'compact'),
    route('POST', '/topics/{topic}/retention', 'applyRetention'),
    route('GET', '/findings', 'findings'),
    route('GET', '/explanation', 'explain'),
    route('POST', '/reset', 'reset'),
    route('POST', '/baseline', 'saveBaseline'),
    route('POST', '/keep', 'keepData'),
  ]
}

/** A key or value that is written as JSON keeps its text, because `JSON.parse` rounds large numbers. */
function parseBody(text: string): object {
  try {
    const body = fieldsOf(JSON.parse(text))
    const list = getJsonProperty(parseJsonNode(text), 'records')
    if (list?.kind !== 'array') return body
    const records = list.items.map((item) =>
      Object.fromEntries(
        (item.kind === 'object' ? item.entries : []).map(({ key, value }) => {
          const source = text.slice(value.start, value.end)
          const isJson =
            (key === 'key' || key === 'value') && value.kind !== 'string' && value.kind !== 'null'
          return [key, isJson ? source : JSON.parse(source)]
        }),
      ),
    )
    return { ...body, records }
  } catch {
    throw new HttpError(400, 'The request body is not valid JSON.')
  }
}
