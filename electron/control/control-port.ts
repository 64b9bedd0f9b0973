/**
 * The control port of `npm run cluster`: an HTTP API on 127.0.0.1 for test suites. It can start, stop, kill, freeze
 * and unfreeze nodes, add and remove brokers, and simulate network partitions, slow disks and distant or lost racks.
 */

import { randomUUID } from 'node:crypto'
import { createLogger, SECOND_MS } from '#broker/base'
import { asSentence } from '#broker/data'
import { labOf } from '#broker/launch'
import { KafkaError } from '#broker/protocol'
import { type LocalCluster, MAX_DISK_LATENCY_MS, MAX_RACK_DELAY_MS, NodeStartError } from '#broker/server'
import {
  HttpError,
  type HttpRequest,
  type HttpRoute,
  type HttpServer,
  jsonReply,
  openHttpServer,
} from '#broker/system'
import { createClientRoutes } from './client-routes.ts'

const MAX_FREEZE_SECONDS = 86_400

/** The node actions that have no query parameters. */
const NODE_ACTIONS = ['start', 'stop', 'kill', 'restart'] as const

/** The part of the supervisor that the control port uses. */
export type ControlledCluster = Pick<
  LocalCluster,
  | 'act'
  | 'freeze'
  | 'hasNode'
  | 'nodes'
  | 'state'
  | 'clusterId'
  | 'bootstrapServers'
  | 'options'
  | 'directory'
  | 'addBroker'
  | 'removeBroker'
  | 'cancelRemoval'
  | 'removal'
  | 'cancellableRemovalId'
  | 'cutOff'
  | 'slowDisk'
  | 'delayRacks'
  | 'loseRack'
  | 'restoreRack'
  | 'faults'
  | 'isFenced'
  | 'quorumLeader'
>

export type ControlServer = HttpServer & { readonly generatedToken: string | undefined }

/**
 * Starts the HTTP server of the control port. Port 0 selects a free port. Rejects with the system's error when the port
 * cannot be opened. With a `token`, every request needs the header `Authorization: Bearer TOKEN`. Without one, a secured
 * cluster generates such a token.
 */
export async function openControlPort(
  cluster: ControlledCluster,
  port: number,
  {
    token,
    routes = [],
  }: { readonly token?: string | undefined; readonly routes?: readonly HttpRoute[] } = {},
): Promise<ControlServer> {
  const generatedToken = token === undefined && cluster.options.client !== null ? randomUUID() : undefined
  const allRoutes = [...createRoutes(cluster), ...createClientRoutes(labOf(cluster)), ...routes]
  return Object.assign(await serve(allRoutes, port, token ?? generatedToken), { generatedToken })
}

/** Serves only clients and faults, to the commands that can read the address file with the token. */
export async function openLabPort(cluster: ControlledCluster): Promise<{ port: number; token: string }> {
  const token = randomUUID()
  const { port } = await serve(createClientRoutes(labOf(cluster)), 0, token)
  return { port, token }
}

function serve(routes: readonly HttpRoute[], port: number, token: string | undefined): Promise<HttpServer> {
  const logger = createLogger({
    source: 'control port',
    level: 'error',
    nowMs: () => Date.now(),
    sink: ({ source, message, fields }) =>
      process.stderr.write(`loupe: ${source}: ${message} ${JSON.stringify(fields)}\n`),
  })
  // A server closes an idle connection after some seconds. If a client reuses it at that moment, its call fails, and Java's
  // HttpClient does not repeat a POST. The user's test would fail at random, so each call gets its own connection.
  const headers = { connection: 'close' }
  return openHttpServer({ port, routes, originPolicy: 'deny-all', logger, token, headers })
}

/** Creates the routes. Each route waits until its action is complete, and then responds with the cluster's status. */
function createRoutes(cluster: ControlledCluster): HttpRoute[] {
  const route = (
    method: HttpRoute['method'],
    path: string,
    act: (request: HttpRequest) => Promise<object | void> | void,
    queryParameterNames: readonly string[] = [],
  ): HttpRoute => ({
    method,
    path,
    query: queryParameterNames,
    handle: async (request) => {
      try {
        return jsonReply({ ...(await act(request)), ...describeClusterStatus(cluster) })
      } catch (error) {
        if (!(error instanceof NodeStartError) && !(error instanceof KafkaError)) throw error
        throw new HttpError(409, asSentence(error.message)) // the supervisor has rejected the action
      }
    },
  })
  const nodeRoute = (
    action: string,
    act: (nodeId: number, request: HttpRequest) => Promise<void> | void,
    query?: readonly string[],
  ) =>
    route('POST', `/brokers/{id}/${action}`, (request) => act(parseNodeId(cluster, request), request), query)
  return [
    route('GET', '/status', () => {}),
    route('POST', '/brokers', async () => ({ id: await cluster.addBroker() })),
    route('DELETE', '/brokers/{id}', (request) => removeBroker(cluster, parseNodeId(cluster, request))),
    ...NODE_ACTIONS.map((action) => nodeRoute(action, (nodeId) => cluster.act(nodeId, action))),
    nodeRoute('freeze', (nodeId, request) => freeze(cluster, nodeId, request), ['seconds']),
    nodeRoute('thaw', (nodeId) => unfreeze(cluster, nodeId)),
    nodeRoute(
      'slow-disk',
      (nodeId, { query }) => cluster.slowDisk(nodeId, parseNumber(query, 'ms', MAX_DISK_LATENCY_MS)),
      ['ms'],
    ),
    nodeRoute('keep', (nodeId) => cancelRemoval(cluster, nodeId)),
    route('POST', '/partitions', ({ query }) => cluster.cutOff(parseNodeGroups(cluster, query)), ['nodes']),
    route('DELETE', '/partitions', () => cluster.cutOff([])),
    route(
      'POST',
      '/racks/delay',
      ({ query }) => cluster.delayRacks(parseNumber(query, 'ms', MAX_RACK_DELAY_MS)),
      ['ms'],
    ),
    route('POST', '/racks/{rack}/lose', (request) => cluster.loseRack(parseRack(cluster, request))),
    route('POST', '/racks/{rack}/restore', (request) => cluster.restoreRack(parseRack(cluster, request))),
  ]
}

function parseNodeId(cluster: ControlledCluster, request: HttpRequest): number {
  const text = request.param('id')
  const nodeId = /^\d{1,9}$/.test(text) ? Number(text) : null
  if (nodeId === null || !cluster.hasNode(nodeId)) throw new HttpError(404, `Node ${text} does not exist.`)
  return nodeId
}

/** Resolves when the broker has been removed. */
async function removeBroker(cluster: ControlledCluster, nodeId: number): Promise<void> {
  const { ended } = await cluster.removeBroker(nodeId)
  const { state, error } = await ended
  if (state === 'cancelled') throw new HttpError(409, `The removal of broker ${nodeId} was cancelled.`)
  if (state !== 'done') throw new HttpError(409, asSentence(`${error}`))
}

function cancelRemoval(cluster: ControlledCluster, nodeId: number): void {
  if (cluster.cancellableRemovalId === nodeId) return cluster.cancelRemoval()
  throw new HttpError(409, `Broker ${nodeId} is not being removed, or it is too late to cancel its removal.`)
}

function freeze(cluster: ControlledCluster, nodeId: number, { query }: HttpRequest): void {
  const seconds = query.has('seconds') ? parseNumber(query, 'seconds', MAX_FREEZE_SECONDS) : null
  const state = getNodeState(cluster, nodeId)
  if (state !== 'running') {
    throw new HttpError(409, `Node ${nodeId} is ${state}. Only a running node can be frozen.`)
  }
  return cluster.freeze(nodeId, seconds === null ? null : seconds * SECOND_MS)
}

async function unfreeze(cluster: ControlledCluster, nodeId: number): Promise<void> {
  const state = getNodeState(cluster, nodeId)
  if (state !== 'frozen') {
    throw new HttpError(409, `Node ${nodeId} is ${state}. Only a frozen node can be unfrozen.`)
  }
  await cluster.act(nodeId, 'unfreeze')
}

function parseRack(cluster: ControlledCluster, request: HttpRequest): string {
  const rack = request.param('rack')
  if (cluster.nodes.some((node) => node.rack === rack)) return rack
  throw new HttpError(404, `No broker is in the rack "${rack}". Use --racks to assign racks.`)
}

function parseNumber(query: URLSearchParams, name: 'ms' | 'seconds', max: number): number {
  const text = query.get(name) ?? ''
  const min = name === 'ms' ? 0 : 1
  if (/^\d{1,5}$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text)
  const expectedRange = `a whole number from ${min || '0 (full speed)'} to ${max}`
  throw new HttpError(400, `${name} must be ${expectedRange}, not "${text}".`)
}

/** Returns the state of a node. A killed node has the state `killed` instead of `stopped`. */
function getNodeState(cluster: ControlledCluster, nodeId: number): string {
  const node = cluster.nodes.find((candidate) => candidate.nodeId === nodeId)
  return node?.state === 'stopped' && node.isKilled ? 'killed' : `${node?.state}`
}

/**
 * Parses the sets of nodes for a simulated network partition. A single parameter such as `?nodes=1,2` isolates the
 * listed nodes from all other nodes. If there are several `nodes` parameters, each parameter lists a set of nodes that
 * is isolated from the other sets.
 */
function parseNodeGroups(cluster: ControlledCluster, query: URLSearchParams): number[][] {
  const groups = query.getAll('nodes').map((text) => {
    if (!/^\d{1,9}(,\d{1,9})*$/.test(text)) {
      throw new HttpError(400, `nodes must be a list of ids such as 1,2, not "${text}".`)
    }
    return text.split(',').map(Number)
  })
  const [firstGroup] = groups
  if (firstGroup === undefined) {
    throw new HttpError(400, 'Specify the nodes to isolate: ?nodes=1,2, or ?nodes=1&nodes=2,3.')
  }
  if (groups.length > 1) return groups
  return [firstGroup, cluster.nodes.map(({ nodeId }) => nodeId).filter((id) => !firstGroup.includes(id))]
}

function describeClusterStatus(cluster: ControlledCluster) {
  const leader = cluster.quorumLeader
  return {
    state: cluster.state,
    clusterId: cluster.clusterId,
    bootstrap: cluster.bootstrapServers,
    quorum: leader === null ? null : { leaderId: leader.nodeId, leaderEpoch: leader.epoch },
    nodes: cluster.nodes.map((node) => ({
      id: node.nodeId,
      role: node.role,
      rack: node.rack,
      state: getNodeState(cluster, node.nodeId),
      fenced: cluster.isFenced(node.nodeId),
      sinceMs: node.stateChangedAtMs,
      host: cluster.options.host,
      port: node.port,
      pid: node.pid,
      dataDir: cluster.directory.nodeDirectory(node.nodeId),
      error: node.error,
      diskLatencyMs: cluster.faults.getDiskLatencyMs(node.nodeId),
      cutFrom: cluster.faults.getUnreachableNodeIds(node.nodeId),
    })),
    partitions: cluster.faults.groups,
    rackDelayMs: cluster.faults.rackDelayMs,
    removal: cluster.removal,
  }
}
