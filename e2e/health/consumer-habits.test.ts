/** Checks that the consumers of the verdict's simulation commit what the real clients commit. */
import { setTimeout as sleep } from 'node:timers/promises'
import kafkajs from 'kafkajs'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { Dice } from '#broker/testing/simulation/world/dice'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { ClientName } from '../../electron/testing/consumers/simulated-consumer.ts'
import { SimulatedGroup } from '../../electron/testing/consumers/simulated-group.ts'
import { SimulatedLog } from '../../electron/testing/consumers/simulated-log.ts'
import { REQUIRES_JAVA, REQUIRES_PYTHON } from '../clients/external-clients.ts'
import { startTroubledConsumer } from '../clients/troubled-consumers.ts'

/** Each log is one transaction, so a marker follows these values. */
const SITUATIONS = [
  { name: 'hang', values: ['good', 'good', 'bad'], startsAt: 'earliest', atBadRecord: 'hangs' },
  { name: 'crash', values: ['good', 'good', 'bad'], startsAt: 'earliest', atBadRecord: 'crashes' },
  { name: 'marker', values: ['good', 'good'], startsAt: 'earliest', atBadRecord: 'blocks' },
  { name: 'latest', values: ['good', 'good'], startsAt: 'latest', atBadRecord: 'blocks' },
] as const
type Situation = (typeof SITUATIONS)[number]

/** Three commit intervals, after which a consumer that has not committed will not. */
const QUIET_MS = 3_000
const POLL = { timeout: scaleTimeout(60_000), interval: 200 }

const resources = new AsyncDisposableStack()
let bootstrap = ''
let admin: KafkaClient['admin']

beforeAll(async () => {
  bootstrap = resources.adopt(await startTestCluster({ brokers: 1 }), (each) => each.stop()).bootstrap
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'test', runtime: systemRuntime })
  admin = resources.adopt(client, (each) => each.close()).admin
  await admin.createTopics(SITUATIONS.map(({ name }) => ({ name, partitionCount: 1, replicationFactor: 1 })))
  const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING })
  const producer = kafka.producer({ transactionalId: 'writer' })
  await producer.connect()
  const transaction = await producer.transaction()
  for (const { name, values } of SITUATIONS)
    await transaction.send({ topic: name, messages: values.map((value) => ({ value })) })
  await transaction.commit()
  await producer.disconnect()
}, scaleTimeout(60_000))
afterAll(() => resources.disposeAsync())

for (const [client, requirement] of [
  ['java', REQUIRES_JAVA],
  ['librdkafka', REQUIRES_PYTHON],
  ['kafkajs', {}],
] as const)
  it(`simulates the commits of ${client}`, { ...requirement, timeout: scaleTimeout(120_000) }, async () => {
    const real = await Promise.all(SITUATIONS.map((situation) => readRealCommit(client, situation)))
    expect(real).toEqual(SITUATIONS.map((situation) => simulateCommit(client, situation)))
  })

async function readRealCommit(client: ClientName, situation: Situation) {
  const { name: topic, values } = situation
  const groupId = `${client}-${topic}`
  const consumer = await startTroubledConsumer(client, { ...situation, bootstrap, groupId, topic })
  onTestFinished(async () => {
    await consumer.stop()
  })
  const readMember = async () => (await admin.describeGroups([groupId]))[0]?.members[0]
  const readCommit = async () => (await admin.listGroupOffsets([groupId]))[0]?.partitions[0]?.offset ?? null
  if (values.some((value) => value === 'bad'))
    await expect.poll(() => consumer.hasMetBadRecord, POLL).toBe(true)
  else
    await expect.poll(readMember, POLL).toMatchObject({ subscribedTopics: [topic], assignment: [{ topic }] })
  if (simulateCommit(client, situation) !== null) await expect.poll(readCommit, POLL).not.toBeNull()
  await sleep(QUIET_MS)
  return readCommit()
}

function simulateCommit(client: ClientName, { name, values, startsAt, atBadRecord }: Situation) {
  const log = new SimulatedLog(name, 0)
  log.beginTransaction(0, values.length)
  log.endTransaction(0, true)
  log.badOffset = values.findIndex((value) => value === 'bad')
  const habits = {
    client,
    startsAt,
    atBadRecord,
    commitSeconds: 5,
    recordsPerSecond: 100,
    readsCommitted: true,
  }
  const group = new SimulatedGroup(
    'g',
    { ...habits, confirms: 'record', protocol: 'classic', restartSeconds: 60, leavesAtCrash: true },
    new Dice(1),
  )
  group.logs.push(log)
  group.start(1, [name])
  for (let second = 1; second < 30; second += 1) group.tick(second)
  return group.commits.get(log) ?? null
}
