/**
 * Produces records with an idempotent producer while nodes are killed. Every acknowledged record must be in the log once
 * and in order, and all replicas must have the same bytes.
 */
import { setTimeout as delay } from 'node:timers/promises'
import type { KafkaClient } from '#broker'
import {
  type ChaosPlan,
  chaosClient,
  compareReplicas,
  createReplicatedTopic,
  killAtRandom,
  type ReplicaComparison,
  startChaosCluster,
} from './chaos-cluster.ts'

const TOPIC = 'chaos'
const PARTITIONS = 6
/** Maximum number of unacknowledged records. */
const MAX_IN_FLIGHT = 4_000
/** Limits the send rate, so that all values of a three-minute run fit in memory. */
const RECORDS_PER_MS = 25
const DELIVERY_TIMEOUT_MS = 120_000
/** After this number of empty polls, the consumer has read the complete log. */
const MAX_EMPTY_POLLS = 6

export interface ProduceOutcome {
  readonly kills: number
  readonly acknowledgedCount: number
  /** The number of failed sends for each error. */
  readonly failureCounts: Readonly<Record<string, number>>
  /** Acknowledged records that are missing in the log. */
  readonly lostCount: number
  /** Records that are in the log more than once. */
  readonly duplicateCount: number
  /** Records that are out of order within their partition. */
  readonly outOfOrder: number
  /** Longest time without an acknowledgement. */
  readonly longestGapMs: number
  readonly replicas: ReplicaComparison
}

export async function runProduceWorkload(plan: ChaosPlan): Promise<ProduceOutcome> {
  const cluster = await startChaosCluster(plan)
  try {
    const client = chaosClient(cluster, 'chaos-produce')
    await createReplicatedTopic(client, TOPIC, PARTITIONS)
    const results = new ProduceResults()
    const stop = new AbortController()
    const production = produce(client, results, stop.signal)
    const kills = await killAtRandom(cluster, plan, () => results.summary)
    stop.abort()
    await production
    const check = await readBack(client, results)
    const replicas = await compareReplicas(cluster, client, TOPIC)
    await client.close()
    const { acknowledged, failed, longestGapMs } = results
    return {
      kills,
      acknowledgedCount: acknowledged,
      failureCounts: Object.fromEntries(failed),
      longestGapMs,
      ...check,
      replicas,
    }
  } finally {
    await cluster.stop()
  }
}

/** Acknowledged values per partition, in the order in which they were sent. */
class ProduceResults {
  readonly acknowledgedOf: number[][] = Array.from({ length: PARTITIONS }, () => [])
  readonly failed = new Map<string, number>()
  acknowledged = 0
  longestGapMs = 0
  #lastMs = performance.now()

  recordAcknowledged(partition: number, value: number): void {
    this.acknowledgedOf[partition]?.push(value)
    this.acknowledged += 1
    const nowMs = performance.now()
    this.longestGapMs = Math.max(this.longestGapMs, nowMs - this.#lastMs)
    this.#lastMs = nowMs
  }

  recordFailed(error: unknown): void {
    const name = error instanceof Error ? error.message : String(error)
    this.failed.set(name, (this.failed.get(name) ?? 0) + 1)
  }

  get summary(): string {
    const failedCount = [...this.failed.values()].reduce((sum, count) => sum + count, 0)
    return `${this.acknowledged} acknowledged, ${failedCount} failed`
  }
}

async function produce(client: KafkaClient, results: ProduceResults, signal: AbortSignal): Promise<void> {
  const producer = client.producer({ deliveryTimeoutMs: DELIVERY_TIMEOUT_MS })
  let inFlightCount = 0
  for (let value = 0; !signal.aborted; value += 1) {
    const partition = value % PARTITIONS
    inFlightCount += 1
    producer
      .send({ topic: TOPIC, partition, key: null, value: Buffer.from(String(value)) })
      .then(
        () => results.recordAcknowledged(partition, value),
        (error: unknown) => results.recordFailed(error),
      )
      .finally(() => {
        inFlightCount -= 1
      })
    while (inFlightCount >= MAX_IN_FLIGHT) await delay(1)
    if (value % RECORDS_PER_MS === 0) await delay(1)
  }
  await producer.close()
}

async function readBack(
  client: KafkaClient,
  results: ProduceResults,
): Promise<Pick<ProduceOutcome, 'lostCount' | 'duplicateCount' | 'outOfOrder'>> {
  const consumer = client.consumer({ maxPollRecords: 10_000 })
  const partitions = Array.from({ length: PARTITIONS }, (_, partition) => partition)
  consumer.assign(partitions.map((partition) => ({ topic: TOPIC, partition, offset: 'earliest' as const })))
  const seenValues = partitions.map(() => new Set<number>())
  const last = partitions.map(() => -1)
  let duplicateCount = 0
  let outOfOrder = 0
  for (let emptyPolls = 0; emptyPolls < MAX_EMPTY_POLLS; ) {
    const records = await consumer.poll({ maxWaitMs: 500 })
    emptyPolls = records.length === 0 ? emptyPolls + 1 : 0
    for (const { partition, value } of records) {
      const number = Number(String(value))
      const seenNumbers = seenValues[partition]
      if (seenNumbers?.has(number)) duplicateCount += 1
      seenNumbers?.add(number)
      if (number < (last[partition] ?? -1)) outOfOrder += 1
      last[partition] = number
    }
  }
  await consumer.close()
  const lostCount = results.acknowledgedOf
    .map((values, partition) => values.filter((value) => !seenValues[partition]?.has(value)).length)
    .reduce((sum, count) => sum + count, 0)
  return { lostCount, duplicateCount, outOfOrder }
}
