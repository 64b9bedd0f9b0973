/** The consumer groups of the demo: one keeps up, one falls behind and catches up, and one commits each record. */

import { delay } from '#broker/base'
import type { Consumer, KafkaClient } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { DEMO_GROUPS } from '#logic/demo-shop'
import type { Applications } from './applications.ts'

/** Minimum time between two offset commits. */
const COMMIT_INTERVAL_MS = 2_000

/** The consumer joins again after these errors, so a forced rebalance does not restart the whole shop. */
const REBALANCE_ERRORS = ['UNKNOWN_MEMBER_ID', 'ILLEGAL_GENERATION', 'REBALANCE_IN_PROGRESS']

/** The slow group alternates between this rate, which builds up lag, and full speed. */
const SLOW_RECORDS_PER_SEC = 90
const SLOW_PHASE_MS = 90_000
const CATCH_UP_PHASE_MS = 15_000

/** Runs the groups until `signal` aborts. Rejects if a consumer fails with an unrecoverable error. */
export async function runConsumers(
  applications: Applications,
  ownTopics: ReadonlySet<string>,
  signal: AbortSignal,
): Promise<void> {
  const createConsumer = (name: keyof typeof DEMO_GROUPS) =>
    applications[name].consumer({
      groupId: DEMO_GROUPS[name],
      autoOffsetReset: name === 'payments' ? 'latest' : 'earliest',
      sessionTimeoutMs: 10_000,
      maxPollRecords: name === 'payments' ? 1 : 200,
      fetchMaxWaitMs: COMMIT_INTERVAL_MS,
    })
  const isOwn = (topic: string) => ownTopics.has(topic)
  await Promise.all([
    consume(createConsumer('fulfilment'), ['orders', 'payments'].filter(isOwn), {
      signal,
      getPauseMs: () => 0,
    }),
    consume(createConsumer('payments'), ['orders'].filter(isOwn), {
      signal,
      getPauseMs: () => 0,
      commitIntervalMs: 0,
    }),
    consume(createConsumer('analytics'), ['clicks'].filter(isOwn), {
      signal,
      getPauseMs: createSlowPauseCalculator(),
    }),
  ])
}

/** In the data of version 0.4, the careless group has offsets in `shipments`. They would show a lag that grows for ever. */
export async function dropUnusedOffsets({ admin }: KafkaClient, signal: AbortSignal): Promise<void> {
  const [group] = await admin.listGroupOffsets([DEMO_GROUPS.payments], { signal })
  const unused = group?.partitions.filter(({ topic }) => topic === 'shipments') ?? []
  if (unused.length > 0) await admin.deleteGroupOffsets(DEMO_GROUPS.payments, unused, { signal })
}

/** Returns how many milliseconds a consumer should pause after it has polled `count` records. */
type PauseCalculator = (count: number) => number

function createSlowPauseCalculator(): PauseCalculator {
  const startMs = systemRuntime.clock.monotonicMs()
  return (count) => {
    const cycleElapsedMs = (systemRuntime.clock.monotonicMs() - startMs) % (SLOW_PHASE_MS + CATCH_UP_PHASE_MS)
    return cycleElapsedMs < SLOW_PHASE_MS ? (count * 1_000) / SLOW_RECORDS_PER_SEC : 0
  }
}

async function consume(
  consumer: Consumer,
  topics: readonly string[],
  {
    signal,
    getPauseMs,
    commitIntervalMs = COMMIT_INTERVAL_MS,
  }: {
    readonly commitIntervalMs?: number
    readonly signal: AbortSignal
    readonly getPauseMs: PauseCalculator
  },
): Promise<void> {
  const { clock } = systemRuntime
  try {
    if (topics.length === 0) return
    await consumer.subscribe(topics)
    let committedAtMs = clock.monotonicMs()
    let hasUncommittedOffsets = false
    while (!signal.aborted) {
      const records = await consumer.poll({ maxWaitMs: COMMIT_INTERVAL_MS, signal })
      hasUncommittedOffsets ||= records.length > 0
      if (hasUncommittedOffsets && clock.monotonicMs() - committedAtMs >= commitIntervalMs) {
        await consumer.commit().catch((error: unknown) => {
          if (!(error instanceof KafkaError && REBALANCE_ERRORS.includes(error.errorName))) throw error
        })
        committedAtMs = clock.monotonicMs()
        hasUncommittedOffsets = false
      }
      const pauseMs = getPauseMs(records.length)
      if (pauseMs > 0) await delay(clock, pauseMs, signal)
    }
  } catch (error) {
    if (!signal.aborted) throw error
  } finally {
    await consumer.close()
  }
}
