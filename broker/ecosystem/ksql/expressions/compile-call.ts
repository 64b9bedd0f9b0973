/** Chooses the variant of a function that fits the arguments: the first that needs no conversion, or else the first that fits. */
import { BUILT_IN_FUNCTIONS } from '../functions/function-registry.ts'
import type { Call, SqlFunction, Variant } from '../functions/function-types.ts'
import {
  type Bindings,
  fillPattern,
  matchPattern,
  type Pattern,
  parseParameters,
  parsePattern,
  spreadParameters,
} from '../functions/signature.ts'
import type { Expression, FunctionCall, Lambda } from '../language/ast.ts'
import { hintAtFunction } from '../language/dialect-hints.ts'
import { suggestName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import {
  BIGINT,
  containsType,
  formatType,
  isSameType,
  type Row,
  type SqlType,
  type SqlValue,
} from '../types/sql-type.ts'
import { untyped } from '../types/value-parts.ts'
import type { Scope } from './scope.ts'
import { type Context, constantTerm, convertTerm, guard, locateError, type Term, withSpan } from './term.ts'

const UNITS_MS = { MILLISECONDS: 1, SECONDS: 1_000, MINUTES: 60_000, HOURS: 3_600_000, DAYS: 86_400_000 }
/** MySQL's functions of these names return NULL if an argument is NULL. ksqlDB's and PostgreSQL's skip that argument. */
const STRICT_IN_MYSQL = ['CONCAT', 'GREATEST', 'LEAST']

/** An argument. The value of a lambda is a function. */
interface Argument {
  readonly type: SqlType
  readonly constant?: SqlValue | undefined
  readonly evaluate: (row: Row) => unknown
}

/** A call whose variant is chosen. */
export interface BoundCall<Code> {
  readonly type: SqlType
  readonly code: Code
  readonly acceptsNull: boolean
  readonly evaluators: readonly Argument['evaluate'][]
}

/** @throws KsqlError with the nearest name. */
export function findFunction(
  { name, span }: FunctionCall,
  { functions = BUILT_IN_FUNCTIONS }: Scope,
): SqlFunction {
  const found = functions.get(name.toUpperCase())
  if (found === undefined)
    throw new KsqlError(
      `The function ${name} is unknown.${hintAtFunction(name) || suggestName(name, functions.keys())}`,
      span,
      { code: 'unknown-function' },
    )
  return found
}

/** @throws KsqlError. */
export function compileScalarCall(call: FunctionCall, context: Context): Term {
  const { name, span } = call
  const found = findFunction(call, context.scope)
  if (found.kind === 'aggregate')
    throw new KsqlError(
      `${name} is an aggregate function. It can stand only in SELECT and HAVING of a query with GROUP BY, and not inside another one.`,
      span,
    )
  if (found.kind === 'table')
    throw new KsqlError(
      `${name} is a table function. It can stand only in SELECT, and not inside another one.`,
      span,
    )
  const { type, code, acceptsNull, evaluators } = bindCall(call, found.variants, context)
  const run = untyped(code)
  const { followsSql, followsMysql } = context.scope
  const isStrict = (call.isStandard && followsSql) || (followsMysql && STRICT_IN_MYSQL.includes(name))
  const passesNull = acceptsNull && !isStrict
  return {
    type,
    span,
    evaluate: (row) => {
      const values = evaluators.map((evaluate) => evaluate(row))
      if (!passesNull && values.includes(null)) return null
      try {
        return run(...values)
      } catch (error) {
        throw locateError(error, span)
      }
    },
  }
}

/** @throws KsqlError if no variant fits. */
export function bindCall<Code>(
  call: FunctionCall,
  variants: readonly Variant<Code>[],
  context: Context,
): BoundCall<Code> {
  const { name, span } = call
  const terms = call.arguments.map((node) => {
    if (node.kind === 'timeUnit') return constantTerm(BIGINT, UNITS_MS[node.unit], node.span)
    return node.kind === 'lambda' ? undefined : context.compile(node, context)
  })
  const match = (allowsCasts: boolean) =>
    variants.flatMap((variant) => {
      const patterns = spreadParameters(parseParameters(variant.parameters), terms.length)
      const bindings: Bindings = { types: new Map(), allowsCasts }
      const fits = patterns?.every((pattern, index) =>
        fitsArgument(pattern, [call.arguments[index], terms[index]], bindings),
      )
      return patterns && fits ? [{ variant, patterns, bindings }] : []
    })
  const exactMatches = match(false)
  const [chosen] = exactMatches.length > 0 ? exactMatches : match(true)
  const refuse = (): never => {
    const given = terms.map((term) => (term === undefined ? 'lambda' : formatType(term.type))).join(', ')
    throw new KsqlError(
      `${name} does not accept (${given}). It accepts ${variants.map(({ parameters }) => `(${parameters})`).join(' or ')}.`,
      span,
    )
  }
  if (chosen === undefined) return refuse()
  const { variant, patterns, bindings } = chosen
  const args = call.arguments.map((node, index): Argument => {
    const [term, pattern = parsePattern('ANY')] = [terms[index], patterns[index]]
    if (node.kind === 'lambda' && pattern.kind === 'lambda')
      return compileLambda(node, { pattern, types: bindings.types }, context)
    if (term === undefined) return refuse()
    const converted = convertTerm(term, fillPattern(pattern, bindings.types, term.type))
    const isColumn = node.kind === 'column' && isSameType(converted.type, term.type)
    return { ...converted, evaluate: isColumn ? converted.evaluate : guard(converted, context.scope) }
  })
  const { nowMs = Date.now, properties = {}, followsSql } = context.scope
  const facts: Omit<Call, 'resultType'> = {
    types: args.map(({ type }) => type),
    constants: args.map(({ constant }) => constant),
    nowMs,
    properties,
    followsSql,
  }
  const type = withSpan(
    span,
    () => variant.typeOf?.(facts) ?? fillPattern(parsePattern(variant.returns), bindings.types),
  )
  const isAmbiguous =
    exactMatches.length > 1 && terms.length > 0 && terms.every((term) => term?.type.kind === 'NULL')
  if (isAmbiguous || containsType(type, ({ kind }) => kind === 'NULL'))
    throw new KsqlError(
      `The type of ${name} is not clear from its arguments. Give NULL a type with CAST.`,
      span,
    )
  return {
    type,
    code: withSpan(span, () => variant.create({ ...facts, resultType: type })),
    acceptsNull: variant.acceptsNull === true,
    evaluators: args.map(({ evaluate }) => evaluate),
  }
}

function fitsArgument(
  pattern: Pattern,
  [node, term]: readonly [Expression | undefined, Term | undefined],
  bindings: Bindings,
): boolean {
  if (node?.kind === 'lambda')
    return pattern.kind === 'lambda' && pattern.inputs.length === node.parameters.length
  if (node?.kind === 'timeUnit') return pattern.kind === 'unit'
  return term !== undefined && matchPattern(pattern, term.type, bindings)
}

function compileLambda(
  { parameters, body, span }: Lambda,
  {
    pattern,
    types,
  }: { readonly pattern: Pattern & { kind: 'lambda' }; readonly types: Map<string, SqlType> },
  context: Context,
): Argument {
  const variables = new Map(context.variables)
  const cells = pattern.inputs.map((input, index) => {
    const name = parameters[index] ?? ''
    if (variables.has(name))
      throw new KsqlError(`The lambda parameter ${name} is in use already. Choose another name.`, span)
    const cell: { type: SqlType; value: SqlValue } = { type: fillPattern(input, types), value: null }
    variables.set(name, cell)
    return cell
  })
  const result = context.compile(body, { ...context, variables })
  const expected = fillPattern(pattern.result, types)
  if (!matchPattern(pattern.result, result.type, { types, allowsCasts: false }))
    throw new KsqlError(
      `The lambda must return ${formatType(expected)}, not ${formatType(result.type)}.`,
      body.span,
    )
  return {
    type: result.type,
    evaluate:
      (row) =>
      (...values: SqlValue[]) => {
        for (const [index, cell] of cells.entries()) cell.value = values[index] ?? null
        return result.evaluate(row)
      },
  }
}
