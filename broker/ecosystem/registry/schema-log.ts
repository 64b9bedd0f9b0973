/**
 * Reads and writes the `_schemas` topic. The registry instances of a cluster do not elect a leader. Instead, they share
 * one transactional id, which acts as a lock. Before it writes, a registry initializes its producer, which fences the
 * other registries, and reads the topic to its end. A commit therefore succeeds only if the registry has seen all
 * earlier changes. This keeps schema ids unique.
 */
import { assert } from '../../base/assert.ts'
import { describeError, type Logger } from '../../base/logger.ts'
import { MIB } from '../../base/units.ts'
import { KafkaClient, type KafkaClientOptions } from '../../client/index.ts'
import type { TransactionalProducer } from '../../client/producer/producer-types.ts'
import type { Acl } from '../../security/acl.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import { decodeChange, encodeChange, type RegistryChange } from './registry-record.ts'
import { RegistryState } from './registry-state.ts'

/** The topic that stores the schemas. Confluent's registry uses the same name. */
export const SCHEMAS_TOPIC = '_schemas'
const TRANSACTIONAL_ID = 'loupe-schema-registry'
const MAX_REPLICATION_FACTOR = 3

/** Maximum record size in `_schemas`. Kafka's default of 1 MiB is too small for some schemas. */
const MAX_RECORD_BYTES = 8 * MIB

/** Maximum number of attempts per write. An attempt fails if another registry writes at the same time. */
const MAX_WRITE_ATTEMPTS = 12
const FIRST_RETRY_DELAY_MS = 25
const MAX_RETRY_DELAY_MS = 1_000

/** Maximum duration of a poll. It is also the delay after a failed poll. */
const POLL_MS = 500

/** Timeout for reading and applying committed records. */
const READ_TIMEOUT_MS = 15_000

/** The dependencies of `SchemaLog`. */
export interface SchemaLogOptions {
  readonly bootstrapServers: readonly string[]
  readonly runtime: KafkaClientOptions['runtime']
  readonly logger: Logger
}

/** Replays `_schemas` into `state`, and appends the changes of this registry to that topic. */
export class SchemaLog {
  readonly state = new RegistryState()
  readonly #options: SchemaLogOptions
  readonly #client: KafkaClient
  readonly #abortController = new AbortController()
  #producer: TransactionalProducer | null = null
  /** Offset after the last applied record. */
  #position = 0
  #waiters: { readonly offset: number; readonly resolve: () => void }[] = []
  /** The promise of the most recently queued write. Writes run sequentially. */
  #lastWrite: Promise<unknown> = Promise.resolve()
  /** The background task that consumes the topic. It is null until the topic exists. */
  #readLoop: Promise<void> | null = null
  /** True after the records that existed at startup have been applied. */
  #isLoaded = false

  constructor(options: SchemaLogOptions) {
    this.#options = options
    const { bootstrapServers, runtime, logger } = options
    this.#client = new KafkaClient({ bootstrapServers, clientId: 'schema-registry', runtime, logger })
  }

  /**
   * Starts the read loop and waits until it reaches the end of `_schemas`. Does nothing after it has succeeded once, or
   * if the topic does not exist yet (the first write creates it). Rejects with KafkaError.
   */
  async load(): Promise<void> {
    if (this.#isLoaded) return
    const { topics } = await this.#client.metadata({ topics: [SCHEMAS_TOPIC], fresh: true })
    const error = topics.get(SCHEMAS_TOPIC)?.error ?? null
    if (error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION') return
    if (error !== null) throw error
    this.#readLoop ??= this.#runReadLoop()
    await this.refresh()
    this.#isLoaded = true
  }

  async stop(): Promise<void> {
    this.#abortController.abort()
    await this.#lastWrite.catch(() => {})
    await this.#producer?.close().catch(() => {}) // the cluster might already be down
    await this.#readLoop
    await this.#client.close()
  }

  /** Returns the ACLs of the cluster. Rejects with KafkaError. */
  acls(): Promise<readonly Acl[]> {
    return this.#client.admin.describeAcls()
  }

  /** Returns the cluster id, or null if the cluster has none. */
  async clusterId(): Promise<string | null> {
    return (await this.#client.admin.describeCluster()).clusterId
  }

  /** Waits until all records that were committed before this call are applied to `state`. */
  async refresh(): Promise<void> {
    const [endOffsetResult] = await this.#client.admin.listOffsets(
      [{ topic: SCHEMAS_TOPIC, partition: 0, timestampMs: -1 }],
      { isolation: 'readCommitted' },
    )
    assert(endOffsetResult !== undefined, 'listOffsets must return one result per query')
    if (endOffsetResult.error !== null) throw endOffsetResult.error
    await this.#waitUntilApplied(endOffsetResult.offset)
  }

  /**
   * Calls `computeChanges` with the current state and writes the changes that it returns. After the changes are applied
   * to `state`, resolves with the `result` that `computeChanges` returned. Retries if another registry has written in
   * the meantime. Rejects if `computeChanges` throws.
   */
  write<Result>(
    computeChanges: (state: RegistryState) => {
      readonly result: Result
      readonly changes: readonly RegistryChange[]
    },
  ): Promise<Result> {
    const task = this.#lastWrite.catch(() => {}).then(() => this.#write(computeChanges))
    this.#lastWrite = task
    return task
  }

  async #write<Result>(computeChanges: Parameters<typeof this.write<Result>>[0]): Promise<Result> {
    for (let attempt = 1; ; attempt += 1) {
      const producer = await this.#openProducer()
      const { result, changes } = computeChanges(this.state)
      if (changes.length === 0) return result
      try {
        await this.#commit(producer, [...this.state.highestIdChanges(changes), ...changes])
        return result
      } catch (error) {
        this.#producer = null
        await producer.close().catch(() => {}) // closing a fenced producer can fail
        if (!(error instanceof KafkaError) || attempt === MAX_WRITE_ATTEMPTS) throw error
        if (error.errorName === 'MESSAGE_TOO_LARGE') throw error
        // Another registry has fenced this producer, or the commit's outcome is unknown. The retry first reads the
        // topic to its end.
        const { clock, random } = this.#options.runtime
        const delayMs = random.next() * Math.min(MAX_RETRY_DELAY_MS, FIRST_RETRY_DELAY_MS * 2 ** attempt)
        await new Promise<void>((resolve) => void clock.after(delayMs, resolve))
      }
    }
  }

  /**
   * Opens the producer if necessary. Initializing the producer fences the other registries and aborts their open
   * transactions.
   */
  async #openProducer(): Promise<TransactionalProducer> {
    if (this.#producer !== null) return this.#producer
    if (this.#readLoop === null) {
      await this.#createTopic()
      // `load` would not start the loop if it asked a broker that does not know the new topic yet.
      this.#readLoop ??= this.#runReadLoop()
    }
    const producer = this.#client.transactionalProducer({ transactionalId: TRANSACTIONAL_ID, lingerMs: 0 })
    await producer.init()
    await this.refresh()
    this.#producer = producer
    return producer
  }

  async #createTopic(): Promise<void> {
    const { brokers } = await this.#client.admin.describeCluster()
    const [createResult] = await this.#client.admin.createTopics([
      {
        name: SCHEMAS_TOPIC,
        partitionCount: 1,
        replicationFactor: Math.min(MAX_REPLICATION_FACTOR, brokers.length),
        configs: new Map([
          ['cleanup.policy', 'compact'],
          ['max.message.bytes', String(MAX_RECORD_BYTES)],
        ]),
      },
    ])
    const error = createResult?.error ?? null
    if (error !== null && error.errorName !== 'TOPIC_ALREADY_EXISTS') throw error
  }

  async #commit(producer: TransactionalProducer, changes: readonly RegistryChange[]): Promise<void> {
    await producer.begin()
    const sendResults = await Promise.all(
      changes.map((change) => producer.send({ topic: SCHEMAS_TOPIC, partition: 0, ...encodeChange(change) })),
    )
    await producer.commit()
    await this.#waitUntilApplied(Math.max(...sendResults.map(({ offset }) => offset)) + 1)
  }

  async #runReadLoop(): Promise<void> {
    const consumer = this.#client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
    consumer.assign([{ topic: SCHEMAS_TOPIC, partition: 0, offset: 'earliest' }])
    while (!this.#abortController.signal.aborted) {
      try {
        const records = await consumer.poll({ maxWaitMs: POLL_MS, signal: this.#abortController.signal })
        for (const { key, value } of records) {
          const change = decodeChange(key, value)
          if (change !== null) this.state.apply(change)
        }
        this.#updatePosition(consumer.position(SCHEMAS_TOPIC, 0) ?? this.#position)
      } catch (error) {
        if (this.#abortController.signal.aborted) break
        this.#options.logger.warn('reading the schemas failed; trying again', { error: describeError(error) })
        await new Promise<void>((resolve) => void this.#options.runtime.clock.after(POLL_MS, resolve))
      }
    }
    await consumer.close()
  }

  #updatePosition(position: number): void {
    this.#position = position
    const readyWaiters = this.#waiters.filter(({ offset }) => offset <= position)
    this.#waiters = this.#waiters.filter(({ offset }) => offset > position)
    for (const { resolve } of readyWaiters) resolve()
  }

  /**
   * Waits until all records before `offset` are applied. Rejects with KafkaError REQUEST_TIMED_OUT after
   * `READ_TIMEOUT_MS`.
   */
  #waitUntilApplied(offset: number): Promise<void> {
    if (this.#position >= offset) return Promise.resolve()
    return new Promise((resolve, reject) => {
      const cancelTimeout = this.#options.runtime.clock.after(READ_TIMEOUT_MS, () => {
        this.#waiters = this.#waiters.filter((otherWaiter) => otherWaiter !== waiter)
        reject(new KafkaError('REQUEST_TIMED_OUT', 'The schemas could not be read'))
      })
      const waiter = {
        offset,
        resolve: () => {
          cancelTimeout()
          resolve()
        },
      }
      this.#waiters.push(waiter)
    })
  }
}
