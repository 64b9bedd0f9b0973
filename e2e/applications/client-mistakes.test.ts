/** Mistakes that show only over several requests, each beside an application that does it right. */
import { once } from 'node:events'
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type ConsumerRunConfig, Kafka, logLevel, Partitioners, type ProducerConfig } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { formatAcceptedFindings } from '#logic/health/accepted-findings'
import { readCheck } from '../../electron/cli/lab/check-findings.ts'
import { formatPermissions } from '../../electron/engines/config-files/format-permissions.ts'

const WAIT = { timeout: WAIT_TIMEOUT_MS }
let cluster: RunningCluster

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, profile: 'fast' })
})
afterAll(() => cluster.stop())

const connect = (clientId: string) =>
  new Kafka({
    clientId,
    brokers: [cluster.bootstrap],
    logLevel: logLevel.NOTHING,
    connectionTimeout: WAIT_TIMEOUT_MS,
    retry: { retries: 20 },
  })
const numbered = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ key: `k${index % 5}`, value: `v${index}` }))

async function openProducer(name: string, config: ProducerConfig = {}) {
  const producer = connect(name).producer({ createPartitioner: Partitioners.DefaultPartitioner, ...config })
  await producer.connect()
  onTestFinished(() => producer.disconnect())
  return producer
}

/** The name is also the client id, the group and the topic. */
async function prepare(name: string, { recordCount = 0, numPartitions = 1 } = {}) {
  const admin = connect('setup').admin()
  onTestFinished(() => admin.disconnect())
  await admin.createTopics({ topics: [{ topic: name, numPartitions }] })
  if (recordCount > 0)
    await (await openProducer('setup')).send({ topic: name, messages: numbered(recordCount) })
  return admin
}

async function consume(name: string, run: ConsumerRunConfig, fromBeginning = true) {
  const consumer = connect(name).consumer({
    groupId: name,
    maxWaitTimeInMs: 50,
    retry: { initialRetryTime: 10, maxRetryTime: 20, retries: 1_000 },
  })
  onTestFinished(() => consumer.disconnect())
  await consumer.subscribe({ topic: name, fromBeginning })
  await consumer.run(run)
  return consumer
}

const listProblems = async (name: string) =>
  (await cluster.clients.describe(name)).findings.flatMap(({ kind, severity }) =>
    severity === 'hint' ? [] : kind,
  )

describe.each([
  { prefix: 'wrong', isWrong: true },
  { prefix: 'right', isWrong: false },
])('an application that does it $prefix', ({ prefix, isWrong }) => {
  const expectProblem = (name: string, kind: string) =>
    expect.poll(() => listProblems(name), WAIT).toEqual(isWrong ? [kind] : [])

  it('commits the next offset', async () => {
    const name = `${prefix}-commit`
    await prepare(name)
    const feeder = await openProducer('setup')
    let commitCount = 0
    const consumer = await consume(name, {
      autoCommit: false,
      eachMessage: async ({ message }) => {
        await consumer.commitOffsets([
          { topic: name, partition: 0, offset: String(Number(message.offset) + Number(!isWrong)) },
        ])
        commitCount += 1
      },
    })
    for (const count of [1, 2, 3]) {
      await feeder.send({ topic: name, messages: numbered(1) })
      await expect.poll(() => commitCount, WAIT).toBe(count)
      await cluster.clients.list()
    }
    await consumer.disconnect()
    await expectProblem(name, 'commit-off-by-one')
  })

  it('commits once for each batch, also if slow traffic makes it one record', async () => {
    const name = `${prefix}-single`
    const recordCount = 25
    await prepare(name, { recordCount: isWrong ? recordCount : 0 })
    const feeder = await openProducer('setup')
    let commitCount = 0
    const consumer = await consume(name, {
      autoCommit: false,
      eachMessage: async ({ message }) => {
        await consumer.commitOffsets([
          { topic: name, partition: 0, offset: String(Number(message.offset) + 1) },
        ])
        commitCount += 1
      },
    })
    for (let count = 1; !isWrong && count <= recordCount; count += 1) {
      await feeder.send({ topic: name, messages: numbered(1) })
      await expect.poll(() => commitCount, { ...WAIT, interval: 5 }).toBe(count)
    }
    await expect.poll(() => commitCount, WAIT).toBe(recordCount)
    await consumer.disconnect()
    const { findings } = await cluster.clients.describe(name)
    expect(findings.some(({ kind }) => kind === 'commit-per-record')).toBe(isWrong)
  })

  it('gets past a record that fails', async () => {
    const name = `${prefix}-poison`
    await prepare(name, { recordCount: 5 })
    let callCount = 0
    await consume(name, {
      eachMessage: async ({ message }) => {
        callCount += 1
        if (message.offset === '2' && (isWrong || callCount < 20))
          await Promise.reject(new Error('cannot parse'))
      },
    })
    await expect.poll(() => callCount, WAIT).toBeGreaterThanOrEqual(22)
    await expectProblem(name, 'stuck-record')
  })

  it('resets an offset that retention has removed', async () => {
    const name = `${prefix}-reset`
    const admin = await prepare(name, { recordCount: 30 })
    await admin.setOffsets({ groupId: name, topic: name, partitions: [{ partition: 0, offset: '5' }] })
    await admin.deleteTopicRecords({ topic: name, partitions: [{ partition: 0, offset: '20' }] })
    await consume(name, { eachMessage: async () => {} }, !isWrong)
    await expect.poll(async () => (await cluster.clients.describe(name)).reads.length, WAIT).toBe(1)
    // Also with the right reset, the records before offset 20 were deleted unread.
    await expect.poll(() => listProblems(name), WAIT).toEqual([isWrong ? 'reset-skipped' : 'skipped-records'])
    if (isWrong)
      expect((await cluster.clients.describe(name)).findings[0]).toMatchObject({
        count: 10,
        records: [{ offset: 20 }],
      })
  })

  it('commits only what it has fetched', async () => {
    const name = `${prefix}-jump`
    await prepare(name, { recordCount: 20 })
    let isDone = false
    const consumer = await consume(name, {
      autoCommit: false,
      eachMessage: async ({ message: { offset } }) => {
        if (offset !== '19') return
        await consumer.commitOffsets([{ topic: name, partition: 0, offset: isWrong ? `${offset}1` : '20' }])
        isDone = true
      },
    })
    await expect.poll(() => isDone, WAIT).toBe(true)
    await expectProblem(name, 'skipped-records')
  })

  it.each([0, 2])(
    'repeats a record only as a heartbeat, with %i before a lost answer',
    async (earlierCount) => {
      const name = `${prefix}-${earlierCount === 0 ? 'first' : 'later'}-beat`
      const admin = await prepare(name)
      const producer = await openProducer(name)
      const neverRetries = await openProducer(name, { retry: { retries: 0 } })
      for (let index = 0; index < 4; index += 1) {
        if (index === earlierCount)
          await cluster.faults.add({
            match: { client: name, api: 'Produce' },
            trigger: { times: 1 },
            effect: 'lose-answer',
          })
        const write = { topic: name, messages: [{ value: isWrong ? `order ${index}` : 'alive' }] }
        if (isWrong || index !== earlierCount) await producer.send(write)
        else await expect(neverRetries.send(write)).rejects.toThrow(/closed|connection/i)
        await sleep(2) // the next record gets another timestamp
      }
      expect(await admin.fetchTopicOffsets(name)).toMatchObject([{ high: isWrong ? '5' : '4' }])
      await expectProblem(name, 'duplicates')
    },
  )

  it('keeps a key in one partition', async () => {
    const name = `${prefix}-keys`
    await prepare(name, { numPartitions: 3 })
    const producer = await openProducer(name)
    for (const [index, message] of numbered(20).entries())
      await producer.send({
        topic: name,
        messages: [isWrong ? { ...message, partition: index % 3 } : message],
      })
    await expectProblem(name, 'spread-keys')
  })

  it.each([
    ['producer-per-request', true],
    ['unclosed-producers', false],
  ])('shares its producer: %s', async (kind, closes) => {
    const name = `${prefix}-${kind}`
    await prepare(name)
    const shared = await openProducer(name)
    for (let index = 0; index < 30; index += 1) {
      const producer = isWrong ? await openProducer(name) : shared
      await producer.send({ topic: name, messages: numbered(2) })
      if (closes && isWrong) await producer.disconnect()
    }
    await expectProblem(name, kind)
  })

  it('sends a refused write again', async () => {
    const name = `${prefix}-refused`
    await prepare(name)
    const producer = await openProducer(name, { retry: { retries: isWrong ? 0 : 10, initialRetryTime: 10 } })
    await cluster.faults.add({
      match: { client: name, api: 'Produce' },
      trigger: { times: 2 },
      effect: { error: 'NOT_ENOUGH_REPLICAS' },
    })
    const errors: string[] = []
    for (const message of numbered(5))
      await producer.send({ topic: name, messages: [message] }).catch(({ cause }) => errors.push(cause?.type))
    expect(errors).toEqual(Array(isWrong ? 2 : 0).fill('NOT_ENOUGH_REPLICAS'))
    await producer.disconnect()
    await expect.poll(async () => (await cluster.clients.describe(name)).connectionCount, WAIT).toBe(0)
    await expectProblem(name, 'refused-not-resent')
  })

  it('hands its transactional id over', async () => {
    const name = `${prefix}-fence`
    await prepare(name)
    const begin = async () => (await openProducer(name, { transactionalId: name })).transaction()
    let transaction = await begin()
    for (let count = isWrong ? 3 : 1; count > 0; count -= 1) {
      const next = await begin()
      await expect(transaction.send({ topic: name, messages: numbered(1) })).rejects.toMatchObject({
        type: 'INVALID_PRODUCER_EPOCH',
      })
      transaction = next
    }
    await expectProblem(name, 'shared-transactional-id')
  })

  it('times out in a transaction only by a crash', async () => {
    const name = `${prefix}-timeout`
    await prepare(name)
    const producer = await openProducer(name, { transactionalId: name, transactionTimeout: 2_000 })
    await (await producer.transaction()).send({ topic: name, messages: numbered(1) })
    if (!isWrong) await producer.disconnect()
    const readSeverities = async () =>
      (await cluster.clients.describe(name)).findings.flatMap(({ evidence, severity }) =>
        evidence.includes('aborted') ? severity : [],
      )
    await expect.poll(readSeverities, WAIT).toEqual([isWrong ? 'serious' : 'hint'])
  })
})

it('fails the check for the chosen findings that nobody has accepted', async () => {
  const folder = createTemporaryFolder()
  const file = path.join(folder, 'accepted.json')
  const finding = { kind: 'acks-1', client: 'metrics', subject: 'samples', severity: 'warning' } as const
  const fails = async (failOn: string[], accept: string[] = [], subject = 'samples') =>
    (await readCheck({ 'fail-on': failOn, accept })).judge({
      findings: [{ ...finding, subject }],
      use: { hasSeenClient: true, hasSeenWork: true },
      isComplete: true,
    }).hasFailed
  const text = formatAcceptedFindings([
    { kind: 'acks-1', client: 'metrics', subject: 'samples', reason: 'Only samples' },
  ])
  fs.writeFileSync(file, `\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le')
  expect([await fails([]), await fails(['acks-0']), await fails(['Hint']), await fails(['acks-1'])]).toEqual([
    false,
    false,
    true,
    true,
  ])
  expect([await fails(['warning'], [file]), await fails(['warning'], [file], 'payments')]).toEqual([
    false,
    true,
  ])
  fs.writeFileSync(file, text.replace('Only samples', ' '))
  await expect(fails([], [file])).rejects.toThrow('Explain why')
})

it('derives ACLs for each login on its own, with prefixes for generated names', async () => {
  await prepare('derived', { recordCount: 1 })
  const use = (resourceType: string, resourceName: string) => ({
    resourceType,
    resourceName,
    operation: 'WRITE',
  })
  const permissionsByPrincipal = {
    'User:hr': [use('TOPIC', 'salaries')],
    'User:shop': [
      use('GROUP', 'tally'),
      use('TOPIC', 'tally-counts-changelog'),
      use('TRANSACTIONAL_ID', 'tally-0f8fad5b-d9cb-469f-a165-70867728950e-1'),
    ],
  }
  const application = {
    ...(await cluster.clients.describe('setup')),
    permissionsByPrincipal,
    permissions: Object.values(permissionsByPrincipal).flat(),
  }
  const [hr, shop] = formatPermissions({ ...application, caveats: [] }, 'KafkaUser').split('---')
  expect([hr, shop].map((text) => [text?.includes('salaries'), text?.includes('tally')])).toEqual([
    [true, false],
    [false, true],
  ])
  expect(shop?.match(/name: tally-\S*/g)?.map((text) => text.replace(',', ''))).toEqual([
    'name: tally-',
    'name: tally-',
  ])
})

it.each([
  { version: 0, isRemoved: true },
  { version: 99, isRemoved: false },
])('says whether Kafka has removed DescribeConfigs v$version', async ({ version, isRemoved }) => {
  const name = `version-${isRemoved ? 'old' : 'new'}`
  const { hostname, port } = new URL(`kafka://${cluster.bootstrap}`)
  const header = [0, 32, 0, version, 0, 0, 0, 1, 0, name.length, ...Buffer.from(name), 0]
  const socket = net.connect(Number(port), hostname).resume()
  socket.write(Buffer.of(0, 0, 0, header.length, ...header))
  await once(socket, 'close')
  const [finding] = (await cluster.clients.describe(name)).findings
  expect(finding?.evidence.includes('Kafka 4.0 has removed')).toBe(isRemoved)
  expect(finding?.fixes).toHaveLength(Number(isRemoved))
})
