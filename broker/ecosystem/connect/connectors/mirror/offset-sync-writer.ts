/**
 * Writes the offset syncs of a task. They go out before the records are committed, so that a crash leaves no committed
 * record without its sync. A sync of records that are then aborted or repeated is harmless: it points before their next
 * copies, whose syncs replace it.
 */

import { describeError, fieldsOf, HOUR_MS, MIB, partitionKey } from '../../../../base/index.ts'
import type { Producer, TopicPartition } from '../../../../client/index.ts'
import { encodeOffsetSync, type OffsetRun, type OffsetSync } from './mirror-records.ts'
import type { Mirror } from './mirror-sides.ts'
import { appendRun, toRuns } from './offset-translator.ts'

const MAX_RUNS_PER_SYNC = 2_000
/** A commit waits this long for its syncs. When the source fails, its last records must still be committed. */
const MAX_WAIT_MS = 2_000
/** Compaction keeps one sync per partition. These configs keep an hour or a segment of them, and bound the topic. */
const TOPIC_CONFIGS = { 'segment.bytes': String(64 * MIB), 'min.compaction.lag.ms': String(HOUR_MS) }

/** The records that a task has read from a partition in one step. */
export interface ReadRange extends TopicPartition {
  readonly remoteTopicId: string | undefined
  readonly fromOffset: number
  readonly endOffset: number
  readonly offsets: readonly number[]
}

interface PendingRange extends Omit<ReadRange, 'offsets'> {
  /** Null until the target has acknowledged the records. */
  result: ReturnType<typeof toRuns> | null
}

interface PartitionRuns extends TopicPartition {
  readonly remoteTopicId: string | undefined
  runs: OffsetRun[]
  /** The last record that was copied. */
  lastCopy: Pick<OffsetSync, 'upstreamOffset' | 'downstreamOffset'> | null
  hasSync: boolean
}

/** Creates the topic if it is missing. */
export async function openOffsetSyncWriter(mirror: Mirror): Promise<OffsetSyncWriter> {
  const { names, settings } = mirror
  const side = mirror[names.offsetSyncsSide]
  const replicas = settings.number('offset-syncs.topic.replication.factor')
  await side.createInternalTopic(names.offsetSyncsTopic, replicas, TOPIC_CONFIGS).catch((error: unknown) => {
    if (error instanceof Error && names.offsetSyncsSide === 'source' && /authoriz/i.test(error.message))
      error.message += ' To only read from the source, set offset-syncs.topic.location=target.'
    throw error
  })
  return new OffsetSyncWriter(mirror, side.client.producer({ lingerMs: 0, allowAutoTopicCreation: false }))
}

/** Turns acknowledged records into syncs. */
export class OffsetSyncWriter {
  readonly #mirror: Mirror
  readonly #producer: Producer
  readonly #partitions = new Map<string, PartitionRuns>()
  /** In the order of reading. */
  readonly #pendingRanges: PendingRange[] = []

  constructor(mirror: Mirror, producer: Producer) {
    this.#mirror = mirror
    this.#producer = producer
  }

  /** Returns the function that takes the offsets of the records on the target. */
  track({ offsets, ...range }: ReadRange): (downstream: readonly (number | null)[]) => void {
    const pending: PendingRange = { ...range, result: null }
    this.#pendingRanges.push(pending)
    return (downstream) => {
      if ((downstream[0] ?? 0) < 0)
        this.#mirror.warn(
          'The target does not report the offsets of copies, as with acks=0, so group offsets in these records are not translated.',
        )
      pending.result = toRuns(range.fromOffset, { upstream: offsets, downstream })
    }
  }

  /** Never rejects: without a sync, a group only repeats records. */
  async flush(): Promise<void> {
    const { names, context, warn } = this.#mirror
    const firstOpen = this.#pendingRanges.findIndex(({ result }) => result === null)
    const ranges = this.#pendingRanges.splice(0, firstOpen < 0 ? this.#pendingRanges.length : firstOpen)
    const syncs = [...new Set(ranges.map((range) => this.#collect(range)))].flatMap(takeSyncs)
    if (syncs.length === 0) return
    const records = syncs.map((sync) => ({ ...encodeOffsetSync(sync), partition: 0 }))
    const end = Promise.withResolvers<void>()
    const cancelTimer = context.clock.after(MAX_WAIT_MS, () => end.resolve())
    void this.#producer
      .sendBatch(names.offsetSyncsTopic, records)
      .catch((error: unknown) => {
        const reason = describeError(fieldsOf(error)['cause'] ?? error)
        warn(`Offset syncs cannot be written, so groups may repeat records after a fail-over: ${reason}`)
      })
      .finally(() => end.resolve())
    await end.promise
    cancelTimer()
  }

  #collect({ topic, partition, remoteTopicId, fromOffset, endOffset, result }: PendingRange): PartitionRuns {
    const key = partitionKey({ topic, partition })
    const known = this.#partitions.get(key)
    const state: PartitionRuns =
      known !== undefined && known.remoteTopicId === remoteTopicId
        ? known
        : { topic, partition, remoteTopicId, runs: [], lastCopy: null, hasSync: false }
    this.#partitions.set(key, state)
    const { runs = [], nextFromOffset = fromOffset } = result ?? {}
    for (const run of runs) appendRun(state.runs, run)
    const lastRun = runs.at(-1)
    if (lastRun !== undefined) state.lastCopy = lastCopyOf(lastRun)
    if (nextFromOffset < endOffset && state.lastCopy !== null) {
      const downstreamOffset = state.lastCopy.downstreamOffset + 1
      appendRun(state.runs, {
        fromOffset: nextFromOffset,
        upstreamOffset: endOffset,
        downstreamOffset,
        count: 0,
      })
    }
    return state
  }
}

function takeSyncs(state: PartitionRuns): OffsetSync[] {
  const { topic, partition, remoteTopicId, runs, lastCopy } = state
  const [first] = runs
  if (first === undefined || lastCopy === null) return []
  // Java translates no offset before the first sync, so the first record gets its own.
  const chunks = state.hasSync ? [] : [[{ ...first, count: 1 }]]
  for (let index = 0; index < runs.length; index += MAX_RUNS_PER_SYNC)
    chunks.push(runs.slice(index, index + MAX_RUNS_PER_SYNC))
  state.hasSync = true
  state.runs = []
  return chunks.map((chunk) => {
    const lastRun = chunk.findLast(({ count }) => count > 0)
    return {
      topic,
      partition,
      remoteTopicId,
      ...(lastRun === undefined ? lastCopy : lastCopyOf(lastRun)),
      runs: chunk,
    }
  })
}

function lastCopyOf({ upstreamOffset, downstreamOffset, count }: OffsetRun) {
  return { upstreamOffset: upstreamOffset + count - 1, downstreamOffset: downstreamOffset + count - 1 }
}
