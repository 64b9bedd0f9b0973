/**
 * Sends changes, and finds out what became of them. A request without an answer is never repeated blindly: Loupe reads
 * the cluster first, and repeats the request only if the object is still as it was. After a cancellation, it sends
 * nothing more, and only reads what became of the requests that were sent.
 */

import { assert, assertNever, type Clock, delay, raceAbort } from '#broker/base'
import { isKafkaError } from '#broker/client'
import { inParallel } from '../../runtime/in-parallel.ts'
import type { ClusterView } from '../cluster/index.ts'
import { withGracePeriod } from './grace-period.ts'
import { APPLIED, findDoubt, notSent, type Outcome, toOutcome, type UnknownOutcome } from './outcome.ts'

/**
 * What the cluster shows of a change that was sent:
 * - `applied`: the object is as requested.
 * - `unchanged`: it is as it was before.
 * - `partial`: some requests of the change have taken effect. Repeating the change finishes it.
 * - `hidden`: the cluster never shows this change, and repeating it does no harm.
 * - `unclear`: anything else, for example after a change by another client.
 */
export type Reading = 'applied' | 'unchanged' | 'partial' | 'hidden' | 'unclear'

/** How often a request is sent, if it gets lost each time. */
const MAX_SEND_COUNT = 3
/** A broker learns of a change a moment after the controller. So only the last of these readings proves no change. */
const READ_PAUSES_MS = [0, 100, 300, 600]
/** While other brokers answer, Loupe waits this long for the failover of a leader or a coordinator. */
const MAX_READING_MS = 30_000
const FAILOVER_PAUSE_MS = 500
const MAX_PARALLEL_READS = 16

export interface Delivery<Item> {
  readonly client: Pick<ClusterView, 'forgetReads'>
  readonly clock: Clock
  readonly signal: AbortSignal
  /** Returns one outcome for each item. An error that it throws counts for all. */
  readonly send: (items: readonly Item[]) => Promise<readonly Outcome[]>
  /** Rejects if the object cannot be read. Its signal outlasts a cancellation for a moment. */
  readonly readBack: (item: Item, signal: AbortSignal) => Promise<Reading>
  /** True if a change takes several requests, so that a refusal does not prove that nothing has changed. */
  readonly isStepwise?: boolean | undefined
  /** Starts the text of a refusal. */
  readonly operationName?: string
}

/** The options of a Kafka request that `send` makes. */
export function sentOnce(signal: AbortSignal) {
  return { signal, isSentOnce: true }
}

/** Returns one outcome for each item, in order. Never rejects because of the cluster or the signal. */
export async function carryOut<Item>(items: readonly Item[], delivery: Delivery<Item>): Promise<Outcome[]> {
  const { signal } = delivery
  if (signal.aborted) return items.map(() => notSent(signal))
  const outcomes = new Map<Item, Outcome>()
  let openItems = items
  for (let sendCount = 1; openItems.length > 0; sendCount += 1) {
    assert(sendCount <= MAX_SEND_COUNT, 'a request is sent a limited number of times')
    const replies = await sendAll(openItems, delivery)
    // The refusal of a repeated request can be the effect of the first one.
    const needsReading = (reply: Outcome) =>
      reply.state === 'unknown'
        ? reply.isChecked !== true
        : reply.state === 'not-applied' && (sendCount > 1 || delivery.isStepwise === true)
    const mayRepeat = (reply: Outcome | undefined) =>
      sendCount < MAX_SEND_COUNT && !signal.aborted && reply?.state === 'unknown' && reply.doubt === 'lost'
    const readings = await withGracePeriod(delivery, (lateSignal) =>
      readAll(
        [...replies].flatMap(([item, reply]) => (needsReading(reply) ? [item] : [])),
        { ...delivery, signal: lateSignal },
        (item, reading) => reading === 'applied' || mayRepeat(replies.get(item)),
      ),
    )
    for (const [item, reply] of replies)
      outcomes.set(item, needsReading(reply) ? judge(reply, readings.get(item)) : reply)
    openItems = openItems.filter(
      (item) => mayRepeat(replies.get(item)) && REPEATABLE_READINGS.has(readings.get(item)),
    )
  }
  return items.map((item) => {
    const outcome = outcomes.get(item)
    assert(outcome !== undefined, 'every change has an outcome')
    return outcome
  })
}

const REPEATABLE_READINGS = new Set<Reading | undefined>(['unchanged', 'partial', 'hidden'])

/** Returns the outcome of a request from its reply and a later reading, which is undefined if it has failed. */
export function judge(reply: Outcome, reading: Reading | undefined): Outcome {
  if (reply.state === 'applied' || reading === 'applied') return APPLIED
  const unknown: UnknownOutcome = {
    state: 'unknown',
    reason: reply.reason,
    doubt: reply.state === 'unknown' ? reply.doubt : 'unexplained',
    isChecked: true,
  }
  switch (reading) {
    case undefined:
      return unknown
    case 'hidden':
    case 'unclear':
      return { ...unknown, doubt: 'lasting' }
    case 'partial':
      return unknown.doubt === 'late'
        ? unknown
        : { state: 'not-applied', reason: reply.reason, isPartial: true }
    case 'unchanged':
      if (reply.state === 'not-applied') return reply
      return unknown.doubt === 'late'
        ? unknown
        : { state: 'not-applied', reason: `${reply.reason} Loupe has read the cluster: nothing has changed.` }
    default:
      return assertNever(reading)
  }
}

async function sendAll<Item>(items: readonly Item[], delivery: Delivery<Item>): Promise<Map<Item, Outcome>> {
  const replies = await delivery
    .send(items)
    .catch((error: unknown) => items.map(() => toOutcome(error, delivery.operationName)))
  return new Map(
    items.map((item, index) => {
      const reply = replies[index]
      assert(reply !== undefined, 'every change has a reply')
      return [item, reply]
    }),
  )
}

/** Reads each item until `isFinal` accepts its reading. An item whose latest read has failed has no reading. */
async function readAll<Item>(
  items: readonly Item[],
  { client, clock, signal, readBack }: Delivery<Item>,
  isFinal: (item: Item, reading: Reading) => boolean,
): Promise<Map<Item, Reading>> {
  const readings = new Map<Item, Reading>()
  const deadlineMs = clock.monotonicMs() + MAX_READING_MS
  let openItems = items
  let isFailingOver = false
  for (let round = 0; openItems.length > 0 && !signal.aborted; round += 1) {
    const pauseMs = READ_PAUSES_MS[round] ?? (isFailingOver ? FAILOVER_PAUSE_MS : null)
    if (pauseMs === null || clock.monotonicMs() > deadlineMs) break
    await delay(clock, pauseMs, signal).catch(() => {}) // the reads then fail, too
    client.forgetReads()
    const failures: unknown[] = []
    await inParallel(openItems, MAX_PARALLEL_READS, async (item) => {
      readings.delete(item)
      if (failures.length > 0) return // the other reads would wait for the same link
      try {
        readings.set(item, await raceAbort(readBack(item, signal), signal))
      } catch (error) {
        if (findDoubt(error) !== null) failures.push(error)
      }
    })
    isFailingOver = failures.some(
      (error) => isKafkaError(error) && error.errorName !== 'BROKER_NOT_AVAILABLE',
    )
    openItems = openItems.filter((item) => {
      const reading = readings.get(item)
      return reading === undefined || !isFinal(item, reading)
    })
  }
  return readings
}

/** Returns the reading of a value that a change overwrites. */
export function compareValue<Value>(
  current: Value,
  { before, after }: Record<'before' | 'after', Value>,
): Reading {
  if (current === after) return 'applied'
  return current === before ? 'unchanged' : 'unclear'
}

/** Returns the reading of a change from the readings of its parts, without those that it leaves as they are. */
export function combineReadings(readings: readonly Reading[]): Reading {
  if (readings.includes('unclear')) return 'unclear'
  if (readings.every((reading) => reading === 'applied')) return 'applied'
  return readings.every((reading) => reading === 'unchanged') ? 'unchanged' : 'partial'
}
