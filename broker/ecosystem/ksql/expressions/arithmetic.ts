/** The operators + - * / %. An overflow is an error. Of decimals, only a quotient is rounded. */

import { type DecimalType, powerOfTen, shiftDecimal } from '../../../data/serde/index.ts'
import { type Int64, toInt64 } from '../../../protocol/index.ts'
import type { ExpressionOf } from '../language/ast.ts'
import { widenNumbers } from '../types/cast.ts'
import { digitsOf } from '../types/decimal.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { addExactly, checkBigint, checkDouble, checkInteger } from '../types/overflow.ts'
import {
  decimalOf,
  formatType,
  INTEGER,
  isNumeric,
  type SqlType,
  type SqlValue,
  STRING,
} from '../types/sql-type.ts'
import { untyped } from '../types/value-parts.ts'
import type { Scope } from './scope.ts'
import { convertTerm, NULL_OPERAND, type Term } from './term.ts'

type Operator = ExpressionOf<'arithmetic'>['operator']
type Operations<Value> = Readonly<Record<Operator, (left: Value, right: Value) => Value>>

/** The fewest digits after the point of a quotient, in ksqlDB and in PostgreSQL. */
const QUOTIENT_SCALE = 6
const DATABASE_QUOTIENT_SCALE = 16

const INTEGER_OPERATIONS: Operations<number> = {
  '+': (left, right) => checkInteger(left + right),
  '-': (left, right) => checkInteger(left - right),
  '*': (left, right) => checkInteger(multiplyExactly(left, right)),
  '/': (left, right) => checkInteger(Math.trunc(left / right)),
  '%': (left, right) => (left % right) | 0,
}

// Adding 0 turns -0 into 0.
const BIGINT_OPERATIONS: Operations<Int64> = {
  '+': (left, right) => checkBigint(addExactly(left, right)),
  '-': (left, right) => checkBigint(addExactly(left, right, -1)),
  '*': (left, right) => checkBigint(multiplyExactly(left, right)),
  '/': (left, right) =>
    typeof left === 'number' && typeof right === 'number'
      ? (left - (left % right)) / right + 0
      : checkBigint(BigInt(left) / BigInt(right)),
  '%': (left, right) =>
    typeof left === 'number' && typeof right === 'number'
      ? (left % right) + 0
      : toInt64(BigInt(left) % BigInt(right)),
}

const DOUBLE_OPERATIONS: Operations<number> = {
  '+': (left, right) => checkDouble(left + right, left, right),
  '-': (left, right) => checkDouble(left - right, left, right),
  '*': (left, right) => checkDouble(left * right, left, right),
  '/': (left, right) => (right === 0 ? left / right : checkDouble(left / right, left, right)),
  '%': (left, right) => left % right,
}

/** @throws KsqlError. */
export function compileArithmetic(
  { operator, span }: Pick<ExpressionOf<'arithmetic'>, 'operator' | 'span'>,
  [left, right]: readonly [Term, Term],
  { followsSql, followsMysql }: Pick<Scope, 'followsSql' | 'followsMysql'>,
): Term {
  if (operator === '+' && left.type.kind === 'STRING' && right.type.kind === 'STRING') {
    const join = untyped((first: string | null, second: string | null) =>
      followsSql && (first === null || second === null) ? null : `${first}${second}`,
    )
    return { type: STRING, span, evaluate: (row) => join(left.evaluate(row), right.evaluate(row)) }
  }
  // PostgreSQL counts the days between dates, which are stored as numbers of days.
  if (
    followsSql &&
    !followsMysql &&
    operator === '-' &&
    left.type.kind === 'DATE' &&
    right.type.kind === 'DATE'
  )
    return compileArithmetic(
      { operator, span },
      [
        { ...left, type: INTEGER },
        { ...right, type: INTEGER },
      ],
      {},
    )
  if (!isNumeric(left.type) || !isNumeric(right.type))
    throw new KsqlError(
      `The operator ${operator} cannot combine ${formatType(left.type)} and ${formatType(right.type)}.`,
      span,
    )
  const common = widenNumbers(left.type, right.type)
  const [type, typedOperation] =
    common.kind === 'DECIMAL' || (followsMysql && operator === '/' && common.kind !== 'DOUBLE')
      ? findDecimalOperation(
          operator,
          [digitsOf(left.type), digitsOf(right.type)],
          followsSql ? DATABASE_QUOTIENT_SCALE : QUOTIENT_SCALE,
        )
      : [
          common,
          (common.kind === 'DOUBLE'
            ? DOUBLE_OPERATIONS
            : common.kind === 'BIGINT'
              ? BIGINT_OPERATIONS
              : INTEGER_OPERATIONS)[operator],
        ]
  const operate = untyped<SqlValue>(typedOperation)
  const prepare = (term: Term) => (common.kind === 'DOUBLE' ? convertTerm(term, common) : term).evaluate
  const [evaluateLeft, evaluateRight] = [prepare(left), prepare(right)]
  const refusesZero = (operator === '/' || operator === '%') && (common.kind !== 'DOUBLE' || followsSql)
  return {
    type,
    span,
    evaluate: (row) => {
      const first = evaluateLeft(row)
      const second = evaluateRight(row)
      if (first === null || second === null) throw NULL_OPERAND
      if (refusesZero && (second === 0 || second === 0n))
        throw followsMysql ? NULL_OPERAND : new KsqlError('Division by zero.', span)
      return operate(first, second)
    },
  }
}

/** @throws KsqlError. */
export function compileSign({ operator, span }: ExpressionOf<'sign'>, operand: Term): Term {
  const { type, evaluate } = operand
  if (!isNumeric(type))
    throw new KsqlError(`The sign ${operator} needs a number, not ${formatType(type)}.`, span)
  if (operator === '+') return operand
  const negate = untyped((value: Int64) => {
    if (type.kind === 'BIGINT') return checkBigint(addExactly(0, value, -1))
    return type.kind === 'INTEGER' ? checkInteger(-value) : -value
  })
  return {
    type,
    span,
    evaluate: (row) => {
      const value = evaluate(row)
      if (value === null) throw NULL_OPERAND
      return negate(value)
    },
  }
}

function multiplyExactly(left: Int64, right: Int64): Int64 {
  return typeof left === 'number' && typeof right === 'number' && Number.isSafeInteger(left * right)
    ? left * right
    : BigInt(left) * BigInt(right)
}

function findDecimalOperation(
  operator: Operator,
  [left, right]: readonly [DecimalType, DecimalType],
  minQuotientScale: number,
): readonly [SqlType, (left: Int64, right: Int64) => bigint] {
  const [leftWhole, rightWhole] = [left.precision - left.scale, right.precision - right.scale]
  if (operator === '*')
    return [
      decimalOf(left.precision + right.precision + 1, left.scale + right.scale),
      (first, second) => BigInt(first) * BigInt(second),
    ]
  if (operator === '/') {
    const scale = Math.max(minQuotientScale, left.scale + right.precision + 1)
    // One more digit decides the rounding.
    const factor = powerOfTen(scale - left.scale + right.scale + 1)
    const divide = (first: Int64, second: Int64) =>
      shiftDecimal((BigInt(first) * factor) / BigInt(second), -1, 'half-up')
    return [decimalOf(leftWhole + right.scale + scale, scale), divide]
  }
  const scale = Math.max(left.scale, right.scale)
  const [leftFactor, rightFactor] = [powerOfTen(scale - left.scale), powerOfTen(scale - right.scale)]
  if (operator === '%')
    return [
      decimalOf(Math.min(leftWhole, rightWhole) + scale, scale),
      (first, second) => (BigInt(first) * leftFactor) % (BigInt(second) * rightFactor),
    ]
  const signedFactor = operator === '-' ? -rightFactor : rightFactor
  return [
    decimalOf(Math.max(leftWhole, rightWhole) + scale + 1, scale),
    (first, second) => BigInt(first) * leftFactor + BigInt(second) * signedFactor,
  ]
}
