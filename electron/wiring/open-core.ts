/** The first step of the composition root: the stores, the local clusters and the connections. */

import path from 'node:path'
import { type Clock, describeError, type Logger, MIB } from '#broker/base'
import { createClientRuntime } from '#broker/client'
import type { internalAccessOf } from '#broker/launch'
import type { LocalCluster, PortChange } from '#broker/server'
import { systemRuntime } from '#broker/system'
import { type ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import type { startDemo } from '../../resources/demo/demo.ts'
import type { removeDemo } from '../../resources/demo/remove-demo.ts'
import { KeptBatches } from '../engines/cluster/index.ts'
import { toAppConnectOptions } from '../flags/connect-flags.ts'
import { toKsqlOptions } from '../flags/ksql-flags.ts'
import { resolveClusterDirectory } from '../platform/data-directory.ts'
import { listOutsideOwners } from '../platform/local-address.ts'
import type { Platform } from '../platform/platform.ts'
import { ActivityLog } from '../services/activity/activity.ts'
import { ActivityInbox } from '../services/activity/activity-inbox.ts'
import { Connections } from '../services/connections/connections-service.ts'
import { ZooKeeperOutages } from '../services/health/zookeeper-outages.ts'
import { JobManager } from '../services/jobs/jobs.ts'
import { ClusterHost, type ClusterHostOptions } from '../services/local-cluster/cluster-host.ts'
import { openDefaultSettings } from '../services/local-cluster/cluster-settings.ts'
import { type HostPlace, LocalClusters } from '../services/local-cluster/local-clusters.ts'
import { moveProjectPasswords } from '../services/local-cluster/move-project-passwords.ts'
import { toRemoteTierConfigs } from '../services/local-cluster/remote-tier-configs.ts'
import { TerminalFiles } from '../services/local-cluster/terminal/terminal-files.ts'
import type { Reader } from '../services/messages/open-reader.ts'
import { ReaderThread } from '../services/messages/reader-thread.ts'
import { RecoveryWrites } from '../services/recovery/recovery-writes.ts'
import type { SqlOptions } from '../services/sql/sql-service.ts'
import { Database } from '../store/database.ts'
import { LocalClusterStore } from '../store/local-cluster-store.ts'
import { migrateKeptData } from '../store/migrate-kept-data.ts'
import { ProfileStore } from '../store/profile-store.ts'
import { SecretStore } from '../store/secret-store.ts'
import { SettingsStore } from '../store/settings-store.ts'
import { WorkspaceStore } from '../store/workspace-store.ts'
import { connectToTerminal } from './connect-to-terminal.ts'

/** The default port of the local cluster's first broker. If it is in use, higher ports are tried. */
const LOCAL_CLUSTER_PORT = 9_092

export interface AppOptions {
  readonly platform: Platform
  readonly logger: Logger
  /** Overrides the broker count in the settings, for this run of the app only. */
  readonly brokerCount?: number | undefined
  /** Overrides the default port of the local cluster's first broker. */
  readonly clusterPort?: number | undefined
  /** Overrides the time between two samples of history and metrics. */
  readonly sampleIntervalMs?: number | undefined
  /** If false, the app starts with the demo data disabled, regardless of the settings. */
  readonly isDemoAllowed: boolean
  /**
   * True if the services run in a `loupe` command. They then share the data directory with other processes, and do no
   * background work.
   */
  readonly isCommand?: boolean
  /** Prints one line in the terminal. */
  readonly printNotice: (line: string) => void
  readonly sql?: SqlOptions
  /** Reads records in place of the reader thread. The app closes it. */
  readonly reader?: Reader | undefined
  /** Returns the options of a host that `loupe cluster` replaces. */
  readonly adjustHost?: (options: ClusterHostOptions & HostPlace) => ClusterHostOptions
}

/** The arguments that all setup steps share. */
export interface AppContext extends AppOptions {
  readonly clock: Clock
  /** Each setup step adds the resources that it opens. The resources are closed in reverse order when the app stops. */
  readonly resources: AsyncDisposableStack
}

type Stores = Awaited<ReturnType<typeof openStores>>

/** The parts of the app that most services depend on. */
export interface Core extends Stores {
  readonly clusters: LocalClusters
  readonly connections: Connections
  readonly keptBatches: KeptBatches | undefined
  readonly jobs: JobManager
  readonly reader: Reader
  readonly recoveryWrites: RecoveryWrites
}

/** The code of the demo, which a command loads only with the services that can start it. */
export type DemoCode = () => {
  readonly startDemo: typeof startDemo
  readonly removeDemo: typeof removeDemo
  readonly internalAccessOf: typeof internalAccessOf
}

export async function openCore(context: AppContext, demo: DemoCode): Promise<Core> {
  const { logger, resources } = context
  const stores = await openStores(context)
  const clusters = await createLocalClusters(context, { ...stores, demo, core: () => core })
  const keptBatches = context.isCommand === true ? undefined : openKeptBatches(context, stores.settings)
  const connections = createConnections(context, { ...stores, keptBatches }, clusters)
  const jobs = new JobManager({
    clock: context.clock,
    recordActivity: (entry) => stores.activity.record(entry),
  })
  resources.defer(() => jobs.dispose())
  const reader = context.reader ?? new ReaderThread(logger.child('reader'))
  resources.defer(() => reader.dispose())
  const recoveryWrites = new RecoveryWrites(context.clock)
  const core: Core = { ...stores, clusters, connections, keptBatches, jobs, reader, recoveryWrites }
  return core
}

async function openStores({ platform, logger, clock, resources, isCommand = false }: AppContext) {
  const settings = new SettingsStore(platform.dataDirectory, logger.child('settings'))
  const profiles = new ProfileStore(platform.dataDirectory, logger.child('connections'))
  const secrets = new SecretStore({
    dataDirectory: platform.dataDirectory,
    cipher: platform.secretCipher,
    logger: logger.child('secrets'),
  })
  await secrets.load()
  const workspace = new WorkspaceStore(platform.dataDirectory, logger.child('workspace'))
  resources.defer(() => workspace.close())
  const database = new Database({
    dataDirectory: platform.dataDirectory,
    logger: logger.child('database'),
    isShared: isCommand,
  })
  resources.defer(() => database.close())
  const inbox = new ActivityInbox(platform.dataDirectory, logger.child('activity'))
  const activity = new ActivityLog({ database, inbox, isCommand, clock, logger: logger.child('activity') })
  resources.defer(async () => {
    await activity.close()
  })
  const { dataDirectory } = platform
  const zooKeeper = new ZooKeeperOutages({ dataDirectory, clock, logger: logger.child('health') })
  return { settings, profiles, secrets, workspace, database, activity, zooKeeper }
}

interface HostParts extends Stores {
  readonly demo: DemoCode
  readonly core: () => Core
}

async function createLocalClusters(context: AppContext, stores: HostParts): Promise<LocalClusters> {
  const { platform, clock, resources, brokerCount, clusterPort: port = LOCAL_CLUSTER_PORT } = context
  const logger = context.logger.child('local-cluster')
  const { dataDirectory } = platform
  const isApp = context.isCommand !== true
  const store = new LocalClusterStore(dataDirectory, logger)
  await migrateKeptData(dataDirectory, { store, logger })
  const files = new TerminalFiles(dataDirectory)
  const clusters = new LocalClusters({
    clock,
    logger,
    dataDirectory,
    store,
    isApp,
    terminals: { files, connect: connectToTerminal, followsStatus: isApp },
    defaultCluster: {
      settings: openDefaultSettings(stores.settings, { port, brokerCount }),
      dataDirectory: resolveClusterDirectory(platform.dataDirectory),
    },
    createHost: (id, place) => createClusterHost(context, stores, { id, ...place }),
    listOutsideOwners: () => (isApp ? [] : listOutsideOwners(dataDirectory)),
    connections: () => stores.core().connections,
  })
  resources.defer(() => clusters.dispose())
  const onError = (error: unknown) =>
    logger.warn('cannot watch for clusters in terminals', { error: describeError(error) })
  if (isApp) resources.defer(files.watch(() => clusters.refresh(), onError))
  stores.settings.onChange(() => clusters.notify(LOCAL_CONNECTION_ID))
  return clusters
}

function createClusterHost(
  context: AppContext,
  { settings, secrets, workspace, demo, core }: HostParts,
  { id, ...place }: HostPlace & { readonly id: ConnectionId },
): ClusterHost {
  const { platform, logger, clock } = context
  const { servicesDirectory = platform.dataDirectory } = place
  const connect = toAppConnectOptions(servicesDirectory, secrets, id)
  const reachDemo = (cluster: LocalCluster) => ({
    bootstrap: cluster.internalServers.join(','),
    runtime: createClientRuntime(demo().internalAccessOf(cluster).credentials),
    schemaRegistry: clusterHost.registryEndpoint,
    services: clusterHost.services.running,
    // All local clusters share the folder of Connect.
    folder: path.join(
      servicesDirectory,
      'connect',
      'files',
      id === LOCAL_CONNECTION_ID ? 'demo' : `demo-${id}`,
    ),
  })
  const options: ClusterHostOptions & HostPlace = {
    ...place,
    clock,
    logger: logger.child('local-cluster'),
    isEphemeral: false,
    onPortsChanged: (portChange) => context.printNotice(formatPortChangeNotice(portChange)),
    openPasswordStore: () =>
      place.settings.read().project === undefined
        ? secrets.clusterPasswords(id)
        : moveProjectPasswords(secrets.clusterPasswords(id), place.dataDirectory),
    readConfigs: () => toRemoteTierConfigs(place.settings.read().remoteTier, secrets.remoteTierSecret(id)),
    isDemoEnabled: id === LOCAL_CONNECTION_ID && context.isDemoAllowed && settings.value.demoData,
    serviceNames: ['schemaRegistry', 'connect', 'ksql', 'restProxy'],
    ksql: toKsqlOptions(undefined, servicesDirectory),
    connect,
    rest: {
      isNeeded: () =>
        workspace.visibleWindowCount > 0 ||
        core().jobs.listRunning().length > 0 ||
        core().connections.keepAwake.isNeeded(id),
      client: () => core().connections.client(id),
    },
    startDemo: (cluster, start) =>
      demo().startDemo({
        ...start,
        ...reachDemo(cluster),
        isWatched: () => workspace.visibleWindowCount > 0,
        isResting: () => clusterHost.rest.isResting,
        isMasking: () => settings.value.isMasking,
        onError: (message) => logger.warn('demo', { message }),
        listApplications: async () =>
          core().recoveryWrites.omitFrom(
            (await core().clusters.findLab(id)?.clients.list())?.clients ?? [],
            id,
          ),
        onVisitor: (sentence) => context.printNotice(`${sentence} You can remove the demo in the window.`),
      }),
    removeDemo: (cluster, removal) => {
      if (id === LOCAL_CONNECTION_ID) settings.update({ demoData: false })
      return demo().removeDemo({ ...removal, ...reachDemo(cluster) })
    },
  }
  const clusterHost: ClusterHost = new ClusterHost(context.adjustHost?.(options) ?? options)
  return clusterHost
}

function openKeptBatches({ clock, resources }: AppContext, settings: SettingsStore): KeptBatches {
  const keptBatches = new KeptBatches(clock, settings.value.keptRecordsMib * MIB)
  settings.onChange(() => keptBatches.store.resize(settings.value.keptRecordsMib * MIB))
  resources.defer(() => keptBatches.close())
  return keptBatches
}

function createConnections(
  { logger, resources }: AppContext,
  stores: Stores & Pick<Core, 'keptBatches'>,
  clusters: LocalClusters,
): Connections {
  const { settings, profiles, secrets, activity, keptBatches } = stores
  const connections = new Connections({
    keptBatches,
    watchBrokers: (states) => stores.zooKeeper.watch(states),
    profiles,
    secrets,
    runtime: systemRuntime,
    logger: logger.child('client'),
    listLocalClusters: () => clusters.listConnections(),
    masking: (isAssistant) => {
      const { isMasking, masksForAssistants, maskingRules } = settings.value
      return isMasking || (isAssistant && masksForAssistants) ? maskingRules : undefined
    },
    assistantsMayChange: (id) => settings.value.assistantAccess[id] === 'change',
    recordActivity: (entry) => activity.record(entry),
    recordAhead: (entries) => activity.recordAhead(entries),
  })
  resources.defer(() => connections.dispose())
  clusters.onChange((id) => connections.handleLocalClusterChange(id))
  return connections
}

function formatPortChangeNotice({ from, to }: PortChange): string {
  const portsText = from.includes('-') ? `The ports ${from} are` : `The port ${from} is`
  return `${portsText} in use. The local cluster listens on ${to}.`
}
