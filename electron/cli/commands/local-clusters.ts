/** `loupe local-clusters` and `loupe snapshots`. The clusters run in the app. */
import path from 'node:path'
import { KAFKA_RELEASES, NEWEST_RELEASE } from '#broker/base/kafka-releases'
import { AppError } from '#contract/errors'
import type { LocalClusterStatus } from '#contract/local-cluster'
import { isLocalId } from '#contract/values'
import type { BackendCall, ChangeCall } from '../call.ts'
import { backendCommand, type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { confirmPlan } from '../confirm-plan.ts'
import { choiceFlag, FORMAT_FLAGS, integerFlag, switchFlag, textFlag } from '../flags.ts'
import { printRows } from '../output.ts'

type AppCall = BackendCall<typeof FORMAT_FLAGS>

export const localClusters: CommandGroup = {
  usage: 'local-clusters',
  summary: 'list, create, start, stop and delete the local clusters of the running app',
  commands: [
    backendCommand({
      usage: 'list',
      summary: 'list the local clusters',
      examples: ['local-clusters list'],
      flags: FORMAT_FLAGS,
      run: async (call) => {
        const service = serviceOf(call)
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
      examples: ['local-clusters create standby --brokers 1'],
      flags: {
        ...FORMAT_FLAGS,
        brokers: integerFlag('the number of brokers (default: 1)', { min: 1, max: 9 }),
        port: integerFlag('the port of broker 1', { min: 0, max: 65_535 }),
        'kafka-version': choiceFlag('the Kafka release', KAFKA_RELEASES, NEWEST_RELEASE),
        secure: switchFlag('require TLS and a password'),
        compose: textFlag(
          'file',
          'a Compose file, which gives the brokers, the version, the ports and the security',
        ),
      },
      run: async (call) => {
        const {
          brokers: brokerCount = 1,
          port,
          'kafka-version': kafkaVersion,
          secure: isSecured,
        } = call.flags
        const localCluster = serviceOf(call)
        await printClusters(call, [
          await localCluster.create({
            name: call.args[0] ?? '',
            brokerCount,
            port,
            kafkaVersion,
            isSecured,
            ...(call.flags.compose !== undefined && { composeFile: path.resolve(call.flags.compose) }),
          }),
        ])
      },
    }),
    clusterAction('local-clusters start', { summary: 'start a local cluster' }, async (call) =>
      printClusters(call, [await call.client.localCluster.start({ connectionId: call.connectionId })]),
    ),
    clusterAction('local-clusters stop', { summary: 'stop a local cluster' }, async (call) =>
      printClusters(call, [await call.client.localCluster.stop({ connectionId: call.connectionId })]),
    ),
    clusterAction(
      'local-clusters delete',
      { summary: 'delete a local cluster with its data and snapshots', isPermanent: true, endsUses: true },
      ({ client, connectionId, connection }) =>
        client.localCluster.remove({ connectionId, confirmation: connection.name }),
    ),
  ],
}

export const snapshots: CommandGroup = {
  usage: 'snapshots',
  summary: 'save and restore all data of a local cluster of the running app',
  commands: [
    readCommand({
      usage: 'list',
      summary: 'list the snapshots, newest first',
      examples: ['snapshots list'],
      flags: {},
      run: async (call) =>
        printRows(
          call,
          ['name', 'createdAtMs', 'brokerCount', 'sizeBytes', 'problem'],
          await serviceOf(call).snapshots({ connectionId: call.connectionId }, call.options),
        ),
    }),
    clusterAction(
      'snapshots save <name>',
      { summary: 'save a snapshot; the cluster stops meanwhile' },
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
      { summary: 'replace all data of the cluster with a snapshot', isPermanent: true },
      async (call) =>
        followJob(call, await call.client.localCluster.restoreSnapshot(await findSnapshot(call))),
    ),
    clusterAction(
      'snapshots delete <name>',
      { summary: 'delete a snapshot', isPermanent: true },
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
  }: { readonly summary: string; readonly isPermanent?: boolean; readonly endsUses?: boolean },
  act: (call: ChangeCall) => Promise<unknown>,
) {
  return changeCommand({
    usage: words.replace(/^\S+ /, ''),
    summary,
    examples: [`${words.replace('<name>', 'before-upgrade')} --connection standby`],
    flags: {},
    run: async (call) => {
      const {
        client,
        connectionId,
        connection: { name },
      } = call
      await serviceOf(call).status({ connectionId }, call.options)
      const uses = endsUses ? await client.connections.uses({ connectionId }, call.options) : []
      const plan = {
        rows: [{ action: summary, object: call.args[0] ?? name }],
        notes: [...uses.map((use) => `This stops: ${use}`), ...(isPermanent ? ['There is no undo.'] : [])],
        objectName: name,
        isRoutine: !isPermanent,
      }
      if ((await confirmPlan(call, plan)) !== null) await act(call)
    },
  })
}

function serviceOf({ backend, client }: AppCall) {
  if (backend.isApp) return client.localCluster
  throw new AppError('unsupported', 'Local clusters run in the app. Open it, or start loupe app --headless.')
}

function printClusters(call: AppCall, clusters: readonly LocalClusterStatus[]): Promise<void> {
  return printRows(
    call,
    ['name', 'state', 'brokerCount', 'kafkaVersion', 'bootstrapServers', 'schemaRegistry', 'error'],
    clusters.map((status) => ({ ...status.settings, ...status })),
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
