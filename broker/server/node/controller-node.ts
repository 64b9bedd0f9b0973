/**
 * A node with the controller role. It opens the metadata log, runs the controller, and accepts connections from brokers
 * and other controllers.
 */

import { BoundedCache, type Logger, MIB } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import { NEWEST_RELEASE } from '../../model/index.ts'
import type { QuorumLeadership } from '../cluster/control-messages.ts'
import { CONTROLLER_LISTENER, usesSasl } from '../cluster/node-security.ts'
import { validateTopicConfigs } from '../config/alter.ts'
import { type BrokerSettings, brokerSettingsFrom } from '../config/broker-settings.ts'
import { type BrokerSecuritySettings, securitySettingsFrom } from '../config/security-settings.ts'
import { brokerConfigSources } from '../controller/config-commands.ts'
import { Controller } from '../controller/controller.ts'
import { QuorumDriver } from '../controller/quorum-driver.ts'
import { TcpQuorumPeers } from '../controller/quorum-peers.ts'
import type { ControllerServices } from '../handlers/controller/services.ts'
import { controllerHandlerTable } from '../handlers/table.ts'
import { LogManager } from '../log/directories/log-manager.ts'
import { DEFAULT_LOG_CONFIG } from '../log/log-types.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import { METADATA_TOPIC, METADATA_TOPIC_ID } from '../metadata/metadata-batches.ts'
import { BrokerChannels } from '../net/broker-channels.ts'
import { Listener } from '../net/listener.ts'
import { claimLogDirectory } from './log-directory.ts'
import { registerControllerMBeans } from './metrics/controller-mbeans.ts'
import { newUuid } from './new-uuid.ts'
import type { NodeOptions, RunningNode } from './node-options.ts'
import { RequestLoop } from './request-loop.ts'
import { createSessionSecurity, readListenerTls } from './security/listener-security.ts'
import { createInitialCredentials, withCredentials } from './security/node-credentials.ts'
import { watchCertificates } from './security/watch-certificates.ts'

/**
 * The controller keeps two metadata snapshots, and deletes the log records that precede the older snapshot. Only
 * whole segments can be deleted, so the segments are small.
 */
const METADATA_LOG_CONFIG = {
  ...DEFAULT_LOG_CONFIG,
  retentionMs: -1,
  retentionBytes: -1,
  segmentBytes: 4 * MIB,
  // Sync every append to disk, because a voter must not lose acknowledged records in a power failure.
  flushMessages: 1,
}

/**
 * Starts a controller, and resolves when the controller is ready to serve requests. Rejects with KafkaError, DiskError
 * or NetworkError.
 */
export async function startControllerNode(
  runtime: Runtime,
  options: NodeOptions,
  logger: Logger,
): Promise<RunningNode> {
  const resources = new AsyncDisposableStack()
  try {
    return await openNode({
      runtime: withCredentials(runtime, 'controller', options),
      options,
      logger,
      resources,
    })
  } catch (error) {
    await resources.disposeAsync()
    throw error
  }
}

const MAX_FORMER_TOPICS = 10_000

/** The arguments that all startup steps share. */
interface StartContext {
  readonly runtime: Runtime
  readonly options: NodeOptions
  readonly logger: Logger
  /** Each step adds the resources that it opens. They are closed when the node stops or fails to start. */
  readonly resources: AsyncDisposableStack
}

async function openNode(context: StartContext): Promise<RunningNode> {
  const { runtime, options, logger, resources } = context
  const configSources = { static: options.configs, dynamicDefault: new Map(), dynamic: new Map() }
  const configs = brokerSettingsFrom(configSources)
  const securitySettings = securitySettingsFrom(configSources)
  const log = openMetadataLog(context)
  const quorum = createQuorum(context, log, configs)
  const controller = new Controller(runtime, {
    settings: {
      nodeId: options.nodeId,
      clusterId: options.clusterId,
      restoreCount: options.restoreCount,
      discardedPositions: options.discardedPositions,
      brokerSessionTimeoutMs: configs.brokerSessionTimeoutMs,
      leaderBalanceIntervalMs: configs.isAutoLeaderRebalanceEnabled
        ? configs.leaderImbalanceCheckIntervalMs
        : null,
      staticConfigs: options.configs,
      release: options.release,
      ...(await createInitialCredentials(options)),
    },
    quorum,
    logger: logger.child('controller'),
  })
  resources.defer(() => controller.stop())
  let ownPort = options.port
  const services = createServices(controller, configs, {
    runtime,
    staticConfigs: options.configs,
    tokenSettings: securitySettings.delegationTokens,
    // If the quorum has only one controller, the port of that controller is not known until its listener is open.
    voters: () =>
      options.controllers.map((voter) =>
        voter.nodeId === options.nodeId ? { ...voter, port: ownPort } : voter,
      ),
  })
  options.onCreated?.({ controller, formerTopics: services.topicCreationSettings.formerTopics })
  const { listener, port } = await openListener(context, { services, configs, settings: securitySettings })
  ownPort = port
  controller.start()
  resources.defer(() => quorum.stop())
  return {
    port,
    listenerPorts: {},
    stop: () => resources.disposeAsync(),
    recordsIn: () => 0,
    metricsSnapshot: () => ({
      diskBytes: log.sizeBytes,
      partitionCount: 1,
      leaderCount: 1,
      connectionCount: listener.connectionCount,
      bytesIn: listener.counters.bytesIn,
      bytesOut: listener.counters.bytesOut,
      recordsIn: 0,
      leadership: controller.isActive ? describeLeadership(controller) : null,
    }),
  }
}

function openMetadataLog({ runtime, options, logger, resources }: StartContext): PartitionLog {
  claimLogDirectory(runtime, options)
  const logManager = LogManager.open({
    directory: options.dataDirectory,
    runtime,
    logger: logger.child('log'),
  })
  resources.defer(() => logManager.close())
  logManager.start()
  return logManager.open({
    topic: METADATA_TOPIC,
    partition: 0,
    topicId: METADATA_TOPIC_ID,
    config: METADATA_LOG_CONFIG,
  })
}

function createQuorum(
  { runtime, options, logger, resources }: StartContext,
  log: PartitionLog,
  configs: BrokerSettings,
): QuorumDriver {
  const addressOf = (nodeId: number) => options.controllers.find((voter) => voter.nodeId === nodeId) ?? null
  const createChannels = (purpose: string) =>
    new BrokerChannels({ runtime, clientId: `controller-${options.nodeId}-${purpose}`, addressOf })
  const [channels, fetchChannels] = [createChannels('votes'), createChannels('fetches')]
  resources.defer(() => {
    channels.close()
    fetchChannels.close()
  })
  return new QuorumDriver({
    nodeId: options.nodeId,
    voters: options.controllers.map(({ nodeId }) => nodeId),
    log,
    runtime,
    peers: new TcpQuorumPeers({
      nodeId: options.nodeId,
      clusterId: options.clusterId,
      channels,
      fetchChannels,
    }),
    timeouts: {
      electionTimeoutMs: configs.quorumElectionTimeoutMs,
      fetchTimeoutMs: configs.quorumFetchTimeoutMs,
    },
    snapshotLimits: {
      maxBytesBetweenSnapshots: configs.maxMetadataBytesBetweenSnapshots,
      maxIntervalMs: configs.maxMetadataSnapshotIntervalMs,
    },
    logger: logger.child('quorum'),
    onFatal: options.onFatal,
  })
}

interface ListenerInputs {
  readonly services: ControllerServices
  readonly configs: BrokerSettings
  readonly settings: BrokerSecuritySettings
}

async function openListener(
  { runtime, options, logger, resources }: StartContext,
  { services, configs, settings }: ListenerInputs,
): Promise<{ listener: Listener; port: number }> {
  const { security } = options
  const { controller } = services
  const listenerSettings = security?.controller ?? { name: CONTROLLER_LISTENER, protocol: 'PLAINTEXT' }
  const securityContext = {
    settings,
    security,
    access: null,
    image: controller.image,
    clock: runtime.clock,
    logger,
  }
  const processor = new RequestLoop({
    handlers: controllerHandlerTable,
    listener: listenerSettings.name,
    security: createSessionSecurity(listenerSettings, securityContext),
    release: NEWEST_RELEASE,
    services,
    logger: logger.child('requests'),
    ready: Promise.resolve(),
    onFatal: options.onFatal,
    metrics: options.mbeans?.requests,
  })
  const listener = new Listener(runtime, logger.child('listener'), {
    host: options.host,
    port: options.port,
    maxRequestBytes: configs.socketRequestMaxBytes,
    maxBytesBeforeAuthentication: usesSasl(listenerSettings.protocol)
      ? settings.maxBytesBeforeAuthentication
      : undefined,
    maxIdleMs: configs.connectionsMaxIdleMs,
    limits: () => configs,
    tls: readListenerTls(listenerSettings, securityContext),
    processor,
  })
  if (options.mbeans !== undefined) {
    options.mbeans.addListener(listenerSettings.name, listener, processor.authenticationCounts)
    registerControllerMBeans(options.mbeans, controller, runtime.clock)
  }
  const port = await listener.open()
  resources.defer(() => listener.close())
  resources.defer(watchCertificates(listener, listenerSettings, securityContext))
  return { listener, port }
}

function describeLeadership({ image, quorum }: Controller): QuorumLeadership {
  const fencedBrokers = [...image.brokers.values()].filter(({ isFenced }) => isFenced)
  return { epoch: quorum.epoch, fencedBrokers: fencedBrokers.map(({ brokerId }) => brokerId) }
}

function createServices(
  controller: Controller,
  configs: BrokerSettings,
  {
    runtime,
    staticConfigs,
    tokenSettings,
    voters,
  }: {
    readonly runtime: Runtime
    readonly staticConfigs: ReadonlyMap<string, string>
    readonly tokenSettings: ControllerServices['tokenSettings']
    readonly voters: ControllerServices['voters']
  },
): ControllerServices {
  return {
    controller,
    voters,
    clock: runtime.clock,
    tokenSettings,
    isDeleteTopicEnabled: configs.isDeleteTopicEnabled,
    topicCreationSettings: {
      defaultPartitionCount: configs.numPartitions,
      defaultReplicationFactor: configs.defaultReplicationFactor,
      random: runtime.random,
      newTopicId: () => newUuid(runtime.random),
      formerTopics: new BoundedCache(MAX_FORMER_TOPICS),
      checkConfigs: (topicConfigs) =>
        validateTopicConfigs(topicConfigs, brokerConfigSources(controller.image, staticConfigs)),
      staticConfigs,
    },
    handlers: () => controllerHandlerTable,
  }
}
