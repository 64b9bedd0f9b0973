/** The order and equality of values of one type. */
import type { SqlType, SqlValue } from './sql-type.ts'

/** True if the values of the type have an order. */
export function isOrdered({ kind }: SqlType): boolean {
  return kind !== 'ARRAY' && kind !== 'MAP' && kind !== 'STRUCT'
}

/** Compares two values of an ordered type, neither of them null. As in Java, bytes are signed and NaN is the largest number. */
export function compareValues(left: SqlValue, right: SqlValue): number {
  if (left === null || right === null) return 0
  if (typeof left === 'object' && Buffer.isBuffer(left) && Buffer.isBuffer(right)) {
    const length = Math.min(left.length, right.length)
    for (let index = 0; index < length; index += 1)
      if (left[index] !== right[index]) return left.readInt8(index) - right.readInt8(index)
    return left.length - right.length
  }
  if (left < right) return -1
  return left > right ? 1 : Number(Number.isNaN(left)) - Number(Number.isNaN(right))
}

/** Compares two values of any one type. Null equals null. */
export function areEqual(left: SqlValue, right: SqlValue): boolean {
  if (left === right) return true
  if (typeof left !== 'object' || typeof right !== 'object') return Object.is(left, right)
  return left !== null && right !== null && identityOf(left) === identityOf(right)
}

/** Returns a value whose texts, including those in a struct, are without their letter case and accents. */
export function foldText(value: SqlValue): SqlValue {
  if (Array.isArray(value)) return value.map(foldText)
  return typeof value === 'string' ? value.normalize('NFD').replaceAll(/\p{M}/gu, '').toLowerCase() : value
}

/** Returns a text that is the same only for equal values of one type. */
export function identityOf(value: SqlValue): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object' || value === null) return String(value)
  if (Buffer.isBuffer(value)) return `x${value.toString('hex')}`
  if ('length' in value) return `[${value.map(identityOf).join(',')}]`
  return `{${[...value].map(identityOf).sort().join(',')}}`
}
