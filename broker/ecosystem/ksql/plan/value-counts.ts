/**
 * MIN, MAX and COUNT_DISTINCT that are exact and can take a row back. The state counts each value, in sorted order. If
 * that is not enough for the result, the query stops.
 */
import { compileExpression } from '../expressions/compile-expression.ts'
import type { CompiledAggregate, Scope } from '../expressions/scope.ts'
import type { FunctionCall } from '../language/ast.ts'
import { compareValues, foldText, identityOf, isOrdered } from '../types/compare-values.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { arrayOf, BIGINT, type Row, type SqlValue, STRING, structOf } from '../types/sql-type.ts'
import { untyped } from '../types/value-parts.ts'

/** For each group, MIN and MAX keep this many of the best values. Each change of the group writes all of them. */
export const MAX_EXTREME_VALUES = 1_000
const MAX_DISTINCT_VALUES = 10_000

/** The best value comes first. `otherCount` rows have values after the last one. */
type State = readonly [values: readonly SqlValue[], counts: readonly number[], otherCount: number]

/** `own` is the function of ksqlDB, which has checked the argument. */
export function compileValueCounts(
  { name, arguments: [argument], span }: FunctionCall,
  own: CompiledAggregate,
  scope: Scope,
): CompiledAggregate {
  if (argument === undefined) return own
  const { type, evaluate } = compileExpression(argument, scope)
  const isCount = name === 'COUNT_DISTINCT'
  const sign = name === 'MAX' ? -1 : 1
  const limit = isCount ? MAX_DISTINCT_VALUES : MAX_EXTREME_VALUES
  const change = (state: State, value: SqlValue, difference: number): State => {
    const [values, counts, otherCount] = state
    const index = countBefore(values, (other) => compareValues(other, value) * sign < 0)
    if (index === values.length && (otherCount > 0 || index === limit))
      return [values, counts, otherCount + difference]
    if (index < values.length && compareValues(values[index] ?? null, value) === 0) {
      const count = (counts[index] ?? 0) + difference
      return count > 0
        ? [values, counts.with(index, count), otherCount]
        : [values.toSpliced(index, 1), counts.toSpliced(index, 1), otherCount]
    }
    if (difference < 0) return state
    const [allValues, allCounts] = [values.toSpliced(index, 0, value), counts.toSpliced(index, 0, difference)]
    if (allValues.length <= limit) return [allValues, allCounts, otherCount]
    allValues.pop()
    return [allValues, allCounts, otherCount + (allCounts.pop() ?? 0)]
  }
  const step = (difference: number) =>
    untyped((state: State, row: Row) => {
      const value = isCount && scope.ignoresCase ? foldText(evaluate(row)) : evaluate(row)
      return value === null ? state : change(state, isOrdered(type) ? value : identityOf(value), difference)
    })
  return {
    type: own.type,
    stateType: structOf([
      { name: 'VALUES', type: arrayOf(isOrdered(type) ? type : STRING) },
      { name: 'COUNTS', type: arrayOf(BIGINT) },
      { name: 'OTHERS', type: BIGINT },
    ]),
    initial: [[], [], 0],
    add: step(1),
    subtract: step(-1),
    merge: untyped((earlier: State, [values, counts]: State) =>
      values.reduce<State>((state, value, index) => change(state, value, counts[index] ?? 0), earlier),
    ),
    check: untyped(([values, , otherCount]: State): SqlValue => {
      if (otherCount === 0 || (!isCount && values.length > 0)) return null
      const problem = isCount
        ? `A group has more than ${limit} distinct values. Count them with two queries: group by the value too, and then count the rows of that result.`
        : `The ${limit} ${name === 'MAX' ? 'largest' : 'smallest'} values of a group have been deleted, and ${name} does not keep more. Leave out the deleted rows with WHERE, and run REPROCESS.`
      throw new KsqlError(problem, span, { code: 'advised' })
    }),
    result: untyped(([values]: State) => (isCount ? values.length : (values[0] ?? null))),
  }
}

/** A binary search. `isBefore` is true for the first values only. */
function countBefore(values: readonly SqlValue[], isBefore: (value: SqlValue) => boolean): number {
  let [low, high] = [0, values.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (isBefore(values[middle] ?? null)) low = middle + 1
    else high = middle
  }
  return low
}
