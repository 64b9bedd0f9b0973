/**
 * Decides how a value of a union is written as JSON. If the JSON type identifies its branch, there is no wrapper: `"a"`
 * for `["null", "string"]`. Otherwise, the value has the wrapper of Avro's JSON encoding: `{"long": 5}` for
 * `["int", "long"]`.
 */
import { type AvroType, nameOfType, type UnionType } from './avro-type.ts'

type Shape = 'null' | 'boolean' | 'number' | 'string' | 'array' | 'object'

/** The kinds of JSON values that a type can have. */
export function shapesOf(type: AvroType): readonly Shape[] {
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
    case 'record':
      return ['object']
    case 'union':
      return type.branches.flatMap(shapesOf)
  }
}

const wrappedUnions = new WeakMap<UnionType, boolean>()

export function hasWrappers(union: UnionType): boolean {
  const cachedResult = wrappedUnions.get(union)
  if (cachedResult !== undefined) return cachedResult
  const shapes = union.branches.flatMap(shapesOf)
  const isWrapped = new Set(shapes).size !== shapes.length
  wrappedUnions.set(union, isWrapped)
  return isWrapped
}

/** Returns the opening part of the wrapper, such as `{"long":`, or null if the value needs no wrapper. */
export function wrapperOf(union: UnionType, branch: AvroType): string | null {
  return branch.kind === 'null' || !hasWrappers(union) ? null : `{${JSON.stringify(nameOfType(branch))}:`
}
