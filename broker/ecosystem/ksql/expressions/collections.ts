/** Builds arrays, maps and structs, and reads their parts. */
import type { ExpressionOf } from '../language/ast.ts'
import { suggestName } from '../language/suggest-name.ts'
import { areEqual } from '../types/compare-values.ts'
import { KsqlError, type Span } from '../types/ksql-error.ts'
import { arrayOf, formatType, mapOf, NULL_TYPE, type SqlValue, structOf } from '../types/sql-type.ts'
import { type Entries, type List, unlessNull, untyped } from '../types/value-parts.ts'
import { findCommonType, unify } from './common-type.ts'
import { checkFieldNames } from './resolve-type.ts'
import { type Context, convertTerm, guard, type Term } from './term.ts'

/** @throws KsqlError. */
export function compileArray({ items, span }: ExpressionOf<'array'>, context: Context): Term {
  const parts = items.map((item) => context.compile(item, context))
  const { type, evaluators } = toOneType(parts, { what: 'item of an array', span }, context)
  return { type: arrayOf(type), span, parts, evaluate: (row) => evaluators.map((evaluate) => evaluate(row)) }
}

/** @throws KsqlError. */
export function compileMap({ entries, span }: ExpressionOf<'map'>, context: Context): Term {
  const pairs = entries.map(
    ({ key, value }) => [context.compile(key, context), context.compile(value, context)] as const,
  )
  const keys = toOneType(
    pairs.map(([key]) => key),
    { what: 'key of a map', span },
    context,
  )
  const values = toOneType(
    pairs.map(([, value]) => value),
    { what: 'value of a map', span },
    context,
  )
  return {
    type: mapOf(keys.type, values.type),
    span,
    parts: pairs.flat(),
    evaluate: (row) =>
      new Map(keys.evaluators.map((key, index) => [key(row), values.evaluators[index]?.(row) ?? null])),
  }
}

/** @throws KsqlError. */
export function compileStruct(struct: ExpressionOf<'struct'>, context: Context): Term {
  checkFieldNames(struct)
  const parts = struct.fields.map(({ value }) => context.compile(value, context))
  const evaluators = parts.map((part) => guard(part, context.scope))
  return {
    type: structOf(struct.fields.map(({ name }, index) => ({ name, type: parts[index]?.type ?? NULL_TYPE }))),
    span: struct.span,
    parts,
    evaluate: (row) => evaluators.map((evaluate) => evaluate(row)),
  }
}

/** The first item has the index 1, and the last one also -1. @throws KsqlError. */
export function compileSubscript(base: Term, index: Term, span: Span): Term {
  const { type } = base
  if (type.kind === 'ARRAY') {
    if (index.type.kind !== 'INTEGER' && index.type.kind !== 'BIGINT')
      throw new KsqlError(`The index of an array is an INTEGER, not ${formatType(index.type)}.`, index.span)
    const read = untyped((items: List | null, position: number | null) =>
      items === null || !position
        ? null
        : (items.at(position > 0 ? Number(position) - 1 : Number(position)) ?? null),
    )
    return { type: type.item, span, evaluate: (row) => read(base.evaluate(row), index.evaluate(row)) }
  }
  if (type.kind !== 'MAP')
    throw new KsqlError(`Only an array or a map has a subscript, not ${formatType(type)}.`, span)
  if (unify(type.key, index) === undefined)
    throw new KsqlError(
      `The keys of this map are ${formatType(type.key)}, not ${formatType(index.type)}.`,
      index.span,
    )
  const key = convertTerm(index, type.key).evaluate
  const read = untyped((map: Entries | null, wanted: SqlValue) => {
    if (map === null) return null
    return (
      (typeof wanted === 'object'
        ? [...map].find(([other]) => areEqual(other, wanted))?.[1]
        : map.get(wanted)) ?? null
    )
  })
  return { type: type.value, span, evaluate: (row) => read(base.evaluate(row), key(row)) }
}

/** @throws KsqlError. */
export function compileField({ type, evaluate }: Term, { name, span }: ExpressionOf<'field'>): Term {
  if (type.kind !== 'STRUCT') throw new KsqlError(`Only a struct has fields, not ${formatType(type)}.`, span)
  const index = type.fields.findIndex((field) => field.name === name)
  const field = type.fields[index]
  if (field === undefined)
    throw new KsqlError(
      `The struct has no field ${name}.${suggestName(
        name,
        type.fields.map((other) => other.name),
      )}`,
      span,
    )
  const read = unlessNull((values: List) => values[index] ?? null)
  return { type: field.type, span, evaluate: (row) => read(evaluate(row)) }
}

function toOneType(terms: readonly Term[], { what, span }: { what: string; span: Span }, { scope }: Context) {
  const type = findCommonType(terms)
  if (type.kind === 'NULL')
    throw new KsqlError(
      `At least one ${what} must have a type. Write, for example, CAST(NULL AS STRING).`,
      span,
    )
  return { type, evaluators: terms.map((term) => guard(convertTerm(term, type), scope)) }
}
