/**
 * Produces records with an idempotent producer while nodes are killed. Every acknowledged record must be in the log
 * exactly once and in order, and all replicas must have the same bytes.
 */
import { setTimeout as delay } from 'node:timers/promises'
import type { KafkaClient } from '#broker/client'
import {
  type ChaosPlan,
  compareReplicas,
  createChaosClient,
  createReplicatedTopic,
  killRandomNodes,
  type ReplicaComparison,
  startChaosCluster,
} from './chaos-cluster.ts'

const TOPIC = 'chaos'
const PARTITION_COUNT = 6
/** Maximum number of unacknowledged records. */
const MAX_IN_FLIGHT_RECORDS = 4_000
/** Limits the send rate, so that all values of a three-minute run fit in memory. */
const RECORDS_PER_MS = 25
const DELIVERY_TIMEOUT_MS = 120_000
/** After this number of consecutive empty polls, the consumer assumes that it has read the complete log. */
const MAX_EMPTY_POLLS = 6

export interface ProduceOutcome {
  readonly kills: number
  readonly acknowledgedCount: number
  /** The number of failed sends for each error. */
  readonly failureCounts: Readonly<Record<string, number>>
  /** The number of acknowledged records that are missing from the log. */
  readonly lostCount: number
  /** The number of duplicate records in the log. */
  readonly duplicateCount: number
  /** The number of records that are out of order within their partition. */
  readonly outOfOrderCount: number
  /** Longest time without an acknowledgement. */
  readonly longestGapMs: number
  readonly replicas: ReplicaComparison
}

export async function runProduceWorkload(plan: ChaosPlan): Promise<ProduceOutcome> {
  const cluster = await startChaosCluster(plan)
  try {
    const client = createChaosClient(cluster, 'chaos-produce')
    await createReplicatedTopic(client, TOPIC, PARTITION_COUNT)
    const results = new ProduceResults()
    const stopController = new AbortController()
    const whenProduced = produce(client, results, stopController.signal)
    const kills = await killRandomNodes(cluster, plan, () => results.summary)
    stopController.abort()
    await whenProduced
    const verification = await verifyLog(client, results)
    const replicas = await compareReplicas(cluster, client, TOPIC)
    await client.close()
    const { acknowledgedCount, failureCountsByMessage, longestGapMs } = results
    return {
      kills,
      acknowledgedCount,
      failureCounts: Object.fromEntries(failureCountsByMessage),
      longestGapMs,
      ...verification,
      replicas,
    }
  } finally {
    await cluster.stop()
  }
}

/** Collects the results of all sends: the acknowledged values of each partition in send order, and the failures. */
class ProduceResults {
  readonly acknowledgedValuesByPartition: number[][] = Array.from({ length: PARTITION_COUNT }, () => [])
  readonly failureCountsByMessage = new Map<string, number>()
  acknowledgedCount = 0
  longestGapMs = 0
  #lastAcknowledgedAtMs = performance.now()

  addAcknowledgement(partition: number, value: number): void {
    this.acknowledgedValuesByPartition[partition]?.push(value)
    this.acknowledgedCount += 1
    const nowMs = performance.now()
    this.longestGapMs = Math.max(this.longestGapMs, nowMs - this.#lastAcknowledgedAtMs)
    this.#lastAcknowledgedAtMs = nowMs
  }

  addFailure(error: unknown): void {
    const message = error instanceof Error ? error.message : String(error)
    this.failureCountsByMessage.set(message, (this.failureCountsByMessage.get(message) ?? 0) + 1)
  }

  get summary(): string {
    const failedCount = [...this.failureCountsByMessage.values()].reduce((sum, count) => sum + count, 0)
    return `${this.acknowledgedCount} acknowledged, ${failedCount} failed`
  }
}

async function produce(client: KafkaClient, results: ProduceResults, signal: AbortSignal): Promise<void> {
  const producer = client.producer({ deliveryTimeoutMs: DELIVERY_TIMEOUT_MS })
  let inFlightCount = 0
  for (let value = 0; !signal.aborted; value += 1) {
    const partition = value % PARTITION_COUNT
    inFlightCount += 1
    producer
      .send({ topic: TOPIC, partition, key: null, value: Buffer.from(String(value)) })
      .then(
        () => results.addAcknowledgement(partition, value),
        (error: unknown) => results.addFailure(error),
      )
      .finally(() => {
        inFlightCount -= 1
      })
    while (inFlightCount >= MAX_IN_FLIGHT_RECORDS) await delay(1)
    if (value % RECORDS_PER_MS === 0) await delay(1)
  }
  await producer.close()
}

async function verifyLog(
  client: KafkaClient,
  results: ProduceResults,
): Promise<Pick<ProduceOutcome, 'lostCount' | 'duplicateCount' | 'outOfOrderCount'>> {
  const consumer = client.consumer({ maxPollRecords: 10_000 })
  const partitions = Array.from({ length: PARTITION_COUNT }, (_, partition) => partition)
  consumer.assign(partitions.map((partition) => ({ topic: TOPIC, partition, offset: 'earliest' as const })))
  const seenValuesByPartition = partitions.map(() => new Set<number>())
  const lastValueByPartition = partitions.map(() => -1)
  let duplicateCount = 0
  let outOfOrderCount = 0
  for (let emptyPolls = 0; emptyPolls < MAX_EMPTY_POLLS;) {
    const records = await consumer.poll({ maxWaitMs: 500 })
    emptyPolls = records.length === 0 ? emptyPolls + 1 : 0
    for (const { partition, value } of records) {
      const number = Number(String(value))
      const seenNumbers = seenValuesByPartition[partition]
      if (seenNumbers?.has(number)) duplicateCount += 1
      seenNumbers?.add(number)
      if (number < (lastValueByPartition[partition] ?? -1)) outOfOrderCount += 1
      lastValueByPartition[partition] = number
    }
  }
  await consumer.close()
  const lostCount = results.acknowledgedValuesByPartition
    .map(
      (values, partition) => values.filter((value) => !seenValuesByPartition[partition]?.has(value)).length,
    )
    .reduce((sum, count) => sum + count, 0)
  return { lostCount, duplicateCount, outOfOrderCount }
}
