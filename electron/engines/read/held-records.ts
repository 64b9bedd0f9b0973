/**
 * An open transaction hides the later records of its partition from a committed read, including the committed records of
 * other producers. A busy transactional producer always has one open, which ends in a moment. So a read reports only what
 * stays hidden, and compares with the ends that the logs had when it was planned.
 */

import { type Clock, countOf, waitUntil } from '#broker/base'
import type { KafkaClient, OffsetRange } from '#broker/client'
import { formatNames } from '#broker/data'
import { KafkaError, LATEST_TIMESTAMP } from '#broker/protocol'
import { type Caveat, incomplete } from '#contract/caveat'
import { countOffsets } from './scan-ranges.ts'

/** A transaction that ends within this time is not reported. Kafka Streams commits every 100 ms. */
export const SHORT_TRANSACTION_MS = 1_000
const CHECK_INTERVAL_MS = 100
const REQUEST_TIMEOUT_MS = 3_000

export type TransactionAdmin = Pick<
  KafkaClient['admin'],
  'listOffsets' | 'describeProducers' | 'listTransactions'
>

/** The offsets from the last stable offset of a partition on. It may be empty. */
export interface HeldRange extends OffsetRange {
  readonly topic: string
}

export interface HeldContext {
  readonly admin: TransactionAdmin
  readonly clock: Clock
  readonly signal: AbortSignal
}

/** Waits until the ranges are stable. Returns the parts that are still held back after `timeoutMs`. */
export async function waitForTransactions(
  heldRanges: readonly HeldRange[],
  { admin, clock, signal }: HeldContext,
  timeoutMs = SHORT_TRANSACTION_MS,
): Promise<readonly HeldRange[]> {
  let ranges = heldRanges
  const areStable = async () => {
    const queries = ranges.map(({ topic, partition }) => ({
      topic,
      partition,
      timestampMs: LATEST_TIMESTAMP,
    }))
    const options = { isolation: 'readCommitted', signal, timeoutMs: REQUEST_TIMEOUT_MS } as const
    const ends = await admin.listOffsets(queries, options).catch(toEmptyList)
    // A partition that fails has the offset -1, and stays held back.
    ranges = ranges
      .map((range, index) => ({ ...range, from: Math.max(range.from, ends[index]?.offset ?? -1) }))
      .filter(({ from, to }) => from < to)
    return ranges.length === 0
  }
  if (ranges.length > 0)
    await waitUntil(areStable, { clock, signal, timeoutMs, intervalMs: CHECK_INTERVAL_MS })
  return ranges
}

/** Returns one caveat that names the transactions as far as the login may see them, or none if nothing is held back. */
export async function describeHeldRanges(
  heldRanges: readonly HeldRange[],
  context: Omit<HeldContext, 'clock'>,
): Promise<Caveat[]> {
  const ranges = heldRanges.filter(({ from, to }) => from < to)
  if (ranges.length === 0) return []
  const names = await findTransactionNames(ranges, context).catch(toEmptyList)
  const place = formatNames(ranges.map(({ topic, partition }) => `${topic}-${partition}`))
  const owner = names.length === 0 ? '' : ` It belongs to ${formatNames(names)}.`
  const message = `An open transaction in ${place} holds back up to ${countOf(countOffsets(ranges), 'record')}, which Loupe leaves out.${owner}`
  return [incomplete('held-back', message)]
}

/**
 * Returns the caveat of a read that has stopped at the start of `heldRanges`, or none if the transactions end in a moment.
 * The result then equals that of any committed consumer.
 */
export async function checkHeldRanges(
  heldRanges: readonly HeldRange[],
  context: HeldContext,
): Promise<Caveat[]> {
  const longRanges = await waitForTransactions(heldRanges, context)
  const ranges = heldRanges.filter((range) =>
    longRanges.some(({ topic, partition }) => topic === range.topic && partition === range.partition),
  )
  return describeHeldRanges(ranges, context)
}

async function findTransactionNames(
  ranges: readonly HeldRange[],
  { admin, signal }: Omit<HeldContext, 'clock'>,
): Promise<string[]> {
  const options = { signal, timeoutMs: REQUEST_TIMEOUT_MS }
  const partitions = await admin.describeProducers(
    ranges.map(({ topic, partition }) => ({ topic, partition })),
    options,
  )
  const producerIds = partitions.flatMap(({ producers }, index) =>
    producers
      .filter(({ transactionStartOffset: offset }) => offset >= 0 && offset < (ranges[index]?.to ?? 0))
      .map(({ producerId }) => producerId),
  )
  if (producerIds.length === 0) return []
  const { transactions } = await admin.listTransactions({ ...options, producerIds: producerIds.map(Number) })
  return [...new Set(producerIds)].map((id) => {
    const transaction = transactions.find(({ producerId }) => producerId === id)
    return transaction === undefined
      ? `producer ${id}`
      : `the transactional id ${transaction.transactionalId}`
  })
}

/** A failed request only makes the caveat less precise. */
function toEmptyList(error: unknown): never[] {
  if (error instanceof KafkaError) return []
  throw error
}
