/**
 * Copies records in transactions while nodes are killed. Each worker is a member of one consumer group. It reads a
 * batch of numbers and doubles them. It then writes the results and commits its offsets in one transaction. Some
 * workers also crash. A `read_committed` consumer must then read every result exactly once.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { type Random, SeededRandom } from '#broker/base/random'
import type { Consumer, ConsumerRecord, KafkaClient, TransactionalProducer } from '#broker/client'
import type { RunningCluster } from '#broker/launch/start-cluster'
import { LATEST_TIMESTAMP } from '#broker/protocol/special-timestamps'
import {
  type ChaosPlan,
  compareReplicas,
  createChaosClient,
  createReplicatedTopic,
  killRandomNodes,
  type ReplicaComparison,
  startChaosCluster,
} from './chaos-cluster.ts'

const SOURCE_TOPIC = 'numbers'
const TARGET_TOPIC = 'doubled'
const GROUP_ID = 'copy'
const PARTITION_COUNT = 6
const WORKER_COUNT = 3
const RECORDS_PER_TRANSACTION = 500
/**
 * Number of records that are produced to the source topic every `STEP_MS`. The limit spreads the input over the whole
 * run, so that the workers are busy until the last kill.
 */
const NUMBERS_PER_STEP = 300
const STEP_MS = 20
/**
 * Maximum time between two simulated worker crashes. A crash blocks the group until the session of the member expires.
 */
const MAX_CRASH_INTERVAL_MS = 15_000
/**
 * The session timeout of the workers. It is short, so that the coordinator quickly removes a crashed worker from the
 * group.
 */
const SESSION_TIMEOUT_MS = 2_000
const DELIVERY_TIMEOUT_MS = 120_000
/** Maximum time for the workers to catch up after the last kill. */
const CATCH_UP_TIMEOUT_MS = 120_000
const MAX_EMPTY_POLLS = 6

export interface CopyOutcome {
  readonly kills: number
  /** The number of simulated worker crashes. Each crash happens during a transaction. */
  readonly crashes: number
  readonly transactions: { readonly committed: number; readonly aborted: number }
  /** How many numbers were written to the source topic. */
  readonly numberCount: number
  readonly sum: number
  /** Sum of the copied values. It must be twice `sum`, which is the sum of the source numbers. */
  readonly copiedSum: number
  readonly missingCount: number
  readonly duplicateCount: number
  readonly replicas: ReplicaComparison
}

interface CopyJob {
  readonly cluster: RunningCluster
  readonly stopSignal: AbortSignal
  readonly random: Random
  /** Time of the next worker crash. */
  nextCrashAtMs: number
  readonly counts: { committed: number; aborted: number; crashes: number }
  /** How often each error message occurred. */
  readonly errorCounts: Map<string, number>
}

export async function runCopyWorkload(plan: ChaosPlan): Promise<CopyOutcome> {
  const cluster = await startChaosCluster(plan)
  const stopController = new AbortController()
  try {
    const client = createChaosClient(cluster, 'chaos-copy')
    await createReplicatedTopic(client, SOURCE_TOPIC, PARTITION_COUNT)
    await createReplicatedTopic(client, TARGET_TOPIC, PARTITION_COUNT)
    const counts = { committed: 0, aborted: 0, crashes: 0 }
    const random = new SeededRandom(plan.seed + 1)
    const job: CopyJob = {
      random,
      nextCrashAtMs: performance.now() + random.below(MAX_CRASH_INTERVAL_MS),
      cluster,
      stopSignal: stopController.signal,
      counts,
      errorCounts: new Map(),
    }
    const whenWorkersStopped = Promise.all(
      Array.from({ length: WORKER_COUNT }, (_, workerIndex) => runWorker(job, workerIndex)),
    )
    const sourceStopController = new AbortController()
    const pendingNumberCount = writeNumbers(client, sourceStopController.signal)
    const kills = await killRandomNodes(cluster, plan, () => {
      const errorCounts = [...job.errorCounts].map(([reason, count]) => `${count} × ${reason}`).join('; ')
      return `${counts.committed} committed, ${counts.aborted} aborted, ${counts.crashes} crashed; ${errorCounts}`
    })
    sourceStopController.abort()
    job.nextCrashAtMs = Number.POSITIVE_INFINITY
    const numberCount = await pendingNumberCount
    await waitUntilCaughtUp(client)
    stopController.abort()
    await whenWorkersStopped
    const verification = await verifyCopies(client, numberCount)
    const replicas = await compareReplicas(cluster, client, TARGET_TOPIC)
    await client.close()
    const { crashes, ...transactions } = counts
    return {
      kills,
      crashes,
      transactions,
      numberCount,
      sum: sumOfNumbersBelow(numberCount),
      ...verification,
      replicas,
    }
  } finally {
    stopController.abort()
    await cluster.stop()
  }
}

/** Produces 0, 1, 2… until `signal` aborts. When all records are acknowledged, resolves with their count. */
async function writeNumbers(client: KafkaClient, signal: AbortSignal): Promise<number> {
  const producer = client.producer({ deliveryTimeoutMs: DELIVERY_TIMEOUT_MS })
  let nextNumber = 0
  while (!signal.aborted) {
    const end = nextNumber + NUMBERS_PER_STEP
    const sends: Promise<unknown>[] = []
    for (; nextNumber < end; nextNumber += 1) {
      const value = Buffer.from(String(nextNumber))
      sends.push(
        producer.send({ topic: SOURCE_TOPIC, partition: nextNumber % PARTITION_COUNT, key: null, value }),
      )
    }
    await Promise.all(sends)
    await delay(STEP_MS)
  }
  await producer.close()
  return nextNumber
}

/**
 * Runs a worker. After an error or a simulated crash, the worker restarts with new clients and the same transactional
 * id.
 */
async function runWorker(job: CopyJob, workerIndex: number): Promise<void> {
  while (!job.stopSignal.aborted) {
    const client = createChaosClient(job.cluster, `copy-${workerIndex}`)
    const consumer = client.consumer({
      groupId: GROUP_ID,
      autoOffsetReset: 'earliest',
      isolation: 'readCommitted',
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      heartbeatIntervalMs: 500,
      maxPollRecords: RECORDS_PER_TRANSACTION,
    })
    const producer = client.transactionalProducer({
      transactionalId: `copy-${workerIndex}`,
      transactionTimeoutMs: 30_000,
      deliveryTimeoutMs: DELIVERY_TIMEOUT_MS,
    })
    try {
      // InitProducerId aborts the previous worker's open transaction. While that transaction is open, the consumer
      // cannot fetch the committed offsets.
      await producer.init({ timeoutMs: DELIVERY_TIMEOUT_MS })
      await consumer.subscribe([SOURCE_TOPIC])
      while (!job.stopSignal.aborted) {
        const records = await consumer.poll({ maxWaitMs: 200 })
        if (records.length > 0 && (await copyBatch(job, consumer, producer, records)) === 'crashed') break
      }
      if (job.stopSignal.aborted) await consumer.close()
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      job.errorCounts.set(reason, (job.errorCounts.get(reason) ?? 0) + 1)
      await consumer.close().catch(() => undefined)
      await delay(100)
    }
    await client.close()
  }
}

/**
 * Copies one batch in a transaction. After an error, it aborts the transaction and seeks back to the start of
 * the batch. Rejects if the transaction cannot be aborted.
 */
async function copyBatch(
  job: CopyJob,
  consumer: Consumer,
  producer: TransactionalProducer,
  records: readonly ConsumerRecord[],
): Promise<'done' | 'crashed'> {
  const member = consumer.member()
  const nextOffsets = new Map<number, number>()
  const firstOffsets = new Map<number, number>()
  for (const { partition, offset } of records) {
    if (!firstOffsets.has(partition)) firstOffsets.set(partition, offset)
    nextOffsets.set(partition, offset + 1)
  }
  await producer.begin()
  try {
    const sends = records.map(({ partition, value }) => {
      const doubledValue = Buffer.from(String(Number(String(value)) * 2))
      return producer.send({ topic: TARGET_TOPIC, partition, key: null, value: doubledValue })
    })
    if (performance.now() >= job.nextCrashAtMs) {
      job.nextCrashAtMs = performance.now() + job.random.below(MAX_CRASH_INTERVAL_MS)
      sends.forEach((send) => void send.catch(() => undefined))
      await delay(50) // Lets the broker write some of the records before the crash.
      job.counts.crashes += 1
      return 'crashed'
    }
    await Promise.all(sends)
    const offsets = [...nextOffsets].map(([partition, offset]) => ({
      topic: SOURCE_TOPIC,
      partition,
      offset,
    }))
    await producer.sendOffsets(offsets, { groupId: GROUP_ID, member })
    await producer.commit({ timeoutMs: DELIVERY_TIMEOUT_MS })
    job.counts.committed += 1
  } catch (error) {
    job.counts.aborted += 1
    const reason = error instanceof Error ? error.message : String(error)
    job.errorCounts.set(reason, (job.errorCounts.get(reason) ?? 0) + 1)
    await producer.abort({ timeoutMs: DELIVERY_TIMEOUT_MS })
    for (const [partition, offset] of firstOffsets) consumer.seek(SOURCE_TOPIC, partition, offset)
  }
  return 'done'
}

/** Waits until the committed offsets of the group are at the end of all partitions. */
async function waitUntilCaughtUp(client: KafkaClient): Promise<void> {
  const deadlineMs = performance.now() + CATCH_UP_TIMEOUT_MS
  const endOffsetQueries = Array.from({ length: PARTITION_COUNT }, (_, partition) => ({
    topic: SOURCE_TOPIC,
    partition,
    timestampMs: LATEST_TIMESTAMP,
  }))
  for (;;) {
    const endOffsets = await client.admin.listOffsets(endOffsetQueries)
    const [group] = await client.admin.listGroupOffsets([GROUP_ID])
    const committedOffsets = new Map(group?.partitions.map(({ partition, offset }) => [partition, offset]))
    if (endOffsets.every(({ partition, offset }) => committedOffsets.get(partition) === offset)) return
    if (performance.now() > deadlineMs) throw new TypeError('the copy job did not catch up in time')
    await delay(500)
  }
}

async function verifyCopies(
  client: KafkaClient,
  numberCount: number,
): Promise<Pick<CopyOutcome, 'copiedSum' | 'missingCount' | 'duplicateCount'>> {
  const consumer = client.consumer({ isolation: 'readCommitted', maxPollRecords: 10_000 })
  consumer.assign(
    Array.from({ length: PARTITION_COUNT }, (_, partition) => ({
      topic: TARGET_TOPIC,
      partition,
      offset: 'earliest',
    })),
  )
  const copiedNumbers = new Set<number>()
  let copiedSum = 0
  let duplicateCount = 0
  for (let emptyPolls = 0; emptyPolls < MAX_EMPTY_POLLS;) {
    const records = await consumer.poll({ maxWaitMs: 500 })
    emptyPolls = records.length === 0 ? emptyPolls + 1 : 0
    for (const { value } of records) {
      const number = Number(String(value))
      copiedSum += number
      if (copiedNumbers.has(number)) duplicateCount += 1
      copiedNumbers.add(number)
    }
  }
  await consumer.close()
  const missingCount = Array.from({ length: numberCount }, (_, number) => number).filter(
    (number) => !copiedNumbers.has(number * 2),
  ).length
  return { copiedSum, missingCount, duplicateCount }
}

/** The sum of all numbers below `count`. */
function sumOfNumbersBelow(count: number): number {
  return (count * (count - 1)) / 2
}
