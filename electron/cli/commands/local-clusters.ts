/** `loupe local-clusters` and `loupe snapshots`. The clusters run in the app; that of a project can also run in `loupe cluster`. */
import path from 'node:path'
import { KAFKA_RELEASES, NEWEST_RELEASE } from '#broker/model'
import { AppError } from '#contract/errors'
import type { LocalClusterStatus, PortClash } from '#contract/kafka/local-cluster'
import { isLocalId, LOCAL_CONNECTION_ID } from '#contract/values'
import { formatShellCommand } from '#logic/shell/shell-command'
import { parseDataDirectoryOption, UsageError } from '../../flags/options.ts'
import { defaultDataDirectory } from '../../platform/data-directory.ts'
import { findProjectFolder } from '../../platform/project-folder.ts'
import type { BackendCall, ChangeCall, ClusterCall } from '../call.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { backendCommand, type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { chooseProjectCluster } from '../connection/default-cluster.ts'
import { startInBackground } from '../connection/start-in-background.ts'
import {
  type CONNECTION_FLAGS,
  choiceFlag,
  FORMAT_FLAGS,
  integerFlag,
  switchFlag,
  textFlag,
} from '../flags.ts'
import { listJsonFields, printRows } from '../terminal/output.ts'

type NamingCall = BackendCall<typeof CONNECTION_FLAGS>
type AppCall = BackendCall<typeof FORMAT_FLAGS>

export const localClusters: CommandGroup = {
  usage: 'local-clusters',
  summary: 'list, create, start, stop and delete the local clusters',
  commands: [
    backendCommand({
      usage: 'list',
      summary: 'list the local clusters',
      examples: ['local-clusters list'],
      flags: FORMAT_FLAGS,
      run: async (call) => {
        const service = call.client.localCluster
        const profiles = (await call.client.connections.list({}, call.options)).filter(({ id }) =>
          isLocalId(id),
        )
        await printClusters(
          call,
          await Promise.all(profiles.map(({ id }) => service.status({ connectionId: id }, call.options))),
        )
      },
    }),
    backendCommand({
      usage: 'create <name>',
      summary: 'create a local cluster',
      examples: ['local-clusters create standby --brokers 1', 'local-clusters create shop --compose .'],
      use: 'save',
      flags: {
        ...FORMAT_FLAGS,
        brokers: integerFlag('the number of brokers (default: 1)', { min: 1, max: 9 }),
        port: integerFlag('the port of broker 1', { min: 0, max: 65_535 }),
        'kafka-version': choiceFlag('the Kafka release', KAFKA_RELEASES, NEWEST_RELEASE),
        secure: switchFlag('require TLS and a password'),
        compose: textFlag(
          'file',
          `a project's Compose file or folder, which defines the brokers, the version, the ports and the security`,
        ),
        yes: switchFlag('accepted as by the other commands; this command does not ask'),
      },
      run: async (call) => {
        const {
          brokers: brokerCount = 1,
          port,
          'kafka-version': kafkaVersion,
          secure: isSecured,
        } = call.flags
        const { compose } = call.flags
        const name = call.args[0] ?? ''
        if (compose === undefined) requireApp(call)
        const status =
          compose === undefined
            ? await call.client.localCluster.create({ name, brokerCount, port, kafkaVersion, isSecured })
            : await call.client.localCluster.openProject({ name, path: path.resolve(compose) })
        if ('isNew' in status && !status.isNew)
          call.terminal.note(`The project already has this cluster, which keeps its data.`)
        await printClusters(call, [status])
        if (status.portClash) call.terminal.note(describeClash(status.settings.name, status.portClash))
      },
    }),
    changeCommand({
      usage: 'start [cluster]',
      summary: `start a local cluster (default: that of this folder's project, or else Local cluster)`,
      examples: ['local-clusters start standby', 'local-clusters start shop --take-ports'],
      flags: { 'take-ports': switchFlag('stop the local clusters that use the same ports') },
      nameConnection: (call) => nameClusterOrFirst(call, { mayCreate: true }),
      run: async (call) => {
        const { connectionId, connection, flags, terminal } = call
        const localCluster = serviceOf(call)
        const before = await localCluster.status({ connectionId }, call.options)
        const plan = {
          rows: [{ action: 'start a local cluster', object: connection.name }],
          notes: flags['take-ports'] ? ['This stops the local clusters that use the same ports.'] : [],
          objectName: connection.name,
          isRoutine: true,
        }
        if ((await confirmPlan(call, plan)) === null) return
        if (before.state === 'running') terminal.note(`${connection.name} already runs.`)
        if (!call.backend.isApp && !before.isActive) await startWithoutApp(call, before)
        const start = localCluster.start({ connectionId, onPortClash: flags['take-ports'] ? 'take' : 'move' })
        const status = await start.catch(async (cause: unknown) => {
          const { portClash } = await localCluster.status({ connectionId })
          if (portClash === undefined) throw cause
          throw new AppError('cluster-error', describeClash(connection.name, portClash), { cause })
        })
        await printClusters(call, [status])
        if (status.portNotice !== undefined) terminal.note(status.portNotice)
        for (const line of before.isActive ? [] : (status.report?.docker ?? [])) terminal.note(line)
      },
    }),
    clusterAction(
      'local-clusters stop [cluster]',
      { summary: 'stop a local cluster', nameConnection: nameCluster },
      async (call) =>
        printClusters(call, [await call.client.localCluster.stop({ connectionId: call.connectionId })]),
    ),
    clusterAction(
      'local-clusters delete [cluster]',
      {
        summary: 'delete a local cluster with its data and snapshots',
        isPermanent: true,
        endsUses: true,
        nameConnection: (call) => nameClusterOrFirst(call),
      },
      ({ client, connectionId, connection }) =>
        client.localCluster.remove({ connectionId, confirmation: connection.name }),
    ),
  ],
}

export const snapshots: CommandGroup = {
  usage: 'snapshots',
  summary: 'save and restore all data of a local cluster',
  commands: [
    readCommand({
      usage: 'list',
      summary: 'list the snapshots, newest first',
      examples: ['snapshots list'],
      flags: {},
      run: async (call) => {
        const rows = await serviceOf(call).snapshots({ connectionId: call.connectionId }, call.options)
        await printRows(
          call,
          ['name', 'created', ...listJsonFields(call, 'createdAtMs'), 'brokerCount', 'sizeBytes', 'problem'],
          rows.map((row) => ({ ...row, created: new Date(row.createdAtMs).toISOString() })),
        )
      },
    }),
    clusterAction(
      'snapshots save <name>',
      { summary: 'save a snapshot; the cluster is stopped while it is saved' },
      async (call) =>
        followJob(
          call,
          await call.client.localCluster.saveSnapshot({
            connectionId: call.connectionId,
            name: call.args[0] ?? '',
          }),
        ),
    ),
    clusterAction(
      'snapshots restore <name>',
      { summary: 'replace all data of the cluster with a snapshot', isPermanent: true, check: findSnapshot },
      async (call) =>
        followJob(call, await call.client.localCluster.restoreSnapshot(await findSnapshot(call))),
    ),
    clusterAction(
      'snapshots delete <name>',
      { summary: 'delete a snapshot', isPermanent: true, check: findSnapshot },
      async (call) => call.client.localCluster.removeSnapshot(await findSnapshot(call)),
    ),
  ],
}

function clusterAction(
  words: string,
  {
    summary,
    isPermanent = false,
    endsUses = false,
    check,
    ...naming
  }: {
    readonly summary: string
    readonly isPermanent?: boolean
    readonly endsUses?: boolean
    /** Throws before the plan is shown, if the action cannot succeed. */
    readonly check?: (call: ChangeCall) => Promise<unknown>
    readonly nameConnection?: (call: NamingCall) => string | undefined | Promise<string | undefined>
  },
  act: (call: ChangeCall) => Promise<unknown>,
) {
  return changeCommand({
    usage: words.replace(/^\S+ /, ''),
    summary,
    examples: [
      words.replace('<name>', 'before-upgrade --connection standby').replace('[cluster]', 'standby'),
    ],
    ...naming,
    flags: {},
    run: async (call) => {
      const {
        client,
        connectionId,
        connection: { name },
      } = call
      await serviceOf(call).status({ connectionId }, call.options)
      await check?.(call)
      const uses = endsUses ? await client.connections.uses({ connectionId }, call.options) : []
      const plan = {
        rows: [{ action: summary, object: naming.nameConnection ? name : (call.args[0] ?? name) }],
        notes: [
          ...uses.map((use) => `This stops: ${use}`),
          ...(isPermanent ? ['This cannot be undone.'] : []),
        ],
        objectName: name,
        isRoutine: !isPermanent,
      }
      if ((await confirmPlan(call, plan)) !== null) await act(call)
    },
  })
}

/** @throws UsageError. */
function nameCluster({ args: [name], flags: { connection: flag } }: NamingCall): string | undefined {
  if (name !== undefined && flag !== undefined && name !== flag)
    throw new UsageError('Specify the cluster either as an argument or with --connection.')
  return name ?? flag
}

/** The cluster that happens to run is no default for a start, nor for a deletion. */
async function nameClusterOrFirst(call: NamingCall, { mayCreate = false } = {}): Promise<string | undefined> {
  const name = nameCluster(call)
  if (name !== undefined || call.flags.bootstrap !== undefined) return name
  const profiles = await call.client.connections.list({}, call.options)
  const { folder, isKnown } =
    findProjectFolder(
      process.cwd(),
      profiles.map(({ projectFolder }) => projectFolder),
    ) ?? {}
  if (folder === undefined || isKnown) return chooseProjectCluster(call, profiles) ?? LOCAL_CONNECTION_ID
  if (!mayCreate || Reflect.get(call.flags, 'dry-run') === true)
    throw new AppError(
      'not-found',
      `The project in ${folder} has no cluster yet. For another cluster, pass its name.`,
    )
  return call.client.localCluster.openProject({ path: folder }).then(
    ({ connectionId }) => connectionId,
    (error: unknown) => {
      if (error instanceof AppError && error.detail['hasNoBroker']) return LOCAL_CONNECTION_ID
      throw error
    },
  )
}

async function startWithoutApp(
  call: ChangeCall<{ 'take-ports': ReturnType<typeof switchFlag> }>,
  status: LocalClusterStatus,
) {
  const { localCluster } = call.client
  const { portClash } = await localCluster.checkPorts({ connectionId: status.connectionId }, call.options)
  const owners = portClash?.canMove === false ? portClash.owners : []
  if (
    portClash &&
    owners.length > 0 &&
    (!call.flags['take-ports'] || owners.some(({ connectionId }) => connectionId === null))
  )
    throw new AppError('cluster-error', describeClash(status.settings.name, portClash))
  for (const { connectionId } of owners) if (connectionId !== null) await localCluster.stop({ connectionId })
  const home = parseDataDirectoryOption(call.flags['data-dir'], defaultDataDirectory)
  await startInBackground(status, { home, signal: call.terminal.signal })
}

function describeClash(name: string, { message, owners }: PortClash): string {
  if (owners.some(({ connectionId }) => connectionId === null)) return `${message} Stop that command first.`
  const command = formatShellCommand(['loupe', 'local-clusters', 'start', name, '--take-ports'])
  return `${message} To stop ${owners.map((owner) => owner.name).join(' and ')} and start ${name}: ${command}`
}

function serviceOf(call: ClusterCall) {
  if (call.connection.projectFolder === undefined) requireApp(call)
  return call.client.localCluster
}

function requireApp({ backend }: AppCall): void {
  if (!backend.isApp)
    throw new AppError(
      'unsupported',
      'Local clusters run in the app. Open the app, or start loupe app --headless.',
    )
}

function printClusters(call: AppCall, clusters: readonly LocalClusterStatus[]): Promise<void> {
  const { isApp, localAddress } = call.backend
  return printRows(
    call,
    ['name', 'state', 'brokerCount', 'kafkaVersion', 'bootstrapServers', 'schemaRegistry', 'error', 'folder'],
    clusters.map((status) => ({
      ...status.settings,
      ...status,
      folder: status.settings.project?.folder ?? null,
      // Without the app, `loupe cluster` can run the first cluster.
      ...(status.connectionId === LOCAL_CONNECTION_ID &&
        !isApp &&
        localAddress && { ...localAddress, state: 'running' }),
    })),
  )
}

async function findSnapshot({ client, connectionId, args: [name] }: ChangeCall) {
  const snapshot = (await client.localCluster.snapshots({ connectionId })).find((each) => each.name === name)
  if (snapshot === undefined) throw new AppError('not-found', `The cluster has no snapshot ${name}.`)
  return { connectionId, snapshotId: snapshot.id }
}

async function followJob(
  { client, terminal }: ChangeCall,
  { jobId }: { readonly jobId: string },
): Promise<void> {
  terminal.signal.addEventListener('abort', () => void client.jobs.cancel({ id: jobId }).catch(() => {})) // it has ended
  for await (const jobs of client.jobs.watch({})) {
    const job = jobs.find(({ id }) => id === jobId)
    if (job?.state === 'done') return terminal.note(job.result ?? 'Done.')
    if (job?.state !== 'running') throw new AppError('cluster-error', job?.result ?? 'The job was stopped.')
    terminal.progress(job.progress?.text ?? job.title)
  }
}
