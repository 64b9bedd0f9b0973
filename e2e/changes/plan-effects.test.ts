/** What a plan says and refuses: lost records, permissions, skipped inputs, and undos after a later change. */

import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { DAY_MS } from '#broker/base/units'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { listMessages } from '#contract/caveat'
import type { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { toReviewedChange } from '#logic/changes/change-batches'
import { startOwnServices } from '../../electron/cli/connection/own-services.ts'
import { toLocalSettings } from '../../electron/cli/connection/select-connection.ts'
import { type RunningCluster, startCluster } from '../../electron/library.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { toResource } from '../../electron/testing/plans/random-files.ts'

const folder = createCommandFixture()
let cluster: RunningCluster
let backend: Awaited<ReturnType<typeof startOwnServices>>
let kafka: KafkaClient
let connectionId: ConnectionId

const attach = async ({ bootstrap }: RunningCluster) =>
  (
    await backend.client.connections.attach(
      toLocalSettings({ bootstrapServers: bootstrap, schemaRegistry: null }),
    )
  ).id
const preview = (...changes: ClusterChange[]) => backend.client.changes.preview({ connectionId, changes })
const apply = (...changes: ClusterChange[]) =>
  backend.client.changes.apply({ connectionId, changes: changes.map((change) => ({ change })) })
const setConfig = (topic: string, config: string, value: string | null) =>
  ({ type: 'topicConfig', topic, config, value }) as const
const prune = (text: string, paths: string[] = []) =>
  backend.client.configFiles.plan({
    connectionId,
    files: [{ name: 'f', text }],
    paths,
    prune: [{ kind: 'topic', pattern: 'p-*' }],
  })
const commit = (topic: string, offset: number) =>
  kafka.admin.alterGroupOffsets('billing', [{ topic, partition: 0, offset }])

async function createTopic(topic: string, configs: Record<string, string> = {}, agesInDays = [5, 4, 0]) {
  await apply({ type: 'createTopic', topic, partitionCount: 1, replicationFactor: 1, configs })
  const producer = kafka.producer()
  for (const age of agesInDays)
    await producer.send({
      topic,
      key: Buffer.from('k'),
      value: Buffer.alloc(1_000),
      timestampMs: Date.now() - age * DAY_MS,
    })
  await producer.close()
}

beforeAll(async () => {
  cluster = await startCluster({
    brokers: 2,
    configs: {
      'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'allow.everyone.if.no.acl.found': 'true',
    },
  })
  backend = await startOwnServices(folder.dataDirectory, 'change')
  connectionId = await attach(cluster)
  kafka = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'colleague',
    runtime: systemRuntime,
  })
})
afterAll(async () => {
  await Promise.all([backend.close(), kafka.close()])
  await cluster.stop()
  folder.remove()
})

it('counts the records that the values in effect delete', async () => {
  await createTopic('ledger', { 'retention.ms': '-1' }, [30, 20, 1])
  await createTopic('accounts', { 'cleanup.policy': 'compact' }, [30, 2, 1])
  await createTopic('plain')
  for (const [change, text] of [
    [setConfig('ledger', 'retention.ms', null), 'up to 2 of 3'],
    [setConfig('ledger', 'retention.bytes', '2200'), 'up to 1 of 3'],
    [setConfig('ledger', 'cleanup.policy', 'compact'), 'up to 3 of 3'],
    [setConfig('accounts', 'cleanup.policy', null), 'up to 1 of 3'],
    [
      { type: 'brokerConfig', brokerId: null, config: 'log.retention.ms', value: String(DAY_MS) },
      'up to 2 of 3',
    ],
  ] as const)
    expect(await preview(change)).toMatchObject([
      { destroysData: true, consequence: expect.stringContaining(text) },
    ])
})

it('refuses a change that has become destructive since its preview', async () => {
  await createTopic('keys', { 'cleanup.policy': 'compact' })
  const change = setConfig('keys', 'retention.ms', '1000')
  const changes = (await preview(change)).map((each) => toReviewedChange(change, each))
  await apply(setConfig('keys', 'cleanup.policy', 'delete'))
  expect(await backend.client.changes.apply({ connectionId, changes })).toMatchObject([
    { error: expect.stringContaining('The plan did not show') },
  ])
})

it('shows both values for an undo after a later change, and lets the user override it', async () => {
  await createTopic('audit')
  await commit('audit', 1)
  const results = await apply(setConfig('audit', 'retention.ms', '900000000'), {
    type: 'groupOffsets',
    groupId: 'billing',
    offsets: [{ topic: 'audit', partition: 0, offset: 2, metadata: '', expectedOffset: 1 }],
  })
  const undos = results.flatMap(({ undo }) => undo ?? [])
  await apply(setConfig('audit', 'retention.ms', '-1'))
  await commit('audit', 3)
  expect(await apply(...undos)).toMatchObject([
    { error: expect.stringMatching(/^audit .*retention\.ms .*900000000.* -1/) },
    { state: 'failed' },
  ])
  const previews = await preview(...undos)
  const changes = undos.map((change, index) => toReviewedChange(change, previews[index]))
  expect(await backend.client.changes.apply({ connectionId, changes })).toMatchObject([
    { error: null },
    { error: null },
  ])
  expect(await kafka.admin.listGroupOffsets(['billing'])).toMatchObject([{ partitions: [{ offset: 1 }] }])
})

it('prunes neither paused topics nor those of a worker, and marks a topic in use', async () => {
  for (const name of ['p-read', 'p-paused', 'p-positions']) await createTopic(name)
  await commit('p-read', 1)
  const paused = toResource('KafkaTopic', 'p-paused', { partitions: 5 }).replace(
    '"name"',
    '"annotations":{"strimzi.io/pause-reconciliation":"true","strimzi.io/x":"y"},"name"',
  )
  const { steps, caveats } = await prune(
    paused + toResource('KafkaConnect', 'etl', { offsetStorageTopic: 'p-positions' }),
  )
  expect(steps).toMatchObject([
    {
      preview: {
        objectName: 'p-read',
        consequence: expect.stringContaining('In use: read by billing; written'),
      },
    },
  ])
  expect(listMessages(caveats).join()).toMatch(
    /Ignored.*strimzi.io\/x.*is paused.*belongs to Kafka Connect etl/,
  )
})

it('refuses to prune after a skipped input, and follows links, also in a circle', async () => {
  const root = path.join(folder.dataDirectory, 'prod')
  const text = toResource('KafkaTopic', 'p-a', {})
  for (const name of [root, `${root}-common`]) fs.mkdirSync(name)
  for (const name of ['.hidden.yaml', 'b.json', '../prod-common/a.yaml'])
    fs.writeFileSync(path.join(root, name), text)
  fs.writeFileSync(path.join(root, 'kustomization.yaml'), 'resources:\n  - ../prod-common\n  - ../base\n')
  for (const [name, target] of Object.entries({ common: '../prod-common', circle: '.', dead: '../gone' }))
    fs.symlinkSync(target, path.join(root, name))
  expect(await backend.client.configFiles.open({ path: root })).toMatchObject([
    { name: path.join('common', 'a.yaml') },
  ])
  expect(await prune(text, [root])).toMatchObject({
    steps: [],
    problems: ['.hidden.yaml', 'b.json', 'dead is a link', '../base'].map((part) =>
      expect.stringContaining(part),
    ),
  })
})

it('names the permissions that are missing for a whole run', async () => {
  await createTopic('guarded')
  await apply({
    type: 'createAcl',
    acl: {
      principal: 'User:*',
      host: '*',
      permission: 'ALLOW',
      operation: 'READ',
      resourceType: 'TOPIC',
      pattern: 'LITERAL',
      resourceName: 'guarded',
    },
  })
  await expect
    .poll(() => preview({ type: 'addPartitions', topic: 'guarded', partitionCount: 2 }))
    .toMatchObject([{ problem: expect.stringContaining('Alter on the topic guarded') }])
})

it('plans users on a cluster that refuses to list quotas', async () => {
  const acl = {
    principal: 'User:*',
    host: '*',
    resourceType: 'CLUSTER',
    pattern: 'LITERAL',
    resourceName: 'kafka-cluster',
  } as const
  await apply(
    { type: 'createAcl', acl: { ...acl, permission: 'ALLOW', operation: 'ALL' } },
    { type: 'createAcl', acl: { ...acl, permission: 'DENY', operation: 'DESCRIBE_CONFIGS' } },
  )
  const plan = (spec: object) =>
    backend.client.configFiles.plan({
      connectionId,
      files: [{ name: 'f', text: toResource('KafkaUser', 'a', spec) }],
      prune: [],
    })
  await expect
    .poll(() => plan({}))
    .toMatchObject({
      problems: [],
      caveats: [{ message: expect.stringContaining('refuses to list quotas') }],
    })
  expect((await plan({ quotas: { producerByteRate: 1 } })).problems).toHaveLength(1)
})
