/**
 * Makes a time range exact. Producers set the timestamps, so a log is not sorted by
 * them. Kafka finds the first record at or after a time. Thus no record of a range comes before its start offset, but
 * any record after its end offset can still belong to it, and any record in between can lie outside it.
 */

import { assert, KIB, MIB } from '#broker/base'
import type { Runtime } from '#broker/base/runtime'
import { type KafkaClient, type OffsetRange, pollRanges, type RecordVisitor } from '#broker/client'
import { type BatchHeader, type Int64, int64FromJson, KafkaError } from '#broker/protocol'
import type { RangeInput, ScanInput } from '#contract/kafka/messages'
import { countOffsets, type ScanPlan } from './scan-ranges.ts'

/** How much is read together with a time range if the rest of the log comes later, in all partitions together. */
export const MARGIN_BYTES = { local: 32 * MIB, remote: 8 * MIB, remotePage: 256 * KIB } as const
/** Limits the time for records that compress very well. */
const MAX_MARGIN_OFFSETS = 500_000
/** So few offsets are read without asking for their size. */
const MAX_UNMEASURED_OFFSETS = 16
const MEASURE_TIMEOUT_MS = 8_000

/** The methods of the Kafka client that a margin needs. */
export type MarginSource = Parameters<typeof pollRanges>[0] & {
  readonly admin: Pick<KafkaClient['admin'], 'describeConfigs'>
}

interface MarginOptions {
  readonly input: Pick<ScanInput, 'topic' | 'to' | 'order'>
  /** Default: the whole rest of the log. */
  readonly marginBytes?: number | undefined
  readonly runtime: Pick<Runtime, 'clock' | 'random'>
  readonly signal: AbortSignal
}

type TailOptions = Pick<MarginOptions, 'runtime' | 'signal'> & { readonly topic: string }

/** Returns a test for the timestamp of a record, or null if the range has no time. */
export function compileTimeRange({
  from,
  to,
}: Pick<RangeInput, 'from' | 'to'>): ((timestampMs: Int64) => boolean) | null {
  const fromMs = from.type === 'timestamp' ? int64FromJson(from.timestampMs) : Number.NEGATIVE_INFINITY
  const toMs = to.type === 'timestamp' ? int64FromJson(to.timestampMs) : Number.POSITIVE_INFINITY
  if (from.type !== 'timestamp' && to.type !== 'timestamp') return null
  return (timestampMs) => timestampMs >= fromMs && timestampMs < toMs
}

/** Moves as much of the plan's `tails` into its ranges as the margin allows. The result has the unread rest. */
export async function addMargin(
  client: MarginSource,
  plan: ScanPlan,
  options: MarginOptions,
): Promise<ScanPlan> {
  const { topic, to, order } = options.input
  const tailCount = countOffsets(plan.tails)
  if (to.type !== 'timestamp' || tailCount === 0) return plan
  let marginCount = tailCount
  if (to.readsToLogEnd !== true && tailCount > MAX_UNMEASURED_OFFSETS) {
    const { batch, isOrdered } = await inspectTails(client, plan.tails, { ...options, topic })
    if (isOrdered) return { ...plan, tails: [] }
    const offsetBytes = batch === null ? KIB : batch.sizeBytes / (batch.lastOffsetDelta + 1)
    if (options.marginBytes !== undefined)
      marginCount = Math.min(tailCount, MAX_MARGIN_OFFSETS, Math.ceil(options.marginBytes / offsetBytes))
  }
  const margins = new Map(
    plan.tails.map((tail) => {
      const count = Math.min(
        tail.to - tail.from,
        Math.ceil(((tail.to - tail.from) * marginCount) / tailCount),
      )
      return [tail.partition, { ...tail, to: tail.from + count }]
    }),
  )
  // With a read limit, the last offsets of a range are deferred if the oldest records come first.
  const deferredPartitions = new Set(
    order === 'oldest' ? plan.deferredRanges.map(({ partition }) => partition) : [],
  )
  const extend = (range: OffsetRange, isLast: boolean): OffsetRange => {
    const margin = isLast ? margins.get(range.partition) : undefined
    if (margin === undefined) return range
    return margin.from > range.to ? margin : { ...range, to: margin.to }
  }
  const extended = {
    ...plan,
    ranges: plan.ranges.map((range) => extend(range, !deferredPartitions.has(range.partition))),
    deferredRanges: plan.deferredRanges.map((range) => extend(range, order === 'oldest')),
    tails: plan.tails
      .map((tail) => ({ ...tail, from: margins.get(tail.partition)?.to ?? tail.from }))
      .filter(({ from, to }) => from < to),
  }
  const countAll = ({ ranges, deferredRanges, tails }: ScanPlan) =>
    countOffsets([...ranges, ...deferredRanges, ...tails])
  assert(countAll(extended) === countAll(plan), 'each offset is read now or later')
  return extended
}

/**
 * Returns the first batch of the longest tail, if it can be read. `isOrdered` is true if the broker has set the timestamps from its
 * clock, in the order of the log, so that no record is late.
 */
export async function inspectTails(
  client: MarginSource,
  tails: readonly OffsetRange[],
  options: TailOptions,
) {
  const tail = tails.reduce((longest, other) =>
    other.to - other.from > longest.to - longest.from ? other : longest,
  )
  const batch = await readBatchAt(client, { ...tail, topic: options.topic }, options)
  return {
    batch,
    isOrdered: batch?.timestampType === 'LogAppendTime' && (await usesAppendTime(client, options)),
  }
}

/** Returns false if producers set the timestamps by now, or if the setting cannot be read. */
async function usesAppendTime({ admin }: MarginSource, { topic, signal }: TailOptions): Promise<boolean> {
  try {
    const [resource] = await admin.describeConfigs([{ type: 'topic', name: topic }], {
      signal,
      timeoutMs: MEASURE_TIMEOUT_MS,
    })
    return resource?.configs.find(({ name }) => name === 'message.timestamp.type')?.value === 'LogAppendTime'
  } catch (error) {
    if (error instanceof KafkaError) return false // the rest of the log is then read
    throw error
  }
}

/** Returns the first batch with records in a range, or null if there is none or it cannot be read. */
export async function readBatchAt(
  client: Parameters<typeof pollRanges>[0],
  range: OffsetRange & { readonly topic: string },
  options: Pick<MarginOptions, 'runtime' | 'signal'>,
): Promise<BatchHeader | null> {
  const batches: BatchHeader[] = []
  await visitRecordsAt(client, range, {
    ...options,
    maxBytes: 1,
    visit: (_record, batch) => {
      batches.push(batch)
      return false
    },
  })
  return batches[0] ?? null
}

/** Visits the records of the first fetch in a range that has any. A fetch has at least one batch. It ignores failures. */
export async function visitRecordsAt(
  client: Parameters<typeof pollRanges>[0],
  range: OffsetRange & { readonly topic: string },
  {
    runtime,
    signal,
    maxBytes,
    visit,
  }: Pick<MarginOptions, 'runtime' | 'signal'> & { readonly maxBytes: number; readonly visit: RecordVisitor },
): Promise<void> {
  const polls = pollRanges(client, [range], {
    runtime,
    signal,
    isolation: 'readUncommitted',
    outOfRange: 'continue',
    maxWaitMs: 0,
    maxFailureMs: MEASURE_TIMEOUT_MS,
    sizeFetch: () => maxBytes,
    onFailure: () => 'skip', // the read that follows reports the failure
  })
  let hasRecords = false
  try {
    for await (const [reader] of polls) {
      reader?.read((record, batch, isAborted) => {
        hasRecords = true
        return visit(record, batch, isAborted)
      })
      if (hasRecords) break
    }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error // a damaged batch is reported by the read that follows
  }
}
