/** A change that can do harm has the same warning in the window, in the command, in a YAML plan and for an assistant. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { listMessages } from '#contract/caveat'
import type { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import {
  fillCluster,
  grant,
  saveConnection,
  startLoupeListeners,
} from '../../electron/testing/rights/shared-cluster.ts'
import { type Surfaces, startSurfaces } from '../../electron/testing/surfaces.ts'

interface RiskyChange {
  readonly change: ClusterChange
  readonly warning: string
  /** The warning is part of the consequence, which the dialogs of such a change take from its preview or say themselves. */
  readonly isConsequence?: boolean
  readonly command: string
  /** Absent if YAML or the tools cannot express the change. */
  /** True if the change cannot mean what was typed. `warning` is then its problem. */
  readonly isRefused?: boolean
  readonly yaml?: object
  readonly tool?: readonly [string, object]
}

const resource = (kind: string, name: string, spec: object) => ({
  apiVersion: 'kafka.strimzi.io/v1',
  kind,
  metadata: { name },
  spec,
})
const topicYaml = (name: string, config: object) =>
  resource('KafkaTopic', name, { partitions: 1, replicas: 1, config })
const userYaml = (name: string, acls: object[]) =>
  resource('KafkaUser', name, {
    authentication: { type: 'scram-sha-512' },
    authorization: { type: 'simple', acls },
  })
const ACL = {
  principal: 'User:ops',
  host: '*',
  permission: 'ALLOW',
  operation: 'READ',
  pattern: 'LITERAL',
} as const
const ADMIN_OPERATIONS = ['CREATE', 'ALTER', 'ALTER_CONFIGS', 'DELETE'] as const
const STRICT = { 'min.insync.replicas': '2' }

/** A new kind of change needs a line here. The kinds with null take the same way, and have no sample yet. */
const RISKY_CHANGES: Record<ClusterChange['type'], RiskyChange[] | null> = {
  createTopic: [
    {
      change: { type: 'createTopic', topic: 'new', partitionCount: 1, replicationFactor: 1, configs: STRICT },
      warning: 'min.insync.replicas of new would be 2',
      isRefused: true,
      command: 'topics create new --replication-factor 1 --config min.insync.replicas=2',
      yaml: topicYaml('new', STRICT),
      tool: ['create_topic', { topic: 'new', replicationFactor: 1, configs: STRICT }],
    },
  ],
  topicConfig: [
    {
      change: { type: 'topicConfig', topic: 'plain', config: 'min.insync.replicas', value: '2' },
      warning: 'min.insync.replicas of plain would be 2',
      isRefused: true,
      command: 'topics alter plain --config min.insync.replicas=2',
      yaml: topicYaml('plain', STRICT),
      tool: ['change_topic', { topic: 'plain', configs: STRICT }],
    },
    {
      change: { type: 'topicConfig', topic: 'table', config: 'cleanup.policy', value: 'delete' },
      warning: 'table will no longer be compacted',
      command: 'topics alter table --config cleanup.policy=delete',
      yaml: topicYaml('table', { 'cleanup.policy': 'delete' }),
      tool: ['change_topic', { topic: 'table', configs: { 'cleanup.policy': 'delete' } }],
    },
  ],
  brokerConfig: [
    {
      change: {
        type: 'brokerConfig',
        brokerId: 1,
        config: 'listener.name.open.max.connections',
        value: '99',
      },
      warning: 'does not apply it',
      command: 'brokers alter 1 --config listener.name.open.max.connections=99',
    },
  ],
  createAcl: [
    {
      change: {
        type: 'createAcl',
        acl: {
          ...ACL,
          permission: 'DENY',
          operation: 'ALTER',
          principal: 'User:eve',
          resourceType: 'CLUSTER',
          resourceName: 'kafka-cluster',
        },
      },
      warning: 'User:eve can no longer change ACLs',
      command: 'acls add --principal User:eve --deny --operation Alter --cluster',
      yaml: userYaml('eve', [{ resource: { type: 'cluster' }, operations: ['Alter'], type: 'deny' }]),
    },
  ],
  deleteAcl: [
    {
      change: { type: 'deleteAcl', acl: { ...ACL, resourceType: 'GROUP', resourceName: '*' } },
      warning: 'revokes access from User:ops',
      command: 'acls remove --principal User:ops --operation Read --group *',
      yaml: userYaml('ops', [
        { resource: { type: 'cluster' }, operations: ['Create', 'Alter', 'AlterConfigs', 'Delete'] },
        { resource: { type: 'topic', name: '*' }, operations: ['Create', 'Alter', 'AlterConfigs', 'Delete'] },
      ]),
    },
  ],
  deleteUser: [
    {
      change: { type: 'deleteUser', user: 'ops' },
      warning: 'its saved password stops working',
      command: 'users delete ops',
    },
  ],
  setPassword: [
    {
      change: { type: 'setPassword', user: 'ops', mechanism: 'SCRAM-SHA-512' },
      warning: 'works with SCRAM-SHA-256',
      command: 'users set-password ops --mechanism SCRAM-SHA-512 --password-file FILE',
    },
  ],
  quota: [
    {
      change: { type: 'quota', entity: { user: 'User:ops' }, quota: 'producer_byte_rate', value: 1024 },
      warning: 'applies to no user',
      isRefused: true,
      command: 'quotas alter --user User:ops --set producer_byte_rate=1024',
    },
  ],
  role: null,
  addPartitions: [
    {
      change: { type: 'addPartitions', topic: 'plain', partitionCount: 3 },
      warning: 'different partition',
      isConsequence: true,
      command: 'topics alter plain --partitions 3',
      yaml: resource('KafkaTopic', 'plain', { partitions: 3, replicas: 1 }),
      tool: ['change_topic', { topic: 'plain', partitions: 3 }],
    },
  ],
  deleteTopic: [
    {
      change: { type: 'deleteTopic', topic: 'team.orders' },
      warning: 'team.billing',
      isConsequence: true,
      command: 'topics delete team.orders',
      tool: ['delete_topic', { topic: 'team.orders' }],
    },
  ],
  deleteRecords: [
    {
      change: { type: 'deleteRecords', topic: 'team.orders', partition: null, beforeOffset: null },
      warning: 'team.billing',
      isConsequence: true,
      command: 'topics delete-records team.orders',
    },
  ],
  groupOffsets: null,
  reassign: null,
  registerSchema: null,
  deleteSchema: null,
  restoreSchema: null,
  schemaSettings: null,
  schemaCompatibility: null,
  schemaMode: null,
  saveConnector: null,
  connectorState: null,
  restartConnector: null,
  connectorSnapshot: null,
  deleteConnector: null,
  connectorOffsets: null,
  streamingSql: null,
}

const resources = new AsyncDisposableStack()
let surfaces: Surfaces
let connectionId: ConnectionId

beforeAll(async () => {
  const listeners = resources.adopt(await startLoupeListeners(), async (each) => {
    await each.stop()
  })
  const owner = resources.adopt(await fillCluster(listeners), (each) => each.close())
  const size = { partitionCount: 1, replicationFactor: 1 }
  await owner.admin.createTopics([
    { name: 'plain', ...size },
    { name: 'table', ...size, configs: new Map([['cleanup.policy', 'compact']]) },
  ])
  await grant(owner, 'ops', [
    ...ADMIN_OPERATIONS.flatMap(
      (each) =>
        [
          ['ALLOW', each, 'CLUSTER', 'kafka-cluster'],
          ['ALLOW', each, 'TOPIC', '*'],
        ] as const,
    ),
    ['ALLOW', 'READ', 'GROUP', '*'],
  ])
  surfaces = await startSurfaces(resources)
  connectionId = await saveConnection(
    surfaces.client,
    'Far',
    { bootstrap: listeners.secured, addresses: {} },
    'ops',
  )
  await surfaces.allowAssistants(connectionId, 'change')
})
afterAll(() => resources.disposeAsync())

const SAMPLES = Object.values(RISKY_CHANGES).flatMap((each) => each ?? [])

it.for(SAMPLES.filter(({ isRefused }) => isRefused))('refuses: $warning', async ({ change, warning }) => {
  const { changes } = surfaces.client
  expect(listMessages((await changes.risks({ connectionId, changes: [change] })).caveats).join()).toContain(
    warning,
  )
  expect(await changes.apply({ connectionId, changes: [{ change }] })).toMatchObject([
    { state: 'failed', error: expect.stringContaining(warning) },
  ])
})

it('adds no ACL if one of them cannot match', async () => {
  const changes = ['good', 'pay.*'].map((resourceName) => ({
    change: { type: 'createAcl', acl: { ...ACL, resourceType: 'TOPIC', resourceName } } as const,
  }))
  expect(await surfaces.client.changes.apply({ connectionId, changes })).toMatchObject([
    { state: 'failed', error: expect.stringContaining('another ACL') },
    { state: 'failed', error: expect.stringContaining('not a wildcard') },
  ])
})

it.for(SAMPLES.filter(({ isRefused }) => !isRefused))(
  'says everywhere: $warning',
  async ({ change, warning, isConsequence, command, yaml, tool }) => {
    const { client } = surfaces
    const file = path.join(surfaces.dataDirectory, 'plan.yaml')
    fs.writeFileSync(file, JSON.stringify(yaml ?? 'a password'))
    const input = { connectionId, changes: [change] }
    const [preview] = await client.changes.preview(input)
    const warnings = listMessages(preview?.caveats ?? [])
    expect(isConsequence ? preview?.consequence : warnings.join()).toContain(warning)
    const args = command.split(' ').map((word) => (word === 'FILE' ? file : word))
    const replies = {
      ...(!isConsequence && { dialog: await client.changes.risks(input) }),
      command: await surfaces.command(connectionId, [...args, '--dry-run']),
      ...(yaml && { plan: await surfaces.command(connectionId, ['plan', file]) }),
      ...(tool && { tool: await surfaces.tool(connectionId, tool[0], { ...tool[1], dryRun: true }) }),
    }
    for (const [surface, reply] of Object.entries(replies)) {
      expect(listMessages(reply.caveats), surface).toEqual(expect.arrayContaining(warnings))
      expect(JSON.stringify(reply), surface).toContain(warning)
    }
  },
)

it('adds and removes the ACL of a prefix by the name that a plan prints', async () => {
  const run = (line: string) =>
    surfaces.command(connectionId, `acls ${line} --principal User:pay --operation Read --yes`.split(' '))
  const list = async () => JSON.stringify(await surfaces.client.acls.list({ connectionId }))
  await run('add --topic payments.*')
  await expect.poll(list).toContain('User:pay')
  expect(await list()).not.toContain('payments.*')
  await run('remove --topic payments.*')
  await expect.poll(list).not.toContain('User:pay')
})
