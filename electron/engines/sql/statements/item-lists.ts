/**
 * A field that is one value in some records and a list in others is a list, as is an XML element that can repeat. A later record can
 * be the first with a list, so the lines keep such a field as it is, and the query that converts them makes the lists.
 */
import { Kind, type Shape } from '#broker/data/serde'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import { findOrAddField, MAX_TYPED_DEPTH, sqlTypeOf } from '../topics/shape.ts'

/** Returns the shape that the columns have. `wrapsSingleValues` marks each field that has become a list. */
export function withItemLists(shape: Shape): Shape {
  return hasSingleValues(shape) ? toLists(shape, 0) : shape
}

/** True if a field at any depth is only sometimes a list. */
function hasSingleValues(shape: Shape): boolean {
  return isSometimesList(shape) || listChildren(shape).some(hasSingleValues)
}

/** Returns the expression that makes the lists in a value, which has the type for `reading` of a result of `withItemLists`. */
export function wrapSingleValuesSql(sql: string, shape: Shape): string {
  if (!needsWrapping(shape)) return sql
  const { items, fields } = shape
  const type = sqlTypeOf(shape)
  if (shape.wrapsSingleValues === true) {
    const list = `CASE json_type(${sql}) WHEN 'ARRAY' THEN from_json(${sql}, '["JSON"]') WHEN 'NULL' THEN NULL ELSE if(${sql} IS NULL, NULL, [${sql}]) END`
    if (items === null) return list
    const item = `from_json(item, ${quoteStringLiteral(JSON.stringify(sqlTypeOf(items, 'reading')))})`
    return transformItemsSql(`list_transform(${list}, lambda item: ${item})`, items)
  }
  if (type.endsWith('[]')) return items === null ? sql : transformItemsSql(sql, items)
  if (!type.startsWith('STRUCT')) return sql
  const members = fields.map((field) => {
    const name = quoteIdentifier(field.name)
    return `${name} := ${wrapSingleValuesSql(`${sql}.${name}`, field)}`
  })
  return `CASE WHEN ${sql} IS NOT NULL THEN struct_pack(${members.join(', ')}) END`
}

function transformItemsSql(listSql: string, items: Shape): string {
  return needsWrapping(items)
    ? `list_transform(${listSql}, lambda item: ${wrapSingleValuesSql('item', items)})`
    : listSql
}

function needsWrapping(shape: Shape): boolean {
  return shape.wrapsSingleValues === true || listChildren(shape).some(needsWrapping)
}

/** The values of a map have a declared type. */
function listChildren({ fields, items, hint }: Shape): Shape[] {
  return hint === 'map' ? [] : [...fields, ...(items === null ? [] : [items])]
}

function isSometimesList({ kinds, hint }: Shape): boolean {
  return (kinds & Kind.list) !== 0 && kinds !== Kind.list && hint !== 'map'
}

function toLists(shape: Shape, depth: number): Shape {
  const isList = isSometimesList(shape)
  const list = isList
    ? { kinds: Kind.list, fields: [], hint: null, hasOtherFields: false, wrapsSingleValues: true }
    : {}
  // A list is one level more, so the scanner can have stopped earlier in it than in a single value.
  if (depth >= MAX_TYPED_DEPTH) return { ...shape, ...list, fields: [], items: null }
  if (shape.hint === 'map') return shape
  const single = { ...shape, kinds: shape.kinds & ~Kind.list, items: null }
  const items = isList ? merge(single, shape.items) : shape.items
  const fields = isList ? [] : shape.fields.map((field) => toLists(field, depth + 1))
  return { ...shape, ...list, fields, items: items && toLists(items, depth + 1) }
}

function merge(left: Shape, right: Shape | null): Shape {
  if (right === null) return left
  const merged: Shape = {
    ...left,
    kinds: left.kinds | right.kinds,
    digits: Math.max(left.digits, right.digits),
    scale: Math.max(left.scale, right.scale),
    hint: left.hint ?? right.hint,
    hasOtherFields: left.hasOtherFields || right.hasOtherFields,
    fields: [...left.fields],
    items: left.items === null ? right.items : merge(left.items, right.items),
  }
  for (const field of right.fields) {
    const known = findOrAddField(merged, field.name)
    if (known !== null) merged.fields[merged.fields.indexOf(known)] = merge(known, field)
  }
  return merged
}
