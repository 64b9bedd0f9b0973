/** The routes of the control port that see and break applications. Bodies and answers are plain JSON. */

import { fieldsOf } from '#broker/base'
import {
  type ApplicationLab,
  FaultError,
  parseAssignment,
  parseFaultAction,
  parseFaultRule,
  parseSurvivalOptions,
} from '#broker/model'
import { HttpError, type HttpRequest, type HttpRoute, jsonReply } from '#broker/system'

const STATUSES = { 'invalid-input': 400, 'not-found': 404, 'cluster-error': 409 }

export function createClientRoutes({ clients, faults }: ApplicationLab): HttpRoute[] {
  const listRules = async () => ({ faults: await faults.list() })
  const periodOf = ({ query }: HttpRequest) => ({
    periodMs: query.has('periodMs') ? Number(query.get('periodMs')) : undefined,
  })
  const findRule = async (request: HttpRequest) => {
    const rule = (await faults.list()).find(({ id }) => String(id) === request.param('id'))
    if (rule === undefined) throw new HttpError(404, `The fault rule ${request.param('id')} does not exist.`)
    return rule
  }
  return [
    route('GET', '/clients?periodMs', (request) => clients.list(periodOf(request))),
    route('DELETE', '/clients', () => clients.forget().then(() => clients.list())),
    route('GET', '/clients/{name}?periodMs', (request) =>
      clients.describe(request.param('name'), periodOf(request)),
    ),
    route('GET', '/clients/{name}/requests?id', (request) =>
      clients.requests({ client: request.param('name'), id: request.query.get('id') ?? undefined }),
    ),
    route('POST', '/clients/{name}/survive', async (request) =>
      clients.survive(request.param('name'), parseSurvivalOptions(await request.json()), request.signal),
    ),
    route('GET', '/clients/{name}/runs', async (request) => ({
      runs: clients.runs(request.param('name')),
    })),
    route('POST', '/clients/{name}/crashed', () => clients.confirmCrash().then(() => ({}))),
    route('POST', '/assignments', async (request) =>
      clients.assign(parseAssignment(await request.json())).then(() => clients.list()),
    ),
    route('GET', '/faults', listRules),
    route('POST', '/faults', async (request) => {
      const body = await request.json()
      return 'action' in fieldsOf(body)
        ? { done: await faults.cause(parseFaultAction(body)) }
        : faults.add(parseFaultRule(body))
    }),
    route('DELETE', '/faults', () => faults.remove().then(listRules)),
    route('GET', '/faults/{id}', findRule),
    route('DELETE', '/faults/{id}', async (request) =>
      faults.remove((await findRule(request)).id).then(listRules),
    ),
  ]
}

/** `target` is a path, followed by the name of its query parameter if it has one. */
function route(
  method: HttpRoute['method'],
  target: string,
  answer: (request: HttpRequest) => Promise<object>,
): HttpRoute {
  const [path = '', ...query] = target.split('?')
  return {
    method,
    path,
    query,
    handle: async (request) => {
      try {
        return jsonReply(await answer(request))
      } catch (error) {
        throw error instanceof FaultError ? new HttpError(STATUSES[error.code], error.message) : error
      }
    },
  }
}
