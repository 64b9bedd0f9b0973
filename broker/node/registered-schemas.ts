/**
 * The schemas in the `_schemas` topic, for broker-side schema validation. The broker reads this topic like any client,
 * so it sends no request to the schema registry. It reads the topic when it gets a record with an unknown schema, and
 * otherwise does nothing.
 */
import type { Logger } from '../base/logger.ts'
import type { Runtime } from '../base/runtime.ts'
import { type Consumer, KafkaClient } from '../client/index.ts'
import type { SchemaLookup } from '../handlers/produce/schema-lookup.ts'
import type { StoredSchema } from '../registry/registry-types.ts'
import { guidOf } from '../registry/schema-guid.ts'
import type { SchemaKey } from '../serde/schema-frame.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { recordNameOf, schemaChangeOf } from './schema-records.ts'

const TOPIC = '_schemas'

/** Maximum time to read new schemas. After this time, the batch fails with a retriable error. */
const READ_TIMEOUT_MS = 5_000

export interface RegisteredSchemasOptions {
  readonly runtime: Runtime
  readonly logger: Logger
  readonly bootstrapServers: () => readonly string[]
}

export class RegisteredSchemas implements SchemaLookup {
  readonly #options: RegisteredSchemasOptions
  #client: KafkaClient | null = null
  #consumer: Consumer | null = null
  /** The schema id of each version, by subject. */
  readonly #subjects = new Map<string, Map<number, number>>()
  readonly #recordNames = new Map<number, string>()
  readonly #idsByGuid = new Map<string, number>()
  /** The read that started last. Reads run one after another. */
  #lastRead: Promise<void> = Promise.resolve()
  /** The next read, if it has not started yet. All batches that arrive before it starts share it. */
  #nextRead: Promise<void> | null = null

  constructor(options: RegisteredSchemasOptions) {
    this.#options = options
  }

  async isRegistered(key: SchemaKey, subjectOf: (recordName: string) => string): Promise<boolean> {
    if (this.#isKnown(key, subjectOf)) return true
    await this.#refresh()
    return this.#isKnown(key, subjectOf)
  }

  async stop(): Promise<void> {
    await this.#client?.close()
    await this.#lastRead.catch(() => {}) // the caller of `isRegistered` has received the error
  }

  #isKnown(key: SchemaKey, subjectOf: (recordName: string) => string): boolean {
    const id = typeof key === 'number' ? key : this.#idsByGuid.get(key)
    if (id === undefined) return false
    const versions = this.#subjects.get(subjectOf(this.#recordNames.get(id) ?? ''))
    return versions !== undefined && [...versions.values()].includes(id)
  }

  /** Reads all schemas that are committed now. */
  #refresh(): Promise<void> {
    this.#nextRead ??= this.#lastRead
      .catch(() => {}) // the next read can succeed
      .then(() => {
        this.#nextRead = null
        this.#lastRead = this.#read()
        return this.#lastRead
      })
    return this.#nextRead
  }

  async #read(): Promise<void> {
    const { runtime, logger, bootstrapServers } = this.#options
    this.#client ??= new KafkaClient({
      bootstrapServers: bootstrapServers(),
      clientId: 'schema-validation',
      runtime,
      logger,
    })
    try {
      const query = { topic: TOPIC, partition: 0, timestampMs: -1 }
      const limits = { isolation: 'readCommitted', timeoutMs: READ_TIMEOUT_MS } as const
      const [end] = await this.#client.admin.listOffsets([query], limits)
      if (end?.error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION') return // no schema was registered
      if (end === undefined || end.error !== null) throw end?.error ?? new KafkaError('UNKNOWN_SERVER_ERROR')
      await this.#readUntil(this.#client, end.offset)
    } catch (error) {
      await this.#consumer?.close()
      this.#consumer = null
      if (!(error instanceof KafkaError)) throw error
      throw new KafkaError('REQUEST_TIMED_OUT', `The registered schemas cannot be read: ${error.message}`)
    }
  }

  async #readUntil(client: KafkaClient, endOffset: number): Promise<void> {
    const { clock } = this.#options.runtime
    const deadlineMs = clock.monotonicMs() + READ_TIMEOUT_MS
    if (this.#consumer === null) {
      this.#consumer = client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
      this.#consumer.assign([{ topic: TOPIC, partition: 0, offset: 'earliest' }])
    }
    const consumer = this.#consumer
    while ((consumer.position(TOPIC, 0) ?? 0) < endOffset) {
      const maxWaitMs = deadlineMs - clock.monotonicMs()
      if (maxWaitMs <= 0) throw new KafkaError('REQUEST_TIMED_OUT')
      for (const { key, value } of await consumer.poll({ maxWaitMs })) {
        const change = schemaChangeOf(key, value)
        if (change !== null) this.#apply(change.subject, change.version, change.stored)
      }
    }
  }

  #apply(subject: string, version: number, stored: StoredSchema | null): void {
    const versions = this.#subjects.get(subject) ?? new Map<number, number>()
    this.#subjects.set(subject, versions)
    if (stored === null) {
      versions.delete(version)
      return
    }
    versions.set(version, stored.id)
    this.#recordNames.set(stored.id, recordNameOf(stored))
    this.#idsByGuid.set(guidOf(stored), stored.id)
  }
}
