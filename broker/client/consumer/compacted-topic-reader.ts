/**
 * Replays a compacted topic into the state of its caller: all committed records, in order per partition, including
 * tombstones. After `catchUp`, the state contains every record that was committed before the call.
 */
import { delay, describeError } from '../../base/index.ts'
import { KafkaError, LATEST_TIMESTAMP } from '../../protocol/index.ts'
import type { Admin } from '../admin/admin.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { CallOptions } from '../client-types.ts'
import type { Consumer, ConsumerOptions, ConsumerRecord } from './consumer-types.ts'

/** Delay after a failed read. */
const RETRY_DELAY_MS = 500
/** Maximum number of records that are applied without returning to `pollBatches`, which yields to the event loop. */
const MAX_RECORDS_PER_READ = 500

/** The options of a `CompactedTopicReader`. */
export interface CompactedTopicOptions {
  readonly topic: string
  /**
   * Applies a record; a null value is a tombstone. Copy the bytes that you keep. If the callback throws, waiting calls
   * reject with its error, and the reader passes the same record again later.
   */
  readonly onRecord: (record: ConsumerRecord) => void
  /** If false, the reader fetches only while a call waits. By default, it follows the topic after the first call. */
  readonly isFollowing?: boolean
}

/** The methods of the Kafka client that the reader needs. */
interface ReaderClient {
  readonly admin: Pick<Admin, 'listOffsets'>
  consumer(options: ConsumerOptions): Consumer
}

interface PartitionOffset {
  readonly partition: number
  readonly offset: number
}

interface Waiter {
  readonly endOffsets: readonly PartitionOffset[]
  readonly resolve: () => void
  readonly reject: (error: unknown) => void
}

/** Reads all partitions of one compacted topic from their start. */
export class CompactedTopicReader {
  readonly #client: ReaderClient
  readonly #core: ClientCore
  readonly #options: CompactedTopicOptions
  readonly #consumer: Consumer
  readonly #closeController = new AbortController()
  /** Aborts when the reader or its client is closed. */
  readonly #closeSignal: AbortSignal
  readonly #waiters = new Set<Waiter>()
  #partitionCount = 0
  #readLoop: Promise<void> | null = null

  constructor(client: ReaderClient, core: ClientCore, options: CompactedTopicOptions) {
    this.#client = client
    this.#core = core
    this.#options = options
    this.#consumer = client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
    this.#closeSignal = core.scope({ signal: this.#closeController.signal }).signal
  }

  /**
   * Resolves with true when the reader has applied all records before the last stable offsets, or with false if the
   * topic does not exist. With `waitsForTransactions`, it also waits for the transactions that are open, and for the
   * records after them. Each call finds added partitions. Rejects with REQUEST_TIMED_OUT after `timeoutMs` (default
   * 30,000).
   */
  async catchUp(options: CallOptions & { readonly waitsForTransactions?: boolean } = {}): Promise<boolean> {
    const { topic } = this.#options
    const scope = this.#createScope(options)
    const metadata = (await this.#core.metadata({ topics: [topic], fresh: true }, scope)).topics.get(topic)
    if (metadata === undefined || metadata.error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION') return false
    if (metadata.error !== null) throw metadata.error
    const endOffsets = await this.#client.admin.listOffsets(
      metadata.partitions.map(({ partition }) => ({ topic, partition, timestampMs: LATEST_TIMESTAMP })),
      {
        isolation: options.waitsForTransactions === true ? 'readUncommitted' : 'readCommitted',
        signal: scope.signal,
        timeoutMs: scope.remainingMs,
      },
    )
    for (const { error } of endOffsets) if (error !== null) throw error
    await this.#waitFor(endOffsets, scope)
    return true
  }

  /** Resolves when the reader has applied the record at this offset, for example one that the caller has just sent. */
  async waitUntilApplied({ partition, offset }: PartitionOffset, options: CallOptions = {}): Promise<void> {
    await this.#waitFor([{ partition, offset: offset + 1 }], this.#createScope(options))
  }

  /** Stops reading. Waiting calls reject with NETWORK_EXCEPTION. */
  async close(): Promise<void> {
    this.#closeController.abort(new KafkaError('NETWORK_EXCEPTION', 'The reader was closed'))
    await this.#readLoop
    await this.#consumer.close()
  }

  #createScope({ signal, ...options }: CallOptions): CallScope {
    const signals = [this.#closeSignal, ...(signal === undefined ? [] : [signal])]
    return this.#core.scope({ ...options, signal: AbortSignal.any(signals) })
  }

  async #waitFor(endOffsets: readonly PartitionOffset[], scope: CallScope): Promise<void> {
    scope.signal.throwIfAborted()
    this.#assignPartitions(endOffsets.reduce((count, { partition }) => Math.max(count, partition + 1), 0))
    const { promise, resolve, reject } = Promise.withResolvers<void>()
    const waiter = { endOffsets, resolve, reject }
    this.#waiters.add(waiter)
    this.#resolveWaiters()
    if (this.#shouldRead) this.#readLoop ??= this.#runReadLoop()
    try {
      await scope.race(promise, `Reading the topic ${this.#options.topic}`)
    } finally {
      this.#waiters.delete(waiter)
    }
  }

  #assignPartitions(partitionCount: number): void {
    if (partitionCount <= this.#partitionCount) return
    const { topic } = this.#options
    this.#partitionCount = partitionCount
    this.#consumer.assign(
      Array.from({ length: partitionCount }, (_, partition) => ({
        topic,
        partition,
        offset: this.#consumer.position(topic, partition) ?? 'earliest',
      })),
    )
  }

  get #shouldRead(): boolean {
    return !this.#closeSignal.aborted && (this.#waiters.size > 0 || (this.#options.isFollowing ?? true))
  }

  async #runReadLoop(): Promise<void> {
    const signal = this.#closeSignal
    do {
      try {
        await this.#applyNextRecords()
      } catch (error) {
        if (signal.aborted) break
        for (const { reject } of this.#waiters) reject(error)
        this.#waiters.clear()
        const { topic } = this.#options
        this.#core.logger.warn('reading a compacted topic failed', { topic, error: describeError(error) })
        await delay(this.#core.runtime.clock, RETRY_DELAY_MS, signal).catch(() => {}) // closing ends the loop
      }
    } while (this.#shouldRead)
    this.#readLoop = null
  }

  async #applyNextRecords(): Promise<void> {
    for (const batch of await this.#consumer.pollBatches({ signal: this.#closeSignal })) {
      const { topic, partition } = batch
      let recordCount = 0
      batch.read((record, { partitionLeaderEpoch: leaderEpoch }) => {
        this.#options.onRecord({ ...record.toRecord(), topic, partition, leaderEpoch })
        recordCount += 1
        return recordCount < MAX_RECORDS_PER_READ
      })
    }
    this.#resolveWaiters()
  }

  #resolveWaiters(): void {
    const isApplied = ({ partition, offset }: PartitionOffset) =>
      (this.#consumer.position(this.#options.topic, partition) ?? 0) >= offset
    for (const waiter of this.#waiters) {
      if (!waiter.endOffsets.every(isApplied)) continue
      this.#waiters.delete(waiter)
      waiter.resolve()
    }
  }
}
