import { checkScale, digitsOf } from '../types/decimal.ts'
import { KsqlError, type Span } from '../types/ksql-error.ts'
import { formatType, isNumeric, type SqlType } from '../types/sql-type.ts'
import { isTimeKind } from '../types/time-text.ts'
import { type Term, withSpan } from './term.ts'

const NUMBERS_BY_WIDTH = ['INTEGER', 'BIGINT', 'DECIMAL', 'DOUBLE']

/** @throws KsqlError unless a column of the type `to` accepts the value without a CAST. */
export function checkAssignment(
  { type: from, constant, parts }: Pick<Term, 'type' | 'constant' | 'parts'>,
  to: SqlType,
  span: Span,
): void {
  if (from.kind === 'NULL' || (from.kind === 'STRING' && isTimeKind(to.kind))) return
  if (from.kind === 'ARRAY' && to.kind === 'ARRAY') {
    for (const item of parts ?? [{ type: from.item }]) checkAssignment(item, to.item, span)
  } else if (from.kind === 'MAP' && to.kind === 'MAP') {
    checkAssignment({ type: from.key }, to.key, span)
    for (const value of parts?.filter((_, index) => index % 2 === 1) ?? [{ type: from.value }])
      checkAssignment(value, to.value, span)
  } else if (from.kind === 'STRUCT' && to.kind === 'STRUCT') {
    for (const [index, field] of from.fields.entries()) {
      const target = to.fields.find(({ name }) => name === field.name)
      if (target === undefined) throw new KsqlError(`${formatType(to)} has no field ${field.name}.`, span)
      checkAssignment(parts?.[index] ?? field, target.type, span)
    }
  } else if (from.kind === 'DECIMAL' && to.kind === 'DECIMAL' && typeof constant === 'bigint') {
    withSpan(span, () => checkScale(constant, from.scale - digitsOf(to).scale))
  } else if (
    from.kind !== to.kind &&
    !(isNumeric(from) && NUMBERS_BY_WIDTH.indexOf(from.kind) < NUMBERS_BY_WIDTH.indexOf(to.kind))
  )
    throw new KsqlError(`The column needs ${formatType(to)}, not ${formatType(from)}.`, span)
}
