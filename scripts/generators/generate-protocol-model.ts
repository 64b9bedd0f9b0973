import { assert } from '../../broker/base/assert.ts'
import {
  type ArrayField,
  type Field,
  type Fields,
  parseVersionRange,
  type ScalarKind,
  type VersionRange,
} from '../../broker/protocol/schema/schema-dsl.ts'

/**
 * The resolved schema of a message. Every struct has a name, and every default value is stored as TypeScript source
 * text. The version range of a field is clamped to the range of its struct. The code generators use only this model.
 */

/** The type of a field or of an array element. */
export type TypeModel =
  { readonly kind: ScalarKind } | { readonly kind: 'struct'; readonly struct: StructModel }

/** One field of a struct. */
export interface FieldModel {
  readonly name: string
  readonly doc: string
  /** The version range as written in the schema, for example `2+`. */
  readonly versionsText: string
  /** The versions in which the field exists. */
  readonly range: VersionRange
  readonly type: TypeModel
  readonly isArray: boolean
  /** Versions within `range` that allow null; null when there are none. */
  readonly nullableVersions: VersionRange | null
  /** True if the TypeScript type of the field includes `null`. */
  readonly mayBeNull: boolean
  readonly tag: number | null
  readonly isIgnorable: boolean
  /** True if callers of `encode` may omit the field. */
  readonly isOptional: boolean
  /** The default value, as TypeScript source text. */
  readonly defaultText: string
}

/** A struct, for which an interface and a codec are generated. */
export interface StructModel {
  readonly typeName: string
  readonly doc: string
  readonly range: VersionRange
  readonly fields: readonly FieldModel[]
}

/** A resolved message. `structs` lists the root struct first, followed by all nested structs. */
export interface MessageModel {
  readonly root: StructModel
  readonly structs: readonly StructModel[]
  readonly firstFlexibleVersion: number
}

/** The name, the versions and the fields of a message. */
export interface MessageSource {
  readonly name: string
  readonly doc: string
  readonly versions: string
  readonly flexible: string
  readonly fields: Fields
}

/** Builds the model of one message from its schema. @throws AssertionError when the schema contradicts itself. */
export function buildMessageModel(source: MessageSource): MessageModel {
  const range = parseVersionRange(source.versions)
  assert(range !== null, 'a message must have at least one version', { name: source.name })
  const flexible = parseVersionRange(source.flexible)
  const resolver = new Resolver(source.name, flexible?.min ?? Number.POSITIVE_INFINITY)
  const root = resolver.struct(source.fields, { typeName: source.name, doc: source.doc, range })
  return { root, structs: resolver.structs, firstFlexibleVersion: resolver.firstFlexibleVersion }
}

/** Returns the smallest encoded size of one array element in any version of `range`. The result is at least 1. */
export function minElementBytes(type: TypeModel, range: VersionRange, firstFlexibleVersion: number): number {
  let minBytes = Number.POSITIVE_INFINITY
  for (let version = range.min; version <= range.max; version++) {
    minBytes = Math.min(minBytes, minEncodedBytes(type, version, version >= firstFlexibleVersion))
  }
  return Math.max(1, minBytes)
}

/**
 * Returns source text that checks whether `version` is in `range`. Returns null if every version in `enclosingRange` is
 * in `range`.
 */
export function renderVersionCondition(range: VersionRange, enclosingRange: VersionRange): string | null {
  const needsMinimum = range.min > enclosingRange.min
  const needsMaximum = range.max < enclosingRange.max
  if (!needsMinimum && !needsMaximum) return null
  if (range.min === range.max) return `version === ${range.min}`
  if (needsMinimum && needsMaximum) return `version >= ${range.min} && version <= ${range.max}`
  return needsMinimum ? `version >= ${range.min}` : `version <= ${range.max}`
}

/** Returns the versions that are in both ranges, or null if there are none. */
export function intersect(left: VersionRange, right: VersionRange): VersionRange | null {
  const intersection = { min: Math.max(left.min, right.min), max: Math.min(left.max, right.max) }
  return intersection.min <= intersection.max ? intersection : null
}

const FIXED_BYTES: Partial<Record<ScalarKind, number>> = {
  int8: 1,
  int16: 2,
  int32: 4,
  int64: 8,
  clampedInt64: 8,
  uint16: 2,
  float64: 8,
  bool: 1,
  uuid: 16,
}

const SCALAR_DEFAULTS: Record<ScalarKind, string> = {
  int8: '0',
  int16: '0',
  int32: '0',
  int64: '0',
  clampedInt64: '0',
  uint16: '0',
  float64: '0',
  bool: 'false',
  uuid: 'ZERO_UUID',
  string: "''",
  bytes: 'EMPTY_BYTES',
  records: 'EMPTY_BYTES',
}

class Resolver {
  readonly structs: StructModel[] = []
  readonly firstFlexibleVersion: number
  readonly #messageName: string
  readonly #structsByFields = new Map<Fields, StructModel>()

  constructor(messageName: string, firstFlexibleVersion: number) {
    this.#messageName = messageName
    this.firstFlexibleVersion = firstFlexibleVersion
  }

  struct(fields: Fields, details: { typeName: string; doc: string; range: VersionRange }): StructModel {
    const isNameTaken = this.structs.some((struct) => struct.typeName === details.typeName)
    assert(
      !isNameTaken,
      'struct names must be unique within a message; set the name option on one of the structs',
      {
        name: details.typeName,
      },
    )
    const resolvedFields: FieldModel[] = []
    const model: StructModel = { ...details, fields: resolvedFields }
    this.structs.push(model)
    for (const [name, field] of Object.entries(fields))
      resolvedFields.push(this.#resolveField(name, field, details.range))
    assert(
      resolvedFields.length > 0 || details.typeName === this.#messageName,
      'a nested struct must have at least one field',
      {
        ...details,
      },
    )
    const tags = resolvedFields.flatMap((field) => (field.tag === null ? [] : [field.tag]))
    assert(
      tags.every((tag, index) => index === 0 || tag > (tags[index - 1] ?? -1)),
      'tags must be in ascending order',
      { name: details.typeName, tags },
    )
    const firstTaggedIndex = resolvedFields.findIndex((field) => field.tag !== null)
    assert(
      firstTaggedIndex < 0 || resolvedFields.slice(firstTaggedIndex).every((field) => field.tag !== null),
      'tagged fields come last',
      { name: details.typeName },
    )
    return model
  }

  #resolveField(name: string, field: Field, enclosingRange: VersionRange): FieldModel {
    const assertionDetails = { message: this.#messageName, name }
    const declaredRange = parseVersionRange(field.versions)
    assert(declaredRange !== null, 'a field must have at least one version', assertionDetails)
    const range = intersect(declaredRange, enclosingRange)
    assert(range !== null, 'a field must exist in at least one version of its struct', assertionDetails)
    assert(field.doc !== '', 'a field must have a description', assertionDetails)
    const tag = field.options.tag ?? null
    assert(
      tag === null || range.min >= this.firstFlexibleVersion,
      'a tagged field needs flexible versions',
      assertionDetails,
    )
    const nullableText = field.options.nullable
    const declaredNullableRange = nullableText === undefined ? null : parseVersionRange(nullableText)
    const nullableVersions = declaredNullableRange === null ? null : intersect(declaredNullableRange, range)
    const isAbsentInSomeVersions = range.min > enclosingRange.min || range.max < enclosingRange.max
    const type = this.#resolveType(name, field, range)
    return {
      name,
      doc: field.doc,
      versionsText: field.versions,
      range,
      type,
      isArray: field.kind === 'array',
      nullableVersions,
      mayBeNull: nullableVersions !== null || field.options.default === null,
      tag,
      isIgnorable: field.options.ignorable === true,
      isOptional: isAbsentInSomeVersions || tag !== null || field.options.default !== undefined,
      defaultText: defaultText(field, type),
    }
  }

  #resolveType(name: string, field: Field, range: VersionRange): TypeModel {
    const element = field.kind === 'array' ? elementField(field) : field
    if (element.kind !== 'struct') return { kind: element.kind }
    const existingStruct = this.#structsByFields.get(element.fields)
    if (existingStruct !== undefined) {
      assert(
        existingStruct.range.min === range.min && existingStruct.range.max === range.max,
        'all fields that share a struct must have the same version range',
        {
          name,
        },
      )
      return { kind: 'struct', struct: existingStruct }
    }
    const structName = field.options.name ?? (field.kind === 'array' ? toSingular(name) : name)
    const typeName = this.#messageName + structName.charAt(0).toUpperCase() + structName.slice(1)
    const struct = this.struct(element.fields, { typeName, doc: field.doc, range })
    this.#structsByFields.set(element.fields, struct)
    return { kind: 'struct', struct }
  }
}

function elementField(field: ArrayField): Exclude<Field, ArrayField> {
  assert(
    field.elementType.kind !== 'array',
    'arrays cannot be nested directly; wrap the inner array in a struct',
  )
  return field.elementType
}

function defaultText(field: Field, type: TypeModel): string {
  const defaultValue = field.options.default
  if (defaultValue === null) return 'null'
  if (field.kind === 'array') return '[]' // An array defaults to either null or empty.
  if (type.kind === 'struct') return `default${type.struct.typeName}`
  if (defaultValue === undefined) return SCALAR_DEFAULTS[type.kind]
  return typeof defaultValue === 'string' ? `'${defaultValue}'` : String(defaultValue)
}

function minEncodedBytes(type: TypeModel, version: number, isFlexible: boolean): number {
  if (type.kind !== 'struct') {
    const lengthBytes = type.kind === 'string' ? 2 : 4
    return FIXED_BYTES[type.kind] ?? (isFlexible ? 1 : lengthBytes)
  }
  let totalBytes = isFlexible ? 1 : 0
  for (const field of type.struct.fields) {
    if (field.tag !== null || version < field.range.min || version > field.range.max) continue
    if (field.isArray) totalBytes += isFlexible ? 1 : 4
    else if (field.type.kind === 'struct' && field.mayBeNull) totalBytes += 1
    else totalBytes += minEncodedBytes(field.type, version, isFlexible)
  }
  return totalBytes
}

function toSingular(name: string): string {
  if (name.endsWith('ies')) return `${name.slice(0, -3)}y`
  return name.endsWith('s') ? name.slice(0, -1) : name
}
