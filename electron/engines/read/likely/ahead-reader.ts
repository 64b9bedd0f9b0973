/**
 * Reads ranges of a search before their turn. What it has searched goes into the `readAhead` of the partition's cursor, which then
 * passes over it. So each offset is searched once, by one of the two. It reports no failure: the cursor then
 * reads these offsets, and retries or reports.
 */
import { FetchedBatches, type FetchedPartition, type OffsetRange } from '#broker/client'
import { KafkaError } from '#broker/protocol'
import type { ScanInput } from '#contract/kafka/messages'
import { type Span, spanAll } from '#logic/records/offset-set'
import type { PartitionCursor } from '../scan/scan-cursor.ts'
import type { ScanRun } from '../scan/scan-run.ts'
import type { ScanSource } from '../scan/scan-run-options.ts'
import type { ScanPlan } from '../scan-ranges.ts'
import { sampleIds } from './id-samples.ts'
import type { Probe } from './rising-id.ts'

const FETCH_TIMEOUT_MS = 8_000
const MAX_THROTTLED_FETCHES = 20
/** A probe gets at least one whole batch. */
const PROBE_BYTES = 65_536

export interface AheadOptions {
  readonly client: ScanSource
  readonly input: ScanInput
  readonly run: ScanRun
  readonly plan: ScanPlan
  readonly signal: AbortSignal
}

export class AheadReader {
  /** The offsets of each partition, also those beyond `readLimit`. */
  readonly ranges: readonly OffsetRange[]
  partitionCount = 0
  readonly #options: AheadOptions
  readonly #cursors: ReadonlyMap<number, PartitionCursor>
  readonly #fetched = { sizeBytes: 0, offsetCount: 0, batchCount: 0 }

  constructor(options: AheadOptions) {
    const { run, plan } = options
    this.#options = options
    this.#cursors = new Map(run.cursors.map((cursor) => [cursor.partition, cursor]))
    this.ranges = plan.ranges
      .map(({ partition, from, to }) => {
        const deferred = plan.deferredRanges.filter((range) => range.partition === partition)
        return { partition, ...spanAll([{ from, to }, ...deferred]) }
      })
      .filter(({ from, to }) => from < to)
  }

  /** The averages of all fetches. */
  get sizes(): { readonly offsetBytes: number; readonly batchBytes: number } {
    const { sizeBytes, offsetCount, batchCount } = this.#fetched
    return {
      offsetBytes: sizeBytes / Math.max(1, offsetCount),
      batchBytes: sizeBytes / Math.max(1, batchCount),
    }
  }

  /** Returns the parts of a range that nothing has searched. */
  listUnread(range: OffsetRange): OffsetRange[] {
    return this.#cursors.get(range.partition)?.listUntouched(range) ?? []
  }

  /** Searches and samples the batches at an offset. @throws KafkaError. */
  async probe(range: OffsetRange, offset: number): Promise<Probe> {
    const { response, span } = await this.#fetch({ ...range, from: offset }, PROBE_BYTES)
    await this.#search(response, span)
    // The ids of an aborted transaction rise like all others, and a probe can lie inside one.
    const samples = await sampleIds(this.#open(response, span.from, true), this.#options.run.sampleTools)
    return { ...span, samples }
  }

  /** Searches the first unread batches of a range. Returns false if there are none. @throws KafkaError. */
  async readNext(range: OffsetRange, maxBytes: number, isUrgent: boolean): Promise<boolean> {
    const [unread] = this.listUnread(range)
    if (unread === undefined) return false
    const { response, span } = await this.#fetch(unread, maxBytes, isUrgent)
    await this.#search(response, span)
    return true
  }

  async #fetch({ partition, from, to }: OffsetRange, maxBytes: number, isUrgent = true) {
    const { client, input, plan, signal } = this.#options
    const { topic } = input
    const options = { signal, timeoutMs: FETCH_TIMEOUT_MS }
    const { partitions = [] } =
      (await client.metadata({ topics: [topic], ...options })).topics.get(topic) ?? {}
    this.partitionCount = partitions.length
    const { leaderId = -1, leaderEpoch = -1 } = partitions[partition] ?? {}
    if (leaderId < 0) throw new KafkaError('LEADER_NOT_AVAILABLE')
    const send = () =>
      ((isUrgent && client.aheadOf?.(topic)) || client).fetchBatches({
        ...options,
        broker: leaderId,
        partitions: [
          {
            topic,
            topicId: plan.topicId,
            partition,
            leaderEpoch,
            fetchOffset: from,
            endOffset: to,
            maxBytes,
          },
        ],
        maxWaitMs: 0,
        minBytes: 1,
        maxBytes,
        isolation: 'readCommitted', // only such a fetch lists the aborted transactions
      })
    let [response] = await send()
    // A broker that throttles answers without partitions, and then delays the next request.
    for (let count = 0; response === undefined && count < MAX_THROTTLED_FETCHES; count += 1)
      [response] = await send()
    if (response?.error !== null) throw response?.error ?? new KafkaError('THROTTLING_QUOTA_EXCEEDED')
    const batches = this.#open(response, from)
    batches.startAtBatch(0)
    const span = { from: batches.nextOffset, to: batches.endOffset }
    if (span.to <= from) throw new KafkaError('OFFSET_NOT_AVAILABLE')
    this.#fetched.sizeBytes += batches.sizeBytes
    this.#fetched.offsetCount += span.to - span.from
    this.#fetched.batchCount += batches.batchCount
    return { response, span }
  }

  async #search(response: FetchedPartition, span: Span): Promise<void> {
    const { run, signal } = this.#options
    const range = this.ranges.find(({ partition }) => partition === response.partition)
    const cursor = this.#cursors.get(response.partition)
    if (range === undefined || cursor === undefined) return
    const fetched = { ...range, from: Math.max(range.from, span.from), to: Math.min(range.to, span.to) }
    // The cursor can move on while a schema is loaded.
    for (let [part] = this.listUnread(fetched); part !== undefined; [part] = this.listUnread(fetched)) {
      signal.throwIfAborted()
      await run.searchAhead(cursor, part, this.#open(response, part.from))
    }
  }

  #open(response: FetchedPartition, offset: number, includesAborted = false): FetchedBatches {
    const markAbortedRecords = includesAborted || this.#options.input.isolation === 'readUncommitted'
    return new FetchedBatches(response, { offset, isolation: 'readCommitted', markAbortedRecords })
  }
}
