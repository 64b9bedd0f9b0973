/** A developer may use the topics and groups of one team. Another team reads one of these topics too. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { KafkaClient } from '#broker'
import type { AppClient } from '#contract'
import type { ConnectionId } from '#contract/values'
import { openBackend } from '../cli/backend.ts'
import { createCommandFixture } from '../testing/command-fixture.ts'
import { type CountingProxy, startCountingProxy } from '../testing/counting-proxy.ts'
import {
  fillCluster,
  grant,
  saveConnection,
  startLoupeListeners,
  TEAM_RULES,
} from '../testing/rights/shared-cluster.ts'

const resources = new AsyncDisposableStack()
let loupe: ReturnType<typeof createCommandFixture>
let client: AppClient
let owner: KafkaClient
let proxy: CountingProxy
let connectionId: ConnectionId

beforeAll(async () => {
  const listeners = resources.adopt(await startLoupeListeners(), async (each) => void (await each.stop()))
  owner = resources.adopt(await fillCluster(listeners), (each) => each.close())
  proxy = resources.adopt(await startCountingProxy(listeners.secured, { findsRefusals: true }), (each) =>
    each.close(),
  )
  loupe = resources.adopt(createCommandFixture(), (each) => each.remove())
  resources.adopt(await loupe.startApp(), (each) => each.dispose())
  const backend = resources.adopt(
    await openBackend(loupe.dataDirectory, 'read'),
    async (each) => void (await each.close()),
  )
  client = backend.client
  await grant(owner, 'dev', TEAM_RULES)
  connectionId = await saveConnection(client, 'Shared', proxy, 'dev')
})

afterAll(() => resources.disposeAsync())

it('does not call a topic unused whose only reader is hidden', async () => {
  const [preview] = await client.changes.preview({
    connectionId,
    changes: [{ type: 'deleteTopic', topic: 'team.audit' }],
  })
  expect(preview?.consequence).toMatch(/Not (checked.*|all )groups/)
  expect((await client.topics.consumers({ connectionId, name: 'team.audit' })).gaps).toMatchObject([
    { subject: 'groups', extent: 'partial' },
  ])
})

it('notices in a plan that the login no longer sees all groups', async () => {
  await grant(owner, 'lead', [
    ...TEAM_RULES,
    ['ALLOW', 'DESCRIBE', 'CLUSTER', 'kafka-cluster'],
    ['ALLOW', 'DESCRIBE', 'GROUP', '*'],
  ])
  const input = { connectionId: await saveConnection(client, 'Lead', proxy, 'lead') }
  const readUse = async () =>
    (await client.changes.preview({ ...input, changes: [{ type: 'deleteTopic', topic: 'team.audit' }] }))[0]
      ?.use
  expect(await readUse()).toMatch(/^In use: read by other.fraud/)
  await grant(owner, 'lead', [
    ['DENY', 'DESCRIBE', 'CLUSTER', 'kafka-cluster'],
    ['DENY', 'DESCRIBE', 'GROUP', 'other.'],
  ])
  expect(await readUse()).toContain('Not all groups can be read')
  await client.connections.disconnect(input)
})

it('exports what the login may read, and names the rest', async () => {
  const { warnings } = await client.configFiles.export({ connectionId, scopes: [] })
  expect(warnings).toContainEqual(expect.stringMatching(/^This export lacks users, ACLs and roles/))
  const scopes = [{ kind: 'user', pattern: '*' } as const]
  await expect(client.configFiles.export({ connectionId, scopes })).rejects.toThrow('Describe permission')
})

it.each(['groups list', 'groups describe team.reports'])(
  'marks a partial lag in the table of %s',
  async (line) => {
    expect((await loupe.run([...line.split(' '), '--connection', 'Shared'])).stdout).toContain('≥3')
  },
)

it('says what the health check has not seen', async () => {
  expect(JSON.stringify(await client.health.check({ connectionId }))).toContain('authorized to describe')
})

it('counts records without the right to read sizes or configs', async () => {
  expect(await client.topics.stats({ connectionId, names: ['team.orders'] })).toMatchObject([
    { recordCount: 6, sizeBytes: null, retentionMs: null },
  ])
})

it('marks the lag of a group that also reads a hidden topic', async () => {
  expect(await client.groups.summaries({ connectionId, groupIds: ['team.reports'] })).toMatchObject([
    { topics: ['team.orders'], lagRecords: 3, isLagPartial: true },
  ])
})

it('lists the rights, and what they rule out', async () => {
  const { principal, topics, limits } = await client.access.report({ connectionId })
  expect(principal).toBe('User:dev')
  expect(topics).toMatchObject([
    { name: 'team.', isPrefix: true, operations: ['READ', 'DELETE', 'DESCRIBE'] },
  ])
  expect(limits.map(({ id }) => id)).toEqual(['configs:team.*', 'sizes', 'configs', 'groups', 'topics'])
})

it('asks again for what was refused only when the user does', async () => {
  const readConfigs = () => client.brokers.configs({ connectionId, brokerId: 1 })
  await expect(readConfigs()).rejects.toThrow(/authoriz/i)
  await grant(owner, 'dev', [['ALLOW', 'DESCRIBE_CONFIGS', 'CLUSTER', 'kafka-cluster']])
  proxy.take()
  await expect(readConfigs()).rejects.toThrow(/authoriz/i)
  expect(proxy.take().map(({ api }) => api)).not.toContain('DescribeConfigs')
  await client.access.refresh({ connectionId })
  await expect(readConfigs()).resolves.toBeDefined()
})

it('ends a live tail that is refused', async () => {
  await grant(owner, 'dev', [['ALLOW', 'DESCRIBE', 'TOPIC', 'other.']])
  await client.access.refresh({ connectionId })
  const range = {
    from: { type: 'live' },
    to: { type: 'latest' },
    order: 'oldest',
    limit: 10,
    readLimit: null,
  } as const
  const input = { ...range, topic: 'other.payments', partitions: [], filters: [], predicate: '' }
  const events: unknown[] = []
  for await (const event of client.messages.scan({ ...input, connectionId, isolation: 'readCommitted' }))
    events.push(event)
  expect(JSON.stringify(events)).toContain('needs the operation Read')
})

it('sends nothing after Disconnect, until the user connects again', async () => {
  await client.connections.disconnect({ connectionId })
  await expect.poll(proxy.countSockets).toBe(0)
  proxy.take()
  await expect(client.topics.list({ connectionId })).rejects.toThrow(/disconnected/i)
  expect(proxy.take()).toEqual([])
  await client.connections.retry({ connectionId })
  expect(await client.topics.list({ connectionId })).toHaveLength(3)
})
