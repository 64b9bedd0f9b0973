/** Type inference. The shape of a field tracks which kinds of values occur in it, and determines its type. */

import { type JsonNode } from '../../json/json-node.ts'
import { fitsDouble } from '../values/decimal.ts'

const NUMBER_PATTERN = /^-?(0|[1-9]\d*)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/
/** An object with more distinct keys probably has data as its keys. */
const MAX_RECORD_FIELDS = 100

/** Bits of `Shape.kinds`. */
export const Kind = {
  boolean: 1,
  integer: 2,
  /** An integer outside of int64. */
  hugeInteger: 4,
  fraction: 8,
  /** A number that DOUBLE would round, or a decimal field of a registered schema. */
  exact: 16,
  text: 32,
  date: 64,
  timestamp: 128,
  nanoseconds: 256,
  zoned: 512,
  list: 1_024,
  object: 2_048,
  /** Only `inferShape` sets these two. */
  null: 4_096,
  missing: 8_192,
} as const

/** The kinds of numbers. */
export const NUMBER_KINDS = Kind.integer | Kind.hugeInteger | Kind.fraction | Kind.exact

/**
 * The inferred type of a field. It is mutable for speed: the scanner updates it for every value of a topic. Snapshots
 * store it as JSON.
 */
export interface Shape {
  readonly name: string
  kinds: number
  /** Maximum number of digits before and after the decimal point. */
  digits: number
  scale: number
  /** The digits before the decimal point that a schema declares. Absent if no schema declares a precision. */
  declaredDigits?: number
  /**
   * A hint from a registered schema. `number` means that string values contain numbers, and `map` means that the object
   * is a map.
   */
  hint: 'number' | 'map' | null
  readonly fields: Shape[]
  /** The items of a list, or the values of a map. */
  items: Shape | null
  /** True if the object has a field that a STRUCT cannot represent. */
  hasOtherFields: boolean
  /** Only in the columns of SQL: true for a list that some records have as one value. */
  wrapsSingleValues?: boolean
  /** Only in the shape of a whole value of Protobuf: the declared names of all its fields, by their names in JSON. */
  otherNames?: [name: string, declared: string[]][]
}

/** Returns the shape of a field without values. */
export function emptyShape(name = ''): Shape {
  return { name, kinds: 0, digits: 0, scale: 0, hint: null, fields: [], items: null, hasOtherFields: false }
}

interface InferOptions {
  /** Returns the name of the field for a key. Keys with the same name are one field. */
  readonly nameOf?: (key: string) => string
  /** If true, the outermost object is never a map. */
  readonly isRecord?: boolean
}

/** Returns the shape of sample values. Every string is text. */
export function inferShape(
  nodes: readonly JsonNode[],
  { nameOf = String, isRecord = false }: InferOptions = {},
): Shape {
  const shape = emptyShape()
  for (const node of nodes) {
    if (node.kind === 'number') {
      const { kinds, digits, scale } = measureNumber(node.text)
      shape.kinds |= kinds
      widenPrecision(shape, digits, scale)
    } else shape.kinds |= Kind[node.kind === 'string' ? 'text' : node.kind === 'array' ? 'list' : node.kind]
  }
  if (shape.kinds & Kind.list)
    shape.items = inferShape(
      nodes.flatMap((node) => (node.kind === 'array' ? node.items : [])),
      { nameOf },
    )
  const objects = nodes.filter((node) => node.kind === 'object')
  const valuesByName = new Map<string, JsonNode[]>()
  for (const { entries } of objects)
    for (const [key, value] of new Map(entries.map((entry) => [entry.key, entry.value]))) {
      const values = valuesByName.get(nameOf(key)) ?? []
      values.push(value)
      valuesByName.set(nameOf(key), values)
    }
  if (valuesByName.size > MAX_RECORD_FIELDS && !isRecord && shape.items === null)
    return { ...shape, hint: 'map', items: inferShape([...valuesByName.values()].flat(), { nameOf }) }
  for (const [name, values] of valuesByName) {
    const field = inferShape(values, { nameOf })
    shape.fields.push({
      ...field,
      name,
      kinds: field.kinds | (values.length < objects.length ? Kind.missing : 0),
    })
  }
  return shape
}

/** Returns the kinds and the digits of a JSON number. Any other text has no kinds. */
export function measureNumber(text: string): Pick<Shape, 'kinds' | 'digits' | 'scale'> {
  const [, whole, fraction = '', exponent = ''] = NUMBER_PATTERN.exec(text) ?? []
  if (whole === undefined) return { kinds: 0, digits: 0, scale: 0 }
  const integerKind = fitsInt64(whole, text.startsWith('-')) ? Kind.integer : Kind.hugeInteger
  return {
    kinds:
      (fraction === '' && exponent === '' ? integerKind : Kind.fraction) |
      (fitsDouble(text) ? 0 : Kind.exact),
    digits: whole.length + Number(exponent),
    scale: fraction.length - Number(exponent),
  }
}

/** Returns the simplest type that holds all numbers of a shape without rounding. */
export function numberTypeOf({ kinds }: Shape): 'int64' | 'double' | 'decimal' {
  if (!(kinds & (Kind.fraction | Kind.hugeInteger))) return 'int64'
  return kinds & Kind.fraction && !(kinds & Kind.exact) ? 'double' : 'decimal'
}

/** Makes room for a number with these digits before and after the point. */
export function widenPrecision(shape: Shape, digits: number, scale: number): void {
  if (digits > shape.digits) shape.digits = digits
  if (scale > shape.scale) shape.scale = scale
}

function fitsInt64(digits: string, isNegative: boolean): boolean {
  const limit = isNegative ? '9223372036854775808' : '9223372036854775807'
  return digits.length < limit.length || (digits.length === limit.length && digits <= limit)
}
