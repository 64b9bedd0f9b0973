/** Collects the subjects that the topics and the records of a copy use, with all versions and references. */
import { z } from 'zod'
import { fieldsOf, LONG_BYTES } from '#broker/base'
import {
  listCandidates,
  listUnknownFields,
  NO_SETTINGS,
  qualifyReferences,
  type RegistryClient,
  rankSubject,
  readSubjectSettings,
  readUnusualMode,
  SchemaReply,
  subjectPath,
  VersionReply,
  type WholeSchema,
  withoutFields,
} from '#broker/client'
import { formatNames } from '#broker/data'
import type { RecordView, SchemaIdOrGuid } from '#broker/protocol'
import { CopyManifest, MAX_COPY_SCHEMAS } from '#broker/server'
import { findServiceError, nullIfNotFound } from '#broker/system'
import { AppError } from '#contract/errors'
import { inParallel } from '../../../runtime/in-parallel.ts'
import { describeLeftSettings, findSchemaPayload } from '../../decode/index.ts'
import { PARTS } from '../source-record.ts'

const MAX_PARALLEL_REQUESTS = 8
const MAX_IDS = 5_000
/** A Long, and other binary data, can start like ever new schema ids. */
const MAX_DOUBTFUL_IDS = 20
const MAX_PLAUSIBLE_ID = 2 ** 24
/** A schema such as "string" can have thousands of subjects. */
const MAX_SUBJECTS_PER_ID = 10
const MAX_LISTED_IDS = 10

type Registry = CopyManifest['registry']
type Schema = Registry['schemas'][number]

const RegistryConfig = CopyManifest.shape.registry.shape.configs.element.shape.config

export class CopiedSchemas {
  readonly #registry: RegistryClient | null
  readonly #notes: Set<string>
  /** The value is true if the id may be other binary data. */
  readonly #seenIds = new Map<SchemaIdOrGuid, boolean>()
  readonly #topicsById = {
    key: new Map<SchemaIdOrGuid, Set<string>>(),
    value: new Map<SchemaIdOrGuid, Set<string>>(),
  }
  #doubtfulCount = 0
  readonly #knownIds = new Set<SchemaIdOrGuid>()
  readonly #versionsBySubject = new Map<string, readonly Schema[]>()
  readonly #configs = new Map<string | null, Registry['configs'][number]['config'] | null>()

  constructor(registry: RegistryClient | null, notes: Set<string>) {
    this.#registry = registry
    this.#notes = notes
  }

  /** Notes the schema ids of a record. @throws AppError if the records use too many. */
  see(record: RecordView, topic: string): void {
    for (const part of PARTS) {
      const payload = findSchemaPayload(record, part)
      if (payload === null) continue
      this.#topicsById[part].get(payload.key)?.add(topic)
      if (this.#seenIds.get(payload.key) === false && this.#topicsById[part].has(payload.key)) continue
      const { key, rawBytes, isInHeader } = payload
      const isDoubtful =
        !isInHeader && (rawBytes.length === LONG_BYTES || typeof key === 'string' || key > MAX_PLAUSIBLE_ID)
      const isNew = !this.#topicsById[part].has(key)
      if (isDoubtful && (!isNew || this.#doubtfulCount >= MAX_DOUBTFUL_IDS)) continue
      this.#doubtfulCount += Number(isDoubtful)
      if (this.#seenIds.size < MAX_IDS) {
        this.#seenIds.set(key, isDoubtful && this.#seenIds.get(key) !== false)
        this.#topicsById[part].getOrInsert(key, new Set([topic]))
      } else
        this.#notes.add(`The records start with more than ${MAX_IDS} schema ids. The copy can lack schemas.`)
    }
  }

  /** Reads what is still missing. After a failure, it can be called again. @throws AppError. */
  async collect(
    topics: readonly string[],
    signal: AbortSignal,
  ): Promise<{ registry: Registry; missing: string[] }> {
    const listUnknown = () => [...this.#seenIds.keys()].filter((id) => !this.#knownIds.has(id))
    if (this.#registry !== null) {
      await this.#addSubjects(
        topics.flatMap((topic) => PARTS.map((part) => `${topic}-${part}`)),
        signal,
      )
      for (const id of listUnknown()) if (!this.#knownIds.has(id)) await this.#addId(id, signal)
      if (await this.#registry.mayHaveContexts()) await this.#addContextSubjects(signal)
      await this.#addReferences(signal)
      const subjects = [...this.#versionsBySubject].filter(([, versions]) => versions.length > 0)
      const names = subjects.length === 0 ? [] : [null, ...subjects.map(([name]) => name)]
      await inParallel(
        names.filter((name) => !this.#configs.has(name)),
        MAX_PARALLEL_REQUESTS,
        (subject) => this.#addSettings(subject, signal),
      )
      const leftSettings = await describeLeftSettings(this.#registry, {
        subjects: subjects.map(([name]) => name),
        emptySubjects: [...this.#versionsBySubject].flatMap(([name, { length }]) =>
          length === 0 ? name : [],
        ),
        signal,
      })
      for (const note of leftSettings) this.#notes.add(note)
    }
    const missingIds = listUnknown().filter((id) => this.#seenIds.get(id) === false)
    const listed = formatNames(missingIds, { maxCount: MAX_LISTED_IDS })
    const cause =
      this.#registry === null ? 'The connection has no schema registry' : 'The registry does not give them'
    return {
      registry: {
        schemas: [...this.#versionsBySubject.values()].flat(),
        configs: [...this.#configs].flatMap(([subject, config]) =>
          config === null ? [] : { subject, config },
        ),
        highestId: Math.max(0, ...missingIds.filter((id) => typeof id === 'number')),
      },
      missing:
        missingIds.length === 0
          ? []
          : [`Records use the schema ids ${listed}. ${cause}, so the copy lacks them too.`],
    }
  }

  async #addSettings(subject: string | null, signal: AbortSignal): Promise<void> {
    const registry = this.#registry
    if (registry === null) return
    const settings = await this.#orNull(
      'compatibility levels',
      readSubjectSettings(registry, { subject, signal }),
    )
    const { level, others } = settings ?? NO_SETTINGS
    // The copy has the versions under the name of the alias, and can lack the subject that it points to.
    const config = { ...withoutFields(others, ['alias']), ...(level && { compatibilityLevel: level }) }
    const parsed = RegistryConfig.safeParse(config).data
    if (parsed === undefined)
      this.#notes.add(
        `The copy lacks the settings of ${subject ?? 'the registry'}, which its registry does not accept.`,
      )
    if ('alias' in others) this.#notes.add(`${subject} is an alias. In the copy, it is a subject of its own.`)
    const mode = subject === null ? null : await readUnusualMode(registry, { subject, signal })
    if (mode !== null) this.#notes.add(`The copy lacks the mode ${mode} of ${subject}.`)
    this.#configs.set(subject, parsed === undefined || Object.keys(config).length === 0 ? null : parsed)
  }

  #noteUnknownFields(schemas: readonly WholeSchema[]): void {
    for (const name of schemas.flatMap(listUnknownFields))
      this.#notes.add(`The copy lacks the field ${name} of schemas, which its registry does not know.`)
  }

  async #addId(id: SchemaIdOrGuid, signal: AbortSignal): Promise<void> {
    const versions = await this.#orNull(
      'the subjects of a schema id',
      this.#registry?.listSubjectVersions(id, { signal }),
    )
    const subjects = [...new Set(versions?.map(({ subject }) => subject))].slice(0, MAX_SUBJECTS_PER_ID)
    for (const subject of subjects) this.#versionsBySubject.delete(subject) // the version may be newer than the plan
    await this.#addSubjects(subjects, signal)
    if (this.#knownIds.has(id) || typeof id !== 'number') return
    const definition = await this.#read(SchemaReply, {
      path: `schemas/ids/${id}`,
      signal,
      what: `schema ${id}`,
    })
    if (definition === null) return
    // A deleted version is not listed, and still serves its id.
    const subject = `loupe-copy-schema-${id}`
    this.#versionsBySubject.set(subject, [toSchema(definition, { subject, id, version: 1, deleted: true })])
    this.#noteUnknownFields([definition])
    this.#knownIds.add(id)
    this.#notes.add(`Schema ${id} has no subject that Loupe can read. The copy serves it by its id only.`)
  }

  /** Adds the subjects in other contexts through which the readers of a topic find its ids. */
  async #addContextSubjects(signal: AbortSignal): Promise<void> {
    for (const part of PARTS)
      for (const [id, topics] of this.#topicsById[part])
        for (const topic of topics) {
          if (this.#versionsBySubject.get(`${topic}-${part}`)?.some((version) => version.id === id)) continue
          if (typeof id !== 'number' || this.#registry === null) continue
          const candidates = await this.#orNull(
            'the subjects of a schema id',
            listCandidates(this.#registry, id, signal),
          )
          const names = candidates?.map(({ subject }) => subject) ?? []
          const ownNames = names.filter((name) => rankSubject(name, topic) > 0)
          // An id that is ambiguous in the source must be ambiguous in the copy too.
          await this.#addSubjects(
            (ownNames.length > 0 ? ownNames : names).slice(0, MAX_SUBJECTS_PER_ID),
            signal,
          )
        }
  }

  async #addReferences(signal: AbortSignal): Promise<void> {
    for (;;) {
      const missing = [...this.#versionsBySubject.values()]
        .flat()
        .flatMap(({ references, subject }) => qualifyReferences(references, subject))
        .filter(({ subject }) => !this.#versionsBySubject.has(subject))
      if (missing.length === 0) return
      await this.#addSubjects(
        missing.map(({ subject }) => subject),
        signal,
      )
    }
  }

  async #addSubjects(subjects: readonly string[], signal: AbortSignal): Promise<void> {
    const missing = [...new Set(subjects)].filter((subject) => !this.#versionsBySubject.has(subject))
    await inParallel(missing, MAX_PARALLEL_REQUESTS, async (subject) => {
      const request = { signal, what: `the subject ${subject}` }
      const path = `${subjectPath(subject)}/versions`
      const all = (await this.#read(z.array(z.int()), { ...request, path: `${path}?deleted=true` })) ?? []
      const live = all.length === 0 ? [] : ((await this.#read(z.array(z.int()), { ...request, path })) ?? [])
      if ([...this.#versionsBySubject.values()].flat().length + all.length > MAX_COPY_SCHEMAS)
        throw new AppError('unsupported', `A copy contains at most ${MAX_COPY_SCHEMAS} schema versions.`)
      const replies = await inParallel(all, MAX_PARALLEL_REQUESTS, (version) =>
        this.#read(VersionReply, { ...request, path: `${path}/${version}?deleted=true` }),
      )
      const versions = replies.filter((reply) => reply !== null)
      this.#noteUnknownFields(versions)
      for (const { id, guid } of versions) this.#knownIds.add(id).add(guid ?? id)
      this.#versionsBySubject.set(
        subject,
        versions.map((reply) =>
          toSchema(reply, {
            subject,
            id: reply.id,
            version: reply.version,
            deleted: !live.includes(reply.version),
          }),
        ),
      )
    })
  }

  #read<Reply>(
    reply: z.ZodType<Reply>,
    { what, ...request }: { path: string; signal: AbortSignal; what: string },
  ) {
    return this.#orNull(what, this.#registry?.request(reply, request))
  }

  async #orNull<Reply>(what: string, request: Promise<Reply> | undefined): Promise<Reply | null> {
    try {
      return request === undefined ? null : await nullIfNotFound(request)
    } catch (error) {
      if (findServiceError(error)?.status !== 403) throw error
      this.#notes.add(`The registry does not let this login read ${what}.`)
      return null
    }
  }
}

function toSchema(
  { type, text, references, attachments }: z.output<typeof SchemaReply>,
  place: Pick<Schema, 'subject' | 'version' | 'id' | 'deleted'>,
): Schema {
  const toSection = (name: string) => (attachments[name] === undefined ? null : fieldsOf(attachments[name]))
  return {
    ...place,
    schemaType: type,
    references,
    metadata: toSection('metadata'),
    ruleSet: toSection('ruleSet'),
    schema: text,
  }
}
