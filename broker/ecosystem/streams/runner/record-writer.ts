import { KIB } from '../../../base/index.ts'
import type {
  BatchRecord,
  BulkProducer,
  Producer,
  SentBatch,
  TransactionalProducer,
} from '../../../client/index.ts'
import { withOrderHeader } from '../order/order-header.ts'
import type { TopicOutput, TopicRef } from '../task/task-context.ts'
import type { RunContext } from './runner-types.ts'
import type { TopicPlan } from './topic-plan.ts'
import { createWriteCheck } from './write-limits.ts'

/** As in Kafka Streams. Until then, the open transaction of a dead process blocks its successor and the readers. */
const TRANSACTION_TIMEOUT_MS = 10_000
const PRODUCER_OPTIONS = { batchBytes: 256 * KIB, lingerMs: 50, allowAutoTopicCreation: false }

/** Collects the output of all tasks, and sends it in bulk. With a transactional id, the first send begins a transaction. */
export class RecordWriter {
  readonly #run: RunContext
  readonly #producer: BulkProducer & Pick<Producer, 'close'>
  readonly #transactions: TransactionalProducer | null
  readonly #flush: () => Promise<void>
  readonly #buffers = new Map<string, { records: BatchRecord[] }>()
  #sends: Promise<void>[] = []
  #failure: { readonly error: unknown } | null = null
  #isInTransaction = false

  constructor(run: RunContext, transactionalId: string | null) {
    const { options } = run
    this.#run = run
    if (transactionalId === null) {
      const producer = options.client.producer(PRODUCER_OPTIONS)
      this.#producer = producer
      this.#transactions = null
      this.#flush = () => producer.flush()
    } else {
      this.#transactions = options.client.transactionalProducer({
        ...PRODUCER_OPTIONS,
        transactionalId,
        transactionTimeoutMs: TRANSACTION_TIMEOUT_MS,
      })
      this.#producer = this.#transactions
      this.#flush = () => Promise.resolve()
    }
  }

  /** True if records were written since the last commit. */
  get hasOutput(): boolean {
    return this.#sends.length > 0 || [...this.#buffers.values()].some(({ records }) => records.length > 0)
  }

  /** Ends the transaction that an earlier producer with this id left open. */
  async init(signal: AbortSignal): Promise<void> {
    await this.#transactions?.init({ signal })
  }

  output(plan: TopicPlan, topic: TopicRef): TopicOutput {
    const { name, partitionCount } = plan.get(topic)
    const buffer = this.#buffers.get(name) ?? { records: [] }
    this.#buffers.set(name, buffer)
    const limits = plan.limitsOf(topic)
    const check = limits && createWriteCheck(limits, this.#run.options.runtime.clock)
    const isSorted = topic.isInternal && !this.#run.order.isCyclic(topic)
    const run = this.#run
    const { clock } = run.options.runtime
    // Reading the clock for each record would take long, so the limit is that of the start.
    let keptFromMs = topic.isInternal || limits === undefined ? -1 : clock.nowMs() - limits.retentionMs
    return {
      partitionCount,
      write(written, stamp) {
        if (written.timestampMs < keptFromMs) {
          keptFromMs = -1
          run.warn(
            `retention ${name}`,
            `Results are older than the retention.ms of ${name}, so the broker can delete them at once. Raise it, or set it to -1.`,
          )
        }
        const record = isSorted ? { ...written, headers: withOrderHeader(written.headers, stamp) } : written
        return check?.(record) ?? void buffer.records.push(record)
      },
    }
  }

  /** Hands the collected records to the producer, and waits while its buffer is full. */
  async sendCollected(): Promise<void> {
    for (const [topic, buffer] of this.#buffers) {
      const { records } = buffer
      buffer.records = []
      if (records.length > 0) await this.send(topic, records)
    }
  }

  async send(
    topic: string,
    records: readonly BatchRecord[],
    onSent?: (sent: SentBatch) => void,
  ): Promise<void> {
    if (this.#failure !== null) throw this.#failure.error
    await this.#begin()
    if (!this.#producer.hasBufferSpace()) await this.#producer.waitForBufferSpace()
    this.#sends.push(
      this.#producer.sendBatch(topic, records).then(onSent, (error: unknown) => {
        this.#failure ??= { error }
      }),
    )
  }

  /** Resolves when all records are written. `saveOffsets` runs inside the transaction, or else after the records. */
  async commit(saveOffsets: (transactions: TransactionalProducer | null) => Promise<void>): Promise<void> {
    await this.sendCollected()
    try {
      if (this.#transactions !== null) {
        await this.#begin()
        await saveOffsets(this.#transactions)
        await this.#transactions.commit()
        this.#isInTransaction = false
      }
      await this.#flush()
      await Promise.all(this.#sends.splice(0))
    } catch (error) {
      // The error of a record explains more than the error of the commit.
      this.#failure ??= { error }
    }
    if (this.#failure !== null) throw this.#failure.error
    if (this.#transactions === null) await saveOffsets(null)
  }

  /** Aborts an open transaction. */
  close(): Promise<void> {
    return this.#producer.close()
  }

  async #begin(): Promise<void> {
    if (this.#transactions === null || this.#isInTransaction) return
    await this.#transactions.begin()
    this.#isInTransaction = true
  }
}
