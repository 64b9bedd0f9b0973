/**
 * Reads and writes the `_schemas` topic. The registry instances of a cluster do not elect a leader. Instead, they share
 * one transactional id, which acts as a lock. Before it writes, a registry initializes its producer, which fences the
 * other registries, and reads the topic to its end. A commit therefore succeeds only if the registry has seen all
 * earlier changes. This keeps schema ids unique.
 */

import pLimit from 'p-limit'
import { backoffMs, delay, type Logger, MIB } from '../../base/index.ts'
import {
  type CompactedTopicReader,
  KafkaClient,
  type KafkaClientOptions,
  type TransactionalProducer,
} from '../../client/index.ts'
import type { CompatibilityLevel } from '../../model/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { Acl } from '../../security/index.ts'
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
const BACKOFF = { firstMs: 25, maxMs: 1_000 }

/** A transaction takes several requests, so the writes that have arrived meanwhile share the next transaction. */
const MAX_WRITES_PER_COMMIT = 100

/** A broker learns of a new topic shortly after its creation. These values limit the wait for that. */
const MAX_TOPIC_LOOKUPS = 20
const TOPIC_LOOKUP_DELAY_MS = 100

/** Timeout for reading and applying committed records. */
const READ_TIMEOUT_MS = 15_000

/** The dependencies of `SchemaLog`. */
export interface SchemaLogOptions {
  readonly bootstrapServers: readonly string[]
  readonly runtime: KafkaClientOptions['runtime']
  readonly logger: Logger
  /** Like Confluent's `schema.compatibility.level`, it applies only while the topic contains no global level. */
  readonly defaultCompatibility?: CompatibilityLevel | undefined
}

interface ComputedWrite {
  readonly changes: readonly RegistryChange[]
  /** Gives the caller its result or its error. */
  readonly finish: () => void
}

/** Replays `_schemas` into `state`, and appends the changes of this registry to that topic. */
export class SchemaLog {
  readonly state: RegistryState
  readonly #options: SchemaLogOptions
  readonly #client: KafkaClient
  readonly #reader: CompactedTopicReader
  #producer: TransactionalProducer | null = null
  /** The writes that are not finished, in the order of their arrival. */
  readonly #queue: { readonly compute: () => ComputedWrite; readonly reject: (error: unknown) => void }[] = []
  /** Transactions run sequentially. */
  readonly #inTurn = pLimit(1)
  /** True after the records that existed at startup have been applied. */
  #isLoaded = false

  constructor(options: SchemaLogOptions) {
    this.#options = options
    this.state = new RegistryState(options.defaultCompatibility)
    const { bootstrapServers, runtime, logger } = options
    this.#client = new KafkaClient({ bootstrapServers, clientId: 'schema-registry', runtime, logger })
    this.#reader = this.#client.compactedTopicReader({
      topic: SCHEMAS_TOPIC,
      onRecord: ({ key, value }) => {
        const change = decodeChange(key, value)
        if (change !== null) this.state.apply(change)
      },
    })
  }

  /**
   * Starts to follow the topic, and waits until the reader reaches the end of `_schemas`. Does nothing after it has succeeded once, or
   * if the topic does not exist yet (the first write creates it). Rejects with KafkaError.
   */
  async load(): Promise<void> {
    if (!this.#isLoaded) await this.catchUp()
  }

  /** Waits until `state` contains what others have written to the topic. Rejects with KafkaError. */
  async catchUp(): Promise<void> {
    if (await this.#reader.catchUp({ timeoutMs: READ_TIMEOUT_MS })) this.#isLoaded = true
  }

  async stop(): Promise<void> {
    await this.#inTurn(() => {})
    await this.#producer?.close().catch(() => {}) // the cluster might already be down
    await this.#reader.close()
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
    const { promise, resolve, reject } = Promise.withResolvers<Result>()
    const compute = () => {
      const { result, changes } = computeChanges(this.state)
      return { changes, finish: () => resolve(result) }
    }
    this.#queue.push({ compute, reject })
    // Each turn finishes at least one write, unless earlier turns have finished all.
    void this.#inTurn(() => this.#writeQueued().catch((error: unknown) => this.#queue.shift()?.reject(error)))
    return promise
  }

  /** Commits the first writes of the queue in one transaction, and removes them. After a failure, they stay in the queue. */
  async #writeQueued(): Promise<void> {
    let maxCount = MAX_WRITES_PER_COMMIT
    for (let attempt = 1; this.#queue.length > 0; attempt += 1) {
      const producer = await this.#openProducer()
      const writes = this.#computeWrites(maxCount)
      const changes = writes.flatMap((write) => write.changes)
      try {
        if (changes.length > 0) await this.#commit(producer, changes)
        this.#queue.splice(0, writes.length)
        // A refusal also waits for the commit, because it can depend on an earlier write.
        for (const write of writes) write.finish()
        return
      } catch (error) {
        this.#producer = null
        await producer.close().catch(() => {}) // closing a fenced producer can fail
        if (!(error instanceof KafkaError) || attempt === MAX_WRITE_ATTEMPTS) throw error
        if (error.errorName === 'MESSAGE_TOO_LARGE') {
          if (writes.length === 1) throw error
          maxCount = 1
        }
        // Another registry has fenced this producer, or the commit's outcome is unknown. The retry first reads the
        // topic to its end.
        const { clock, random } = this.#options.runtime
        const delayMs = random.next() * backoffMs(BACKOFF, attempt)
        await delay(clock, delayMs)
      }
    }
  }

  /** Each write sees the versions that the earlier writes add. A write that changes anything else is the last. */
  #computeWrites(maxCount: number): ComputedWrite[] {
    return this.state.withDraftVersions((tryAdd) => {
      const writes: ComputedWrite[] = []
      for (const { compute, reject } of this.#queue.slice(0, maxCount)) {
        try {
          const { changes, finish } = compute()
          writes.push({ changes: [...this.state.highestIdChanges(changes), ...changes], finish })
          if (!changes.every(tryAdd)) break
        } catch (error) {
          writes.push({ changes: [], finish: () => reject(error) })
        }
      }
      return writes
    })
  }

  /**
   * Opens the producer if necessary. Initializing the producer fences the other registries and aborts their open
   * transactions.
   */
  async #openProducer(): Promise<TransactionalProducer> {
    if (this.#producer !== null) return this.#producer
    if (!this.#isLoaded) await createSchemasTopic(this.#client)
    const producer = this.#client.transactionalProducer({ transactionalId: TRANSACTIONAL_ID, lingerMs: 0 })
    await producer.init()
    await this.#catchUpWithExistingTopic()
    this.#producer = producer
    return producer
  }

  async #commit(producer: TransactionalProducer, changes: readonly RegistryChange[]): Promise<void> {
    await producer.begin()
    const sendResults = await Promise.all(
      changes.map((change) => producer.send({ topic: SCHEMAS_TOPIC, partition: 0, ...encodeChange(change) })),
    )
    await producer.commit()
    const offset = Math.max(...sendResults.map((sent) => sent.offset))
    await this.#reader.waitUntilApplied({ partition: 0, offset }, { timeoutMs: READ_TIMEOUT_MS })
  }

  async #catchUpWithExistingTopic(): Promise<void> {
    for (let lookup = 1; !(await this.#reader.catchUp({ timeoutMs: READ_TIMEOUT_MS })); lookup += 1) {
      if (lookup === MAX_TOPIC_LOOKUPS)
        throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION', `The topic ${SCHEMAS_TOPIC} does not exist`)
      await delay(this.#options.runtime.clock, TOPIC_LOOKUP_DELAY_MS)
    }
    this.#isLoaded = true
  }
}

/** Creates `_schemas`, unless it exists. Rejects with KafkaError. */
export async function createSchemasTopic({ admin }: KafkaClient): Promise<void> {
  const { brokers } = await admin.describeCluster()
  const [createResult] = await admin.createTopics([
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
