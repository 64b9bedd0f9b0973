/**
 * The local clusters of the app: `local`, which always exists, and those that the user adds. The id of a cluster is also
 * the id of its connection. The cluster of a project runs either in the app or in `loupe cluster`. Each of these
 * processes, and each command, has its own instance, and `refresh` reads what the others have changed.
 *
 * Read a cluster's addresses from its `facts`, because its `host` stays stopped while a terminal runs it (ADR 45).
 */

import { randomBytes } from 'node:crypto'
import { type Clock, describeError, type Logger } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { labOf } from '#broker/launch'
import { Listeners } from '#broker/model'
import { findPortRange } from '#broker/system'
import { AppError } from '#contract/errors'
import {
  type LocalClusterSettings,
  type LocalClusterStatus,
  MAX_LOCAL_CLUSTERS,
  type NewLocalCluster,
  type PortChoice,
  type PortOwner,
  type Project,
} from '#contract/kafka/local-cluster'
import { DEFAULT_REMOTE_TIER } from '#contract/types/remote-tier'
import { ConnectionId, LOCAL_CONNECTION_ID, withoutVariant } from '#contract/values'
import type { LocalConnection, ReachableLab } from '../../engines/cluster/index.ts'
import type { ClusterStateStore } from '../../store/cluster-state.ts'
import type { JsonStore } from '../../store/json-store.ts'
import type { LocalClusterStore, StoredCluster } from '../../store/local-cluster-store.ts'
import { findKeptData, migrateKeptData } from '../../store/migrate-kept-data.ts'
import type { ClusterHost, ClusterHostOptions } from './cluster-host.ts'
import { type ClusterSettingsStore, checkSettings, findHeldPort, sharePorts } from './cluster-settings.ts'
import { KeptPorts } from './kept-ports.ts'
import { requireOwnSetting } from './project-files.ts'
import { countOutOfSync, RollingRestartManager } from './rolling-restart.ts'
import { SnapshotFolder } from './snapshot-folder.ts'
import type { HostFacts } from './terminal/terminal-files.ts'
import { reachTerminalLab } from './terminal/terminal-lab.ts'
import { TerminalLink, type TerminalLinkOptions } from './terminal/terminal-link.ts'

/** The default ports of an added cluster and of its services are this far above those of the previous one. */
const PORTS_PER_SLOT = 100

export interface ManagedCluster {
  readonly id: ConnectionId
  readonly slot: number
  readonly settings: ClusterSettingsStore
  readonly state: ClusterStateStore
  readonly ports: KeptPorts
  /** Stays stopped while another process runs the cluster. */
  readonly host: ClusterHost
  /** Null for the cluster `local`. */
  readonly terminal: TerminalLink | null
  /** Those of the host, or of the other process that runs the cluster. */
  readonly facts: HostFacts
  readonly rollingRestarts: RollingRestartManager
  readonly snapshots: SnapshotFolder
  /** Null for the cluster `local`. */
  readonly file: JsonStore<StoredCluster> | null
  snapshotJobId: string | null
}

/** The options of a host that differ between clusters. */
export type HostPlace = Pick<
  ClusterHostOptions,
  | 'settings'
  | 'dataDirectory'
  | 'isPortStrict'
  | 'servicePortOffset'
  | 'keptPorts'
  | 'listPortOwners'
  | 'borrowData'
> & { readonly servicesDirectory?: string | undefined }

export interface LocalClustersOptions {
  readonly clock: Clock
  readonly logger: Logger
  readonly dataDirectory: string
  readonly store: LocalClusterStore
  readonly terminals: TerminalLinkOptions
  /** False in `loupe cluster`, whose cluster must not start with the app afterwards. */
  readonly isApp: boolean
  readonly defaultCluster: Pick<HostPlace, 'settings' | 'dataDirectory'>
  readonly createHost: (id: ConnectionId, place: HostPlace) => ClusterHost
  /** The clusters that the app runs, if this process is not the app. */
  readonly listOutsideOwners: () => readonly PortOwner[]
  readonly connections: () => {
    client(id: ConnectionId): KafkaClient
    profiles(): readonly { readonly id: ConnectionId; readonly name: string }[]
  }
}

export class LocalClusters {
  readonly #options: LocalClustersOptions
  readonly #clusters = new Map<ConnectionId, ManagedCluster>()
  readonly #listeners = new Listeners<[id: ConnectionId]>()
  #isDisposed = false

  /** Starts nothing. */
  constructor(options: LocalClustersOptions) {
    this.#options = options
    this.#add(LOCAL_CONNECTION_ID, null)
    for (const id of options.store.listIds()) this.#add(id, options.store.open(id))
    for (const { terminal } of this.list()) terminal?.refresh()
  }

  /** Reads the clusters that other processes have added, changed, started or stopped. */
  refresh(): void {
    if (this.#isDisposed) return
    const { store } = this.#options
    for (const id of store.listIds()) {
      const known = this.find(id)
      const before = JSON.stringify(known?.file?.value)
      const cluster = known ?? this.#add(id, store.open(id))
      // The memory of a running host can be newer than its files, if the disk is full.
      if (cluster.host.bootstrapServers === '') {
        cluster.file?.reload()
        cluster.state.reload()
      }
      cluster.terminal?.refresh()
      if (JSON.stringify(cluster.file?.value) !== before) this.notify(id)
    }
  }

  /** `local` comes first. */
  list(): ManagedCluster[] {
    return [...this.#clusters.values()].sort((a, b) => a.slot - b.slot)
  }

  find(id: ConnectionId): ManagedCluster | undefined {
    return this.#clusters.get(id)
  }

  /** Returns null for a remote connection, and for a cluster that has not started. */
  readonly findLab = (id: ConnectionId): ReachableLab | null => {
    const { host, terminal } = this.find(withoutVariant(id)) ?? {}
    if (terminal?.address) return reachTerminalLab(terminal)
    return host?.cluster ? labOf(host.cluster) : null
  }

  /** @throws AppError with code `not-found`. */
  get(id: ConnectionId = LOCAL_CONNECTION_ID): ManagedCluster {
    const cluster = this.#clusters.get(id)
    if (cluster === undefined)
      throw new AppError('not-found', `${id} is not a local cluster. It may have been deleted.`)
    return cluster
  }

  /** The path at which a cluster keeps the exact copy that it was started from. */
  copyFileOf(id: ConnectionId): string {
    return this.#options.store.folderOf(id, 'copy.loupe')
  }

  listConnections(): LocalConnection[] {
    return this.list().map(({ id, slot, settings, host, facts }) => {
      const { name, project } = settings.read()
      return {
        id,
        slot,
        name,
        projectFolder: project?.folder,
        isActive: facts !== host || host.isActive,
        host: facts,
      }
    })
  }

  statusOf({
    id,
    settings,
    state,
    host,
    terminal,
    rollingRestarts,
    snapshotJobId,
  }: ManagedCluster): LocalClusterStatus {
    if (terminal?.address) {
      const { pid: terminalPid, facts } = terminal.address
      const { bootstrapServers } = facts
      const status = terminal.status ?? {
        ...host.status(),
        state: bootstrapServers === '' ? 'starting' : 'running',
        bootstrapServers,
        rollingRestart: null,
      }
      const dataVersion = host.dataVersion + (terminal.status?.dataVersion ?? 0)
      const own = { connectionId: id, settings: settings.read(), snapshotJobId, dataVersion }
      return { ...status, ...own, terminalPid, isActive: true }
    }
    const rollingRestart = rollingRestarts.latestRestart
    const status = host.status()
    // A cluster that ran has lost its ports, so its applications can reach other data.
    const failure =
      state.read().startsWithApp &&
      status.portClash &&
      ({ state: 'failed', error: status.portClash.message } as const)
    return {
      ...status,
      ...failure,
      connectionId: id,
      settings: settings.read(),
      rollingRestart,
      snapshotJobId,
      ...(host.dataVersion > 0 && { dataVersion: host.dataVersion }),
    }
  }

  /** True if any process runs the cluster, or has stopped it only for an operation. */
  isActive(cluster: ManagedCluster): boolean {
    return (
      cluster.host.isActive ||
      Boolean(cluster.terminal?.address) ||
      this.#options.listOutsideOwners().some(({ connectionId }) => connectionId === cluster.id)
    )
  }

  /** Calls the listener when a cluster is added or removed, and when its status changes. */
  readonly onChange = this.#listeners.add

  notify(id: ConnectionId): void {
    this.#listeners.emit(id)
  }

  /** Adds a stopped cluster. @throws AppError with code `invalid-input`. */
  async create({ port, ...input }: NewLocalCluster): Promise<ManagedCluster> {
    const settings = { ...input, port: port ?? (await this.#findPort(input.brokerCount)) }
    const cluster = await this.whileLocked(() => this.add(settings))
    await this.checkPorts(cluster)
    return cluster
  }

  /** Shows in the status whether another cluster has the ports. */
  async checkPorts(cluster: ManagedCluster): Promise<void> {
    const { id, host } = cluster
    if (!this.isActive(cluster)) await host.checkPorts().catch(() => {}) // the start reports a file that has changed meanwhile
    this.notify(id)
  }

  /** Runs `task` with the current clusters, while no other process adds one. */
  whileLocked<Result>(task: () => Result): Promise<Result> {
    return this.#options.store.whileLocked(() => {
      this.refresh()
      return task()
    })
  }

  /** @throws AppError if `--keep-data` of an older version has data for the project that cannot be moved now. */
  async requireMigrated(project: Project): Promise<void> {
    const { dataDirectory } = this.#options
    await migrateKeptData(dataDirectory, this.#options)
    const folder = findKeptData(dataDirectory, project)
    if (folder !== undefined)
      throw new AppError(
        'cluster-error',
        `The data of this project is in ${folder}, and cannot be moved. Stop the older version of Loupe if it still uses that folder, and check that the folder can be written.`,
      )
  }

  /** Call it inside `whileLocked`. @throws AppError with code `invalid-input`. */
  add(given: Omit<LocalClusterSettings, 'containerBindHost' | 'racks' | 'remoteTier'>): ManagedCluster {
    const settings = { ...given, containerBindHost: null, racks: [], remoteTier: DEFAULT_REMOTE_TIER }
    const slot = this.requireSlot()
    this.#check(settings, null)
    const id = ConnectionId.parse(`${LOCAL_CONNECTION_ID}-${randomBytes(4).toString('hex')}`)
    const file = this.#options.store.open(id)
    try {
      file.save({ settings, slot, startsWithApp: false })
    } catch (error) {
      this.#options.store.remove(id) // its folder would be a cluster at the next start of the app
      throw error
    }
    const cluster = this.#add(id, file)
    this.notify(id)
    return cluster
  }

  /** All but the name apply at the next start. @throws AppError with code `invalid-input`. */
  configure(cluster: ManagedCluster, change: Partial<LocalClusterSettings>): void {
    const settings = cluster.settings.read()
    if (
      (['brokerCount', 'kafkaVersion', 'port'] as const).some(
        (key) => key in change && change[key] !== settings[key],
      )
    )
      requireOwnSetting(settings, 'the brokers, the version and the ports')
    this.#check({ ...settings, ...change }, cluster)
    cluster.settings.update(change)
    this.notify(cluster.id)
  }

  /** Stops a cluster, and deletes its data and snapshots. @throws AppError with code `invalid-input` for `local`. */
  async remove({ id, file, host, terminal, rollingRestarts }: ManagedCluster): Promise<void> {
    if (file === null) throw new AppError('invalid-input', 'This cluster cannot be deleted, only its data.')
    const { store } = this.#options
    await terminal?.stop()
    rollingRestarts.dispose()
    await host.dispose()
    try {
      store.remove(id)
      this.#clusters.delete(id)
    } catch (cause) {
      this.#add(id, file) // the disposed host cannot start again
      throw new AppError('cluster-error', `The cluster was not deleted: ${describeError(cause)}`, { cause })
    } finally {
      this.notify(id)
    }
    await store.deleteRemoved()
  }

  /** @throws AppError with code `cluster-error`. */
  async start(
    { host }: ManagedCluster,
    {
      brokerCount,
      onPortClash,
    }: { readonly brokerCount?: number | undefined; readonly onPortClash?: PortChoice | undefined },
  ): Promise<void> {
    const owners = (onPortClash === 'take' && (await host.checkPorts())?.owners) || []
    // If a cluster outside the app has one of the ports, the start fails anyway, so the others keep running.
    if (owners.every(({ connectionId }) => connectionId !== null))
      for (const { connectionId } of owners)
        if (connectionId !== null) await this.stop(this.get(connectionId))
    await host.start(brokerCount, { mayMove: onPortClash === 'move' })
  }

  /** The cluster stays stopped, also at the next start of the app. @throws AppError with code `cluster-error`. */
  async stop({ id, host, terminal, state, rollingRestarts }: ManagedCluster): Promise<void> {
    rollingRestarts.cancel()
    await terminal?.stop()
    await host.stop()
    state.update({ startsWithApp: false })
    this.notify(id)
  }

  /** The clusters that this process or a `loupe cluster` runs. */
  listPortOwners(): PortOwner[] {
    return this.list()
      .map(({ id, settings, facts, terminal }) => ({
        connectionId: id,
        name: settings.read().name,
        ports: facts.openPorts,
        ...(terminal?.address?.facts.bootstrapServers === '' && { isPaused: true as const }),
      }))
      .filter(({ ports }) => ports.length > 0)
  }

  setSnapshotJob(cluster: ManagedCluster, jobId: string | null): void {
    cluster.snapshotJobId = jobId
    this.notify(cluster.id)
  }

  /**
   * Starts the clusters that ran when the app closed, one after another. All count as starting at once, so that an early
   * command neither fails nor takes the first for the only one. The status of a cluster shows why it did not start.
   */
  async startWithApp(whenAllowed: Promise<void>): Promise<void> {
    // Those that were up come first, so that each port serves the same data as before.
    const rankOf = ({ state }: ManagedCluster) => (state.read().wasUp ? 0 : 1)
    let previous = whenAllowed
    for (const { id, state, host, terminal } of this.list().sort((a, b) => rankOf(a) - rankOf(b)))
      if (!this.#isDisposed && state.read().startsWithApp && !terminal?.address)
        previous = host.startAfter(previous).catch((error: unknown) => {
          state.update({ wasUp: false })
          this.#options.logger.error('the local cluster did not start', { id, error: describeError(error) })
        })
    await previous
  }

  /** Deletes the files of operations that a crash has interrupted. Call it before any snapshot is saved. */
  async deleteLeftovers(): Promise<void> {
    const { store, logger } = this.#options
    await Promise.all([
      store.deleteRemoved(),
      ...this.list().map(({ snapshots }) => snapshots.deleteIncomplete()),
    ]).catch((error: unknown) =>
      logger.warn('could not delete unused files', { error: describeError(error) }),
    )
  }

  async dispose(): Promise<void> {
    this.#isDisposed = true
    for (const { rollingRestarts } of this.list()) rollingRestarts.dispose()
    await Promise.all(this.list().map(({ host, terminal }) => host.dispose().then(() => terminal?.close()))) // at most `MAX_LOCAL_CLUSTERS`
  }

  #add(id: ConnectionId, file: ManagedCluster['file']): ManagedCluster {
    const { clock, store, defaultCluster, createHost, connections } = this.#options
    const slot = file?.value.slot ?? 0
    const place: HostPlace =
      file === null
        ? defaultCluster
        : {
            settings: {
              read: () => file.value.settings,
              update: (change) => {
                if (file.value.settings.project !== undefined) file.reload()
                const settings = { ...file.value.settings, ...change }
                if (JSON.stringify(settings) !== JSON.stringify(file.value.settings))
                  file.save({ ...file.value, settings })
              },
            },
            dataDirectory: store.folderOf(id, 'data'),
            servicesDirectory: file.value.servicesDirectory,
            isPortStrict: true,
            servicePortOffset: slot * PORTS_PER_SLOT,
          }
    const state = store.openState(id, file?.value ?? null)
    const ports = new KeptPorts({
      state,
      readRequestedPort: () => place.settings.read().port,
      listReserved: () => this.list().flatMap((each) => Object.values(each.ports.all)),
    })
    const terminal =
      file &&
      new TerminalLink(id, this.#options.terminals, ({ hasEnded }) => {
        if (hasEnded) {
          host.forgetData()
          state.reload()
        }
        this.notify(id)
      })
    const host: ClusterHost = createHost(id, {
      ...place,
      ...(terminal && { borrowData: (isReplacing, task) => terminal.borrowData(isReplacing, task) }),
      keptPorts: ports,
      listPortOwners: () =>
        [...this.listPortOwners(), ...this.#options.listOutsideOwners()].filter(
          ({ connectionId }, index, all) =>
            connectionId !== id && all.findIndex((each) => each.connectionId === connectionId) === index,
        ),
    })
    const rollingRestarts = new RollingRestartManager({
      clock,
      host,
      outOfSyncCount: (signal) =>
        countOutOfSync(
          connections().client(id),
          host.nodes.map((node) => node.id),
          signal,
        ),
    })
    for (const source of [host, rollingRestarts]) source.onChange(() => this.notify(id))
    let hadAddress = false
    host.onChange(() => {
      const isUp = host.bootstrapServers !== ''
      if (isUp !== hadAddress && !this.#isDisposed && this.#options.isApp)
        state.update({ wasUp: isUp, ...(isUp && { startsWithApp: true }) })
      hadAddress = isUp
    })
    const snapshots = new SnapshotFolder(store.folderOf(id, 'snapshots'))
    const cluster: ManagedCluster = {
      id,
      slot,
      settings: place.settings,
      state,
      ports,
      host,
      terminal,
      get facts() {
        return terminal?.address?.facts ?? host
      },
      rollingRestarts,
      snapshots,
      file,
      snapshotJobId: null,
    }
    this.#clusters.set(id, cluster)
    return cluster
  }

  /** The names of all connections, including the local clusters. */
  listUsedNames(): string[] {
    return this.#options
      .connections()
      .profiles()
      .map(({ name }) => name)
  }

  #check(settings: LocalClusterSettings, cluster: ManagedCluster | null): void {
    const isOther = ({ id }: { readonly id: ConnectionId }) => id !== cluster?.id
    checkSettings(settings, {
      previous: cluster?.settings.read() ?? null,
      otherNames: this.#options
        .connections()
        .profiles()
        .filter(isOther)
        .map(({ name }) => name),
      otherClusters: this.list()
        .filter(isOther)
        .map((other) => other.settings.read()),
      portOwners: this.#listPortHolders().filter(({ connectionId }) => connectionId !== cluster?.id),
    })
  }

  /** Unlike `listPortOwners`, includes the ports that a stopped cluster keeps for its next start. */
  #listPortHolders(): PortOwner[] {
    return this.list().map(({ id, settings, facts, ports }) => ({
      connectionId: id,
      name: settings.read().name,
      ports: [...facts.openPorts, ...Object.values(ports.all)],
    }))
  }

  requireSlot(): number {
    const slot = Array.from({ length: MAX_LOCAL_CLUSTERS }, (_, index) => index).find((each) =>
      this.list().every((cluster) => cluster.slot !== each),
    )
    if (slot === undefined || this.#clusters.size >= MAX_LOCAL_CLUSTERS)
      throw new AppError(
        'invalid-input',
        `Loupe keeps at most ${MAX_LOCAL_CLUSTERS} local clusters. Delete one first.`,
      )
    return slot
  }

  /** Returns 0, which selects any free ports, if `local` does so or if no range is free. */
  async #findPort(brokerCount: number): Promise<number> {
    const { port: defaultPort } = this.get().settings.read()
    if (defaultPort === 0) return 0
    const firstPort = defaultPort + this.requireSlot() * PORTS_PER_SLOT
    const port = await findPortRange('127.0.0.1', { firstPort, count: brokerCount })
    const isTaken =
      this.list().some(({ settings }) => sharePorts({ port, brokerCount }, settings.read())) ||
      findHeldPort({ port, brokerCount }, this.#listPortHolders()) !== undefined
    return isTaken ? 0 : port
  }
}
