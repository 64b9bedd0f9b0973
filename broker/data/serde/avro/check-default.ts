/**
 * Validates the default values in an Avro schema. Defaults are JSON values. A default for bytes is a string with one
 * character per byte.
 */
import { isJsonObject, type JsonValue, stringifyExactly } from '../json-text/exact-json.ts'
import type { AvroType } from './avro-type.ts'

const MIN_INT = -2_147_483_648
const MAX_INT = 2_147_483_647

/**
 * Returns null if the default is valid. Otherwise, returns a description of the problem, which the caller appends to
 * the words "The default". The default of a union can have the type of any branch.
 */
export function findDefaultProblem(type: AvroType, value: JsonValue): string | null {
  const describeMismatch = (expected: string) => `is ${stringifyExactly(value)}, but the type is ${expected}`
  switch (type.kind) {
    case 'null':
      return value === null ? null : describeMismatch('null')
    case 'boolean':
      return typeof value === 'boolean' ? null : describeMismatch('boolean')
    case 'int':
      return Number.isInteger(value) && Number(value) >= MIN_INT && Number(value) <= MAX_INT
        ? null
        : describeMismatch('int')
    case 'long':
      return Number.isInteger(value) || typeof value === 'bigint' ? null : describeMismatch('long')
    case 'float':
    case 'double':
      return isNumber(value) ? null : describeMismatch(type.kind)
    case 'bytes':
    case 'string':
      return typeof value === 'string' ? null : describeMismatch(type.kind)
    case 'fixed':
      return typeof value === 'string' && value.length === type.sizeBytes
        ? null
        : describeMismatch(`${type.fullName} with ${type.sizeBytes} bytes`)
    case 'enum':
      return typeof value === 'string' && type.symbols.includes(value)
        ? null
        : describeMismatch(`enum ${type.fullName}`)
    case 'union':
      return type.branches.some((branch) => findDefaultProblem(branch, value) === null)
        ? null
        : describeMismatch('a union that has no matching branch')
    case 'array':
      if (!Array.isArray(value)) return describeMismatch('array')
      return (
        value
          .map((item) => findDefaultProblem(type.items, item))
          .find((nestedProblem) => nestedProblem !== null) ?? null
      )
    case 'map':
      if (!isJsonObject(value)) return describeMismatch('map')
      return (
        Object.values(value)
          .map((item) => findDefaultProblem(type.values, item))
          .find((nestedProblem) => nestedProblem !== null) ?? null
      )
    case 'record':
      if (!isJsonObject(value)) return describeMismatch(`record ${type.fullName}`)
      for (const field of type.fields) {
        const item = Object.hasOwn(value, field.name) ? value[field.name] : field.defaultValue
        if (item === undefined) return `has no value for the field ${field.name}`
        const nestedProblem = findDefaultProblem(field.type, item)
        if (nestedProblem !== null) return nestedProblem
      }
      return null
  }
}

/** Also accepts NaN and the infinities, which are strings in Avro's JSON encoding. */
function isNumber(value: JsonValue): boolean {
  return (
    typeof value === 'number' ||
    typeof value === 'bigint' ||
    (typeof value === 'string' && ['NaN', 'Infinity', '-Infinity'].includes(value))
  )
}
