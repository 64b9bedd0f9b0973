/**
 * Starts a Kafka cluster in this process, for test suites and scripts: `const cluster = await
 * startCluster()`. Connect any Kafka client to `cluster.bootstrap`, and call `await cluster.stop()` at the
 * end.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { type KafkaRelease, NEWEST_RELEASE, parseRelease } from './base/kafka-releases.ts'
import type { LogLevel } from './base/logger.ts'
import { checkDrain, drainBroker } from './client/admin/drain-broker.ts'
import { KafkaClient } from './client/index.ts'
import type { RemovalSteps } from './cluster/broker-removal.ts'
import { LocalCluster } from './cluster/local-cluster.ts'
import type { PortMove } from './cluster/local-cluster-options.ts'
import type { Isolation } from './cluster/node-host.ts'
import type { ClientSettings, SecurityProtocol } from './cluster/node-security.ts'
import { RACK_AWARE_SELECTOR } from './config/broker-settings.ts'
import { internalCredentials, runtimeWith } from './internal-access.ts'
import { type PasswordStore, prepareSecurity } from './node/development-security.ts'
import { type ListenerLayout, listenerLayoutOf } from './node/listener-layout.ts'
import { newUuid } from './node/new-uuid.ts'
import { systemClock } from './node/system-clock.ts'
import { systemRandom } from './node/system-random.ts'
import {
  type ClusterProtocol,
  checkEphemeral,
  checkSecurity,
  checkStartOptions,
  configTexts,
} from './start-options.ts'
import { type RunningRegistry, registrySettingsOf, startRegistry } from './start-registry.ts'
import { PROFILE_CONFIGS, type TimerProfile } from './timer-profiles.ts'

/** Options of `startCluster`. All are optional. */
export interface StartClusterOptions {
  /** Number of brokers, 1 to 9. Default: 3. */
  readonly brokers?: number
  /**
   * Number of controllers, 1 to 5. With 3 controllers, one can fail. Default: 1, or the number stored in
   * `dataDir`.
   */
  readonly controllers?: number
  /**
   * True to use the first brokers as controllers instead of separate nodes. Default: false, or the value
   * stored in `dataDir`.
   */
  readonly combined?: boolean
  /** Port of broker 1. The other brokers use the next ports. Default: 0, which selects free ports. */
  readonly port?: number
  /** Data directory. Default: a new temporary directory. */
  readonly dataDir?: string
  /**
   * True to delete the data at the end. Default: true if `dataDir` is missing. Rejected if `dataDir` already
   * contains a cluster.
   */
  readonly ephemeral?: boolean
  /** Where each node runs: in a thread of this process (default) or in its own process. */
  readonly isolation?: Isolation
  /**
   * Log directories per broker, 1 to 8. Default: 1. If one directory fails, the broker still serves the
   * others.
   */
  readonly logDirs?: number
  /**
   * With `fast`, the cluster replaces a failed broker in about two seconds. With `kafka` (default), it uses
   * Kafka's timeouts.
   */
  readonly profile?: TimerProfile
  /** The Kafka release that clients see, `2.8` to `4.3`. Default: the newest. */
  readonly kafkaVersion?: string
  /** Racks, assigned to the brokers round-robin, for example `['a', 'b', 'c']`. Default: none. */
  readonly racks?: readonly string[]
  /** The OTLP/HTTP address to which each node pushes its metrics. Default: none. */
  readonly otlp?: string | undefined
  /** Broker configs by their Kafka names, for example `{ 'auto.create.topics.enable': false }`. */
  readonly configs?: Readonly<Record<string, string | number | boolean>>
  readonly logLevel?: LogLevel
  /** True to start a schema registry on a free port. Default: false. */
  readonly schemaRegistry?: boolean
  /**
   * Secures the cluster: `ssl`, `sasl_plaintext` or `sasl_ssl`. `RunningCluster.client` then contains the client
   * settings. Default: no authentication and no encryption.
   */
  readonly security?: ClusterProtocol
  /**
   * Additional listeners. Only with `security`. The configs `inter.broker.listener.name` and `controller.listener.names` can
   * name them.
   */
  readonly listeners?: readonly AdditionalListener[]
}

/** An additional listener, for example `{ name: 'EXTERNAL', protocol: 'SASL_SSL' }`. */
export interface AdditionalListener {
  readonly name: string
  readonly protocol: SecurityProtocol
  /** Port of broker 1. The other brokers use the next ports. Default: free ports. */
  readonly port?: number
  /** The advertised host name. Default: the address of the broker. */
  readonly advertisedHost?: string
}

/** A running cluster. */
export interface RunningCluster {
  /** `host:port` of all brokers, separated by commas. */
  readonly bootstrap: string
  readonly clusterId: string
  /** The settings for clients of a secured cluster; undefined without security. */
  readonly client: ClientSettings | undefined
  /** `host:port` of all brokers for each additional listener, by its name. */
  readonly listeners: Readonly<Record<string, string>>
  /** The URL of the schema registry; undefined without one. */
  readonly schemaRegistry: string | undefined
  /** Milliseconds from the start until all brokers served requests. */
  readonly readyMs: number
  /**
   * Manages the nodes. It reports the state and the logs, runs actions on individual nodes, and adds and removes
   * brokers.
   */
  readonly supervisor: LocalCluster
  /** Stops every node cleanly. Deletes the data if the cluster is ephemeral. */
  stop(): Promise<void>
}

/** Kafka's names of the protocols. */
const PROTOCOLS = { ssl: 'SSL', sasl_plaintext: 'SASL_PLAINTEXT', sasl_ssl: 'SASL_SSL' } as const

/** Replication factor of internal topics if there are enough brokers, as in Kafka. */
const INTERNAL_REPLICAS = 3

/** Default configs of a small local cluster that are different from Kafka's defaults. */
function localClusterConfigs(brokerCount: number): Readonly<Record<string, string>> {
  const internalReplicas = String(Math.min(INTERNAL_REPLICAS, brokerCount))
  return {
    'offsets.topic.replication.factor': internalReplicas,
    'transaction.state.log.replication.factor': internalReplicas,
    'transaction.state.log.min.isr': String(Math.min(2, brokerCount)),
    'share.coordinator.state.topic.replication.factor': internalReplicas,
    'share.coordinator.state.topic.min.isr': String(Math.min(2, brokerCount)),
    'share.coordinator.state.topic.segment.bytes': '4194304',
    // Small segments, so that compaction removes old records early.
    'offsets.topic.segment.bytes': '4194304',
    // Kafka waits three seconds for more members. A local cluster does not need this delay.
    'group.initial.rebalance.delay.ms': '0',
  }
}

/**
 * If the brokers have racks, consumers read from the closest replica. In Kafka, the operator must configure
 * this.
 */
const RACK_CONFIGS = { 'replica.selector.class': RACK_AWARE_SELECTOR }

/** Creates the supervisor of a cluster. Does not start any node. @throws KafkaError INVALID_CONFIG, DataDirectoryError. */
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
  readonly onPortsMoved?: ((move: PortMove) => void) | undefined
  readonly dataDir: string
  readonly ephemeral: boolean
  readonly profile: TimerProfile
  /** Default: each node runs in a thread of this process. */
  readonly isolation?: Isolation | undefined
  /** Log directories per broker. Default: 1. */
  readonly logDirs?: number | undefined
  /** Racks, assigned to the brokers round-robin. Default: none. */
  readonly racks?: readonly string[] | undefined
  /** The OTLP/HTTP address to which each node pushes its metrics. Default: none. */
  readonly otlp?: string | undefined
  /** The Kafka release that clients see. Default: the newest. */
  readonly release?: KafkaRelease | undefined
  readonly configs?: Readonly<Record<string, string>>
  /** How clients connect. Default: without authentication and encryption. */
  readonly security?: ClusterProtocol | undefined
  readonly listeners?: readonly AdditionalListener[] | undefined
  /** Keeps the generated passwords. Default: files in the data directory that only the owner can read. */
  readonly passwordStore?: PasswordStore | undefined
  readonly logLevel?: LogLevel
}): LocalCluster {
  const { racks = [], passwordStore } = options
  const layout = planListeners(options)
  const cluster: LocalCluster = LocalCluster.open({
    brokerCount: options.brokers,
    controllerCount: options.controllers ?? null,
    isCombined: options.combined ?? null,
    host: '127.0.0.1',
    port: options.port,
    isPortStrict: options.isPortStrict,
    onPortsMoved: options.onPortsMoved,
    dataDirectory: options.dataDir,
    isEphemeral: options.ephemeral,
    logDirectoryCount: options.logDirs ?? 1,
    racks,
    otlp: options.otlp,
    release: options.release ?? NEWEST_RELEASE,
    isolation: options.isolation ?? 'thread',
    configs: {
      ...localClusterConfigs(options.brokers),
      ...(racks.length === 0 ? {} : RACK_CONFIGS),
      ...PROFILE_CONFIGS[options.profile],
      ...options.configs,
    },
    prepareSecurity: layout && ((dataDirectory) => prepareSecurity({ dataDirectory, layout, passwordStore })),
    logLevel: options.logLevel ?? 'info',
    clock: systemClock,
    newClusterId: () => newUuid(systemRandom),
    removalSteps: (bootstrapServers) => removalStepsWith(bootstrapServers, cluster),
  })
  return cluster
}

/** Returns null for a cluster without security. Opens no file. @throws KafkaError INVALID_REQUEST, INVALID_CONFIG. */
export function planListeners(
  options: Pick<Parameters<typeof openLocalCluster>[0], 'security' | 'listeners' | 'configs'>,
): ListenerLayout | null {
  checkSecurity(options)
  const { security, listeners = [], configs = {} } = options
  return listenerLayoutOf(
    security && PROTOCOLS[security],
    listeners.map(({ name, protocol, port = 0, advertisedHost = null }) => ({
      name,
      protocol,
      port,
      advertisedHost,
    })),
    configs,
  )
}

/**
 * Returns the steps of a broker removal that use the Kafka protocol. They send requests to the remaining
 * brokers.
 */
function removalStepsWith(bootstrapServers: readonly string[], { options }: LocalCluster): RemovalSteps {
  const client = new KafkaClient({
    bootstrapServers,
    clientId: 'loupe-supervisor',
    runtime: runtimeWith(internalCredentials(options)),
  })
  return {
    check: (broker) => checkDrain(client.admin, broker),
    drain: (options) => drainBroker(client.admin, { ...options, clock: systemClock }),
    unregister: (nodeId) => client.admin.unregisterBroker(nodeId),
    close: () => client.close(),
  }
}

/**
 * Starts a cluster. Resolves when all brokers serve requests. Rejects with `KafkaError` for invalid options
 * and configs, with `DataDirectoryError` or with `NodeStartError`. After an error, no node is running, and
 * new directories are deleted.
 */
export async function startCluster(options: StartClusterOptions = {}): Promise<RunningCluster> {
  checkStartOptions(options)
  checkEphemeral(options)
  const configs = configTexts(options.configs ?? {})
  planListeners({ ...options, configs }) // fails before a directory is created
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
    configs,
    logLevel: options.logLevel ?? 'warn',
  })
  let registry: RunningRegistry | undefined
  try {
    await supervisor.start()
    if (options.schemaRegistry === true) {
      registry = await startRegistry({ ...registrySettingsOf(supervisor), port: 0 })
    }
  } catch (error) {
    await supervisor.dispose()
    throw error
  }
  return {
    schemaRegistry: registry?.url,
    bootstrap: supervisor.bootstrapServers,
    client: supervisor.options.client ?? undefined,
    listeners: supervisor.listenerServers,
    clusterId: supervisor.clusterId,
    readyMs: supervisor.readyMs ?? 0,
    supervisor,
    stop: async () => {
      await registry?.stop()
      await supervisor.dispose()
    },
  }
}
