/** SUM and AVG as a database computes them: in a type with room for the total, exactly, and as NULL without a value. */
import { MAX_DECIMAL_DIGITS } from '../../../data/serde/index.ts'
import { compileAggregate } from '../expressions/compile-row-function.ts'
import type { CompiledAggregate } from '../expressions/scope.ts'
import type { FunctionCall } from '../language/ast.ts'
import { findCast } from '../types/cast.ts'
import {
  BIGINT,
  DOUBLE,
  decimalOf,
  type Row,
  type SqlType,
  type SqlValue,
  structOf,
} from '../types/sql-type.ts'
import { untyped } from '../types/value-parts.ts'
import { type Layout, type PlanContext, scopeOf } from './plan-context.ts'
import { compileValueCounts } from './value-counts.ts'

/** A total has room for 10^12 of the largest values. */
const SPARE_DIGITS = 12

/** Compiles an aggregate function by the rules of its context. @throws KsqlError */
export function compileSqlAggregate(
  call: FunctionCall,
  inputs: Layout,
  context: PlanContext & { readonly isTable: boolean },
): CompiledAggregate {
  // In ksqlDB, STDDEV_SAMP is the variance.
  const name = context.followsSql && call.name === 'STDDEV_SAMP' ? 'STDDEV_SAMPLE' : call.name
  const own = compileAggregate({ ...call, name }, scopeOf(inputs, context))
  const countsValues = name === 'COUNT_DISTINCT' || (context.isTable && (name === 'MIN' || name === 'MAX'))
  if ((context.followsSql && countsValues) || call.isStandard)
    return compileValueCounts(call, own, scopeOf(inputs, context))
  if (!context.followsSql || (call.name !== 'SUM' && call.name !== 'AVG')) return own
  // A wider type has the same values, so the rows need no conversion.
  const scope = scopeOf(
    inputs.map((input) => ({ ...input, type: widen(input.type) })),
    context,
  )
  const sum = compileAggregate({ ...call, name: 'SUM' }, scope)
  const count = compileAggregate({ ...call, name: 'COUNT' }, scope)
  const toDouble = findCast(sum.type, DOUBLE)
  const step = (method: 'add' | 'subtract') =>
    untyped(([total = null, number = null]: Row, row: Row) => [
      sum[method]?.(total, row) ?? null,
      count[method]?.(number, row) ?? null,
    ])
  return {
    type: call.name === 'SUM' ? sum.type : DOUBLE,
    stateType: structOf([
      { name: 'SUM', type: sum.stateType },
      { name: 'COUNT', type: BIGINT },
    ]),
    initial: [sum.initial, count.initial],
    add: step('add'),
    subtract: step('subtract'),
    merge: untyped((earlier: Row, later: Row) =>
      [sum, count].map(({ merge }, index) => merge(earlier[index] ?? null, later[index] ?? null)),
    ),
    check: untyped(([total = null]: Row): SqlValue => {
      sum.check(total)
      return null
    }),
    result: untyped(([total = null, number]: Row) => {
      if (number === 0) return null
      return call.name === 'SUM' ? total : Number(toDouble?.(total)) / Number(number)
    }),
  }
}

function widen(type: SqlType): SqlType {
  if (type.kind !== 'DECIMAL') return type.kind === 'INTEGER' ? BIGINT : type
  return decimalOf(Math.min(MAX_DECIMAL_DIGITS, type.precision + SPARE_DIGITS), type.scale)
}
