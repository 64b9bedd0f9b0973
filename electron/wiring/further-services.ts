/** All other services. A command loads them at its first call to one of them. */

import { describeError } from '#broker/base'
import { internalAccessOf } from '#broker/launch'
import type { AppServices } from '#contract'
import { withoutVariant } from '#contract/values'
import { startDemo } from '../../resources/demo/demo.ts'
import { removeDemo } from '../../resources/demo/remove-demo.ts'
import { createKsqlRequests, withAppErrors } from '../engines/cluster/index.ts'
import { formatPermissions, readPastedResources } from '../engines/config-files/index.ts'
import { javaFolderOf, toAppConnectOptions } from '../flags/connect-flags.ts'
import { toKsqlOptions } from '../flags/ksql-flags.ts'
import { APP_WORKERS } from '../runtime/app-workers.ts'
import { ServiceThread } from '../runtime/service-thread.ts'
import { createAclsService } from '../services/acls/acls-service.ts'
import { createAuditService } from '../services/audit/audit-service.ts'
import { BalancerService } from '../services/balancer/balancer-service.ts'
import { createBrokersService } from '../services/brokers/brokers-service.ts'
import { createChangesService } from '../services/changes/changes-service.ts'
import { createClientsService } from '../services/clients/clients-service.ts'
import { createConfigFilesService } from '../services/config-files/config-files-service.ts'
import { createConnectService } from '../services/connect/connect-service.ts'
import { ConnectionUses } from '../services/connections/connection-uses.ts'
import { CopyService } from '../services/copy/copy-service.ts'
import { createExperimentsService } from '../services/experiments/experiments-service.ts'
import { createHistoryService, type HistoryDependencies } from '../services/history/history-service.ts'
import { createJavaPluginsService } from '../services/java-plugins/java-plugins-service.ts'
import { OwnWorkers } from '../services/java-plugins/own-workers.ts'
import { KsqlServers } from '../services/ksql/ksql-servers.ts'
import { createKsqlService } from '../services/ksql/ksql-service.ts'
import { createRemoteEngines } from '../services/ksql/remote/remote-engines.ts'
import { createLocalClusterService } from '../services/local-cluster/local-cluster-service.ts'
import { logActions } from '../services/local-cluster/log-actions.ts'
import { createMetricsService } from '../services/metrics/metrics-service.ts'
import { createMirrorService } from '../services/mirror/mirror-service.ts'
import { workerContract as mirrorContract } from '../services/mirror/worker-contract.ts'
import { createOffsetsService } from '../services/offsets/offsets-service.ts'
import { SnapshotStore } from '../services/offsets/snapshot-store.ts'
import { createQuotasService } from '../services/quotas/quotas-service.ts'
import { createRecoveryService } from '../services/recovery/recovery-service.ts'
import { forgetSentAfter } from '../services/recovery/sent-store.ts'
import { createRolesService } from '../services/roles/roles-service.ts'
import { SqlService } from '../services/sql/sql-service.ts'
import { createStreamDebugService } from '../services/stream-debug/stream-debug-service.ts'
import { createTransactionsService } from '../services/transactions/transactions-service.ts'
import { createUsersService } from '../services/users/users-service.ts'
import { createViewsService } from '../services/views/views-service.ts'
import { StagedChangesStore } from '../store/staged-changes-store.ts'
import { readTopicFormats } from '../store/topic-formats.ts'
import { createExactCopies } from './exact-copies.ts'
import { createMonitors, createOverviews } from './monitors.ts'
import type { AppContext, Core } from './open-core.ts'
import type { ReadingServices } from './reading-services.ts'
import type { WritingServices } from './writing-services.ts'

export type FurtherServices = Omit<AppServices, keyof ReadingServices['areas'] | keyof WritingServices>

export function createFurtherServices(
  context: AppContext,
  core: Core,
  { reading, producing }: { readonly reading: ReadingServices } & Pick<WritingServices, 'producing'>,
) {
  const { platform, logger, clock, resources } = context
  const { settings, workspace, database, activity, clusters, connections, jobs, reader } = core
  const { sources, owners, ksqlUse } = reading
  const { services } = sources
  const balancer = new BalancerService({
    isCommand: context.isCommand === true,
    access: connections,
    dataDirectory: platform.dataDirectory,
    jobs,
    clock,
    logger: logger.child('balancer'),
  })
  resources.defer(() => balancer.dispose())
  const { watches, collector, historyStore, sampler, demand } = createMonitors(context, core, services)
  // If a login fails, the first read reports why.
  connections.onShown(
    (address, signal) => void Promise.resolve(reader.records.logIn(address, { signal })).catch(() => {}),
  )
  const sql = new SqlService({
    dataDirectory: platform.dataDirectory,
    ...context.sql,
    workspace,
    masking: (connectionId) => connections.maskingFor(connectionId),
    access: connections,
    services,
    jobs,
    clock,
    logger: logger.child('sql'),
  })
  resources.defer(() => sql.dispose())
  const copies = new CopyService({
    access: connections,
    dataDirectory: platform.dataDirectory,
    workspace,
    masking: () => settings.value,
    isCommand: context.isCommand === true,
    exportSql: sql.service.export,
    scan: (input, call) => services().messages.scan(input, call),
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

  const offsets = createOffsetsService(connections, {
    clock,
    scan: reading.areas.messages.scan,
    readFormats: (connectionId, topic) => readTopicFormats(workspace, { connectionId, topic }),
    jobs,
    snapshots: new SnapshotStore({ database, clock, logger: logger.child('offsets') }),
    beforeWrite: ({ connectionId, groupId, changes }) =>
      sampler.commitsOf(withoutVariant(connectionId))?.expectReset(groupId, changes),
  })
  const historySources: HistoryDependencies = {
    store: historyStore,
    clock,
    peekClient: (id) => connections.peek(id) ?? undefined,
    client: (id) => connections.client(id),
    demand,
    sampleNow: async (id, need) => {
      const isSampled = !context.isCommand && connections.profiles().some((profile) => profile.id === id)
      if (isSampled) await withAppErrors('Reading the lag', () => sampler.sampleNow(id, need))
      return isSampled
    },
    commitsOf: (id) => sampler.commitsOf(id),
    longestIntervalMs: (id) => sampler.longestIntervalMs(id),
    latestSnapshot: (id, groupId) => sampler.latestSnapshot(id, groupId),
  }
  const { flow, health } = createOverviews(
    context,
    { ...core, balancer },
    {
      collector,
      historySources,
      sources,
    },
  )
  const lifetime = new AbortController()
  context.resources.defer(() => lifetime.abort())
  const changes = createChangesService(connections, {
    log: activity,
    lifetime: context.isCommand === true ? undefined : lifetime.signal,
    plans: new StagedChangesStore(platform.dataDirectory, logger.child('changes')),
    runners: {
      balancer,
      ksql: createKsqlRequests(ksqlServers),
      offsets,
      checkSchema: (input, call) => services().schemas.check(input, call),
    },
    readOwners: (id, signal) => owners.read(id, signal),
    clock,
  })
  const uses = new ConnectionUses({
    connections,
    jobs,
    copies,
    ksqlServers,
    clock,
    services,
    listWorkerIds: () => clusters.list().flatMap(({ id }) => sources.listConnectUrls(id).map(() => id)),
    localPortOf: (id) => clusters.find(id)?.settings.read().port,
  })
  const areas: FurtherServices = {
    connections: { ...connections.service, ...uses.methods },
    localCluster: logActions(
      createLocalClusterService(clusters, {
        jobs,
        clock,
        secrets: core.secrets,
        stopUses: (id) => uses.stop(id),
        onRestored: (id, timeMs) =>
          forgetSentAfter(database, id, timeMs).catch((error: unknown) =>
            logger.warn('could not forget the sent dead letters', { error: describeError(error) }),
          ),
      }),
      clusters,
      connections.recordActivity,
    ),
    experiments: createExperimentsService({ dataDirectory: platform.dataDirectory, jobs, clock, logger }),
    brokers: createBrokersService(connections, watches, clock),
    balancer,
    copy: copies.service,
    offsets,
    clients: createClientsService({
      access: connections,
      findLab: clusters.findLab,
      formatPermissions,
      services,
    }),
    recovery: createRecoveryService({
      access: connections,
      clock,
      database,
      workspace,
      writes: core.recoveryWrites,
      readRows: reader.records.readRows,
      services: { access: reading.areas.access, topics: reading.areas.topics, changes, producing },
    }),
    history: createHistoryService(historySources),
    flow,
    health,
    metrics: createMetricsService(collector, activity.service),
    transactions: createTransactionsService(connections, clock),
    acls: createAclsService(connections),
    roles: createRolesService(connections),
    quotas: createQuotasService(connections),
    users: createUsersService(connections),
    connect: createConnectService(connections, readPastedResources),
    javaPlugins: createJavaPluginsService(connections, ownWorkers, {
      folderPath: javaFolderOf(platform.dataDirectory),
      clock,
    }),
    mirror: createMirror(context, core, sources),
    changes,
    configFiles: createConfigFilesService({
      jobs,
      readFormats: (connectionId, topic) => readTopicFormats(workspace, { connectionId, topic }),
      hasSql: (id) => ksqlUse.has(id) || connections.ksqlEndpoint(id) !== null,
      access: connections,
      services,
      hasConnect: (id) => sources.listConnectUrls(id).length > 0,
    }),
    exactCopy: createExactCopies(context, core),
    sql: sql.service,
    audit: createAuditService({
      access: connections,
      clock,
      isMasked: (connectionId) => connections.maskingFor(connectionId) !== undefined,
      query: (...call) => sql.query(...call),
    }),
    ksql: ksqlUse.watch(createKsqlService(connections, ksqlServers, remoteEngines)),
    streamDebug: createStreamDebugService(connections, ksqlServers, {
      add: (chunk, context) => sql.service.addFile(chunk, context),
      discard: (name) => sql.discardFile(name),
    }),
    views: createViewsService(platform.dataDirectory, logger.child('views')),
  }
  return {
    areas,
    balancer,
    copies,
    ksqlServers,
    alertSettings: collector.settings,
    demo: { startDemo, removeDemo, internalAccessOf },
  }
}

function createMirror(
  { clock, logger, resources }: AppContext,
  core: Core,
  { services, listConnectUrls }: ReadingServices['sources'],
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
    listConnectUrls,
  })
}
