/**
 * Demo data: topics of a small shop, a continuous stream of records, and their applications. The demo uses only the
 * public API of the Kafka client. The retention config of each topic limits the disk usage.
 */
import { setMaxListeners } from 'node:events'
import { delay, describeError, MINUTE_MS, SeededRandom } from '#broker/base'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import type { DemoPreview, DemoService } from '#contract/kafka/local-cluster'
import {
  ADMIN_CLIENT_ID,
  type ClusterAddress,
  openApplications,
  openClient,
  openShopProducer,
  type ShopProducer,
} from './applications.ts'
import { type ClaimOptions, claimTopics, type ServiceContext } from './claim-topics.ts'
import { dropUnusedOffsets, runConsumers } from './consumers.ts'
import { runServices } from './run-services.ts'
import { CUSTOMER_COUNT, Shop, type ShopRecord } from './shop.ts'
import { openShopEncoder, type ShopEncoder } from './shop-schemas.ts'
import { type VisitorOptions, watchVisitors } from './watch-visitors.ts'

/** One purchase event produces several records. */
const EVENTS_PER_SECOND = { clicks: 250, purchases: 5, customers: 0.5 } as const

/** An empty shop starts with this much history, at a lower rate, so that searches and resets by time have an effect. */
const PAST = { spanMs: 15 * MINUTE_MS, clickIntervalMs: 500, clicksPerPurchase: 3 } as const

/** Each tick costs a round of produce and fetch requests. The failure chart needs two ticks per step. */
const TICK_MS = 150
const UNWATCHED_TICK_MS = 1_000
/** The share of the events that happen while no window is visible. */
const UNWATCHED_PACE = 0.1
const RATE_SECONDS = 3

/** With a fixed seed, every run generates the same data, except for timestamps and order ids. */
const SEED = 20_26

/** A record that is not acknowledged within this time counts as delayed. */
const DELAY_THRESHOLD_MS = 600

/** Backoff before a retry after an error. */
const RETRY_DELAY_MS = 2_000

export interface Demo {
  readonly recordsPerSec: () => number
  /** The current error, or null. */
  readonly error: () => string | null
  /**
   * `delayedCount` counts the records that were acknowledged late, and `lostCount` the records that failed. Both are
   * totals since the demo started. `waitingCount` counts the records whose acknowledgement is currently overdue.
   */
  readonly delays: () => {
    readonly delayedCount: number
    readonly waitingCount: number
    readonly lostCount: number
  }
  readonly preview: () => DemoPreview | null
  /** A sentence about an application of the user that uses a topic of the demo. */
  readonly visitor: () => string | null
  /** Adds the connectors or the query in the background, which starts their service. */
  readonly startServices: (services: readonly DemoService[]) => void
  stop(): Promise<void>
}

/** Starts the demo. If the cluster is not available, the demo retries until `stop()`. */
export function startDemo(
  options: ClaimOptions &
    ClusterAddress &
    Partial<Pick<VisitorOptions, 'listApplications' | 'onVisitor'>> &
    Partial<Pick<ServiceContext, 'services' | 'folder'>> & {
      /** Called if the demo does not start, because nobody asked for it and the cluster is in use. */
      readonly onDeclined?: () => void
      readonly isMasking?: () => boolean
      /** While this returns false, the demo slows down. Default: true. */
      readonly isWatched?: () => boolean
      /** While this returns true, the demo writes nothing. Default: false. */
      readonly isResting?: () => boolean
      readonly onError: (message: string) => void
    },
): Demo {
  const stopController = new AbortController()
  const status: DemoStatus = {
    ackedThisSecond: 0,
    recordsPerSec: 0,
    error: null,
    delayedCount: 0,
    preview: null,
    visitor: null,
    serviceError: null,
    pendingServices: new Set(),
    lostCount: 0,
    sentAtMsByRecord: new Map<ShopRecord, number>(),
  }
  const { clock } = systemRuntime
  let recentCounts: readonly number[] = []

  const stopRateTimer = clock.every(1_000, () => {
    // An average, because the number of ticks differs from second to second.
    recentCounts = [...recentCounts, status.ackedThisSecond].slice(-RATE_SECONDS)
    status.recordsPerSec = recentCounts.reduce((sum, count) => sum + count) / recentCounts.length
    status.ackedThisSecond = 0
  })
  const runWithRetries = async () => {
    while (!stopController.signal.aborted) {
      try {
        if ((await runUntilError(options, status, stopController.signal)) === 'ended') return
      } catch (error) {
        if (stopController.signal.aborted) return
        status.error = describeError(error)
        options.onError(status.error)
        await delay(clock, RETRY_DELAY_MS, stopController.signal).catch(() => {}) // Rejects only if the demo was stopped.
      }
    }
  }
  const runPromise = runWithRetries()
  return {
    recordsPerSec: () => status.recordsPerSec,
    error: () => status.error ?? status.serviceError,
    preview: () => (options.isMasking?.() ? null : status.preview),
    visitor: () => status.visitor,
    startServices: (services) => {
      for (const name of services) status.pendingServices.add(name)
    },
    delays: () => {
      const { delayedCount, lostCount, sentAtMsByRecord } = status
      const nowMs = clock.monotonicMs()
      const waitingCount = [...sentAtMsByRecord.values()].filter(
        (sentAtMs) => nowMs - sentAtMs > DELAY_THRESHOLD_MS,
      ).length
      return { delayedCount, waitingCount, lostCount }
    },
    stop: async () => {
      stopRateTimer()
      stopController.abort()
      await runPromise
    },
  }
}

interface DemoStatus {
  preview: DemoPreview | null
  visitor: string | null
  serviceError: string | null
  readonly pendingServices: Set<DemoService>
  recordsPerSec: number
  ackedThisSecond: number
  error: string | null
  delayedCount: number
  lostCount: number
  /** The time at which each unacknowledged record was sent. */
  readonly sentAtMsByRecord: Map<ShopRecord, number>
}

async function runUntilError(
  options: Parameters<typeof startDemo>[0],
  status: DemoStatus,
  signal: AbortSignal,
): Promise<'ended' | 'restart'> {
  const { schemaRegistry, services = null, folder, isWatched = () => true, isResting = () => false } = options
  const client = openClient(options, ADMIN_CLIENT_ID)
  const applications = openApplications(options)
  const tasks: Promise<void>[] = []
  // If the producer or a consumer fails, all of them stop, and the demo starts again.
  const attemptController = new AbortController()
  setMaxListeners(0, attemptController.signal) // each consumer and each wait listens
  const abortAttempt = () => attemptController.abort(signal.reason)
  signal.addEventListener('abort', abortAttempt, { once: true })
  try {
    const claim = await claimTopics(client, options, signal)
    if (claim === null) {
      options.onDeclined?.()
      return 'ended'
    }
    if (claim.ownTopics.size === 0)
      throw new AppError(
        'already-exists',
        'Your own topics have all the names of the demo, so it writes nothing.',
      )
    const encode = await openShopEncoder(schemaRegistry, claim.ownTopics, signal)
    status.error = null
    const attempt = { signal: attemptController.signal }
    const onResult = (error: string | null) => {
      if (error !== null && error !== status.serviceError) options.onError(error)
      status.serviceError = error
    }
    tasks.push(
      produceShopRecords(openShopProducer(applications), {
        status,
        encode,
        ...claim,
        isWatched,
        isResting,
        ...attempt,
      }),
      Promise.resolve(claim.ownTopics.has('shipments') && dropUnusedOffsets(client, attempt.signal)).then(
        () => runConsumers(applications, claim.ownTopics, attempt.signal),
      ),
    )
    if (folder !== undefined)
      tasks.push(
        runServices(
          { ...options, client, services, folder, ...attempt },
          { pendingServices: status.pendingServices, isWatched, onResult },
        ),
      )
    const { directory, listApplications } = options
    const onVisitor = (sentence: string) => {
      if (sentence !== status.visitor) options.onVisitor?.(sentence)
      status.visitor = sentence
    }
    const watching = watchVisitors(
      client,
      {
        ...claim,
        directory,
        clock: systemRuntime.clock,
        onVisitor,
        listApplications: async () => (isResting() ? [] : ((await listApplications?.()) ?? [])),
      },
      attempt.signal,
    )
    return await Promise.race([
      Promise.all(tasks).then(() => 'ended' as const),
      watching.then(() => 'restart' as const),
    ])
  } finally {
    signal.removeEventListener('abort', abortAttempt)
    attemptController.abort()
    await Promise.all([client, ...Object.values(applications)].map((each) => each.close()))
    await Promise.allSettled(tasks)
  }
}

async function produceShopRecords(
  producer: ShopProducer,
  options: {
    readonly status: DemoStatus
    readonly encode: ShopEncoder
    readonly isNewShop: boolean
    readonly ownTopics: ReadonlySet<string>
    readonly isWatched: () => boolean
    readonly isResting: () => boolean
    readonly signal: AbortSignal
  },
): Promise<void> {
  const { status, encode, ownTopics, signal } = options
  const { clock } = systemRuntime
  const random = new SeededRandom(SEED)
  const shop = new Shop(random, clock.nowMs())
  if (ownTopics.has('orders') && ownTopics.has('payments')) status.preview = shop.preview
  let failure: { readonly error: unknown } | null = null
  const send = (record: ShopRecord, nowMs = clock.nowMs()) => {
    if (!ownTopics.has(record.topic)) return
    const sentAtMs = clock.monotonicMs()
    status.sentAtMsByRecord.set(record, sentAtMs)
    sendRecord(producer, record, { encode, nowMs })
      .then(
        () => {
          status.ackedThisSecond += 1
          if (clock.monotonicMs() - sentAtMs > DELAY_THRESHOLD_MS) status.delayedCount += 1
        },
        (error: unknown) => {
          failure ??= { error }
          if (!signal.aborted) status.lostCount += 1
        },
      )
      .finally(() => status.sentAtMsByRecord.delete(record))
  }
  try {
    const startMs = clock.nowMs() - (options.isNewShop ? PAST.spanMs : 0)
    if (options.isNewShop) await producePast(producer, { shop, encode, ownTopics, startMs })
    // A join finds only the customers that are older than the order.
    const customerMs = startMs - 1
    for (let index = 0; index < CUSTOMER_COUNT; index += 1)
      send(shop.nextCustomer(index, customerMs), customerMs)
    const dueEventCounts = { clicks: 0, purchases: 0, customers: 0 }
    while (!signal.aborted) {
      const tickMs = options.isWatched() ? TICK_MS : UNWATCHED_TICK_MS
      const tickSeconds = options.isResting()
        ? 0
        : (tickMs / 1_000) * (options.isWatched() ? 1 : UNWATCHED_PACE)
      const nowMs = clock.nowMs()
      for (
        dueEventCounts.clicks += EVENTS_PER_SECOND.clicks * tickSeconds;
        dueEventCounts.clicks >= 1;
        dueEventCounts.clicks -= 1
      )
        send(shop.nextClick(nowMs))
      for (
        dueEventCounts.purchases += EVENTS_PER_SECOND.purchases * tickSeconds;
        dueEventCounts.purchases >= 1;
        dueEventCounts.purchases -= 1
      ) {
        for (const record of shop.nextPurchase(nowMs)) send(record)
      }
      for (
        dueEventCounts.customers += EVENTS_PER_SECOND.customers * tickSeconds;
        dueEventCounts.customers >= 1;
        dueEventCounts.customers -= 1
      ) {
        send(shop.nextCustomer(random.below(CUSTOMER_COUNT), nowMs))
      }
      await delay(clock, tickMs, signal).catch(() => {}) // Rejects only on abort, which ends the loop.
      if (failure !== null) throw (failure as { readonly error: unknown }).error // TypeScript cannot see that a callback sets `failure`.
    }
  } finally {
    await producer.close()
  }
}

async function producePast(
  producer: ShopProducer,
  {
    shop,
    encode,
    ownTopics,
    startMs,
  }: {
    readonly ownTopics: ReadonlySet<string>
    readonly shop: Shop
    readonly encode: ShopEncoder
    readonly startMs: number
  },
): Promise<void> {
  const sends = Array.from({ length: PAST.spanMs / PAST.clickIntervalMs }, (_, index) => {
    const nowMs = startMs + index * PAST.clickIntervalMs
    const purchase = index % PAST.clicksPerPurchase === 0 ? shop.nextPurchase(nowMs) : []
    return [shop.nextClick(nowMs), ...purchase]
      .filter(({ topic }) => ownTopics.has(topic))
      .map((record) => sendRecord(producer, record, { encode, nowMs }))
  })
  await Promise.all(sends.flat()) // about 3,600 records
}

async function sendRecord(
  producer: ShopProducer,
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
