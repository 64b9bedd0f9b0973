/**
 * Loads and caches the decoders for the schemas of one registry. Decoding is synchronous, so each schema must be loaded
 * first. Failures are cached briefly. As a result, thousands of records with the same unknown schema id cause only one
 * request, and an unreachable registry causes only one timeout.
 */
import type { Clock } from '#broker/base/clock'
import { describeError } from '#broker/base/logger'
import { openSchemaCodec } from '#broker/serde/open-schema-codec'
import type { SchemaCodec, SchemaText } from '#broker/serde/schema-codec'
import type { SchemaIdOrGuid } from '#broker/serde/schema-frame'
import { AppError } from '#contract/errors'
import type { ClusterAddress } from './cluster-access.ts'
import { RegistryClient } from './registry-client.ts'

/** Timeout of each registry request. */
const SCHEMA_TIMEOUT_MS = 3_000

/** Maximum number of registries whose schemas are in memory. The oldest is removed first. */
const MAX_REGISTRIES = 16

/** Maximum number of decoders. The oldest is removed first. */
const MAX_DECODERS = 2_000

/** After this time, a schema that could not be loaded is requested again. */
const FAILURE_CACHE_TTL_MS = 30_000

/** After this time, requests to an unreachable registry are retried. */
const OUTAGE_BACKOFF_MS = 10_000

/**
 * Maximum number of cached failures. At this limit, no new schemas are requested. Such a large number of failures
 * suggests that the payloads are arbitrary binary data that starts with a magic byte by chance.
 */
const MAX_FAILURES = 50

type MonotonicClock = Pick<Clock, 'monotonicMs'>

/** Returns the cached decoders for the registry of a cluster, or null if the cluster has no registry. */
export type SchemaCache = (address: Pick<ClusterAddress, 'schemaRegistry'>) => SchemaDecoders | null

export function createSchemaCache(clock: MonotonicClock): SchemaCache {
  const cache = new Map<string, SchemaDecoders>()
  return ({ schemaRegistry }) => {
    if (schemaRegistry === null) return null
    const key = JSON.stringify(schemaRegistry)
    const decoders =
      cache.get(key) ??
      new SchemaDecoders(new RegistryClient(schemaRegistry, { timeoutMs: SCHEMA_TIMEOUT_MS }), clock)
    cache.set(key, decoders)
    const [oldestKey] = cache.keys()
    if (cache.size > MAX_REGISTRIES && oldestKey !== undefined) cache.delete(oldestKey)
    return decoders
  }
}

export type SchemaDecoder =
  | { readonly schema: SchemaText; readonly codec: SchemaCodec }
  /** Why payloads with this schema cannot be decoded. */
  | { readonly reason: string }

interface Failure {
  readonly reason: string
  readonly expiresAtMs: number
}

export class SchemaDecoders {
  readonly registry: RegistryClient
  readonly #clock: MonotonicClock
  readonly #decoders = new Map<SchemaIdOrGuid, SchemaDecoder>()
  readonly #failures = new Map<SchemaIdOrGuid, Failure>()
  #outage: Failure | null = null

  constructor(registry: RegistryClient, clock: MonotonicClock) {
    this.registry = registry
    this.#clock = clock
  }

  /** Returns the cached decoder or failure for a schema, or undefined if the schema must be loaded first. */
  find(key: SchemaIdOrGuid): SchemaDecoder | undefined {
    const decoder = this.#decoders.get(key)
    if (decoder !== undefined) return decoder
    const nowMs = this.#clock.monotonicMs()
    for (const [failedKey, { expiresAtMs }] of this.#failures)
      if (expiresAtMs <= nowMs) this.#failures.delete(failedKey)
    const failure = this.#failures.get(key)
    if (failure !== undefined) return failure
    if (this.#outage !== null && this.#outage.expiresAtMs > nowMs) return this.#outage
    if (this.#failures.size < MAX_FAILURES) return undefined
    return {
      reason: `Schema ${key} was not requested, because ${MAX_FAILURES} other schema lookups have just failed.`,
    }
  }

  /** Loads a schema. Never rejects: after a failure, `find` returns the reason. */
  async load(key: SchemaIdOrGuid): Promise<SchemaDecoder> {
    const cachedDecoder = this.find(key)
    if (cachedDecoder !== undefined) return cachedDecoder
    try {
      const schema = await this.registry.schema(key)
      const decoder = { schema, codec: openSchemaCodec(schema) }
      this.#decoders.set(key, decoder)
      const [oldestKey] = this.#decoders.keys()
      if (this.#decoders.size > MAX_DECODERS && oldestKey !== undefined) this.#decoders.delete(oldestKey)
      return decoder
    } catch (error) {
      return this.#cacheFailure(key, error)
    }
  }

  #cacheFailure(key: SchemaIdOrGuid, error: unknown): Failure {
    const nowMs = this.#clock.monotonicMs()
    const code = error instanceof AppError ? error.code : null
    if (code === 'not-connected' || code === 'timeout') {
      this.#outage = { reason: describeError(error), expiresAtMs: nowMs + OUTAGE_BACKOFF_MS }
      return this.#outage
    }
    const reason =
      code === 'not-found'
        ? `The schema registry has no schema with the id ${key}.`
        : `Schema ${key} cannot be used: ${describeError(error)}`
    const failure = { reason, expiresAtMs: nowMs + FAILURE_CACHE_TTL_MS }
    this.#failures.set(key, failure)
    return failure
  }
}
