import * as fc from 'fast-check'
import { ZERO_UUID } from '../reader.ts'
import { type Field, type Fields, parseVersionRange, type ScalarKind } from '../schema/schema-dsl.ts'
import { toInt64 } from '../values/int64.ts'

/**
 * Generates random messages from a schema, for a given message version. This file is independent of the codec
 * generator, so tests that use it can find bugs in the generated codecs.
 */

const MAX_ARRAY_LENGTH = 3

/**
 * Returns a fast-check arbitrary that generates valid messages. A field that does not exist in `version` gets its
 * default value.
 */
export function messageArbitrary(fields: Fields, version: number): fc.Arbitrary<Record<string, unknown>> {
  const fieldArbitraries: Record<string, fc.Arbitrary<unknown>> = {}
  for (const [name, field] of Object.entries(fields)) {
    fieldArbitraries[name] = includesVersion(field.versions, version)
      ? fieldArbitrary(field, version)
      : fc.constant(fieldDefault(field))
  }
  return fc.record(fieldArbitraries, { noNullPrototype: true })
}

/** Returns the default value of a field. Decoding yields this value in versions that lack the field. */
export function fieldDefault(field: Field): unknown {
  const defaultValue = field.options.default
  if (defaultValue === null) return null
  if (field.kind === 'array') return []
  if (field.kind === 'struct') {
    return Object.fromEntries(
      Object.entries(field.fields).map(([name, nestedField]) => [name, fieldDefault(nestedField)]),
    )
  }
  return defaultValue ?? SCALAR_DEFAULTS[field.kind]
}

/** Returns a value that differs from the default value of the field. */
export function nonDefaultValue(field: Field): unknown {
  if (field.kind === 'array')
    return [
      field.elementType.kind === 'struct'
        ? fieldDefault(field.elementType)
        : nonDefaultValue(field.elementType),
    ]
  if (field.kind === 'struct') {
    return Object.fromEntries(
      Object.entries(field.fields).map(([name, nestedField]) => [name, nonDefaultValue(nestedField)]),
    )
  }
  switch (field.kind) {
    case 'bool':
      return !(field.options.default ?? false)
    case 'string':
      return 'other'
    case 'uuid':
      return 'AAAAAAAAAAAAAAAAAAAAAQ'
    case 'bytes':
    case 'records':
      return Buffer.from('other')
    default:
      return 77
  }
}

/** Returns true if a version range, such as `3-7` or `2+`, contains `version`. */
export function includesVersion(range: string, version: number): boolean {
  const parsedRange = parseVersionRange(range)
  return parsedRange !== null && version >= parsedRange.min && version <= parsedRange.max
}

const SCALAR_DEFAULTS: Record<ScalarKind, unknown> = {
  int8: 0,
  int16: 0,
  int32: 0,
  int64: 0,
  clampedInt64: 0,
  uint16: 0,
  float64: 0,
  bool: false,
  uuid: ZERO_UUID,
  string: '',
  bytes: Buffer.alloc(0),
  records: Buffer.alloc(0),
}

function fieldArbitrary(field: Field, version: number): fc.Arbitrary<unknown> {
  const nonNullValues = nonNullArbitrary(field, version)
  const nullableVersions = field.options.nullable
  return nullableVersions !== undefined && includesVersion(nullableVersions, version)
    ? fc.option(nonNullValues, { freq: 4 })
    : nonNullValues
}

function nonNullArbitrary(field: Field, version: number): fc.Arbitrary<unknown> {
  if (field.kind === 'array')
    return fc.array(nonNullArbitrary(field.elementType, version), { maxLength: MAX_ARRAY_LENGTH })
  if (field.kind === 'struct') return messageArbitrary(field.fields, version)
  return scalarArbitrary(field.kind)
}

function scalarArbitrary(kind: ScalarKind): fc.Arbitrary<unknown> {
  switch (kind) {
    case 'int8':
      return fc.integer({ min: -128, max: 127 })
    case 'int16':
      return fc.integer({ min: -32768, max: 32767 })
    case 'int32':
      return fc.integer()
    case 'int64':
      return fc.oneof(fc.maxSafeInteger(), fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).map(toInt64))
    case 'clampedInt64':
      return fc.maxSafeInteger()
    case 'uint16':
      return fc.integer({ min: 0, max: 65535 })
    case 'float64':
      return fc.double({ noNaN: true })
    case 'bool':
      return fc.boolean()
    case 'uuid':
      return bytesArbitrary(16, 16).map((bytes) => bytes.toString('base64url'))
    case 'string':
      return fc.string({ unit: 'binary', maxLength: 12 })
    case 'bytes':
    case 'records':
      return bytesArbitrary(0, 40)
  }
}

function bytesArbitrary(minLength: number, maxLength: number): fc.Arbitrary<Buffer> {
  return fc.uint8Array({ minLength, maxLength }).map((bytes) => Buffer.from(bytes))
}
