/**
 * Loads and caches the decoders for the schemas of one registry. Decoding is synchronous, so each schema must be loaded
 * first. Failures are cached briefly. As a result, thousands of records with the same unknown schema id cause only one
 * request, and an unreachable registry causes only one timeout.
 */

import { z } from 'zod'
import { systemRuntime } from '#broker'
import { BoundedCache } from '#broker/base/bounded-cache'
import type { Clock } from '#broker/base/clock'
import { describeError } from '#broker/base/logger'
import { findServiceError, nullIfNotFound, ServiceError } from '#broker/http/service-error'
import { fetchApicurioSchema } from '#broker/registry-client/apicurio-client'
import { isApicurioUrl } from '#broker/registry-client/apicurio-url'
import type { RegistryClient, ResolvedSchema } from '#broker/registry-client/registry-client'
import { subjectPath } from '#broker/registry-client/registry-client'
import type { AnySchemas, SchemaCodec, SchemaText } from '#broker/serde/schema-codec'
import type { SchemaIdOrGuid } from '#broker/serde/schema-frame'
import { isVendorKey, parseVendorKey } from '#broker/serde/vendor-frame'
import { AppError } from '#contract/errors'
import type { ClusterAddress } from '../cluster/cluster-access.ts'
import { asSentence } from '../runtime/sentence.ts'
import { fetchGlueSchema, findLatestGlueId } from './glue-client.ts'
import { openRegistry } from './open-registry.ts'
import type { RegistryAnySchemas } from './registry-any-schemas.ts'

/** A screen waits this long for a registry that answers no request. The request goes on, so that a slow registry still serves the next load. */
const PATIENCE_MS = 3_000

/** Maximum number of registries whose schemas are in memory. The oldest is removed first. */
const MAX_REGISTRIES = 16

/** Maximum number of decoders. The oldest is removed first. */
export const MAX_DECODERS = 2_000

/** After this time, a schema that could not be loaded is requested again. */
const FAILURE_CACHE_TTL_MS = 30_000

/** After this time, requests to an unreachable registry are retried. */
const OUTAGE_BACKOFF_MS = 10_000

/**
 * Maximum number of cached failures. At this limit, no new schemas are requested. Such a large number of failures
 * suggests that the payloads are arbitrary binary data that starts with a magic byte by chance.
 */
const MAX_FAILURES = 50

/** After this time, a schema may have gained a subject. */
const SUBJECTS_FRESH_MS = 2_000

const ANY_FILE = 'google/protobuf/any.proto'

type MonotonicClock = Pick<Clock, 'monotonicMs'>

/** Where the schemas of a cluster are. */
export type Registries = Pick<ClusterAddress, 'schemaRegistry' | 'glue'>

/** Returns the cached decoders for the registry of a cluster, or null if the cluster has no registry. */
export type SchemaCache = (address: Registries) => SchemaDecoders | null

export function createSchemaCache(
  clock: MonotonicClock,
  patienceMs: number | null = PATIENCE_MS,
): SchemaCache {
  const cache = new BoundedCache<string, SchemaDecoders>(MAX_REGISTRIES)
  return ({ schemaRegistry, glue }) =>
    schemaRegistry || glue
      ? cache.getOrCreate(JSON.stringify([schemaRegistry, glue]), () =>
          SchemaDecoders.open({ schemaRegistry, glue }, clock, patienceMs),
        )
      : null
}

export type SchemaDecoder =
  | {
      readonly schema: SchemaText
      readonly codec: SchemaCodec
      /** Set if the schema has an `Any`. If they are stale, `load` requests them again. */
      readonly anySchemas?: (AnySchemas & { readonly isStale?: boolean }) | undefined
    }
  /** Why payloads with this schema cannot be decoded. */
  | { readonly reason: string; readonly cause?: FailureCause; readonly temporaryError?: ServiceError }

/** `missing`: the registry does not know the id. `outage`: a later request may succeed. */
type FailureCause = 'missing' | 'outage' | 'invalid'

/** The subjects that use a schema. */
export interface SchemaSubjects {
  /** Null if the registry did not tell. */
  readonly names: readonly string[] | null
  /** If true, `load` requests the subjects again. */
  readonly isStale: boolean
}

/** The versions of a subject, from the latest backwards. */
export interface SchemaVersions {
  /** Null if the subject does not exist, or if its latest version has never been read. */
  readonly latestId: SchemaIdOrGuid | null
  /** True if the registry did not tell. `latestId` is then its previous answer. */
  readonly isUnread: boolean
  /** Returns the id of a version before the latest one, which 0 is next to, or null. @throws AppError. */
  readonly findEarlierId: (index: number) => Promise<number | null>
}

interface Failure {
  readonly reason: string
  readonly cause: FailureCause
  readonly expiresAtMs: number
  /** Set if waiting can help. */
  readonly temporaryError?: ServiceError
}

export class SchemaDecoders {
  readonly #registry: RegistryClient | null
  #glue: Registries['glue']
  #apicurio: Registries['schemaRegistry'] = null
  readonly #clock: MonotonicClock
  readonly #decoders = new BoundedCache<SchemaIdOrGuid, SchemaDecoder>(MAX_DECODERS)
  readonly #failures = new Map<SchemaIdOrGuid, Failure>()
  readonly #subjects = new BoundedCache<
    SchemaIdOrGuid,
    { names: SchemaSubjects['names']; loadedAtMs: number }
  >(MAX_DECODERS)
  /** The loads in progress. The partitions of a scan need the same schema at the same time. */
  readonly #loads = new Map<SchemaIdOrGuid, Promise<SchemaDecoder>>()
  readonly #versions = new BoundedCache<string, SchemaVersions & { readAtMs: number }>(MAX_DECODERS)
  readonly #patienceMs: number | null
  #outage: Failure | null = null
  #answerCount = 0
  #anySchemas: RegistryAnySchemas | null = null

  constructor(registry: RegistryClient | null, clock: MonotonicClock, patienceMs: number | null = null) {
    this.#patienceMs = patienceMs
    this.#registry = registry
    this.#clock = clock
  }

  /** Unlike the constructor, it also serves the ids of AWS Glue and Apicurio. */
  static open(
    { schemaRegistry, glue }: Registries,
    clock: MonotonicClock,
    patienceMs: number | null = null,
  ): SchemaDecoders {
    const decoders = new SchemaDecoders(schemaRegistry && openRegistry(schemaRegistry), clock, patienceMs)
    decoders.#glue = glue
    if (isApicurioUrl(schemaRegistry?.url ?? '')) decoders.#apicurio = schemaRegistry
    return decoders
  }

  /** @throws AppError with code `unsupported` if the connection has only AWS Glue. */
  get registry(): RegistryClient {
    if (this.#registry === null) throw new AppError('unsupported', 'The connection has no schema registry.')
    return this.#registry
  }

  /** True if the connection has a registry for this kind of id. */
  serves(key: SchemaIdOrGuid): boolean {
    if (!isVendorKey(key)) return this.#registry !== null
    return Boolean(key.startsWith('glue:') ? this.#glue : this.#apicurio)
  }

  /** Returns the schema of any kind of id. Only Confluent's are cached. */
  async fetch(key: SchemaIdOrGuid): Promise<ResolvedSchema> {
    if (!isVendorKey(key)) return this.registry.schema(key)
    const frame = parseVendorKey(key)
    if (frame.kind === 'glue' && this.#glue) return fetchGlueSchema(systemRuntime, this.#glue, frame.id)
    if (frame.kind !== 'glue' && this.#apicurio)
      return fetchApicurioSchema(systemRuntime, this.#apicurio, frame)
    throw new AppError('unsupported', `The connection has no registry for the schema ${key}.`)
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
      cause: 'outage',
    }
  }

  /** Returns the subjects of a loaded schema, or undefined if the schema must be loaded first. */
  findSubjects(key: SchemaIdOrGuid): SchemaSubjects | undefined {
    const entry = this.#subjects.get(key)
    return (
      entry && {
        names: entry.names,
        isStale: this.#clock.monotonicMs() - entry.loadedAtMs > SUBJECTS_FRESH_MS,
      }
    )
  }

  /** Returns the id of the latest version of a subject, or null if there is none. @throws AppError. */
  findLatestId(subject: string): Promise<number | null> {
    return this.#findId(subject, 'latest')
  }

  /** Asks for the latest version, unless an answer is younger than `maxAgeMs`. Never rejects, and never waits for long. The key of a Glue schema stands for its subject. */
  async readVersions(subject: string, maxAgeMs: number): Promise<SchemaVersions> {
    const known = this.#versions.get(subject)
    if (known !== undefined && this.#clock.monotonicMs() - known.readAtMs < maxAgeMs) return known
    const aborter = new AbortController()
    const stopWatching = this.#watchSilence(() => aborter.abort())
    // Not every login may read subjects. `isUnread` reports the failure.
    const glue = subject.startsWith('glue:') ? this.#glue : undefined
    const whenFound = glue
      ? findLatestGlueId(systemRuntime, glue, parseVendorKey(subject).id).then((each) => `glue:${each}`)
      : this.#findId(subject, 'latest', aborter.signal)
    const id = await whenFound.catch(() => undefined).finally(stopWatching)
    if (id !== undefined) this.#answerCount += 1
    let numbers: Promise<number[]> | undefined
    const earlierIds: Promise<number | null>[] = []
    const findEarlierId = async (index: number) => {
      if (glue) return null
      numbers ??= this.registry.request(z.array(z.int()), { path: `${subjectPath(subject)}/versions` })
      const version = (await numbers).toSorted((a, b) => b - a)[index + 1]
      return version === undefined ? null : (earlierIds[index] ??= this.#findId(subject, version))
    }
    const latestId = id === undefined ? (known?.latestId ?? null) : id
    const versions = { latestId, isUnread: id === undefined, findEarlierId }
    this.#versions.set(subject, { ...versions, readAtMs: this.#clock.monotonicMs() })
    return versions
  }

  async #findId(subject: string, version: number | 'latest', signal?: AbortSignal): Promise<number | null> {
    if (this.#registry === null) return null
    const request = { path: `${subjectPath(subject)}/versions/${version}`, ...(signal && { signal }) }
    return (await nullIfNotFound(this.#registry.request(z.object({ id: z.int() }), request)))?.id ?? null
  }

  /** Returns the schemas that an `Any` in this schema can name, or undefined if it has no `Any`. @throws AppError. */
  async loadAnySchemas({ type, text, references }: SchemaText): Promise<RegistryAnySchemas | undefined> {
    const hasAny =
      type === 'PROTOBUF' && [{ text }, ...references].some((file) => file.text.includes(ANY_FILE))
    if (!hasAny || this.#registry === null) return undefined
    const { RegistryAnySchemas } = await import('./registry-any-schemas.ts')
    this.#anySchemas ??= new RegistryAnySchemas(this.#registry, this.#clock)
    await this.#anySchemas.refresh()
    return this.#anySchemas
  }

  /** Loads a schema and its subjects. Never rejects: after a failure, `find` returns the reason. */
  load(key: SchemaIdOrGuid): Promise<SchemaDecoder> {
    const load = this.#loads.get(key) ?? this.#load(key).finally(() => this.#loads.delete(key))
    this.#loads.set(key, load)
    return new Promise((resolve) => {
      const stopWatching = this.#watchSilence((waitedMs) => resolve(this.#reportSlowLoad(key, waitedMs)))
      void load.then(resolve).finally(stopWatching)
    })
  }

  /** A request can wait behind many others, so the registry is slow only if it answers none. Returns a function that ends the watch. */
  #watchSilence(onSilence: (waitedMs: number) => void): () => void {
    const patienceMs = this.#patienceMs
    if (patienceMs === null) return () => {}
    let answerCount = this.#answerCount
    const timer = setInterval(() => {
      if (answerCount === this.#answerCount) {
        clearInterval(timer)
        onSilence(patienceMs)
      }
      answerCount = this.#answerCount
    }, patienceMs)
    return () => clearInterval(timer)
  }

  #reportSlowLoad(key: SchemaIdOrGuid, waitedMs: number): SchemaDecoder {
    const decoder = this.#decoders.get(key)
    if (decoder === undefined)
      return this.#cacheFailure(
        key,
        new ServiceError(
          'timeout',
          `${isVendorKey(key) ? `The registry of ${key}` : this.#registry?.label} gave no answer in ${waitedMs / 1_000} s.`,
        ),
      )
    this.#subjects.set(key, {
      names: this.#subjects.get(key)?.names ?? null,
      loadedAtMs: this.#clock.monotonicMs(),
    })
    return decoder
  }

  async #load(key: SchemaIdOrGuid): Promise<SchemaDecoder> {
    // The subjects are optional: not every registry lists them, and not every user may read them.
    const listVersions = async () =>
      isVendorKey(key) ? null : await this.#registry?.listSubjectVersions(key).catch(() => null)
    const knownDecoder = this.find(key)
    const whenListed = knownDecoder === undefined ? listVersions() : null
    const decoder = knownDecoder ?? (await this.#loadDecoder(key))
    if ('codec' in decoder && decoder.anySchemas?.isStale) await this.#anySchemas?.refresh()
    if ('reason' in decoder || this.findSubjects(key)?.isStale === false) return decoder
    const versions = (await (whenListed ?? listVersions())) ?? null
    if (versions !== null) this.#answerCount += 1
    const names = versions?.map(({ subject }) => subject) ?? this.#subjects.get(key)?.names ?? null
    if (this.#decoders.has(key)) this.#subjects.set(key, { names, loadedAtMs: this.#clock.monotonicMs() })
    return decoder
  }

  async #loadDecoder(key: SchemaIdOrGuid): Promise<SchemaDecoder> {
    try {
      // The codecs take longer to load than a short read of records without a schema.
      const [schema, { openCodecOfKey }] = await Promise.all([
        this.fetch(key),
        import('#broker/serde/vendor-codec'),
      ])
      const anySchemas = await this.loadAnySchemas(schema)
      const decoder = { schema, codec: openCodecOfKey(key, schema, { anySchemas }), anySchemas }
      this.#decoders.set(key, decoder)
      this.#outage = null
      this.#answerCount += 1
      return decoder
    } catch (error) {
      return this.#cacheFailure(key, error)
    }
  }

  #cacheFailure(key: SchemaIdOrGuid, error: unknown): Failure {
    const nowMs = this.#clock.monotonicMs()
    const { code = null, isRetriable = false } = error instanceof AppError ? error : {}
    const failedCall = findServiceError(error)
    if (failedCall?.isTemporary || isRetriable || code === 'not-connected' || code === 'timeout') {
      const reason = `${asSentence(describeError(error))} Loupe waits ${OUTAGE_BACKOFF_MS / 1_000} s before it asks again.`
      this.#outage = {
        reason,
        cause: 'outage',
        expiresAtMs: nowMs + OUTAGE_BACKOFF_MS,
        ...(failedCall?.isTemporary && { temporaryError: failedCall }),
      }
      return this.#outage
    }
    const expiresAtMs = nowMs + FAILURE_CACHE_TTL_MS
    const failure: Failure =
      code === 'not-found' || failedCall?.status === 404
        ? { reason: `The schema registry has no schema with the id ${key}.`, cause: 'missing', expiresAtMs }
        : { reason: `Schema ${key} cannot be used: ${describeError(error)}`, cause: 'invalid', expiresAtMs }
    this.#failures.set(key, failure)
    return failure
  }
}
