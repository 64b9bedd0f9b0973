/** Compiles the text of an expression for tests. Every column is the INTEGER at the start of the row. */
import type { FunctionRegistry } from '../../functions/function-types.ts'
import { readExpression } from '../../language/parse-expression.ts'
import { TokenReader } from '../../language/token-reader.ts'
import { tokenize } from '../../language/tokens.ts'
import { KsqlError } from '../../types/ksql-error.ts'
import { formatType, INTEGER } from '../../types/sql-type.ts'
import { createTextWriter } from '../../types/value-text.ts'
import { compileExpression } from '../compile-expression.ts'
import { compileAggregate, compileTableFunction } from '../compile-row-function.ts'

const scopeOf = (functions?: FunctionRegistry) => ({
  functions,
  resolveColumn: () => ({ index: 0, type: INTEGER }),
})
const parse = (sql: string) => readExpression(new TokenReader(sql, tokenize(sql)))

/** @throws KsqlError. */
export function compileSql(sql: string, functions?: FunctionRegistry) {
  return compileExpression(parse(sql), scopeOf(functions))
}

/** Returns the value and its type as text. */
export function evaluateSql(sql: string, functions?: FunctionRegistry): string {
  const { type, evaluate } = compileSql(sql, functions)
  return `${createTextWriter(type)(evaluate([]))} ${formatType(type)}`
}

/** Returns the functions that compile a call as an aggregate or as a table function. */
export function parseCall(sql: string, functions?: FunctionRegistry) {
  const call = parse(sql)
  if (call.kind !== 'call') throw new KsqlError('The text is no call.')
  return {
    aggregate: () => compileAggregate(call, scopeOf(functions)),
    table: () => compileTableFunction(call, scopeOf(functions)),
  }
}
