/** A plan names the refusals that Loupe can know. Everyone may use a resource of this cluster until it has an ACL. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import type { AppClient } from '#contract'
import type { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { grant, saveConnection } from '../../electron/testing/rights/shared-cluster.ts'

const resources = new AsyncDisposableStack()
let loupe: ReturnType<typeof createCommandFixture>
let client: AppClient
let owner: KafkaClient
let connectionId: ConnectionId

beforeAll(async () => {
  const configs = {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'allow.everyone.if.no.acl.found': 'true',
  }
  const { bootstrap } = resources.adopt(await startTestCluster({ brokers: 1, configs }), (each) =>
    each.stop(),
  )
  const options = { bootstrapServers: [bootstrap], clientId: 'owner', runtime: systemRuntime }
  owner = resources.adopt(new KafkaClient(options), (each) => each.close())
  loupe = resources.adopt(createCommandFixture(), (each) => each.remove())
  resources.adopt(await loupe.startApp(), (each) => each.dispose())
  client = resources.adopt(await openBackend(loupe.dataDirectory, 'read'), async (each) => {
    await each.close()
  }).client
  connectionId = await saveConnection(client, 'Far', { bootstrap, addresses: {} })
})

afterAll(() => resources.disposeAsync())

async function createTopic(name: string, cleanupPolicy = 'delete') {
  const configs = new Map([['cleanup.policy', cleanupPolicy]])
  await owner.admin.createTopics([{ name, partitionCount: 1, replicationFactor: 1, configs }])
  await owner.producer().send({ topic: name, partition: 0, key: Buffer.from('k'), value: Buffer.from('v') })
}

async function preview(change: ClusterChange) {
  const [first] = await client.changes.preview({ connectionId, changes: [change] })
  return first
}

it('names the missing right for a hidden topic, and calls only a missing one missing', async () => {
  await createTopic('hidden')
  await grant(owner, 'finance', [['ALLOW', 'READ', 'TOPIC', 'hidden']])
  const add = async (topic: string) =>
    (await preview({ type: 'addPartitions', topic, partitionCount: 5 }))?.problem
  expect(await add('hidden')).toMatch(/authoriz|Describe/)
  expect(await add('missing')).toBe('Topic missing does not exist.')
})

const dryRun = (line: string) => loupe.run([...line.split(' '), '--connection', 'Far', '--dry-run'])

it('refuses the dry runs of a login that may only describe, and no others', async () => {
  await createTopic('rates')
  await owner.admin.alterGroupOffsets('billing', [{ topic: 'rates', partition: 0, offset: 1 }])
  await grant(owner, 'ANONYMOUS', [
    ['ALLOW', 'DESCRIBE', 'TOPIC', 'rates'],
    ['ALLOW', 'DESCRIBE', 'GROUP', 'billing'],
  ])
  const missingByLine = {
    'groups reset billing --to earliest': /Read on the group billing.* Read on the topic rates/,
    'groups delete billing': /Delete on the group billing/,
    'topics delete-records rates': /Delete on the topic rates/,
  }
  for (const [line, missing] of Object.entries(missingByLine))
    expect(await dryRun(line)).toMatchObject({ status: 1, stderr: expect.stringMatching(missing) })
  const offsets = [{ topic: 'rates', partition: 0, offset: 0, metadata: '', expectedOffset: 1 }]
  const reset = { type: 'groupOffsets', groupId: 'billing', offsets } as const
  expect((await preview(reset))?.problem).toMatch(missingByLine['groups reset billing --to earliest'])

  await grant(owner, 'ANONYMOUS', [
    ['ALLOW', 'READ', 'TOPIC', 'rates'],
    ['ALLOW', 'DELETE', 'TOPIC', 'rates'],
    ['ALLOW', 'READ', 'GROUP', 'billing'],
    ['ALLOW', 'DELETE', 'GROUP', 'billing'],
  ])
  expect((await preview(reset))?.problem).toBeNull()
  for (const line of Object.keys(missingByLine)) expect(await dryRun(line)).toMatchObject({ status: 0 })
})

it.each([
  ['compact', 1, /cleanup.policy includes/],
  ['compact,delete', 0, /dry run/],
])('plans to delete records under the policy %s as the broker decides', async (policy, status, text) => {
  const topic = policy.replace(',', '-')
  await createTopic(topic, policy)
  expect(await dryRun(`topics delete-records ${topic}`)).toMatchObject({
    status,
    stderr: expect.stringMatching(text),
  })
  const [result] = await owner.admin.deleteRecords(topic, [{ partition: 0, offset: 1 }])
  expect(result?.error === null).toBe(status === 0)
})

it.each([
  [{ user: 'ann' }, 'producer_byte_rate', 0, /greater than 0/],
  [{ user: 'ann' }, 'consumer_byte_rate', 1.5, /fractional/],
  [{ user: 'ann' }, 'connection_creation_rate', 5, /Invalid configuration key/],
  [{ user: 'ann' }, 'request_percentage', 1.5, /^none$/],
] as const)('asks the cluster about a quota, and sets none: %o %s=%d', async (entity, quota, value, text) => {
  expect((await preview({ type: 'quota', entity, quota, value }))?.problem ?? 'none').toMatch(text)
  expect(await owner.admin.listQuotas()).toEqual([])
})

it('says that the first ACL of a topic locks others out, and that deleting it lets them in', async () => {
  const acl = {
    principal: 'User:finance',
    host: '*',
    permission: 'ALLOW',
    operation: 'READ',
    resourceType: 'TOPIC',
    pattern: 'LITERAL',
    resourceName: 'invoices',
  } as const
  const { stderr } = await dryRun('acls add --principal User:finance --operation Read --topic invoices')
  expect(stderr).toMatch(/invoices.*locks out/)
  await grant(owner, 'finance', [['ALLOW', 'READ', 'TOPIC', 'invoices']])
  const second = await preview({ type: 'createAcl', acl: { ...acl, operation: 'WRITE' } })
  expect(second?.caveats).toEqual([])
  expect((await preview({ type: 'deleteAcl', acl }))?.caveats[0]?.message).toMatch(
    /^Because .* afterwards\.$/,
  )
})

it('adds the ACLs that do not exist yet, each once, and names the others', async () => {
  await grant(owner, 'finance', [['ALLOW', 'READ', 'GROUP', 'ledger']])
  const result = await dryRun(
    'acls add --principal User:finance --operation Read,Delete,Delete --group ledger',
  )
  expect(result.stdout.match(/\w+ on group/g)).toEqual(['Delete on group'])
  expect(result.stderr).toContain('The ACL for Read on group ledger exists already.')
})
