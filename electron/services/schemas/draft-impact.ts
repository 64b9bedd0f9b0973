/**
 * Decodes existing records with a draft schema, and reports the fields that are dropped, filled with a default, missing
 * or misread.
 */
import { parseExactJson } from '#broker/serde/exact-json'
import { openSchemaCodec } from '#broker/serde/open-schema-codec'
import { PayloadError } from '#broker/serde/payload-error'
import type { SchemaCodec, SchemaText } from '#broker/serde/schema-codec'
import type { SchemaKey } from '#broker/serde/schema-frame'
import type { DraftImpact, FieldChange } from '#contract/schemas'
import type { SchemaDecoders } from '../schema-decoders.ts'
import { compareFields, listFields } from './fields/compare-fields.ts'
import { jsonText } from './fields/exact-text.ts'
import type { ListedField } from './fields/field-list.ts'
import { valueAt } from './fields/value-at.ts'
import type { RecordPayload } from './newest-payloads.ts'

/** Maximum number of characters of an example. */
const MAX_EXAMPLE_CHARACTERS = 100

type FieldEffect = DraftImpact['fields'][number]

/** How the draft reads the records of one schema. */
interface Comparison {
  readonly decode: (bytes: Buffer) => string
  /** Decodes a payload with the draft as the reader schema.  @throws PayloadError. */
  readonly readWithDraft: (bytes: Buffer) => unknown
  /** Fields that exist only in the writer schema. */
  readonly lost: readonly string[]
  /** Fields that only the draft has. */
  readonly added: readonly ListedField[]
  /** Avro fields with a different scale or time unit. Compatibility rules ignore this, but the values change. */
  readonly misread?: readonly FieldChange[]
}

export class ImpactCounter {
  readonly #draft: SchemaText
  readonly #draftFields: readonly ListedField[]
  readonly #decoders: Pick<SchemaDecoders, 'load'>
  /** Keyed by writer schema id. A string value explains why these records cannot be read. */
  readonly #comparisons = new Map<SchemaKey | null, Comparison | string>()
  readonly #fields = new Map<string, FieldEffect>()
  #readCount = 0
  #failedCount = 0
  #failure: string | null = null

  constructor(draft: SchemaText, decoders: Pick<SchemaDecoders, 'load'>) {
    this.#draft = draft
    this.#draftFields = listFields(draft)
    this.#decoders = decoders
  }

  async add({ schemaKey, bytes }: RecordPayload): Promise<void> {
    const comparison = this.#comparisons.get(schemaKey) ?? (await this.#compare(schemaKey))
    this.#comparisons.set(schemaKey, comparison)
    this.#readCount += 1
    if (typeof comparison === 'string') {
      this.#fail(comparison)
      return
    }
    try {
      this.#countFields(comparison, comparison.decode(bytes))
      comparison.readWithDraft(bytes)
    } catch (error) {
      if (!(error instanceof PayloadError)) throw error
      this.#fail(error.message)
    }
  }

  /** Fields with the most serious effect come first. */
  result(topics: readonly string[]): DraftImpact {
    const order = ['missingWithoutDefault', 'misread', 'lost', 'defaulted']
    return {
      topics: [...topics],
      readCount: this.#readCount,
      failedCount: this.#failedCount,
      failure: this.#failure,
      fields: [...this.#fields.values()].sort((a, b) => order.indexOf(a.effect) - order.indexOf(b.effect)),
    }
  }

  #fail(reason: string): void {
    this.#failedCount += 1
    this.#failure ??= reason
  }

  /** Compares a writer schema with the draft. Returns an error message if none of its records can be read. */
  async #compare(key: SchemaKey | null): Promise<Comparison | string> {
    const draft = this.#draft
    if (key === null)
      return draft.type === 'JSON'
        ? compareJson(openSchemaCodec(draft), { lost: [], added: this.#draftFields })
        : 'The records do not contain the id of a schema.'
    const decoder = await this.#decoders.load(key)
    if ('reason' in decoder) return decoder.reason
    const { schema, codec } = decoder
    if (schema.type !== draft.type)
      return `The records have a schema of the type ${schema.type}, and the draft has the type ${draft.type}.`
    const changes = compareFields(listFields(schema), this.#draftFields)
    const pathsWith = (wanted: string) =>
      withoutNestedPaths(changes.filter(({ change }) => change === wanted).map(({ path }) => path))
    const addedPaths = new Set(pathsWith('added'))
    const fields = {
      lost: pathsWith('removed'),
      added: this.#draftFields.filter(({ path }) => addedPaths.has(path)),
    }
    if (draft.type === 'JSON') return compareJson(openSchemaCodec(draft), fields)
    const draftCodec = openSchemaCodec(schema, { reader: draft })
    return {
      decode: (bytes) => codec.decode(bytes),
      readWithDraft: (bytes) => draftCodec.decode(bytes),
      misread: changes.filter(changesUnit),
      ...fields,
    }
  }

  #countFields({ lost, added, misread = [] }: Comparison, text: string): void {
    if (lost.length + added.length + misread.length === 0) return
    const value = parseExactJson(text)
    for (const { path, before, after } of misread)
      if ((valueAt(value, path) ?? null) !== null)
        this.#count({ path, effect: 'misread', example: `${before} → ${after}` })
    for (const path of lost) {
      const before = valueAt(value, path)
      if (before !== undefined && before !== null)
        this.#count({ path, effect: 'lost', example: jsonText(before) })
    }
    for (const { path, defaultValue, isRequired } of added) {
      const isInRecord = !path.includes('.') || isObject(valueAt(value, path.slice(0, path.lastIndexOf('.'))))
      if (!isInRecord || valueAt(value, path) !== undefined) continue
      if (isRequired) this.#count({ path, effect: 'missingWithoutDefault', example: null })
      else if (defaultValue !== null) this.#count({ path, effect: 'defaulted', example: defaultValue })
    }
  }

  #count({ path, effect, example }: Omit<FieldEffect, 'records'>): void {
    const key = `${effect} ${path}`
    const existingField = this.#fields.get(key)
    this.#fields.set(key, {
      path,
      effect,
      records: (existingField?.records ?? 0) + 1,
      example: existingField?.example ?? example?.slice(0, MAX_EXAMPLE_CHARACTERS) ?? null,
    })
  }
}

/** The scale of a decimal, or the unit of a time. */
const UNIT = /(?<=decimal\(\d+, )\d+|(?<=time(?:stamp)?-)\w+/

function changesUnit({ change, before, after }: FieldChange): boolean {
  const [from, to] = [before, after].map((type) => UNIT.exec(type ?? '')?.[0])
  return change === 'type' && from !== undefined && to !== undefined && from !== to
}

/** JSON payloads need no writer schema. They are validated against the draft. */
function compareJson(draft: SchemaCodec, fields: Pick<Comparison, 'lost' | 'added'>): Comparison {
  const decode = (bytes: Buffer) => draft.decode(bytes)
  return { decode, readWithDraft: (bytes) => draft.encode(decode(bytes)), ...fields }
}

/** Removes fields that are nested in another listed field. */
function withoutNestedPaths(paths: readonly string[]): readonly string[] {
  const all = new Set(paths)
  return paths.filter((path) => {
    for (let end = path.lastIndexOf('.'); end > 0; end = path.lastIndexOf('.', end - 1))
      if (all.has(path.slice(0, end))) return false
    return true
  })
}

function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null
}
