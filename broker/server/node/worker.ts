/**
 * The entry point of the thread or process of one node. It waits for a start message, starts the node with the real
 * clock, network and disk, and reports metrics. A failed assertion terminates the node, and the supervisor restarts it.
 */

import { readSync } from 'node:fs'
import { isMainThread, parentPort } from 'node:worker_threads'
import { createLogger, describeError } from '../../base/index.ts'
import { DiskError, NetworkError, type Runtime } from '../../base/runtime/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import {
  createNodeDisk,
  systemClock,
  systemRandom,
  tcpNetwork,
  trimHeapWhenCalm,
} from '../../system/index.ts'
import { BrokerObserver } from '../applications/observer/broker-observer.ts'
import {
  asSupervisorMessage,
  type BrokerTask,
  type FaultsMessage,
  FROZEN,
  SHARED_INDEX,
  SHARED_MEMORY_BYTES,
  type StartMessage,
  type StopMessage,
  type TaskResult,
  type WorkerMessage,
} from '../cluster/control-messages.ts'
import { startBrokerNode } from './broker-node.ts'
import { startCombinedNode } from './combined-node.ts'
import { startControllerNode } from './controller-node.ts'
import { BlockableNetwork } from './faults/blockable-network.ts'
import { DelayedNetwork } from './faults/delayed-network.ts'
import { createSlowDisk } from './faults/slow-disk.ts'
import { openMatchCounter } from './match-counter.ts'
import { openMetricsEndpoint, startOtlpPush } from './metrics/metrics-endpoint.ts'
import { reportMetrics } from './metrics/metrics-reporter.ts'
import { NodeMBeans } from './metrics/node-mbeans.ts'
import type { NodeParts, RunningNode } from './node-options.ts'
import { NodeRest } from './node-rest.ts'
import { runBrokerTask } from './run-broker-task.ts'
import { RunningClock } from './running-clock.ts'
import { createSharedTickClock } from './shared-tick-clock.ts'
import { processChannel, threadChannel } from './supervisor-channel.ts'

const LAUNCHERS = {
  broker: startBrokerNode,
  controller: startControllerNode,
  combined: startCombinedNode,
} as const

const channel = parentPort === null ? processChannel() : threadChannel(parentPort)

const tickClock = createSharedTickClock(systemClock)
const clock = new RunningClock(tickClock)
const delayedNetwork = new DelayedNetwork(tcpNetwork, clock)
const network = new BlockableNetwork(delayedNetwork, clock)
/** If the node runs as a thread, this memory is shared with the supervisor. */
let sharedMemory = new Int32Array(new SharedArrayBuffer(SHARED_MEMORY_BYTES))
const disk = createSlowDisk({
  disk: createNodeDisk(),
  clock,
  latencyMs: () => Atomics.load(sharedMemory, SHARED_INDEX.diskLatencyMs),
  // Waits for `ms` milliseconds, or until the latency changes.
  blockThread: (ms) =>
    clock.countAsRunning(() => Atomics.wait(sharedMemory, SHARED_INDEX.diskLatencyMs, ms, ms)),
})
const runtime: Runtime = { clock, random: systemRandom, network, disk }
const send = (message: WorkerMessage) => channel.send(message)

const rest = new NodeRest({ clock, setTickMs: tickClock.setTickMs, onWoken: () => send({ type: 'woken' }) })
let nodeId = 0
const observer = new BrokerObserver({
  clock,
  send: (report) => send({ type: 'observed', report }),
  openCounter: (file) => openMatchCounter(file, nodeId),
  onClient: rest.noteClient,
})
let node: RunningNode | null = null
let parts: NodeParts = {}
let stopMetricsReporter: () => void = () => {}

channel.receive((value) => {
  const message = asSupervisorMessage(value)
  if (message.type === 'rest') {
    rest.order(message.quietClientIds)
    // A client can have connected since the last report.
    for (const clientId of observer.listClientIds()) rest.noteClient(clientId)
  } else if (message.type === 'start') void start(message)
  else if (message.type === 'freeze') clock.countAsRunning(freeze)
  else if (message.type === 'faults') applyFaults(message)
  else if (message.type === 'observer') observer.receive(message.command)
  else if (message.type === 'task')
    void runTask(message.task).then((result) => send({ type: 'task-done', id: message.id, result }))
  else void stop(message)
})

async function runTask(task: BrokerTask): Promise<TaskResult> {
  if (task.name !== 'list-applications') return runBrokerTask(task, parts, clock)
  return { problems: [], readers: [], clientIds: observer.listClientIds({ skipsOwn: true }) }
}

/** Blocks this thread until the supervisor resumes or terminates the node. See `NodeHandle.freeze`. */
function freeze(): void {
  send({ type: 'frozen' })
  if (isMainThread) readSync(0, Buffer.alloc(1))
  else Atomics.wait(sharedMemory, SHARED_INDEX.freeze, FROZEN)
}

function applyFaults(faults: FaultsMessage): void {
  const { unreachablePorts, distantPorts, rackDelayMs, diskLatencyMs } = faults
  parts.controller?.sessions.expireSoon(faults.killedNodeIds)
  delayedNetwork.setDelay(distantPorts, rackDelayMs)
  network.setBlockedPorts(new Set(unreachablePorts))
  Atomics.store(sharedMemory, SHARED_INDEX.diskLatencyMs, diskLatencyMs)
}

async function start(message: StartMessage): Promise<void> {
  const startedAtMs = clock.monotonicMs()
  nodeId = message.nodeId
  if (message.sharedMemory !== null) sharedMemory = new Int32Array(message.sharedMemory)
  const logger = createLogger({
    source: `${message.role}-${message.nodeId}`,
    level: message.logLevel,
    nowMs: () => clock.nowMs(),
    sink: (record) => send({ type: 'log', record }),
  })
  const launch = LAUNCHERS[message.role]
  const mbeans = new NodeMBeans(clock, message)
  try {
    node = await launch(
      runtime,
      {
        nodeId: message.nodeId,
        clusterId: message.clusterId,
        restoreCount: message.restoreCount,
        discardedPositions: message.discardedPositions,
        host: message.host,
        port: message.port,
        controllers: message.controllers,
        dataDirectory: message.dataDirectory,
        logDirectories: message.logDirectories,
        rack: message.rack,
        release: message.release,
        configs: new Map(Object.entries(message.configs)),
        security: message.security,
        unsecuredListeners: message.unsecuredListeners,
        mbeans,
        observer,
        onCreated: (created) => {
          parts = { ...parts, ...created }
        },
        onStorageLost: (error) =>
          channel.sendAndExit({ type: 'failed', code: 'STORAGE', message: error.message }, 1),
        onFatal: (error) => {
          logger.error('assertion failed: the node stops', { error: describeError(error) })
          queueMicrotask(() => {
            throw error // throw outside a promise, so that the uncaught exception terminates the thread
          })
        },
      },
      logger,
    )
  } catch (error) {
    if (!isExpectedError(error)) throw error
    const code = error instanceof NetworkError ? error.code : 'STORAGE'
    channel.sendAndExit({ type: 'failed', code, message: error.message }, 1)
    return
  }
  const metricsDependencies = {
    registry: mbeans.registry,
    clock,
    logger: logger.child('metrics'),
  }
  const { port: metricsPort } = await openMetricsEndpoint(metricsDependencies, {
    port: message.metricsPort,
    users: message.security?.users,
    onRequest: () => rest.noteClient(null),
  })
  if (message.otlp !== undefined)
    startOtlpPush(metricsDependencies, message.otlp, {
      'service.name': 'kafka',
      'service.instance.id': String(message.nodeId),
    })
  const durationMs = Math.round(clock.monotonicMs() - startedAtMs)
  logger.info('serving', { port: node.port, durationMs })
  send({ type: 'ready', port: node.port, listenerPorts: node.listenerPorts, metricsPort, durationMs })
  trimHeapWhenCalm()
  stopMetricsReporter = reportMetrics(clock, node, (metrics) =>
    send({ type: 'metrics', metrics, clientIds: observer.listClientIds() }),
  )
}

async function stop({ isControllerUp }: StopMessage): Promise<void> {
  stopMetricsReporter()
  await node?.stop({ isControllerUp })
  observer.reporter.flush()
  channel.sendAndExit({ type: 'stopped' }, 0)
}

/**
 * Returns true for errors that an invalid config, a disk failure or an unavailable port can cause. All other errors are
 * bugs and crash the thread.
 */
function isExpectedError(error: unknown): error is KafkaError | NetworkError | DiskError {
  return error instanceof KafkaError || error instanceof NetworkError || error instanceof DiskError
}
