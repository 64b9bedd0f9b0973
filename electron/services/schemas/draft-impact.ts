/**
 * Decodes existing records with a draft (a schema that the user is editing), and reports the fields that are dropped,
 * filled with a default, missing or misread.
 */

import { PayloadError } from '#broker/data'
import {
  type JsonValue,
  openSchemaCodec,
  parseExactJson,
  type SchemaCodec,
  type SchemaText,
  stringifyExactly,
} from '#broker/data/serde'
import type { DraftImpact, FieldChange } from '#contract/kafka/schemas'
import type { SchemaDecoders } from '../../engines/decode/index.ts'
import { type ChangedField, changesValue } from './fields/changes-value.ts'
import { compareFields, listComparableFields, listFields, pairFields } from './fields/compare-fields.ts'
import type { ListedField } from './fields/field-list.ts'
import { findFieldValue } from './fields/find-field-value.ts'
import type { RecordPayload } from './newest-payloads.ts'

/** Maximum length of the example value that is shown for a field. */
const MAX_EXAMPLE_CHARACTERS = 100

type FieldEffect = DraftImpact['fields'][number]

/**
 * The differences between one writer schema and the draft, and the functions that decode records with that writer
 * schema.
 */
interface Comparison {
  readonly decode: (bytes: Buffer) => string
  /** Decodes a payload with the draft as the reader schema.  @throws PayloadError. */
  readonly readWithDraft: (bytes: Buffer) => string
  /** Fields that exist only in the writer schema. */
  readonly lostFields: readonly ListedField[]
  /** Fields that exist only in the draft. */
  readonly addedFields: readonly ListedField[]
  /**
   * Avro fields with a different scale or time unit. The compatibility rules allow such a change, but the reader gets
   * wrong values.
   */
  readonly misreadFields?: readonly FieldChange[]
  /** Fields with another type or number. The decoded values tell whether that matters. */
  readonly changedFields?: readonly ChangedField[]
}

export class ImpactCounter {
  readonly #draft: SchemaText
  readonly #draftFields: readonly ListedField[]
  readonly #decodersOf: (topic: string) => Pick<SchemaDecoders, 'load'>
  /** Keyed by topic, writer schema id and Protobuf message. A string value is the reason why records with that schema cannot be read. */
  readonly #comparisons = new Map<string, Comparison | string>()
  readonly #fieldEffects = new Map<string, FieldEffect>()
  #readCount = 0
  #failedCount = 0
  #firstFailure: string | null = null

  constructor(draft: SchemaText, decodersOf: (topic: string) => Pick<SchemaDecoders, 'load'>) {
    this.#draft = draft
    this.#draftFields = listFields(draft)
    this.#decodersOf = decodersOf
  }

  async add({ schemaIdOrGuid, bytes }: RecordPayload, topic = ''): Promise<void> {
    const decoder = schemaIdOrGuid === null ? null : await this.#decodersOf(topic).load(schemaIdOrGuid)
    this.#readCount += 1
    if (decoder !== null && 'reason' in decoder) return this.#countFailure(decoder.reason)
    try {
      const messageName = decoder?.codec.messageNameOf?.(bytes)
      const key = `${topic} ${schemaIdOrGuid} ${messageName}`
      const comparison = this.#comparisons.get(key) ?? this.#compare(decoder, messageName)
      this.#comparisons.set(key, comparison)
      if (typeof comparison === 'string') return this.#countFailure(comparison)
      const text = comparison.decode(bytes)
      this.#countFields(comparison, text)
      this.#compareValues(comparison, { text, draftText: comparison.readWithDraft(bytes) })
    } catch (error) {
      if (!(error instanceof PayloadError)) throw error
      this.#countFailure(error.message)
    }
  }

  /** Returns the counts so far. Fields with the most serious effect come first. */
  result(topics: readonly string[]): DraftImpact {
    const effectsBySeverity = ['missingWithoutDefault', 'misread', 'lost', 'defaulted']
    return {
      topics: [...topics],
      readCount: this.#readCount,
      failedCount: this.#failedCount,
      failure: this.#firstFailure,
      fields: [...this.#fieldEffects.values()].sort(
        (a, b) => effectsBySeverity.indexOf(a.effect) - effectsBySeverity.indexOf(b.effect),
      ),
    }
  }

  #countFailure(reason: string): void {
    this.#failedCount += 1
    this.#firstFailure ??= reason
  }

  /**
   * Compares a writer schema with the draft. Returns an error message if the draft cannot read any record with that
   * writer schema.
   */
  #compare(
    decoder: { readonly schema: SchemaText; readonly codec: SchemaCodec } | null,
    messageName: string | undefined,
  ): Comparison | string {
    const draft = this.#draft
    if (decoder === null)
      return draft.type === 'JSON'
        ? createJsonComparison(openSchemaCodec(draft), { lostFields: [], addedFields: this.#draftFields })
        : 'The records do not contain a schema id.'
    const { schema } = decoder
    if (schema.type !== draft.type)
      return `The schema type of the records is ${schema.type}, but the type of the draft is ${draft.type}.`
    const [oldFields = [], draftFields = []] = listComparableFields([schema, draft], messageName).value
    const changes = compareFields(oldFields, draftFields)
    const pathsWithChange = (changeType: string) =>
      withoutNestedPaths(changes.filter(({ change }) => change === changeType).map(({ path }) => path))
    const addedPaths = new Set(pathsWithChange('added'))
    const lostPaths = new Set(pathsWithChange('removed'))
    for (const { path } of draftFields) lostPaths.delete(path) // another branch of a union still has it
    const fields = {
      lostFields: oldFields.filter(({ path }) => lostPaths.has(path)),
      addedFields: draftFields.filter(({ path }) => addedPaths.has(path)),
    }
    const misreadFields = changes.filter(isUnitChange)
    const draftNumbers = new Set(draftFields.map(({ wire }) => wire?.path))
    const changedFields = [...pairFields(oldFields, draftFields)]
      .filter(
        ([after, before]) =>
          before.signature !== after.signature || before.wire?.number !== after.wire?.number,
      )
      .filter(([after]) => misreadFields.every(({ path }) => path !== after.path))
      .map(([after, before]) => ({ before, after, isRead: draftNumbers.has(before.wire?.path) }))
    if (draft.type === 'JSON') return createJsonComparison(openSchemaCodec(draft), fields)
    const draftCodec = openSchemaCodec(schema, { reader: draft })
    const writerCodec = openSchemaCodec(schema)
    return {
      decode: (bytes) => writerCodec.decode(bytes),
      readWithDraft: (bytes) => draftCodec.decode(bytes),
      misreadFields,
      changedFields,
      ...fields,
    }
  }

  #countFields({ lostFields, addedFields, misreadFields = [] }: Comparison, text: string): void {
    if (lostFields.length + addedFields.length + misreadFields.length === 0) return
    const value = parseExactJson(text)
    for (const { path, before, after } of misreadFields)
      if ((findFieldValue(value, path) ?? null) !== null)
        this.#countFieldEffect({ path, effect: 'misread', example: `${before} → ${after}` })
    for (const { path, wire } of lostFields) {
      const before = findFieldValue(value, wire?.jsonPath ?? path)
      if (before !== undefined && before !== null)
        this.#countFieldEffect({ path, effect: 'lost', example: stringifyExactly(before) })
    }
    for (const { path, wire, defaultValue, isRequired } of addedFields) {
      const place = wire?.jsonPath ?? path
      const hasParentObject =
        !place.includes('.') || isObject(findFieldValue(value, place.slice(0, place.lastIndexOf('.'))))
      if (!hasParentObject || findFieldValue(value, place) !== undefined) continue
      if (isRequired) this.#countFieldEffect({ path, effect: 'missingWithoutDefault', example: null })
      else if (defaultValue !== null)
        this.#countFieldEffect({ path, effect: 'defaulted', example: defaultValue })
    }
  }

  #compareValues(
    { changedFields = [] }: Comparison,
    { text, draftText }: Record<'text' | 'draftText', string>,
  ): void {
    if (changedFields.length === 0) return
    const [value, draftValue] = [parseExactJson(text), parseExactJson(draftText)]
    const find = (root: JsonValue, { path, wire }: ListedField) =>
      findFieldValue(root, wire?.jsonPath ?? path) ?? null
    for (const field of changedFields) {
      const [before, after] = [find(value, field.before), find(draftValue, field.after)]
      if (!changesValue(field, before, after)) continue
      const { path } = field.after
      if (field.isRead)
        this.#countFieldEffect({
          path,
          effect: 'misread',
          example: `${stringifyExactly(before)} → ${stringifyExactly(after)}`,
        })
      else this.#countFieldEffect({ path, effect: 'lost', example: stringifyExactly(before) })
    }
  }

  #countFieldEffect({ path, effect, example }: Omit<FieldEffect, 'records'>): void {
    const key = `${effect} ${path}`
    const existingField = this.#fieldEffects.get(key)
    this.#fieldEffects.set(key, {
      path,
      effect,
      records: (existingField?.records ?? 0) + 1,
      example: existingField?.example ?? example?.slice(0, MAX_EXAMPLE_CHARACTERS) ?? null,
    })
  }
}

/** Matches the scale of a decimal type or the unit of a time type. */
const UNIT_PATTERN = /(?<=decimal\(\d+, )\d+|(?<=time(?:stamp)?-)\w+/

function isUnitChange({ change, before, after }: FieldChange): boolean {
  const [from, to] = [before, after].map((type) => UNIT_PATTERN.exec(type ?? '')?.[0])
  return change === 'type' && from !== undefined && to !== undefined && from !== to
}

/** JSON payloads need no writer schema. They are validated against the draft. */
function createJsonComparison(
  draftCodec: SchemaCodec,
  fields: Pick<Comparison, 'lostFields' | 'addedFields'>,
): Comparison {
  const decode = (bytes: Buffer) => draftCodec.decode(bytes)
  const readWithDraft = (bytes: Buffer) => {
    const text = decode(bytes)
    draftCodec.encode(text)
    return text
  }
  return { decode, readWithDraft, ...fields }
}

/** Removes the paths that are nested inside another path of the list. */
function withoutNestedPaths(paths: readonly string[]): readonly string[] {
  const allPaths = new Set(paths)
  return paths.filter((path) => {
    for (let end = path.lastIndexOf('.'); end > 0; end = path.lastIndexOf('.', end - 1))
      if (allPaths.has(path.slice(0, end))) return false
    return true
  })
}

function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null
}
