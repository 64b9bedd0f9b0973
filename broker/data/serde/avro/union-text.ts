/**
 * Decides how a value of a union is written as JSON. If all branches have different JSON types, the value is written
 * directly: `"a"` for `["null", "string"]`. Otherwise, it is wrapped in an object that names the branch, as in Avro's
 * JSON encoding: `{"long": 5}` for `["int", "long"]`.
 */
import { type AvroType, nameOfType, type UnionType } from './avro-type.ts'

type JsonType = 'null' | 'boolean' | 'number' | 'string' | 'array' | 'object'

/** Returns the possible JSON types of a decoded value of this Avro type. */
export function possibleJsonTypes(type: AvroType): readonly JsonType[] {
  switch (type.kind) {
    case 'null':
    case 'boolean':
    case 'array':
      return [type.kind]
    case 'int':
    case 'long':
      // An out-of-range date is written as a number.
      return type.logical === undefined ? ['number'] : ['number', 'string']
    case 'float':
    case 'double':
      return ['number', 'string'] // NaN and the infinities are strings
    case 'bytes':
    case 'fixed':
      return type.logical?.name === 'decimal' ? ['number'] : ['string']
    case 'string':
    case 'enum':
      return ['string']
    case 'map':
      return ['object']
    case 'record':
      return [type.isVariableDecimal ? 'number' : 'object']
    case 'union':
      return type.branches.flatMap(possibleJsonTypes)
  }
}

const hasWrappersCache = new WeakMap<UnionType, boolean>()

/** Returns true if the JSON text of this union's values must name the branch. */
export function hasWrappers(union: UnionType): boolean {
  const cachedResult = hasWrappersCache.get(union)
  if (cachedResult !== undefined) return cachedResult
  const jsonTypes = union.branches.flatMap(possibleJsonTypes)
  const isWrapped = new Set(jsonTypes).size !== jsonTypes.length
  hasWrappersCache.set(union, isWrapped)
  return isWrapped
}

/** Returns the opening part of the wrapper, such as `{"long":`, or null if the value needs no wrapper. */
export function unionWrapperPrefix(union: UnionType, branch: AvroType): string | null {
  return branch.kind === 'null' || !hasWrappers(union) ? null : `{${JSON.stringify(nameOfType(branch))}:`
}
