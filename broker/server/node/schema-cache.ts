/**
 * Caches the schemas in the `_schemas` topic for broker-side schema validation. The broker reads this topic like any
 * client, so it sends no request to the schema registry. It reads the topic only when a produced record refers to an
 * unknown schema.
 */
import pLimit from 'p-limit'
import type { Logger } from '../../base/index.ts'
import type { Runtime } from '../../base/runtime/index.ts'
import {
  type CompactedTopicReader,
  KafkaClient,
  RETIRED_SUBJECT,
  type StoredSchema,
  schemaGuid,
} from '../../client/index.ts'
import { KafkaError, type SchemaIdOrGuid } from '../../protocol/index.ts'
import type { SchemaLookup } from '../handlers/produce/schema-lookup.ts'
import { parseSchemaChange, recordNameOf } from './schema-records.ts'

/** The topic of the built-in registry. */
export const SCHEMAS_TOPIC = '_schemas'

/** Timeout for reading new schemas. After the timeout, the produced batch fails with a retriable error. */
const READ_TIMEOUT_MS = 5_000

/** The dependencies of `SchemaCache`. */
export interface SchemaCacheOptions {
  readonly runtime: Runtime
  readonly logger: Logger
  readonly bootstrapServers: () => readonly string[]
}

/** Looks up registered schemas for schema validation. */
export class SchemaCache implements SchemaLookup {
  readonly #options: SchemaCacheOptions
  #client: KafkaClient | null = null
  #reader: CompactedTopicReader | null = null
  /** For each subject, maps each version to its schema id. */
  readonly #schemaIdsBySubject = new Map<string, Map<number, number>>()
  readonly #recordNamesBySchemaId = new Map<number, string>()
  readonly #idsByGuid = new Map<string, number>()
  readonly #inTurn = pLimit(1)
  /**
   * The queued read, or null if there is none. All cache misses that occur before this read starts share it.
   */
  #nextRead: Promise<void> | null = null

  constructor(options: SchemaCacheOptions) {
    this.#options = options
  }

  async isRegistered(
    idOrGuid: SchemaIdOrGuid,
    subjectForRecordName: (recordName: string) => string,
  ): Promise<boolean> {
    if (this.#isInCache(idOrGuid, subjectForRecordName)) return true
    await this.#refresh()
    return this.#isInCache(idOrGuid, subjectForRecordName)
  }

  async stop(): Promise<void> {
    await this.#client?.close()
    await this.#inTurn(() => {})
  }

  #isInCache(idOrGuid: SchemaIdOrGuid, subjectForRecordName: (recordName: string) => string): boolean {
    const id = typeof idOrGuid === 'number' ? idOrGuid : this.#idsByGuid.get(idOrGuid)
    if (id === undefined) return false
    // A serializer does not register its schema again after a reset.
    if (this.#schemaIdsBySubject.get(RETIRED_SUBJECT)?.has(id)) return true
    const versions = this.#schemaIdsBySubject.get(
      subjectForRecordName(this.#recordNamesBySchemaId.get(id) ?? ''),
    )
    return versions !== undefined && [...versions.values()].includes(id)
  }

  /** Reads the topic up to its current last stable offset. */
  #refresh(): Promise<void> {
    this.#nextRead ??= this.#inTurn(() => {
      this.#nextRead = null
      return this.#readNewSchemas()
    })
    return this.#nextRead
  }

  async #readNewSchemas(): Promise<void> {
    const { runtime, logger, bootstrapServers } = this.#options
    this.#client ??= new KafkaClient({
      bootstrapServers: bootstrapServers(),
      clientId: 'schema-validation',
      runtime,
      logger,
    })
    this.#reader ??= this.#client.compactedTopicReader({
      topic: SCHEMAS_TOPIC,
      isFollowing: false,
      onRecord: ({ key, value }) => {
        const change = parseSchemaChange(key, value)
        if (change !== null) this.#applySchemaChange(change.subject, change.version, change.stored)
      },
    })
    try {
      await this.#reader.catchUp({ timeoutMs: READ_TIMEOUT_MS })
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      throw new KafkaError('REQUEST_TIMED_OUT', `The registered schemas cannot be read: ${error.message}`)
    }
  }

  #applySchemaChange(subject: string, version: number, storedSchema: StoredSchema | null): void {
    const versions = this.#schemaIdsBySubject.getOrInsert(subject, new Map<number, number>())
    if (storedSchema === null) {
      versions.delete(version)
      return
    }
    versions.set(version, storedSchema.id)
    this.#recordNamesBySchemaId.set(storedSchema.id, recordNameOf(storedSchema))
    this.#idsByGuid.set(schemaGuid(storedSchema), storedSchema.id)
  }
}
