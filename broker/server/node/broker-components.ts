/** Creates the components of a broker, and connects them. `broker-node.ts` starts and stops them. */

import type { Logger } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import { alterPartition } from '../../protocol/generated/alter-partition.ts'
import { assignReplicasToDirs } from '../../protocol/generated/assign-replicas-to-dirs.ts'
import type { AccessControl } from '../../security/index.ts'
import { BrokerLogLevels } from '../config/broker-log-levels.ts'
import type { BrokerSettings } from '../config/broker-settings.ts'
import { securitySettingsFrom } from '../config/security-settings.ts'
import { GroupCoordinator } from '../group/coordinator.ts'
import { AssignmentTimes } from '../handlers/assignment-times.ts'
import { FetchSessionCache } from '../handlers/fetch/sessions.ts'
import { isInternalTopic } from '../handlers/internal-topics.ts'
import { RejectedFirstBatches } from '../handlers/produce/rejected-first-batches.ts'
import { ProducerIdManager } from '../handlers/producer-id-manager.ts'
import type { BrokerServices } from '../handlers/services.ts'
import { brokerHandlerTable } from '../handlers/table.ts'
import { TopicLookups } from '../handlers/topic-lookups.ts'
import { type FailedDirectory, LogDirectories } from '../log/directories/log-directories.ts'
import { RemoteLogManager } from '../log/remote/remote-log-manager.ts'
import { RemoteStore } from '../log/remote/remote-store.ts'
import { ClusterConfigs } from '../metadata/cluster-configs.ts'
import type { ClusterImage, ImageChanges } from '../metadata/cluster-image.ts'
import { CONFIG_RESOURCE } from '../metadata/configs.ts'
import { featureLevel } from '../metadata/features.ts'
import { NO_LEADER } from '../metadata/topics.ts'
import { BrokerChannels } from '../net/broker-channels.ts'
import { ClientQuotas } from '../quota/client-quotas.ts'
import { partitionForKey } from '../replication/partition-for-key.ts'
import { ReplicaManager } from '../replication/replica-manager.ts'
import { ClientTelemetry } from '../telemetry/client-telemetry.ts'
import { TRANSACTIONS_TOPIC, TransactionCoordinator } from '../transaction/coordinator.ts'
import { TransactionMarkerSender } from '../transaction/markers.ts'
import { TransactionVerifier } from '../transaction/verifier.ts'
import { AutoTopicCreator } from './auto-topic-creator.ts'
import { BrokerListeners } from './broker-listeners.ts'
import { ConfiguredStore } from './configured-store.ts'
import { TcpControllerChannel } from './controller-channel.ts'
import { tryClaimLogDirectory } from './log-directory.ts'
import { MetadataFollower, NO_REPLICA_ID } from './metadata-follower.ts'
import { registerBrokerMBeans } from './metrics/broker-mbeans.ts'
import { registerRemoteLogMBeans } from './metrics/remote-log-mbeans.ts'
import { newUuid } from './new-uuid.ts'
import type { NodeOptions } from './node-options.ts'
import { QuorumLeaderTracker } from './quorum-leader-tracker.ts'
import { SchemaCache } from './schema-cache.ts'
import { AuditLog } from './security/audit-log.ts'
import { createAccessControl } from './security/listener-security.ts'
import { withCredentials } from './security/node-credentials.ts'
import { createShareGroupComponents, type ShareGroupComponents } from './share-groups.ts'
import { isVoter, staticConfigsOf } from './static-configs.ts'

/** What the components need from their node. */
interface ComponentOwner {
  readonly logger: Logger
  readonly resources: AsyncDisposableStack
  /** Resolves when the broker may serve clients. */
  readonly ready: Promise<void>
  /** Returns undefined until the node starts. */
  readonly brokerEpoch: () => number | undefined
  /** Returns one of `BROKER_STATE`. */
  readonly state: () => number
  readonly onMetadataChange: (changes: ImageChanges) => void
  readonly onDirectoryFailed: (directory: FailedDirectory) => void
}

/** The components of one broker. The public ones are those that its node controls. */
export class BrokerComponents {
  readonly #runtime: Runtime
  readonly #options: NodeOptions
  readonly #logger: Logger
  readonly #owner: ComponentOwner
  readonly #resources: AsyncDisposableStack
  readonly metadataFollower: MetadataFollower
  /**
   * The static configs of the broker. The node adds the listener configs once the ports are known, before the broker
   * serves clients.
   */
  readonly staticConfigs: Map<string, string>
  readonly configs: ClusterConfigs
  readonly controllerChannel: TcpControllerChannel
  readonly logs: LogDirectories
  readonly objectStore: ConfiguredStore
  readonly remoteLogs: RemoteLogManager
  readonly #assignments = new AssignmentTimes()
  readonly #lookups = new TopicLookups()
  readonly replicas: ReplicaManager
  readonly groups: GroupCoordinator
  readonly #transactionCoordinator: TransactionCoordinator
  readonly #transactionVerifier: TransactionVerifier
  readonly #shareGroups: ShareGroupComponents
  readonly #autoTopicCreator: AutoTopicCreator
  readonly #producerIdManager: ProducerIdManager
  readonly #schemaCache: SchemaCache
  readonly accessControl: AccessControl | null
  readonly quotas: ClientQuotas
  readonly listeners: BrokerListeners

  /** Adds what must be closed to `owner.resources`. */
  constructor(baseRuntime: Runtime, options: NodeOptions, owner: ComponentOwner) {
    const { logger } = owner
    this.#owner = owner
    this.#resources = owner.resources
    const runtime = withCredentials(baseRuntime, 'interBroker', options)
    const controllerRuntime = withCredentials(baseRuntime, 'controller', options)
    this.#runtime = runtime
    this.#options = options
    this.#logger = logger
    // Long polls for metadata use their own connection, so that they do not delay heartbeats.
    const quorumLeader = new QuorumLeaderTracker(options.controllers)
    const clientId = `broker-${options.nodeId}`
    const metadataChannel = new TcpControllerChannel(controllerRuntime, quorumLeader, clientId)
    this.controllerChannel = new TcpControllerChannel(controllerRuntime, quorumLeader, clientId)
    this.#resources.defer(() => this.controllerChannel.close())
    this.#resources.defer(() => metadataChannel.close())
    this.metadataFollower = new MetadataFollower({
      clock: runtime.clock,
      channel: metadataChannel,
      logger: logger.child('metadata'),
      replicaId: isVoter(options) ? NO_REPLICA_ID : options.nodeId,
      leader: quorumLeader,
      onChange: owner.onMetadataChange,
    })
    const { image } = this.metadataFollower
    const directories = options.logDirectories.map((path) =>
      tryClaimLogDirectory(runtime, { ...options, path }),
    )
    this.staticConfigs = staticConfigsOf(options)
    this.configs = new ClusterConfigs({ image, brokerId: options.nodeId, static: this.staticConfigs })
    this.logs = LogDirectories.open({
      directories,
      runtime,
      logger: logger.child('log'),
      settings: this.configs.broker.log,
    })
    this.#resources.defer(() => this.logs.close(this.#owner.brokerEpoch()))
    this.logs.cordon(this.settings.cordonedLogDirs)
    this.logs.start()
    this.objectStore = new ConfiguredStore(baseRuntime, options, this.configs)
    this.remoteLogs = this.#createRemoteLogManager()
    this.replicas = this.#createReplicaManager()
    this.logs.onFailed(owner.onDirectoryFailed)
    this.#autoTopicCreator = new AutoTopicCreator(
      this.controllerChannel,
      () => this.settings,
      logger.child('topics'),
    )
    this.#shareGroups = this.#createShareGroupComponents()
    this.groups = this.#createGroupCoordinator()
    this.#producerIdManager = new ProducerIdManager(this.controllerChannel, () => ({
      brokerId: options.nodeId,
      brokerEpoch: this.#owner.brokerEpoch() ?? -1,
    }))
    this.#transactionVerifier = this.#createTransactionVerifier()
    this.#transactionCoordinator = this.#createTransactionCoordinator()
    this.quotas = new ClientQuotas(
      runtime.clock,
      () => this.settings.quotaWindow,
      options.security?.internal.username,
    )
    const bootstrapServers = () => bootstrapServersOf(image)
    this.#schemaCache = new SchemaCache({ runtime, logger: logger.child('schemas'), bootstrapServers })
    this.#resources.defer(() => this.#schemaCache.stop())
    this.accessControl = this.#createAccessControl()
    this.listeners = this.#createListeners()
    options.onCreated?.({
      logs: this.logs,
      replicas: this.replicas,
      image,
      assignments: this.#assignments,
      lookups: this.#lookups,
      share: this.#shareGroups.service,
      responsePools: this.listeners.responsePools,
    })
  }

  get settings(): BrokerSettings {
    return this.configs.broker
  }

  #createRemoteLogManager(): RemoteLogManager {
    const { clusterId, dataDirectory, onFatal } = this.#options
    const remoteLogs = new RemoteLogManager({
      runtime: this.#runtime,
      store: new RemoteStore(this.#runtime.clock, `${clusterId}/`, () => this.objectStore.open()),
      image: this.metadataFollower.image,
      usageFile: this.#runtime.disk.join(dataDirectory, '.remote-storage-used'),
      intervalMs: this.settings.remoteLogTaskIntervalMs,
      logger: this.#logger.child('remote'),
      onReadable: ({ topic, partition, isClosed }) => {
        const replica = isClosed ? undefined : this.replicas.find(topic, partition)
        if (replica !== undefined) this.replicas.wake(replica)
      },
      onFatal,
    })
    this.#resources.defer(() => remoteLogs.stop())
    return remoteLogs
  }

  #createReplicaManager(): ReplicaManager {
    const replicas = new ReplicaManager({
      brokerId: this.#options.nodeId,
      logs: this.logs,
      remoteLogs: this.remoteLogs,
      logger: this.#logger.child('replicas'),
      runtime: this.#runtime,
      image: this.metadataFollower.image,
      topicSettings: (topic) => {
        const settings = this.configs.topic(topic)
        // Coordinators load their partitions from the local disk.
        if (isInternalTopic(topic))
          return { ...settings, logConfig: { ...settings.logConfig, isRemoteStorageEnabled: false } }
        const { image } = this.metadataFollower
        const restore = image.restore.logSettingsOf(image.topics.get(topic)?.topicId ?? '')
        return restore === undefined
          ? settings
          : { ...settings, logConfig: { ...settings.logConfig, restore } }
      },
      settings: () => this.configs.broker,
      brokerEpoch: () => this.#owner.brokerEpoch() ?? -1,
      alterPartition: (request) => this.controllerChannel.send(alterPartition, request),
      assignReplicas: (request) => this.controllerChannel.send(assignReplicasToDirs, request),
      onFatal: this.#options.onFatal,
    })
    this.#resources.defer(() => replicas.stop())
    return replicas
  }

  /**
   * Creates channels to the other brokers. The channels close when this broker stops. `purpose` is part of the client
   * id.
   */
  #createChannels(purpose: string): BrokerChannels {
    const channels = new BrokerChannels({
      runtime: this.#runtime,
      clientId: `broker-${this.#options.nodeId}-${purpose}`,
      addressOf: (brokerId) => this.metadataFollower.image.brokers.get(brokerId)?.endpoints[0] ?? null,
    })
    this.#resources.defer(() => channels.close())
    return channels
  }

  #createShareGroupComponents(): ShareGroupComponents {
    const shareGroups = createShareGroupComponents({
      release: this.#options.release,
      brokerId: this.#options.nodeId,
      runtime: this.#runtime,
      logger: this.#logger.child('share'),
      image: this.metadataFollower.image,
      configs: this.configs,
      replicas: this.replicas,
      channels: this.#createChannels('share'),
      requestTopicCreation: (topics) => this.#autoTopicCreator.requestCreation(topics),
      onFatal: this.#options.onFatal,
    })
    this.#resources.defer(() => shareGroups.stop())
    for (const listener of shareGroups.listeners) this.replicas.addListener(listener)
    return shareGroups
  }

  #createGroupCoordinator(): GroupCoordinator {
    const coordinator = new GroupCoordinator({
      runtime: this.#runtime,
      replicas: this.replicas,
      image: this.metadataFollower.image,
      settings: () => this.configs.broker.groups,
      groupSettings: (groupId) => this.configs.group(groupId),
      shareStates: this.#shareGroups.service.store,
      logger: this.#logger.child('groups'),
      onMemberTimeout: (member) => this.#options.observer?.reporter.observe({ type: 'timeout', ...member }),
    })
    this.#resources.defer(() => coordinator.stop())
    this.replicas.addListener(coordinator)
    return coordinator
  }

  #createTransactionVerifier(): TransactionVerifier {
    return new TransactionVerifier({
      clock: this.#runtime.clock,
      channels: this.#createChannels('verify'),
      findCoordinator: (transactionalId) =>
        findTransactionCoordinator(this.metadataFollower.image, transactionalId),
      settings: () => this.configs.broker.transactions,
      onFatal: this.#options.onFatal,
    })
  }

  #createTransactionCoordinator(): TransactionCoordinator {
    const { image } = this.metadataFollower
    const { onFatal } = this.#options
    const logger = this.#logger.child('transactions')
    const channels = this.#createChannels('markers')
    const coordinator = new TransactionCoordinator({
      runtime: this.#runtime,
      replicas: this.replicas,
      markers: new TransactionMarkerSender({ clock: this.#runtime.clock, logger, image, channels, onFatal }),
      logger,
      partitionOf: (transactionalId) => partitionForKey(image, TRANSACTIONS_TOPIC, transactionalId),
      settings: () => this.configs.broker.transactions,
      onTimeout: (transactionalId) =>
        this.#options.observer?.reporter.observe({ type: 'transactionTimeout', transactionalId }),
      nextProducerId: () => this.#producerIdManager.next(),
      restore: () => image.restore.record,
      transactionVersion: () => featureLevel(image, 'transaction.version'),
      onFatal,
    })
    this.#resources.defer(() => coordinator.stop())
    this.replicas.addListener(coordinator)
    return coordinator
  }

  #createAccessControl(): AccessControl | null {
    const auditLog = new AuditLog({
      runtime: this.#runtime,
      logger: this.#logger.child('audit'),
      bootstrapServers: () => bootstrapServersOf(this.metadataFollower.image),
    })
    this.#resources.defer(() => auditLog.stop())
    const settings = securitySettingsFrom(this.configs.sources)
    return createAccessControl(
      { settings, logger: this.#logger.child('access') },
      this.#options.security,
      auditLog.add,
    )
  }

  #createListeners(): BrokerListeners {
    const { host, port, security, unsecuredListeners = [], mbeans, release, onFatal } = this.#options
    const services = this.#createServices()
    if (mbeans !== undefined) registerRemoteLogMBeans(mbeans.registry, this.remoteLogs)
    if (mbeans !== undefined)
      registerBrokerMBeans(mbeans, services, { follower: this.metadataFollower, state: this.#owner.state })
    return new BrokerListeners({
      runtime: this.#runtime,
      logger: this.#logger,
      host,
      port,
      security,
      unsecuredListeners,
      access: this.accessControl,
      settings: securitySettingsFrom(this.configs.sources),
      configs: () => this.settings,
      services,
      mbeans,
      observer: this.#options.observer,
      release,
      ready: this.#owner.ready,
      onFatal,
    })
  }

  #createServices(): BrokerServices {
    return {
      brokerId: this.#options.nodeId,
      clusterId: this.#options.clusterId,
      release: this.#options.release,
      runtime: this.#runtime,
      logger: this.#logger.child('requests'),
      assignments: this.#assignments,
      lookups: this.#lookups,
      logLevels: new BrokerLogLevels(this.#logger.levels),
      image: this.metadataFollower.image,
      configs: this.configs,
      replicas: this.replicas,
      logs: this.logs,
      groups: this.groups,
      controller: this.controllerChannel,
      fetchSessions: new FetchSessionCache(this.#runtime, this.settings.fetchSessionCacheSlots),
      transactions: this.#transactionCoordinator,
      verifier: this.#transactionVerifier,
      rejectedFirstBatches: new RejectedFirstBatches(this.#runtime.clock),
      producerIds: this.#producerIdManager,
      quotas: this.quotas,
      tokenSecretKey: securitySettingsFrom(this.configs.sources).delegationTokens.secretKey,
      requestTopicCreation: (topics) => this.#autoTopicCreator.requestCreation(topics),
      schemas: this.#schemaCache,
      share: this.#shareGroups.service,
      telemetry: new ClientTelemetry({
        clock: this.#runtime.clock,
        newId: () => newUuid(this.#runtime.random),
        subscriptions: () => telemetrySubscriptionsOf(this.metadataFollower.image),
        maxBytes: () => this.settings.telemetryMaxBytes,
      }),
      handlers: () => brokerHandlerTable,
    }
  }
}

/**
 * Returns the id of the broker that coordinates a transactional id, or null. The coordinator is the leader of the
 * `__transaction_state` partition that the id maps to.
 */
function findTransactionCoordinator(image: ClusterImage, transactionalId: string): number | null {
  const partition = partitionForKey(image, TRANSACTIONS_TOPIC, transactionalId)
  const leaderId = image.topics.get(TRANSACTIONS_TOPIC)?.partitions[partition]?.leaderId
  return leaderId === undefined || leaderId === NO_LEADER ? null : leaderId
}

/** Returns `host:port` of the inter-broker listener of every registered broker. */
function bootstrapServersOf({ brokers }: ClusterImage): string[] {
  return [...brokers.values()].flatMap(({ endpoints: [endpoint] }) =>
    endpoint === undefined ? [] : [`${endpoint.host}:${endpoint.port}`],
  )
}

/** Returns the configs of all client metrics subscriptions. */
function telemetrySubscriptionsOf({ configs }: ClusterImage) {
  const { CLIENT_METRICS } = CONFIG_RESOURCE
  return configs.resourceNames(CLIENT_METRICS).map((name) => configs.get(CLIENT_METRICS, name))
}
