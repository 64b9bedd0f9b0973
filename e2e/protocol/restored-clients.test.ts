/** Stock clients that stay connected while a snapshot is restored. They commit only after new records were written. */
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { Kafka, logLevel } from 'kafkajs'
import { expect, it, onTestFinished } from 'vitest'
import { openLocalCluster } from '#broker/launch'
import { findFreePorts } from '#broker/system/ports/free-ports'
import { TEST_CLUSTER_CONFIGS } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { JAVA_FLAGS, PYTHON, REQUIRES_JAVA, REQUIRES_PYTHON } from '../clients/external-clients.ts'

const TOPIC = 'orders'
const NEW_VALUES = Array.from({ length: 30 }, (_, index) => `new-${index + 1}`)
const CONFIGS = {
  ...Object.fromEntries(Object.entries(TEST_CLUSTER_CONFIGS).map(([name, value]) => [name, String(value)])),
  'group.initial.rebalance.delay.ms': '0',
  'group.consumer.min.heartbeat.interval.ms': '200',
  'group.consumer.heartbeat.interval.ms': '200',
}

async function startRestorableCluster() {
  const [dataDir, snapshot] = [createTemporaryFolder(), createTemporaryFolder()]
  const [port = 0] = await findFreePorts('127.0.0.1', 1)
  const open = () =>
    openLocalCluster({
      brokers: 1,
      port,
      isPortStrict: true,
      dataDir,
      ephemeral: false,
      profile: 'kafka',
      configs: CONFIGS,
    })
  let cluster = open()
  onTestFinished(() => cluster.dispose())
  await cluster.start()
  const kafka = new Kafka({
    brokers: [cluster.bootstrapServers],
    logLevel: logLevel.NOTHING,
    retry: { retries: 20, maxRetryTime: 300 },
  })
  const admin = kafka.admin()
  onTestFinished(() => admin.disconnect())
  await admin.createTopics({
    topics: [TOPIC, `${TOPIC}-output`].map((topic) => ({ topic, numPartitions: 1 })),
  })
  return {
    kafka,
    admin,
    bootstrap: cluster.bootstrapServers,
    readCommitted: async (kind: string) =>
      (await admin.fetchOffsets({ groupId: `${TOPIC}-${kind}`, topics: [TOPIC] }))[0]?.partitions[0]?.offset,
    async save() {
      await cluster.stop()
      for (const name of cluster.directory.listState())
        fs.cpSync(path.join(dataDir, name), path.join(snapshot, name), { recursive: true })
      await cluster.start()
    },
    async restore() {
      await cluster.stop()
      await cluster.directory.replaceState('id', (folder) =>
        fs.promises.cp(snapshot, folder, { recursive: true }),
      )
      await cluster.dispose()
      cluster = open()
      await cluster.start()
    },
  }
}

async function checkProgram(program: string, args: readonly string[], kinds: readonly string[]) {
  const cluster = await startRestorableCluster()
  const child = spawn(program, [...args, cluster.bootstrap, TOPIC, ...kinds], {
    stdio: ['pipe', 'pipe', 'ignore'],
  })
  onTestFinished(() => void child.kill('SIGKILL'))
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  const ask = async (command: string) => {
    child.stdin.write(`${command}\n`)
    return JSON.parse((await lines.next()).value ?? expect.unreachable('the program has ended'))
  }
  const forAll = <Value>(value: Value) => Object.fromEntries(kinds.map((kind) => [kind, value]))
  const readOffsets = async () =>
    Object.fromEntries(
      await Promise.all(kinds.map(async (kind) => [kind, await cluster.readCommitted(kind)])),
    )
  expect(await ask('write seed 5')).toEqual([])
  await ask('read seed-5')
  expect(await ask('commit')).toEqual({})
  await cluster.save()
  expect(await ask('write experiment 20')).toEqual([])
  await ask('read experiment-20')
  await cluster.restore()
  expect(await ask('write new 30')).toEqual([])
  // A member that has already lost its partitions has nothing to commit, and need not report an error.
  expect(await ask('commit')).toMatchObject({ assign: expect.any(String), explicit: expect.any(String) })
  expect(await readOffsets()).toEqual(forAll('5'))
  expect(await ask('read new-30')).toEqual(forAll(expect.arrayContaining(NEW_VALUES)))
  expect(await ask('commit')).toEqual({})
  expect(await readOffsets()).toEqual(forAll('35'))
}

it('librdkafka skips no new record', REQUIRES_PYTHON, async () => {
  const kinds = ['classic', 'cooperative', 'static', 'kip848', 'assign', 'explicit', 'transactional']
  await checkProgram(PYTHON, [path.join(import.meta.dirname, '../clients/python/lasting_clients.py')], kinds)
})

it('the Java client skips no new record', REQUIRES_JAVA, async () => {
  const args = [...JAVA_FLAGS, path.join(import.meta.dirname, '../clients/java/LastingClients.java')]
  await checkProgram('java', args, ['classic', 'static', 'kip848', 'assign', 'explicit'])
})

it('aiokafka survives the restore, and processes each new record once', REQUIRES_PYTHON, async () => {
  const cluster = await startRestorableCluster()
  const args = [
    path.join(import.meta.dirname, '../clients/python/asyncio_member.py'),
    cluster.bootstrap,
    TOPIC,
  ]
  const child = spawn(PYTHON, args, { stdio: ['ignore', 'pipe', 'ignore'] })
  onTestFinished(() => void child.kill('SIGKILL'))
  const values: string[] = []
  createInterface({ input: child.stdout }).on('line', (value) => values.push(value))
  const producer = cluster.kafka.producer()
  onTestFinished(() => producer.disconnect())
  await producer.connect()
  const write = async (batch: string[], endOffset: number) => {
    await producer.send({ topic: TOPIC, messages: batch.map((value) => ({ value })) })
    await expect.poll(() => cluster.readCommitted('classic')).toBe(String(endOffset))
  }
  await write(Array(5).fill('seed'), 5)
  await cluster.save()
  await write(Array(20).fill('experiment'), 25)
  await cluster.restore()
  await write(NEW_VALUES, 35)
  await expect.poll(() => values.slice(25)).toEqual(NEW_VALUES)
})

it('KafkaJS skips no new record', async () => {
  const cluster = await startRestorableCluster()
  const producer = cluster.kafka.producer({ idempotent: true })
  const consumer = cluster.kafka.consumer({
    groupId: `${TOPIC}-classic`,
    heartbeatInterval: 200,
    maxWaitTimeInMs: 100,
  })
  onTestFinished(() => Promise.all([producer.disconnect(), consumer.disconnect()]).then(() => {}))
  await producer.connect()
  const write = (values: string[]) =>
    producer.send({ topic: TOPIC, messages: values.map((value) => ({ value })) })
  const values: string[] = []
  const newRecordsWritten = Promise.withResolvers<void>()
  await consumer.subscribe({ topic: TOPIC, fromBeginning: true })
  await consumer.run({
    eachMessage: async ({ message }) => {
      values.push(String(message.value))
      if (values.at(-1) === 'last experiment') await newRecordsWritten.promise
    },
  })
  await write(Array(5).fill('seed'))
  await expect.poll(() => cluster.readCommitted('classic')).toBe('5')
  await cluster.save()
  await write([...Array(19).fill('experiment'), 'last experiment'])
  await expect.poll(() => values).toContain('last experiment')
  await cluster.restore()
  await write(NEW_VALUES).finally(newRecordsWritten.resolve)
  await expect.poll(() => cluster.readCommitted('classic')).toBe('35')
  expect(values).toEqual(expect.arrayContaining(NEW_VALUES))
})
