/**
 * A complete cluster in one thread for handler tests. The controllers and brokers are real; the network and the disks
 * are in memory.
 */

import { assert } from '../base/assert.ts'
import { createLogger, type LogRecord } from '../base/logger.ts'
import { SeededRandom } from '../base/random.ts'
import type { Network } from '../base/runtime/network.ts'
import type { Runtime } from '../base/runtime/runtime.ts'
import { ClientConnection } from '../client/connection/client-connection.ts'
import { createSecuredNetwork } from '../client/connection/secured-network.ts'
import { type KafkaRelease, NEWEST_RELEASE } from '../model/kafka-releases.ts'
import type { ApiCodec } from '../protocol/codec.ts'
import { createTopics } from '../protocol/generated/create-topics.ts'
import { fetch } from '../protocol/generated/fetch.ts'
import { metadata } from '../protocol/generated/metadata.ts'
import { produce } from '../protocol/generated/produce.ts'
import { errorNameOf, KafkaError } from '../protocol/kafka-error.ts'
import type { Uuid } from '../protocol/reader.ts'
import { type BatchInput, encodeBatch } from '../protocol/record-batch-records.ts'
import type { NodeSecurity } from '../server/cluster/node-security.ts'
import { startBrokerNode } from '../server/node/broker-node.ts'
import { startControllerNode } from '../server/node/controller-node.ts'
import type { RunningNode } from '../server/node/node-options.ts'
import { systemClock } from '../system/runtime/system-clock.ts'
import { MemoryDisk } from './memory-disk.ts'
import { MemoryNetwork, type NetworkView } from './memory-network.ts'
import { MemoryObjectStore } from './memory-object-store.ts'
import { WAIT_TIMEOUT_MS } from './time-limits.ts'

const CLUSTER_ID = 'memory-cluster-000000A'
const FIRST_CONTROLLER_ID = 101
const HOST = '127.0.0.1'
const CONTROLLER_BASE_PORT = 20_000

const CHECK_INTERVAL_MS = 2

/** Options of a test cluster. */
export interface ClusterFixtureOptions {
  readonly brokers?: number
  /** Number of controllers. Their ids start at 101. Default: 1. */
  readonly controllers?: number
  readonly configs?: Readonly<Record<string, string>>
  /** The Kafka release whose API versions the brokers advertise. Default: the newest. */
  readonly release?: KafkaRelease
  /** Racks of the brokers, in order. Default: none. */
  readonly racks?: readonly string[]
  /** Number of log directories per broker. Default: 1. */
  readonly logDirs?: number
  /** Authentication and authorization settings. Default: no authentication. */
  readonly security?: NodeSecurity
}

/** A request's API version, target broker and client identity. */
export interface CallOptions {
  readonly version: number
  readonly broker?: number
  readonly clientId?: string
  /** Timeout for the response. */
  readonly timeoutMs?: number
  /** The user in a secured cluster. Default: `admin`. */
  readonly user?: string
}

/** A running test cluster. */
export class ClusterFixture {
  readonly network = new MemoryNetwork()
  readonly objectStore = new MemoryObjectStore()
  /** The disk of each node, by node id. Controller ids start at 101. */
  readonly disks = new Map<number, MemoryDisk>()
  /** The application log entries that the nodes have written. */
  readonly logs: LogRecord[] = []
  /** Failed assertions in the nodes. Each one indicates a bug. */
  readonly fatalErrors: unknown[] = []
  /**
   * The ids of nodes that have no usable log directory left. Outside tests, the worker thread of such a node would
   * exit.
   */
  readonly nodesWithoutStorage = new Set<number>()
  /** How far the wall clock of the nodes is ahead. Their timers are not affected. */
  clockShiftMs = 0
  #restoreCount = 0
  /** Part of the seeds, because a broker needs another incarnation id after a restart. */
  #clusterRestartCount = 0
  readonly #nodes = new Map<number, RunningNode>()
  readonly #networkViews = new Map<number, NetworkView>()
  readonly #connections: ClientConnection[] = []
  readonly #configs: ReadonlyMap<string, string>
  readonly #controllerIds: readonly number[]
  readonly #racks: readonly string[]
  readonly #release: KafkaRelease
  readonly #logDirCount: number
  readonly #security: NodeSecurity | null

  /** Starts a cluster. Resolves when all brokers are ready to serve requests. */
  static async start(options: ClusterFixtureOptions = {}): Promise<ClusterFixture> {
    const fixture = new ClusterFixture(options)
    await fixture.#startNodes(Array.from({ length: options.brokers ?? 1 }, (_, index) => index + 1))
    return fixture
  }

  async #startNodes(brokerIds: readonly number[]): Promise<void> {
    for (const nodeId of this.#controllerIds) {
      this.#nodes.set(nodeId, await startControllerNode(...this.#prepareNodeStart(nodeId)))
    }
    await Promise.all(
      brokerIds.map(async (brokerId) => {
        this.#nodes.set(brokerId, await startBrokerNode(...this.#prepareNodeStart(brokerId)))
      }),
    ) // at most 9 brokers
  }

  /** Restarts the cluster, and returns a copy of the disks from the time in between. */
  async saveSnapshot(): Promise<ReadonlyMap<number, MemoryDisk>> {
    await this.stop()
    const snapshot = new Map([...this.disks].map(([nodeId, disk]) => [nodeId, disk.clone()]))
    this.#clusterRestartCount += 1
    await this.#startNodes(this.brokerIds)
    return snapshot
  }

  /** Restarts the cluster with a copy of these disks. An empty map deletes the data. */
  async restoreSnapshot(snapshot: ReadonlyMap<number, MemoryDisk>): Promise<void> {
    await this.stop()
    this.disks.clear()
    for (const [nodeId, disk] of snapshot) this.disks.set(nodeId, disk.clone())
    this.#restoreCount += 1
    this.#clusterRestartCount += 1
    await this.#startNodes(this.brokerIds)
  }

  private constructor(options: ClusterFixtureOptions) {
    this.#controllerIds = Array.from(
      { length: options.controllers ?? 1 },
      (_, index) => FIRST_CONTROLLER_ID + index,
    )
    this.#racks = options.racks ?? []
    this.#logDirCount = options.logDirs ?? 1
    this.#security = options.security ?? null
    this.#release = options.release ?? NEWEST_RELEASE
    this.#configs = new Map(
      Object.entries({
        'offsets.topic.replication.factor': '1',
        'transaction.state.log.replication.factor': '1',
        'transaction.state.log.min.isr': '1',
        'transaction.state.log.num.partitions': '2',
        'offsets.topic.num.partitions': '2',
        'share.coordinator.state.topic.replication.factor': '1',
        'share.coordinator.state.topic.min.isr': '1',
        'share.coordinator.state.topic.num.partitions': '2',
        'group.initial.rebalance.delay.ms': '0',
        'group.consumer.assignment.interval.ms': '0',
        'group.share.assignment.interval.ms': '0',
        'group.streams.assignment.interval.ms': '0',
        ...options.configs,
      }),
    )
  }

  /** Port of a node. */
  portOf(nodeId: number): number {
    return this.#requireNode(nodeId).port
  }

  /** Opens a new connection, which is closed when the fixture stops. */
  async connect(
    options: { readonly broker?: number; readonly clientId?: string; readonly user?: string } = {},
  ): Promise<ClientConnection> {
    const connection = await ClientConnection.open(
      { clock: systemClock, network: this.#clientNetworkFor(options.user ?? 'admin') },
      {
        host: HOST,
        port: this.portOf(options.broker ?? 1),
        clientId: options.clientId ?? 'test',
        connectTimeoutMs: WAIT_TIMEOUT_MS,
      },
    )
    this.#connections.push(connection)
    return connection
  }

  /**
   * Returns the network for a client. In a secured cluster, its connections authenticate as `username` with SASL/PLAIN.
   */
  #clientNetworkFor(username: string): Network {
    if (this.#security === null) return this.network
    const password = this.#security.users[username] ?? ''
    return createSecuredNetwork(
      { network: this.network, clock: systemClock },
      { sasl: { mechanism: 'PLAIN', username, password }, tls: null },
    )
  }

  /** Sends one request on a new connection. Rejects with NETWORK_EXCEPTION when the broker closes the connection. */
  async call<Req, ReqInput, Res, ResInput>(
    api: ApiCodec<Req, ReqInput, Res, ResInput>,
    request: ReqInput,
    options: CallOptions,
  ): Promise<Res> {
    const connection = await this.connect(options)
    try {
      const { version, timeoutMs = WAIT_TIMEOUT_MS } = options
      return await connection.send(api, request, { version, timeoutMs })
    } finally {
      connection.close()
    }
  }

  /** Creates a topic and waits until all partitions have leaders. Returns the topic id. */
  async topic(
    name: string,
    options: {
      readonly partitions?: number
      readonly configs?: Readonly<Record<string, string>>
      /** One broker per partition, or a list of replicas per partition. */
      readonly assignment?: readonly (number | readonly number[])[]
      /** Wait until these brokers have the topic in their metadata. Default: all. */
      readonly waitForBrokers?: readonly number[]
      /** The timeout for the CreateTopics response. */
      readonly timeoutMs?: number
    } = {},
  ): Promise<Uuid> {
    const response = await this.call(
      createTopics,
      {
        topics: [
          {
            name,
            numPartitions: options.assignment === undefined ? (options.partitions ?? 1) : -1,
            replicationFactor: options.assignment === undefined ? 1 : -1,
            assignments: (options.assignment ?? []).map((replicas, partitionIndex) => ({
              partitionIndex,
              brokerIds: typeof replicas === 'number' ? [replicas] : replicas,
            })),
            configs: Object.entries(options.configs ?? {}).map(([key, value]) => ({ name: key, value })),
          },
        ],
        timeoutMs: options.timeoutMs ?? WAIT_TIMEOUT_MS,
      },
      { version: 7, ...(options.timeoutMs === undefined ? {} : { timeoutMs: options.timeoutMs }) },
    )
    const topic = response.topics[0]
    assert(topic !== undefined, 'the CreateTopics response must contain the topic')
    if (topic.errorCode !== 0)
      throw new KafkaError(errorNameOf(topic.errorCode), `topic ${name}: ${topic.errorMessage}`)
    const waitForBrokers = options.waitForBrokers ?? this.brokerIds
    for (const brokerId of waitForBrokers) await this.#waitUntil(() => this.#hasTopic(topic, brokerId))
    return topic.topicId
  }

  /** Log directories of a node. */
  logDirectoriesOf(nodeId: number): string[] {
    const additionalDirectories = Array.from(
      { length: this.#logDirCount - 1 },
      (_, index) => `/node-${nodeId}.dir-${index + 2}`,
    )
    return [`/node-${nodeId}`, ...additionalDirectories]
  }

  /** Disconnects a node from all other nodes. */
  isolate(nodeId: number): void {
    this.#networkView(nodeId).isolate()
  }

  reconnect(nodeId: number): void {
    this.#networkViews.get(nodeId)?.reconnect()
  }

  /** Kills a broker or controller and starts it again with the same disk. */
  async restart(nodeId: number): Promise<void> {
    this.#networkView(nodeId).isolate()
    await this.#requireNode(nodeId).stop({ isControllerUp: false })
    const start = nodeId >= FIRST_CONTROLLER_ID ? startControllerNode : startBrokerNode
    this.#nodes.set(nodeId, await start(...this.#prepareNodeStart(nodeId)))
  }

  /** Returns the state of a partition from a broker's Metadata response. */
  async partition(topic: string, partition: number, broker: number) {
    const { topics } = await this.call(
      metadata,
      { topics: [{ name: topic }], allowAutoTopicCreation: false },
      { version: 12, broker },
    )
    const state = topics[0]?.partitions.find(({ partitionIndex }) => partitionIndex === partition)
    assert(state !== undefined, 'the Metadata response must contain the partition')
    return state
  }

  /** Waits until `condition` is true. Fails after a timeout. */
  async until(condition: () => boolean | Promise<boolean>): Promise<void> {
    await this.#waitUntil(async () => condition())
  }

  get brokerIds(): readonly number[] {
    return [...this.#nodes.keys()].filter((nodeId) => nodeId < FIRST_CONTROLLER_ID)
  }

  /** Produces one batch. Returns the response for the partition. */
  async produce(
    topic: string,
    batch: BatchInput | Buffer,
    options: {
      readonly partition?: number
      readonly acks?: number
      readonly version?: number
      readonly topicId?: Uuid
      readonly broker?: number
      readonly clientId?: string
    } = {},
  ) {
    const version = options.version ?? 12
    const response = await this.call(
      produce,
      {
        transactionalId: null,
        acks: options.acks ?? -1,
        timeoutMs: WAIT_TIMEOUT_MS,
        topicData: [
          {
            ...(version >= 13 ? { topicId: options.topicId ?? '' } : { name: topic }),
            partitionData: [
              {
                index: options.partition ?? 0,
                records: 'records' in batch ? encodeBatch(batch) : batch,
              },
            ],
          },
        ],
      },
      { ...options, version },
    )
    const partition = response.responses[0]?.partitionResponses[0]
    assert(partition !== undefined, 'the Produce response must contain the partition')
    return partition
  }

  /** Fetches one partition without a fetch session. */
  async fetch(
    topic: string,
    fetchOffset: number,
    options: {
      readonly partition?: number
      readonly maxBytes?: number
      readonly maxWaitMs?: number
      readonly version?: number
      readonly broker?: number
    } = {},
  ) {
    const response = await this.call(
      fetch,
      {
        maxWaitMs: options.maxWaitMs ?? 0,
        minBytes: 1,
        maxBytes: options.maxBytes ?? 1_000_000,
        sessionEpoch: -1,
        topics: [
          {
            topic,
            partitions: [
              {
                partition: options.partition ?? 0,
                fetchOffset,
                partitionMaxBytes: options.maxBytes ?? 1_000_000,
              },
            ],
          },
        ],
      },
      { version: options.version ?? 12, broker: options.broker ?? 1 },
    )
    const partition = response.responses[0]?.partitions[0]
    assert(partition !== undefined, 'the Fetch response must contain the partition')
    return partition
  }

  /** Stops all nodes. Throws if an assertion failed in one of them. */
  async stop(): Promise<void> {
    for (const connection of this.#connections) connection.close()
    await Promise.all(this.brokerIds.map((brokerId) => this.#requireNode(brokerId).stop())) // at most 9 brokers
    await Promise.all(this.#controllerIds.map((nodeId) => this.#requireNode(nodeId).stop())) // at most 9 controllers
    if (this.fatalErrors.length > 0) throw this.fatalErrors[0]
  }

  async #hasTopic(
    { name, topicId }: { readonly name: string; readonly topicId: Uuid },
    broker: number,
  ): Promise<boolean> {
    const { topics } = await this.call(
      metadata,
      { topics: [{ name }], allowAutoTopicCreation: false },
      { version: 12, broker },
    )
    // Compare the ids, because the broker’s metadata can still contain a deleted topic with the same name.
    return topics[0]?.topicId === topicId && topics[0].partitions.every(({ errorCode }) => errorCode === 0)
  }

  async #waitUntil(condition: () => Promise<boolean>): Promise<void> {
    const deadlineMs = systemClock.monotonicMs() + WAIT_TIMEOUT_MS
    while (!(await condition())) {
      assert(systemClock.monotonicMs() < deadlineMs, 'the condition must become true before the timeout')
      await new Promise<void>((resolve) => systemClock.after(CHECK_INTERVAL_MS, resolve))
    }
  }

  #requireNode(nodeId: number): RunningNode {
    const node = this.#nodes.get(nodeId)
    assert(node !== undefined, 'the node must be running', { nodeId })
    return node
  }

  #networkView(nodeId: number): NetworkView {
    const view = this.#networkViews.get(nodeId)
    assert(view !== undefined, 'the node must have been started', { nodeId })
    return view
  }

  #prepareNodeStart(nodeId: number): Parameters<typeof startBrokerNode> {
    const disk = this.disks.get(nodeId) ?? new MemoryDisk()
    this.disks.set(nodeId, disk)
    const view = this.network.createView()
    this.#networkViews.set(nodeId, view)
    const runtime: Runtime = {
      clock: { ...systemClock, nowMs: () => systemClock.nowMs() + this.clockShiftMs },
      random: new SeededRandom(nodeId + 1_000 * this.#clusterRestartCount),
      network: view,
      disk,
      objectStore: this.objectStore,
    }
    const logger = createLogger({
      source: `node-${nodeId}`,
      level: 'debug',
      nowMs: () => systemClock.nowMs(),
      sink: (record) => this.logs.push(record),
    })
    const options = {
      nodeId,
      clusterId: CLUSTER_ID,
      restoreCount: this.#restoreCount,
      host: HOST,
      port: nodeId >= FIRST_CONTROLLER_ID ? CONTROLLER_BASE_PORT + nodeId : 0,
      controllers: this.#controllerIds.map((id) => ({
        nodeId: id,
        host: HOST,
        port: CONTROLLER_BASE_PORT + id,
      })),
      dataDirectory: `/node-${nodeId}`,
      logDirectories: this.logDirectoriesOf(nodeId),
      rack: this.#racks[nodeId - 1] ?? null,
      release: this.#release,
      configs: this.#configs,
      security: this.#security,
      onFatal: (error: unknown) => void this.fatalErrors.push(error),
      onStorageLost: () => {
        this.nodesWithoutStorage.add(nodeId)
        view.isolate() // closes the connections, as if the worker had exited
      },
    }
    return [runtime, options, logger]
  }
}
