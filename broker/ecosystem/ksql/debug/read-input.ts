/** Reads the input of a dry run with a consumer that has no group. The size of the topics does not matter. */

import { MIB } from '../../../base/index.ts'
import { type KafkaClient, planRanges, type RangeStart } from '../../../client/index.ts'
import { clampInt64 } from '../../../protocol/index.ts'
import type { InputRecord, RecordOrigin } from '../../streams/index.ts'
import { KsqlError } from '../types/ksql-error.ts'

/** A joined table is read from its beginning, up to this many records. */
const MAX_TABLE_RECORDS = 100_000
const MAX_INPUT_BYTES = 128 * MIB
/** Partitions fill unevenly, so each may supply this many times its share of the records. */
const SHARE_FACTOR = 3
const MIN_PARTITION_RECORDS = 100
const POLL_MS = 500
const MAX_EMPTY_POLLS = 40

/** Where the input starts, or ends: at the newest records, or at one record and, in other partitions, at a time. */
export type InputStart =
  | Exclude<RangeStart, { readonly type: 'latest' }>
  | { readonly type: 'newest' }
  | { readonly type: 'record'; readonly origin: RecordOrigin; readonly timestampMs: number }

/** The offsets that were read from a partition. `isCut` is true if the partition has more in the direction of reading. */
export interface InputRange {
  readonly topic: string
  readonly partition: number
  readonly from: number
  readonly to: number
  readonly isCut: boolean
}

/** What to read. */
export interface InputRequest {
  readonly start: InputStart
  readonly recordCount: number
  /** The ranges of an earlier run, to get the same records again. */
  readonly ranges: readonly InputRange[]
}

/** Returns the ranges of a topic. @throws KsqlError */
export async function planInput(
  client: KafkaClient,
  { topic, isWhole }: { readonly topic: string; readonly isWhole: boolean },
  { start, recordCount, ranges: earlierRanges, signal }: InputRequest & { readonly signal: AbortSignal },
): Promise<InputRange[]> {
  const metadata = (await client.metadata({ topics: [topic], fresh: true, signal })).topics.get(topic)
  if (metadata?.error !== null)
    throw new KsqlError(
      metadata?.error.errorName === 'TOPIC_AUTHORIZATION_FAILED'
        ? `You may not read the topic ${topic}.`
        : `The topic ${topic} does not exist. A dry run reads only topics that exist.`,
    )
  const { partitions } = metadata
  const known = earlierRanges.filter((range) => range.topic === topic)
  if (known.length === partitions.length) return known
  const { ranges, unreadable } = await planRanges(
    client,
    {
      topic,
      partitions,
      start: isWhole || start.type === 'newest' || start.type === 'record' ? { type: 'earliest' } : start,
      end:
        start.type === 'record' && !isWhole
          ? { type: 'timestamp', timestampMs: start.timestampMs + 1 }
          : { type: 'latest' },
      isolation: 'readCommitted',
    },
    { signal },
  )
  if (unreadable[0] !== undefined)
    throw new KsqlError(
      `Partition ${unreadable[0].partition} of ${topic} cannot be read: ${unreadable[0].reason}`,
    )
  const filledCount = Math.max(1, ranges.filter(({ from, to }) => to > from).length)
  const wantedCount = isWhole ? MAX_TABLE_RECORDS : recordCount
  // A transaction's marker takes an offset too, so a range is longer than the records that it must supply.
  const share = Math.max(MIN_PARTITION_RECORDS, Math.ceil((SHARE_FACTOR * wantedCount) / filledCount))
  const isBackwards = !isWhole && (start.type === 'newest' || start.type === 'record')
  const last = start.type === 'record' && !isWhole && start.origin.topic === topic ? start.origin : null
  return ranges.map(({ partition, from, to: endOffset }) => {
    const to = last?.partition === partition ? Math.max(from, last.offset + 1) : endOffset
    const offsets = isBackwards
      ? { from: Math.max(from, to - share), to }
      : { from, to: Math.min(to, from + share) }
    return { topic, partition, ...offsets, isCut: to - from > share }
  })
}

/** Yields the records of the ranges as they arrive. @throws KsqlError */
export async function* readInput(
  client: KafkaClient,
  ranges: readonly InputRange[],
  signal: AbortSignal,
): AsyncGenerator<InputRecord[]> {
  const consumer = client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
  const endOffsets = new Map(ranges.map(({ topic, partition, to }) => [`${partition} ${topic}`, to]))
  const isRead = ({ topic, partition, from, to }: InputRange) =>
    (consumer.position(topic, partition) ?? from) >= to
  const copy = (bytes: Buffer | null) => bytes && Buffer.from(bytes)
  let sizeBytes = 0
  try {
    consumer.assign(ranges.map(({ topic, partition, from }) => ({ topic, partition, offset: from })))
    for (let emptyCount = 0; !ranges.every(isRead);) {
      consumer.pause(ranges.filter(isRead))
      const polled = await consumer.poll({ maxWaitMs: POLL_MS, signal })
      emptyCount = polled.length === 0 ? emptyCount + 1 : 0
      if (emptyCount > MAX_EMPTY_POLLS)
        throw new KsqlError(
          `The cluster sends no records of ${ranges.find((range) => !isRead(range))?.topic}. Try again.`,
        )
      const records = polled.filter(
        ({ topic, partition, offset }) => offset < (endOffsets.get(`${partition} ${topic}`) ?? 0),
      )
      for (const { key, value } of records) sizeBytes += (key?.length ?? 0) + (value?.length ?? 0)
      if (sizeBytes > MAX_INPUT_BYTES)
        throw new KsqlError(`The input is larger than ${MAX_INPUT_BYTES / MIB} MiB. Choose fewer records.`)
      yield records.map(({ topic, partition, offset, key, value, timestampMs, headers }) => ({
        topic,
        partition,
        offset,
        key: copy(key),
        value: copy(value),
        timestampMs: clampInt64(timestampMs),
        headers: headers.map((header) => ({ key: header.key, value: copy(header.value) })),
      }))
    }
  } finally {
    await consumer.close()
  }
}
