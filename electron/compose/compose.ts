/** The composition root: creates all services and passes each service its dependencies. */

import fs from 'node:fs'
import path from 'node:path'
import { createClientRuntime, type PortChange, releaseStartupMemory, systemRuntime } from '#broker'
import type { Clock } from '#broker/base/clock'
import { DisposableStack } from '#broker/base/disposable'
import { describeError, type Logger } from '#broker/base/logger'
import { LoginPrompts } from '#broker/http/login-prompts'
import type { AppServices } from '#contract'
import { type ConnectionId, isLocalId, LOCAL_CONNECTION_ID } from '#contract/values'
import { startDemo } from '../../resources/demo/demo.ts'
import { removeDemo } from '../../resources/demo/remove-demo.ts'
import { createExactCopies } from './compose-copies.ts'
import { createMonitors, createOverviews, listConnectUrls } from './compose-monitors.ts'
import { javaFolderOf, toAppConnectOptions } from '../flags/connect-flags.ts'
import { toKsqlOptions } from '../flags/ksql-flags.ts'
import { APP_ROOT } from '../platform/app-root.ts'
import { resolveClusterDirectory } from '../platform/data-directory.ts'
import { createLocalAddressWriter } from '../platform/local-address.ts'
import type { Platform } from '../platform/platform.ts'
import { createAccessService } from '../services/access/access-service.ts'
import { createAclsService } from '../services/acls/acls-service.ts'
import { ActivityLog } from '../services/activity/activity.ts'
import { createAuditService } from '../services/audit/audit-service.ts'
import { BalancerService } from '../services/balancer/balancer-service.ts'
import { createBrokersService } from '../services/brokers/brokers-service.ts'
import { createChangesService } from '../services/changes/changes-service.ts'
import { createClientsService } from '../services/clients/clients-service.ts'
import { createConfigFilesService } from '../services/config-files/config-files-service.ts'
import { formatPermissions } from '../services/config-files/format-permissions.ts'
import { findOwnPrincipal } from '../services/config-files/own-principal.ts'
import { createConnectService } from '../services/connect/connect-service.ts'
import { ConnectionUses } from '../services/connections/connection-uses.ts'
import { Connections } from '../services/connections/connections-service.ts'
import { CopyService } from '../services/copy/copy-service.ts'
import { createExperimentsService } from '../services/experiments/experiments-service.ts'
import { KsqlUse } from '../services/flow/ksql-use.ts'
import { createGroupsService } from '../services/groups/groups-service.ts'
import { createHistoryService, type HistoryDependencies } from '../services/history/history-service.ts'
import { createJavaPluginsService } from '../services/java-plugins/java-plugins-service.ts'
import { OwnWorkers } from '../services/java-plugins/own-workers.ts'
import { JobManager } from '../services/jobs/jobs.ts'
import { KsqlServers } from '../services/ksql/ksql-servers.ts'
import { createKsqlService } from '../services/ksql/ksql-service.ts'
import { createRemoteEngines } from '../services/ksql/remote/remote-engines.ts'
import { ClusterHost } from '../services/local-cluster/cluster-host.ts'
import { openDefaultSettings } from '../services/local-cluster/cluster-settings.ts'
import { type InternalAccess } from '../services/local-cluster/hosted-demo.ts'
import { createLocalClusterService } from '../services/local-cluster/local-cluster-service.ts'
import { type HostPlace, LocalClusters } from '../services/local-cluster/local-clusters.ts'
import { logActions } from '../services/local-cluster/log-actions.ts'
import { toRemoteTierConfigs } from '../services/local-cluster/remote-tier-configs.ts'
import { createMessagesService } from '../services/messages/messages-service.ts'
import { ReaderThread } from '../services/messages/reader-thread.ts'
import { createMetricsService } from '../services/metrics/metrics-service.ts'
import { createMirrorService } from '../services/mirror/mirror-service.ts'
import { workerContract as mirrorContract } from '../services/mirror/worker-contract.ts'
import { createOffsetsService } from '../services/offsets/offsets-service.ts'
import { SnapshotStore } from '../services/offsets/snapshot-store.ts'
import { ProducingService } from '../services/producing/producing-service.ts'
import { createQuotasService } from '../services/quotas/quotas-service.ts'
import { createRecoveryService } from '../services/recovery/recovery-service.ts'
import { createRolesService } from '../services/roles/roles-service.ts'
import { schemasContract } from '../services/schemas/schemas-contract.ts'
import { createSchemasService } from '../services/schemas/schemas-service.ts'
import { createSettingsService } from '../services/settings/settings-service.ts'
import { withFreshPlans } from '../services/shared/cluster/fresh-plans.ts'
import { maskServices } from '../services/shared/cluster/masking-gate.ts'
import { protectServices } from '../services/shared/cluster/write-protection.ts'
import { createKsqlRequests } from '../services/shared/ksql-requests.ts'
import { readTopicFormats } from '../services/shared/payloads/topic-formats.ts'
import { APP_WORKERS } from '../services/shared/runtime/app-workers.ts'
import { ServiceThread } from '../services/shared/runtime/service-thread.ts'
import { type SqlOptions, SqlService } from '../services/sql/sql-service.ts'
import { createStreamDebugService } from '../services/stream-debug/stream-debug-service.ts'
import { createSystemService } from '../services/system/system-service.ts'
import { createTopicsService } from '../services/topics/topics-service.ts'
import { createTransactionsService } from '../services/transactions/transactions-service.ts'
import { createUsersService } from '../services/users/users-service.ts'
import { createViewsService } from '../services/views/views-service.ts'
import { createWorkspaceService } from '../services/workspace/workspace-service.ts'
import { Database } from '../store/database.ts'
import { LocalClusterStore } from '../store/local-cluster-store.ts'
import { ProfileStore } from '../store/profile-store.ts'
import { SecretStore } from '../store/secret-store.ts'
import { SettingsStore } from '../store/settings-store.ts'
import { StagedChangesStore } from '../store/staged-changes-store.ts'
import { WorkspaceStore } from '../store/workspace-store.ts'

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
  /** A reader thread that may have started already. The app stops it. */
  readonly reader?: ReaderThread | undefined
}

export interface App {
  readonly services: AppServices
  /** Serves the contract to the `loupe` command. Logs a failure instead of throwing. */
  openCommandEndpoint(): Promise<void>
  hasUnreadableSecrets(connectionId: string): boolean
  /** Waits for the activity log. Returns the reason why entries are missing from it, or null. */
  flushActivity(): Promise<string | null>
  /**
   * Starts the local clusters if automatic start is enabled in the settings. If a start fails, the UI shows the error.
   */
  startLocalCluster(): Promise<void>
  dispose(): Promise<void>
}

/** The arguments that all setup steps share. */
interface AppContext extends AppOptions {
  readonly clock: Clock
  /** Each setup step adds the resources that it opens. The resources are closed in reverse order when the app stops. */
  readonly resources: DisposableStack
}

type Stores = Awaited<ReturnType<typeof openStores>>

/** The parts of the app that most services depend on. */
interface CoreComponents extends Stores {
  readonly clusters: LocalClusters
  readonly connections: Connections
  readonly jobs: JobManager
  readonly reader: ReaderThread
  readonly balancer: BalancerService
}

export async function createApp(options: AppOptions): Promise<App> {
  const { logger } = options
  const resources = new DisposableStack()
  const context = { ...options, clock: systemRuntime.clock, resources }
  if (options.isCommand !== true) resources.defer(releaseStartupMemory(context.clock))
  const stores = await openStores(context)
  const clusters = createLocalClusters(context, stores, () => connections)
  const connections: Connections = createConnections(context, stores, clusters)
  const jobs = new JobManager({
    clock: context.clock,
    recordActivity: (entry) => stores.activity.record(entry),
  })
  resources.defer(() => jobs.dispose())
  const reader = options.reader ?? new ReaderThread(logger.child('reader'))
  resources.defer(() => reader.dispose())
  const balancer = new BalancerService({
    isCommand: options.isCommand === true,
    access: connections,
    dataDirectory: options.platform.dataDirectory,
    jobs,
    clock: context.clock,
    logger: logger.child('balancer'),
  })
  resources.defer(() => balancer.dispose())
  const { services, copies } = createServices(context, {
    ...stores,
    clusters,
    connections,
    jobs,
    reader,
    balancer,
  })
  const app: App = {
    services,
    openCommandEndpoint: () => openCommandEndpoint(context, clusters.get().host, services),
    hasUnreadableSecrets: (connectionId) => stores.secrets.hasUnreadableSecrets(connectionId),
    flushActivity: () => stores.activity.close(),
    startLocalCluster: async () => {
      void clusters.deleteLeftovers()
      if (stores.settings.value.startsLocalCluster) await clusters.startWithApp()
      balancer.resumeInterrupted()
      await copies.resumeInterrupted()
    },
    dispose: () => resources.dispose(),
  }
  return app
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
  const activity = new ActivityLog({ database, clock, logger: logger.child('activity') })
  resources.defer(async () => void (await activity.close()))
  return { settings, profiles, secrets, workspace, database, activity }
}

function createLocalClusters(
  context: AppContext,
  stores: Stores,
  connections: () => Connections,
): LocalClusters {
  const { platform, clock, resources, brokerCount, clusterPort: port = LOCAL_CLUSTER_PORT } = context
  const logger = context.logger.child('local-cluster')
  const clusters = new LocalClusters({
    clock,
    logger,
    store: new LocalClusterStore(platform.dataDirectory, logger),
    defaultCluster: {
      settings: openDefaultSettings(stores.settings, { port, brokerCount }),
      dataDirectory: resolveClusterDirectory(platform.dataDirectory),
    },
    createHost: (id, place) => createClusterHost(context, stores, { id, ...place }),
    connections,
  })
  resources.defer(() => clusters.dispose())
  stores.settings.onChange(() => clusters.notify(LOCAL_CONNECTION_ID))
  return clusters
}

function createClusterHost(
  context: AppContext,
  { settings, secrets, workspace }: Stores,
  { id, ...place }: HostPlace & { readonly id: ConnectionId },
): ClusterHost {
  const { platform, logger, clock } = context
  const connect = toAppConnectOptions(platform.dataDirectory, secrets, id)
  const reachDemo = ({ bootstrapServers, credentials }: InternalAccess) => ({
    bootstrap: bootstrapServers.join(','),
    runtime: createClientRuntime(credentials),
    schemaRegistry: clusterHost.registryEndpoint,
    services: clusterHost.services.running,
    // All local clusters share the folder of Connect.
    folder: path.join(
      platform.dataDirectory,
      'connect',
      'files',
      id === LOCAL_CONNECTION_ID ? 'demo' : `demo-${id}`,
    ),
  })
  const clusterHost: ClusterHost = new ClusterHost({
    ...place,
    clock,
    logger: logger.child('local-cluster'),
    isEphemeral: false,
    onPortsChanged: (portChange) => context.printNotice(formatPortChangeNotice(portChange)),
    passwordStore: secrets.clusterPasswords(id),
    readConfigs: () => toRemoteTierConfigs(place.settings.read().remoteTier, secrets.remoteTierSecret(id)),
    isDemoEnabled: id === LOCAL_CONNECTION_ID && context.isDemoAllowed && settings.value.demoData,
    serviceNames: ['schemaRegistry', 'connect', 'ksql', 'restProxy'],
    ksql: toKsqlOptions(undefined, platform.dataDirectory),
    connect,
    startDemo: (access, start) =>
      startDemo({
        ...start,
        ...reachDemo(access),
        isWatched: () => workspace.visibleWindowCount > 0,
        isMasking: () => settings.value.isMasking,
        onError: (message) => logger.warn('demo', { message }),
      }),
    removeDemo: (access, removal) => {
      if (id === LOCAL_CONNECTION_ID) settings.update({ demoData: false })
      return removeDemo({ ...removal, ...reachDemo(access) })
    },
  })
  return clusterHost
}

function createConnections(
  { logger, resources }: AppContext,
  stores: Stores,
  clusters: LocalClusters,
): Connections {
  const { settings, profiles, secrets, activity } = stores
  const connections = new Connections({
    profiles,
    secrets,
    runtime: systemRuntime,
    logger: logger.child('client'),
    listLocalClusters: () => clusters.listConnections(),
    masking: (isAssistant) => {
      const { isMasking, masksForAssistants, maskingRules } = settings.value
      return isMasking || (isAssistant && masksForAssistants) ? maskingRules : undefined
    },
    recordActivity: (entry) => activity.record(entry),
  })
  resources.defer(() => connections.dispose())
  clusters.onChange((id) => connections.handleLocalClusterChange(id))
  return connections
}

function createServices(
  context: AppContext,
  core: CoreComponents,
): { services: AppServices; copies: CopyService } {
  const { platform, logger, clock, resources } = context
  const { settings, workspace, database, activity, clusters, connections, jobs, reader } = core
  const schemaThread = new ServiceThread({
    entry: APP_WORKERS.schemaReader,
    contract: schemasContract,
    logger: logger.child('schemas'),
  })
  resources.defer(() => schemaThread.dispose())
  const loginPrompts = new LoginPrompts()
  resources.defer(() => loginPrompts.close())
  const { watches, collector, historyStore, sampler, demand } = createMonitors(context, core, () => services)
  // If a login fails, the first read reports why.
  connections.onShown(
    (address, signal) => void Promise.resolve(reader.records.logIn(address, { signal })).catch(() => {}),
  )
  const messages = createMessagesService(connections, { records: reader.records, clock })
  const sql = new SqlService({
    dataDirectory: platform.dataDirectory,
    ...context.sql,
    workspace,
    masking: (connectionId) => connections.maskingFor(connectionId),
    access: connections,
    services: () => services,
    jobs,
    clock,
    logger: logger.child('sql'),
  })
  resources.defer(() => sql.dispose())
  const copies = new CopyService({
    access: connections,
    dataDirectory: platform.dataDirectory,
    masking: () => settings.value,
    isCommand: context.isCommand === true,
    exportSql: sql.service.export,
    jobs,
    clock,
    logger: logger.child('copy'),
  })
  resources.defer(() => copies.dispose())
  const ksqlServers = new KsqlServers(connections, toKsqlOptions(undefined, platform.dataDirectory))
  resources.defer(() => ksqlServers.dispose())
  const ownWorkers = new OwnWorkers({
    access: connections,
    dataDirectory: platform.dataDirectory,
    logger,
    optionsOf: (id) => toAppConnectOptions(platform.dataDirectory, core.secrets, id),
  })
  if (context.isCommand !== true) ownWorkers.resume()
  resources.defer(() => ownWorkers.dispose())
  const remoteEngines = createRemoteEngines(connections)
  resources.defer(() => remoteEngines.flink.dispose())

  const producing = new ProducingService(connections, {
    clock,
    startJob: (spec) => jobs.start(spec),
    restProxyOf: (id) => (isLocalId(id) ? clusters.get(id).host.status().restProxy : null),
  })
  const offsets = createOffsetsService(connections, {
    clock,
    scan: messages.scan,
    jobs,
    snapshots: new SnapshotStore({ database, clock, logger: logger.child('offsets') }),
  })
  const historySources: HistoryDependencies = {
    store: historyStore,
    clock,
    demand,
    longestIntervalMs: (id) => sampler.longestIntervalMs(id),
    latestSnapshot: (id, groupId) => sampler.latestSnapshot(id, groupId),
  }
  const ksqlUse = new KsqlUse(connections)
  const { flow, health, owners } = createOverviews(context, core, {
    collector,
    historySources,
    ksqlUse,
    services: () => services,
  })
  const changes = createChangesService(connections, {
    plans: new StagedChangesStore(platform.dataDirectory, logger.child('changes')),
    runners: { balancer: core.balancer, ksql: createKsqlRequests(ksqlServers), offsets },
    readOwners: (id, signal) => owners.read(id, signal),
    clock,
  })
  const uses = new ConnectionUses({
    connections,
    jobs,
    copies,
    ksqlServers,
    clock,
    services: () => services,
    listWorkerIds: () => clusters.list().flatMap(({ id }) => listConnectUrls(core, id).map(() => id)),
    localPortOf: (id) => clusters.find(id)?.settings.read().port,
  })
  const protectedServices = protectServices(connections, {
    connections: { ...connections.service, ...uses.methods },
    localCluster: logActions(
      createLocalClusterService(clusters, {
        jobs,
        clock,
        secrets: core.secrets,
        stopUses: (id) => uses.stop(id),
      }),
      clusters,
      connections.recordActivity,
    ),
    experiments: createExperimentsService({ dataDirectory: platform.dataDirectory, jobs, clock, logger }),
    brokers: createBrokersService(connections, watches),
    balancer: core.balancer,
    topics: owners.withTopicOwners(createTopicsService(connections, clock)),
    messages,
    producing,
    copy: copies.service,
    groups: owners.withGroupOwners(createGroupsService(connections, clock)),
    offsets,
    clients: createClientsService({
      access: connections,
      findLab: clusters.findLab,
      formatPermissions,
      services: () => services,
    }),
    recovery: createRecoveryService({
      access: connections,
      clock,
      database,
      workspace,
      readRows: reader.records.readRows,
      services: { changes, producing },
    }),
    history: createHistoryService(historySources),
    flow,
    health,
    metrics: createMetricsService(collector, activity.service),
    transactions: createTransactionsService(connections, clock),
    access: createAccessService({
      access: connections,
      clock,
      findPrincipalNames: async (login) => (await findOwnPrincipal(login, new Map())).names,
    }),
    acls: createAclsService(connections),
    roles: createRolesService(connections),
    quotas: createQuotasService(connections),
    users: createUsersService(connections),
    schemas: createSchemasService(connections, schemaThread),
    connect: createConnectService(connections),
    javaPlugins: createJavaPluginsService(connections, ownWorkers, javaFolderOf(platform.dataDirectory)),
    mirror: createMirror(context, core, () => services),
    changes,
    configFiles: createConfigFilesService({
      jobs,
      readFormats: (connectionId, topic) => readTopicFormats(workspace, { connectionId, topic }),
      hasSql: (id) => ksqlUse.has(id) || connections.ksqlEndpoint(id) !== null,
      access: connections,
      services: () => services,
      hasConnect: (id) => listConnectUrls(core, id).length > 0,
    }),
    exactCopy: createExactCopies(context, core),
    sql: sql.service,
    audit: createAuditService({
      access: connections,
      clock,
      query: (...call) => sql.query(...call),
      services: () => services,
    }),
    ksql: ksqlUse.watch(createKsqlService(connections, ksqlServers, remoteEngines)),
    streamDebug: createStreamDebugService(connections, ksqlServers, (chunk, context) =>
      sql.service.addFile(chunk, context),
    ),
    jobs: jobs.service,
    activity: activity.service,
    settings: createSettingsService(settings),
    system: createSystemService({ platform, database, loginPrompts, changelog: readChangelog() }),
    views: createViewsService(platform.dataDirectory, logger.child('views')),
    workspace: createWorkspaceService(workspace, () => reader.prepare()),
  })
  const services: AppServices = maskServices(
    (id) => connections.maskingFor(id),
    withFreshPlans(connections, protectedServices),
  )
  return { services, copies }
}

function createMirror(
  { clock, logger, resources }: AppContext,
  core: CoreComponents,
  services: () => AppServices,
): AppServices['mirror'] {
  const thread = new ServiceThread({
    entry: APP_WORKERS.mirrorReader,
    contract: mirrorContract,
    logger: logger.child('mirror'),
  })
  resources.defer(() => thread.dispose())
  return createMirrorService({
    access: core.connections,
    thread,
    clock,
    services,
    listConnectUrls: (id) => listConnectUrls(core, id),
  })
}

async function openCommandEndpoint(
  { platform, logger, resources }: AppContext,
  clusterHost: ClusterHost,
  services: AppServices,
): Promise<void> {
  try {
    const { openCommandHost } = await import('../host/command-host.ts') // a command does not need it
    const host = await openCommandHost(services, logger.child('commands'))
    resources.defer(() => host.close())
    const writeAddress = createLocalAddressWriter(platform.dataDirectory)
    const updateAddress = () =>
      writeAddress({
        bootstrapServers: clusterHost.bootstrapServers,
        schemaRegistry: clusterHost.schemaRegistry,
        app: { port: host.port, token: host.token, version: platform.version },
      })
    updateAddress()
    resources.defer(() => writeAddress(null))
    resources.defer(clusterHost.onChange(updateAddress))
  } catch (error) {
    logger.warn('could not open the port for commands', { error: describeError(error) })
  }
}

function formatPortChangeNotice({ from, to }: PortChange): string {
  const portsText = from.includes('-') ? `The ports ${from} are` : `The port ${from} is`
  return `${portsText} in use. The local cluster listens on ${to}.`
}

/** Reads `CHANGELOG.md` from the root folder of the app. */
function readChangelog(): string {
  try {
    return fs.readFileSync(path.join(APP_ROOT, 'CHANGELOG.md'), 'utf8')
  } catch {
    return '' // the file is missing, so the UI shows an empty changelog
  }
}
