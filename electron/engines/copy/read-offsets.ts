import { MIB } from '#broker/base'
import type { KafkaClient, OffsetRange } from '#broker/client'
import type { RecordView } from '#broker/protocol'
import { readNewest } from '../write/index.ts'
import { OffsetSet, spanRanges } from './target/offset-set.ts'

const TIMEOUT_MS = 3_600_000
/** A shorter range is usually the marker of a transaction, and a large fetch would return the records behind it. */
const MIN_LONG_RANGE = 100
const SMALL_FETCH_BYTES = 1_024

interface OffsetRead {
  readonly topic: string
  /** Sorted within each partition. */
  readonly ranges: readonly OffsetRange[]
  readonly signal: AbortSignal
  readonly onRecord: (record: RecordView, partition: number, producerId: number) => void
}

/** Reads ranges of a copy's target. Returns false if a range was not read completely. @throws KafkaError. */
export async function readOffsets(client: KafkaClient, { topic, ranges, signal, onRecord }: OffsetRead) {
  if (ranges.length === 0) return true
  const offsets = new OffsetSet(ranges)
  const spans = spanRanges(ranges)
  let isAvailable = false
  const { hasFailed } = await readNewest(client, topic, {
    signal,
    timeoutMs: TIMEOUT_MS,
    fetchBytes: spans.some(({ from, to }) => to - from >= MIN_LONG_RANGE) ? MIB : SMALL_FETCH_BYTES,
    skipsAborted: true,
    limit: (logs) => {
      isAvailable = spans.every((span) =>
        logs.some(
          ({ partition, from, to }) => partition === span.partition && from <= span.from && to >= span.to,
        ),
      )
      return logs.flatMap((log) => {
        const span = spans.find(({ partition }) => partition === log.partition)
        return span === undefined ? [] : { ...log, from: span.from, to: Math.min(span.to, log.to) }
      })
    },
    onRecord: (record, partition, producerId) => {
      if (offsets.has(partition, record.offset)) onRecord(record, partition, producerId)
    },
  })
  return isAvailable && !hasFailed
}
