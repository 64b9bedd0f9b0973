/** Checks that a number fits its type. Java lets integers wrap around. Loupe stops the query, because the result would be wrong. */
import { type Int64, toInt64 } from '../../../protocol/index.ts'
import { KsqlError } from './ksql-error.ts'

const WIDER_TYPES = { INTEGER: 'BIGINT', BIGINT: 'DECIMAL(38, 0)' } as const

/** Returns the value. @throws KsqlError `overflow` if it is no INTEGER. */
export function checkInteger(value: Int64): number {
  const integer = Number(value) | 0
  if (integer === Number(value)) return integer
  throw rangeError(value, 'INTEGER')
}

/** Returns the value in the form of an `Int64`. @throws KsqlError `overflow` if it is no BIGINT. */
export function checkBigint(value: Int64): Int64 {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return value + 0
  if (value >= -(2n ** 63n) && value < 2n ** 63n) return toInt64(BigInt(value))
  throw rangeError(value, 'BIGINT')
}

/** Returns the result of an operation. @throws KsqlError `overflow` if it is not finite although the operands are. */
export function checkDouble(result: number, left: number, right: number): number {
  if (Number.isFinite(result) || !Number.isFinite(left) || !Number.isFinite(right)) return result
  throw overflowError('The result is too large for DOUBLE. Divide the values by a constant first.')
}

/** Returns the exact sum or difference, which can exceed 64 bits. */
export function addExactly(left: Int64, right: Int64, sign: 1 | -1 = 1): Int64 {
  if (typeof left === 'number' && typeof right === 'number' && Number.isSafeInteger(left + sign * right))
    return left + sign * right
  const sum = BigInt(left) + BigInt(sign) * BigInt(right)
  return Number.isSafeInteger(Number(sum)) ? Number(sum) : sum
}

/** Returns an error that stops every query. */
export function overflowError(message: string): KsqlError {
  return new KsqlError(message, undefined, { code: 'overflow' })
}

function rangeError(value: Int64, type: keyof typeof WIDER_TYPES): KsqlError {
  return overflowError(
    `${value} is out of range for ${type}. Compute it in a wider type, with CAST(… AS ${WIDER_TYPES[type]}).`,
  )
}
