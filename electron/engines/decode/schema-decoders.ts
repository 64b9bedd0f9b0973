/**
 * Loads and caches the decoders for the schemas of one registry. Decoding is synchronous, so each schema must be loaded
 * first. Failures are cached briefly. As a result, thousands of records with the same unknown schema id cause only one
 * request, and an unreachable registry causes only one timeout.
 */

import { z } from 'zod'
import { BoundedCache, type Clock, describeError } from '#broker/base'
import {
  AmbiguousIdError,
  fetchApicurioSchema,
  findOtherIdKind,
  findSchemasInTopic,
  findSchemasOfId,
  isApicurioUrl,
  listTopicSubjects,
  type RegistryClient,
  type ResolvedSchema,
  type SchemaOfId,
  subjectPath,
} from '#broker/client'
import { asSentence } from '#broker/data'
import {
  type AnySchemas,
  isVendorKey,
  parseVendorKey,
  type SchemaCodec,
  type SchemaText,
} from '#broker/data/serde'
import type { SchemaIdOrGuid } from '#broker/protocol'
import { findServiceError, nullIfNotFound, ServiceError, systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { type ClusterAddress, fetchGlueSchema, findLatestGlueId } from '../cluster/index.ts'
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

/** Returns the cached decoders for the ids in a topic, or null if the cluster has no registry. Without a topic, ids are those of the default context. */
export type SchemaCache = (address: Registries, topic?: string) => SchemaDecoders | null

export function createSchemaCache(
  clock: MonotonicClock,
  patienceMs: number | null = PATIENCE_MS,
): SchemaCache {
  const cache = new BoundedCache<string, SchemaDecoders>(MAX_REGISTRIES)
  return ({ schemaRegistry, glue }, topic) =>
    schemaRegistry || glue
      ? cache
          .getOrCreate(JSON.stringify([schemaRegistry, glue]), () =>
            SchemaDecoders.open({ schemaRegistry, glue }, clock, patienceMs),
          )
          .forTopic(topic)
      : null
}

export type SchemaDecoder =
  | {
      readonly schema: SchemaText
      readonly codec: SchemaCodec
      /** The subject that was sent with the id. */
      readonly subject?: string | undefined
      /** Set if the keys of the topic have the same id in another context. */
      readonly ofKeys?: SchemaDecoder
      /** True for both decoders of such an id. */
      readonly sharesId?: boolean
      /** Set if the schema has an `Any`. If they are stale, `load` requests them again. */
      readonly anySchemas?: (AnySchemas & { readonly isStale?: boolean }) | undefined
    }
  /** Why payloads with this schema cannot be decoded. */
  | { readonly reason: string; readonly cause?: FailureCause; readonly temporaryError?: ServiceError }

/** `missing`: the registry does not know the id. `outage`: a later request may succeed. `ambiguous`: its context is unknown. */
type FailureCause = 'missing' | 'ambiguous' | 'outage' | 'invalid'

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

/** What the decoders of all topics share. An entry is named after its id and its topic, whose subjects select the context. */
class RegistryCache {
  readonly decoders = new BoundedCache<string, SchemaDecoder>(MAX_DECODERS)
  readonly failures = new Map<string, Failure>()
  readonly subjects = new BoundedCache<string, { names: SchemaSubjects['names']; loadedAtMs: number }>(
    MAX_DECODERS,
  )
  /** The loads in progress. The partitions of a scan need the same schema at the same time. */
  readonly loads = new Map<string, Promise<SchemaDecoder>>()
  readonly versions = new BoundedCache<string, SchemaVersions & { readAtMs: number }>(MAX_DECODERS)
  readonly otherIdKinds = new BoundedCache<string, ReturnType<typeof findOtherIdKind>>(MAX_DECODERS)
  outage: Failure | null = null
  answerCount = 0
  anySchemas: RegistryAnySchemas | null = null
}

export class SchemaDecoders {
  readonly #registry: RegistryClient | null
  #glue: Registries['glue']
  #apicurio: Registries['schemaRegistry'] = null
  readonly #clock: MonotonicClock
  readonly #patienceMs: number | null
  #cache = new RegistryCache()
  #topic: string | undefined
  #topicSubjects: readonly string[] = []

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

  /** Returns the decoders for the ids in a topic. They share the cache and the outages of these. */
  forTopic(topic: string | undefined): SchemaDecoders {
    const decoders = new SchemaDecoders(this.#registry, this.#clock, this.#patienceMs)
    decoders.#glue = this.#glue
    decoders.#apicurio = this.#apicurio
    decoders.#cache = this.#cache
    decoders.#topic = topic
    decoders.#topicSubjects = topic === undefined ? [] : listTopicSubjects(topic)
    return decoders
  }

  #nameOf(key: SchemaIdOrGuid): string {
    return typeof key === 'number' || isBareApicurioKey(key) ? `${key} ${this.#topicSubjects[0] ?? ''}` : key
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

  /** Returns the schema of any kind of id. Only Confluent's are cached. @throws AppError if the keys and values disagree about the id. */
  async fetch(key: SchemaIdOrGuid, context?: string): Promise<ResolvedSchema> {
    if (context !== undefined) return this.registry.schema(key, `:${context}:`)
    const [{ schema }, other] = await this.#fetchAll(key)
    if (other === undefined) return schema
    throw new AppError(
      'unsupported',
      `The id ${key} means different schemas in ${this.#topicSubjects.join(' and ')}, which are in different contexts. Loupe can read such records, but cannot write or convert them.`,
    )
  }

  /** Returns the versions that use a schema, in the context that the topic gives its id. */
  async listSubjectVersions(key: SchemaIdOrGuid) {
    // The Confluent API would take a global id for a content id.
    if (this.#apicurio && (await this.#findOtherId(key))) return []
    const decoder = this.#cache.decoders.get(this.#nameOf(key))
    const subject = decoder !== undefined && 'codec' in decoder ? decoder.subject : this.#topicSubjects[0]
    return this.registry.listSubjectVersions(key, { subject })
  }

  async #fetchAll(key: SchemaIdOrGuid): ReturnType<typeof findSchemasOfId> {
    const otherId = this.#apicurio && (await this.#findOtherId(key))
    if (this.#apicurio && otherId)
      return [
        { subject: undefined, schema: await fetchApicurioSchema(systemRuntime, this.#apicurio, otherId) },
      ]
    if (isVendorKey(key)) return [{ subject: undefined, schema: await this.#fetchFromVendor(key) }]
    if (this.#topic === undefined) return findSchemasOfId(this.registry, key, [])
    return findSchemasInTopic(this.registry, key, this.#topic).catch((error: unknown) => {
      throw error instanceof AmbiguousIdError
        ? new AppError('unsupported', error.message, { cause: error })
        : error
    })
  }

  /** Returns null unless the topic's serializer writes another kind of Apicurio's ids than its frame suggests. */
  async #findOtherId(key: SchemaIdOrGuid) {
    const [api, topic] = [this.#registry?.apicurio, this.#topic]
    if (!api || topic === undefined || (typeof key !== 'number' && !isBareApicurioKey(key))) return null
    const usual = parseVendorKey(typeof key === 'number' ? `apicurio:contentId:${key}` : key)
    const kind = await this.#cache.otherIdKinds.getOrCreate(this.#nameOf(key), () =>
      findOtherIdKind(api, usual, topic),
    )
    return kind && { kind, id: usual.id }
  }

  async #fetchFromVendor(key: string): Promise<ResolvedSchema> {
    const frame = parseVendorKey(key)
    if (frame.kind === 'glue' && this.#glue) return fetchGlueSchema(systemRuntime, this.#glue, frame.id)
    if (frame.kind !== 'glue' && this.#apicurio)
      return fetchApicurioSchema(systemRuntime, this.#apicurio, frame)
    throw new AppError('unsupported', `The connection has no registry for the schema ${key}.`)
  }

  /** Returns the cached decoder or failure for a schema, or undefined if the schema must be loaded first. */
  find(key: SchemaIdOrGuid): SchemaDecoder | undefined {
    const decoder = this.#cache.decoders.get(this.#nameOf(key))
    if (decoder !== undefined) return decoder
    const nowMs = this.#clock.monotonicMs()
    for (const [failedKey, { expiresAtMs }] of this.#cache.failures)
      if (expiresAtMs <= nowMs) this.#cache.failures.delete(failedKey)
    const failure = this.#cache.failures.get(this.#nameOf(key))
    if (failure !== undefined) return failure
    if (this.#cache.outage !== null && this.#cache.outage.expiresAtMs > nowMs) return this.#cache.outage
    // The ambiguous ids of one topic must not keep other topics from loading theirs.
    const failures = [...this.#cache.failures.values()].filter(({ cause }) => cause !== 'ambiguous')
    if (failures.length < MAX_FAILURES) return undefined
    return {
      reason: `Schema ${key} was not requested, because ${MAX_FAILURES} other schema lookups have just failed.`,
      cause: 'outage',
    }
  }

  /** Returns the subjects of a loaded schema, or undefined if the schema must be loaded first. */
  findSubjects(key: SchemaIdOrGuid): SchemaSubjects | undefined {
    const entry = this.#cache.subjects.get(this.#nameOf(key))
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
    const known = this.#cache.versions.get(subject)
    if (known !== undefined && this.#clock.monotonicMs() - known.readAtMs < maxAgeMs) return known
    const aborter = new AbortController()
    const stopWatching = this.#watchSilence(() => aborter.abort())
    // Not every login may read subjects. `isUnread` reports the failure.
    const glue = subject.startsWith('glue:') ? this.#glue : undefined
    const whenFound = glue
      ? findLatestGlueId(systemRuntime, glue, parseVendorKey(subject).id).then((each) => `glue:${each}`)
      : this.#findId(subject, 'latest', aborter.signal)
    const id = await whenFound.catch(() => undefined).finally(stopWatching)
    if (id !== undefined) this.#cache.answerCount += 1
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
    this.#cache.versions.set(subject, { ...versions, readAtMs: this.#clock.monotonicMs() })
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
    this.#cache.anySchemas ??= new RegistryAnySchemas(this.#registry, this.#clock)
    await this.#cache.anySchemas.refresh()
    return this.#cache.anySchemas
  }

  /** Loads a schema and its subjects. Never rejects: after a failure, `find` returns the reason. */
  load(key: SchemaIdOrGuid): Promise<SchemaDecoder> {
    const load =
      this.#cache.loads.get(this.#nameOf(key)) ??
      this.#load(key).finally(() => this.#cache.loads.delete(this.#nameOf(key)))
    this.#cache.loads.set(this.#nameOf(key), load)
    return new Promise((resolve) => {
      const stopWatching = this.#watchSilence((waitedMs) => resolve(this.#reportSlowLoad(key, waitedMs)))
      void load.then(resolve).finally(stopWatching)
    })
  }

  /** A request can wait behind many others, so the registry is slow only if it answers none. Returns a function that ends the watch. */
  #watchSilence(onSilence: (waitedMs: number) => void): () => void {
    const patienceMs = this.#patienceMs
    if (patienceMs === null) return () => {}
    let answerCount = this.#cache.answerCount
    const timer = setInterval(() => {
      if (answerCount === this.#cache.answerCount) {
        clearInterval(timer)
        onSilence(patienceMs)
      }
      answerCount = this.#cache.answerCount
    }, patienceMs)
    return () => clearInterval(timer)
  }

  #reportSlowLoad(key: SchemaIdOrGuid, waitedMs: number): SchemaDecoder {
    const decoder = this.#cache.decoders.get(this.#nameOf(key))
    if (decoder === undefined)
      return this.#cacheFailure(
        key,
        new ServiceError(
          'timeout',
          `${isVendorKey(key) ? `The registry of ${key}` : this.#registry?.label} gave no answer in ${waitedMs / 1_000} s.`,
        ),
      )
    this.#cache.subjects.set(this.#nameOf(key), {
      names: this.#cache.subjects.get(this.#nameOf(key))?.names ?? null,
      loadedAtMs: this.#clock.monotonicMs(),
    })
    return decoder
  }

  async #load(key: SchemaIdOrGuid): Promise<SchemaDecoder> {
    // The subjects are optional: not every registry lists them, and not every user may read them.
    const listVersions = async () =>
      isVendorKey(key) || this.#registry === null
        ? null
        : await this.listSubjectVersions(key).catch(() => null)
    const knownDecoder = this.find(key)
    const whenListed = knownDecoder === undefined ? listVersions() : null
    const decoder = knownDecoder ?? (await this.#loadDecoder(key))
    if ('codec' in decoder && decoder.anySchemas?.isStale) await this.#cache.anySchemas?.refresh()
    if ('reason' in decoder || this.findSubjects(key)?.isStale === false) return decoder
    // The early request has named the subject of the values.
    const versions = await ((decoder.subject === this.#topicSubjects[0] && whenListed) || listVersions())
    if (versions !== null) this.#cache.answerCount += 1
    const names =
      versions?.map(({ subject }) => subject) ?? this.#cache.subjects.get(this.#nameOf(key))?.names ?? null
    if (this.#cache.decoders.has(this.#nameOf(key)))
      this.#cache.subjects.set(this.#nameOf(key), { names, loadedAtMs: this.#clock.monotonicMs() })
    return decoder
  }

  async #loadDecoder(key: SchemaIdOrGuid): Promise<SchemaDecoder> {
    try {
      // The codecs take longer to load than a short read of records without a schema.
      const [[found, ofKeys], { openCodecOfKey }] = await Promise.all([
        this.#fetchAll(key),
        import('#broker/data/serde/vendor-codec'),
      ])
      const open = async ({ subject, schema }: SchemaOfId) => {
        const anySchemas = await this.loadAnySchemas(schema)
        const codec = openCodecOfKey(key, schema, { anySchemas })
        return { subject, schema, codec, anySchemas, sharesId: ofKeys !== undefined }
      }
      const decoder = { ...(await open(found)), ...(ofKeys && { ofKeys: await open(ofKeys) }) }
      this.#cache.decoders.set(this.#nameOf(key), decoder)
      this.#cache.outage = null
      this.#cache.answerCount += 1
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
      this.#cache.outage = {
        reason,
        cause: 'outage',
        expiresAtMs: nowMs + OUTAGE_BACKOFF_MS,
        ...(failedCall?.isTemporary && { temporaryError: failedCall }),
      }
      return this.#cache.outage
    }
    const expiresAtMs = nowMs + FAILURE_CACHE_TTL_MS
    const failure: Failure =
      error instanceof AppError && error.cause instanceof AmbiguousIdError
        ? { reason: error.message, cause: 'ambiguous', expiresAtMs }
        : code === 'not-found' || failedCall?.status === 404
          ? { reason: `The schema registry has no schema with the id ${key}.`, cause: 'missing', expiresAtMs }
          : { reason: `Schema ${key} cannot be used: ${describeError(error)}`, cause: 'invalid', expiresAtMs }
    this.#cache.failures.set(this.#nameOf(key), failure)
    return failure
  }
}

/** True for an id of Apicurio in a payload. Only a header says of which kind an id is. */
function isBareApicurioKey(key: string): boolean {
  return key.startsWith('apicurio:') && !key.includes(':header')
}
