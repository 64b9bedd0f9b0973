/**
 * The life cycle of one local cluster of the app. Opens the data directory at the first start, starts and stops the
 * cluster with its services and its demo, and notifies listeners about changes.
 */

import { randomUUID } from 'node:crypto'
import path from 'node:path'
import pLimit from 'p-limit'
import { describeError, raceAbort, SECOND_MS } from '#broker/base'
import type { ClientAccess, RegistryEndpoint } from '#broker/client'
import { bootstrapOf, type DeploymentReport } from '#broker/launch'
import { type KafkaRelease, Listeners } from '#broker/model'
import {
  type ClusterStall,
  describeLeftOutBrokers,
  isCutOffFromQuorum,
  type LocalCluster,
} from '#broker/server'
import { basicAuthorization, type HttpEndpoint } from '#broker/system'
import { AppError } from '#contract/errors'
import type { PortClash, PortOwner } from '#contract/kafka/local-cluster'
import type { WatchedNode } from '../../engines/cluster/index.ts'
import type { Deployment } from '../../engines/project/index.ts'
import { ClusterRest, type RestOptions } from './cluster-rest.ts'
import { createEmptyStatus, type HostStatus, toClusterStatus } from './cluster-status.ts'
import { HostedDemo, type HostedDemoOptions } from './hosted-demo.ts'
import { HostedServices, type HostedServicesOptions } from './hosted-services.ts'
import { type KeptPorts, listFilePorts, listPortUses } from './kept-ports.ts'
import { NodeActions } from './node-actions.ts'
import { type HostedClusterOptions, openHostedCluster } from './open-hosted-cluster.ts'
import { planContainers } from './plan-containers.ts'
import { findPortClash, type WantedPorts, waitForOwners } from './port-clash.ts'
import { readProjectPorts, withPortAdvice } from './project-files.ts'
import { TrafficLog } from './traffic.ts'
import { withClusterErrors } from './with-cluster-errors.ts'

export interface ClusterHostOptions
  extends HostedClusterOptions,
    HostedDemoOptions,
    HostedServicesOptions,
    RestOptions {
  /** Default: the cluster selects its ports anew at each start. */
  readonly keptPorts?: KeptPorts
  /** The other running clusters of Loupe, with their open ports. */
  readonly listPortOwners?: () => readonly PortOwner[]
  /** Runs a task while the process that runs this cluster, if there is one, leaves its data alone. */
  readonly borrowData?: (isReplacing: boolean, task: () => Promise<void>) => Promise<void>
}

interface StartKind {
  readonly mayMove?: boolean
  /** True after a snapshot or a changed setting. The init steps of a project then do not run, because they can delete data. */
  readonly isRestart?: boolean
}

export class ClusterHost {
  readonly #options: ClusterHostOptions
  readonly #listeners = new Listeners()
  /** Set while a node runs. */
  #stopTimer: (() => void) | null = null
  readonly traffic = new TrafficLog()
  readonly demo: HostedDemo
  readonly services: HostedServices
  readonly actions: NodeActions
  readonly rest: ClusterRest
  #cluster: LocalCluster | null = null
  /** The plan of the Compose file of the open cluster, and what its last start has made of it. */
  #deployment: Deployment | undefined
  #report: DeploymentReport | undefined
  /** Changes when the data is deleted or replaced. */
  #dataId = randomUUID()
  #servedDataId = this.#dataId
  /** See `LocalClusterStatus.dataVersion`. */
  dataVersion = 0
  /** True during `whileStopped`. */
  #isDataInUse = false
  #isDisposed = false
  #error: string | null = null
  /** Why the open cluster has no listener for containers although the user asked for one. */
  #containerProblem: string | null = null
  /** Duration of the last start of the whole cluster. Starting an individual node does not change this value. */
  #startDurationMs: number | null = null
  /** Starts, stops and resets run one after another. */
  readonly #inTurn = pLimit(1)
  #operationCount = 0
  /** What the cluster needs for a start. Null unless another cluster had one of these ports at the last check. */
  #blockedPorts: WantedPorts | null = null
  #portNotice: string | undefined
  /** Resolves when `startAfter` has succeeded or failed. Null at all other times. */
  pendingStart: Promise<void> | null = null

  constructor(options: ClusterHostOptions) {
    this.#options = options
    this.demo = new HostedDemo(
      options,
      () => this.#cluster,
      () => void this.setDemo(false),
    )
    this.rest = new ClusterRest(options)
    this.services = new HostedServices(options)
    this.actions = new NodeActions({
      logger: options.logger,
      cluster: () => this.#cluster,
      isDataInUse: () => this.#isDataInUse,
      onNodeStarted: () => this.demo.start(),
      onChange: () => {
        // An added broker has ports too.
        if (this.#operationCount === 0 && this.#cluster?.state === 'running') this.#storePorts(this.#cluster)
        this.#notify()
      },
    })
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

  get runningServices(): ('connect' | 'ksql')[] {
    return (['connect', 'ksql'] as const).filter((name) => this.services.isThreadRunning(name))
  }

  get latestStall(): ClusterStall | null {
    return this.#cluster?.stalls.latest ?? null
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

  /**
   * The endpoint of the schema registry, including the credentials of the `admin` user. Null while the registry is not
   * running.
   */
  get registryEndpoint(): RegistryEndpoint | null {
    const endpoint = this.services.running?.schemaRegistry?.endpoint
    return endpoint === undefined ? null : { ...endpoint, isBuiltIn: true, dataId: this.#dataId }
  }

  /** The endpoint of Kafka Connect, with the same credentials. Null while the cluster is not running. */
  get connectEndpoint(): HttpEndpoint | null {
    return this.services.running?.connect?.endpoint ?? null
  }

  /** The endpoint of streaming SQL, with the same credentials. Null while the cluster is not running. */
  get ksqlEndpoint(): HttpEndpoint | null {
    return this.services.running?.ksql?.endpoint ?? null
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
    const tls = this.#deployment === undefined ? { trustedCertificates: authority } : null
    return { sasl: { mechanism: 'PLAIN', username, password }, tls }
  }

  get openPorts(): number[] {
    const cluster = this.#cluster
    const services = this.services.running
    if (cluster === null || (cluster.state === 'stopped' && services === null)) return []
    return listPortUses({ cluster, services, deployment: this.#deployment }).map(({ port }) => port)
  }

  /** Reads the Compose file again. The status shows the result. @throws AppError with code `invalid-input`. */
  async checkPorts(): Promise<PortClash | undefined> {
    return this.#checkPorts(await readProjectPorts(this.#options.settings.read()))
  }

  #checkPorts(filePorts: readonly number[], brokerCount?: number): PortClash | undefined {
    const { settings, keptPorts, isPortStrict } = this.#options
    const { port, brokerCount: usualCount } = settings.read()
    const kept = keptPorts?.all ?? {}
    const range = Array.from(
      { length: port === 0 ? 0 : (brokerCount ?? usualCount) },
      (_, index) => port + index,
    )
    this.#blockedPorts = {
      fixed: [...filePorts, ...(isPortStrict ? range : [])],
      selected: [...Object.values(kept), ...('broker-1' in kept ? [] : range)],
    }
    const clash = this.#findPortClash()
    if (clash === undefined) this.#blockedPorts = null
    return clash
  }

  #findPortClash(): PortClash | undefined {
    if (this.#blockedPorts === null) return undefined
    return findPortClash(this.#blockedPorts, this.#options.listPortOwners?.() ?? [])
  }

  #storePorts(cluster: LocalCluster, givenUp?: readonly number[]): string | null {
    const running = { cluster, services: this.services.running, deployment: this.#deployment }
    return this.#options.keptPorts?.store(running, givenUp) ?? null
  }

  /** See `LocalClusterStatus.isActive`. */
  get isActive(): boolean {
    const state = this.#cluster?.state ?? 'stopped'
    return this.#operationCount > 0 || (state !== 'stopped' && state !== 'failed')
  }

  status(): HostStatus {
    const status = this.#readStatus()
    const isDown = status.state === 'stopped' || status.state === 'failed'
    const portClash = this.#findPortClash()
    return {
      ...status,
      isActive: this.isActive,
      ...(portClash && { portClash }),
      ...(!isDown && this.#portNotice !== undefined && { portNotice: this.#portNotice }),
    }
  }

  #readStatus(): HostStatus {
    const demo = this.demo.status()
    if (this.#cluster === null) {
      return {
        ...createEmptyStatus(this.#options),
        demo,
        error: this.#error,
        state: this.#error !== null ? 'failed' : this.pendingStart === null ? 'stopped' : 'starting',
      }
    }
    return {
      ...toClusterStatus(this.#cluster, this.#deployment),
      ...(this.#deployment && {
        bootstrapServers: this.#cluster.readyMs === null ? '' : bootstrapOf(this.#cluster, this.#deployment),
        report: this.#report,
      }),
      readyMs: this.#startDurationMs,
      demo,
      ...this.services.addresses(this.#cluster),
      error: this.#error ?? this.#containerProblem ?? describeLeftOutBrokers(this.#cluster),
    }
  }

  readonly onChange = this.#listeners.add

  /**
   * Resolves when every node accepts requests. With `mayMove`, the cluster gives up the ports that Loupe has selected for
   * it, if another cluster has them. @throws AppError with code `cluster-error`.
   */
  start(brokerCount?: number, { mayMove = false } = {}): Promise<void> {
    return this.#enqueue(() =>
      this.#start(brokerCount ?? this.#options.settings.read().brokerCount, { mayMove }),
    )
  }

  /** Like `start` with `mayMove`, but no node starts before `whenAllowed` resolves. Until then, the cluster counts as starting. */
  startAfter(whenAllowed: Promise<void>): Promise<void> {
    const operation = this.#enqueue(async () => {
      try {
        await whenAllowed
        if (!this.#isDisposed) await this.#start(this.#options.settings.read().brokerCount, { mayMove: true })
      } finally {
        this.pendingStart = null
      }
    })
    this.pendingStart = operation.catch(() => {}) // the caller handles the error
    return operation
  }

  async #start(brokerCount: number, kind: StartKind): Promise<void> {
    this.#error = null
    const { port, kafkaVersion, containerBindHost } = this.#options.settings.read()
    if (this.#cluster?.state === 'stopped') {
      const { options } = this.#cluster
      const isSame =
        options.brokerCount === brokerCount && options.port === port && options.release === kafkaVersion
      if (!isSame || containerBindHost !== null || this.#deployment !== undefined) await this.#closeCluster()
    }
    this.#cluster ??= await this.#openCluster(brokerCount)
    await this.#startAll(this.#cluster, kind)
    this.demo.start()
  }

  /**
   * Runs `task` while no node runs and the data directory is locked. A cluster that ran starts again, also if the task
   * fails. @throws the error of the task, or AppError with code `cluster-error`.
   */
  async whileStopped(
    access: 'read' | 'configure' | 'replace',
    task: (cluster: LocalCluster) => Promise<void>,
  ): Promise<void> {
    const { settings, borrowData = (_, use) => use() } = this.#options
    let result = Promise.resolve()
    const useData = async () => {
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
      if (access !== 'read' || this.#isShared) await this.#closeCluster()
      if (wasRunning && !this.#isDisposed)
        await this.#start(access === 'replace' ? settings.read().brokerCount : cluster.options.brokerCount, {
          isRestart: true,
        })
    }
    await this.#enqueue(() => borrowData(access === 'replace', useData))
    return result
  }

  /** Stops the cluster and unlocks its data for another process. Starts the cluster again when `task` has ended. */
  lend(isReplacing: boolean, task: () => Promise<void>): Promise<void> {
    return this.#enqueue(async () => {
      await this.#closeCluster()
      this.#notify()
      await task()
      if (isReplacing) this.#dataId = randomUUID()
      if (!this.#isDisposed) await this.#start(this.#options.settings.read().brokerCount, { isRestart: true })
    })
  }

  /** Tells the caches that another process has run the cluster, and may have replaced its data. */
  forgetData(): void {
    this.#dataId = randomUUID()
  }

  /** The app and `loupe cluster` take turns to run the cluster of a project, so it is locked only while it runs. */
  get #isShared(): boolean {
    return this.#options.settings.read().project !== undefined
  }

  /** @throws AppError with code `cluster-error`. */
  stop(): Promise<void> {
    return this.#enqueue(async () => {
      this.#error = null
      this.#blockedPorts = null
      this.#report = undefined
      await this.#stopDemoAndServices()
      await (this.#isShared ? this.#closeCluster() : this.#cluster?.stop())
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
    if (bindHost !== null)
      await planContainers(bindHost, { port: this.#options.settings.read().port, brokerCount: 1 })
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
    const wasRunning = this.bootstrapServers !== ''
    this.#error = null
    await this.#closeCluster()
    this.#notify() // makes listeners close the clients that use the old credentials
    this.#cluster = await this.#openCluster(brokerCount)
    await this.#startAll(this.#cluster, { isRestart: wasRunning })
    this.demo.start()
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
      await this.#startAll(cluster, {})
      this.demo.start()
    })
  }

  async setDemo(isEnabled: boolean): Promise<void> {
    await this.demo.setEnabled(isEnabled)
    if (isEnabled) {
      // A cluster that is still starting has neither its addresses nor its registry.
      await this.#inTurn(() => {})
      this.demo.start()
    }
    this.#notify()
  }

  /** Returns what was kept. @throws AppError with code `cluster-error`. */
  async removeDemo(usedTopics: readonly string[]): Promise<string[]> {
    let result = Promise.resolve<string[]>([])
    await this.#enqueue(async () => {
      result = this.demo.remove(usedTopics)
      await result.catch(() => {}) // returned below, because it is no failure of the cluster
    })
    return result
  }

  async dispose(): Promise<void> {
    this.#isDisposed = true
    await this.#inTurn(() => {})
    await this.#closeCluster()
    this.#notify()
  }

  async #openCluster(brokerCount: number): Promise<LocalCluster> {
    const { cluster, deployment, containerProblem } = await openHostedCluster(this.#options, brokerCount)
    this.#containerProblem = containerProblem ?? null
    this.#deployment = deployment
    cluster.onChange(() => {
      this.rest.wake()
      this.#notify()
    })
    return cluster
  }

  async #startAll(cluster: LocalCluster, { mayMove = false, isRestart = false }: StartKind): Promise<void> {
    const isFullStart = cluster.state === 'stopped' || cluster.state === 'failed'
    const { keptPorts, run, clock } = this.#options
    const clash = isFullStart
      ? this.#checkPorts(listFilePorts(this.#deployment), cluster.options.brokerCount)
      : undefined
    const mayLeave = mayMove && clash?.canMove && (await waitForOwners(() => this.#findPortClash(), clock))
    if (clash !== undefined && !mayLeave) {
      await this.#closeCluster() // the start of a single node would pass this check by
      throw new AppError('cluster-error', clash.message, { detail: { isPortClash: true } })
    }
    this.#blockedPorts = null
    if (isFullStart) await keptPorts?.assignToNodes(cluster, this.#deployment)
    // A broker that is cut off from the controller cannot start.
    if (isFullStart && cluster.faults.groups.length > 0) cluster.cutOff([])
    try {
      await cluster.start()
    } catch (error) {
      // Nodes that stayed up would keep a new port from applying.
      if (isFullStart && this.#options.isPortStrict === true) await this.#closeCluster()
      throw this.#deployment === undefined ? error : withPortAdvice(error)
    }
    if (isFullStart) this.#startDurationMs = cluster.readyMs
    await this.services.start(cluster, this.#deployment, keptPorts).catch(async (error: unknown) => {
      await this.#closeCluster() // brokers without the file's registry would look like a successful start
      throw error
    })
    const moved = this.#storePorts(
      cluster,
      clash?.owners.flatMap(({ ports }) => ports),
    )
    if (isFullStart) this.#portNotice = [clash?.message, moved].filter(Boolean).join(' ') || undefined
    const deployment = this.#deployment
    if (deployment === undefined || (!isFullStart && this.#report !== undefined)) return
    const services = this.services.running
    const { finishDeployment } = await import('../../engines/project/finish-deployment.ts')
    if (!isRestart || this.#report === undefined)
      this.#report = await finishDeployment(cluster, services, deployment, { isInApp: run === undefined })
    await run?.afterStart({ cluster, services, deployment, report: this.#report, isRestart })
  }

  async #stopDemoAndServices(): Promise<void> {
    await this.#options.run?.beforeStop()
    await this.demo.stop()
    await this.services.stop()
  }

  async #closeCluster(): Promise<void> {
    await this.#stopDemoAndServices()
    const cluster = this.#cluster
    this.#cluster = null
    await cluster?.dispose()
  }

  /** Waits until no operation runs or is queued, so that the next one starts at once. Rejects with the reason of the signal. */
  async waitForTurn(signal: AbortSignal): Promise<void> {
    while (this.#operationCount > 0)
      await raceAbort(
        this.#inTurn(() => {}),
        signal,
      )
  }

  #enqueue(task: () => Promise<void>): Promise<void> {
    this.rest.wake()
    this.#operationCount += 1
    const operation = this.#inTurn(async () => {
      try {
        if (this.#isDisposed) throw new AppError('cluster-error', 'The cluster is closing.')
        await withClusterErrors(task)
      } catch (error) {
        // The status shows a clash only while it lasts.
        if (!(error instanceof AppError && error.detail['isPortClash'])) this.#error = describeError(error)
        throw error
      } finally {
        this.#operationCount -= 1
        if (this.#servedDataId !== this.#dataId && this.bootstrapServers !== '') {
          this.#servedDataId = this.#dataId
          this.dataVersion += 1
        }
        this.#notify()
      }
    })
    operation.catch(() => {}) // the caller handles the error
    return operation
  }

  #recordTraffic(): void {
    for (const { nodeId, metrics } of this.#cluster?.nodes ?? [])
      this.traffic.addNodeReadings(nodeId, metrics?.recordCounts ?? [])
    this.traffic.addDemoDelays(this.#options.clock.nowMs(), this.demo.delays())
  }

  #notify(): void {
    if (this.#cluster === null || this.#cluster.state === 'stopped') {
      this.#stopTimer?.()
      this.#stopTimer = null
    } else
      this.#stopTimer ??= this.#options.clock.every(SECOND_MS, () => {
        if (this.#cluster !== null) void this.rest.check(this.#cluster)
        if (this.rest.isResting) return
        this.#recordTraffic()
        this.#notify()
      })
    this.#listeners.emit()
  }
}
