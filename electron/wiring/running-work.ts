/** Lists what stops with the app. The demo does not count, and neither does a cluster that nobody uses. */
import { once } from 'node:events'
import { formatNames } from '#broker/data'
import type { AppServices } from '#contract'
import type { ConnectionId } from '#contract/values'
import { DEMO_CONNECTORS, DEMO_TABLE, isDemoClient } from '#logic/demo-shop'
import type { Core } from './open-core.ts'

/** The user waits for the window to close. */
const ANSWER_TIMEOUT_MS = 3_000
const MAX_NAMES = 5
const MAX_NAME_CHARACTERS = 60

interface Parts {
  readonly services: Pick<AppServices, 'connect' | 'ksql'>
  readonly ksqlServers: { isRunningFor(id: ConnectionId): boolean }
  readonly alertSettings: { wantsAlerts(id: ConnectionId): boolean }
}

export async function listRunningWork(core: Core, parts: Parts): Promise<string[]> {
  const lists = core.connections.profiles().map(async ({ id, name }) => {
    const lines = await listWorkOf(id, core, parts)
    return lines.map((line) => `${name}: ${line}`)
  })
  return [...(await Promise.all(lists)).flat(), ...core.jobs.listRunning().map(({ title }) => title)]
}

async function listWorkOf(connectionId: ConnectionId, core: Core, parts: Parts): Promise<string[]> {
  const { services, ksqlServers, alertSettings } = parts
  const host = core.clusters.find(connectionId)?.host
  const context = { signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS) }
  const listConnectors = async () =>
    (await services.connect.list({ connectionId }, context)).connectors
      .filter(
        ({ name, connectorState }) =>
          !['STOPPED', 'PAUSED'].includes(connectorState) && !isDemoConnector(name),
      )
      .map(({ name }) => name)
  const listQueries = async () =>
    (await services.ksql.catalog({ connectionId }, context)).queries
      .filter(({ state, sink }) => (state === 'running' || state === 'starting') && sink !== DEMO_TABLE)
      .map(({ id }) => id)
  const listClients = async () => {
    const brokers = (host?.cluster?.nodes ?? []).filter(
      ({ isBroker, state }) => isBroker && state === 'running',
    )
    const results = await Promise.all(brokers.map((broker) => broker.runTask({ name: 'list-applications' })))
    return results.flatMap(({ clientIds = [] }) => clientIds).filter((id) => !isDemoClient(id))
  }
  // A broker or service that does not answer can still have work.
  const ask = (what: string, list: () => Promise<string[]>) =>
    Promise.race([list(), once(context.signal, 'abort').then(() => null)])
      .catch(() => null)
      .then((names) => (names === null ? [`${what} (Loupe cannot list them now)`] : toLines(what, names)))
  const runsSql = host?.services.isThreadRunning('ksql') || ksqlServers.isRunningFor(connectionId)
  const answers = await Promise.all([
    ask('the cluster, with the clients', listClients),
    host?.services.isThreadRunning('connect') ? ask('connectors and mirrors', listConnectors) : [],
    runsSql ? ask('streaming queries', listQueries) : [],
  ])
  return [
    ...answers.flat(),
    ...(core.connections.ownWorkers.has(connectionId) ? ['the Connect worker on this machine'] : []),
    ...(alertSettings.wantsAlerts(connectionId) ? ['your alerts'] : []),
  ]
}

function isDemoConnector(name: string): boolean {
  return Object.values<string>(DEMO_CONNECTORS).includes(name)
}

/** Returns no line if there are no names. */
function toLines(what: string, names: readonly string[]): string[] {
  const texts = names.map(
    (name) => name.replace(/\p{C}/gu, ' ').slice(0, MAX_NAME_CHARACTERS) || '(no client id)',
  )
  return texts.length === 0 ? [] : [`${what} ${formatNames(texts, { maxCount: MAX_NAMES })}`]
}
