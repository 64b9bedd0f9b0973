/** `loupe mirror` with a hub and two spokes, of which the hub and one spoke are secured. */
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { createClientRuntime, fromJavaProperties, KafkaClient } from '#broker/client'
import { encodeHeartbeat } from '#broker/ecosystem/connect/connectors/mirror/index'
import { SOON } from '#broker/ecosystem/connect/testing/connect-fixture'
import {
  createTopic,
  numberedRecords,
  readContents,
  readRecords,
} from '#broker/ecosystem/connect/testing/mirror-fixture'
import type { RunningCluster } from '#broker/launch'
import { ALL_OPERATIONS, OPERATION, PATTERN, PERMISSION, RESOURCE } from '#broker/security/acl'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { startMirror } from './mirror-process.ts'

let hub: Site
let north: Site
let south: Site

interface Site {
  readonly cluster: RunningCluster
  readonly client: KafkaClient
  readonly lines: readonly string[]
}

async function startSite(alias: string, isSecured: boolean): Promise<Site> {
  const cluster = await startTestCluster({
    brokers: 1,
    profile: 'fast',
    ...(isSecured ? { security: 'sasl_plaintext' } : {}),
  })
  const login = `org.apache.kafka.common.security.scram.ScramLoginModule required username="${cluster.client?.username}" password="${cluster.client?.password}";`
  const properties = {
    'bootstrap.servers': cluster.bootstrap,
    ...(isSecured
      ? {
          'security.protocol': 'SASL_PLAINTEXT',
          'sasl.mechanism': 'SCRAM-SHA-512',
          'sasl.jaas.config': login,
        }
      : {}),
  }
  const { client, access } = fromJavaProperties(properties)
  const lines = Object.entries(properties).map(([name, value]) => `${alias}.${name} = ${value}`)
  return { cluster, lines, client: new KafkaClient({ ...client, runtime: createClientRuntime(access) }) }
}

const fileWith = (...lines: string[]) => [
  'clusters = hub, north, south',
  ...[hub, north, south].flatMap((site) => site.lines),
  'emit.heartbeats.enabled = false',
  'refresh.topics.interval.seconds = 0',
  ...lines,
]

beforeAll(async () => {
  ;[hub, north, south] = await Promise.all([
    startSite('hub', true),
    startSite('north', true),
    startSite('south', false),
  ])
  await createTopic(north.client, 'orders')
  await north.client.producer().sendBatch('orders', numberedRecords(0, 10))
})
afterAll(() =>
  Promise.all([hub, north, south].map(({ client, cluster }) => client.close().then(() => cluster.stop()))),
)

it('passes topics and ACLs through a hub but not back, and a second process takes over', async () => {
  const acl = (principal: string, operation: number, resourceName = 'orders') => ({
    resourceType: RESOURCE.TOPIC,
    resourceName,
    patternType: PATTERN.LITERAL,
    principal,
    host: '*',
    operation,
    permissionType: PERMISSION.ALLOW,
  })
  await north.client.admin.createAcls([
    acl('User:owner', ALL_OPERATIONS),
    acl('User:writer', OPERATION.WRITE),
  ])
  const file = fileWith(
    ...['north->hub', 'hub->north', 'hub->south'].map((flow) => `${flow}.enabled = true`),
    'north->hub.emit.heartbeats.enabled = true',
  )
  expect(await startMirror(file, '--dry-run', '--format=csv').whenExited).toEqual({
    code: 0,
    output: expect.stringContaining('north->hub,orders,north.orders'),
  })
  expect((await hub.client.metadata({ fresh: true })).topics.size).toBe(0)

  const first = startMirror(file)
  const expectCopy = async () =>
    expect
      .poll(() => readContents(south.client, 'hub.north.orders'), SOON)
      .toEqual(await readContents(north.client, 'orders'))
  await expectCopy()
  await expect.poll(() => readRecords(south.client, 'hub.heartbeats'), SOON).not.toEqual([])
  await expect
    .poll(
      async () =>
        (await hub.client.admin.describeAcls()).filter(({ resourceName }) => /orders/.test(resourceName)),
      SOON,
    )
    .toEqual([acl('User:owner', OPERATION.READ, 'north.orders')])

  const second = startMirror(file)
  await expect.poll(second.output, SOON).toContain('north->hub: Waiting, because another process runs it')
  await first.stop('SIGTERM')
  await north.client.producer().sendBatch('orders', numberedRecords(10, 10))
  await expectCopy()
  expect((await north.client.metadata({ fresh: true })).topics.has('hub.north.orders')).toBe(false)
  expect(await readRecords(hub.client, 'mm2-configs.north.internal')).toEqual([])
})

it('refuses a loop of three flows that keep names, and a wrong password', async () => {
  const loop = fileWith(
    ...['north->hub', 'hub->south', 'south->north'].map((flow) => `${flow}.enabled = true`),
    'topics = orders',
    'replication.policy.class = org.apache.kafka.connect.mirror.IdentityReplicationPolicy',
  )
  expect(await startMirror(loop).whenExited).toEqual({
    code: 1,
    output: expect.stringContaining('orders would go round in a loop: north->hub->south->north'),
  })
  const wrong = fileWith('north->south.enabled = true').map((line) => line.replace(/password="/, '$&wrong-'))
  const { code, output } = await startMirror(wrong).whenExited
  expect([code, output]).toEqual([
    1,
    expect.stringMatching(/cannot connect to the source north: .*(password|credentials)/i),
  ])
  expect(output).not.toContain('wrong-')
})

it('warns if topics selects nothing', async () => {
  const file = fileWith('north->south.enabled = true', 'topics = "orders"')
  expect((await startMirror(file, '--dry-run').whenExited).output).toContain('selects no topic of north')
})

it('refuses before it writes, and names the choices', async () => {
  for (const { client } of [north, south]) {
    await createTopic(client, 'events', { configs: { 'retention.ms': '3600000' } })
    await client.producer().send({ topic: 'events', key: null, value: Buffer.from([0, 0, 0, 0, 1, 2]) })
  }
  await createTopic(hub.client, 'events')
  await hub.client.producer().sendBatch('events', numberedRecords(0, 1))
  const file = fileWith(
    'north->hub.enabled = true',
    'south->hub.enabled = true',
    'topics = events',
    'replication.policy.class = org.apache.kafka.connect.mirror.IdentityReplicationPolicy',
  )
  const withGroups = [...file, 'sync.group.offsets.enabled = true']
  const { code, output } = await startMirror(withGroups, '--yes').whenExited
  expect(code).toBe(3)
  for (const name of ['expired', 'unchecked', 'shared-topics']) expect(output).toContain(`--allow ${name}`)
  expect(await readRecords(hub.client, 'events')).toHaveLength(1)
  expect((await startMirror(file, '--dry-run', '--allow=expired,unchecked').whenExited).code).toBe(0)
})

it('continues into a compacted topic that has got newer values since its start', async () => {
  await createTopic(south.client, 'prices', { configs: { 'cleanup.policy': 'compact' } })
  await south.client.producer().sendBatch('prices', numberedRecords(0, 1))
  const file = fileWith('south->hub.enabled = true', 'topics = prices')
  const mirror = startMirror(file)
  await expect.poll(() => readRecords(hub.client, 'south.prices'), SOON).toHaveLength(1)
  await mirror.stop('SIGTERM')
  await hub.client.producer().sendBatch('south.prices', numberedRecords(5, 1))
  expect((await startMirror(file, '--dry-run').whenExited).code).toBe(0)
})

it('refuses a new flow that would take a topic for a copy, but restarts a flow that has begun', async () => {
  await Promise.all([createTopic(south.client, 'eu.north.sales'), createTopic(south.client, 'eu.hub.sales')])
  const run = (flow: string) =>
    startMirror(fileWith(`${flow}.enabled = true`, 'topics = eu.*'), '--dry-run').whenExited
  expect(await run('south->north')).toEqual({
    code: 1,
    output: expect.stringMatching(/eu.north.sales would not be copied.*another alias.*replaces its default/),
  })
  expect((await run('south->hub')).code).toBe(0)
})

it('does not take the copied heartbeats of another mirror for records with schema ids', async () => {
  const file = fileWith('south->north.enabled = true', 'topics = .*heartbeats')
  await createTopic(south.client, 'east.heartbeats')
  const heartbeat = encodeHeartbeat({ sourceAlias: 'south', targetAlias: 'east', timestampMs: Date.now() })
  await south.client.producer().send({ topic: 'east.heartbeats', ...heartbeat })
  expect(await startMirror(file, '--dry-run').whenExited).toMatchObject({ code: 0 })

  await createTopic(south.client, 'devices.heartbeats')
  const avro = Buffer.from([0, 0, 0, 0, 1, 2, 2, 2, 2, 2])
  await south.client.producer().send({ topic: 'devices.heartbeats', key: avro, value: avro })
  expect((await startMirror(file, '--dry-run').whenExited).output).toContain('ids in devices.heartbeats')
})

it('exits when its only flow has failed for good', async () => {
  await createTopic(south.client, 'large')
  await south.client.producer().sendBatch('large', [{ key: null, value: Buffer.alloc(2_000) }])
  await createTopic(hub.client, 'south.large', { configs: { 'max.message.bytes': '500' } })
  const file = fileWith('south->hub.enabled = true', 'topics = large', 'sync.topic.configs.enabled = false')
  expect(await startMirror(file).whenExited).toEqual({
    code: 1,
    output: expect.stringMatching(/MirrorSourceConnector has stopped: .*too large for south\.large/),
  })
})

it('waits for a target that is down, also with exactly-once', async () => {
  vi.stubEnv('MIRROR_EXACTLY_ONCE', 'enabled')
  const mirror = startMirror(
    fileWith(
      'north->south.enabled = true',
      'north->south.emit.heartbeats.enabled = true',
      'south.exactly.once.source.support = ${env:MIRROR_EXACTLY_ONCE}',
      'topics = orders',
    ),
  )
  const expectCopy = async () =>
    expect
      .poll(() => readContents(south.client, 'north.orders'), SOON)
      .toEqual(await readContents(north.client, 'orders'))
  await expectCopy()
  await south.cluster.supervisor.act(1, 'kill')
  await north.client.producer().sendBatch('orders', numberedRecords(100, 10))
  await expect.poll(mirror.output, SOON).toMatch(/Connector: .*No broker could be reached/)
  await south.cluster.supervisor.act(1, 'start')
  await expectCopy()
  await expect.poll(mirror.output, SOON).toContain('has started again')
  expect(mirror.output()).not.toContain('has stopped')
  // The marker of the first transaction takes an offset.
  const copies = await readRecords(south.client, 'north.orders')
  expect(copies.at(-1)?.offset).toBeGreaterThanOrEqual(copies.length)
})
