/** Type inference. The shape of a field tracks which kinds of values occur in it, and determines its column type. */
import { quoteIdentifier } from '#contract/logic/sql-text'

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
} as const

const NUMBER_KINDS = Kind.integer | Kind.hugeInteger | Kind.fraction | Kind.exact
const TEXT_KINDS = Kind.text | Kind.date | Kind.timestamp | Kind.nanoseconds | Kind.zoned
const TYPE_FAMILIES = Object.entries({
  booleans: Kind.boolean,
  numbers: NUMBER_KINDS,
  text: TEXT_KINDS,
  lists: Kind.list,
  objects: Kind.object,
})

/** Maximum number of fields that are inferred for an object. */
const MAX_FIELDS = 500
/** Values that are nested deeper than this get the column type `JSON`. */
export const MAX_TYPED_DEPTH = 12
/** Number of significant digits that DOUBLE always preserves. */
export const DOUBLE_DIGITS = 15
const MAX_DECIMAL_DIGITS = 38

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
}

export function emptyShape(name = ''): Shape {
  return { name, kinds: 0, digits: 0, scale: 0, hint: null, fields: [], items: null, hasOtherFields: false }
}

export function getOrCreateItemShape(shape: Shape): Shape {
  shape.items ??= emptyShape()
  return shape.items
}

/**
 * Finds or adds a field. Returns null if the object has too many fields or the name is invalid in a STRUCT. For
 * example, a name must not be empty or differ from another name only in case.
 */
export function findOrAddField(shape: Shape, name: string, maxFields = MAX_FIELDS): Shape | null {
  const { fields } = shape
  const existingField = fields.find((field) => field.name === name)
  if (existingField !== undefined) return existingField
  if (
    fields.length >= maxFields ||
    name === '' ||
    name.includes('\0') ||
    fields.some((field) => field.name.toLowerCase() === name.toLowerCase())
  ) {
    shape.hasOtherFields = true
    return null
  }
  const newField = emptyShape(name)
  fields.push(newField)
  return newField
}

/** Returns true if the shape has a field with this lower-case name, at any depth. */
export function containsField({ fields, items }: Shape, name: string): boolean {
  return (
    fields.some((field) => field.name.toLowerCase() === name || containsField(field, name)) ||
    (items !== null && containsField(items, name))
  )
}

/**
 * Returns the type of a column. If `purpose` is `reading`, returns the type to pass to `read_json` instead. That type
 * is VARCHAR for decimals, dates and timestamps, because `read_json` would round them.
 */
export function sqlTypeOf(shape: Shape, purpose: 'column' | 'reading' = 'column'): string {
  if (typeFamilyNames(shape).length !== 1) return 'VARCHAR'
  const itemType = () => (shape.items === null ? 'JSON' : sqlTypeOf(shape.items, purpose))
  if (shape.kinds === Kind.list) return `${itemType()}[]`
  if (shape.kinds === Kind.object) {
    if (shape.hint === 'map') return shape.fields.length === 0 ? `MAP(VARCHAR, ${itemType()})` : 'JSON'
    return shape.hasOtherFields || shape.fields.length === 0 ? 'JSON' : structTypeOf(shape, purpose)
  }
  const type = shape.kinds & NUMBER_KINDS ? numberType(shape) : nonNumericScalarType(shape)
  return purpose === 'reading' && /^(DECIMAL|DATE|TIMESTAMP)/.test(type) ? 'VARCHAR' : type
}

export function structTypeOf({ fields }: Shape, purpose: 'column' | 'reading'): string {
  return `STRUCT(${fields.map((field) => `${quoteIdentifier(field.name)} ${sqlTypeOf(field, purpose)}`).join(', ')})`
}

/** Returns a warning for each field whose values do not fit one type. */
export function typeConflictWarnings(shape: Shape, path: string): string[] {
  const families = typeFamilyNames(shape)
  if (families.length > 1) return [`${path} contains ${families.join(' and ')}, so its type is text.`]
  if (shape.kinds & NUMBER_KINDS && sqlTypeOf(shape) === 'VARCHAR')
    return [`The numbers of ${path} need more than ${MAX_DECIMAL_DIGITS} digits, so its type is text.`]
  return [
    ...shape.fields.flatMap((field) => typeConflictWarnings(field, `${path}.${field.name}`)),
    ...(shape.items === null ? [] : typeConflictWarnings(shape.items, `${path}[]`)),
  ]
}

function typeFamilyNames({ kinds }: Shape): string[] {
  return TYPE_FAMILIES.filter(([, bits]) => kinds & bits).map(([name]) => name)
}

function numberType({ kinds, digits, scale, declaredDigits }: Shape): string {
  if (!(kinds & (Kind.fraction | Kind.hugeInteger))) return 'BIGINT'
  if (kinds & Kind.fraction && !(kinds & Kind.exact)) return 'DOUBLE'
  if (digits + scale > MAX_DECIMAL_DIGITS) return 'VARCHAR'
  // Without a declared precision, the widest type leaves room for calculations.
  const precision = Math.max(declaredDigits ?? MAX_DECIMAL_DIGITS, digits) + scale
  return `DECIMAL(${Math.min(Math.max(1, precision), MAX_DECIMAL_DIGITS)},${scale})`
}

function nonNumericScalarType({ kinds }: Shape): string {
  if (kinds === Kind.boolean) return 'BOOLEAN'
  if (kinds === Kind.date) return 'DATE'
  if (kinds & Kind.text) return 'VARCHAR'
  // TIMESTAMP_NS cannot store UTC offsets or distant years. `Kind.zoned` is set in both cases.
  if (kinds & Kind.nanoseconds) return kinds & (Kind.zoned | Kind.date) ? 'VARCHAR' : 'TIMESTAMP_NS'
  return kinds & Kind.zoned ? 'TIMESTAMPTZ' : 'TIMESTAMP'
}
