/**
 * The control messages between the cluster supervisor and its nodes. All other communication uses the Kafka protocol
 * over TCP. The receiver validates each message. An invalid message is a bug.
 */

import { assert, type LogLevel, type LogRecord } from '../../base/index.ts'
import type {
  ConsumerPositions,
  KafkaRelease,
  MemberTimes,
  ObserverCommand,
  ObserverReport,
  TopicLookup,
} from '../../model/index.ts'
import type { ListenerSettings, NodeSecurity } from './node-security.ts'

/** A `combined` node is a broker and a controller. */
export type NodeRole = 'broker' | 'controller' | 'combined'

const NODE_ROLES: ReadonlySet<unknown> = new Set<NodeRole>(['broker', 'controller', 'combined'])

/** The message that starts a node. It contains all settings of the node. */
export interface StartMessage {
  readonly type: 'start'
  readonly nodeId: number
  readonly role: NodeRole
  readonly clusterId: string
  /** See `ClusterDescription.restoreCount`. */
  readonly restoreCount?: number | undefined
  /** The consumers of the data that was replaced last. */
  readonly discardedPositions?: ConsumerPositions | undefined
  readonly host: string
  /** The port of the node. 0 selects a free port. */
  readonly port: number
  /** The preferred port of the metrics endpoint. 0 selects a free port. */
  readonly metricsPort: number
  /** The OTLP/HTTP address to which each node pushes its metrics. Default: none. */
  readonly otlp?: string | undefined
  /** All voters of the quorum. If there is only one controller, its port does not have to be known in advance. */
  readonly controllers: readonly { readonly nodeId: number; readonly host: string; readonly port: number }[]
  readonly dataDirectory: string
  /** Log directories of a broker. The first one is `dataDirectory`. */
  readonly logDirectories: readonly string[]
  readonly rack: string | null
  /** The Kafka release whose API versions the node advertises to clients. */
  readonly release: KafkaRelease
  /** Static broker configs, keyed by their Kafka config name. */
  readonly configs: Readonly<Record<string, string>>
  /** Null for a cluster without authentication and encryption. */
  readonly security: NodeSecurity | null
  /** The additional listeners of a cluster without security. Default: none. */
  readonly unsecuredListeners?: readonly ListenerSettings[] | undefined
  readonly logLevel: LogLevel
  /**
   * Memory that the node's worker thread shares with the supervisor. It holds int32 values at the positions that
   * `SHARED_INDEX` defines.
   */
  readonly sharedMemory: SharedArrayBuffer | null
}

/**
 * The index of each value in the shared memory. A frozen thread cannot receive messages, so the supervisor wakes it by
 * changing the `freeze` value.
 */
export const SHARED_INDEX = {
  /** `FROZEN` while the node is frozen. */
  freeze: 0,
  /** Latency added to each write and flush, in milliseconds. */
  diskLatencyMs: 1,
} as const

/** Size of the shared memory in bytes. */
export const SHARED_MEMORY_BYTES = 2 * Int32Array.BYTES_PER_ELEMENT

/**
 * Freezes the node until the `freeze` value in the shared memory changes. Connections stay open, but the node does not
 * respond.
 */
export interface FreezeMessage {
  readonly type: 'freeze'
}

/** The value at `SHARED_INDEX.freeze` while the node is frozen. */
export const FROZEN = 1
/** The value at `SHARED_INDEX.freeze` while the node runs normally. */
export const NOT_FROZEN = 0

/**
 * Stops the node cleanly: transfers partition leadership to other brokers, flushes the logs and writes the clean
 * shutdown marker.
 */
export interface StopMessage {
  readonly type: 'stop'
  /** False if no controller can respond. The node then skips the controlled shutdown. */
  readonly isControllerUp: boolean
}

/** Sets the simulated faults of the node, and replaces all earlier faults. */
export interface FaultsMessage {
  readonly type: 'faults'
  /** Ports of the nodes that this node cannot reach. */
  readonly unreachablePorts: readonly number[]
  /** Ports of the nodes in other racks. Traffic with them takes `rackDelayMs` longer in each direction. */
  readonly distantPorts: readonly number[]
  readonly rackDelayMs: number
  /** The killed brokers that the controller fences without waiting for their session timeout. */
  readonly killedNodeIds: readonly number[]
  /** Latency added to each write and flush, in milliseconds. */
  readonly diskLatencyMs: number
}

/** Carries a command for the observer of a broker's clients. */
export interface ObserverMessage {
  readonly type: 'observer'
  readonly command: ObserverCommand
}

/** Where a block of batches is in a `.loupe` file. `crc` is the CRC-32 of the stored bytes. */
export interface CopyBlock {
  readonly position: number
  readonly storedBytes: number
  readonly sizeBytes: number
  readonly crc: number
}

/** The log of a copied partition. It contains the offsets from `startOffset` to before `endOffset`. */
export interface CopiedLog {
  readonly startOffset: number
  readonly endOffset: number
  readonly blocks: readonly CopyBlock[]
}

/**
 * Concerns one topic of the `.loupe` file at `path`; `logs` is indexed by partition. `await-copy` reports the replicas
 * that lack a copied record, and `check-copy` also those that have changed since.
 */
export interface CopyTask {
  readonly name: 'load-copy' | 'await-copy' | 'check-copy'
  readonly path: string
  readonly topic: string
  readonly logs: readonly CopiedLog[]
}

/** What a test can ask of a broker, or with `keep-topic-ids` of a controller. */
export type BrokerTask =
  | CopyTask
  /** With a group, the result has only its `members`, the `sharePartitions` in which it has started, and all `lookups`. */
  | { readonly name: 'list-readers'; readonly groupId?: string }
  /** The result has the `clientIds` of the connected clients that are not Loupe's own. */
  | { readonly name: 'list-applications' }
  /** Reports each partition with records above its high watermark as a problem. */
  | { readonly name: 'find-unreplicated'; readonly topics: readonly string[] }
  /** Ends when the replicas match the metadata that the broker has. A reset has deleted the `resetTopics`. */
  | { readonly name: 'apply-metadata'; readonly resetTopics?: readonly string[] }
  | {
      readonly name: 'keep-topic-ids'
      readonly topics: readonly {
        readonly name: string
        readonly topicId: string
        readonly leaderEpoch: number
      }[]
    }
  | { readonly name: 'compact' | 'apply-retention'; readonly topic: string }

/** The answer to a `BrokerTask`. */
export interface TaskResult {
  /** Why a part of the task was not done. */
  readonly problems: readonly string[]
  readonly readers: readonly {
    readonly topic: string
    readonly partition: number
    readonly clientId: string
    readonly isOwn: boolean
    readonly firstFetchAtMs: number
    readonly lastFetchAtMs: number
    /** When a client with this id last looked up an offset of the partition, or 0. */
    readonly lookupAtMs: number
  }[]
  readonly clientIds?: readonly string[]
  readonly members?: readonly MemberTimes[] | undefined
  readonly lookups?: readonly TopicLookup[] | undefined
  readonly sharePartitions?:
    | readonly { readonly topic: string; readonly partition: number; readonly offset: number }[]
    | undefined
}

/** The broker answers with `task-done` and the same id. */
export interface TaskMessage {
  readonly type: 'task'
  readonly id: number
  readonly task: BrokerTask
}

/** Starts a rest that any client but these ends; the node then sends `woken`. Null ends the rest. */
export interface RestMessage {
  readonly type: 'rest'
  readonly quietClientIds: readonly string[] | null
}

/** Messages from the supervisor to a node. */
export type SupervisorMessage =
  StartMessage | StopMessage | FreezeMessage | FaultsMessage | ObserverMessage | TaskMessage | RestMessage

/** The quorum state, as reported by its leader. */
export interface QuorumLeadership {
  readonly epoch: number
  /** Ids of registered brokers that are fenced. */
  readonly fencedBrokers: readonly number[]
}

/** The metrics of a node. The node reports them every second. Rates are averages since the previous report. */
export interface NodeMetrics {
  /** Time of the measurement. */
  readonly atMs: number
  readonly diskBytes: number
  readonly heapBytes: number
  readonly partitionCount: number
  readonly leaderCount: number
  readonly connectionCount: number
  readonly bytesInPerSec: number
  readonly bytesOutPerSec: number
  readonly recordsInPerSec: number
  /**
   * Samples of the cumulative record count, taken several times per second, oldest first. The same sample can appear in
   * consecutive reports.
   */
  readonly recordCounts: readonly { readonly atMs: number; readonly total: number }[]
  readonly busyRatio: number
  /** The time since the previous report in which the node did not run. */
  readonly stalledMs: number
  /** Null if the node does not lead the quorum. */
  readonly leadership: QuorumLeadership | null
}

/** Messages from a node to the supervisor. */
export type WorkerMessage =
  | {
      readonly type: 'ready'
      readonly port: number
      /** The ports of a broker, by listener name. */
      readonly listenerPorts: Readonly<Record<string, number>>
      readonly metricsPort: number
      readonly durationMs: number
    }
  | { readonly type: 'failed'; readonly code: string; readonly message: string }
  | { readonly type: 'metrics'; readonly metrics: NodeMetrics; readonly clientIds: readonly string[] }
  | { readonly type: 'woken' }
  | { readonly type: 'log'; readonly record: LogRecord }
  | { readonly type: 'observed'; readonly report: ObserverReport }
  | { readonly type: 'task-done'; readonly id: number; readonly result: TaskResult }
  | { readonly type: 'frozen' }
  | { readonly type: 'stopped' }

/** Validates a message from the supervisor. */
export function asSupervisorMessage(value: unknown): SupervisorMessage {
  const message = requireObject(value)
  if (message['type'] === 'stop') {
    assert(typeof message['isControllerUp'] === 'boolean', 'a stop message has isControllerUp')
    return { type: 'stop', isControllerUp: message['isControllerUp'] }
  }
  if (message['type'] === 'observer') return value as ObserverMessage // the sender runs the same Loupe version
  if (message['type'] === 'task') return value as TaskMessage // as above
  if (message['type'] === 'rest') return value as RestMessage // as above
  if (message['type'] === 'freeze') return { type: 'freeze' }
  if (message['type'] === 'faults') {
    const { unreachablePorts, distantPorts, rackDelayMs, diskLatencyMs, killedNodeIds } = message
    assert(Array.isArray(killedNodeIds), 'a faults message lists the killed nodes')
    assert(Array.isArray(distantPorts), 'a faults message lists the ports of other racks')
    assert(typeof rackDelayMs === 'number', 'a faults message has the delay between racks')
    assert(Array.isArray(unreachablePorts), 'a faults message lists ports')
    assert(typeof diskLatencyMs === 'number', 'a faults message has the disk latency')
    return {
      type: 'faults',
      unreachablePorts: unreachablePorts.filter((port) => typeof port === 'number'),
      distantPorts: distantPorts.filter((port) => typeof port === 'number'),
      rackDelayMs,
      killedNodeIds: killedNodeIds.filter((id) => typeof id === 'number'),
      diskLatencyMs,
    }
  }
  assert(message['type'] === 'start', 'a supervisor message has a known type')
  const sharedMemory = message['sharedMemory']
  assert(
    sharedMemory === null || sharedMemory instanceof SharedArrayBuffer,
    'a thread shares memory with its supervisor',
  )
  assert(typeof message['nodeId'] === 'number', 'a start message has a node id')
  assert(NODE_ROLES.has(message['role']), 'a node has a role')
  assert(typeof message['clusterId'] === 'string', 'a start message has a cluster id')
  assert(typeof message['port'] === 'number', 'a start message has a port')
  assert(typeof message['dataDirectory'] === 'string', 'a start message has a data directory')
  assert(Array.isArray(message['logDirectories']), 'a start message has log directories')
  return value as StartMessage // The required fields are checked above. The sender runs the same Loupe version, so the other fields are also valid.
}

const WORKER_MESSAGE_TYPES: ReadonlySet<unknown> = new Set([
  'ready',
  'failed',
  'metrics',
  'log',
  'observed',
  'frozen',
  'woken',
  'task-done',
  'stopped',
])

/** Validates a message from a node. */
export function asWorkerMessage(value: unknown): WorkerMessage {
  const message = requireObject(value)
  assert(WORKER_MESSAGE_TYPES.has(message['type']), 'a worker message has a known type')
  return value as WorkerMessage // The type is checked above. The sender runs the same Loupe version, so the other fields are also valid.
}

function requireObject(value: unknown): Record<string, unknown> {
  assert(typeof value === 'object', 'a control message is an object')
  assert(value !== null, 'a control message is not null')
  return value as Record<string, unknown> // any non-null object can be indexed
}
