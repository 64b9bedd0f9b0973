/** A developer may use the topics and groups of one team. Another team reads one of these topics too. */

import { afterAll, beforeAll, expect, it } from 'vitest'
import type { KafkaClient } from '#broker/client'
import { alterUserScramCredentials } from '#broker/protocol/generated/alter-user-scram-credentials'
import { describeUserScramCredentials } from '#broker/protocol/generated/describe-user-scram-credentials'
import { saltPassword } from '#broker/security/sasl/scram'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { AppClient } from '#contract'
import { selectCaveats } from '#contract/caveat'
import type { ConnectionId } from '#contract/values'
import type { Backend } from '../../electron/cli/call.ts'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { READ_TOOLS } from '../../electron/cli/mcp/read-tools.ts'
import { runTool } from '../../electron/cli/mcp/run-tool.ts'
import { ScratchClusters } from '../../electron/cli/mcp/scratch-clusters.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { type CountingProxy, startCountingProxy } from '../../electron/testing/counting-proxy.ts'
import {
  fillCluster,
  grant,
  type Rule,
  saveConnection,
  startLoupeListeners,
  TEAM_RULES,
} from '../../electron/testing/rights/shared-cluster.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const resources = new AsyncDisposableStack()
let loupe: ReturnType<typeof createCommandFixture>
let app: App
let backend: Backend
let client: AppClient
let owner: KafkaClient
let proxy: CountingProxy
let connectionId: ConnectionId

beforeAll(async () => {
  const listeners = resources.adopt(await startLoupeListeners(), async (each) => {
    await each.stop()
  })
  owner = resources.adopt(await fillCluster(listeners), (each) => each.close())
  proxy = resources.adopt(await startCountingProxy(listeners.secured, { findsRefusals: true }), (each) =>
    each.close(),
  )
  loupe = resources.adopt(createCommandFixture(), (each) => each.remove())
  app = resources.adopt(await loupe.startApp(), (each) => each.dispose())
  backend = resources.adopt(await openBackend(loupe.dataDirectory, 'read'), async (each) => {
    await each.close()
  })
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
  expect(preview?.consequence).toMatch(/(checked|Some).* groups/)
  expect((await client.topics.consumers({ connectionId, name: 'team.audit' })).caveats).toMatchObject([
    { subject: 'groups', code: 'hidden' },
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
  expect(await readUse()).toMatch(/Some groups .* read/)
  await client.connections.disconnect(input)
})

/** Returns the connection of a new user who sees everything. */
async function connectObserver(user: string) {
  await grant(owner, user, [
    ['ALLOW', 'DESCRIBE', 'CLUSTER', 'kafka-cluster'],
    ['ALLOW', 'DESCRIBE', 'TOPIC', '*'],
    ['ALLOW', 'DESCRIBE', 'GROUP', '*'],
    ['ALLOW', 'DESCRIBE', 'TRANSACTIONAL_ID', '*'],
  ])
  return { connectionId: await saveConnection(client, user, proxy, user) }
}

const PARTIAL_TOPICS = [{ subject: 'topics', code: 'hidden' }]
const HIDE_PAYMENTS: Rule = ['DENY', 'DESCRIBE', 'TOPIC', 'other.payments']

it.each([
  ['has shown', 'team.reports'],
  ['has not shown', 'team.billing'],
])('marks a lag at once when a topic is hidden from a group that it %s', async (_, firstGroupId) => {
  const input = await connectObserver(`after-${firstGroupId}`)
  const readFirstGroup = () => client.groups.get({ ...input, groupId: firstGroupId })
  expect((await readFirstGroup()).caveats).toEqual([])
  proxy.take()
  await readFirstGroup()
  expect(proxy.take().map(({ api }) => api)).not.toContain('DescribeAcls')
  await grant(owner, `after-${firstGroupId}`, [HIDE_PAYMENTS])
  expect(await client.groups.get({ ...input, groupId: 'team.reports' })).toMatchObject({
    lag: { kind: 'atLeast', roughValue: 3 },
    caveats: PARTIAL_TOPICS,
  })
  await client.connections.disconnect(input)
})

it('marks the groups and the transactions at once when one of them is hidden', async () => {
  const input = await connectObserver('lister')
  const readSubjects = async () =>
    [await client.groups.list(input), await client.transactions.overview(input)]
      .flatMap(({ caveats }) => caveats)
      .flatMap(({ subject, message }) => (message.startsWith('You see only') ? subject : []))
  expect(await readSubjects()).toEqual([])
  await grant(owner, 'lister', [['DENY', 'DESCRIBE', 'TRANSACTIONAL_ID', 'other.']])
  expect(await readSubjects()).toEqual(['transactions'])
  await grant(owner, 'lister', [
    ['DENY', 'DESCRIBE', 'CLUSTER', 'kafka-cluster'],
    ['DENY', 'DESCRIBE', 'GROUP', 'other.'],
  ])
  expect(await readSubjects()).toContain('groups')
  await client.connections.disconnect(input)
})

it('plans a reset with the rights of this moment', async () => {
  await grant(owner, 'planner', [
    ['ALLOW', 'DESCRIBE', 'CLUSTER', 'kafka-cluster'],
    ['ALLOW', 'READ', 'TOPIC', '*'],
  ])
  const input = { connectionId: await saveConnection(client, 'Planner', proxy, 'planner') }
  const reset = { groupId: 'team.reports', topics: [], selected: null, moved: [] }
  const plan = (isPoll = false) =>
    client.offsets.plan({ ...input, ...reset, strategy: { type: 'earliest' }, isPoll })
  await expect(plan()).rejects.toThrow(/authoriz/i)
  await grant(owner, 'planner', [['ALLOW', 'READ', 'GROUP', 'team.']])
  await expect(plan(true)).rejects.toThrow(/authoriz/i)
  expect(selectCaveats((await plan()).caveats, 'topics')).toEqual([])
  await grant(owner, 'planner', [HIDE_PAYMENTS])
  expect(selectCaveats((await plan(true)).caveats, 'topics')).toMatchObject(PARTIAL_TOPICS)
  expect(selectCaveats((await plan()).caveats, 'topics')).toMatchObject(PARTIAL_TOPICS)
  await client.connections.disconnect(input)
})

it('answers each call of a tool with the rights of that moment', async () => {
  await grant(owner, 'assisted', [['ALLOW', 'DESCRIBE', 'TOPIC', '*']])
  const id = await saveConnection(client, 'Assisted', proxy, 'assisted')
  const { signal } = new AbortController()
  await app.services.settings.update({ assistantAccess: { [id]: 'read' } }, { signal })
  const tool = READ_TOOLS.find(({ name }) => name === 'list_topics')
  const context = { backend, clusters: new ScratchClusters(), signal }
  const listTopics = () => tool && runTool(tool, tool.input.parse({ connection: 'Assisted' }), context)
  expect(await listTopics()).toMatchObject({ caveats: PARTIAL_TOPICS })
  await grant(owner, 'assisted', [['ALLOW', 'DESCRIBE', 'CLUSTER', 'kafka-cluster']])
  expect(await listTopics()).not.toHaveProperty('caveats')
  await client.connections.disconnect({ connectionId: id })
})

it('exports what the login may read, and names the rest', async () => {
  const { caveats } = await client.configFiles.export({ connectionId, scopes: [] })
  expect(caveats).toContainEqual(expect.objectContaining({ code: 'hidden', subject: 'acls' }))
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
    { records: { kind: 'atMost', roughValue: 6 }, size: { kind: 'unknown' }, retentionMs: null },
  ])
})

it('marks the lag of a group that also reads a hidden topic', async () => {
  expect(await client.groups.summaries({ connectionId, groupIds: ['team.reports'] })).toMatchObject([
    { topics: ['team.orders'], lag: { kind: 'atLeast', roughValue: 3 } },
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

it('bounds the delay of a group for a login that may only describe', async () => {
  const topic = 'team.old'
  await owner.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1 }])
  const producer = owner.producer()
  for (const hours of [30, 5, 3, 0])
    await producer.send({
      topic,
      key: null,
      value: Buffer.from('x'),
      timestampMs: Date.now() - hours * 3_600_000,
    })
  await owner.admin.alterGroupOffsets('team.late', [{ topic, partition: 0, offset: 1 }])
  await grant(owner, 'watcher', [
    ['ALLOW', 'DESCRIBE', 'TOPIC', '*'],
    ['ALLOW', 'DESCRIBE', 'GROUP', '*'],
  ])
  const input = { connectionId: await saveConnection(client, 'Watcher', proxy, 'watcher') }
  await expect
    .poll(
      async () => (await client.history.groups(input)).find(({ groupId }) => groupId === 'team.late')?.delay,
      { timeout: scaleTimeout(30_000) },
    )
    .toMatchObject({ kind: 'atLeast', roughValue: expect.closeTo(4 * 3_600, -3) })
})

it('keeps the iterations of a password that it changes', async () => {
  const send = { broker: 'any' } as const
  const credential = await saltPassword('SCRAM-SHA-256', 'old', { iterations: 8_192 })
  await owner.send(
    alterUserScramCredentials,
    { deletions: [], upsertions: [{ name: 'strong', mechanism: 1, ...credential }] },
    send,
  )
  await expect
    .poll(() => owner.admin.listScramUsers())
    .toContainEqual(expect.objectContaining({ name: 'strong' }))
  await owner.admin.setScramPassword({ user: 'strong', mechanism: 'SCRAM-SHA-256', password: 'new' })
  await grant(owner, 'later', []) // waits until the broker has applied the changes before it
  const { results } = await owner.send(describeUserScramCredentials, { users: [{ name: 'strong' }] }, send)
  expect(results[0]?.credentialInfos).toMatchObject([{ iterations: 8_192 }])
})
