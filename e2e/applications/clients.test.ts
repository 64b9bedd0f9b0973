/** Observing and fault rules, with kafkajs, kcat and single requests. `npm run interop` adds Java and librdkafka. */

import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import net from 'node:net'
import { SchemaRegistry, SchemaType } from '@kafkajs/confluent-schema-registry'
import { Kafka, logLevel, Partitioners } from 'kafkajs'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { FAULT_APIS } from '#broker/model/applications/fault-apis'
import { consumerGroupHeartbeat } from '#broker/protocol/generated/consumer-group-heartbeat'
import { describeTopicPartitions } from '#broker/protocol/generated/describe-topic-partitions'
import { heartbeat } from '#broker/protocol/generated/heartbeat'
import { offsetFetch } from '#broker/protocol/generated/offset-fetch'
import { saslAuthenticate } from '#broker/protocol/generated/sasl-authenticate'
import { errorCode } from '#broker/protocol/kafka-error'
import { errors } from '#broker/protocol/schema/errors'
import { systemRuntime } from '#broker/system'
import type { HttpServer } from '#broker/system/http/http-server'
import { listSeeds } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { toObserved } from '#contract/kafka/clients'
import { openControlPort } from '../../electron/control/control-port.ts'
import { formatPermissions } from '../../electron/engines/config-files/format-permissions.ts'
import { listGroupClients } from '../../electron/services/clients/list-group-clients.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'

const WAIT = { timeout: WAIT_TIMEOUT_MS }
const MESSAGES = ['a', 'b', 'c'].map((value) => ({ value }))
let cluster: RunningCluster
let control: HttpServer
let own: KafkaClient

beforeAll(async () => {
  cluster = await startTestCluster({
    brokers: 2,
    keepRequests: true,
    schemaRegistry: true,
    configs: { 'offsets.topic.num.partitions': 2, 'transaction.state.log.num.partitions': 2 },
  })
  control = await openControlPort(cluster.supervisor, 0)
  own = openClient('loupe-test')
})
afterEach(() => cluster.faults.remove())
afterAll(async () => {
  await own.close()
  await control.close()
  await cluster.stop()
})

function openClient(clientId: string, { bootstrap } = cluster) {
  return new KafkaClient({ bootstrapServers: bootstrap.split(','), clientId, runtime: systemRuntime })
}

/** The client id is also the name of the topic. */
async function openApplication(
  name: string,
  options: Parameters<Kafka['producer']>[0] = {},
  partitionCount = 1,
) {
  await own.admin.createTopics([{ name, partitionCount, replicationFactor: 2 }])
  await expect.poll(() => countRecords(name, partitionCount), WAIT).toBe(0)
  const kafka = new Kafka({
    clientId: name,
    brokers: cluster.bootstrap.split(','),
    logLevel: logLevel.NOTHING,
    retry: { retries: 12 },
  })
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, ...options })
  await producer.connect()
  onTestFinished(() => producer.disconnect())
  return { kafka, producer, send: () => producer.send({ topic: name, messages: MESSAGES }) }
}

async function countRecords(topic: string, length = 1) {
  const ends = await own.admin.listOffsets(
    Array.from({ length }, (_, partition) => ({ topic, partition, timestampMs: -1 })),
  )
  return ends.reduce((sum, { offset }) => sum + offset, 0)
}

async function call(method: string, path: string, body?: object) {
  const response = await fetch(`http://127.0.0.1:${control.port}${path}`, {
    method,
    body: body ? JSON.stringify(body) : null,
  })
  return { status: response.status, body: await response.json() }
}

const loseAnswer = (client: string, api = 'Produce') =>
  ({ match: { client, api }, trigger: { times: 1 }, effect: 'lose-answer' }) as const

describe('a lost answer', () => {
  it.each([
    {
      name: 'plain',
      idempotent: false,
      recordCount: 6,
      findings: [
        { kind: 'duplicates', severity: 'serious', count: 3, records: [{ offset: 0 }, { offset: 3 }] },
      ],
    },
    { name: 'idempotent', idempotent: true, recordCount: 3, findings: [] },
  ])(
    'leaves $recordCount records of a $name producer',
    async ({ name, idempotent, recordCount, findings }) => {
      const { send } = await openApplication(name, { idempotent, maxInFlightRequests: 1 })
      await call('POST', '/faults', loseAnswer(name))
      await send()
      expect(await countRecords(name)).toBe(recordCount)
      expect((await call('GET', `/clients/${name}`)).body).toMatchObject({
        findings,
        writes: [{ topic: name, recordCount }],
      })
      expect((await call('GET', '/faults')).body).toMatchObject({ faults: [{ state: 'ended', hitCount: 1 }] })
    },
  )

  it.each(listSeeds(2))('counts as many duplicates as the log contains, with seed %i', async (seed) => {
    const topic = `chance${seed}`
    const random = new SeededRandom(seed)
    const { producer } = await openApplication(topic, {
      retry: { retries: 30, initialRetryTime: 5, maxRetryTime: 50 },
    })
    await cluster.faults.add({ ...loseAnswer(topic), trigger: { probability: 0.3, seed } })
    let sentCount = 0
    for (let index = 0; index < 20; index += 1) {
      // Few values, so that records are also equal without a retry.
      const messages = Array.from({ length: 1 + random.below(5) }, () => ({ value: String(random.below(3)) }))
      await producer.send({ topic, messages })
      sentCount += messages.length
    }
    const { findings } = await cluster.clients.describe(topic)
    expect(findings.find(({ kind }) => kind === 'duplicates')?.count ?? 0).toBe(
      (await countRecords(topic)) - sentCount,
    )
  })

  it('of EndTxn leaves the records and one marker', async () => {
    const { producer } = await openApplication('ending', {
      transactionalId: 'ending',
      idempotent: true,
      maxInFlightRequests: 1,
    })
    await cluster.faults.add(loseAnswer('ending', 'EndTxn'))
    const transaction = await producer.transaction()
    await transaction.send({ topic: 'ending', messages: MESSAGES })
    // kafkajs leaves the retry to its caller.
    await expect(transaction.commit()).rejects.toThrow('Closed connection')
    await expect.poll(() => countRecords('ending'), WAIT).toBe(4)
    await expect
      .poll(async () => (await own.admin.listTransactions()).transactions, WAIT)
      .toMatchObject([{ state: 'CompleteCommit' }])
    expect(await cluster.faults.list()).toMatchObject([{ hitCount: 1 }])
  })

  it(
    'works while a test blocks the thread of the supervisor',
    skipUnless(spawnSync('kcat', ['-V']).status === 0, 'kcat is not installed'),
    async () => {
      await openApplication('blocked')
      await cluster.faults.add(loseAnswer('rdkafka'))
      spawnSync('kcat', ['-P', '-E', '-b', cluster.bootstrap, '-t', 'blocked'], { input: 'x\n' })
      expect(await countRecords('blocked')).toBe(2)
      expect((await cluster.clients.describe('rdkafka')).findings).toMatchObject([
        { kind: 'duplicates', fixes: [{ library: 'librdkafka', setting: 'enable.idempotence=true' }] },
      ])
    },
  )
})

describe('rules', () => {
  it('refuse only the matching partition, and leave no record in it', async () => {
    const { producer } = await openApplication('refused', {}, 4)
    await cluster.faults.add({
      match: { api: 'Produce', topic: 'refused', partition: 0 },
      effect: { error: 'INVALID_RECORD' },
    })
    await expect(
      producer.send({
        topic: 'refused',
        messages: [0, 1, 2, 3].map((partition) => ({ partition, value: 'x' })),
      }),
    ).rejects.toMatchObject({ type: 'INVALID_RECORD' })
    await expect.poll(() => countRecords('refused', 4), WAIT).toBe(3)
    expect(await countRecords('refused', 1)).toBe(0)
  })

  it('never touch replication or the clients of Loupe', async () => {
    await openApplication('untouched')
    await cluster.faults.add({ match: { topic: 'untouched' }, effect: 'disconnect' })
    await own.producer({}).send({ topic: 'untouched', key: null, value: Buffer.from('x') })
    expect(await countRecords('untouched')).toBe(1)
    expect(await cluster.faults.list()).toMatchObject([{ hitCount: 0 }])
    expect((await cluster.clients.list()).clients.filter(({ name }) => name.startsWith('broker'))).toEqual([])
  })

  it('count their matches across brokers in separate processes', async () => {
    const processes = await startTestCluster({ brokers: 2, combined: true, isolation: 'process' })
    const client = openClient('counted', processes)
    onTestFinished(() => client.close().then(() => processes.stop()))
    await expect.poll(async () => (await client.metadata({ fresh: true })).brokers.length, WAIT).toBe(2)
    const listHits = async (trigger: object) => {
      await processes.faults.remove()
      await processes.faults.add({
        match: { api: 'Heartbeat' },
        trigger,
        effect: { error: 'ILLEGAL_GENERATION' },
      })
      const hits: number[] = []
      for (let ordinal = 1; ordinal <= 20; ordinal += 1) {
        const response = await client.send(
          heartbeat,
          { groupId: 'g', generationId: 1, memberId: 'm' },
          { broker: 1 + (ordinal % 2) },
        )
        if (response.errorCode === errorCode('ILLEGAL_GENERATION')) hits.push(ordinal)
      }
      return hits
    }
    expect(await listHits({ times: 3 })).toEqual([1, 2, 3])
    expect(await listHits({ every: 7 })).toEqual([7, 14])
    const seeded = await listHits({ probability: 0.5, seed: 7 })
    expect(await listHits({ probability: 0.5, seed: 7 })).toEqual(seeded)
    expect(await listHits({ probability: 0.5, seed: 8 })).not.toEqual(seeded)
    await expect(processes.clients.requests({ client: 'counted' })).rejects.toThrow('keeps no requests')
    await processes.supervisor.stop()
    expect(await processes.faults.list()).toEqual([])
  })

  it('delay and throttle also an answer with an error', async () => {
    const client = openClient('slowed')
    onTestFinished(() => client.close())
    const beat = () => client.send(heartbeat, { groupId: 'g', generationId: 1, memberId: 'm' }, { broker: 1 })
    await cluster.faults.add({
      match: { group: 'g', api: 'Heartbeat' },
      trigger: { times: 1 },
      effect: { delayMs: 300 },
    })
    await cluster.faults.add({ match: { group: 'g', api: 'Heartbeat' }, effect: { throttleMs: 20 } })
    await beat()
    expect(
      (await cluster.clients.requests({ client: 'slowed', hasProblem: true })).requests[0]?.durationMs,
    ).toBeGreaterThan(250)
    expect(await beat()).toMatchObject({ throttleTimeMs: 20 })
  })

  it('make the registry fail for applications only', async () => {
    await cluster.faults.add({ match: { api: 'Registry' }, trigger: { times: 1 }, effect: { status: 503 } })
    const ask = async (userAgent: string) =>
      (await fetch(`${cluster.schemaRegistry}/subjects`, { headers: { 'user-agent': userAgent } })).status
    expect([await ask('loupe'), await ask('shop'), await ask('shop')]).toEqual([200, 503, 200])
  })

  it.each([
    [{ match: { api: 'Heartbeat', topic: 'a' }, effect: 'disconnect' }, 400, 'can match nothing'],
    [{ match: { client: 'loupe' }, effect: 'disconnect' }, 400, 'a part of Loupe'],
    [{ match: { api: 'Produce' }, effect: { error: 'NOT_COORDINATOR' } }, 400, 'Its errors are NOT_LEADER'],
    [{ match: { api: 'constructor' }, effect: 'disconnect' }, 400, 'api must be one of'],
    [{ match: { topics: 'a' }, effect: 'disconnect' }, 400, 'no field "topics"'],
    [{ match: {}, trigger: { times: 0 }, effect: 'disconnect' }, 400, 'times must be'],
    [{ action: 'fence', transactionalId: 'nobody' }, 404, 'No producer has'],
  ])('refuse %j', async (body, status, text) => {
    expect(await call('POST', '/faults', body)).toEqual({
      status,
      body: { error: expect.stringContaining(text) },
    })
  })

  it('offer only errors of the protocol', () => {
    expect([...FAULT_APIS.values()].flatMap((api) => api.errors).filter((name) => !(name in errors))).toEqual(
      [],
    )
  })
})

it('fences a producer, and does not blame it', async () => {
  const { producer } = await openApplication('fenced', { transactionalId: 'fenced', idempotent: true })
  const transaction = await producer.transaction()
  await cluster.faults.cause({ action: 'fence', transactionalId: 'fenced' })
  await expect(transaction.send({ topic: 'fenced', messages: MESSAGES })).rejects.toThrow('epoch')
  expect((await cluster.clients.describe('fenced')).findings).toEqual([])
})

it('keeps requests without their values, and derives the permissions', async () => {
  const { producer } = await openApplication('kept', { allowAutoTopicCreation: false })
  await producer.send({ topic: 'kept', messages: [{ value: 'top secret' }] })
  const listed = (await cluster.clients.requests({ client: 'kept' })).requests.find(
    ({ api }) => api === 'Produce',
  )
  expect(listed).toMatchObject({ topic: 'kept', records: [{ partition: 0, offset: 0 }] })
  const content = (await cluster.clients.requests({ client: 'kept', id: listed?.id })).requests[0]?.content
  expect(content?.request?.fields).toContainEqual({ depth: 0, name: 'acks', value: '-1' })
  expect(Buffer.from(content?.request?.hex ?? '', 'hex').includes('secret')).toBe(false)
  const application = await cluster.clients.describe('kept')
  expect(application.permissions).toEqual([
    { resourceType: 'TOPIC', resourceName: 'kept', operation: 'WRITE' },
  ])
  expect(formatPermissions(toObserved(application), 'Role')).toMatch(/name: kept-write[^]*Write[^]*User:kept/)
})

it('reports an accepted config that Apache Kafka would refuse', async () => {
  const client = openClient('validating')
  onTestFinished(() => client.close())
  const topic = { name: 'validated', partitionCount: 1, replicationFactor: 1 }
  const configs = new Map([
    ['confluent.value.schema.validation', 'true'],
    ['retention.ms', '1000'],
  ])
  await client.admin.createTopics([{ ...topic, configs }])
  const change = (name: string, value: string) =>
    client.admin.alterConfigs({ type: 'topic', name: topic.name }, [{ name, value, operation: 'set' }])
  await change('confluent.key.schema.validation', 'true')
  await expect(change('confluent.key.subject.name.strategy', 'unknown')).rejects.toThrow('Invalid value')
  const { findings } = await cluster.clients.describe('validating')
  expect(findings.map(({ label, subject }) => `${label}: ${subject}`).sort()).toEqual([
    'Apache Kafka would refuse this: confluent.key.schema.validation',
    'Apache Kafka would refuse this: confluent.value.schema.validation',
  ])
})

it('derives the topics that a monitor of lag describes', async () => {
  const { kafka } = await openApplication('monitor')
  await own.admin.createTopics([{ name: 'described', partitionCount: 1, replicationFactor: 1 }])
  const admin = kafka.admin()
  onTestFinished(() => admin.disconnect())
  await admin.setOffsets({
    groupId: 'watched',
    topic: 'monitor',
    partitions: [{ partition: 0, offset: '0' }],
  })
  const client = openClient('lag')
  onTestFinished(() => client.close())
  for (const broker of [1, 2])
    await client.send(offsetFetch, { groups: [{ groupId: 'watched', topics: null }] }, { broker })
  await client.send(describeTopicPartitions, { topics: [{ name: 'described' }] }, { broker: 1 })
  const { permissions } = await cluster.clients.describe('lag')
  expect(permissions.map((each) => Object.values(each).join(' '))).toEqual([
    'TOPIC described DESCRIBE',
    'TOPIC monitor DESCRIBE',
    'GROUP watched DESCRIBE',
  ])
})

it('does not count aborted records as read by a read_committed consumer', async () => {
  const { kafka, producer } = await openApplication('careful', {
    transactionalId: 'careful',
    idempotent: true,
    maxInFlightRequests: 1,
  })
  for (const end of ['abort', 'commit'] as const) {
    const transaction = await producer.transaction()
    await transaction.send({ topic: 'careful', messages: MESSAGES })
    await transaction[end]()
  }
  const consumer = kafka.consumer({ groupId: 'careful', maxWaitTimeInMs: 50 })
  onTestFinished(() => consumer.disconnect())
  await consumer.subscribe({ topic: 'careful', fromBeginning: true })
  await new Promise((resolve) => consumer.run({ eachMessage: async (message) => resolve(message) }))
  expect((await cluster.clients.describe('careful')).reads).toMatchObject([{ recordCount: 3 }])
})

it('clears idle members of a KIP-848 group when the topic grows', async () => {
  const { kafka } = await openApplication('growing')
  const members = ['a', 'b'].map((memberId) => ({ memberId, memberEpoch: 0, client: openClient('crowd') }))
  const admin = kafka.admin()
  onTestFinished(async () => {
    await Promise.all([admin.disconnect(), ...members.map(({ client }) => client.close())])
  })
  await admin.describeGroups(['crowd'])
  const beat = async () => {
    for (const member of members)
      for (const broker of [1, 2]) {
        const { client, ...ids } = member
        const join = ids.memberEpoch === 0 && {
          subscribedTopicNames: ['growing'],
          rebalanceTimeoutMs: 60_000,
          topicPartitions: [],
        }
        const response = await client.send(
          consumerGroupHeartbeat,
          { groupId: 'crowd', ...ids, ...join },
          { broker },
        )
        if (response.errorCode === 0) member.memberEpoch = response.memberEpoch
      }
    return (await cluster.clients.describe('crowd')).findings.map(({ kind }) => kind)
  }
  await expect.poll(beat, WAIT).toEqual(['idle-members'])
  await admin.createPartitions({ topicPartitions: [{ topic: 'growing', count: 2 }] })
  await expect.poll(beat, WAIT).toEqual([])
})

it('shows the bytes of a request that does not decode, but not those of a login', async () => {
  const name = '<i>\u001b'
  for (const apiKey of [heartbeat.key, saslAuthenticate.key]) {
    const socket = net.connect(cluster.supervisor.brokers[0]?.port ?? 0, '127.0.0.1')
    socket.write(
      Buffer.from([0, 0, 0, 16, 0, apiKey, 0, 0, 0, 0, 0, 1, 0, 4, ...Buffer.from(name), 0x7a, 0x7b]),
    )
    await once(socket.resume(), 'close')
  }
  const bytesByApi: Record<string, string | null> = {}
  for (const { id, api } of (await cluster.clients.requests({ client: name })).requests)
    bytesByApi[api] =
      (await cluster.clients.requests({ client: name, id })).requests[0]?.content?.request?.hex ?? null
  expect(bytesByApi).toEqual({ Heartbeat: '7a7b', SaslAuthenticate: null })
})

it('fails `loupe clients --check` after `loupe faults` has caused a duplicate', async () => {
  const fixture = createCommandFixture()
  onTestFinished(() => fixture.remove())
  const loupe = (line: string) =>
    fixture.run([...line.split(' '), '-b', cluster.bootstrap, '--control-port', String(control.port)])
  await cluster.clients.forget()
  const { send, producer } = await openApplication('checked')
  expect(await loupe('clients --check')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('have at most logged in and asked for metadata. The check fails'),
  })
  await producer.send({ topic: 'checked', messages: [{ value: 'first' }] })
  expect(await loupe('clients --check')).toMatchObject({ status: 0 })
  await cluster.clients.forget()
  expect(
    await loupe('faults add --client checked --api Produce --times 1 --lose-answer --yes'),
  ).toMatchObject({ status: 0, stderr: expect.stringContaining('has not sent Produce yet') })
  await send()
  expect(await loupe('clients --check')).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('wrote 3 records to checked twice'),
  })
})

describe('Does it survive?', () => {
  it('counts the duplicates and the repeats that the application has seen', async () => {
    const { kafka, producer } = await openApplication('shop')
    const consumer = kafka.consumer({ groupId: 'shop', heartbeatInterval: 300, maxWaitTimeInMs: 100 })
    const seen: { offset: string; value: string }[] = []
    await consumer.subscribe({ topic: 'shop', fromBeginning: true })
    await consumer.run({
      eachMessage: async ({ message: { offset, value } }) => void seen.push({ offset, value: String(value) }),
    })
    const stop = new AbortController()
    const writing = (async () => {
      for (let index = 0; !stop.signal.aborted; index += 1) {
        await producer.send({ topic: 'shop', messages: [{ value: `order ${index}` }] })
        await new Promise((resolve) => setTimeout(resolve, 100))
      }
    })()
    const run = await cluster.clients.survive('shop', {
      faults: ['lost-answer', 'leader-change', 'failed-commit', 'rebalance', 'redelivery'],
    })
    stop.abort()
    await writing
    await expect
      .poll(() => seen.length - new Set(seen.map(({ offset }) => offset)).size, WAIT)
      .toBeGreaterThan(0)
    await consumer.disconnect()
    expect(run).toMatchObject({
      verdict: 'not-safe',
      rows: [{ duplicateCount: 1 }, {}, {}, {}, { verdict: 'cannot-tell' }],
    })
    expect(run.rows.filter(({ recoveryMs }) => recoveryMs === null)).toEqual([])
    const offsetCount = new Set(seen.map(({ offset }) => offset)).size
    expect(offsetCount - new Set(seen.map(({ value }) => value)).size).toBeGreaterThanOrEqual(1)
    expect(run.rows.at(-1)?.readAgainCount).toBeGreaterThan(0)
  })

  it('makes a consumer ask the failing registry, and keeps the latest schema', async () => {
    const { kafka, producer } = await openApplication('typed')
    const registry = new SchemaRegistry({ host: cluster.schemaRegistry ?? '', retry: { retries: 0 } })
    const schema = '{"type":"record","name":"A","namespace":"a","fields":[{"name":"n","type":"int"}]}'
    const { id } = await registry.register({ type: SchemaType.AVRO, schema }, { subject: 'typed-value' })
    const consumer = kafka.consumer({ groupId: 'typed', maxWaitTimeInMs: 100 })
    onTestFinished(() => consumer.disconnect())
    const unreadable: Buffer[] = []
    await consumer.subscribe({ topic: 'typed', fromBeginning: true })
    await consumer.run({
      eachMessage: async ({ message: { value } }) => {
        if (value) await registry.decode(value).catch(() => unreadable.push(value))
      },
    })
    const send = async () =>
      producer.send({ topic: 'typed', messages: [{ value: await registry.encode(id, { n: 7 }) }] })
    await send()
    await expect
      .poll(async () => (await cluster.clients.describe('typed')).reads[0]?.recordCount, WAIT)
      .toBeGreaterThan(0)
    const asRemote = await listGroupClients(
      { admin: own.admin, metadata: (options) => own.metadata(options), findHidden: async () => [] },
      AbortSignal.timeout(WAIT_TIMEOUT_MS),
    )
    expect(asRemote.clients.find(({ name }) => name === 'typed')).toMatchObject({
      groups: ['typed'],
      reads: [{ topic: 'typed' }],
      writes: [],
    })
    const running = cluster.clients.survive('typed', { faults: ['registry-outage'] })
    await expect.poll(() => send().then(() => unreadable.length), WAIT).toBe(1)
    cluster.clients.stopRun()
    expect(await running).toMatchObject({ verdict: 'incomplete', rows: [{ verdict: 'not-run' }] })
    expect(await registry.decode(unreadable[0] ?? Buffer.of())).toEqual({ n: 7 })
    expect(await registry.getLatestSchemaId('typed-value')).toBe(id)
  })

  it('says that the application has exited', async () => {
    const { producer, send } = await openApplication('gone')
    await send()
    await producer.disconnect()
    await expect.poll(async () => (await cluster.clients.describe('gone')).connectionCount, WAIT).toBe(0)
    expect((await call('POST', '/clients/gone/survive', { timeoutMs: 200 })).body).toMatchObject({
      summary: 'Incomplete: the application is no longer connected.',
    })
  })
})
