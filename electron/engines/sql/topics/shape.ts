/** The column types of inferred shapes. */

import { emptyShape, Kind, NUMBER_KINDS, numberTypeOf, type Shape, widenPrecision } from '#broker/data/serde'
import { advice, type Caveat } from '#contract/caveat'
import { quoteIdentifier } from '#logic/sql/sql-text'

export const TIME_KINDS = Kind.date | Kind.timestamp | Kind.nanoseconds | Kind.zoned
const TEXT_KINDS = Kind.text | TIME_KINDS
const TYPE_FAMILIES = Object.entries({
  booleans: Kind.boolean,
  numbers: NUMBER_KINDS,
  text: TEXT_KINDS,
  lists: Kind.list,
  objects: Kind.object,
})

/** Maximum number of fields that are inferred for an object. */
const MAX_FIELDS = 500
/** Maximum number of fields at all depths. DuckDB needs buffers for each of them, even if it is almost always NULL. */
const MAX_PATHS = 4_000
/** An object with more fields is searched with an index. */
const MAX_UNINDEXED_FIELDS = 16
/** Values that are nested deeper than this get the column type `JSON`. */
export const MAX_TYPED_DEPTH = 12
/** Number of significant digits that DOUBLE always preserves. */
export const DOUBLE_DIGITS = 15
export const MAX_DECIMAL_DIGITS = 38

export function getOrCreateItemShape(shape: Shape): Shape {
  shape.items ??= emptyShape()
  return shape.items
}

const fieldIndexes = new WeakMap<Shape, ReadonlyMap<string, Shape>>()

export function findField(shape: Shape, name: string): Shape | undefined {
  const { fields } = shape
  if (fields.length <= MAX_UNINDEXED_FIELDS) return fields.find((field) => field.name === name)
  if (fieldIndexes.get(shape)?.size !== fields.length)
    fieldIndexes.set(shape, new Map(fields.map((field) => [field.name, field])))
  return fieldIndexes.get(shape)?.get(name)
}

/** Gives nested objects the type JSON until the shape has at most `MAX_PATHS` fields. Those with the most fields come first. */
export function limitPaths(root: Shape): void {
  const listChildren = ({ fields, items }: Shape) => (items === null ? fields : [...fields, items])
  const countPaths = (shape: Shape): number =>
    listChildren(shape).reduce((sum, child) => sum + countPaths(child), shape.fields.length)
  const findLargestChild = (shape: Shape) =>
    listChildren(shape)
      .map((child) => ({ shape: child, count: countPaths(child) }))
      .sort((a, b) => b.count - a.count)[0]
  while (countPaths(root) > MAX_PATHS) {
    let largest = findLargestChild(root)
    if (largest === undefined || largest.count === 0) return
    // A wrapper keeps its type if most of its fields are in one child.
    for (
      let child = findLargestChild(largest.shape);
      child && child.count * 2 > largest.count;
      child = findLargestChild(child.shape)
    )
      largest = child
    largest.shape.fields.length = 0
    largest.shape.items = null
    largest.shape.hasOtherFields = true
  }
}

/**
 * Finds or adds a field. Returns null if the object has too many fields or the name is invalid in a STRUCT. For
 * example, a name must not be empty or differ from another name only in case.
 */
export function findOrAddField(shape: Shape, name: string, maxFields = MAX_FIELDS): Shape | null {
  const { fields } = shape
  const existingField = findField(shape, name)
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
  if (purpose === 'reading' && shape.wrapsSingleValues === true) return 'JSON'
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

/** True for a field that has values, and the type VARCHAR. */
export function isTextShape(shape: Shape): boolean {
  return shape.kinds !== 0 && sqlTypeOf(shape) === 'VARCHAR'
}

/** Returns the type of one column with the values of all these fields, or null if one has objects or lists. */
export function commonTypeOf(
  shapes: readonly Shape[],
): { readonly shape: Shape; readonly type: string } | null {
  const shape = emptyShape()
  for (const { kinds, digits, scale, declaredDigits } of shapes) {
    shape.kinds |= kinds
    widenPrecision(shape, digits, scale)
    if (declaredDigits !== undefined)
      shape.declaredDigits = Math.max(shape.declaredDigits ?? 0, declaredDigits)
  }
  return shape.kinds & (Kind.object | Kind.list) ? null : { shape, type: sqlTypeOf(shape) }
}

export function structTypeOf({ fields }: Shape, purpose: 'column' | 'reading'): string {
  return `STRUCT(${fields.map((field) => `${quoteIdentifier(field.name)} ${sqlTypeOf(field, purpose)}`).join(', ')})`
}

/** Returns a caveat for each field whose values do not fit one type. `names` are the fields in `path`. */
export function listTypeConflicts(shape: Shape, path: string, names: readonly string[]): Caveat[] {
  const families = typeFamilyNames(shape)
  const asText = (reason: string): Caveat[] => [
    {
      ...advice(`${reason}, so its type is text.`, 'converted'),
      data: { textColumn: names, hasObjects: (shape.kinds & Kind.object) !== 0 },
    },
  ]
  if (families.length > 1) return asText(`${path} contains ${families.join(' and ')}`)
  if (shape.kinds & NUMBER_KINDS && sqlTypeOf(shape) === 'VARCHAR')
    return asText(`The numbers of ${path} need more than ${MAX_DECIMAL_DIGITS} digits`)
  if (shape.hasOtherFields)
    return [
      advice(
        `${path} has too many fields, or names that differ only in case, so its type is JSON.`,
        'converted',
      ),
    ]
  const listNote = `${path} is one value in some records and a list in others, so it is a list in all of them.`
  return [
    ...(shape.wrapsSingleValues ? [{ ...advice(listNote, 'converted'), data: { listColumn: names } }] : []),
    ...shape.fields.flatMap((field) =>
      listTypeConflicts(field, `${path}.${field.name}`, [...names, field.name]),
    ),
    ...(shape.items === null ? [] : listTypeConflicts(shape.items, `${path}[]`, names)),
  ]
}

function typeFamilyNames({ kinds }: Shape): string[] {
  return TYPE_FAMILIES.filter(([, bits]) => kinds & bits).map(([name]) => name)
}

function numberType(shape: Shape): string {
  const type = numberTypeOf(shape)
  if (type !== 'decimal') return type === 'int64' ? 'BIGINT' : 'DOUBLE'
  const { digits, scale, declaredDigits } = shape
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
