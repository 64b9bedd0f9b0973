/** Finds the id of each source schema in the target's registry, and registers the schemas that it lacks. */
import { BoundedCache } from '#broker/base'
import {
  findSubject,
  listLostFields,
  listWriteRules,
  parseSubject,
  type RegisteredVersion,
  type RegistryClient,
  type WholeSchema,
  withoutFields,
} from '#broker/client'
import { asSentence } from '#broker/data'
import type { SchemaIdOrGuid } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { SchemaMapping } from '#contract/kafka/copy'
import { inParallel } from '../../../runtime/in-parallel.ts'
import type { PayloadPart } from '../../decode/index.ts'
import { checkWriteRules } from '../../write/index.ts'
import { BadRecordError, LoadNeeded, PARTS } from '../source-record.ts'
import type { Definition, PortableSchema } from './portable-schema.ts'
import type { SourceSchemas } from './source-schemas.ts'
import { TargetRegistry } from './target-registry.ts'

const MAX_REASON_CHARACTERS = 400
const MAX_PARALLEL_LOOKUPS = 32
/** `TargetRegistry` keeps the answers for so many schemas. */
const MAX_EARLY_LOOKUPS = 500

interface SchemaMapperOptions {
  readonly source: SourceSchemas
  readonly registry: RegistryClient
  readonly topic: string
  readonly findClusterId: () => Promise<string | null | undefined>
  readonly valueSubject: string | undefined
  readonly ignoreRules: readonly string[]
  /** If true, nothing is registered. */
  readonly isDryRun: boolean
}

type Reference = { readonly name: string; readonly subject: string; readonly version: number }

export class SchemaMapper {
  /** What the target's registry drops of the schemas, or refuses without harm. */
  readonly notes = new Set<string>()
  readonly #options: SchemaMapperOptions
  readonly #target: TargetRegistry
  readonly #topicSubjects = new BoundedCache<PayloadPart, Promise<string>>(PARTS.length)
  readonly #createdSubjects = new Set<string>()
  /** The schemas that the target has been asked about. */
  readonly #askedIds = { key: new Set<SchemaIdOrGuid>(), value: new Set<SchemaIdOrGuid>() }
  readonly #mappings = {
    key: new Map<SchemaIdOrGuid, SchemaMapping>(),
    value: new Map<SchemaIdOrGuid, SchemaMapping>(),
  }

  constructor(options: SchemaMapperOptions) {
    this.#options = options
    this.#target = new TargetRegistry(options.registry)
  }

  get mappings(): SchemaMapping[] {
    return [...this.#mappings.key.values(), ...this.#mappings.value.values()].sort(
      (a, b) => Number(a.sourceId) - Number(b.sourceId) || 0,
    )
  }

  /** The numeric ids of the values' schemas, oldest first. */
  get valueIds(): number[] {
    return [...this.#mappings.value.keys()].filter((id) => typeof id === 'number').sort((a, b) => a - b)
  }

  /** True if a value has used a schema before a later value has used an older one. */
  get isOutOfOrder(): boolean {
    const usedIds = [...this.#mappings.value.keys()].filter((id) => typeof id === 'number')
    return this.valueIds.some((id, index) => id !== usedIds[index])
  }

  /** Returns 0 in a dry run if the schema is new. @throws LoadNeeded; BadRecordError if the target refuses it. */
  targetId(id: SchemaIdOrGuid, part: PayloadPart): number {
    const mapping = this.#mappings[part].get(id)
    if (mapping === undefined) {
      const schema = this.#options.source.portable(id)
      throw new LoadNeeded(async () => this.#mappings[part].set(id, await this.#map(id, schema, part)))
    }
    if (mapping.reason !== null)
      throw new BadRecordError(`${mapping.targetSubject} refuses schema ${id}. ${mapping.reason}`)
    return mapping.targetId ?? 0
  }

  /** Maps a schema before a record needs it. Returns undefined if the source lacks it, which its records then report. */
  async mapAhead(id: SchemaIdOrGuid, part: PayloadPart): Promise<SchemaMapping | undefined> {
    await this.#options.source.load(id)
    // It takes two loads: the schema with its references, and its id in the target.
    for (let loadCount = 0; loadCount < 2; loadCount += 1) {
      try {
        this.targetId(id, part)
      } catch (error) {
        if (error instanceof LoadNeeded) await error.load()
        else if (!(error instanceof BadRecordError)) throw error
      }
    }
    return this.#mappings[part].get(id)
  }

  async #map(sourceId: SchemaIdOrGuid, schema: PortableSchema, part: PayloadPart): Promise<SchemaMapping> {
    const targetSubject = await this.#chooseSubject(schema.subject, part)
    if (!this.#askedIds[part].has(sourceId)) await this.#lookUpTogether(part)
    const mapping = { sourceId, sourceSubject: schema.subject, targetSubject, reason: null }
    const references: Reference[] = []
    try {
      for (const reference of schema.references) {
        const { found } = await this.#findOrRegister(reference, { subject: reference.subject, references })
        if (found === null) return { ...mapping, targetId: null, state: 'new' }
        references.push({ name: reference.name, subject: reference.subject, version: found.version })
      }
      const { found, isNew } = await this.#findOrRegister(schema, { subject: targetSubject, references })
      if (isNew && found?.version === 1) this.#createdSubjects.add(targetSubject)
      if (found !== null) await this.#checkAddedRules(schema, targetSubject, found)
      return { ...mapping, targetId: found?.id ?? null, state: isNew ? 'new' : 'exists' }
    } catch (error) {
      if (!(error instanceof AppError && error.code === 'invalid-input')) throw error
      const reason = asSentence(error.message.slice(0, MAX_REASON_CHARACTERS))
      const refused = { ...mapping, targetId: null, state: 'incompatible', reason } as const
      // Nobody relies on a subject that this copy has created, and the records need only an id.
      if (!this.#createdSubjects.has(targetSubject)) return refused
      const found = await this.#findInSourceSubject(schema, references)
      if (found === null)
        return { ...refused, reason: `${reason} To continue, set its compatibility level to NONE.` }
      this.notes.add(
        `${targetSubject} refuses some schemas. Their records get the ids that other subjects have for them.`,
      )
      return { ...mapping, targetSubject: found.subject, targetId: found.id, state: 'exists' }
    }
  }

  async #findInSourceSubject(schema: PortableSchema, references: readonly Reference[]) {
    const { subject } = schema
    if (subject === null || references.length < schema.references.length) return null
    const found = await this.#target.lookUp(subject, toWholeSchema(schema, references))
    if (found === null) return null
    await this.#checkAddedRules(schema, subject, found)
    return { subject, id: found.id }
  }

  /** Asks about the schemas of the records that were read so far. They are still registered one by one, in the order of their use. */
  async #lookUpTogether(part: PayloadPart): Promise<void> {
    const { source, isDryRun } = this.#options
    const askedIds = this.#askedIds[part]
    const schemas = [...(source.listUsed?.(part) ?? [])]
      .filter(([id, { references }]) => !askedIds.has(id) && references.length === 0)
      .slice(0, MAX_EARLY_LOOKUPS)
    this.#target.forgetLatest() // a long copy can find a schema hours after the previous one
    for (const [id] of schemas) askedIds.add(id)
    await inParallel(schemas, MAX_PARALLEL_LOOKUPS, async ([, definition]) => {
      const subject = await this.#chooseSubject(definition.subject, part)
      const schema = toWholeSchema(definition, [])
      if ((await this.#target.lookUp(subject, schema)) !== null) return
      await Promise.all([this.#target.readLatest(subject), isDryRun && this.#target.judge(subject, schema)])
    }).catch(() => {}) // the request is repeated, and its failure reported, if a record needs the schema
  }

  /** The target can give a schema rules that the writer of the records has not executed. @throws AppError. */
  async #checkAddedRules(
    schema: Pick<Definition, 'ruleSet'>,
    subject: string,
    found: RegisteredVersion | null,
  ): Promise<void> {
    const { ignoreRules } = this.#options
    // A new version gets the rules of the latest one, or would replace them.
    const target = found ?? (await this.#target.readLatest(subject))
    if (target !== null)
      checkWriteRules(
        target.attachments,
        [...ignoreRules, ...listWriteRules(schema).map(({ name }) => name)],
        {
          keepsBytes: true,
        },
      )
  }

  /** A subject that is named after a record, and not after a topic, keeps its name. */
  async #chooseSubject(sourceSubject: string | null, part: PayloadPart): Promise<string> {
    const { registry, topic, valueSubject, source, findClusterId } = this.#options
    if (part === 'value' && valueSubject !== undefined) return valueSubject
    const subject = await this.#topicSubjects.getOrCreate(part, () =>
      findSubject(registry, { topic, part, findClusterId }),
    )
    if (subject !== `${topic}-${part}` || sourceSubject === null || /-(key|value)$/.test(sourceSubject))
      return subject
    // The readers of the target look for an id in its own subjects, or in the default context.
    const { name } = parseSubject(sourceSubject)
    return name.startsWith(`${source.topic}-`) ? topic + name.slice(source.topic.length) : name
  }

  /** @throws AppError with code `invalid-input` if the subject does not accept the schema. */
  async #findOrRegister(
    definition: Definition,
    { subject, references }: { readonly subject: string; readonly references: readonly Reference[] },
  ) {
    const { registry, isDryRun } = this.#options
    const schema = toWholeSchema(definition, references)
    const { attachments = {} } = schema
    const toResult = (found: RegisteredVersion | null, isNew: boolean) => {
      // Before a registration, only Apicurio is known to drop them.
      const kept = found?.attachments ?? (registry.apicurio === null ? attachments : {})
      const lostFields = listLostFields(attachments, kept)
      if (lostFields.length > 0)
        this.notes.add(
          `The registry of the target does not keep these fields of the schemas in ${subject}: ${lostFields.join(', ')}.`,
        )
      return { found, isNew }
    }
    const found = await this.#target.lookUp(subject, schema)
    if (found !== null) return toResult(found, false)
    await this.#checkAddedRules(definition, subject, null)
    if (!isDryRun) return toResult(await this.#target.add(subject, schema), true)
    const verdict = await this.#target.judge(subject, schema)
    if (verdict?.isAccepted === false)
      throw new AppError('invalid-input', verdict.reasons[0] ?? 'It is not compatible')
    return toResult(null, true)
  }
}

function toWholeSchema(
  { type, text, imports, metadata, ruleSet, unknownFields }: Definition,
  references: readonly Reference[],
): WholeSchema {
  return {
    type,
    text,
    attachments: withoutFields({ ...unknownFields, metadata, ruleSet }),
    references: references.filter(({ name }) => imports.includes(name)),
  }
}
