/**
 * Decides which offsets of a topic a statement needs. DuckDB applies all conditions again, so a plan may safely include
 * extra records. It leaves out only what cannot match: a key can be in any partition, and a late record anywhere after its time.
 */

import { type KafkaClient, type OffsetRange, planRanges, type RangeStart } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import type { PayloadFormats } from '#contract/payload-formats'
import type { OffsetSource, StoreAddress } from '../../cluster/index.ts'
import {
  countOffsets,
  describeAwaited,
  type HeldRange,
  inspectTails,
  withoutPartitionWait,
  withPartitionWait,
} from '../../read/index.ts'
import type { ScanRequirements } from '../statements/parse-statement.ts'
import type { Condition } from '../statements/syntax-tree.ts'
import { MAX_FAILURE_MS } from './read-ranges.ts'

/** Fewer offsets after a time range are read without asking whether they can be skipped. */
const MIN_SKIPPED_OFFSETS = 10_000

export interface TopicReadContext {
  readonly client: KafkaClient
  readonly store?: StoreAddress | undefined
  readonly topic: string
  /** Null accepts any topic with that name. */
  readonly topicId: string | null
  readonly formats: PayloadFormats
  readonly signal: AbortSignal
  /** Receives what the plan waits for, and null when the wait ends. Without it, the plan does not wait for a single broker. */
  readonly onWait?: ((reason: string | null) => void) | undefined
}

export interface ScanPlan {
  /** The full offset range of each partition. */
  readonly logRanges: readonly OffsetRange[]
  readonly ranges: readonly OffsetRange[]
  /** The wanted offsets behind an open transaction. */
  readonly heldRanges: readonly HeldRange[]
  readonly keys: readonly string[] | null
  /** A record outside these timestamps cannot match, so it need not be decoded. Both ends are inclusive. */
  readonly period: { readonly fromMs: number; readonly toMs: number } | null
}

/**
 * @throws AppError with code `not-found` if the topic does not exist, or `broker-error` if a partition is not
 * available.
 */
export async function planScan(
  context: TopicReadContext,
  { conditions }: Pick<ScanRequirements, 'conditions'>,
): Promise<ScanPlan> {
  const conditionsForColumn = (column: string) =>
    conditions.filter((condition) => condition.column === column)
  const { ranges: logRanges, heldRanges } = await listOffsetRanges(context, { type: 'earliest' })
  const timestampBounds = computeBounds(conditionsForColumn('_timestamp'))
  const timestampMs = timestampBounds.from - 1
  const offsetBounds = computeBounds(conditionsForColumn('_offset'))
  const partitionBounds = computeBounds(conditionsForColumn('_partition'))
  const applyConditions = (ranges: readonly OffsetRange[]) =>
    ranges
      .filter(({ partition }) => partition >= partitionBounds.from && partition < partitionBounds.to)
      .filter(({ partition }) =>
        conditionsForColumn('_partition').every(
          ({ operator, values }) => operator !== 'in' || values.includes(String(partition)),
        ),
      )
      .map(({ partition, from, to }) => ({
        partition,
        from: Math.max(from, offsetBounds.from),
        to: Math.min(to, offsetBounds.to),
      }))
  const ranges = applyConditions(
    timestampMs > 0
      ? (await listOffsetRanges(context, { type: 'timestamp', timestampMs })).ranges
      : logRanges,
  )
  const wantedHeldRanges = applyConditions(heldRanges).flatMap((range) =>
    range.from < range.to ? { ...range, topic: context.topic } : [],
  )
  const keys = conditionsForColumn('_key').find(({ operator }) => operator === 'in')?.values ?? null
  const hasPeriod = conditionsForColumn('_timestamp').length > 0
  return {
    logRanges,
    ranges: await skipNewerRecords(context, ranges, timestampBounds.to),
    heldRanges: wantedHeldRanges,
    keys,
    period: hasPeriod ? { fromMs: timestampMs, toMs: timestampBounds.to } : null,
  }
}

/** Ends each range at its first record after `untilMs`, if the broker sets the timestamps. */
async function skipNewerRecords(
  context: TopicReadContext,
  ranges: readonly OffsetRange[],
  untilMs: number,
): Promise<readonly OffsetRange[]> {
  if (!Number.isSafeInteger(untilMs) || countOffsets(ranges) < MIN_SKIPPED_OFFSETS) return ranges
  const timestampMs = Math.max(0, untilMs) + 1
  const { ranges: newerRanges } = await listOffsetRanges(context, { type: 'timestamp', timestampMs })
  const endOf = ({ partition, from, to }: OffsetRange) =>
    Math.min(to, Math.max(from, newerRanges[partition]?.from ?? to))
  const tails = ranges.map((range) => ({ ...range, from: endOf(range) }))
  if (countOffsets(tails) < MIN_SKIPPED_OFFSETS) return ranges
  const { isOrdered } = await inspectTails(context.client, tails, { ...context, runtime: systemRuntime })
  return isOrdered ? ranges.map((range) => ({ ...range, to: endOf(range) })) : ranges
}

function computeBounds(conditions: readonly Condition<string>[]): {
  readonly from: number
  readonly to: number
} {
  let from = 0
  let to = Number.POSITIVE_INFINITY
  for (const { operator, values } of conditions) {
    const numbers = values.map(Number)
    if (!operator.startsWith('<')) from = Math.max(from, Math.min(...numbers) + Number(operator === '>'))
    if (!operator.startsWith('>')) to = Math.min(to, Math.max(...numbers) + Number(operator !== '<'))
  }
  return { from, to }
}

async function listOffsetRanges(
  context: TopicReadContext,
  start: RangeStart,
): Promise<Pick<ScanPlan, 'ranges' | 'heldRanges'>> {
  const { client, topic, signal, onWait } = context
  const awaited = new Set<number>()
  const source = withoutPartitionWait(client, (_, partition) => awaited.add(partition), { signal })
  try {
    return await listOffsetRangesFrom(source, context, start)
  } catch (error) {
    const reason = describeAwaited([{ topic, partitions: [...awaited] }])
    if (reason === undefined || onWait === undefined) throw error
    onWait(reason)
    const ranges = await listOffsetRangesFrom(
      withPartitionWait(client, () => true, { signal }),
      context,
      start,
    )
    onWait(null)
    return ranges
  }
}

async function listOffsetRangesFrom(
  source: OffsetSource,
  { topic, signal }: TopicReadContext,
  start: RangeStart,
): Promise<Pick<ScanPlan, 'ranges' | 'heldRanges'>> {
  const options = { signal, timeoutMs: MAX_FAILURE_MS }
  const topicMetadata = (await source.metadata({ topics: [topic], fresh: true, ...options })).topics.get(
    topic,
  )
  if (topicMetadata?.error !== null)
    throw topicMetadata?.error ?? new AppError('not-found', `The topic ${topic} does not exist.`)
  const { ranges, heldRanges, unreadable } = await planRanges(
    source,
    {
      topic,
      partitions: topicMetadata.partitions,
      start,
      end: { type: 'latest' },
      isolation: 'readCommitted',
    },
    options,
  )
  const [failedPartition] = unreadable
  if (failedPartition === undefined) return { ranges, heldRanges }
  throw new AppError(
    'broker-error',
    `Partition ${failedPartition.partition} of ${topic} cannot be read, so the result would be incomplete. ${failedPartition.reason}`,
    { isRetriable: true },
  )
}
