/**
 * Requests the schemas of fetched records together, so that a read does not wait for one id after the other. The read still calls
 * `load` for the schema that it needs next, so preloading changes no result.
 *
 * Each id is requested by itself. The registry's list of all schemas can have megabytes, and omits deleted subjects and other contexts.
 */

import { KafkaError, type RecordView, type SchemaIdOrGuid } from '#broker/protocol'
import { RecordDecoder, type TopicFormats } from './record-decoder.ts'
import type { Schemas } from './schema-matcher.ts'

/** Binary data can start like ever new ids, so only a few are requested until the registry has known one. */
const FIRST_PARALLEL_LOADS = 8
/** The number of connections to one registry. */
const MAX_PARALLEL_LOADS = 64
const MAX_PEEKED_RECORDS = 5_000
/** Half the number of cached decoders, so that a schema is still cached when the read reaches its record. */
const MAX_PENDING_IDS = 1_000

/** The records that a read will reach next, starting with the one that lacks its schema. */
export interface UnreadRecords {
  /** Stops when `visit` returns false. */
  peek(visit: (record: RecordView) => boolean): void
}

interface PreloaderOptions {
  readonly formats: TopicFormats
  /** `load` must not reject. */
  readonly schemas: Schemas & { load(key: SchemaIdOrGuid): Promise<unknown> }
  readonly signal?: AbortSignal | undefined
  /** The number of records after which the read ends. */
  readonly maxRecords?: number | undefined
  /** Default: true. */
  readonly needsValues?: boolean
}

export class SchemaPreloader {
  readonly #options: PreloaderOptions
  readonly #queuedKeys = new Set<SchemaIdOrGuid>()
  readonly #loadingKeys = new Set<SchemaIdOrGuid>()
  readonly #peekedSources = new WeakSet<UnreadRecords>()
  #maxLoadCount = FIRST_PARALLEL_LOADS

  constructor(options: PreloaderOptions) {
    this.#options = options
  }

  /** Call it when a record lacks its schema. It does not wait for the loads. */
  preload(records: UnreadRecords): void {
    const { formats, schemas, needsValues = true, maxRecords = MAX_PEEKED_RECORDS } = this.#options
    // Each part has its own decoder, because a decoder reports only the first missing schema of a record.
    const decoders = [{ value: 'text' } as const, ...(needsValues ? [{ key: 'text' } as const] : [])].map(
      (otherPart) => new RecordDecoder({ ...formats, ...otherPart }, schemas, { skipsDoubtfulIds: true }),
    )
    let mayBeKnown = this.#peekedSources.has(records)
    let remainingCount = Math.min(maxRecords, MAX_PEEKED_RECORDS)
    this.#peekedSources.add(records)
    records.peek((record) => {
      for (const decoder of decoders) {
        const key = findMissingKey(decoder, record)
        if (key === null) continue
        const isPending = this.#queuedKeys.has(key) || this.#loadingKeys.has(key)
        if (isPending && mayBeKnown) return false // the read has caught up with an earlier call
        if (!isPending) this.#queuedKeys.add(key)
        mayBeKnown = false
      }
      remainingCount -= 1
      return remainingCount > 0 && this.#queuedKeys.size < MAX_PENDING_IDS
    })
    this.#startLoads()
  }

  #startLoads(): void {
    for (const key of this.#queuedKeys) {
      if (this.#loadingKeys.size >= this.#maxLoadCount || this.#options.signal?.aborted) return
      this.#queuedKeys.delete(key)
      void this.#load(key)
    }
  }

  async #load(key: SchemaIdOrGuid): Promise<void> {
    const { schemas } = this.#options
    this.#loadingKeys.add(key)
    await schemas.load(key)
    this.#loadingKeys.delete(key)
    const isLoaded = 'codec' in (schemas.find(key) ?? {})
    this.#maxLoadCount = isLoaded
      ? Math.min(MAX_PARALLEL_LOADS, this.#maxLoadCount + FIRST_PARALLEL_LOADS)
      : 1
    // After a failure, the read decides whether another id is worth a request.
    if (!isLoaded) this.#queuedKeys.clear()
    this.#startLoads()
  }
}

function findMissingKey(decoder: RecordDecoder, record: RecordView): SchemaIdOrGuid | null {
  try {
    return decoder.prepare(record)
  } catch (error) {
    if (error instanceof KafkaError) return null // the read reports damaged headers
    throw error
  }
}
