/** `loupe connections` */

import { Environment } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import type { SuppliedSetting } from '#contract/types/connection-checks'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { UsageError } from '../../flags/options.ts'
import { confirmPlan } from '../changes/confirm-plan.ts'
import { backendCommand, type CommandGroup } from '../command.ts'
import { readKubernetesScope } from '../connection/kubernetes-flags.ts'
import {
  findConnection,
  findRunningCluster,
  findSavedConnection,
  readAddress,
} from '../connection/select-connection.ts'
import {
  ADDRESS_FLAGS,
  CHANGE_FLAGS,
  choiceFlag,
  FORMAT_FLAGS,
  KUBERNETES_FLAGS,
  textFlag,
} from '../flags.ts'
import { printRows, reportFailures } from '../terminal/output.ts'

const GUARDS = { allow: 'open', confirm: 'ask', 'type-name': 'typed', 'read-only': 'readOnly' } as const
const GUARD_NAMES = { open: 'allow', ask: 'confirm', typed: 'type-name', readOnly: 'read-only' } as const
const FIELDS = ['name', 'bootstrap', 'schemaRegistry', 'protocol', 'environment', 'writes'] as const

const list = backendCommand({
  usage: 'list',
  summary: 'list the saved connections',
  examples: ['connections list'],
  flags: FORMAT_FLAGS,
  run: async (call) => {
    const rows = (await call.client.connections.list({}, call.options)).map((profile) => {
      const address = (profile.id === LOCAL_CONNECTION_ID ? call.backend.localAddress : null) ?? profile
      return {
        ...profile,
        bootstrap: address.bootstrapServers || null,
        schemaRegistry: address.schemaRegistry,
        protocol: profile.kind === 'local' ? null : profile.security.protocol,
        writes: GUARD_NAMES[profile.guard],
      }
    })
    await printRows(call, FIELDS, rows)
  },
})

const add = backendCommand({
  usage: 'add <name>',
  summary: 'save a connection, for the app and for --connection',
  examples: [
    'connections add Staging --bootstrap kafka.example.org:9092',
    'connections add Production --command-config client.properties --environment production',
  ],
  use: 'save',
  flags: {
    ...ADDRESS_FLAGS,
    'connect-url': textFlag(
      'URL',
      'a Kafka Connect cluster; its login comes from LOUPE_CONNECT_USERNAME and LOUPE_CONNECT_PASSWORD',
    ),
    environment: choiceFlag('the environment', Environment.options, 'development'),
    writes: choiceFlag(
      'the write protection (default: read-only if the settings say so, type-name for production, otherwise confirm)',
      Object.values(GUARD_NAMES),
      undefined,
    ),
    ...FORMAT_FLAGS,
    'dry-run': CHANGE_FLAGS['dry-run'],
    yes: {
      ...CHANGE_FLAGS.yes,
      description: 'has no effect, because this command does not ask for confirmation',
    },
  },
  run: async (call) => {
    const [name = ''] = call.args
    const address = await readAddress(call)
    if (address === null) throw new UsageError('Pass --bootstrap or --command-config.')
    const { environment } = call.flags
    const usualWrites = environment === 'production' ? 'type-name' : 'confirm'
    const { writes = address.isReadOnly ? 'read-only' : usualWrites } = call.flags
    if (address.isReadOnly && writes !== 'read-only')
      call.terminal.note(`The settings make the cluster read-only, but --writes ${writes} overrides this.`)
    if (!call.flags['dry-run'])
      await call.client.connections.save({ ...address, name, environment, guard: GUARDS[writes], color: 1 })
    const schemaRegistry = address.schemaRegistry?.replaceAll(/\/\/[^/]*@/g, '//') ?? null
    const { bootstrapServers: bootstrap, security } = address
    await printRows(call, FIELDS, [
      { name, bootstrap, schemaRegistry, protocol: security.protocol, environment, writes },
    ])
    if (!call.backend.isApp && Object.keys(address.secrets).length > 0)
      call.terminal.note(
        'The app is not running, so the password is encrypted with a key file instead of the keychain.',
      )
  },
})

const test = backendCommand({
  usage: 'test [name]',
  summary: 'test a connection step by step',
  examples: ['connections test Staging', 'connections test --command-config client.properties'],
  flags: { ...ADDRESS_FLAGS, ...FORMAT_FLAGS },
  run: async (call) => {
    const supplied: SuppliedSetting[] = []
    const settings =
      (await readAddress(call, { onSupplied: (each) => supplied.push(...each) })) ??
      (await (call.args[0] === undefined
        ? findRunningCluster(call)
        : findConnection(call.backend, call.args[0])))
    if (settings.bootstrapServers === '')
      throw new AppError('not-connected', 'The local cluster is not running.')
    const steps = []
    for await (const step of call.client.connections.test({ ...settings, supplied }, call.options)) {
      steps.push(step)
      call.terminal.progress(`${step.step} ${step.target}: ${step.outcome}`)
    }
    await printRows(call, ['step', 'target', 'outcome', 'detail'], steps)
    return reportFailures(
      call,
      steps.flatMap(({ outcome, detail }) => (outcome === 'failed' ? detail : [])).slice(0, 1),
    )
  },
})

const discover = backendCommand({
  usage: 'discover',
  summary: 'list the Kafka clusters in a Kubernetes context',
  examples: ['connections discover --kube-context staging'],
  flags: { ...KUBERNETES_FLAGS, ...FORMAT_FLAGS },
  run: async (call) => {
    const scope = readKubernetesScope(call.flags)
    if (scope.context === '')
      throw new UsageError('Pass --kube-context. `kubectl config get-contexts` lists the contexts.')
    const { clusters, problems } = await call.client.connections.discover(scope, call.options)

    const rows = clusters.flatMap(({ name: cluster, namespace, listeners, users, connectUrls }) =>
      listeners.map(({ name, bootstrapServers, authentication }) => ({
        namespace,
        cluster,
        listener: name,
        bootstrap: bootstrapServers,
        authentication,
        users: users.filter((user) => user.authentication === authentication).map((user) => user.name),
        connect: connectUrls,
      })),
    )
    await printRows(
      call,
      ['namespace', 'cluster', 'listener', 'bootstrap', 'authentication', 'users', 'connect'],
      rows,
    )
    for (const { name, listeners } of clusters)
      if (listeners.length === 0) call.terminal.note(`${name} has no ready listener.`)
    return reportFailures(call, problems)
  },
})

const remove = backendCommand({
  usage: 'remove <name>',
  summary: 'remove a saved connection and its passwords; the cluster does not change',
  examples: ['connections remove Staging'],
  use: 'save',
  flags: { ...FORMAT_FLAGS, ...CHANGE_FLAGS },
  run: async (call) => {
    const profile = await findSavedConnection(call.backend, call.args[0] ?? '')
    const row = { action: 'Remove connection', object: profile.name }
    // Removing a connection also removes the write protection of its servers, so a strict one asks for its name.
    const connection = { ...profile, guard: profile.guard === 'readOnly' ? 'typed' : profile.guard } as const
    const uses = await call.client.connections.uses({ connectionId: profile.id }, call.options)
    const rows = [row, ...uses.map((object) => ({ action: 'Stop', object }))]
    if ((await confirmPlan({ ...call, connection }, { rows, objectName: profile.name })) === null) return
    await call.client.connections.remove({ connectionId: profile.id })
    await printRows(
      call,
      ['action', 'object', 'result'],
      rows.map((each) => ({ ...each, result: 'done' })),
    )
  },
})

export const connections: CommandGroup = {
  usage: 'connections',
  summary: 'list, add, test and remove saved connections',
  commands: [list, add, test, discover, remove],
}
