/**
 * Copies records in transactions while nodes are killed. The workers of a group read numbers, double them, write the
 * results and commit the offsets in one transaction per batch. Some workers also crash. A `read_committed` consumer must
 * then read every result exactly once.
 */
import { setTimeout as delay } from 'node:timers/promises'
import type { Consumer, ConsumerRecord, KafkaClient, TransactionalProducer } from '#broker'
import { type Random, SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/start-cluster'
import {
  type ChaosPlan,
  chaosClient,
  compareReplicas,
  createReplicatedTopic,
  killAtRandom,
  type ReplicaComparison,
  startChaosCluster,
} from './chaos-cluster.ts'

const SOURCE = 'numbers'
const TARGET = 'doubled'
const GROUP = 'copy'
const PARTITIONS = 6
const WORKERS = 3
const RECORDS_PER_TRANSACTION = 500
/** The numbers are written slowly, so that the workers are busy until the last kill. */
const NUMBERS_PER_STEP = 300
const STEP_MS = 20
/** Maximum time between two crashes of workers. A crash blocks the group until the session of the member expires. */
const MAX_CRASH_GAP_MS = 15_000
/** The session timeout of the workers. The cluster does not allow a shorter one. */
const SESSION_TIMEOUT_MS = 2_000
const DELIVERY_TIMEOUT_MS = 120_000
/** ListOffsets timestamp for the log end offset. */
const LATEST_TIMESTAMP = -1
/** Maximum time for the job to catch up after the last kill. */
const CATCH_UP_MS = 120_000
const MAX_EMPTY_POLLS = 6

export interface CopyOutcome {
  readonly kills: number
  /** Workers that crashed within a transaction. */
  readonly crashes: number
  readonly transactions: { readonly committed: number; readonly aborted: number }
  /** How many numbers were written to the source topic. */
  readonly numbers: number
  readonly sum: number
  /** Sum of the copied values. It must be twice `sum`. */
  readonly copiedSum: number
  readonly missingCount: number
  readonly duplicateCount: number
  readonly replicas: ReplicaComparison
}

interface CopyJob {
  readonly cluster: RunningCluster
  readonly stop: AbortSignal
  readonly random: Random
  /** Time of the next worker crash. */
  nextCrashMs: number
  readonly counts: { committed: number; aborted: number; crashes: number }
  /** Number of errors by message. */
  readonly errorCounts: Map<string, number>
}

export async function runCopyWorkload(plan: ChaosPlan): Promise<CopyOutcome> {
  const cluster = await startChaosCluster(plan)
  const stop = new AbortController()
  try {
    const client = chaosClient(cluster, 'chaos-copy')
    await createReplicatedTopic(client, SOURCE, PARTITIONS)
    await createReplicatedTopic(client, TARGET, PARTITIONS)
    const counts = { committed: 0, aborted: 0, crashes: 0 }
    const random = new SeededRandom(plan.seed + 1)
    const job: CopyJob = {
      random,
      nextCrashMs: performance.now() + random.below(MAX_CRASH_GAP_MS),
      cluster,
      stop: stop.signal,
      counts,
      errorCounts: new Map(),
    }
    const workers = Promise.all(Array.from({ length: WORKERS }, (_, worker) => runWorker(job, worker)))
    const sourceEnd = new AbortController()
    const writing = writeNumbers(client, sourceEnd.signal)
    const kills = await killAtRandom(cluster, plan, () => {
      const errorCounts = [...job.errorCounts].map(([reason, count]) => `${count} × ${reason}`).join('; ')
      return `${counts.committed} committed, ${counts.aborted} aborted, ${counts.crashes} crashed; ${errorCounts}`
    })
    sourceEnd.abort()
    job.nextCrashMs = Number.POSITIVE_INFINITY
    const numbers = await writing
    await waitUntilCaughtUp(client)
    stop.abort()
    await workers
    const check = await readCopies(client, numbers)
    const replicas = await compareReplicas(cluster, client, TARGET)
    await client.close()
    const { crashes, ...transactions } = counts
    return { kills, crashes, transactions, numbers, sum: sumOfNumbersBelow(numbers), ...check, replicas }
  } finally {
    stop.abort()
    await cluster.stop()
  }
}

/** Writes 0, 1, 2… until `signal` aborts. Resolves with the count after all records are acknowledged. */
async function writeNumbers(client: KafkaClient, signal: AbortSignal): Promise<number> {
  const producer = client.producer({ deliveryTimeoutMs: DELIVERY_TIMEOUT_MS })
  let next = 0
  while (!signal.aborted) {
    const end = next + NUMBERS_PER_STEP
    const sends: Promise<unknown>[] = []
    for (; next < end; next += 1) {
      const value = Buffer.from(String(next))
      sends.push(producer.send({ topic: SOURCE, partition: next % PARTITIONS, key: null, value }))
    }
    await Promise.all(sends)
    await delay(STEP_MS)
  }
  await producer.close()
  return next
}

/** Runs a worker. After an error or a crash, a new worker with the same transactional id continues. */
async function runWorker(job: CopyJob, worker: number): Promise<void> {
  while (!job.stop.aborted) {
    const client = chaosClient(job.cluster, `copy-${worker}`)
    const consumer = client.consumer({
      groupId: GROUP,
      autoOffsetReset: 'earliest',
      isolation: 'readCommitted',
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      heartbeatIntervalMs: 500,
      maxPollRecords: RECORDS_PER_TRANSACTION,
    })
    const producer = client.transactionalProducer({
      transactionalId: `copy-${worker}`,
      transactionTimeoutMs: 30_000,
      deliveryTimeoutMs: DELIVERY_TIMEOUT_MS,
    })
    try {
      // InitProducerId aborts the previous worker's open transaction. Until then, the consumer cannot fetch the
      // committed offsets.
      await producer.init({ timeoutMs: DELIVERY_TIMEOUT_MS })
      await consumer.subscribe([SOURCE])
      while (!job.stop.aborted) {
        const records = await consumer.poll({ maxWaitMs: 200 })
        if (records.length > 0 && (await copyBatch(job, consumer, producer, records)) === 'crashed') break
      }
      if (job.stop.aborted) await consumer.close()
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
  const next = new Map<number, number>()
  const first = new Map<number, number>()
  for (const { partition, offset } of records) {
    if (!first.has(partition)) first.set(partition, offset)
    next.set(partition, offset + 1)
  }
  await producer.begin()
  try {
    const sends = records.map(({ partition, value }) => {
      const doubledValue = Buffer.from(String(Number(String(value)) * 2))
      return producer.send({ topic: TARGET, partition, key: null, value: doubledValue })
    })
    if (performance.now() >= job.nextCrashMs) {
      job.nextCrashMs = performance.now() + job.random.below(MAX_CRASH_GAP_MS)
      sends.forEach((send) => void send.catch(() => undefined))
      await delay(50) // the broker can write some of the records in this time
      job.counts.crashes += 1
      return 'crashed'
    }
    await Promise.all(sends)
    const offsets = [...next].map(([partition, offset]) => ({ topic: SOURCE, partition, offset }))
    await producer.sendOffsets(offsets, { groupId: GROUP, member })
    await producer.commit({ timeoutMs: DELIVERY_TIMEOUT_MS })
    job.counts.committed += 1
  } catch (error) {
    job.counts.aborted += 1
    const reason = error instanceof Error ? error.message : String(error)
    job.errorCounts.set(reason, (job.errorCounts.get(reason) ?? 0) + 1)
    await producer.abort({ timeoutMs: DELIVERY_TIMEOUT_MS })
    for (const [partition, offset] of first) consumer.seek(SOURCE, partition, offset)
  }
  return 'done'
}

/** Waits until the committed offsets of the group are at the end of all partitions. */
async function waitUntilCaughtUp(client: KafkaClient): Promise<void> {
  const untilMs = performance.now() + CATCH_UP_MS
  const partitionEnds = Array.from({ length: PARTITIONS }, (_, partition) => ({
    topic: SOURCE,
    partition,
    timestampMs: LATEST_TIMESTAMP,
  }))
  for (;;) {
    const ends = await client.admin.listOffsets(partitionEnds)
    const [group] = await client.admin.listGroupOffsets([GROUP])
    const positions = new Map(group?.partitions.map(({ partition, offset }) => [partition, offset]))
    if (ends.every(({ partition, offset }) => positions.get(partition) === offset)) return
    if (performance.now() > untilMs) throw new TypeError('the copy job did not catch up in time')
    await delay(500)
  }
}

async function readCopies(
  client: KafkaClient,
  numbers: number,
): Promise<Pick<CopyOutcome, 'copiedSum' | 'missingCount' | 'duplicateCount'>> {
  const consumer = client.consumer({ isolation: 'readCommitted', maxPollRecords: 10_000 })
  consumer.assign(
    Array.from({ length: PARTITIONS }, (_, partition) => ({ topic: TARGET, partition, offset: 'earliest' })),
  )
  const copiedNumbers = new Set<number>()
  let copiedSum = 0
  let duplicateCount = 0
  for (let emptyPolls = 0; emptyPolls < MAX_EMPTY_POLLS; ) {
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
  const missingCount = Array.from({ length: numbers }, (_, number) => number).filter(
    (number) => !copiedNumbers.has(number * 2),
  ).length
  return { copiedSum, missingCount, duplicateCount }
}

/** The sum of all numbers below `count`. */
function sumOfNumbersBelow(count: number): number {
  return (count * (count - 1)) / 2
}
