/** The parts from which the compiler builds an expression. */
import { describeError } from '../../../base/index.ts'
import type { Expression } from '../language/ast.ts'
import { findCast, keepValue } from '../types/cast.ts'
import { KsqlError, type Span } from '../types/ksql-error.ts'
import { formatType, type Row, type SqlType, type SqlValue } from '../types/sql-type.ts'
import type { CompiledExpression, Scope } from './scope.ts'

/** Computes a value. */
export type Evaluate = (row: Row) => SqlValue

/** A compiled sub-expression. */
export interface Term extends CompiledExpression {
  readonly span: Span
  /** The value of a literal. */
  readonly constant?: SqlValue
  /** The items of ARRAY[], the fields of STRUCT(), or the keys and values of MAP() in turn. */
  readonly parts?: readonly Term[]
}

/** The current value of a lambda's parameter. */
export interface Variable {
  readonly type: SqlType
  value: SqlValue
}

/** What the compiler passes down. */
export interface Context {
  readonly scope: Scope
  readonly variables: ReadonlyMap<string, Variable>
  readonly compile: (expression: Expression, context: Context) => Term
}

/**
 * Thrown when an operator gets null. As in ksqlDB, this makes everything null up to the enclosing argument, item or column.
 * It is no mistake of the user, so it is never logged.
 */
export const NULL_OPERAND = new KsqlError('An operand is null.')

/** Returns a literal. */
export function constantTerm(type: SqlType, value: SqlValue, span: Span): Term {
  return { type, span, constant: value, evaluate: () => value }
}

/** Returns any error as a KsqlError with a place. */
export function locateError(error: unknown, span: Span): KsqlError {
  if (error instanceof KsqlError && (error === NULL_OPERAND || error.span !== undefined)) return error
  const code = error instanceof KsqlError ? error.code : undefined
  return new KsqlError(describeError(error), span, { cause: error, ...(code && { code }) })
}

/** Runs a step of the compiler, and gives its errors a place. */
export function withSpan<Result>(span: Span, step: () => Result): Result {
  try {
    return step()
  } catch (error) {
    throw error instanceof KsqlError ? locateError(error, span) : error
  }
}

/** Evaluates an argument or item, which becomes null if it fails. */
export function guard({ evaluate, span, constant }: Term, { onError }: Scope): Evaluate {
  if (constant !== undefined) return evaluate
  return (row) => {
    try {
      return evaluate(row)
    } catch (error) {
      if (error !== NULL_OPERAND) onError?.(locateError(error, span), row)
      return null
    }
  }
}

/** Converts a term. A literal is converted at once. @throws KsqlError. */
export function convertTerm(term: Term, type: SqlType): Term {
  const { span, evaluate, constant } = term
  const cast = findCast(term.type, type)
  if (cast === undefined)
    throw new KsqlError(`${formatType(term.type)} cannot be converted to ${formatType(type)}.`, span)
  if (constant !== undefined)
    return constantTerm(
      type,
      withSpan(span, () => cast(constant)),
      span,
    )
  return { type, span, evaluate: cast === keepValue ? evaluate : (row) => cast(evaluate(row)) }
}

/** Returns the evaluation of an operand that must be a BOOLEAN. @throws KsqlError. */
export function toCondition({ type, span, evaluate }: Term, user: string): (row: Row) => boolean {
  if (type.kind !== 'BOOLEAN') throw new KsqlError(`${user} needs a BOOLEAN, not ${formatType(type)}.`, span)
  return (row) => {
    const value = evaluate(row)
    if (value === null) throw NULL_OPERAND
    return value === true
  }
}
