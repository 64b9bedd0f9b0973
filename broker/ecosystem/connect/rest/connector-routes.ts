/** The routes below `/connectors`, except those for offsets. */

import { getJsonProperty } from '../../../data/index.ts'
import { HttpError, type HttpRequest, type HttpRoute, jsonReply } from '../../../system/index.ts'
import type { ConnectWorker } from '../runtime/worker.ts'
import type { Status, TargetState } from '../runtime/worker-topics.ts'
import type { Config } from '../settings.ts'
import { findConnector } from '../tasks/pipeline.ts'
import { emptyReply, readBody, readSettingValues, withoutNulls } from './rest-body.ts'

const INITIAL_STATES: Readonly<Record<string, TargetState>> = {
  RUNNING: 'STARTED',
  PAUSED: 'PAUSED',
  STOPPED: 'STOPPED',
}

/** Returns the routes. */
export function connectorRoutes(worker: ConnectWorker): HttpRoute[] {
  const { topics, appSecrets } = worker.parts
  /** A route of one connector, which must exist. */
  const route = (
    method: HttpRoute['method'],
    path: string,
    handle: (name: string, request: HttpRequest) => ReturnType<HttpRoute['handle']>,
  ): HttpRoute => ({
    method,
    path: `/connectors/{name}${path}`,
    handle: (request) => {
      const name = request.param('name')
      worker.configOf(name)
      return method === 'GET'
        ? handle(name, request)
        : worker.change(async () => worker.configOf(name) && handle(name, request))
    },
  })
  const setState = (path: string, state: TargetState, status: 202 | 204) =>
    route('PUT', path, (name) => worker.save(name, { state }).then(() => emptyReply(status)))
  const forgetTopics = async (name: string) => {
    await topics.statuses.catchUp()
    await topics.statuses.write(topics.activeTopicsOf(name).map(([, key]) => [key, null]))
  }
  return [
    {
      method: 'GET',
      path: '/connectors',
      handle: async ({ query }) => jsonReply(await listConnectors(worker, query.getAll('expand'))),
    },
    { method: 'POST', path: '/connectors', handle: (request) => createConnector(worker, request) },
    {
      method: 'PUT',
      path: '/connectors/{name}/config',
      handle: async (request) =>
        saveConnector(worker, request, {
          name: request.param('name'),
          config: withoutNulls(readSettingValues(await readBody(request))),
        }),
    },
    route('PATCH', '/config', async (name, request) => {
      const config = withoutNulls({ ...worker.configOf(name), ...readSettingValues(await readBody(request)) })
      const checkedConfig = await checkConfig(worker, request, { name, config })
      await appSecrets.approve(name, checkedConfig, () => worker.save(name, { config: checkedConfig }))
      return jsonReply(await describeConnector(worker, name))
    }),
    route('GET', '', async (name) => jsonReply(await describeConnector(worker, name))),
    route('DELETE', '', async (name) => {
      await appSecrets.approve(name, null, () => worker.save(name, { config: null, state: null }))
      await forgetTopics(name)
      return emptyReply(204)
    }),
    route('GET', '/config', (name) => jsonReply(worker.configOf(name))),
    route('GET', '/status', async (name) => jsonReply(await describeStatus(worker, name))),
    route('GET', '/tasks', (name) =>
      jsonReply(
        [...statusesOf(worker, name).tasks.keys()].map((task) => ({
          id: { connector: name, task },
          // Tools read `task.class`. Loupe's tasks have no class apart from their connector.
          config: { ...worker.configOf(name), 'task.class': worker.configOf(name)['connector.class'] },
        })),
      ),
    ),
    route('GET', '/tasks/{task}/status', (name, request) => jsonReply(findTask(worker, name, request))),
    route('POST', '/tasks/{task}/restart', async (name, request) => {
      await worker.running.get(name)?.restartTask(findTask(worker, name, request).id)
      return emptyReply(204)
    }),
    route('POST', '/restart', (name, { query }) => restartConnector(worker, name, query)),
    route('DELETE', '/warnings', (name) =>
      worker.restart(name, { dismissesWarnings: true }).then(() => emptyReply(204)),
    ),
    setState('/pause', 'PAUSED', 202),
    setState('/resume', 'STARTED', 202),
    setState('/stop', 'STOPPED', 204),
    route('GET', '/topics', async (name) => {
      await topics.statuses.catchUp()
      return jsonReply({ [name]: { topics: topics.activeTopicsOf(name).map(([topic]) => topic) } })
    }),
    route('PUT', '/topics/reset', (name) => forgetTopics(name).then(() => emptyReply(202))),
  ]
}

/** Returns `source`, `sink`, or `unknown` for a class that Loupe does not have. */
export async function typeOfConnector(worker: ConnectWorker, name: string): Promise<string> {
  const config = worker.configOf(name)
  const { plugins } = await worker.parts.plugins.load()
  try {
    return findConnector(plugins, config).type
  } catch {
    return worker.java.catalog.findClass(config['connector.class'])?.type ?? 'unknown' // its status has the reason
  }
}

async function listConnectors(worker: ConnectWorker, expansions: readonly string[]): Promise<object> {
  const names = worker.parts.topics.connectorNames()
  if (expansions.length === 0) return names
  // Java has no such expansion, and needs a request for the topics of each connector.
  const { topics } = worker.parts
  if (expansions.includes('topics')) await topics.statuses.catchUp()
  const entries = names.map(async (name) => {
    const [status, info] = await Promise.all([describeStatus(worker, name), describeConnector(worker, name)])
    return [
      name,
      {
        ...(expansions.includes('status') ? { status } : {}),
        ...(expansions.includes('info') ? { info } : {}),
        ...(expansions.includes('topics')
          ? { topics: topics.activeTopicsOf(name).map(([topic]) => topic) }
          : {}),
      },
    ]
  })
  return Object.fromEntries(await Promise.all(entries))
}

async function createConnector(worker: ConnectWorker, request: HttpRequest) {
  const body = await readBody(request)
  const unknownKey =
    body.kind === 'object'
      ? body.entries.find(({ key }) => !['name', 'config', 'initial_state'].includes(key))?.key
      : undefined
  if (unknownKey !== undefined)
    throw new HttpError(
      400,
      `The body has "name", "config" and "initial_state". Put ${unknownKey} into "config".`,
    )
  const [name = '', stateName = 'RUNNING'] = ['name', 'initial_state'].map((key) => {
    const node = getJsonProperty(body, key)
    return node?.kind === 'string' ? node.value.trim() : undefined
  })
  const state = new Map(Object.entries(INITIAL_STATES)).get(stateName.toUpperCase())
  if (state === undefined)
    throw new HttpError(400, `initial_state must be one of ${Object.keys(INITIAL_STATES).join(', ')}.`)
  return saveConnector(worker, request, {
    name,
    state,
    config: withoutNulls(readSettingValues(getJsonProperty(body, 'config'))),
  })
}

/** With a `state`, the connector must be new. */
async function saveConnector(
  worker: ConnectWorker,
  request: HttpRequest,
  { name, config, state }: { name: string; config: Config; state?: TargetState },
) {
  const checkIsNew = () => {
    const isNew = worker.parts.topics.configOf(name) === undefined
    if (!isNew && state !== undefined) throw new HttpError(409, `Connector ${name} already exists`)
    return isNew
  }
  checkIsNew()
  const checkedConfig = await checkConfig(worker, request, { name, config })
  return worker.change(async () => {
    const isNew = checkIsNew()
    await worker.parts.appSecrets.approve(name, checkedConfig, () =>
      worker.save(name, {
        config: checkedConfig,
        ...(state === undefined || state === 'STARTED' ? {} : { state }),
      }),
    )
    const location = `${'encrypted' in request.socket ? 'https' : 'http'}://${request.headers.host}/connectors/${encodeURIComponent(name)}`
    return jsonReply(
      await describeConnector(worker, name),
      isNew ? { status: 201, headers: { location } } : {},
    )
  })
}

/** Returns the config with its name. @throws HttpError 400. */
async function checkConfig(
  worker: ConnectWorker,
  request: HttpRequest,
  { name, config }: { name: string; config: Config },
): Promise<Config> {
  if ((config['name'] ?? name) !== name)
    throw new HttpError(
      400,
      `The config has the name ${config['name']}, but the request is for ${name || 'no name'}.`,
    )
  const namedConfig = { ...config, name }
  const results = await worker.validate(namedConfig, worker.parts.appSecrets.authorize(request, namedConfig))
  const errors = results.flatMap((result) => result.errors)
  if (errors.length > 0)
    throw new HttpError(
      400,
      `Connector configuration is invalid and contains the following ${errors.length} error(s):\n${errors.join('\n')}`,
    )
  return namedConfig
}

async function restartConnector(worker: ConnectWorker, name: string, query: URLSearchParams) {
  const [includesTasks, isOnlyFailed] = ['includeTasks', 'onlyFailed'].map(
    (flag) => query.get(flag)?.toLowerCase() === 'true',
  )
  const connector = worker.running.get(name)
  const status = await describeStatus(worker, name)
  const needsRestart = (state: string) => !isOnlyFailed || state === 'FAILED' || state === 'RESTARTING'
  const taskIds = includesTasks
    ? status.tasks.filter(({ state }) => needsRestart(state)).map(({ id }) => id)
    : []
  if (connector === undefined || connector.hasFailed || (includesTasks && !isOnlyFailed))
    await worker.restart(name)
  else if (!isOnlyFailed) await connector.restartInstance?.()
  else await Promise.all(taskIds.map((id) => connector.restartTask(id)))
  if (!includesTasks && !isOnlyFailed) return emptyReply(204)
  const mark = <Item extends { state: string }>(item: Item, isRestarting: boolean) =>
    isRestarting ? { ...item, state: 'RESTARTING' } : item
  const tasks = status.tasks.map((task) => mark(task, taskIds.includes(task.id)))
  return jsonReply(
    { ...status, connector: mark(status.connector, needsRestart(status.connector.state)), tasks },
    { status: 202 },
  )
}

function statusesOf(worker: ConnectWorker, name: string) {
  return worker.running.get(name)?.status() ?? worker.parts.topics.readStatuses(name)
}

function toRestStatus(status: Status | undefined) {
  const { state = 'UNASSIGNED', worker_id = null, version = null, trace = null } = status ?? {}
  return { state, worker_id, version, ...(trace === null ? {} : { trace }) }
}

async function describeStatus(worker: ConnectWorker, name: string) {
  const { connector, tasks } = statusesOf(worker, name)
  const taskStatuses = [...tasks].map(([id, status]) => ({ id, ...toRestStatus(status) }))
  return {
    name,
    connector: toRestStatus(connector),
    tasks: taskStatuses,
    type: await typeOfConnector(worker, name),
  }
}

async function describeConnector(worker: ConnectWorker, name: string) {
  const tasks = [...statusesOf(worker, name).tasks.keys()].map((task) => ({ connector: name, task }))
  return { name, config: worker.configOf(name), tasks, type: await typeOfConnector(worker, name) }
}

function findTask(worker: ConnectWorker, name: string, request: HttpRequest) {
  const id = Number(request.param('task'))
  const status = statusesOf(worker, name).tasks.get(id)
  if (status === undefined)
    throw new HttpError(404, `No status found for task ${name}-${request.param('task')}`)
  return { id, ...toRestStatus(status) }
}
