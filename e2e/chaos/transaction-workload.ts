/**
 * Runs random transactions while nodes are killed. The producers commit, abort, time out and crash. A `read_committed`
 * consumer must read only the committed records, exactly once and in order. A second consumer, which starts after the
 * last kill, must read the same records. The seed determines the actions of the producers, but not their timing
 * relative to the kills.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { type Random, SeededRandom } from '#broker/base/random'
import type { KafkaClient, TransactionalProducer } from '#broker/client'
import type { RunningCluster } from '#broker/launch/start-cluster'
import { KafkaError } from '#broker/protocol'
import {
  type ChaosPlan,
  compareReplicas,
  createChaosClient,
  createReplicatedTopic,
  killRandomNodes,
  type ReplicaComparison,
  startChaosCluster,
} from './chaos-cluster.ts'

const TOPIC = 'ledger'
const PARTITION_COUNT = 6
const PRODUCER_COUNT = 6
const MAX_RECORDS_PER_TRANSACTION = 40
const MAX_PAUSE_MS = 40
/** The timeout is short, so that some transactions time out. */
const TRANSACTION_TIMEOUT_MS = 1_500
const TRANSACTION_API_TIMEOUT_MS = 60_000
/** Small batches keep several requests in flight on a connection. */
const SMALL_BATCH_BYTES = 100
const DEFAULT_BATCH_BYTES = 16_384
/**
 * The value of the sentinel record that is written to each partition after the workload. The consumers stop when they
 * read it.
 */
const SENTINEL_VALUE = 'end'
const READ_TIMEOUT_MS = 60_000
const MAX_DIFFERENCES_SHOWN = 10

/** A commit fails with one of these errors if the transaction has timed out and the coordinator has aborted it. */
const ABORTED_COMMIT_ERRORS: ReadonlySet<string> = new Set([
  'PRODUCER_FENCED',
  'INVALID_PRODUCER_EPOCH',
  'INVALID_TXN_STATE',
])

/**
 * The outcome of a transaction, as its producer saw it. If the outcome is `unknown`, a `read_committed` consumer must
 * read either all records of the transaction or none.
 */
type Outcome = 'committed' | 'aborted' | 'unknown'

interface SentTransaction {
  readonly producer: number
  outcome: Outcome
  /** Values by partition, in the order in which they were sent. */
  readonly values: readonly string[][]
}

export interface TransactionWorkloadOutcome {
  readonly seed: number
  readonly kills: number
  readonly transactions: Readonly<Record<Outcome, number>>
  readonly recordCount: number
  /** Differences between the committed records and the records that were read, one line each. */
  readonly differences: readonly string[]
  readonly replicas: ReplicaComparison
}

interface WorkloadRun {
  readonly cluster: RunningCluster
  readonly stopSignal: AbortSignal
  readonly transactions: SentTransaction[]
}

export async function runTransactionWorkload(plan: ChaosPlan): Promise<TransactionWorkloadOutcome> {
  const cluster = await startChaosCluster(plan)
  const stopController = new AbortController()
  const client = createChaosClient(cluster, 'chaos-transactions')
  try {
    await createReplicatedTopic(client, TOPIC, PARTITION_COUNT)
    const run: WorkloadRun = { cluster, stopSignal: stopController.signal, transactions: [] }
    const pendingValuesDuringKills = readCommittedValues(client)
    const whenProduced = Promise.all(
      Array.from({ length: PRODUCER_COUNT }, (_, producerIndex) =>
        produce(run, producerIndex, new SeededRandom(plan.seed * PRODUCER_COUNT + producerIndex)),
      ),
    )
    const kills = await killRandomNodes(cluster, plan, () => JSON.stringify(countOutcomes(run.transactions)))
    stopController.abort()
    await whenProduced
    await writeSentinelRecords(client)
    const valuesDuringKills = await pendingValuesDuringKills
    const valuesAfterKills = await readCommittedValues(client)
    const differences = [
      ...findDifferences(run.transactions, valuesAfterKills),
      ...valuesDuringKills.flatMap((values, partition) =>
        values.join() === valuesAfterKills[partition]?.join()
          ? []
          : [`partition ${partition}: the consumers during and after the workload read different records`],
      ),
    ]
    return {
      seed: plan.seed,
      kills,
      transactions: countOutcomes(run.transactions),
      recordCount: valuesAfterKills.flat().length,
      differences: differences.slice(0, MAX_DIFFERENCES_SHOWN),
      replicas: await compareReplicas(cluster, client, TOPIC),
    }
  } finally {
    stopController.abort()
    await client.close()
    await cluster.stop()
  }
}

/**
 * Runs transactions with one transactional id. After a fatal error or a simulated crash, starts a new producer with the
 * same transactional id.
 */
async function produce(run: WorkloadRun, producerIndex: number, random: Random): Promise<void> {
  for (let isLastProducer = false; !isLastProducer;) {
    const client = createChaosClient(run.cluster, `ledger-${producerIndex}`)
    const transactionalProducer = client.transactionalProducer({
      transactionalId: `ledger-${producerIndex}`,
      transactionTimeoutMs: TRANSACTION_TIMEOUT_MS,
      batchBytes: producerIndex % 2 === 0 ? SMALL_BATCH_BYTES : DEFAULT_BATCH_BYTES,
    })
    try {
      await transactionalProducer.init({ timeoutMs: TRANSACTION_API_TIMEOUT_MS })
      // After the workload is stopped, one last producer starts only to end the transaction that its predecessor left
      // open.
      isLastProducer = run.stopSignal.aborted
      while (
        !run.stopSignal.aborted &&
        (await runTransaction(run, transactionalProducer, { producer: producerIndex, random }))
      ) {
        await delay(random.below(MAX_PAUSE_MS))
      }
    } catch {
      // The producer was fenced or had a fatal error. `runTransaction` has already stored the outcome of the
      // transaction, so start a new producer.
      await delay(MAX_PAUSE_MS)
    }
    await client.close()
  }
}

/**
 * Runs one transaction. Returns false if the caller must simulate a producer crash, which leaves the transaction open.
 * Rejects after a fatal error.
 */
async function runTransaction(
  run: WorkloadRun,
  transactionalProducer: TransactionalProducer,
  { producer, random }: { readonly producer: number; readonly random: Random },
): Promise<boolean> {
  const transaction: SentTransaction = {
    producer,
    outcome: 'aborted',
    values: Array.from({ length: PARTITION_COUNT }, () => []),
  }
  const transactionNumber = run.transactions.push(transaction)
  await transactionalProducer.begin()
  const partitions = Array.from({ length: PARTITION_COUNT }, (_, partition) => partition).filter(
    () => random.below(2) === 0,
  )
  const recordCount = 1 + random.below(MAX_RECORDS_PER_TRANSACTION)
  const pendingSends: Promise<unknown>[] = []
  for (let index = 0; index < recordCount; index += 1) {
    const partition = partitions[random.below(partitions.length)] ?? 0
    const value = `${producer}/${transactionNumber}/${index}`
    transaction.values[partition]?.push(value)
    const pendingSend = transactionalProducer.send({
      topic: TOPIC,
      partition,
      key: null,
      value: Buffer.from(value),
    })
    pendingSend.catch(() => undefined) // if this send fails, the commit fails with the same error
    pendingSends.push(pendingSend)
    if (random.below(8) === 0) await delay(1) // After a pause, later sends add partitions to an open transaction.
  }
  const action = random.below(20)
  if (action === 0) return false
  if (action === 1) await delay(TRANSACTION_TIMEOUT_MS * 1.5)
  if (action >= 2 && action < 6) {
    await transactionalProducer.abort({ timeoutMs: TRANSACTION_API_TIMEOUT_MS })
    return true
  }
  try {
    await Promise.all(pendingSends)
    transaction.outcome = 'unknown'
    await transactionalProducer.commit({ timeoutMs: TRANSACTION_API_TIMEOUT_MS })
    transaction.outcome = 'committed'
  } catch (error) {
    if (error instanceof KafkaError && ABORTED_COMMIT_ERRORS.has(error.errorName))
      transaction.outcome = 'aborted'
    await transactionalProducer.abort({ timeoutMs: TRANSACTION_API_TIMEOUT_MS })
    transaction.outcome = 'aborted'
  }
  return true
}

async function writeSentinelRecords(client: KafkaClient): Promise<void> {
  const producer = client.producer()
  const value = Buffer.from(SENTINEL_VALUE)
  await Promise.all(
    Array.from({ length: PARTITION_COUNT }, (_, partition) =>
      producer.send({ topic: TOPIC, partition, key: null, value }),
    ),
  )
  await producer.close()
}

/** Reads the committed records of every partition up to the sentinel record. */
async function readCommittedValues(client: KafkaClient): Promise<string[][]> {
  const consumer = client.consumer({ isolation: 'readCommitted', maxPollRecords: 10_000 })
  const valuesByPartition = Array.from({ length: PARTITION_COUNT }, (): string[] => [])
  consumer.assign(
    valuesByPartition.map((_, partition) => ({ topic: TOPIC, partition, offset: 'earliest' as const })),
  )
  let lastRecordAtMs = performance.now()
  while (valuesByPartition.some((values) => values.at(-1) !== SENTINEL_VALUE)) {
    const records = await consumer.poll({ maxWaitMs: 500 })
    for (const { partition, value } of records) valuesByPartition[partition]?.push(String(value))
    if (records.length > 0) lastRecordAtMs = performance.now()
    if (performance.now() - lastRecordAtMs > READ_TIMEOUT_MS) break // `findDifferences` reports the missing sentinel.
  }
  await consumer.close()
  return valuesByPartition
}

/** Compares the committed records with the records that were read, per partition and producer. */
function findDifferences(
  transactions: readonly SentTransaction[],
  valuesByPartition: readonly string[][],
): string[] {
  const readValues = new Set(valuesByPartition.flat())
  const isVisible = ({ outcome, values }: SentTransaction) =>
    outcome === 'committed' || (outcome === 'unknown' && values.flat().some((value) => readValues.has(value)))
  return valuesByPartition.flatMap((values, partition) => {
    const differences =
      values.at(-1) === SENTINEL_VALUE ? [] : [`partition ${partition}: the sentinel record was not read`]
    for (let producerIndex = 0; producerIndex < PRODUCER_COUNT; producerIndex += 1) {
      const expectedValues = transactions
        .filter((transaction) => transaction.producer === producerIndex && isVisible(transaction))
        .flatMap((transaction) => transaction.values[partition] ?? [])
      const actualValues = values.filter((value) => value.startsWith(`${producerIndex}/`))
      const index = Array.from({ length: Math.max(expectedValues.length, actualValues.length) }).findIndex(
        (_, index) => expectedValues[index] !== actualValues[index],
      )
      if (index < 0) continue
      differences.push(
        `partition ${partition}: ${actualValues[index] ?? 'nothing'} where ${expectedValues[index] ?? 'nothing'} was committed`,
      )
    }
    return differences
  })
}

function countOutcomes(transactions: readonly SentTransaction[]): Record<Outcome, number> {
  const counts = { committed: 0, aborted: 0, unknown: 0 }
  for (const { outcome } of transactions) counts[outcome] += 1
  return counts
}
