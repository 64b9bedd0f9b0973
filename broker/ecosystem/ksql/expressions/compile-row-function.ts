/** Compiles the calls that the planner takes out of an expression: aggregate functions and table functions. */
import type { FunctionCall } from '../language/ast.ts'
import { KsqlError, toWrongTotal } from '../types/ksql-error.ts'
import type { Row, SqlValue } from '../types/sql-type.ts'
import { untyped } from '../types/value-parts.ts'
import { bindCall, findFunction } from './compile-call.ts'
import { createContext } from './compile-expression.ts'
import type { CompiledAggregate, CompiledTableFunction, Scope } from './scope.ts'
import { locateError } from './term.ts'

/** @throws KsqlError. */
export function compileAggregate(call: FunctionCall, scope: Scope): CompiledAggregate {
  const found = findFunction(call, scope)
  if (found.kind !== 'aggregate') throw new KsqlError(`${call.name} is not an aggregate function.`, call.span)
  const { type, code, evaluators } = bindCall(call, found.variants, createContext(scope))
  const [first = () => null] = evaluators
  const toFailure = (error: unknown) => toWrongTotal(locateError(error, call.span))
  const withArguments = (step: (...values: never[]) => SqlValue) => {
    const run = untyped(step)
    return (state: SqlValue, row: Row) => {
      try {
        return evaluators.length <= 1
          ? run(state, first(row))
          : run(state, ...evaluators.map((evaluate) => evaluate(row)))
      } catch (error) {
        throw toFailure(error)
      }
    }
  }
  const check = code.check && untyped(code.check)
  return {
    type,
    stateType: code.stateType,
    initial: code.initial,
    add: withArguments(code.add),
    subtract: code.subtract && withArguments(code.subtract),
    merge: untyped(code.merge),
    check(state) {
      try {
        check?.(state)
      } catch (error) {
        throw toFailure(error)
      }
    },
    result: code.result === undefined ? (state) => state : untyped(code.result),
  }
}

/** @throws KsqlError. */
export function compileTableFunction(call: FunctionCall, scope: Scope): CompiledTableFunction {
  const found = findFunction(call, scope)
  if (found.kind !== 'table') throw new KsqlError(`${call.name} is not a table function.`, call.span)
  const { type, code, acceptsNull, evaluators } = bindCall(call, found.variants, createContext(scope))
  const run = untyped(code)
  return {
    type,
    evaluate: (row) => {
      const values = evaluators.map((evaluate) => evaluate(row))
      try {
        return !acceptsNull && values.includes(null) ? [] : run(...values)
      } catch (error) {
        throw locateError(error, call.span)
      }
    },
  }
}
