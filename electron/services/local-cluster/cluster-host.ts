/**
 * Manages one local cluster of the app. Opens the data directory at the first start, starts and stops the cluster, runs the
 * demo data generator, and notifies listeners about changes.
 */

import { randomUUID } from 'node:crypto'
import path from 'node:path'
import {
  type ClientAccess,
  type ClusterServices,
  type ConnectOptions,
  type ContainerOptions,
  containerAddressesOf,
  defaultContainerPort,
  findPortRange,
  hasUsedConnect,
  internalAccessOf,
  type KafkaRelease,
  type KsqlOptions,
  type LocalCluster,
  openLocalCluster,
  type PasswordStore,
  type PortChange,
  type ServiceName,
  startServices,
} from '#broker'
import type { Clock } from '#broker/base/clock'
import { describeError, type Logger } from '#broker/base/logger'
import { SECOND_MS } from '#broker/base/units'
import { basicAuthorization, type HttpEndpoint } from '#broker/http/http-client'
import type { RegistryEndpoint } from '#broker/registry-client/registry-client'
import { AppError } from '#contract/errors'
import type { NodeAction } from '#contract/local-cluster'
import type { WatchedNode } from '../shared/cluster/watched-nodes.ts'
import type { ClusterSettingsStore } from './cluster-settings.ts'
import { createEmptyStatus, type HostStatus, toClusterStatus } from './cluster-status.ts'
import { type DemoDelays, TrafficLog } from './traffic.ts'
import { withClusterErrors } from './with-cluster-errors.ts'

/** A handle to the running demo data generator (`resources/demo`). */
export interface RunningDemo {
  readonly recordsPerSec: () => number
  readonly error: () => string | null
  readonly delays: () => DemoDelays
  stop(): Promise<void>
}

type InternalAccess = ReturnType<typeof internalAccessOf>

export interface ClusterHostOptions {
  readonly clock: Clock
  readonly logger: Logger
  readonly dataDirectory: string
  readonly isEphemeral: boolean
  /** Read at each start. */
  readonly settings: ClusterSettingsStore
  /** If true, the start fails if a port is in use. Default: the cluster moves to higher ports. */
  readonly isPortStrict?: boolean
  /** Is added to the default port of each service. */
  readonly servicePortOffset?: number
  readonly onPortsChanged?: ((portChange: PortChange) => void) | undefined
  readonly startDemo: (access: InternalAccess) => RunningDemo
  /** The services that run beside the brokers. Default: none. */
  readonly serviceNames?: readonly ServiceName[]
  readonly connect?: ConnectOptions
  readonly ksql?: KsqlOptions
  readonly isDemoEnabled: boolean
  readonly passwordStore?: PasswordStore
  /** Returns the static broker configs. */
  readonly readConfigs?: () => Readonly<Record<string, string>>
}

export class ClusterHost {
  readonly #options: ClusterHostOptions
  readonly #listeners = new Set<() => void>()
  /** Set while a node runs. */
  #stopTimer: (() => void) | null = null
  readonly traffic = new TrafficLog()
  #cluster: LocalCluster | null = null
  #demo: RunningDemo | null = null
  #services: ClusterServices | null = null
  #isDemoEnabled: boolean
  /** Changes when the data is deleted or replaced. */
  #dataId = randomUUID()
  /** True during `whileStopped`. Actions on nodes are not queued, so they are refused. */
  #isDataInUse = false
  #isDisposed = false
  #error: string | null = null
  /** Why the open cluster has no listener for containers although the user asked for one. */
  #containerProblem: string | null = null
  /** Duration of the last start of the whole cluster. Starting an individual node does not change this value. */
  #startDurationMs: number | null = null
  /** The last queued operation, such as a start, stop or reset. These operations run one after another. */
  #lastOperation: Promise<unknown> = Promise.resolve()

  constructor(options: ClusterHostOptions) {
    this.#options = options
    this.#isDemoEnabled = options.isDemoEnabled
  }

  get cluster(): LocalCluster | null {
    return this.#cluster
  }

  /** The version that the cluster runs with, or will start with. */
  get kafkaVersion(): KafkaRelease {
    return this.#cluster?.options.release ?? this.#options.settings.read().kafkaVersion
  }

  /** Changes with each restored snapshot; undefined if there has been none. */
  get restoreId(): string | undefined {
    return this.#cluster?.directory.description.restoreId
  }

  /** True until the demo has written its history and produces at its normal rate. */
  get isDemoStarting(): boolean {
    return this.#isDemoEnabled && (this.#demo?.recordsPerSec() ?? 0) === 0
  }

  /** The state of each node. */
  get nodes(): readonly WatchedNode[] {
    const cluster = this.#cluster
    if (cluster === null) return []
    return cluster.nodes.map(({ nodeId, role, state, isKilled }) => ({
      id: nodeId,
      role,
      state,
      isKilled,
      isCutOff: isCutOffFromQuorum(cluster, nodeId),
    }))
  }

  /** The nodes that have a metrics endpoint, with the `Authorization` header that a secured cluster requires. */
  get metricsNodes() {
    const client = this.#cluster?.options.client ?? null
    const authorization = client && basicAuthorization(client.username, client.password)
    return (this.#cluster?.nodes ?? [])
      .filter(({ metricsPort }) => metricsPort > 0)
      .map(({ nodeId, isBroker, metricsUrl }) => ({ nodeId, isBroker, metricsUrl, authorization }))
  }

  /** The bootstrap servers. Empty until the first start is complete, and while the cluster is stopped. */
  get bootstrapServers(): string {
    const cluster = this.#cluster
    if (cluster === null || cluster.readyMs === null || cluster.state === 'stopped') return ''
    return cluster.bootstrapServers
  }

  /** URL of the schema registry; null while it is not running. */
  get schemaRegistry(): string | null {
    return this.#services?.urls.schemaRegistry ?? null
  }

  /**
   * The endpoint of the schema registry, including the credentials of the `admin` user. Null while the registry is not
   * running.
   */
  get registryEndpoint(): RegistryEndpoint | null {
    const endpoint = this.#services?.schemaRegistry?.endpoint
    return endpoint === undefined ? null : { ...endpoint, isBuiltIn: true, dataId: this.#dataId }
  }

  /** The endpoint of Kafka Connect, with the same credentials. Null while the cluster is not running. */
  get connectEndpoint(): HttpEndpoint | null {
    return this.#services?.connect?.endpoint ?? null
  }

  /** The endpoint of streaming SQL, with the same credentials. Null while the cluster is not running. */
  get ksqlEndpoint(): HttpEndpoint | null {
    return this.#services?.ksql?.endpoint ?? null
  }

  /** True if a request to the service would not start its thread. */
  isServiceRunning(name: 'connect' | 'ksql'): boolean {
    return this.#services?.[name]?.isThreadRunning === true
  }

  /** Kafka Connect, if its thread runs and it has never had a connector. */
  get unusedConnectWorker(): { readonly endpoint: HttpEndpoint; readonly folder: string } | null {
    const connect = this.#services?.connect
    const folder = this.#options.connect?.allowedFolders?.[0]
    if (connect?.isThreadRunning !== true || folder === undefined || this.#cluster === null) return null
    return hasUsedConnect(this.#cluster) ? null : { endpoint: connect.endpoint, folder }
  }

  /** The folder that contains the client config files; undefined if the cluster is not secured. */
  get securityFolder(): string | undefined {
    const file = this.#cluster?.options.client?.propertiesFile
    return file === undefined ? undefined : path.dirname(file)
  }

  /**
   * The credentials of the `admin` user; null if the cluster is not secured. These credentials use SASL/PLAIN, so they
   * still work after the SCRAM credentials of `admin` are changed or deleted.
   */
  get adminAccess(): ClientAccess | null {
    const client = this.#cluster?.options.client ?? null
    if (client === null) return null
    const { username, password, authority } = client
    return { sasl: { mechanism: 'PLAIN', username, password }, tls: { trustedCertificates: authority } }
  }

  status(): HostStatus {
    const demo = {
      isEnabled: this.#isDemoEnabled,
      isRunning: this.#demo !== null,
      recordsPerSec: this.#demo?.recordsPerSec() ?? 0,
      error: this.#demo?.error() ?? null,
    }
    if (this.#cluster === null) {
      return {
        ...createEmptyStatus(this.#options),
        demo,
        error: this.#error,
        state: this.#error === null ? 'stopped' : 'failed',
      }
    }
    const { schemaRegistry } = this
    const containers = containerAddressesOf(this.#cluster, this.#services)
    return {
      ...toClusterStatus(this.#cluster),
      readyMs: this.#startDurationMs,
      demo,
      schemaRegistry,
      connect: this.#services?.urls.connect ?? null,
      ksql: this.#services?.urls.ksql ?? null,
      restProxy: this.#services?.urls.restProxy ?? null,
      containers: containers ? { ...containers, schemaRegistry: containers.schemaRegistry ?? null } : null,
      error: this.#error ?? this.#containerProblem,
    }
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** Resolves when every node accepts requests. @throws AppError with code `cluster-error`. */
  start(brokerCount?: number): Promise<void> {
    return this.#enqueue(() => this.#start(brokerCount ?? this.#options.settings.read().brokerCount))
  }

  async #start(brokerCount: number): Promise<void> {
    this.#error = null
    const { port, kafkaVersion, containerBindHost } = this.#options.settings.read()
    if (this.#cluster?.state === 'stopped') {
      const { options } = this.#cluster
      const isSame =
        options.brokerCount === brokerCount && options.port === port && options.release === kafkaVersion
      if (!isSame || containerBindHost !== null) await this.#closeCluster()
    }
    this.#cluster ??= await this.#openCluster(brokerCount)
    await this.#startAll(this.#cluster)
    this.#startDemo()
  }

  /**
   * Runs `task` while no node runs and the data directory is locked. A cluster that ran starts again, also if the task
   * fails. @throws the error of the task, or AppError with code `cluster-error`.
   */
  async whileStopped(
    access: 'read' | 'configure' | 'replace',
    task: (cluster: LocalCluster) => Promise<void>,
  ): Promise<void> {
    let result = Promise.resolve()
    await this.#enqueue(async () => {
      const { settings } = this.#options
      const cluster = this.#cluster ?? (await this.#openCluster(settings.read().brokerCount))
      this.#cluster = cluster
      const wasRunning = cluster.state !== 'stopped'
      this.#isDataInUse = true
      result = this.#stopDemoAndServices()
        .then(() => cluster.stop())
        .then(() => task(cluster))
      await result.catch(() => {}) // returned below, because it is no failure of the cluster
      this.#isDataInUse = false
      if (access === 'replace') this.#dataId = randomUUID()
      if (access !== 'read') await this.#closeCluster()
      if (wasRunning && !this.#isDisposed)
        await this.#start(access === 'replace' ? settings.read().brokerCount : cluster.options.brokerCount)
    })
    return result
  }

  /** @throws AppError with code `cluster-error`. */
  stop(): Promise<void> {
    return this.#enqueue(async () => {
      await this.#stopDemoAndServices()
      await this.#cluster?.stop()
    })
  }

  /**
   * Restarts the cluster with or without TLS, SASL and ACLs. The data is kept. @throws AppError with code
   * `cluster-error`.
   */
  setSecured(isSecured: boolean): Promise<void> {
    return this.#enqueue(async () => {
      this.#options.settings.update({ isSecured })
      await this.#reopen()
    })
  }

  /**
   * Restarts the cluster with a listener for containers on `bindHost`, or without one. The data is kept. @throws
   * AppError with code `cluster-error`, or `invalid-input` if the address cannot be bound; the cluster then runs on.
   */
  async setContainerAccess(bindHost: string | null): Promise<void> {
    if (bindHost !== null) await this.#planContainers(bindHost, 1)
    await this.#enqueue(async () => {
      this.#options.settings.update({ containerBindHost: bindHost })
      await this.#reopen()
    })
  }

  /** Restarts the cluster with these racks. The data is kept. @throws AppError with code `cluster-error`. */
  setRacks(racks: string[]): Promise<void> {
    return this.#enqueue(async () => {
      this.#options.settings.update({ racks })
      await this.#reopen()
    })
  }

  async #reopen(): Promise<void> {
    const brokerCount = this.#cluster?.options.brokerCount ?? this.#options.settings.read().brokerCount
    this.#error = null
    await this.#closeCluster()
    this.#notify() // makes listeners close the clients that use the old credentials
    this.#cluster = await this.#openCluster(brokerCount)
    await this.#startAll(this.#cluster)
    this.#startDemo()
  }

  /** Selects free ports for containers. @throws AppError with code `invalid-input` if `bindHost` cannot be bound. */
  async #planContainers(bindHost: string, brokerCount: number): Promise<ContainerOptions> {
    const firstPort = defaultContainerPort(this.#options.settings.read().port)
    try {
      return { bindHost, port: await findPortRange(bindHost, { firstPort, count: brokerCount }) }
    } catch (error) {
      throw new AppError(
        'invalid-input',
        `Containers cannot connect, because ${bindHost} is not an address of this machine. Start Docker first, or choose another address.`,
        { cause: error },
      )
    }
  }

  /** Stops the cluster, deletes all its data and starts it again. @throws AppError with code `cluster-error`. */
  reset(): Promise<void> {
    return this.#enqueue(async () => {
      await this.#stopDemoAndServices()
      const cluster = this.#cluster ?? (await this.#openCluster(this.#options.settings.read().brokerCount))
      this.#cluster = cluster
      await cluster.stop()
      cluster.directory.clear()
      this.#dataId = randomUUID()
      await this.#startAll(cluster)
      this.#startDemo()
    })
  }

  /** @throws AppError with code `cluster-error` or `not-found`. */
  async act(nodeId: number, action: NodeAction): Promise<void> {
    const cluster = this.#requireNode(nodeId)
    await withClusterErrors(() => cluster.act(nodeId, action))
    if (action === 'start' || action === 'restart') this.#startDemo()
    this.#notify()
  }

  /** @throws AppError with code `cluster-error` if the node is not running, or `not-found` if it does not exist. */
  freeze(nodeId: number, seconds: number): void {
    const cluster = this.#requireNode(nodeId)
    if (getNodeState(cluster, nodeId) !== 'running')
      throw new AppError('cluster-error', `Node ${nodeId} is not running. Only a running node can be frozen.`)
    cluster.freeze(nodeId, seconds * SECOND_MS)
    this.#notify()
  }

  /** Resolves when the new broker accepts requests. @throws AppError with code `cluster-error`. */
  addBroker(): Promise<void> {
    return this.#withCluster(async (cluster) => void (await cluster.addBroker()))
  }

  /**
   * Resolves when the reassignment of the broker's replicas has started. @throws AppError with code `cluster-error` or
   * `not-found`.
   */
  async removeBroker(nodeId: number): Promise<void> {
    this.#requireNode(nodeId)
    await this.#withCluster(async (cluster) => {
      const { ended } = await cluster.removeBroker(nodeId)
      ended.catch((error: unknown) =>
        this.#options.logger.error('removing a broker failed', { error: describeError(error) }),
      )
    })
  }

  /**
   * Simulates a network partition that isolates the given groups of nodes from each other. An empty list reconnects all
   * nodes. @throws AppError with code `cluster-error` or `not-found`.
   */
  async cutOff(groups: readonly (readonly number[])[]): Promise<void> {
    for (const nodeId of groups.flat()) this.#requireNode(nodeId)
    await this.#withCluster((cluster) => cluster.cutOff(groups))
  }

  /** Adds `latencyMs` to each disk write and flush of a node. @throws AppError with code `not-found`. */
  async slowDisk(nodeId: number, latencyMs: number): Promise<void> {
    this.#requireNode(nodeId)
    await this.#withCluster((cluster) => cluster.slowDisk(nodeId, latencyMs))
  }

  /** @throws AppError with code `cluster-error`. */
  delayRacks(delayMs: number): Promise<void> {
    return this.#withCluster((cluster) => cluster.delayRacks(delayMs))
  }

  /** @throws AppError with code `cluster-error`. */
  async actOnRack(rack: string, action: 'lose' | 'restore'): Promise<void> {
    this.#refuseDuringSnapshot()
    await this.#withCluster((cluster) =>
      action === 'lose' ? cluster.loseRack(rack) : cluster.restoreRack(rack),
    )
  }

  async #withCluster(act: (cluster: LocalCluster) => Promise<void> | void): Promise<void> {
    const cluster = this.#cluster
    if (cluster === null) throw new AppError('cluster-error', 'The local cluster has not been started.')
    await withClusterErrors(async () => act(cluster))
    this.#notify()
  }

  #requireNode(nodeId: number): LocalCluster {
    const cluster = this.#cluster
    if (cluster === null || !cluster.hasNode(nodeId))
      throw new AppError('not-found', `Node ${nodeId} does not exist.`)
    this.#refuseDuringSnapshot()
    return cluster
  }

  #refuseDuringSnapshot(): void {
    if (this.#isDataInUse)
      throw new AppError(
        'cluster-error',
        'The data of the cluster is being copied. Wait until that ends, or stop it.',
      )
  }

  async setDemo(isEnabled: boolean): Promise<void> {
    this.#isDemoEnabled = isEnabled
    if (isEnabled) this.#startDemo()
    else await this.#stopDemo()
    this.#notify()
  }

  async dispose(): Promise<void> {
    this.#isDisposed = true
    await this.#lastOperation.catch(() => {}) // the caller of the earlier operation handles the error
    await this.#closeCluster()
    this.#notify()
  }

  async #openCluster(brokerCount: number): Promise<LocalCluster> {
    const { port, kafkaVersion, isSecured, containerBindHost, racks } = this.#options.settings.read()
    this.#containerProblem = null
    // The address of a bridge is missing while Docker is not running. The cluster is still useful without it.
    const containers =
      containerBindHost !== null &&
      (await this.#planContainers(containerBindHost, brokerCount).catch((error: Error) => {
        this.#containerProblem = error.message
        return false
      }))
    const cluster = openLocalCluster({
      brokers: brokerCount,
      port,
      isPortStrict: this.#options.isPortStrict ?? false,
      release: kafkaVersion,
      onPortsChanged: this.#options.onPortsChanged,
      dataDir: this.#options.dataDirectory,
      ephemeral: this.#options.isEphemeral,
      profile: 'fast',
      racks,
      configs: this.#options.readConfigs?.() ?? {},
      security: isSecured ? 'sasl_ssl' : undefined,
      containers,
      passwordStore: this.#options.passwordStore,
    })
    cluster.onChange(() => this.#notify())
    return cluster
  }

  async #startAll(cluster: LocalCluster): Promise<void> {
    const isFullStart = cluster.state === 'stopped' || cluster.state === 'failed'
    try {
      await cluster.start()
    } catch (error) {
      // Nodes that stayed up would keep a new port from applying.
      if (isFullStart && this.#options.isPortStrict === true) await this.#closeCluster()
      throw error
    }
    if (isFullStart) this.#startDurationMs = cluster.readyMs
    await this.#startServices(cluster)
  }

  /** Logs a failure instead of throwing, because the cluster is useful without its services. */
  async #startServices(cluster: LocalCluster): Promise<void> {
    const { serviceNames: names = [], connect, ksql, logger, servicePortOffset: portOffset } = this.#options
    const onError = (error: string) => logger.error('a service of the local cluster failed', { error })
    try {
      this.#services ??= await startServices(cluster, {
        names,
        connect,
        ksql,
        port: null,
        portOffset,
        onError,
      })
    } catch (error) {
      onError(describeError(error))
    }
  }

  async #stopDemoAndServices(): Promise<void> {
    await this.#stopDemo()
    const services = this.#services
    this.#services = null
    await services?.stop()
  }

  async #closeCluster(): Promise<void> {
    await this.#stopDemoAndServices()
    const cluster = this.#cluster
    this.#cluster = null
    await cluster?.dispose()
  }

  #startDemo(): void {
    const cluster = this.#cluster
    if (!this.#isDemoEnabled || this.#demo !== null || cluster === null || cluster.state === 'stopped') return
    this.#demo = this.#options.startDemo(internalAccessOf(cluster))
  }

  async #stopDemo(): Promise<void> {
    const demo = this.#demo
    this.#demo = null
    await demo?.stop()
  }

  #enqueue(task: () => Promise<void>): Promise<void> {
    const operation = this.#lastOperation
      .catch(() => {}) // the caller of the earlier operation handles the error
      .then(() => {
        if (this.#isDisposed) throw new AppError('cluster-error', 'The cluster is closing.')
        return withClusterErrors(task)
      })
      .catch((error: unknown) => {
        this.#error = describeError(error)
        throw error
      })
      .finally(() => this.#notify())
    this.#lastOperation = operation
    operation.catch(() => {}) // the caller handles the error
    return operation
  }

  #recordTraffic(): void {
    for (const { nodeId, metrics } of this.#cluster?.nodes ?? [])
      this.traffic.addNodeReadings(nodeId, metrics?.recordCounts ?? [])
    if (this.#demo !== null) this.traffic.addDemoDelays(this.#options.clock.nowMs(), this.#demo.delays())
  }

  #notify(): void {
    if (this.#cluster === null || this.#cluster.state === 'stopped') {
      this.#stopTimer?.()
      this.#stopTimer = null
    } else
      this.#stopTimer ??= this.#options.clock.every(SECOND_MS, () => {
        this.#recordTraffic()
        this.#notify()
      })
    for (const listener of this.#listeners) listener()
  }
}

function isCutOffFromQuorum({ controllers, faults }: LocalCluster, nodeId: number): boolean {
  const unreachableNodeIds = faults.getUnreachableNodeIds(nodeId)
  const unreachableControllers = controllers.filter((controller) =>
    unreachableNodeIds.includes(controller.nodeId),
  )
  return unreachableControllers.length * 2 >= controllers.length
}

function getNodeState(cluster: LocalCluster, nodeId: number): string | undefined {
  return cluster.nodes.find((node) => node.nodeId === nodeId)?.state
}
