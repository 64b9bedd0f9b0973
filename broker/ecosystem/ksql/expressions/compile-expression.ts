/** Checks the types of an expression, and turns it into a tree of closures. */
import { toInt64 } from '../../../protocol/index.ts'
import type { Expression, ExpressionOf } from '../language/ast.ts'
import { findCast, findWrappingMapCast, widenNumbers } from '../types/cast.ts'
import { parseDecimal, typeOfDecimal } from '../types/decimal.ts'
import { KsqlError } from '../types/ksql-error.ts'
import {
  BIGINT,
  BOOLEAN,
  DOUBLE,
  decimalOf,
  formatType,
  INTEGER,
  isNumeric,
  isSameType,
  NULL_TYPE,
  type Row,
  type SqlType,
  STRING,
} from '../types/sql-type.ts'
import { unlessNull } from '../types/value-parts.ts'
import { compileArithmetic, compileSign } from './arithmetic.ts'
import { checkAssignment } from './check-assignment.ts'
import { compileArray, compileField, compileMap, compileStruct, compileSubscript } from './collections.ts'
import { compileScalarCall } from './compile-call.ts'
import { compileComparison, compileIn, compileLike } from './predicates.ts'
import { resolveType } from './resolve-type.ts'
import type { CompiledExpression, Scope } from './scope.ts'
import {
  type Context,
  constantTerm,
  convertTerm,
  type Evaluate,
  locateError,
  NULL_OPERAND,
  type Term,
  toCondition,
  type Variable,
} from './term.ts'

/** @throws KsqlError with the span of the mistake. */
export function compileExpression(expression: Expression, scope: Scope): CompiledExpression {
  const term = compile(expression, createContext(scope))
  return expression.kind === 'column' ? term : finish(term)
}

/** Compiles a value of INSERT for a column. Only conversions that lose nothing are implicit. @throws KsqlError. */
export function compileAssignment(expression: Expression, type: SqlType, scope: Scope): CompiledExpression {
  const term = compile(expression, createContext(scope))
  checkAssignment(term, type, term.span)
  return finish(convertTerm(term, type))
}

/** Returns the context of a whole expression. */
export function createContext(scope: Scope): Context {
  return { scope, variables: new Map(), compile }
}

function finish({ type, span, evaluate }: Term): CompiledExpression {
  return {
    type,
    evaluate: (row) => {
      try {
        return evaluate(row)
      } catch (error) {
        if (error === NULL_OPERAND) return null
        throw locateError(error, span)
      }
    },
  }
}

function compile(expression: Expression, context: Context): Term {
  const { span } = expression
  const slot =
    context.scope.substitute?.(expression) ??
    (expression.kind === 'column' ? context.scope.resolveColumn(expression) : undefined)
  if (slot === undefined) {
    const term = compileNode(expression, context)
    return context.scope.followsSql ? stopNullOperand(term) : term
  }
  const { index, type } = slot
  return { type, span, evaluate: (row) => row[index] ?? null }
}

function stopNullOperand(term: Term): Term {
  if (term.constant !== undefined) return term
  const { evaluate } = term
  return {
    ...term,
    evaluate: (row) => {
      try {
        return evaluate(row)
      } catch (error) {
        if (error === NULL_OPERAND) return null
        throw error
      }
    },
  }
}

/** AND and OR with three values. One operand that is `decisive` gives the result, even if the other is null. */
function combineLogically(left: Evaluate, right: Evaluate, decisive: boolean): Evaluate {
  return (row) => {
    const first = left(row)
    if (first === decisive) return decisive
    const second = right(row)
    return second === decisive || first !== null ? second : null
  }
}

function compileNode(node: Expression, context: Context): Term {
  const { span } = node
  switch (node.kind) {
    case 'null':
      return constantTerm(NULL_TYPE, null, span)
    case 'boolean':
      return constantTerm(BOOLEAN, node.value, span)
    case 'integer':
      return constantTerm(INTEGER, node.value, span)
    case 'bigint':
      return constantTerm(BIGINT, toInt64(BigInt(node.text)), span)
    case 'double':
      return constantTerm(DOUBLE, node.value, span)
    case 'string':
      return constantTerm(STRING, node.value, span)
    case 'decimal': {
      const decimal = parseDecimal(node.text)
      return constantTerm(typeOfDecimal(decimal), decimal.unscaled, span)
    }
    case 'column':
    case 'lambda':
    case 'timeUnit':
      throw new KsqlError('This can only be an argument of a function that expects it.', span)
    case 'lambdaVariable': {
      const variable = context.variables.get(node.name)
      if (variable === undefined)
        throw new KsqlError(`${node.name} is not a parameter of a lambda here.`, span)
      return { type: variable.type, span, evaluate: () => variable.value }
    }
    case 'call':
      return compileScalarCall(node, context)
    case 'sign':
      return compileSign(node, compile(node.operand, context))
    case 'arithmetic':
      return compileArithmetic(
        node,
        [compile(node.left, context), compile(node.right, context)],
        context.scope,
      )
    case 'comparison':
      return compileComparison(node, context)
    case 'logical': {
      const [first, second] = [compile(node.left, context), compile(node.right, context)]
      const [left, right] = [toCondition(first, node.operator), toCondition(second, node.operator)]
      if (context.scope.followsSql)
        return {
          type: BOOLEAN,
          span,
          evaluate: combineLogically(first.evaluate, second.evaluate, node.operator === 'OR'),
        }
      return {
        type: BOOLEAN,
        span,
        evaluate:
          node.operator === 'AND' ? (row) => left(row) && right(row) : (row) => left(row) || right(row),
      }
    }
    case 'not': {
      const test = toCondition(compile(node.operand, context), 'NOT')
      return { type: BOOLEAN, span, evaluate: (row) => !test(row) }
    }
    case 'isNull': {
      const { evaluate } = compile(node.operand, context)
      return { type: BOOLEAN, span, evaluate: (row) => (evaluate(row) === null) !== node.isNegated }
    }
    case 'between':
      return withOperand(node.operand, context, (operand, inner) =>
        compileBetween({ ...node, operand }, inner),
      )
    case 'in':
      return compileIn(node, context)
    case 'like':
      return compileLike(node, context)
    case 'case':
      return node.operand === null
        ? compileCase(node, context)
        : withOperand(node.operand, context, (operand, inner) => compileCase({ ...node, operand }, inner))
    case 'cast':
      return compileCast(node, context)
    case 'array':
      return compileArray(node, context)
    case 'map':
      return compileMap(node, context)
    case 'struct':
      return compileStruct(node, context)
    case 'subscript':
      return compileSubscript(compile(node.base, context), compile(node.index, context), span)
    case 'field':
      return compileField(compile(node.base, context), node)
  }
}

/** Computes an operand once that is used several times. Otherwise each level of nesting would double the work. */
function withOperand(
  operand: Expression,
  context: Context,
  build: (operand: Expression, context: Context) => Term,
): Term {
  if (operand.kind === 'column' || operand.kind === 'string') return build(operand, context)
  const { type, evaluate } = compile(operand, context)
  const variable: Variable = { type, value: null }
  const name = `operand ${context.variables.size}`
  const term = build(
    { kind: 'lambdaVariable', name, span: operand.span },
    { ...context, variables: new Map(context.variables).set(name, variable) },
  )
  return {
    ...term,
    evaluate: (row) => {
      variable.value = evaluate(row)
      return term.evaluate(row)
    },
  }
}

function compileBetween(
  { operand: left, low, high, isNegated, span }: ExpressionOf<'between'>,
  context: Context,
): Term {
  const isAbove = compileComparison({ operator: '>=', left, right: low, span }, context).evaluate
  const isBelow = compileComparison({ operator: '<=', left, right: high, span }, context).evaluate
  const isBetween = combineLogically(isAbove, isBelow, false)
  return {
    type: BOOLEAN,
    span,
    evaluate: (row) => {
      const result = isBetween(row)
      return result === null ? null : result !== isNegated
    },
  }
}

function compileCast(node: ExpressionOf<'cast'>, context: Context): Term {
  const operand = compile(node.operand, context)
  const type = resolveType(node.type, context.scope.findCustomType)
  const isWhole = type.kind === 'INTEGER' || type.kind === 'BIGINT'
  const { type: from, evaluate } = context.scope.followsSql && isWhole ? roundToWhole(operand) : operand
  // ksqlDB's test cases require this one cast to wrap around. It must not do so on the way into a total.
  const cast =
    (context.scope.feedsAggregation ? undefined : findWrappingMapCast(from, type)) ?? findCast(from, type)
  if (cast === undefined)
    throw new KsqlError(`${formatType(from)} cannot be cast to ${formatType(type)}.`, node.span)
  return { type, span: node.span, evaluate: (row) => cast(evaluate(row)) }
}

/** A database rounds where ksqlDB cuts off the fraction: a decimal away from zero, and a double to the even neighbour. */
function roundToWhole(term: Term): Term {
  const { type, span, evaluate } = term
  if (type.kind === 'DECIMAL') return convertTerm(term, decimalOf(type.precision - type.scale + 1, 0))
  if (type.kind !== 'DOUBLE') return term
  const round = unlessNull((value: number) =>
    Math.abs(value % 1) === 0.5 ? 2 * Math.round(value / 2) : Math.round(value),
  )
  return { type, span, evaluate: (row) => round(evaluate(row)) }
}

function compileCase({ operand, branches, otherwise, span }: ExpressionOf<'case'>, context: Context): Term {
  const tests = branches.map(({ when }) => {
    const term =
      operand === null
        ? compile(when, context)
        : compileComparison({ operator: '=', left: operand, right: when, span: when.span }, context)
    const test = toCondition(term, 'WHEN')
    return context.scope.followsSql ? (row: Row) => term.evaluate(row) === true : test
  })
  const results = [...branches.map(({ result }) => result), ...(otherwise === null ? [] : [otherwise])].map(
    (result) => compile(result, context),
  )
  const type = results.reduce((common, result) => {
    if (common.kind === 'NULL') return result.type
    if (result.type.kind === 'NULL' || isSameType(common, result.type)) return common
    if (isNumeric(common) && isNumeric(result.type)) return widenNumbers(common, result.type)
    throw new KsqlError(
      `This result is ${formatType(result.type)}, but an earlier one is ${formatType(common)}.`,
      result.span,
    )
  }, NULL_TYPE)
  if (type.kind === 'NULL')
    throw new KsqlError('At least one result of CASE must have a type other than NULL.', span)
  const evaluators = results.map((result) => convertTerm(result, type).evaluate)
  return {
    type,
    span,
    evaluate: (row) => {
      let index = 0
      while (tests[index]?.(row) === false) index += 1
      return evaluators[index]?.(row) ?? null
    },
  }
}
