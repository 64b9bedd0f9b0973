/**
 * Starts a Kafka cluster in this process, for test suites and scripts: `const cluster = await
 * startCluster()`. Connect any Kafka client to `cluster.bootstrap`, and call `await cluster.stop()` at the
 * end.
 */

import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { assert, type LogLevel } from '../base/index.ts'
import { checkDrain, createClientRuntime, drainBroker, KafkaClient } from '../client/index.ts'
import type { ConnectOptions } from '../ecosystem/connect/index.ts'
import type { KsqlOptions } from '../ecosystem/ksql/index.ts'
import type { RestProxyOptions } from '../ecosystem/rest-proxy/index.ts'
import { type ApplicationLab, type KafkaRelease, NEWEST_RELEASE, parseRelease } from '../model/index.ts'
import {
  type ClientSettings,
  type Isolation,
  type ListenerLayout,
  type ListenerSettings,
  LocalCluster,
  newUuid,
  Observers,
  type PasswordStore,
  type PortChange,
  prepareSecurity,
  RACK_AWARE_SELECTOR,
  type RemovalSteps,
  resolveListenerLayout,
  type SecurityProtocol,
} from '../server/index.ts'
import { systemClock, systemRandom } from '../system/index.ts'
import { attachLab } from './cluster-lab.ts'
import {
  type ContainerAddresses,
  type ContainerOptions,
  containerAddressesOf,
  createContainerListener,
  exposureWarnings,
} from './container-access.ts'
import { bootstrapOf, DEPLOYMENT_ADMIN, type DeploymentAccess, type DeploymentReport } from './deployment.ts'
import { internalCredentials } from './internal-access.ts'
import { labOf } from './labs.ts'
import {
  type ClusterProtocol,
  checkContainers,
  checkEphemeral,
  checkSecurity,
  checkStartOptions,
  stringifyConfigs,
} from './start-options.ts'
import { type ClusterServices, printServiceError, SERVICE_NAMES, startServices } from './start-services.ts'
import { PROFILE_CONFIGS, type TimerProfile } from './timer-profiles.ts'

/** Options of `startCluster`. All are optional. */
export interface StartClusterOptions {
  /** Number of brokers, 1 to 9. Default: 3. */
  readonly brokers?: number
  /**
   * Number of controllers, 1 to 5. With 3 controllers, the cluster tolerates the failure of one controller. Default: 1,
   * or the number stored in `dataDir`.
   */
  readonly controllers?: number
  /**
   * True to run the controllers on the first brokers (KRaft combined mode) instead of on separate nodes. Default:
   * false, or the value stored in `dataDir`.
   */
  readonly combined?: boolean
  /** Port of broker 1. The other brokers use the next ports. Default: 0, which selects free ports. */
  readonly port?: number
  /** Data directory. Default: a new temporary directory. */
  readonly dataDir?: string
  /**
   * True to delete the data when the cluster stops. Default: true if `dataDir` is not set. The value `true` is rejected
   * if `dataDir` already contains a cluster.
   */
  readonly ephemeral?: boolean
  /** Where each node runs: in a thread of this process (default) or in its own process. */
  readonly isolation?: Isolation
  /**
   * Log directories per broker, 1 to 8. Default: 1. If one directory fails, the broker still serves the partitions in
   * the other directories.
   */
  readonly logDirs?: number
  /**
   * Selects the timeouts. With `fast`, leadership moves away from a failed broker in about two seconds. With `kafka`
   * (default), the cluster uses Kafka's default timeouts.
   */
  readonly profile?: TimerProfile
  /** The Kafka release that the cluster emulates, `2.8` to `4.4`. Default: the newest release. */
  readonly kafkaVersion?: string
  /** Racks, assigned to the brokers round-robin, for example `['a', 'b', 'c']`. Default: none. */
  readonly racks?: readonly string[]
  /** The OTLP/HTTP address to which each node pushes its metrics. Default: none. */
  readonly otlp?: string | undefined
  /** Broker configs by their Kafka names, for example `{ 'auto.create.topics.enable': false }`. */
  readonly configs?: Readonly<Record<string, string | number | boolean>>
  readonly logLevel?: LogLevel
  /** True to keep the newest requests of applications for `clients.requests()`. Default: false. */
  readonly keepRequests?: boolean
  /** True to start a schema registry on a free port. Default: false. */
  readonly schemaRegistry?: boolean
  /** True, or its options, to start Kafka Connect on a free port. Default: false. */
  readonly connect?: boolean | ConnectOptions
  /** True, or its options, to start streaming SQL with ksqlDB's REST API on a free port. Default: false. */
  readonly ksql?: boolean | KsqlOptions
  /** True, or its options, to start a REST proxy on a free port. Default: false. */
  readonly restProxy?: boolean | RestProxyOptions
  /**
   * The security protocol for clients: `ssl`, `sasl_plaintext` or `sasl_ssl`. `RunningCluster.client` then contains the
   * client settings. Default: no authentication and no encryption.
   */
  readonly security?: ClusterProtocol
  /**
   * Additional listeners. Without `security`, their protocol must be PLAINTEXT. With `security`, the configs
   * `inter.broker.listener.name` and `controller.listener.names` can refer to these listeners.
   */
  readonly listeners?: readonly AdditionalListener[]
  /**
   * Makes the brokers and the schema registry reachable from containers, at the addresses in
   * `RunningCluster.containers`. Default: false.
   */
  readonly containers?: boolean | ContainerOptions
  /**
   * YAML files or folders with the topics, schemas, users and connectors that the cluster starts with. The services
   * that they need start too. A Strimzi `Kafka` resource gives defaults for `brokers`, `kafkaVersion` and `configs`.
   */
  readonly apply?: string | readonly string[]
  /**
   * Compose files, whose brokers, ports, listeners, users, configs, topics and services the cluster takes. With
   * `port: 0`, it uses free ports instead of those of the files.
   */
  readonly compose?: string | readonly string[]
  /** In Compose files with several clusters, a broker of the one to start. Default: the first that publishes a port. */
  readonly composeService?: string
  /** Like `compose`, for the `server.properties` of each broker. */
  readonly serverProperties?: string | readonly string[]
  /**
   * A `.loupe` file from `loupe local-copy --exact --to-file`. The cluster starts with its records, schemas and group
   * offsets, by default with one broker, and a reset returns to them. `dataDir` must not contain a cluster.
   */
  readonly from?: string
}

/** An additional listener, for example `{ name: 'EXTERNAL', protocol: 'SASL_SSL' }`. */
export interface AdditionalListener {
  readonly name: string
  readonly protocol: SecurityProtocol
  /** Port of broker 1. The other brokers use the next ports. Default: free ports. */
  readonly port?: number
  /** The advertised host name. Default: the address of the broker. */
  readonly advertisedHost?: string
  /** The IPv4 address to listen on; requires `advertisedHost`. Default: 127.0.0.1. Other addresses print a warning. */
  readonly bindHost?: string | undefined
}

/** A running cluster. */
export interface RunningCluster extends ApplicationLab {
  /** `host:port` of all brokers, separated by commas. */
  readonly bootstrap: string
  readonly clusterId: string
  /** The settings for clients of a secured cluster; undefined without security. */
  readonly client: ClientSettings | undefined
  /** `host:port` of all brokers for each additional listener, keyed by listener name. */
  readonly listeners: Readonly<Record<string, string>>
  /** The URL of the schema registry, or undefined if no registry was started. */
  readonly schemaRegistry: string | undefined
  /** The URL of Kafka Connect, or undefined if it was not started. */
  readonly connect: string | undefined
  /** The URL of streaming SQL, or undefined if it was not started. */
  readonly ksql: string | undefined
  /** The URL of the REST proxy; undefined without the option `restProxy`. */
  readonly restProxy: string | undefined
  /** The addresses to use in a container; undefined without the option `containers`. */
  readonly containers: ContainerAddresses | undefined
  /** The file with the passwords that `apply` has generated, as lines of `VARIABLE=password`. */
  readonly passwordsFile?: string | undefined
  /** What the cluster has taken from the files of `compose` or `serverProperties`, and what it has left out. */
  readonly report?: DeploymentReport | undefined
  /** Startup time in milliseconds, until all brokers were ready to serve requests. */
  readonly readyMs: number
  /**
   * Manages the nodes. It reports their state and log output, runs actions on individual nodes, and adds and removes
   * brokers.
   */
  readonly supervisor: LocalCluster
  /** Stops every node cleanly. Deletes the data if the cluster is ephemeral. */
  stop(): Promise<void>
}

/** Maps each value of the `security` option to Kafka's name for that security protocol. */
const PROTOCOLS = { ssl: 'SSL', sasl_plaintext: 'SASL_PLAINTEXT', sasl_ssl: 'SASL_SSL' } as const

/** Kafka's default replication factor for internal topics. A cluster with fewer brokers uses one replica per broker. */
const INTERNAL_REPLICATION_FACTOR = 3

/** Returns the configs without which a small cluster could not create its internal topics. */
function replicationConfigs(brokerCount: number): Readonly<Record<string, string>> {
  const internalReplicationFactor = String(Math.min(INTERNAL_REPLICATION_FACTOR, brokerCount))
  return {
    'offsets.topic.replication.factor': internalReplicationFactor,
    'transaction.state.log.replication.factor': internalReplicationFactor,
    'transaction.state.log.min.isr': String(Math.min(2, brokerCount)),
    'share.coordinator.state.topic.replication.factor': internalReplicationFactor,
    'share.coordinator.state.topic.min.isr': String(Math.min(2, brokerCount)),
  }
}

/** Configs that suit a developer's machine. The cluster of a file does not get them, because it must equal its image. */
const CONVENIENT_CONFIGS = {
  'share.coordinator.state.topic.segment.bytes': '4194304',
  // Small segments, so that compaction removes old records early.
  'offsets.topic.segment.bytes': '4194304',
  // By default, Kafka delays the first rebalance of a group by three seconds to wait for more members. A local
  // cluster does not need this delay.
  'group.initial.rebalance.delay.ms': '0',
  'group.streams.initial.rebalance.delay.ms': '0',
}

/**
 * Configs that are added if the brokers have racks, so that consumers read from the closest replica. In Kafka, the
 * operator must set these configs explicitly.
 */
const RACK_CONFIGS = { 'replica.selector.class': RACK_AWARE_SELECTOR }

/**
 * Creates the `LocalCluster` that supervises the nodes of a cluster. Does not start any node. @throws KafkaError
 * INVALID_CONFIG, DataDirectoryError.
 */
export function openLocalCluster(options: {
  readonly brokers: number
  /** Default: the number stored in the directory, or 1 in a new directory. */
  readonly controllers?: number | undefined
  /**
   * True if the first brokers are also the controllers. Default: the value stored in the directory, or false
   * in a new directory.
   */
  readonly combined?: boolean | undefined
  readonly port: number
  readonly isPortStrict: boolean
  readonly onPortsChanged?: ((portChange: PortChange) => void) | undefined
  readonly dataDir: string
  readonly ephemeral: boolean
  readonly profile: TimerProfile
  /** If true, the controller fences a killed broker within two seconds, whatever its session timeout. */
  readonly reportsKills?: boolean | undefined
  /** Default: each node runs in a thread of this process. */
  readonly isolation?: Isolation | undefined
  /** Log directories per broker. Default: 1. */
  readonly logDirs?: number | undefined
  /** Racks, assigned to the brokers round-robin. Default: none. */
  readonly racks?: readonly string[] | undefined
  /** The OTLP/HTTP address to which each node pushes its metrics. Default: none. */
  readonly otlp?: string | undefined
  /** The Kafka release that the cluster emulates. Default: the newest. */
  readonly release?: KafkaRelease | undefined
  readonly configs?: Readonly<Record<string, string>>
  /** How clients connect. Default: without authentication and encryption. */
  readonly security?: ClusterProtocol | undefined
  readonly listeners?: readonly AdditionalListener[] | undefined
  readonly containers?: boolean | ContainerOptions | undefined
  readonly deployment?: DeploymentAccess | undefined
  /** Stores the generated passwords. Default: files in the data directory that only the owner can read. */
  readonly passwordStore?: PasswordStore | undefined
  readonly keepRequests?: boolean | undefined
  readonly logLevel?: LogLevel
}): LocalCluster {
  const { racks = [], passwordStore, deployment } = options
  const users = deployment && { username: DEPLOYMENT_ADMIN, scramUsers: deployment.scramUsers }
  const layout = planListeners(options)
  const observers = new Observers(systemClock, options.keepRequests ?? false)
  const cluster: LocalCluster = LocalCluster.open({
    connectObserver: observers.connect,
    brokerCount: options.brokers,
    controllerCount: options.controllers ?? null,
    isCombined: options.combined ?? null,
    host: '127.0.0.1',
    port: options.port,
    isPortStrict: options.isPortStrict,
    onPortsChanged: options.onPortsChanged,
    dataDirectory: options.dataDir,
    isEphemeral: options.ephemeral,
    logDirectoryCount: options.logDirs ?? 1,
    racks,
    otlp: options.otlp,
    release: options.release ?? NEWEST_RELEASE,
    isolation: options.isolation ?? 'thread',
    configs: {
      ...replicationConfigs(options.brokers),
      ...(deployment?.imageConfigs ?? { ...CONVENIENT_CONFIGS, ...(racks.length > 0 && RACK_CONFIGS) }),
      ...PROFILE_CONFIGS[options.profile],
      ...options.configs,
    },
    unsecuredListeners: layout === null ? resolveAdditionalListeners(options) : [],
    prepareSecurity:
      layout && ((dataDirectory) => prepareSecurity({ dataDirectory, layout, passwordStore, ...users })),
    reportsKills: options.reportsKills,
    logLevel: options.logLevel ?? 'info',
    clock: systemClock,
    newClusterId: () => deployment?.clusterId ?? newUuid(systemRandom),
    removalSteps: (bootstrapServers) => createRemovalSteps(bootstrapServers, cluster),
  })
  attachLab(cluster, observers)
  return cluster
}

/**
 * Validates the security options and returns the listener layout, or null for a cluster without security. Does not
 * access the disk. @throws KafkaError INVALID_REQUEST, INVALID_CONFIG.
 */
export function planListeners(options: ListenerOptions): ListenerLayout | null {
  const { security, configs = {} } = options
  const listeners = resolveAdditionalListeners(options)
  return resolveListenerLayout(security && PROTOCOLS[security], listeners, configs)
}

type ListenerOptions = Partial<
  Pick<
    Parameters<typeof openLocalCluster>[0],
    'security' | 'listeners' | 'containers' | 'configs' | 'port' | 'brokers' | 'deployment'
  >
>

/** Returns the requested listeners and the listener for containers. @throws KafkaError INVALID_REQUEST. */
function resolveAdditionalListeners(options: ListenerOptions): readonly ListenerSettings[] {
  checkSecurity(options)
  checkContainers(options.containers)
  const { security, listeners = [], containers = false, port = 0, deployment } = options
  const first = { protocol: security === undefined ? 'PLAINTEXT' : PROTOCOLS[security], port } as const
  const allListeners =
    containers === false
      ? listeners
      : [...listeners, createContainerListener(containers === true ? {} : containers, first)]
  checkSecurity({ ...options, listeners: allListeners })
  const requested = allListeners.map(({ name, protocol, port = 0, advertisedHost = null, bindHost }) => ({
    name,
    protocol,
    port,
    advertisedHost,
    bindHost,
  }))
  return [...(deployment?.listeners ?? []), ...requested]
}

/**
 * Returns the steps that remove a broker: check, drain and unregister. The steps send Kafka requests to the remaining
 * brokers.
 */
function createRemovalSteps(bootstrapServers: readonly string[], { options }: LocalCluster): RemovalSteps {
  const client = new KafkaClient({
    bootstrapServers,
    clientId: 'loupe-supervisor',
    runtime: createClientRuntime(internalCredentials(options)),
  })
  return {
    check: (broker) => checkDrain(client.admin, broker),
    drain: (options) => drainBroker(client.admin, { ...options, clock: systemClock }),
    unregister: (nodeId) => client.admin.unregisterBroker(nodeId),
    close: () => client.close(),
  }
}

/**
 * Starts a cluster. Resolves when all brokers serve requests. Rejects with `KafkaError` (for invalid options or
 * configs), `DataDirectoryError` or `NodeStartError`. After an error, no node is running, and newly created directories
 * are deleted.
 */
export async function startCluster(options: StartClusterOptions = {}): Promise<RunningCluster> {
  return (await launchCluster(options)).cluster
}

/** Like `startCluster`, and also returns the services. */
export async function launchCluster(
  options: StartClusterOptions,
  deployment?: DeploymentAccess,
): Promise<{ cluster: RunningCluster; services: ClusterServices }> {
  checkStartOptions(options)
  const files = options.apply ?? options.compose ?? options.serverProperties ?? options.from
  assert(files === undefined, 'electron/library.ts has handled the options that name files')
  checkEphemeral(options)
  const configs = stringifyConfigs(options.configs ?? {})
  planListeners({ ...options, configs }) // reports invalid listeners before any directory is created
  const dataDir = options.dataDir ?? fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-cluster-'))
  const supervisor = openLocalCluster({
    brokers: options.brokers ?? 3,
    controllers: options.controllers,
    combined: options.combined,
    port: options.port ?? 0,
    isPortStrict: true,
    dataDir,
    ephemeral: options.ephemeral ?? options.dataDir === undefined,
    profile: options.profile ?? 'kafka',
    logDirs: options.logDirs,
    release: parseRelease(options.kafkaVersion ?? NEWEST_RELEASE) ?? undefined,
    isolation: options.isolation,
    racks: options.racks,
    otlp: options.otlp,
    security: options.security,
    listeners: options.listeners,
    containers: options.containers,
    deployment,
    configs,
    logLevel: options.logLevel ?? 'warn',
    keepRequests: options.keepRequests,
  })
  exposureWarnings(supervisor).forEach(printServiceError)
  let services: ClusterServices
  try {
    await supervisor.start()
    // The caller has asked for these services, and may call them while it blocks this thread.
    services = await startServices(supervisor, {
      names: SERVICE_NAMES.filter((name) => options[name]),
      connect: typeof options.connect === 'object' ? options.connect : undefined,
      ksql: typeof options.ksql === 'object' ? options.ksql : undefined,
      restProxy: typeof options.restProxy === 'object' ? options.restProxy : undefined,
      port: 0,
      deployment,
      isEager: true,
      onError: printServiceError,
    })
  } catch (error) {
    await supervisor.dispose()
    throw error
  }
  const cluster: RunningCluster = {
    ...labOf(supervisor),
    schemaRegistry: services.urls.schemaRegistry,
    connect: services.urls.connect,
    ksql: services.urls.ksql,
    restProxy: services.urls.restProxy,
    bootstrap: bootstrapOf(supervisor, deployment),
    client: supervisor.options.client ?? undefined,
    listeners: supervisor.listenerServers,
    containers: containerAddressesOf(supervisor, services),
    clusterId: supervisor.clusterId,
    readyMs: supervisor.readyMs ?? 0,
    supervisor,
    stop: async () => {
      await services.stop()
      await supervisor.dispose()
    },
  }
  return { cluster, services }
}
