/**
 * Finds the schema of a message that Protobuf's `Any` names. A registry has no index of its types, so this class keeps the latest
 * version of each Protobuf subject, which takes one request for 1,000 subjects. It parses a schema only if a record needs it.
 */
import { BoundedCache, type Clock } from '#broker/base'
import type { RegistryClient, SubjectVersion } from '#broker/client'
import {
  type AnySchemas,
  allMessages,
  InvalidSchemaError,
  parseProtoFile,
  type ReferencedSchema,
  type SchemaText,
} from '#broker/data/serde'
import { AppError } from '#contract/errors'
import { RegistryReader } from './registry-reader.ts'

/** A read asks the registry again after this time, or after `FRESH_FACTOR` times the duration of the last request. */
const MIN_FRESH_MS = 2_000
const FRESH_FACTOR = 20
const LOAD_TIMEOUT_MS = 300_000
const MAX_CACHED_NAMES = 10_000
/** Maximum number of schemas that are parsed for one name. */
const MAX_CANDIDATES = 50

export class RegistryAnySchemas implements AnySchemas {
  readonly #reader: RegistryReader
  readonly #clock: Pick<Clock, 'monotonicMs'>
  /** By subject, the newest first. Null before the first load. */
  #versions: ReadonlyMap<string, SubjectVersion> | null = null
  #found = new BoundedCache<string, { readonly schema: SchemaText | null }>(MAX_CACHED_NAMES)
  #staleAtMs = Number.NEGATIVE_INFINITY
  #load: Promise<void> | null = null

  constructor(registry: RegistryClient, clock: Pick<Clock, 'monotonicMs'>) {
    this.#reader = new RegistryReader(registry, () => clock.monotonicMs())
    this.#clock = clock
  }

  get isStale(): boolean {
    return this.#clock.monotonicMs() >= this.#staleAtMs
  }

  /** Loads the schemas if they are stale. @throws AppError if the first load fails and waiting can help. */
  async refresh(): Promise<void> {
    if (!this.isStale) return
    this.#load ??= this.#loadVersions().finally(() => {
      this.#load = null
    })
    await this.#load
  }

  /** If several subjects declare the message, the one with its name wins, and then the newest schema. */
  find(fullName: string): SchemaText | null {
    const { schema } = this.#found.getOrCreate(fullName, () => ({ schema: this.#search(fullName) }))
    // A live tail can outlast the registration of a type. A failure leaves the schemas as they are.
    if (schema === null && this.#load === null && this.isStale) this.refresh().catch(() => {})
    return schema
  }

  listTexts(): readonly string[] {
    return [...(this.#versions?.values() ?? [])].map(({ text }) => text)
  }

  async #loadVersions(): Promise<void> {
    const startMs = this.#clock.monotonicMs()
    try {
      const latest = await this.#reader.loadLatestVersions(AbortSignal.timeout(LOAD_TIMEOUT_MS))
      const versions = latest.filter(({ type }) => type === 'PROTOBUF').sort((a, b) => b.id - a.id)
      const isSame =
        versions.length === this.#versions?.size &&
        versions.every(({ subject, id }) => this.#versions?.get(subject)?.id === id)
      if (!isSame) this.#found = new BoundedCache(MAX_CACHED_NAMES)
      this.#versions = new Map(versions.map((version) => [version.subject, version]))
    } catch (error) {
      if (this.#versions === null && error instanceof AppError && error.isRetriable) throw error
      this.#versions ??= new Map() // the login may not list schemas, so each Any is reported as not decoded
    }
    const nowMs = this.#clock.monotonicMs()
    this.#staleAtMs = nowMs + Math.max(MIN_FRESH_MS, FRESH_FACTOR * (nowMs - startMs))
  }

  #search(fullName: string): SchemaText | null {
    const words = fullName.split('.')
    const candidates = [...(this.#versions?.values() ?? [])]
      .filter(({ text }) => words.every((word) => text.includes(word)))
      .filter(({ text }) =>
        [...text.matchAll(/\bmessage\s+(\w+)/g)].some(([, name]) => name === words.at(-1)),
      )
      .sort((a, b) => Number(b.subject === fullName) - Number(a.subject === fullName))
    for (const version of candidates.slice(0, MAX_CANDIDATES)) {
      const schema = {
        type: 'PROTOBUF',
        text: version.text,
        references: this.#listReferences(version),
      } as const
      if (declaresMessage(schema, fullName)) return schema
    }
    return null
  }

  /** An `Any` names no version, so each reference is taken in its latest version too. */
  #listReferences(root: SubjectVersion): ReferencedSchema[] {
    const references: ReferencedSchema[] = []
    const seenNames = new Set<string>()
    const add = (version: SubjectVersion) => {
      for (const { name, subject } of version.references) {
        const referenced = this.#versions?.get(subject)
        if (referenced === undefined || seenNames.has(name)) continue
        seenNames.add(name)
        add(referenced)
        references.push({ name, text: referenced.text })
      }
    }
    add(root)
    return references
  }
}

function declaresMessage({ text, references }: SchemaText, fullName: string): boolean {
  try {
    return allMessages(parseProtoFile(text, references).types).some(
      (type) => type.fullName === `.${fullName}`,
    )
  } catch (error) {
    if (error instanceof InvalidSchemaError) return false
    throw error
  }
}
