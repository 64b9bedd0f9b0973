/**
 * Gives a path in SQL the meaning that it has in a filter (`value-view.ts`): it passes Connect's envelope, the row of a change
 * event, a union and JSON in a string, and it takes names with dots and Protobuf's declared names. Such a path is a short name.
 * A list stays a list. `declare-names.ts` decides where a statement means a short name.
 */

import { BRANCH_NAME } from '#broker/base/paths/wrappers'
import { emptyShape, Kind, type Shape } from '#broker/serde/json-text/shape'
import { quoteIdentifier, quoteStringLiteral } from '#contract/logic/sql/sql-text'
import { readJsonPathSql } from './json-path-sql.ts'
import { commonTypeOf, sqlTypeOf } from './shape.ts'

const TEXT_SHAPE: Shape = { ...emptyShape(), kinds: Kind.text }

/** A field, and its expression. That of the record is empty. */
interface Place {
  readonly shape: Shape
  readonly sql: string
}

/** The value at the end of a path. */
interface Source extends Place {
  /** True if the path leads into a string. */
  readonly isInText: boolean
}

/** Returns the expression of a short name over the stored columns. Returns null for a stored path, and for an unknown one. */
export function findShortSource(shape: Shape, path: readonly string[]): Omit<Source, 'shape'> | null {
  const source = follow({ shape, sql: '' }, path)
  return source?.sql.toLowerCase() === path.map(quoteIdentifier).join('.').toLowerCase() ? null : source
}

/** Returns the names that the records table shows for the data inside the wrappers. */
export function listWrappedNames(shape: Shape): string[] {
  const payload = findPayload({ shape, sql: '' })
  const data = payload ?? { shape, sql: '' }
  const layers = [...(payload ? [payload] : []), ...listRows(data), ...listBranches(data)]
  return [...new Set(layers.flatMap((layer) => layer.shape.fields.map(({ name }) => name)))]
}

/** Returns the stored columns that a statement with these lower-case names can use. Notes about other columns do not concern it. */
export function addWrapperNames(shape: Shape, names: readonly string[]): readonly string[] {
  const keys = names.map(toKey)
  const isNamed = (name: string) =>
    keys.includes(toKey(name.split('.')[0] ?? '')) || keys.includes(toKey(name))
  const columns = shape.fields.map(({ name }) => name.toLowerCase()).filter(isNamed)
  const branches = listBranches({ shape, sql: '' }).map((branch) => branch.shape.name.toLowerCase())
  const wrappers = listWrappedNames(shape).some(isNamed)
    ? ['payload', 'op', 'before', 'after', ...branches]
    : []
  return [...names, ...columns, ...wrappers]
}

/** Of two fields with one name, the outer one counts, as in a filter. */
function follow(place: Place, path: readonly string[]): Source | null {
  const { shape, sql } = place
  const [name] = path
  if (name === undefined) return { ...place, isInText: false }
  const type = sql === '' ? 'STRUCT' : sqlTypeOf(shape)
  if (type === 'VARCHAR' || type === 'JSON')
    return {
      shape: shape.kinds === 0 ? shape : TEXT_SHAPE,
      sql: readJsonPathSql(sql, path),
      isInText: type === 'VARCHAR',
    }
  if (type.startsWith('MAP') && shape.kinds === Kind.object && shape.items !== null)
    return follow({ shape: shape.items, sql: `${sql}[${quoteStringLiteral(name)}]` }, path.slice(1))
  if (!type.startsWith('STRUCT') || shape.kinds === Kind.list) return null
  for (let length = 1; length <= path.length; length += 1) {
    const field = findField(place, path.slice(0, length).join('.'))
    const source = field && follow(field, path.slice(length))
    if (source !== null) return source
  }
  const payload = findPayload(place)
  if (payload !== null) return follow(payload, path)
  const inBranches = listBranches(place).map((branch) => follow(branch, path))
  if (inBranches.some(Boolean)) return choose(inBranches, (values) => `coalesce(${values.join(', ')})`)
  // The row of a change event is the new one, or the old one for a deletion.
  const rows = listRows(place)
  const inRows = ['before', 'after'].map((side) => {
    const row = rows.find((each) => each.shape.name === side)
    return row === undefined ? null : follow(row, path)
  })
  return choose(inRows, (values) => `if(${findField(place, 'op')?.sql} = 'd', ${values.join(', ')})`)
}

/**
 * Returns one of several places that a field can have. The types of the places were inferred apart, so they get the type that
 * all their values would have in one column. DuckDB would refuse a text and a number, and make a double of a decimal.
 */
function choose(
  alternatives: readonly (Source | null)[],
  toSql: (values: string[]) => string,
): Source | null {
  const found = alternatives.filter((source) => source !== null)
  const [first = null] = [...found.filter(({ shape }) => shape.kinds !== 0), ...found]
  if (first === null) return null
  const common = commonTypeOf(found.map(({ shape }) => shape))
  const values = alternatives.map((source) => {
    if (source === null || (source.shape.kinds === 0 && source !== first)) return 'NULL'
    return common === null || common.type === sqlTypeOf(source.shape)
      ? source.sql
      : `CAST(${source.sql} AS ${common.type})`
  })
  return {
    shape: common?.shape ?? first.shape,
    sql: toSql(values),
    isInText: found.every(({ isInText }) => isInText),
  }
}

/** Protobuf's `route_id` is stored as `routeId`. */
function toKey(name: string): string {
  return name.toLowerCase().replaceAll('_', '')
}

function findField(place: Place, name: string): Place | null {
  const { fields } = place.shape
  const field =
    fields.find((each) => each.name.toLowerCase() === name.toLowerCase()) ??
    (name.startsWith('_') ? undefined : fields.find((each) => each.name.toLowerCase() === toKey(name)))
  return field === undefined ? null : toPlace(place, field)
}

function toPlace({ sql }: Place, field: Shape): Place {
  return { shape: field, sql: `${sql && `${sql}.`}${quoteIdentifier(field.name)}` }
}

function findObject(place: Place, name: string): Place | null {
  const field = findField(place, name)
  return field?.shape.name === name && field.shape.kinds === Kind.object && field.shape.fields.length > 0
    ? field
    : null
}

function findPayload(place: Place): Place | null {
  return place.shape.fields.length === 2 && findField(place, 'schema') !== null
    ? findObject(place, 'payload')
    : null
}

/** The record itself is a union only of event types. Its one field `string` could be just that. */
function listBranches(union: Place): Place[] {
  const { fields } = union.shape
  const isBranch = ({ name, kinds }: Shape) =>
    BRANCH_NAME.test(name) && (union.sql !== '' || kinds === Kind.object)
  return fields.every(isBranch) ? fields.map((field) => toPlace(union, field)) : []
}

function listRows(event: Place): Place[] {
  // A statement that does not name the fields of `source` can see an empty object there.
  if (findField(event, 'source')?.shape.kinds !== Kind.object || findField(event, 'op') === null) return []
  return ['after', 'before'].flatMap((side) => findObject(event, side) ?? [])
}
