/** Reads subjects, versions and compatibility levels from a schema registry. */

import { z } from 'zod'
import {
  configPath,
  listSchemas,
  listSubjects,
  MAX_PARALLEL_SUBJECTS,
  type RegisteredVersion,
  type RegistryClient,
  readSubjectSettings,
  readVersion,
  readVersionNumbers,
  SettingsReply,
  SubjectBatch,
  type SubjectVersion,
  subjectPath,
  type WholeSchema,
  withSubject,
} from '#broker/client'
import { nullIfNotFound, nullIfStatus } from '#broker/system'
import { AppError } from '#contract/errors'
import type { CompatibilityLevel } from '#contract/kafka/schemas'
import { inParallel } from '../../runtime/in-parallel.ts'

/** Maximum number of parallel requests for the versions of a subject. */
const MAX_PARALLEL_REQUESTS = 8

/** How long a version is cached. Cache entries must expire, because a subject can be deleted and re-created. */
const VERSION_CACHE_TTL_MS = 60_000

/** Limits the requests of `revalidate`, which runs for each refresh of a subject and each check of a draft. */
const MAX_REVALIDATED_VERSIONS = 16

/** How long the list of latest versions is cached. */
const LATEST_VERSIONS_CACHE_TTL_MS = 30_000

/** Maximum number of subjects that a search covers. */
const MAX_SEARCHED_SUBJECTS = 50_000

/** Maximum number of subjects that a search reads one by one, from a registry that has no list of schemas. */
const MAX_SINGLY_READ_SUBJECTS = 2_000

/** Maximum total length of the cached schema texts. */
const MAX_CACHED_CHARACTERS = 64 * 1_024 * 1_024

interface LevelOptions {
  readonly globalLevel?: CompatibilityLevel | null | Promise<CompatibilityLevel | null>
  readonly batch?: SubjectBatch
  readonly signal: AbortSignal
}

interface EffectiveLevel {
  readonly level: CompatibilityLevel | null
  readonly isInherited: boolean
}

interface CachedVersion {
  readonly value: Promise<RegisteredVersion>
  readonly cachedAtMs: number
  /** 0 while the version is being read. */
  characterCount: number
}

export class RegistryReader {
  readonly client: RegistryClient
  readonly #nowMs: () => number
  readonly #versionCache = new Map<string, CachedVersion>()
  #cachedCharacters = 0
  #latestVersionsCache: {
    readonly value: Promise<readonly SubjectVersion[]>
    readonly cachedAtMs: number
  } | null = null

  constructor(client: RegistryClient, nowMs: () => number) {
    this.client = client
    this.#nowMs = nowMs
  }

  /**
   * Returns the compatibility level that is set directly on a subject or context, or null if none is set. Pass null as
   * `subject` for the global level.
   */
  async explicitLevel(subject: string | null, signal: AbortSignal): Promise<CompatibilityLevel | null> {
    return (await readSubjectSettings(this.client, { subject, signal })).level
  }

  /** Returns the global compatibility level of the registry, or null if the user may not read it. */
  globalLevel(signal: AbortSignal): Promise<CompatibilityLevel | null> {
    return nullIfStatus(
      [403],
      this.explicitLevel(null, signal).then((level) => level ?? 'BACKWARD'),
    )
  }

  /**
   * Returns the effective compatibility level of a subject: its own, its context's, or `globalLevel`. The level is null
   * if the user may not read it. `globalLevel` is read if it is not given.
   */
  async level(subject: string, { batch, signal, ...given }: LevelOptions): Promise<EffectiveLevel> {
    const readOwn = async (name: string) =>
      batch === undefined ? this.explicitLevel(name, signal) : (await batch.settings(name)).level
    const read = async () => {
      const [subjectLevel, globalLevel] = await Promise.all([
        readOwn(subject),
        given.globalLevel === undefined ? this.globalLevel(signal) : given.globalLevel,
      ])
      if (subjectLevel !== null) return { level: subjectLevel, isInherited: false }
      const context = /^:\.[^:]*:/.exec(subject)?.[0]
      const contextLevel = context === undefined ? null : await readOwn(context)
      // This request needs only a permission on the subject.
      const path = `${configPath(subject)}?defaultToGlobal=true`
      const level =
        contextLevel ??
        globalLevel ??
        (await nullIfNotFound(this.client.request(SettingsReply, { path, signal })))?.level ??
        null
      return { level, isInherited: true }
    }
    return (await nullIfStatus([403], read())) ?? { level: null, isInherited: true }
  }

  /** Returns what `askVerdict` needs for any schema of a subject. */
  async readVerdictBasis(subject: string, signal: AbortSignal) {
    const [versions, { level }] = await Promise.all([
      this.versionNumbers(subject, { withDeleted: false, signal }),
      this.level(subject, { signal }),
    ])
    return { level, versions }
  }

  /**
   * The ids of the schemas that reference a version of a subject. Empty if the registry does not support the
   * `referencedby` endpoint.
   */
  async referencingIds(subject: string, version: number, signal: AbortSignal): Promise<readonly number[]> {
    const path = `${subjectPath(subject)}/versions/${version}/referencedby`
    return (await nullIfNotFound(this.client.request(z.array(z.number().int()), { path, signal }))) ?? []
  }

  /** The version numbers of a subject, ascending. Empty if the subject does not exist. */
  versionNumbers(
    subject: string,
    { withDeleted, signal }: { readonly withDeleted: boolean; readonly signal: AbortSignal },
  ): Promise<readonly number[]> {
    return readVersionNumbers(this.client, { subject, withDeleted, signal })
  }

  /** Reads a version of a subject, even if it is soft-deleted.  @throws AppError with code `not-found`. */
  version(subject: string, version: number): Promise<RegisteredVersion> {
    const key = `${version} ${subject}`
    const cacheEntry = this.#versionCache.get(key)
    if (cacheEntry !== undefined && this.#nowMs() - cacheEntry.cachedAtMs < VERSION_CACHE_TTL_MS)
      return cacheEntry.value
    this.#evict(key)
    const entry: CachedVersion = {
      value: this.#load(subject, version),
      cachedAtMs: this.#nowMs(),
      characterCount: 0,
    }
    this.#versionCache.set(key, entry)
    entry.value.then(
      ({ text }) => this.#addToCacheSize(key, entry, text.length),
      () => this.#evict(key), // the next request tries again
    )
    return entry.value
  }

  /**
   * Reads the newest cached versions among `versionNumbers` again. If one differs, drops all cached versions of the
   * subject: a re-created subject reuses numbers.
   */
  async revalidate(subject: string, versionNumbers: readonly number[]): Promise<void> {
    const cachedVersions = versionNumbers.flatMap((version) => {
      const entry = this.#versionCache.get(`${version} ${subject}`)
      return !entry?.characterCount || this.#nowMs() - entry.cachedAtMs >= VERSION_CACHE_TTL_MS
        ? []
        : [{ version, entry }]
    })
    const matches = await inParallel(
      cachedVersions.slice(-MAX_REVALIDATED_VERSIONS),
      MAX_PARALLEL_REQUESTS,
      async ({ version, entry }) => {
        const [cached, current] = await Promise.all([entry.value, this.#load(subject, version)])
        return JSON.stringify(cached) === JSON.stringify(current)
      },
    )
    if (matches.every(Boolean)) return
    for (const key of this.#versionCache.keys())
      if (key.slice(key.indexOf(' ') + 1) === subject) this.#evict(key)
  }

  /** Returns the schemas that these references need, each after its own references. */
  references(references: WholeSchema['references']) {
    return this.client.references(references)
  }

  /** Reads several versions, in the given order. */
  versions(subject: string, versionNumbers: readonly number[]): Promise<RegisteredVersion[]> {
    return inParallel(versionNumbers, MAX_PARALLEL_REQUESTS, (number) => this.version(subject, number))
  }

  /** The latest version of each subject, for searches. Cached for 30 s. */
  latestVersions(signal: AbortSignal): Promise<readonly SubjectVersion[]> {
    const cacheEntry = this.#latestVersionsCache
    if (cacheEntry !== null && this.#nowMs() - cacheEntry.cachedAtMs < LATEST_VERSIONS_CACHE_TTL_MS)
      return cacheEntry.value
    const value = this.loadLatestVersions(signal)
    this.#latestVersionsCache = { value, cachedAtMs: this.#nowMs() }
    value.catch(() => {
      this.#latestVersionsCache = null // the next request tries again
    })
    return value
  }

  /** Like `latestVersions`, but without the cache. */
  async loadLatestVersions(signal: AbortSignal): Promise<readonly SubjectVersion[]> {
    const [listedVersions, listing] = await Promise.all([
      listSchemas(this.client, { latestOnly: true, maxCount: MAX_SEARCHED_SUBJECTS, signal }),
      nullIfStatus([403], listSubjects(this.client, { withDeleted: false, signal })),
    ])
    if (listing === null && listedVersions.size === 0)
      throw new AppError('broker-error', 'The registry does not let this login list its subjects.')
    if ((listing?.names.length ?? 0) > MAX_SEARCHED_SUBJECTS)
      throw new AppError(
        'unsupported',
        `Loupe searches the fields of at most ${MAX_SEARCHED_SUBJECTS} subjects, and this registry has more.`,
      )
    const subjects = (listing?.names ?? []).filter((subject) => !listedVersions.has(subject))
    if (listedVersions.size === 0 && subjects.length > MAX_SINGLY_READ_SUBJECTS)
      throw new AppError(
        'unsupported',
        `This registry has no list of its schemas, and Loupe searches the fields of at most ${MAX_SINGLY_READ_SUBJECTS} subjects one by one.`,
      )
    // The reads outlast the search that has started them, because each typed letter starts another one.
    const batch = new SubjectBatch(this.client, { subjects, latestOnly: true })
    const others = await inParallel(subjects, MAX_PARALLEL_SUBJECTS, (subject) =>
      nullIfStatus([403], batch.latest(subject)),
    )
    return [...[...listedVersions.values()].flatMap((versions) => versions.slice(-1)), ...others].filter(
      (version) => version !== null,
    )
  }

  async #load(subject: string, version: number): Promise<SubjectVersion> {
    return withSubject(await readVersion(this.client, { subject, version }), subject)
  }

  #addToCacheSize(key: string, entry: CachedVersion, characterCount: number): void {
    if (this.#versionCache.get(key) !== entry) return
    entry.characterCount = characterCount
    this.#cachedCharacters += characterCount
    for (const oldestKey of this.#versionCache.keys()) {
      if (this.#cachedCharacters <= MAX_CACHED_CHARACTERS) break
      this.#evict(oldestKey)
    }
  }

  #evict(key: string): void {
    this.#cachedCharacters -= this.#versionCache.get(key)?.characterCount ?? 0
    this.#versionCache.delete(key)
  }
}
