/** Reads ranges of offsets completely. A query must not run on partial data, so every failure ends the read. */
import { setImmediate } from 'node:timers/promises'
import { type KafkaClient, type OffsetRange, RecordReader, type RecordView, systemRuntime } from '#broker'
import { ChangeNotifier } from '#broker/base/change-notifier'
import { AppError } from '#contract/errors'
import { toAppError } from '../cluster-access.ts'

const FETCH_WAIT_MS = 100
export const MAX_FAILING_MS = 10_000
/** The read yields to the event loop after this many records, so that it can be cancelled. */
const SLICE_RECORDS = 2_000
/** Limits the memory for fetched records. */
const MAX_OPEN_PARTITIONS = 32

export interface RangeRead {
  readonly client: KafkaClient
  readonly topic: string
  readonly ranges: readonly OffsetRange[]
  readonly maxRecords?: number | undefined
  readonly signal: AbortSignal
  /** If the callback returns a promise, it is called again with the same record after the promise resolves. */
  readonly visit: (record: RecordView, partition: number) => Promise<unknown> | null
}

/** Reads committed records. @throws AppError not-found for a deleted topic, not-connected, broker-error. */
export async function readRanges({
  client,
  topic,
  ranges,
  maxRecords = Number.POSITIVE_INFINITY,
  signal: callSignal,
  visit,
}: RangeRead): Promise<void> {
  const changes = new ChangeNotifier()
  const failure = new AbortController()
  const signal = AbortSignal.any([callSignal, failure.signal])
  const reader = new RecordReader(client, {
    runtime: systemRuntime,
    isolation: 'readCommitted',
    outOfRange: 'continue',
    maxWaitMs: FETCH_WAIT_MS,
    maxFailureMs: MAX_FAILING_MS,
    fetchTimeoutMs: MAX_FAILING_MS,
    onChange: () => changes.notify(),
    onFailure: ({ partition }, { error, isPermanent }) => {
      if (!isPermanent) return
      failure.abort(
        error.errorName.startsWith('UNKNOWN_TOPIC')
          ? new AppError('not-found', `The topic ${topic} was deleted while the query read it.`)
          : toAppError(error, `Reading partition ${partition} of ${topic}`),
      )
    },
  })
  const pendingRanges = ranges.filter(({ from, to }) => to > from)
  const openReaders = new Set<ReturnType<RecordReader['open']>>()
  let count = 0
  try {
    while (openReaders.size + pendingRanges.length > 0 && count < maxRecords) {
      signal.throwIfAborted()
      for (const { partition, from, to } of pendingRanges.splice(0, MAX_OPEN_PARTITIONS - openReaders.size))
        openReaders.add(reader.open({ topic, partition }, { offset: from, endOffset: to }))
      reader.sendFetches()
      const next = [...openReaders].find(({ hasBufferedBatches, isAtEnd }) => hasBufferedBatches || isAtEnd)
      if (next === undefined) {
        await changes.wait(systemRuntime.clock, MAX_FAILING_MS, signal)
        continue
      }
      let loading: Promise<unknown> | null = null
      next.read((record) => {
        loading = visit(record, next.partition)
        if (loading !== null) return 'again'
        count += 1
        return count < maxRecords && count % SLICE_RECORDS !== 0
      })
      if (next.isAtEnd) {
        openReaders.delete(next)
        reader.remove(next)
      }
      await (loading ?? setImmediate())
    }
  } finally {
    reader.close()
  }
}

export function countOffsets(ranges: readonly OffsetRange[]): number {
  return ranges.reduce((sum, { from, to }) => sum + Math.max(0, to - from), 0)
}

/** Returns the last `count` offsets, divided evenly among the partitions. A short partition contributes all it has. */
export function newestOffsets(ranges: readonly OffsetRange[], count: number): OffsetRange[] {
  let remainingCount = count
  return ranges
    .toSorted((a, b) => a.to - a.from - (b.to - b.from))
    .map((range, index) => {
      const share = Math.min(countOffsets([range]), Math.ceil(remainingCount / (ranges.length - index)))
      remainingCount -= share
      return { ...range, from: range.to - share }
    })
}
