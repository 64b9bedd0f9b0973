/**
 * Tests client libraries while brokers and controllers are killed: no acknowledged record is lost, duplicated or
 * reordered.
 */
import { spawn, spawnSync } from 'node:child_process'
import { setTimeout as delay } from 'node:timers/promises'
import { Kafka, logLevel } from 'kafkajs'
import { describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { describeQuorum } from '#broker/protocol/generated/describe-quorum'
import { describeTransactions } from '#broker/protocol/generated/describe-transactions'
import { findCoordinator } from '#broker/protocol/generated/find-coordinator'
import { systemRuntime } from '#broker/system'
import { scaleTimeout } from '#broker/testing/time-limits'
import { KCAT, REQUIRES_KCAT } from '../clients/kcat.ts'
import { uniqueName, useCluster, waitUntil } from '../clients/wire-cluster.ts'

const BROKER_IDS = [1, 2, 3]
const { bootstrap, cluster } = useCluster({
  brokers: BROKER_IDS.length,
  controllers: 3,
  profile: 'fast',
  // kafkajs does not retry EndTxn, so an automatic leader election must not move its transaction coordinator.
  configs: { 'auto.leader.rebalance.enable': false },
})
/** The FindCoordinator key type of transactional ids. */
const TRANSACTION_KEY_TYPE = 1
const RECORD_COUNT = 60_000

const createKafkaJs = () =>
  new Kafka({
    clientId: 'failover-test',
    brokers: bootstrap().split(','),
    logLevel: logLevel.NOTHING,
    retry: { retries: 20, initialRetryTime: 50, maxRetryTime: 1_000 },
  })

async function withClient<Result>(use: (client: KafkaClient) => Promise<Result>): Promise<Result> {
  const client = new KafkaClient({
    bootstrapServers: bootstrap().split(','),
    clientId: 'failover-admin',
    runtime: systemRuntime,
  })
  try {
    return await use(client)
  } finally {
    await client.close()
  }
}

async function createTopic(name: string, partitionCount: number): Promise<void> {
  const [createResult] = await withClient(({ admin }) =>
    admin.createTopics([
      { name, partitionCount, replicationFactor: 3, configs: new Map([['min.insync.replicas', '2']]) },
    ]),
  )
  expect(createResult?.error).toBe(null)
}

const readLeaderId = (topic: string, partition = 0) =>
  withClient(async (client) => {
    const { topics } = await client.metadata({ topics: [topic], fresh: true })
    return topics.get(topic)?.partitions[partition]?.leaderId ?? -1
  })

/**
 * Waits until every running broker names a running coordinator that has loaded the transaction. kafkajs does not retry
 * EndTxn after NOT_COORDINATOR or COORDINATOR_LOAD_IN_PROGRESS, which are valid responses during a failover.
 */
const waitForCoordinator = (transactionalId: string, killedBrokerId: number) =>
  withClient(async (client) => {
    const namesLoadedCoordinator = async (broker: number) => {
      const request = { keyType: TRANSACTION_KEY_TYPE, coordinatorKeys: [transactionalId] }
      const [coordinator] = (await client.send(findCoordinator, request, { broker })).coordinators
      if (coordinator?.errorCode !== 0 || coordinator.nodeId === killedBrokerId) return false
      const { transactionStates } = await client.send(
        describeTransactions,
        { transactionalIds: [transactionalId] },
        { broker: coordinator.nodeId },
      )
      return transactionStates[0]?.errorCode === 0
    }
    for (const brokerId of BROKER_IDS.filter((id) => id !== killedBrokerId))
      await expect.poll(() => namesLoadedCoordinator(brokerId)).toBe(true)
  })

/** Reads all values of a single-partition topic with kcat, in offset order. */
function readAllValues(topic: string): string[] {
  const { stdout } = spawnSync(KCAT, ['-C', '-q', '-e', '-o', 'beginning', '-b', bootstrap(), '-t', topic], {
    encoding: 'utf8',
    maxBuffer: 64 * 1024 * 1024,
  })
  return stdout.split('\n').filter((line) => line !== '')
}

describe('a cluster of three brokers and three controllers', () => {
  it('stores every record from librdkafka once and in order when the leader is killed', {
    ...REQUIRES_KCAT,
    timeout: scaleTimeout(90_000),
  }, async () => {
    const topic = uniqueName('failover')
    await createTopic(topic, 1)
    const producer = spawn(
      KCAT,
      [
        '-P',
        '-b',
        bootstrap(),
        '-t',
        topic,
        '-X',
        'acks=all',
        '-X',
        'enable.idempotence=true',
        '-X',
        'linger.ms=5',
      ],
      { stdio: ['pipe', 'ignore', 'inherit'] },
    )
    const whenExited = new Promise<number | null>((resolve) => producer.once('close', resolve))
    const writeNumbers = async (start: number, end: number) => {
      for (let value = start; value < end; value += 1) {
        if (!producer.stdin.write(`${value}\n`))
          await new Promise((resolve) => producer.stdin.once('drain', resolve))
      }
    }
    await writeNumbers(0, RECORD_COUNT / 3)
    const firstLeaderId = await readLeaderId(topic)
    await cluster().supervisor.act(firstLeaderId, 'kill')
    await writeNumbers(RECORD_COUNT / 3, (RECORD_COUNT * 2) / 3)
    await cluster().supervisor.act(firstLeaderId, 'start')
    const secondLeaderId = await readLeaderId(topic)
    await cluster().supervisor.act(secondLeaderId, 'kill')
    await writeNumbers((RECORD_COUNT * 2) / 3, RECORD_COUNT)
    producer.stdin.end()
    expect(await whenExited).toBe(0)
    await cluster().supervisor.act(secondLeaderId, 'start')
    const values = readAllValues(topic)
    expect(values).toHaveLength(RECORD_COUNT)
    expect(values.every((value, index) => value === String(index))).toBe(true)
  })

  it('delivers only committed records to kafkajs when a leader is killed and the controller restarts', {
    timeout: scaleTimeout(60_000),
  }, async () => {
    const topic = uniqueName('transactions')
    await createTopic(topic, 2)
    const transactionalId = uniqueName('tx')
    const producer = createKafkaJs().producer({ transactionalId, idempotent: true, maxInFlightRequests: 1 })
    await producer.connect()
    const committedValues: string[] = []
    let whenLeaderRestarted: Promise<void> = Promise.resolve()
    for (let round = 0; round < 8; round += 1) {
      const transaction = await producer.transaction()
      const values = [`${round}-a`, `${round}-b`]
      // Send to one partition at a time. If a send to several brokers partly fails, kafkajs also resends the successful
      // batches with new sequence numbers, which creates duplicates.
      for (const [partition, value] of values.entries())
        await transaction.send({ topic, messages: [{ value, partition }] })
      if (round === 2) {
        const leader = await readLeaderId(topic)
        await cluster().supervisor.act(leader, 'kill')
        whenLeaderRestarted = delay(1_000).then(() => cluster().supervisor.act(leader, 'start'))
        await waitForCoordinator(transactionalId, leader)
      }
      if (round === 5) await cluster().supervisor.act(101, 'restart')
      const isCommit = round % 2 === 0
      if (isCommit) await transaction.commit()
      else await transaction.abort()
      if (isCommit) committedValues.push(...values)
    }
    await whenLeaderRestarted
    await producer.disconnect()
    const consumer = createKafkaJs().consumer({ groupId: uniqueName('tx-readers') }) // kafkajs uses `read_committed` by default
    await consumer.connect()
    await consumer.subscribe({ topic, fromBeginning: true })
    const receivedValues: string[] = []
    await consumer.run({
      eachMessage: async ({ message }) => void receivedValues.push(String(message.value)),
    })
    await waitUntil('every committed record', () => receivedValues.length >= committedValues.length)
    await consumer.disconnect()
    expect(receivedValues.toSorted()).toEqual(committedValues.toSorted())
  })

  it('elects a new controller after the active controller was killed', {
    timeout: scaleTimeout(30_000),
  }, async () => {
    const { supervisor } = cluster()
    const quorum = await withClient((client) =>
      client.send(
        describeQuorum,
        { topics: [{ topicName: '__cluster_metadata', partitions: [{ partitionIndex: 0 }] }] },
        { broker: 'any' },
      ),
    )
    const activeControllerId = quorum.topics[0]?.partitions[0]?.leaderId ?? -1
    expect(activeControllerId).toBeGreaterThan(100)
    await supervisor.act(activeControllerId, 'kill')
    await createTopic(uniqueName('after'), 1)
    await supervisor.act(activeControllerId, 'start')
  })
})
