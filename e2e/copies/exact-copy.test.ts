/** An exact copy of generated logs is compared with its source, by librdkafka. The source is a remote connection. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { z } from 'zod'
import { SeededRandom } from '#broker/base/random'
import { createClientRuntime, KafkaClient } from '#broker/client'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { internalAccessOf } from '#broker/launch'
import type { RunningCluster } from '#broker/package-types'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { OPERATION, PATTERN, PERMISSION, RESOURCE } from '#broker/security/acl'
import { openCopyFile } from '#broker/server/loupe-file/copy-file'
import { systemRuntime } from '#broker/system'
import { listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ExactCopySpec } from '#contract/kafka/exact-copy'
import { ConnectionId } from '#contract/values'
import { toLocalSettings } from '../../electron/cli/connection/select-connection.ts'
import { startCluster } from '../../electron/library.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { type CountingProxy, startCountingProxy, sumBytes } from '../../electron/testing/counting-proxy.ts'
import { FIRST_TIME_MS, fillSource, readBothSides } from '../../electron/testing/exact-copy-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const REQUIRES_KCAT = skipUnless(
  spawnSync(process.env['LOUPE_KCAT'] ?? 'kcat', ['-V']).status === 0,
  'kcat is not installed',
)
const context = { signal: new AbortController().signal }
const loupe = createCommandFixture()
const clients: KafkaClient[] = []
let app: App
let source: RunningCluster
let kafka: KafkaClient
let proxy: CountingProxy
let sourceId: ConnectionId
/** The number of the fetch response in whose place the proxy drops all connections. */
let fetchesUntilDrop = 0

function connect(bootstrap: string): KafkaClient {
  const client = new KafkaClient({
    bootstrapServers: bootstrap.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
  clients.push(client)
  return client
}

async function callRegistry(
  url: string | null | undefined,
  route: string,
  body?: object,
  method = body ? 'POST' : 'GET',
) {
  const headers = { 'content-type': 'application/json' }
  return JSON.parse(
    await (
      await fetch(`${url}/${route}`, { method, headers, ...(body && { body: JSON.stringify(body) }) })
    ).text(),
  )
}

const avro = (name: string, fields: object[]) => JSON.stringify({ type: 'record', name, fields })
const register = async (subject: string, body: object): Promise<number> =>
  (await callRegistry(source.schemaRegistry, `subjects/${subject}/versions`, body)).id

async function copy(
  spec: z.input<typeof ExactCopySpec>,
  options: { isMasked?: boolean; keepsUndecodable?: boolean; file?: string } = {},
) {
  const { exactCopy, jobs } = app.services
  const plan = await exactCopy.plan({ ...ExactCopySpec.parse(spec), sourceId }, context)
  const { isMasked = false, keepsUndecodable = false } = options
  const input = { sourceId, planId: plan.id, keepsUndecodable, exceptFields: null, masksNames: false }
  const preview = isMasked ? await exactCopy.preview(input, context) : null
  const file =
    options.file === undefined
      ? null
      : { path: path.join(loupe.dataDirectory, options.file), overwrites: true }
  const { jobId } = await exactCopy.start({ ...input, file, isMasked }, context)
  for await (const list of jobs.watch({}, context)) {
    const job = list.find(({ id }) => id === jobId)
    if (job?.state === 'running') continue
    expect(job?.state, job?.result ?? '').toBe('done')
    break
  }
  return { plan, preview, ...(await exactCopy.result({ jobId }, context)) }
}

async function removeCluster(cluster: Awaited<ReturnType<typeof copy>>['cluster']): Promise<void> {
  if (cluster === null) return
  const input = {
    connectionId: ConnectionId.parse(cluster.connectionId),
    confirmation: cluster.settings.name,
  }
  await app.services.localCluster.remove(input, context)
}

async function run(line: string) {
  const result = await loupe.call(line.split(' '))
  expect(result.status, result.stderr).toBe(0)
  return result
}

beforeAll(async () => {
  const configs = { 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 }
  source = await startCluster({ brokers: 1, schemaRegistry: true, configs })
  kafka = connect(source.bootstrap)
  proxy = await startCountingProxy(source.bootstrap, {
    intercept: ({ api, response }) => (api === 'Fetch' && --fetchesUntilDrop === 0 ? null : response),
  })
  app = await loupe.startApp()
  const settings = toLocalSettings({
    bootstrapServers: proxy.bootstrap,
    schemaRegistry: source.schemaRegistry ?? null,
  })
  const input = ConnectionInput.parse({
    ...settings,
    security: { ...settings.security, addresses: proxy.addresses },
    name: 'Production',
    color: 1,
    environment: 'production',
    guard: 'readOnly',
  })
  sourceId = ConnectionId.parse((await app.services.connections.save(input, context)).id)
})

afterAll(async () => {
  for (const client of clients) await client.close()
  await app.dispose()
  proxy.close()
  await source.stop()
  loupe.remove()
})

for (const seed of listSeeds(IS_FULL_RUN ? 3 : 1))
  it(`gives a stock consumer what the source gives, with seed ${seed}`, {
    ...REQUIRES_KCAT,
    timeout: scaleTimeout(120_000),
  }, async () => {
    const random = new SeededRandom(seed)
    const prefix = `seed${seed}`
    const subject = `${prefix}.plain-value`
    await register(`${prefix}.unrelated`, { schema: avro(`Unrelated${seed}`, []) })
    await register(`${prefix}.money`, { schema: avro('Money', [{ name: `cents${seed}`, type: 'long' }]) })
    const references = [{ name: 'Money', subject: `${prefix}.money`, version: 1 }]
    const schemaIds = []
    for (const names of [[], ['a'], ['a', 'b']]) {
      const fields = [
        { name: 'total', type: 'Money' },
        ...names.map((name) => ({ name, type: 'int', default: 0 })),
      ]
      schemaIds.push(await register(subject, { schema: avro('Order', fields), references }))
    }
    await callRegistry(source.schemaRegistry, `subjects/${subject}/versions/1`, undefined, 'DELETE')
    await callRegistry(source.schemaRegistry, `config/${subject}`, { compatibility: 'FULL' }, 'PUT')
    const { topics, recordCount } = await fillSource({
      kafka,
      random,
      prefix,
      schemaIds,
      compact: (topic) => source.compact(topic),
    })
    const randomTime = () => FIRST_TIME_MS + 1_000 * random.below(recordCount)
    const fromMs = randomTime()
    const range = [
      { period: { fromMs, toMs: fromMs + 300_000 } },
      { partialTopics: [topics.compacted] },
      { record: { topic: topics.transactions, partition: 1, offset: 40 + random.below(60) } },
    ][seed % 3]
    fetchesUntilDrop = 1 + random.below(12)
    proxy.take()
    const { plan, cluster } = await copy({
      groupId: prefix,
      beforeCount: random.below(40),
      afterCount: 1 + random.below(120),
      ...range,
    })
    const apis = new Set(proxy.take().map(({ api }) => api))
    expect(
      [...apis].filter(
        (api) => !/^(ApiVersions|Metadata|FindCoordinator|(Offset)?Fetch|List\w+|\w*Describe\w*)$/.test(api),
      ),
    ).toEqual([])
    const bootstrap = cluster?.bootstrapServers ?? ''
    const sides = await readBothSides(
      { source: source.bootstrap, copy: bootstrap },
      { ranges: plan.topics, timesMs: [fromMs + 100_000, randomTime()] },
    )
    expect(sides.copy).toEqual(sides.source)
    expect(sides.copy.length).toBeGreaterThan(0)

    const local = connect(bootstrap)
    const describe = async ({ admin }: KafkaClient) => ({
      offsets: (await admin.listGroupOffsets([prefix]))[0]?.partitions
        .map((each) => JSON.stringify(each))
        .sort(),
      configs: (
        await admin.describeConfigs(Object.values(topics).map((name) => ({ type: 'topic', name })))
      ).map(({ configs }) => configs.map(({ name, value }) => `${name}=${value}`)),
    })
    expect(await describe(local)).toEqual(await describe(kafka))
    for (const route of [
      `subjects/${subject}/versions`,
      `subjects/${subject}/versions/3`,
      `config/${subject}`,
      ...schemaIds.map((id) => `schemas/ids/${id}`),
    ])
      expect(await callRegistry(cluster?.schemaRegistry, route)).toEqual(
        await callRegistry(source.schemaRegistry, route),
      )
    expect(await callRegistry(cluster?.schemaRegistry, 'subjects')).toEqual([`${prefix}.money`, subject])

    // The first producer of the local cluster has the id of one in the source.
    const [planned] = plan.topics.find(({ name }) => name === topics.plain)?.partitions ?? []
    const place = { topic: topics.plain, partition: 0 }
    expect(await local.admin.listOffsets([{ ...place, timestampMs: -2 }])).toMatchObject([
      { offset: planned?.startOffset },
    ])
    expect(await local.producer().send({ ...place, key: null, value: null })).toMatchObject({
      offset: planned?.endOffset,
    })
    await local.close()
    await removeCluster(cluster)
  })

it('masks so that schemas fit and keys join, names the poison record, and starts again', async () => {
  const schema = avro('Customer', [
    { name: 'email', type: 'string' },
    { name: 'cardKind', type: { type: 'enum', name: 'Kind', symbols: ['GOLD', 'BASIC'] } },
    { name: 'cents', type: 'long' },
  ])
  const id = await register('customers-value', { schema })
  const codec = openSchemaCodec({ type: 'AVRO', text: schema, references: [] })
  const poison = withSchemaFrame(id, Buffer.from('\x7fann@secret.example'))
  const plain = Buffer.from('{ "cents" : 1.50 }')
  await source.createTopic('customers', { configs: { 'retention.ms': 60_000 } })
  await source.createTopic('mails')
  const producer = kafka.producer()
  const key = Buffer.from('ann@secret.example')
  const customer = withSchemaFrame(
    id,
    codec.encode('{"email":"ann@secret.example","cardKind":"GOLD","cents":-1990}'),
  )
  await producer.sendBatch(
    'customers',
    [customer, poison].map((value) => ({ key, value })),
  )
  await producer.sendBatch(
    'mails',
    [Buffer.from('{"to":"ann@secret.example"}'), plain].map((value) => ({ key: null, value })),
  )
  await kafka.admin.alterGroupOffsets('billing', [{ topic: 'customers', partition: 0, offset: 1 }])
  await app.services.settings.update({ isMasking: true }, context)
  const { plan, preview, cluster, summary } = await copy(
    { groupId: 'billing', topics: ['mails'] },
    { isMasked: true },
  )
  await expect(copy({ groupId: 'billing' })).rejects.toThrow('Masking is on')
  await app.services.settings.update({ isMasking: false }, context)
  expect(plan.focus).toEqual({ topic: 'customers', partition: 0, offset: 1 })
  expect(preview).toMatchObject({ undecodable: [plan.focus], isComplete: true })
  expect(preview?.unmaskedFields.toSorted()).toEqual(['customers:cents', 'mails:cents'])
  expect(JSON.stringify([preview, summary])).not.toContain('secret.example')

  const connectionId = ConnectionId.parse(cluster?.connectionId)
  const consume = async (topic: string) =>
    (
      await run(
        `consume ${topic} --from earliest --format json -b ${cluster?.bootstrapServers} --schema-registry ${cluster?.schemaRegistry}`,
      )
    ).stdout
  const [customers, mails] = await Promise.all([consume('customers'), consume('mails')])
  expect(customers + mails).not.toContain('secret.example')
  const emails = (customers + mails).match(/[a-z]{3}@[a-z]{6}\.[a-z]{7}/g)
  expect(emails).toEqual(Array.from({ length: 4 }, () => emails?.[0]))
  expect(customers).toContain('-1990')

  const local = connect(cluster?.bootstrapServers ?? '')
  await local.producer().send({ topic: 'customers', key, value: null })
  await local.admin.alterGroupOffsets('billing', [{ topic: 'customers', partition: 0, offset: 3 }])
  await local.admin.deleteTopics(['mails'])
  const again = await app.services.exactCopy.startAgain({ connectionId }, context)
  expect(again).toMatchObject({
    bootstrapServers: cluster?.bootstrapServers,
    schemaRegistry: cluster?.schemaRegistry,
  })
  expect(await Promise.all([consume('customers'), consume('mails')])).toEqual([customers, mails])
  expect(await connect(again.bootstrapServers).admin.listGroupOffsets(['billing'])).toMatchObject([
    { partitions: [{ offset: 1 }] },
  ])
  await removeCluster(cluster)
})

it('reads little more than it keeps, also with a preview', async () => {
  await source.createTopic('long')
  const producer = kafka.producer({ lingerMs: 0 })
  const random = new SeededRandom(1)
  for (let batch = 0; batch < 100; batch += 1)
    await producer.sendBatch(
      'long',
      Array.from({ length: 40 }, () => ({
        key: null,
        value: Buffer.from(Buffer.from(random.bytes(250)).toString('hex')),
      })),
    )
  proxy.take()
  const { plan, summary } = await copy(
    { record: { topic: 'long', partition: 0, offset: 2_010 } },
    { isMasked: true, file: 'long.loupe' },
  )
  expect(summary.recordCount).toBe(1_100)
  expect(plan.sizeBytes / (1_100 * 510)).toBeCloseTo(1, 1)
  expect(sumBytes(proxy.take().filter(({ api }) => api === 'Fetch'))).toBeLessThan(1.3 * plan.sizeBytes)
})

it('starts three brokers from a file, keeps old records, and resets to the file', async () => {
  await copy(
    { groupId: 'billing', record: { topic: 'long', partition: 0, offset: 3_999 }, beforeCount: 99 },
    { file: 'test.loupe' },
  )
  const from = path.join(loupe.dataDirectory, 'test.loupe')
  const cluster = await startCluster({ from, brokers: 3, configs: { 'offsets.topic.num.partitions': 1 } })
  try {
    const local = connect(cluster.bootstrap)
    const readState = async () => ({
      customers: await cluster.records('customers'),
      long: await cluster.records('long'),
      offsets: await local.admin.listGroupOffsets(['billing']),
      configs: await local.admin.describeConfigs([{ type: 'topic', name: 'long' }]),
    })
    const copied = await readState()
    expect(copied.long[0]?.offset).toBe(3_900)
    expect(copied.customers[0]?.value).toContain('"cents":-1990')
    await local.admin.alterConfigs({ type: 'topic', name: 'long' }, [
      { name: 'retention.ms', value: '1', operation: 'set' },
    ])
    // Deleting records also applies retention.
    await local.admin.deleteRecords('long', [{ partition: 0, offset: 3_901 }])
    expect(await cluster.records('long')).toHaveLength(99)
    const { partitions } = await cluster.audit({ from: ['long'], to: ['customers'], waitMs: 0, graceMs: 0 })
    expect(partitions[0]).toMatchObject({ topic: 'long', startOffset: 3_900, parts: { removed: 1 } })
    await local.producer().send({ topic: 'customers', key: null, value: null })
    await local.admin.alterGroupOffsets('billing', [{ topic: 'customers', partition: 0, offset: 3 }])
    for (let round = 0; round < 2; round += 1) {
      expect(await cluster.reset()).toEqual({ emptiedTopics: [], keptGroups: [] })
      expect(await readState()).toEqual(copied)
    }
  } finally {
    await cluster.stop()
  }
})

it('offers the state of a Streams application, and says that it is newer than the position', async () => {
  await source.createTopic('words')
  await source.createTopic('counter-counts-changelog', { configs: { 'cleanup.policy': 'compact' } })
  const records = [1, 2, 3].map((step) => ({
    key: Buffer.from('a'),
    value: Buffer.alloc(8, step),
    timestampMs: Date.now() - 9_000 + 1_000 * step,
  }))
  for (const topic of ['words', 'counter-counts-changelog']) await kafka.producer().sendBatch(topic, records)
  const planAt = async (offset: number, hasInternalTopics: boolean) => {
    await kafka.admin.alterGroupOffsets('counter', [{ topic: 'words', partition: 0, offset }])
    return app.services.exactCopy.plan(
      { ...ExactCopySpec.parse({ groupId: 'counter', hasInternalTopics }), sourceId },
      context,
    )
  }
  expect(await planAt(3, false)).toMatchObject({
    internalTopics: ['counter-counts-changelog'],
    topics: [{ name: 'words' }],
  })
  expect(await planAt(3, true)).toMatchObject({
    caveats: [],
    topics: [{ isWhole: false }, { isWhole: true }],
  })
  expect((await planAt(2, true)).caveats).toMatchObject([
    { message: expect.stringContaining('is newer than its position') },
  ])
})

it('finds a period in records that are older than their transaction markers', async () => {
  const topic = 'replayed'
  await source.createTopic(topic, { configs: { 'retention.ms': -1 } })
  const producer = kafka.transactionalProducer({ transactionalId: topic, lingerMs: 0 })
  await producer.init()
  const timeOf = (index: number) => FIRST_TIME_MS + 1_000 * index
  for (let first = 0; first < 18; first += 3) {
    await producer.begin()
    await producer.sendBatch(
      topic,
      [0, 1, 2].map((step) => ({ key: null, value: null, timestampMs: timeOf(first + step) })),
    )
    await producer.commit()
  }
  const { plan, summary } = await copy(
    { topics: [topic], period: { fromMs: timeOf(7), toMs: timeOf(14) } },
    { file: 'replayed.loupe' },
  )
  // A marker follows every three records.
  expect(plan.topics[0]?.partitions).toMatchObject([{ startOffset: 9, endOffset: 18 }])
  expect(summary.recordCount).toBe(7)
})

it.each(listSeeds(1))(
  'copies all records of a period if timestamps are out of order, with seed %i',
  async (seed) => {
    const random = new SeededRandom(seed)
    const topic = `unordered-${seed}`
    await source.createTopic(topic, { partitions: 2, configs: { 'retention.ms': -1 } })
    const transactional = kafka.transactionalProducer({ transactionalId: topic, lingerMs: 0 })
    await transactional.init()
    const period = { fromMs: FIRST_TIME_MS + 15, toMs: FIRST_TIME_MS + 25 }
    const offsets: number[][] = [[], []]
    for (const [partition, producer] of [kafka.producer({ lingerMs: 0 }), transactional].entries())
      for (let first = 0; first < 60; first += 6) {
        if (producer === transactional) await transactional.begin()
        const sends = Array.from({ length: 6 }, async (_, step) => {
          const index = first + step
          // The last record is late, and lies beyond the bytes that the plan searches.
          const time = index === 59 ? 20 : index > 5 && random.below(5) === 0 ? random.below(60) : index
          const [timestampMs, value] = [FIRST_TIME_MS + time, Buffer.alloc(index < 30 ? 1 : 150_000)]
          const { offset } = await producer.send({ topic, partition, key: null, value, timestampMs })
          if (timestampMs >= period.fromMs && timestampMs < period.toMs)
            offsets[partition]?.push(Number(offset))
        })
        await Promise.all(sends)
        if (producer === transactional) await transactional.commit()
      }
    await kafka.admin.alterGroupOffsets(topic, [{ topic, partition: 1, offset: 0 }])
    const { plan, summary } = await copy(
      { groupId: topic, period, rewindsGroup: true },
      { file: 'late.loupe' },
    )
    expect(plan.caveats).toContainEqual(expect.objectContaining({ effect: 'advice' }))
    const { topics, group } = (await openCopyFile(summary.path)).manifest
    for (const [partition, wanted] of offsets.entries()) {
      expect(topics[0]?.partitions[partition]?.endOffset).toBeGreaterThan(Math.max(...wanted))
      expect(group?.offsets[partition]?.offset).toBeLessThanOrEqual(Math.min(...wanted))
    }
    const skipped = await copy({ topics: [topic], period, skipsLate: true }, { file: 'late.loupe' })
    expect(skipped.summary.notes).toEqual([expect.stringContaining('can lack records')])
  },
)

it('needs only the rights of a consumer, and says what they do not show', async () => {
  const secured = await startCluster({
    brokers: 1,
    security: 'sasl_plaintext',
    schemaRegistry: true,
    configs: { 'offsets.topic.num.partitions': 1 },
  })
  const { bootstrapServers, credentials } = internalAccessOf(secured.supervisor)
  const admin = new KafkaClient({
    bootstrapServers,
    clientId: 'test',
    runtime: createClientRuntime(credentials),
  })
  const productionId = sourceId
  try {
    await secured.createTopic('orders')
    await secured.produce('orders', [{ value: 'a' }, { value: 'b' }])
    await admin.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 1 }])
    await admin.admin.setScramPassword({
      user: 'reader',
      mechanism: 'SCRAM-SHA-256',
      password: 'reader-password',
    })
    const rule = {
      patternType: PATTERN.LITERAL,
      principal: 'User:reader',
      host: '*',
      operation: OPERATION.READ,
      permissionType: PERMISSION.ALLOW,
    } as const
    await admin.admin.createAcls([
      { ...rule, resourceType: RESOURCE.TOPIC, resourceName: 'orders' },
      { ...rule, resourceType: RESOURCE.GROUP, resourceName: 'billing' },
    ])
    const input = ConnectionInput.parse({
      bootstrapServers: secured.bootstrap,
      schemaRegistry: secured.schemaRegistry,
      security: {
        ...NO_CONNECTION_SECURITY,
        protocol: 'SASL_PLAINTEXT',
        mechanism: 'SCRAM-SHA-256',
        username: 'reader',
        registryUsername: 'reader',
      },
      secrets: { password: 'reader-password', registryPassword: 'reader-password' },
      name: 'Secured',
      color: 1,
      environment: 'production',
      guard: 'readOnly',
    })
    sourceId = ConnectionId.parse((await app.services.connections.save(input, context)).id)
    const { summary } = await copy({ groupId: 'billing' }, { isMasked: true, file: 'secured.loupe' })
    expect(summary).toMatchObject({
      recordCount: 2,
      notes: [
        expect.stringContaining('configs of orders'),
        ...[1, 2].map(() => expect.stringContaining('read the subject orders-')),
        expect.stringContaining('can lack topics that billing reads'),
      ],
    })
    expect(JSON.stringify((await openCopyFile(summary.path)).manifest)).not.toMatch(/reader|127\.0\.0\.1/)
    await expect(copy({ groupId: 'billing', topics: ['salaries'] })).rejects.toThrow(
      'this login may not see it',
    )
  } finally {
    sourceId = productionId
    await admin.close()
    await secured.stop()
  }
})

it('writes, describes and opens a file with the command', async () => {
  const written = await run(
    'local-copy Production --record long-0@100 --before 5 --after 10 --exact --to-file stuck.loupe --format json',
  )
  expect(JSON.parse(written.stdout)).toMatchObject({ recordCount: 15, topics: ['long'] })
  expect(written.stderr).toContain('No rule masks these fields: value in long.')
  const refusals = {
    'Production --record long-0@100 --exact --to-file stuck.loupe': 'Pass --overwrite',
    'Production --record long-0@9999 --exact': 'has the offsets 0 to 3999',
    'Production --group nobody --exact': 'The group nobody does not exist',
    'Production --topic _schemas --exact': 'keeps its own state',
    'Production --group billing': '--group needs --exact',
  }
  for (const [line, message] of Object.entries(refusals))
    expect((await loupe.call(['local-copy', ...line.split(' ')])).stderr).toContain(message)
  expect(fs.readdirSync(loupe.dataDirectory).filter((name) => name.includes('incomplete'))).toEqual([])
  const opened = await run('local-copy stuck.loupe --format json')
  expect(JSON.parse(opened.stdout)).toMatchObject({ connection: 'long from Production' })
})
