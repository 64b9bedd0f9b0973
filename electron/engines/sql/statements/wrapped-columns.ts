/**
 * Writes the expression for a path that passes Connect's envelope, the row of a change event, OpenTelemetry's lists, a union or JSON
 * in a string, or that has names with dots or Protobuf's declared names. Such a path is a short name. `broker/data/paths/` says what
 * its names mean, as for a filter. A path through a list gives a list. `declare-names.ts` decides where a statement means a short name.
 */

import {
  findPayload,
  listBranches,
  listRows,
  type NameOptions,
  selectNamed,
  TELEMETRY_LISTS,
  type TypedField,
} from '#broker/data'
import { emptyShape, Kind, type Shape } from '#broker/data/serde'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import { commonTypeOf, sqlTypeOf } from '../topics/shape.ts'
import { readJsonListSql, readJsonPathSql } from './json-path-sql.ts'

export const TEXT_SHAPE: Shape = { ...emptyShape(), kinds: Kind.text }

/** A field, and its expression. That of the record is empty. */
interface Place {
  readonly shape: Shape
  readonly sql: string
}

/** The value at the end of a path. */
interface Source extends Place {
  /** True if the path leads into a string. */
  readonly isInText: boolean
  /** True if the path passes a list, and has a value for each of its items. */
  readonly isInList?: boolean
}

interface FollowOptions extends NameOptions {
  /** Returns the expression for the rest of a path in a text. */
  readonly readText: (textSql: string, path: readonly string[]) => string
}

/** Returns the expression of a short name over the stored columns. Returns null for a stored path, and for an unknown one. */
export function findShortSource(shape: Shape, path: readonly string[]): Source | null {
  const source = findSource(shape, path)
  return source?.sql.toLowerCase() === path.map(quoteIdentifier).join('.').toLowerCase() ? null : source
}

/** Returns the expression of any path, or null for an unknown one. */
export function findSource(shape: Shape, path: readonly string[], readText = readJsonPathSql): Source | null {
  return follow({ shape, sql: '' }, path, { ...nameOptionsOf(shape), readText })
}

/** Returns the expression of a path that starts at a field. */
export function findSourceIn(place: Place, path: readonly string[]): Source | null {
  return follow(place, path, { isCaseSensitive: false, readText: readJsonPathSql })
}

export function listShapeOf(items: Shape): Shape {
  return { ...emptyShape(), kinds: Kind.list, items }
}

/** Returns the expression of a path into a string, as one list with all its values. */
export function findListSql(shape: Shape, path: readonly string[]): string {
  const { sql = 'NULL', isInList } = findSource(shape, path, readJsonListSql) ?? {}
  return isInList ? `flatten(${sql})` : sql
}

/** Returns the names that the records table shows for the data inside the wrappers. */
export function listWrappedNames(shape: Shape): string[] {
  const payload = findPayload(listFields({ shape, sql: '' }))
  const data = payload ?? { shape, sql: '' }
  const layers = [...(payload ? [payload] : []), ...listRows(listFields(data)), ...listUnion(data)]
  const items = TELEMETRY_LISTS.flatMap((lists) => findSource(shape, lists)?.shape.items ?? [])
  const shapes = [...layers.map((layer) => layer.shape), ...items]
  return [...new Set(shapes.flatMap(({ fields }) => fields.map(({ name }) => name)))]
}

/** Returns the stored columns that a statement with these lower-case names can use. Notes about other columns do not concern it. */
export function addWrapperNames(shape: Shape, names: readonly string[]): readonly string[] {
  const { otherNames } = nameOptionsOf(shape)
  const isNamed = (name: string) =>
    [name, name.split('.')[0] ?? '', ...(otherNames?.get(name) ?? [])].some((each) =>
      names.includes(each.toLowerCase()),
    )
  const columns = shape.fields.flatMap(({ name }) => (isNamed(name) ? name.toLowerCase() : []))
  const branches = listUnion({ shape, sql: '' }).map((branch) => branch.shape.name.toLowerCase())
  const wrappers = listWrappedNames(shape).some(isNamed)
    ? [
        'payload',
        'op',
        'before',
        'after',
        ...branches,
        ...TELEMETRY_LISTS.flat().map((name) => name.toLowerCase()),
      ]
    : []
  return [...names, ...columns, ...wrappers]
}

/** Of two fields with one name, the outer one counts, as in a filter. */
function follow(place: Place, path: readonly string[], options: FollowOptions): Source | null {
  const { shape, sql } = place
  const [name] = path
  if (name === undefined) return { ...place, isInText: false }
  const type = sql === '' ? 'STRUCT' : sqlTypeOf(shape)
  if (type === 'VARCHAR' || type === 'JSON')
    return {
      shape: shape.kinds === 0 ? shape : TEXT_SHAPE,
      sql: options.readText(sql, path),
      isInText: type === 'VARCHAR',
    }
  if (type.startsWith('MAP') && shape.kinds === Kind.object && shape.items !== null)
    return follow({ shape: shape.items, sql: `${sql}[${quoteStringLiteral(name)}]` }, path.slice(1), options)
  if (shape.kinds === Kind.list) return followItems(place, path, options)
  if (!type.startsWith('STRUCT')) return null
  const fields = listFields(place)
  for (let length = 1; length <= path.length; length += 1) {
    const [field] = selectNamed(fields, path.slice(0, length).join('.'), options)
    const source = field === undefined ? null : follow(field, path.slice(length), options)
    if (source !== null) return source
  }
  const payload = findPayload(fields)
  if (payload !== undefined) return follow(payload, path, options)
  const inTelemetry = TELEMETRY_LISTS.flatMap(([first, ...lists]) =>
    fields.flatMap((field) =>
      field.name === first ? (follow(field, [...lists, ...path], options) ?? []) : [],
    ),
  )
  if (inTelemetry.length > 0) return choose(inTelemetry, (values) => `coalesce(${values.join(', ')})`)
  const inBranches = listUnion(place).map((branch) => follow(branch, path, options))
  if (inBranches.some(Boolean)) return choose(inBranches, (values) => `coalesce(${values.join(', ')})`)
  // The row of a change event is the new one, or the old one for a deletion.
  const inRows = ['before', 'after'].map((side) => {
    const row = listRows(fields).find(({ name: each }) => each === side)
    return row === undefined ? null : follow(row, path, options)
  })
  const op = fields.find((field) => field.name === 'op')
  return choose(inRows, (values) => `if(${op?.sql} = 'd', ${values.join(', ')})`)
}

/** Lists inside the items become one list, because a filter also tests all their values. */
function followItems({ shape, sql }: Place, path: readonly string[], options: FollowOptions): Source | null {
  const item = follow({ shape: shape.items ?? TEXT_SHAPE, sql: '_item' }, path, options)
  if (item === null) return null
  const list = `list_transform(${sql}, lambda _item: ${item.sql})`
  return item.shape.kinds === Kind.list
    ? { ...item, sql: `flatten(${list})`, isInList: true }
    : { ...item, shape: listShapeOf(item.shape), sql: list, isInList: true }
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
    isInList: found.some(({ isInList }) => isInList),
  }
}

function nameOptionsOf({ otherNames = [] }: Shape): NameOptions {
  return { isCaseSensitive: false, otherNames: new Map(otherNames) }
}

/** Of the types, the wrappers need only that of an object. */
function listFields({ shape, sql }: Place): (Place & TypedField)[] {
  return shape.fields.map((field) => ({
    name: field.name,
    // A statement that does not name the fields of `source` can see an empty object there.
    type:
      field.kinds === Kind.object && (field.fields.length > 0 || field.name === 'source') ? 'object' : 'null',
    shape: field,
    sql: `${sql && `${sql}.`}${quoteIdentifier(field.name)}`,
  }))
}

/** The record itself is a union only of event types. Its one field `string` could be just that. */
function listUnion(union: Place): readonly Place[] {
  const branches = listBranches(listFields(union))
  return union.sql !== '' || branches.every(({ shape }) => shape.kinds === Kind.object) ? branches : []
}
