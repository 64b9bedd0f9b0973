import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import type { LocalClusterStatus, LogLine } from '#contract/local-cluster'
import { nowMs } from '../lib/now.ts'
import { getLeaderId } from './fake-brokers.ts'
import type { FakeCluster, FakeNode } from './fake-cluster.ts'
import type { FakeContext } from './fake-context.ts'
import { sleep } from './fake-stream.ts'

const STEP_DELAY_MS = 500

type LocalClusterApi = AppClient['localCluster']

export function fakeLocalCluster(context: FakeContext): LocalClusterApi {
  return { ...clusterMethods(context), ...nodeMethods(context), ...scalingMethods(context) }
}

function clusterMethods(
  context: FakeContext,
): Pick<
  LocalClusterApi,
  'status' | 'watch' | 'start' | 'stop' | 'reset' | 'secure' | 'adminPassword' | 'demo' | 'traffic' | 'logs'
> {
  const { cluster, notifier } = context
  return {
    status: async () => createStatus(context),
    watch: (_, call) => notifier.watch(() => createStatus(context), 1_000, call?.signal),
    start: async () => {
      const stoppedNodeIds = allNodes(cluster)
        .filter(({ state }) => state === 'stopped')
        .map(({ id }) => id)
      await changeNodeStates(context, stoppedNodeIds, {
        intermediateState: 'starting',
        targetState: 'running',
      })
      return createStatus(context)
    },
    stop: async () => {
      await changeNodeStates(
        context,
        allNodes(cluster).map(({ id }) => id),
        { intermediateState: 'stopping', targetState: 'stopped' },
      )
      return createStatus(context)
    },
    reset: async ({ confirmation }) => {
      if (confirmation !== cluster.clusterId)
        throw new AppError('confirmation-required', 'This is not the cluster id.')
      await changeNodeStates(
        context,
        allNodes(cluster).map(({ id }) => id),
        { intermediateState: 'stopping', targetState: 'stopped' },
      )
      cluster.topics.clear()
      cluster.groups.length = 0
      await changeNodeStates(
        context,
        allNodes(cluster).map(({ id }) => id),
        { intermediateState: 'starting', targetState: 'running' },
      )
      return createStatus(context)
    },
    secure: () =>
      Promise.reject(new AppError('cluster-error', 'The fake cluster does not support security.')),
    adminPassword: () =>
      Promise.reject(new AppError('cluster-error', 'The fake cluster does not support security.')),
    demo: async ({ isEnabled }) => {
      cluster.isDemoEnabled = isEnabled
      notifier.notify()
      return createStatus(context)
    },
    traffic: async ({ fromMs, toMs }) => {
      const stepMs = 300
      const recordCounts = Array.from({ length: Math.floor((toMs - fromMs) / stepMs) }, (_, index) =>
        fromMs + index * stepMs < nowMs() ? 76 : null,
      )
      return { stepMs, recordCounts, demo: null }
    },
    logs: (input, call) => streamLogLines(context, input.nodeId, call?.signal),
  }
}

function nodeMethods(
  context: FakeContext,
): Pick<
  LocalClusterApi,
  'node' | 'freeze' | 'rollingRestart' | 'cancelRollingRestart' | 'cutOff' | 'slowDisk'
> {
  const { cluster, notifier } = context
  return {
    node: async ({ nodeId, action }) => {
      if (action === 'stop' || action === 'restart')
        await changeNodeStates(context, [nodeId], { intermediateState: 'stopping', targetState: 'stopped' })
      if (action === 'kill')
        await changeNodeStates(context, [nodeId], { intermediateState: null, targetState: 'stopped' })
      if (action === 'unfreeze')
        await changeNodeStates(context, [nodeId], { intermediateState: null, targetState: 'running' })
      if (action === 'start' || action === 'restart')
        await changeNodeStates(context, [nodeId], { intermediateState: 'starting', targetState: 'running' })
      return createStatus(context)
    },
    freeze: async ({ nodeId, seconds }) => {
      const node = allNodes(cluster).find(({ id }) => id === nodeId)
      if (node === undefined) throw new AppError('not-found', `Node ${nodeId} does not exist.`)
      node.state = 'frozen'
      node.stateChangedAtMs = nowMs()
      notifier.notify()
      void sleep(seconds * 1_000, undefined).then(() =>
        changeNodeStates(context, [nodeId], { intermediateState: null, targetState: 'running' }),
      )
      return createStatus(context)
    },
    rollingRestart: async () => {
      void (async () => {
        for (const { id } of cluster.nodes) {
          await changeNodeStates(context, [id], { intermediateState: 'stopping', targetState: 'stopped' })
          await changeNodeStates(context, [id], { intermediateState: 'starting', targetState: 'running' })
        }
      })()
      return createStatus(context)
    },
    cancelRollingRestart: async () => createStatus(context),
    cutOff: async ({ groups }) => {
      for (const node of allNodes(cluster)) {
        const isInGroup = groups.some((group) => group.includes(node.id))
        node.disconnectedNodeIds = isInGroup ? groups.filter((group) => !group.includes(node.id)).flat() : []
      }
      notifier.notify()
      return createStatus(context)
    },
    slowDisk: async ({ nodeId, latencyMs }) => {
      const node = allNodes(cluster).find(({ id }) => id === nodeId)
      if (node !== undefined) node.diskLatencyMs = latencyMs
      notifier.notify()
      return createStatus(context)
    },
  }
}

function scalingMethods(
  context: FakeContext,
): Pick<LocalClusterApi, 'addBroker' | 'removeBroker' | 'cancelBrokerRemoval'> {
  const { cluster, notifier } = context
  return {
    addBroker: async () => {
      const id = Math.max(...cluster.nodes.map((node) => node.id)) + 1
      const port = cluster.controller.port + id
      const healthyNode = {
        isKilled: false,
        stateChangedAtMs: nowMs(),
        disconnectedNodeIds: [],
        diskLatencyMs: 0,
      }
      cluster.nodes.push({ id, port, state: 'stopped', ...healthyNode })
      await changeNodeStates(context, [id], { intermediateState: 'starting', targetState: 'running' })
      return createStatus(context)
    },
    removeBroker: async ({ nodeId }) => {
      const replicaCount = 40
      const removal = { nodeId, replicaCount, startedAtMs: nowMs(), error: null }
      void (async () => {
        for (let movedCount = 0; movedCount <= replicaCount; movedCount += 8) {
          if (cluster.removal?.state === 'cancelled') return
          cluster.removal = { ...removal, state: 'moving', movedCount, endedAtMs: null }
          notifier.notify()
          await sleep(STEP_DELAY_MS, undefined)
        }
        cluster.nodes.splice(
          cluster.nodes.findIndex(({ id }) => id === nodeId),
          1,
        )
        cluster.removal = { ...removal, state: 'done', movedCount: replicaCount, endedAtMs: nowMs() }
        notifier.notify()
      })()
      return createStatus(context)
    },
    cancelBrokerRemoval: async () => {
      if (cluster.removal !== null)
        cluster.removal = { ...cluster.removal, state: 'cancelled', endedAtMs: nowMs() }
      notifier.notify()
      return createStatus(context)
    },
  }
}

interface NodeChange {
  readonly intermediateState: 'starting' | 'stopping' | null
  readonly targetState: 'running' | 'stopped'
}

/** Sets the given nodes to `targetState`. If `intermediateState` is not null, the nodes enter that state first. */
async function changeNodeStates(
  { cluster, notifier }: FakeContext,
  ids: readonly number[],
  { intermediateState, targetState }: NodeChange,
): Promise<void> {
  const nodes = allNodes(cluster).filter(({ id }) => ids.includes(id))
  for (const state of intermediateState === null ? [targetState] : [intermediateState, targetState]) {
    for (const node of nodes) {
      node.state = state
      node.isKilled = intermediateState === null && state === 'stopped'
      node.stateChangedAtMs = nowMs()
    }
    notifier.notify()
    if (state !== targetState) await sleep(STEP_DELAY_MS, undefined)
  }
}

function allNodes(cluster: FakeCluster): readonly FakeNode[] {
  return [cluster.controller, ...cluster.nodes]
}

function createStatus({ cluster }: FakeContext): LocalClusterStatus {
  const nodes = allNodes(cluster)
  const partitions = [...cluster.topics.values()].flatMap((topic) => topic.partitions)
  const runningCount = nodes.filter(({ state }) => state === 'running').length
  const transitionalState = nodes.find(({ state }) => state === 'starting' || state === 'stopping')?.state
  const oscillation = Math.sin(nowMs() / 4_000)
  return {
    state:
      runningCount === nodes.length
        ? nodes.some((node) => isFenced(cluster, node))
          ? 'degraded'
          : 'running'
        : runningCount > 0
          ? 'degraded'
          : transitionalState === 'starting'
            ? 'starting'
            : transitionalState === 'stopping'
              ? 'stopping'
              : 'stopped',
    clusterId: cluster.clusterId,
    quorumLeaderId: cluster.controller.state === 'running' ? cluster.controller.id : null,
    securityFolder: null,
    schemaRegistry: 'http://127.0.0.1:8081',
    bootstrapServers: cluster.nodes.map(({ port }) => `127.0.0.1:${port}`).join(','),
    dataDirectory: '/home/ada/.loupe/cluster',
    isEphemeral: false,
    brokerCount: cluster.nodes.length,
    readyMs: 1_184,
    processMemoryBytes: 231_800_000,
    diskFreeBytes: 218_402_181_120,
    error: null,
    rollingRestart: null,
    removal: cluster.removal,
    isolatedNodeGroups: getIsolatedNodeGroups(nodes),
    demo: {
      isEnabled: cluster.isDemoEnabled,
      isRunning: cluster.isDemoEnabled && runningCount > 0,
      recordsPerSec: cluster.isDemoEnabled && runningCount > 0 ? 412 + oscillation * 20 : 0,
      error: null,
    },
    nodes: nodes.map((node) => {
      const replicas = partitions.filter(({ replicas }) => replicas.includes(node.id))
      const isUp = node.state === 'running'
      return {
        id: node.id,
        role: node === cluster.controller ? 'controller' : 'broker',
        state: node.state,
        isKilled: node.isKilled,
        isFenced: isFenced(cluster, node),
        host: '127.0.0.1',
        port: node.port,
        dataDirectory: `/home/ada/.loupe/cluster/node-${node.id}`,
        sinceMs: node.stateChangedAtMs,
        error: null,
        startDurationMs: 402 + node.id * 31,
        diskBytes: replicas.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0),
        heapBytes: isUp ? 48_200_000 + node.id * 2_100_000 : 0,
        partitionCount: replicas.length,
        leaderCount: replicas.filter((partition) => getLeaderId(cluster, partition) === node.id).length,
        connectionCount: isUp ? 9 + node.id : 0,
        bytesInPerSec: isUp ? 61_000 + oscillation * 9_000 + node.id * 4_000 : 0,
        bytesOutPerSec: isUp ? 118_000 + oscillation * 14_000 : 0,
        recordsInPerSec: isUp ? 137 + oscillation * 8 + node.id : 0,
        busyRatio: isUp ? 0.06 + oscillation * 0.02 : 0,
        cutFrom: [...node.disconnectedNodeIds],
        diskLatencyMs: node.diskLatencyMs,
      }
    }),
  }
}

/** A running broker without a connection to the controller is fenced. */
function isFenced({ controller }: FakeCluster, { state, disconnectedNodeIds }: FakeNode): boolean {
  return state === 'running' && disconnectedNodeIds.includes(controller.id)
}

function getIsolatedNodeGroups(nodes: readonly FakeNode[]): number[][] {
  const disconnectedNodes = nodes.filter(({ disconnectedNodeIds }) => disconnectedNodeIds.length > 0)
  const [mostIsolatedNode] = [...disconnectedNodes].sort(
    (a, b) => b.disconnectedNodeIds.length - a.disconnectedNodeIds.length,
  )
  return mostIsolatedNode === undefined
    ? []
    : [[mostIsolatedNode.id], [...mostIsolatedNode.disconnectedNodeIds]]
}

const LOG_TEXTS: readonly (readonly [LogLine['level'], string, string])[] = [
  ['info', 'log', 'Created a new segment of shop.clicks-4 at offset 2066120 (after 1.0 GiB, 14 h)'],
  ['info', 'group', 'clicks-to-warehouse: generation 14 stable with 2 members'],
  ['debug', 'net', 'Accepted 127.0.0.1:52114 (loupe-admin)'],
  ['info', 'replication', 'shop.orders-2: replica 3 joined the ISR'],
  ['warn', 'group', 'invoice-writer: removed member invoice-writer-2 (session timed out after 45 s)'],
  ['debug', 'log', 'Deleted segment 00000000000001804112 of analytics.page-views-7 by retention.ms'],
  ['info', 'controller', 'Elected 2 as leader of shop.payments-5 (epoch 4)'],
  [
    'error',
    'net',
    'Closed 127.0.0.1:52230: frame of 369295617 bytes is larger than socket.request.max.bytes',
  ],
]

async function* streamLogLines(
  { cluster }: FakeContext,
  nodeId: number | undefined,
  signal: AbortSignal | undefined,
): AsyncGenerator<LogLine> {
  const createLogLine = (sequence: number, timeMs: number): LogLine => {
    const [level, source, message] = LOG_TEXTS[(sequence * 5) % LOG_TEXTS.length] ??
      LOG_TEXTS[0] ?? ['info', '', '']
    return {
      sequence,
      timeMs,
      level,
      source,
      message,
      nodeId: nodeId ?? cluster.nodes[sequence % 3]?.id ?? 1,
    }
  }
  const startMs = nowMs()
  for (let sequence = 0; sequence < 240; sequence++)
    yield createLogLine(sequence, startMs - (240 - sequence) * 1_310)
  for (let sequence = 240; signal?.aborted !== true; sequence++) {
    await sleep(900, signal)
    yield createLogLine(sequence, nowMs())
  }
}
