/**
 * Demo data: topics of a small shop, a continuous stream of records, and two consumer groups. It uses the public client
 * only. The retention of the topics limits the disk usage.
 */
import { KafkaClient, type KafkaClientOptions, type Producer, systemRuntime } from '#broker'
import { delay } from '#broker/base/clock'
import { describeError } from '#broker/base/logger'
import { SeededRandom } from '#broker/base/random'
import { MIB } from '#broker/base/units'
import type { HttpEndpoint } from '#broker/http/http-client'
import { runConsumers } from './consumers.ts'
import { CUSTOMER_COUNT, Shop, type ShopRecord } from './shop.ts'
import { openShopEncoder, type ShopEncoder } from './shop-schemas.ts'

/** Number of records per second. */
const RATES = { clicks: 250, purchases: 5, customers: 0.5 } as const

const TICK_MS = 100
const TICKS_PER_SECOND = 1_000 / TICK_MS

/** Every start generates the same data, except that order ids keep increasing. */
const SEED = 20_26

/** A record that is not acknowledged within this time counts as delayed. */
const DELAYED_MS = 600

/** Backoff before a retry after an error. */
const RETRY_DELAY_MS = 2_000

const limitedRetention = (bytes: number) => ({
  'retention.bytes': String(bytes),
  'segment.bytes': String(Math.max(MIB, bytes / 4)),
})

interface TopicSpec {
  readonly name: string
  readonly partitionCount: number
  readonly configs: Readonly<Record<string, string>>
}

/** All topics together use at most about 140 MiB. */
const TOPICS: readonly TopicSpec[] = [
  { name: 'orders', partitionCount: 6, configs: limitedRetention(4 * MIB) },
  { name: 'payments', partitionCount: 3, configs: limitedRetention(4 * MIB) },
  { name: 'shipments', partitionCount: 3, configs: limitedRetention(4 * MIB) },
  { name: 'clicks', partitionCount: 6, configs: limitedRetention(8 * MIB) },
  {
    name: 'customers',
    partitionCount: 3,
    configs: { ...limitedRetention(4 * MIB), 'cleanup.policy': 'compact,delete', 'retention.ms': '-1' },
  },
  { name: 'orders.dead-letters', partitionCount: 1, configs: limitedRetention(4 * MIB) },
]

export interface Demo {
  readonly recordsPerSec: () => number
  /** The current error, or null. */
  readonly error: () => string | null
  /**
   * Counts of records that were delayed or failed since the demo started, and of records that are delayed right now.
   */
  readonly delays: () => {
    readonly delayedCount: number
    readonly waitingCount: number
    readonly lostCount: number
  }
  stop(): Promise<void>
}

/** Replication factor if there are enough brokers. Replicas let the demo survive a broker failure. */
const MAX_REPLICATION_FACTOR = 3

/** Starts the demo. If the cluster is not available, the demo retries until `stop()`. */
export function startDemo(options: {
  readonly bootstrap: string
  /** The runtime of the Kafka client. Default: without authentication. */
  readonly runtime?: KafkaClientOptions['runtime']
  /** Without a schema registry (null), all records are JSON. */
  readonly schemaRegistry: HttpEndpoint | null
  readonly onError: (message: string) => void
}): Demo {
  const stopped = new AbortController()
  const status = {
    sentInWindow: 0,
    recordsPerSec: 0,
    error: null as string | null,
    delayedCount: 0,
    lostCount: 0,
    pendingSinceMs: new Map<ShopRecord, number>(),
  }
  const { clock } = systemRuntime
  const stopMeter = clock.every(1_000, () => {
    status.recordsPerSec = status.sentInWindow
    status.sentInWindow = 0
  })
  const run = async () => {
    while (!stopped.signal.aborted) {
      try {
        await runUntilError(options, status, stopped.signal)
      } catch (error) {
        if (stopped.signal.aborted) return
        status.error = describeError(error)
        options.onError(status.error)
        await delay(clock, RETRY_DELAY_MS, stopped.signal).catch(() => {}) // stopped while waiting
      }
    }
  }
  const running = run()
  return {
    recordsPerSec: () => status.recordsPerSec,
    error: () => status.error,
    delays: () => {
      const { delayedCount, lostCount, pendingSinceMs } = status
      const nowMs = clock.monotonicMs()
      const waitingCount = [...pendingSinceMs.values()].filter(
        (sinceMs) => nowMs - sinceMs > DELAYED_MS,
      ).length
      return { delayedCount, waitingCount, lostCount }
    },
    stop: async () => {
      stopMeter()
      stopped.abort()
      await running
    },
  }
}

interface DemoStatus {
  sentInWindow: number
  error: string | null
  delayedCount: number
  lostCount: number
  /** The send time of each unacknowledged record. */
  readonly pendingSinceMs: Map<ShopRecord, number>
}

async function runUntilError(
  {
    bootstrap,
    schemaRegistry,
    runtime = systemRuntime,
  }: Pick<Parameters<typeof startDemo>[0], 'bootstrap' | 'schemaRegistry' | 'runtime'>,
  status: DemoStatus,
  signal: AbortSignal,
): Promise<void> {
  const client = new KafkaClient({
    bootstrapServers: bootstrap.split(','),
    clientId: 'shop-demo',
    runtime,
  })
  // If the producer or a consumer fails, all of them stop, and the demo starts again.
  const attempt = new AbortController()
  const stop = () => attempt.abort(signal.reason)
  signal.addEventListener('abort', stop, { once: true })
  try {
    await createTopics(client, signal)
    const encode = await openShopEncoder(schemaRegistry, signal)
    status.error = null
    await Promise.all([
      produceShop(client, { status, encode, signal: attempt.signal }),
      runConsumers(client, attempt.signal),
    ]).catch((error: unknown) => {
      attempt.abort(error)
      throw error
    })
  } finally {
    signal.removeEventListener('abort', stop)
    attempt.abort()
    await client.close()
  }
}

/** Creates the missing topics. If all topics exist, the demo can start without the controller. */
async function createTopics(client: KafkaClient, signal: AbortSignal): Promise<void> {
  const { topics, brokers } = await client.metadata({ fresh: true, signal })
  const missing = TOPICS.filter(({ name }) => topics.get(name) === undefined)
  if (missing.length === 0) return
  const results = await client.admin.createTopics(
    missing.map(({ name, partitionCount, configs }) => ({
      name,
      partitionCount,
      replicationFactor: Math.min(MAX_REPLICATION_FACTOR, brokers.length),
      configs: new Map(Object.entries(configs)),
    })),
    { signal },
  )
  for (const { error } of results) {
    if (error !== null && error.errorName !== 'TOPIC_ALREADY_EXISTS') throw error
  }
}

/** If a record is not acknowledged within this time, the demo restarts. This happens if a topic was deleted. */
const DELIVERY_TIMEOUT_MS = 10_000

async function produceShop(
  client: KafkaClient,
  options: { readonly status: DemoStatus; readonly encode: ShopEncoder; readonly signal: AbortSignal },
): Promise<void> {
  const { status, encode, signal } = options
  const { clock } = systemRuntime
  const random = new SeededRandom(SEED)
  const shop = new Shop(random, clock.nowMs())
  const producer = client.producer({
    compression: 'lz4',
    lingerMs: 100,
    deliveryTimeoutMs: DELIVERY_TIMEOUT_MS,
  })
  let failure: { readonly error: unknown } | null = null
  const send = (record: ShopRecord) => {
    const sentAtMs = clock.monotonicMs()
    status.pendingSinceMs.set(record, sentAtMs)
    sendRecord(producer, record, { encode, nowMs: clock.nowMs() })
      .then(
        () => {
          status.sentInWindow += 1
          if (clock.monotonicMs() - sentAtMs > DELAYED_MS) status.delayedCount += 1
        },
        (error: unknown) => {
          failure ??= { error }
          if (!signal.aborted) status.lostCount += 1
        },
      )
      .finally(() => status.pendingSinceMs.delete(record))
  }
  try {
    for (let index = 0; index < CUSTOMER_COUNT; index += 1) send(shop.customer(index, clock.nowMs()))
    const recordsDue = { clicks: 0, purchases: 0, customers: 0 }
    while (!signal.aborted) {
      const nowMs = clock.nowMs()
      for (
        recordsDue.clicks += RATES.clicks / TICKS_PER_SECOND;
        recordsDue.clicks >= 1;
        recordsDue.clicks -= 1
      )
        send(shop.click(nowMs))
      for (
        recordsDue.purchases += RATES.purchases / TICKS_PER_SECOND;
        recordsDue.purchases >= 1;
        recordsDue.purchases -= 1
      ) {
        for (const record of shop.purchase(nowMs)) send(record)
      }
      for (
        recordsDue.customers += RATES.customers / TICKS_PER_SECOND;
        recordsDue.customers >= 1;
        recordsDue.customers -= 1
      ) {
        send(shop.customer(random.below(CUSTOMER_COUNT), nowMs))
      }
      await delay(clock, TICK_MS, signal).catch(() => {}) // stopped: the loop ends
      if (failure !== null) throw (failure as { readonly error: unknown }).error // set by a callback of `send`
    }
  } finally {
    await producer.close()
  }
}

async function sendRecord(
  producer: Producer,
  { topic, key, value, headers, schema }: ShopRecord,
  { encode, nowMs }: { readonly encode: ShopEncoder; readonly nowMs: number },
): Promise<void> {
  const bytes = value === null || schema === undefined ? value : encode(value, schema)
  await producer.send({
    topic,
    key: key === null ? null : Buffer.from(key),
    value: bytes === null ? null : Buffer.from(bytes),
    headers: Object.entries(headers).map(([key, value]) => ({ key, value: Buffer.from(value) })),
    timestampMs: nowMs,
  })
}
