/**
 * Reads one partition of `__consumer_offsets` within a budget. Its end comes first, without a gap, because the verdict needs
 * it. Of a log that is too large, it then reads stretches at regular times, and more where a group has stopped or started.
 */

import { KIB } from '#broker/base'
import type { TopicMetadata } from '#broker/client'
import { EARLIEST_TIMESTAMP, KafkaError, LATEST_TIMESTAMP } from '#broker/protocol'
import { OFFSETS_TOPIC } from '#broker/server'
import { incomplete, type WithCaveats } from '#contract/caveat'
import {
  type ClusterView,
  findOffsetsAtTimes,
  joinStretches,
  parseStretch,
  type Stretch,
  withFollowers,
} from '../../../engines/cluster/index.ts'
import { findEdges, type GroupLog, listCommits } from './past-commits.ts'

const FIRST_READ_OFFSETS = 200
const FIRST_READ_BYTES = 64 * KIB
const GROWTH_FACTOR = 8
const MAX_TAIL_ROUNDS = 8
/** The shares of the budget for the end of a large log, and for it and the regular stretches together. */
const TAIL_SHARE = 0.3
const REGULAR_SHARE = 0.7
/** A stretch should hold one commit of each consumer, which comes every 5 s by default. */
const STRETCH_MS = 7_000
const MIN_STRETCH_BYTES = 8 * KIB
const MAX_STRETCH_BYTES = 128 * KIB
const MAX_STRETCHES = 96
const EDGE_ROUNDS = 5
const CUTS_PER_EDGE = 3
const MAX_EDGES = 8
/** A range can need several fetches, because each ends with its segment. */
const MAX_FETCHES_PER_RANGE = 8

export interface LogQuery {
  readonly partition: TopicMetadata['partitions'][number]
  /** The commits of each wanted group, by `partitionKey`. */
  readonly groups: ReadonlyMap<string, ReadonlyMap<string, number>>
  readonly fromMs: number
  /** A verdict needs the log from this time on, without a gap. */
  readonly neededFromMs: number
  /** If true, only the end of the log is read, and no further back than `neededFromMs` requires. */
  readonly isEndOnly: boolean
  /** Those of the groups that have members. */
  readonly runningIds: readonly string[]
  readonly maxBytes: number
  /** True when it is time to make do with what has arrived. */
  readonly isLate: () => boolean
  readonly signal: AbortSignal
}

const END_NOT_READ = incomplete('limited', 'The most recent commits exceed the read limit.')

/** The result is complete if it reaches back to `neededFromMs`. It is null if nothing was read. @throws KafkaError. */
export async function readGroupLog(
  client: ClusterView,
  query: LogQuery,
): Promise<WithCaveats<GroupLog | null>> {
  const { partition, fromMs, neededFromMs, isEndOnly, maxBytes, isLate, signal } = query
  const place = { topic: OFFSETS_TOPIC, partition: partition.partition }
  const [startOffset = 0, endOffset = 0, timeOffset = 0] = await Promise.all(
    [EARLIEST_TIMESTAMP, LATEST_TIMESTAMP, fromMs].map(async (timestampMs) => {
      const options = { signal, isolation: 'readUncommitted' } as const
      const [row] = await withFollowers(client).admin.listOffsets([{ ...place, timestampMs }], options)
      if (row?.error) throw row.error
      return row?.offset
    }),
  )
  // The records before the period tell where the groups stood at its start.
  const firstOffset = Math.max(startOffset, (timeOffset < 0 ? endOffset : timeOffset) - FIRST_READ_OFFSETS)
  const reader = new RangeReader(client, query)
  let tailOffset = endOffset
  let count = FIRST_READ_OFFSETS
  for (let round = 0; round < MAX_TAIL_ROUNDS && count >= 1 && tailOffset > firstOffset; round += 1) {
    const from = Math.max(firstOffset, tailOffset - Math.floor(count))
    const isComplete = await reader.read(from, tailOffset)
    const tail = reader.stretches.at(-1)
    if (tail?.toOffset !== endOffset) return { value: null, caveats: [END_NOT_READ] }
    tailOffset = tail.fromOffset
    if (!isComplete || tail.compactedUntilMs > 0 || isLate() || (isEndOnly && coversNeed(tail, query))) break
    const fits = (tailOffset - firstOffset) * reader.bytesPerOffset <= 0.9 * reader.freeBytes
    const freeBytes = isEndOnly || fits ? reader.freeBytes : TAIL_SHARE * maxBytes - reader.spentBytes
    if (freeBytes < MIN_STRETCH_BYTES) break
    // A small sample can give a wrong size.
    count = Math.min(count * GROWTH_FACTOR ** (round + 1), (0.9 * freeBytes) / reader.bytesPerOffset)
  }
  const tail = reader.stretches.at(-1)
  if (tail === undefined) return { value: null, caveats: [] }
  if (!isEndOnly && tailOffset > firstOffset && tail.compactedUntilMs === 0 && !isLate())
    await sampleEarlier(client, reader, { ...query, tail, firstOffset })
  const { stretches } = reader
  const compactedUntilMs = Math.max(...stretches.map((stretch) => stretch.compactedUntilMs))
  const end = stretches.at(-1) ?? tail
  const isWhole = end.fromOffset === 0 && compactedUntilMs === 0
  return {
    value: { stretches, fromMs: Math.max(fromMs, stretches[0]?.fromMs ?? 0, compactedUntilMs), isWhole },
    caveats: isWhole || end.fromMs <= neededFromMs ? [] : [END_NOT_READ],
  }
}

/** A member that has been silent for longer may still be a sink, and only its earlier commits show that. */
function coversNeed({ entries, fromMs }: Stretch, { neededFromMs, runningIds }: LogQuery): boolean {
  const earlier = entries.filter(({ timeMs }) => timeMs < neededFromMs)
  return (
    fromMs < neededFromMs &&
    runningIds.every((id) => earlier.some((entry) => 'groupId' in entry && entry.groupId === id))
  )
}

async function sampleEarlier(
  client: ClusterView,
  reader: RangeReader,
  query: LogQuery & { readonly tail: Stretch; readonly firstOffset: number },
): Promise<void> {
  const { tail, firstOffset, groups, maxBytes, isLate, signal } = query
  const bytesPerMs = reader.spentBytes / Math.max(1, tail.toMs - tail.fromMs)
  const sizeBytes = Math.min(MAX_STRETCH_BYTES, Math.max(MIN_STRETCH_BYTES, bytesPerMs * STRETCH_MS))
  const lookUp = async (timesMs: readonly number[]) => {
    const search = { topic: OFFSETS_TOPIC, partition: query.partition.partition, timesMs }
    const options = { parallelCount: MAX_STRETCHES, isolation: 'readUncommitted', signal } as const
    const [found = []] = (await findOffsetsAtTimes(client, [search], options)).results
    return [...found]
      .map(([, row]) => row)
      .filter(({ error, offset }) => error === null && offset >= firstOffset)
  }
  const [first] = await lookUp([query.fromMs])
  const spanMs = tail.fromMs - Number(first?.timestampMs ?? query.fromMs)
  const count = Math.min(
    MAX_STRETCHES,
    Math.floor((REGULAR_SHARE * maxBytes - reader.spentBytes) / sizeBytes),
  )
  // The recent past gets more of them, because the chart opens with the last hour.
  const toTimeMs = (index: number) => Math.round(tail.fromMs - spanMs * (1 - index / count) ** 1.5)
  const rows = await lookUp(Array.from({ length: Math.max(0, count) }, (_, index) => toTimeMs(index)))
  const readAt = (offsets: readonly number[], limitOffset: number) => {
    const starts = [...new Set(offsets)].filter((offset) => offset < limitOffset).sort((a, b) => a - b)
    return Promise.all(
      starts.map((from, index) => reader.read(from, starts[index + 1] ?? limitOffset, sizeBytes)),
    )
  }
  const limitOffset = reader.stretches[0]?.fromOffset ?? 0
  await readAt(
    rows.map(({ offset }) => offset),
    limitOffset,
  )
  for (let roundCount = EDGE_ROUNDS; roundCount > 0 && !isLate(); roundCount -= 1) {
    const { stretches } = reader
    const edges = [...groups].flatMap(([groupId, currentOffsets]) =>
      findEdges(stretches, { commits: listCommits(stretches, groupId), currentOffsets }),
    )
    const edgeCount = Math.min(
      MAX_EDGES,
      Math.max(2, reader.freeBytes / roundCount / CUTS_PER_EDGE / sizeBytes),
    )
    await Promise.all(
      [...new Set(edges)].slice(0, edgeCount).map((index) => {
        const [from, to] = [stretches[index]?.toOffset ?? 0, stretches[index + 1]?.fromOffset ?? 0]
        if ((to - from) * reader.bytesPerOffset <= CUTS_PER_EDGE * sizeBytes) return reader.read(from, to)
        const toCut = (cut: number) => Math.floor(from + ((to - from) * (cut + 1)) / (CUTS_PER_EDGE + 1))
        return readAt(
          Array.from({ length: CUTS_PER_EDGE }, (_, cut) => toCut(cut)),
          to,
        )
      }),
    )
  }
}

/** Fetches ranges, and keeps to the budget. A broker sends at least one batch, so a large one can exceed it. */
class RangeReader {
  stretches: Stretch[] = []
  spentBytes = 0
  readonly #client: ClusterView
  readonly #query: LogQuery
  readonly #groupIds: ReadonlySet<string>
  /** Those of the last fetch, in which compaction has removed nothing. */
  bytesPerOffset = FIRST_READ_BYTES / FIRST_READ_OFFSETS

  constructor(client: ClusterView, query: LogQuery) {
    this.#client = client
    this.#query = query
    this.#groupIds = new Set(query.groups.keys())
  }

  get freeBytes(): number {
    return this.#query.maxBytes - this.spentBytes
  }

  /** With `limitBytes`, it sends one fetch. Returns true if it has reached `to`. */
  async read(fromOffset: number, to: number, limitBytes?: number): Promise<boolean> {
    const { partition, signal } = this.#query
    let from = fromOffset
    for (let count = limitBytes ? 1 : MAX_FETCHES_PER_RANGE; count > 0 && from < to; count -= 1) {
      const neededBytes = 1.05 * (to - from) * this.bytesPerOffset + MIN_STRETCH_BYTES
      const maxBytes = Math.floor(Math.min(limitBytes ?? Infinity, neededBytes, this.freeBytes))
      if (maxBytes < MIN_STRETCH_BYTES) break
      this.spentBytes += maxBytes
      const [response] = await this.#client.fetchBatches({
        broker: partition.leaderId,
        partitions: [{ topic: OFFSETS_TOPIC, partition: partition.partition, fetchOffset: from, maxBytes }],
        maxWaitMs: 0,
        minBytes: 0,
        maxBytes,
        // An open transaction of any group would hide all that follows it.
        isolation: 'readUncommitted',
        // The small read for a verdict is not worth the round trips of a new connection.
        ...(this.#query.isEndOnly ? { sharesConnection: true } : { isPipelined: true }),
        signal,
      })
      if (response === undefined || response.error)
        throw response?.error ?? new KafkaError('UNKNOWN_SERVER_ERROR')
      this.spentBytes += response.records.length - maxBytes
      const stretch = parseStretch(response.records, { from, to }, this.#groupIds)
      if (stretch === null) break
      if (limitBytes === undefined && stretch.compactedUntilMs === 0)
        this.bytesPerOffset = stretch.sizeBytes / (stretch.toOffset - from)
      this.stretches = joinStretches([...this.stretches, stretch])
      from = stretch.toOffset
    }
    return from >= to
  }
}
