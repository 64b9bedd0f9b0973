/**
 * The batches that reads of remote clusters have fetched, in the memory of the main thread. The store does not know whether they
 * are still true: `kept-partition.ts` asks the cluster before each read uses them.
 */
import { randomUUID } from 'node:crypto'
import { MessageChannel } from 'node:worker_threads'
import { type CancelTimer, type Clock, MINUTE_MS } from '#broker/base'
import type { BatchHeader } from '#broker/protocol'
import { type BatchRun, listBatches, sliceRun } from './batch-run.ts'

const MAX_IDLE_MS = 10 * MINUTE_MS
/** A topic that was used within this time is still being read. */
const IN_USE_MS = 5_000
/** The objects of a run and of an aborted batch count too, which limits their number. */
const OVERHEAD_BYTES = { run: 1_024, abortedBatch: 64 }

export interface KeptPlace {
  /** Stands for one login of one connection. */
  readonly scopeId: string
  readonly topic: string
  readonly topicId: string
  readonly partition: number
  /** Only an election can truncate a log, so the batches of different leaders are never mixed. */
  readonly leaderEpoch: number
}

export interface KeptRange {
  readonly from: number
  readonly to: number
  readonly maxBytes: number
}

interface KeptRun extends BatchRun {
  readonly lastBatch: BatchHeader
  readonly sizeBytes: number
}

interface KeptTopic {
  readonly scopeId: string
  readonly topic: string
  /** The runs are sorted, and do not overlap. */
  readonly partitions: Map<number, { readonly leaderEpoch: number; readonly runs: KeptRun[] }>
  sizeBytes: number
  usedAtMs: number
}

export class BatchStore {
  readonly #clock: Clock
  readonly #scopeIds = new Set<string>()
  /** The least recently used comes first. */
  readonly #topics = new Map<string, KeptTopic>()
  #maxBytes: number
  #sizeBytes = 0
  #cancelTimer: CancelTimer | null = null

  constructor(clock: Clock, maxBytes: number) {
    this.#clock = clock
    this.#maxBytes = maxBytes
  }

  get sizeBytes(): number {
    return this.#sizeBytes
  }

  get maxBytes(): number {
    return this.#maxBytes
  }

  resize(maxBytes: number): void {
    this.#maxBytes = maxBytes
    this.#shrink()
  }

  openScope(): string {
    const scopeId = randomUUID()
    this.#scopeIds.add(scopeId)
    return scopeId
  }

  /** Forgets the batches of the scope, and ignores those that are still on their way. */
  closeScope(scopeId: string): void {
    this.#scopeIds.delete(scopeId)
    this.#removeTopics((kept) => kept.scopeId === scopeId)
  }

  forgetTopic(scopeId: string, topic: string): void {
    this.#removeTopics((kept) => kept.scopeId === scopeId && kept.topic === topic)
  }

  /** Returns the header of the newest batch, or null if none is kept. */
  findNewest(place: KeptPlace): BatchHeader | null {
    return this.#findRuns(place).at(-1)?.lastBatch ?? null
  }

  /** Forgets the runs that end at or before an offset. */
  forgetBefore(place: KeptPlace, offset: number): null {
    const runs = this.#findRuns(place)
    const key = toTopicKey(place)
    while (runs[0] !== undefined && runs[0].to <= offset) this.#removeFirst(key, runs)
    return null
  }

  /** Returns batches from the start of the range on. If there are none, returns the next offset that is kept. */
  take(place: KeptPlace, range: KeptRange): BatchRun | number {
    const run = this.#findRuns(place).find(({ to }) => to > range.from)
    if (run === undefined) return Number.POSITIVE_INFINITY
    return run.from > range.from ? run.from : (sliceRun(run, range) ?? run.to)
  }

  /** Keeps the batches up to the next run. Returns false if the store has no room for batches as old as these. */
  put(place: KeptPlace, fetched: BatchRun): boolean {
    const { scopeId, topic, partition, leaderEpoch } = place
    if (!this.#scopeIds.has(scopeId)) return false
    const key = toTopicKey(place)
    const known = this.#findRuns(place)
    let from = fetched.from
    for (const run of known) if (run.from <= from) from = Math.max(from, run.to)
    const to = known.find((run) => run.from > from)?.from ?? fetched.to
    const slice = sliceRun(fetched, { from, to })
    const lastBatch = slice && [...listBatches(slice)].at(-1)
    if (slice === null || !lastBatch) return true
    const kept: KeptTopic = this.#topics.get(key) ?? {
      scopeId,
      topic,
      partitions: new Map(),
      sizeBytes: 0,
      usedAtMs: this.#clock.monotonicMs(),
    }
    const log = kept.partitions.get(partition) ?? { leaderEpoch, runs: [] }
    if (log.leaderEpoch !== leaderEpoch) return false
    this.#topics.set(key, kept)
    kept.partitions.set(partition, log)
    const overheadBytes = OVERHEAD_BYTES.run + slice.abortedBatches.length * OVERHEAD_BYTES.abortedBatch
    const run = { ...slice, lastBatch, sizeBytes: slice.bytes.length + overheadBytes }
    log.runs.splice(log.runs.findLastIndex((other) => other.to <= run.to) + 1, 0, run)
    kept.sizeBytes += run.sizeBytes
    this.#sizeBytes += run.sizeBytes
    this.#cancelTimer ??= this.#clock.every(MINUTE_MS / 2, () =>
      this.#removeTopics(({ usedAtMs }) => this.#clock.monotonicMs() - usedAtMs >= MAX_IDLE_MS),
    )
    this.#shrink()
    return log.runs.includes(run)
  }

  /** Counts as a use of the topic. Forgets the batches of an earlier leader. */
  #findRuns(place: KeptPlace): KeptRun[] {
    const key = toTopicKey(place)
    const kept = this.#topics.get(key)
    if (kept === undefined) return []
    kept.usedAtMs = this.#clock.monotonicMs()
    this.#topics.delete(key)
    this.#topics.set(key, kept)
    const log = kept.partitions.get(place.partition)
    if (log === undefined || log.leaderEpoch === place.leaderEpoch) return log?.runs ?? []
    while (log.runs.length > 0) this.#removeFirst(key, log.runs)
    return []
  }

  /** Removes the oldest records of the topic that was used longest ago. If all are being read, the largest gives way. */
  #shrink(): void {
    while (this.#sizeBytes > this.#maxBytes) {
      const [key, kept] = [...this.#topics].reduce((chosen, other) =>
        this.#clock.monotonicMs() - chosen[1].usedAtMs < IN_USE_MS && other[1].sizeBytes > chosen[1].sizeBytes
          ? other
          : chosen,
      )
      const timeOf = (runs: readonly KeptRun[]) => runs[0]?.lastBatch.maxTimestampMs ?? 0
      const { runs } = [...kept.partitions.values()].reduce((oldest, other) =>
        timeOf(other.runs) < timeOf(oldest.runs) ? other : oldest,
      )
      this.#removeFirst(key, runs)
    }
  }

  #removeTopics(test: (kept: KeptTopic) => boolean): void {
    for (const [key, kept] of this.#topics)
      for (const { runs } of test(kept) ? kept.partitions.values() : [])
        while (runs.length > 0) this.#removeFirst(key, runs)
  }

  /** A partition and a topic end with their last run. */
  #removeFirst(key: string, runs: KeptRun[]): void {
    const [kept, run] = [this.#topics.get(key), runs.shift()]
    if (kept === undefined || run === undefined) return
    kept.sizeBytes -= run.sizeBytes
    this.#sizeBytes -= run.sizeBytes
    release(run.bytes)
    if (runs.length > 0) return
    for (const [partition, log] of kept.partitions) if (log.runs === runs) kept.partitions.delete(partition)
    if (kept.partitions.size === 0) this.#topics.delete(key)
    if (this.#topics.size > 0) return
    this.#cancelTimer?.()
    this.#cancelTimer = null
  }
}

const toTopicKey = ({ scopeId, topicId }: KeptPlace) => `${scopeId} ${topicId}`

let closedPort: MessageChannel['port1'] | undefined

/** Frees the bytes now, because an idle thread may not collect its garbage for hours. A closed port drops what it is given. */
function release({ buffer }: Uint8Array): void {
  if (closedPort === undefined) {
    closedPort = new MessageChannel().port1
    closedPort.close()
  }
  if (buffer instanceof ArrayBuffer) closedPort.postMessage(null, [buffer])
}
