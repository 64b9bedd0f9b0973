/**
 * A node with the broker role. It opens its logs and its listeners, registers with the controller and replays
 * the metadata log. The broker starts serving clients when the controller unfences it. `broker-components.ts` creates
 * its parts.
 */

import { type Logger, runInSlices, SECOND_MS } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { FailedDirectory } from '../log/directories/log-directories.ts'
import type { ImageChanges } from '../metadata/cluster-image.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { BrokerComponents } from './broker-components.ts'
import { BrokerLifecycle } from './broker-lifecycle.ts'
import { BROKER_STATE } from './metrics/broker-mbeans.ts'
import { newUuid } from './new-uuid.ts'
import type { NodeOptions, RunningNode } from './node-options.ts'
import { storeConsumerPositions } from './store-consumer-positions.ts'

/** Time limit for reading the metadata log at startup. */
const CATCH_UP_TIMEOUT_MS = 30 * SECOND_MS

const CATCH_UP_POLL_INTERVAL_MS = 2

/**
 * Starts a broker, and resolves when the broker is ready to serve clients. Rejects with KafkaError, DiskError or
 * NetworkError.
 */
export async function startBrokerNode(
  runtime: Runtime,
  options: NodeOptions,
  logger: Logger,
): Promise<RunningNode> {
  const node = new BrokerNode(runtime, options, logger)
  try {
    await node.start()
    return node
  } catch (error) {
    await node.closeAfterFailedStart()
    throw error
  }
}

class BrokerNode implements RunningNode {
  readonly #runtime: Runtime
  readonly #options: NodeOptions
  readonly #logger: Logger
  readonly #resources = new AsyncDisposableStack()
  readonly #readyForClients = Promise.withResolvers<void>()
  readonly #components: BrokerComponents
  #lifecycle: BrokerLifecycle | null = null
  #hasAppliedMetadata = false
  #state: number = BROKER_STATE.starting

  constructor(runtime: Runtime, options: NodeOptions, logger: Logger) {
    if (options.controllers.length === 0)
      throw new KafkaError('INVALID_CONFIG', 'A broker requires a controller')
    this.#runtime = runtime
    this.#options = options
    this.#logger = logger
    this.#components = new BrokerComponents(runtime, options, {
      logger,
      resources: this.#resources,
      ready: this.#readyForClients.promise,
      brokerEpoch: () => this.#lifecycle?.brokerEpoch,
      state: () => this.#state,
      onMetadataChange: (changes) => this.#applyMetadataChanges(changes),
      onDirectoryFailed: (directory) => this.#onDirectoryFailed(directory),
    })
  }

  get port(): number {
    return this.#components.listeners.port
  }

  get listenerPorts(): RunningNode['listenerPorts'] {
    return this.#components.listeners.ports
  }

  async start(): Promise<void> {
    const { listeners, logs, metadataFollower, replicas } = this.#components
    this.#resources.defer(() => listeners.close())
    await listeners.open()
    for (const [name, value] of listeners.configs) this.#components.staticConfigs.set(name, value)
    const lifecycle = new BrokerLifecycle({
      clock: this.#runtime.clock,
      channel: this.#components.controllerChannel,
      logger: this.#logger.child('lifecycle'),
      identity: {
        brokerId: this.#options.nodeId,
        clusterId: this.#options.clusterId,
        incarnationId: newUuid(this.#runtime.random),
        endpoints: listeners.endpoints,
        rack: this.#options.rack,
        previousBrokerEpoch: logs.previousBrokerEpoch,
        onlineDirectories: () => logs.onlineIds,
        failedDirectories: () => logs.failedIds,
        cordonedDirectories: () => logs.cordonedIds,
      },
      heartbeatIntervalMs: this.#components.settings.brokerHeartbeatIntervalMs,
      metadataOffset: () => metadataFollower.image.lastOffset,
    })
    this.#lifecycle = lifecycle
    await lifecycle.register()
    this.#runInBackground(metadataFollower.run(lifecycle.brokerEpoch))
    this.#resources.defer(() => metadataFollower.stop())
    await this.#waitForMetadata(() => this.#hasAppliedMetadata)
    await replicas.whenUpToDate()
    replicas.removeStrayReplicas()
    this.#components.remoteLogs.removeDeletedTopics()
    await lifecycle.waitUntilUnfenced()
    await this.#waitForMetadata(
      () => metadataFollower.image.brokers.get(this.#options.nodeId)?.isFenced === false,
    )
    this.#runInBackground(lifecycle.run())
    this.#state = BROKER_STATE.running
    this.#readyForClients.resolve()
  }

  async stop({ isControllerUp } = { isControllerUp: true }): Promise<void> {
    this.#state = BROKER_STATE.pendingControlledShutdown
    const { disk } = this.#runtime
    storeConsumerPositions(this.#components, {
      disk,
      directory: this.#options.dataDirectory,
      logger: this.#logger,
    })
    if (!isControllerUp) this.#lifecycle?.stopWithoutControlledShutdown('the controller is down')
    else if (!this.#components.settings.isControlledShutdownEnabled)
      this.#lifecycle?.stopWithoutControlledShutdown('controlled.shutdown.enable is false')
    else await this.#lifecycle?.shutDown()
    await this.#resources.disposeAsync()
  }

  /** Closes all resources after a failed start. */
  async closeAfterFailedStart(): Promise<void> {
    await this.#resources.disposeAsync()
  }

  recordsIn(): number {
    return this.#components.replicas.recordsIn
  }

  metricsSnapshot() {
    const { listeners, replicas } = this.#components
    let partitionCount = 0
    let leaderCount = 0
    let diskBytes = 0
    for (const partition of replicas.partitions()) {
      partitionCount += 1
      if (partition.isLeader) leaderCount += 1
      diskBytes += partition.log.sizeBytes
    }
    return {
      diskBytes,
      partitionCount,
      leaderCount,
      connectionCount: listeners.connectionCount,
      bytesIn: listeners.bytesIn,
      bytesOut: listeners.bytesOut,
      recordsIn: replicas.recordsIn,
      leadership: null,
    }
  }

  /**
   * Reports a failed log directory to the controller immediately. Stops the broker if all its log directories have
   * failed.
   */
  #onDirectoryFailed(failedDirectory: FailedDirectory): void {
    this.#components.replicas.markDirectoryOffline(failedDirectory)
    if (this.#components.logs.online.length > 0) {
      this.#lifecycle?.triggerHeartbeat()
      return
    }
    const message =
      'All log directories of the broker have failed, so the broker stops. Repair a directory and start the broker again'
    this.#logger.error(message, { lastPath: failedDirectory.path })
    this.#options.onStorageLost(new KafkaError('KAFKA_STORAGE_ERROR', `${message} (${failedDirectory.path})`))
  }

  #applyMetadataChanges(changes: ImageChanges): void {
    const { accessControl, configs, metadataFollower, quotas, remoteLogs, replicas } = this.#components
    this.#hasAppliedMetadata = true
    if (changes.haveQuotasChanged) quotas.update(metadataFollower.image.security.quotas)
    if (changes.haveAclsChanged) accessControl?.replaceAcls(metadataFollower.image.security.acls.values())
    for (const { type, name } of changes.configResources) {
      configs.invalidate(type, name)
      if (type === CONFIG_RESOURCE.TOPIC) replicas.applySettings(name)
    }
    if (changes.configResources.some(({ type }) => type === CONFIG_RESOURCE.BROKER))
      this.#applyBrokerConfigs()
    for (const topic of changes.removedTopics.values()) {
      configs.invalidate(CONFIG_RESOURCE.TOPIC, topic.name)
      replicas.metrics.topics.removeTopic(topic.name)
    }
    replicas.apply(changes)
    if (changes.removedTopics.size > 0) remoteLogs.removeDeletedTopics()
  }

  /** Reapplies the settings of all local topics, because topic configs inherit from broker configs. */
  #applyBrokerConfigs(): void {
    const { logs, objectStore, remoteLogs, replicas, settings } = this.#components
    if (logs.cordon(settings.cordonedLogDirs)) this.#lifecycle?.triggerHeartbeat()
    if (objectStore.dropIfChanged()) remoteLogs.reset()
    const topics = new Set([...replicas.partitions()].map((partition) => partition.topic)).values()
    runInSlices(this.#runtime.clock, () => {
      const { value: topic } = topics.next()
      if (topic !== undefined) replicas.applySettings(topic)
      return topic !== undefined
    })
  }

  /**
   * Treats a rejection of `task` as fatal. Background tasks handle every KafkaError themselves, so a rejection
   * indicates a bug.
   */
  #runInBackground(task: Promise<void>): void {
    task.catch((error: unknown) => this.#options.onFatal(error))
  }

  async #waitForMetadata(condition: () => boolean): Promise<void> {
    const { clock } = this.#runtime
    const deadlineMs = clock.monotonicMs() + CATCH_UP_TIMEOUT_MS
    while (!condition()) {
      if (clock.monotonicMs() > deadlineMs) {
        throw new KafkaError('REQUEST_TIMED_OUT', 'The broker could not read the metadata log in time')
      }
      await new Promise<void>((resolve) => clock.after(CATCH_UP_POLL_INTERVAL_MS, resolve))
    }
  }
}
