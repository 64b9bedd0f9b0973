/**
 * Answers questions about many subjects with few requests. The first question of a kind starts a bulk request, and whatever
 * that request does not return is read singly. A batch serves one job, because it keeps every answer.
 */
import { z } from 'zod'
import { nullIfNotFound } from '../../system/index.ts'
import { listSchemas, nullIfFailed, type SubjectVersion, withSubject } from './list-schemas.ts'
import type { RegistryClient } from './registry-client.ts'
import { DEFAULT_CONTEXT, normalizeSubject, parseSubject } from './subject-name.ts'
import {
  NO_SETTINGS,
  readSubjectSettings,
  readUnusualMode,
  SettingsReply,
  type SubjectSettings,
} from './subject-settings.ts'
import { readVersion, readVersionNumbers } from './subject-versions.ts'
import type { WholeSchema } from './whole-schema.ts'

/** How many subjects a job works on at the same time. It equals the number of connections of an HTTP client. */
export const MAX_PARALLEL_SUBJECTS = 64

/** Up to this number, single requests take one round trip, and a list could contain the whole registry. */
const MAX_SINGLY_READ_SUBJECTS = 20

/** A list is abandoned if it contains this many schemas for each subject of the batch. */
const MAX_LISTED_SCHEMAS_PER_SUBJECT = 200

/** The answer of the built-in registry to `GET /loupe/settings`. Other registries have no such list. */
const AllSettings = z.object({
  configs: z.array(z.tuple([z.string(), SettingsReply])).transform((entries) => new Map(entries)),
  modes: z.array(z.tuple([z.string(), z.string()])).transform((entries) => new Map(entries)),
})

/** What a job will ask. It can also ask about other subjects and versions, with a request for each. */
export interface BatchOptions {
  readonly subjects: readonly string[]
  /** True if the job needs no earlier versions, and not their numbers. */
  readonly latestOnly: boolean
  readonly signal?: AbortSignal | undefined
}

/** Each method rejects as its single request does. */
export class SubjectBatch {
  readonly client: RegistryClient
  readonly #options: BatchOptions
  readonly #isBulk: boolean
  #listedVersions: Promise<ReadonlyMap<string, readonly SubjectVersion[]>> | undefined
  #allSettings: Promise<z.output<typeof AllSettings> | null> | undefined
  readonly #versions = new Map<string, Promise<SubjectVersion>>()
  readonly #versionNumbers = new Map<string, Promise<readonly number[]>>()
  readonly #settings = new Map<string, Promise<SubjectSettings>>()

  constructor(client: RegistryClient, options: BatchOptions) {
    this.client = client
    this.#options = options
    this.#isBulk = options.subjects.length > MAX_SINGLY_READ_SUBJECTS && client.apicurio === null
  }

  /** Returns the latest active version, or null if the subject has none. */
  async latest(subject: string): Promise<SubjectVersion | null> {
    const listedVersion = (await this.listVersions()).get(subject)?.at(-1)
    if (listedVersion !== undefined) return listedVersion
    // If the last version is deleted, `latest` can fail at an older Redpanda. Apicurio disables such a version instead.
    if (this.#options.latestOnly && this.client.apicurio === null) {
      const latest = await nullIfNotFound(this.version(subject, 'latest'))
      if (latest !== null) return latest
    }
    const number = (await this.versionNumbers(subject)).at(-1)
    return number === undefined ? null : this.version(subject, number)
  }

  /** Returns the numbers of the active versions, ascending. */
  async versionNumbers(subject: string): Promise<readonly number[]> {
    const { latestOnly, signal } = this.#options
    const versions = latestOnly ? undefined : (await this.listVersions()).get(subject)
    return (
      versions?.map(({ version }) => version) ??
      readOnce(this.#versionNumbers, subject, () =>
        readVersionNumbers(this.client, { subject, withDeleted: false, signal }),
      )
    )
  }

  /** A number also finds a soft-deleted version. */
  async version(subject: string, version: number | 'latest'): Promise<SubjectVersion> {
    const { signal } = this.#options
    return (
      (await this.listVersions()).get(subject)?.find((each) => each.version === version) ??
      readOnce(this.#versions, `${version} ${subject}`, async () =>
        withSubject(await readVersion(this.client, { subject, version, signal }), subject),
      )
    )
  }

  /** Returns the settings of a subject or context, without those that it inherits. */
  async settings(subject: string): Promise<SubjectSettings> {
    const all = await this.#listSettings()
    if (all !== null) return all.configs.get(normalizeSubject(subject)) ?? NO_SETTINGS
    const { signal } = this.#options
    return readOnce(this.#settings, subject, () => readSubjectSettings(this.client, { subject, signal }))
  }

  /** Returns the subject's own mode. Null if it is the usual one, or the registry does not tell. */
  async unusualMode(subject: string): Promise<string | null> {
    const all = await this.#listSettings()
    if (all === null) return readUnusualMode(this.client, { subject, signal: this.#options.signal })
    const mode = all.modes.get(normalizeSubject(subject)) ?? 'READWRITE'
    return mode === 'READWRITE' ? null : mode
  }

  /** Like `RegistryClient.references`, but reads each version once for the whole batch. */
  references(references: WholeSchema['references']) {
    return this.client.references(references, ({ subject, version }) => this.version(subject, version))
  }

  /** Returns the result of the bulk request, which can lack subjects. */
  listVersions(): Promise<ReadonlyMap<string, readonly SubjectVersion[]>> {
    const { subjects, latestOnly, signal } = this.#options
    const maxCount = subjects.length * MAX_LISTED_SCHEMAS_PER_SUBJECT
    return (this.#listedVersions ??= this.#isBulk
      ? listSchemas(this.client, { prefix: findSharedPrefix(subjects), latestOnly, maxCount, signal })
      : Promise.resolve(new Map()))
  }

  #listSettings(): Promise<z.output<typeof AllSettings> | null> {
    const { signal } = this.#options
    return (this.#allSettings ??= this.#isBulk
      ? nullIfFailed(this.client.request(AllSettings, { path: 'loupe/settings', signal }))
      : Promise.resolve(null))
  }
}

function readOnce<Value>(answers: Map<string, Value>, key: string, read: () => Value): Value {
  const answer = answers.get(key) ?? read()
  answers.set(key, answer)
  return answer
}

/** Registries without contexts do not understand `:*:`, so it is used only for subjects of several contexts. */
function findSharedPrefix(subjects: readonly string[]): string {
  if (new Set(subjects.map((subject) => parseSubject(subject).context)).size > 1) return ':*:'
  let [prefix = ''] = subjects
  const hasContext = parseSubject(prefix).context !== DEFAULT_CONTEXT
  for (const subject of subjects) while (!subject.startsWith(prefix)) prefix = prefix.slice(0, -1)
  // A registry could take a colon for the start of a context. A prefix can also end within a surrogate pair.
  return prefix.startsWith(':') && !hasContext ? '' : prefix.replace(/[\uD800-\uDBFF]$/, '')
}
