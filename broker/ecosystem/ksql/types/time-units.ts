/** Converts between SQL's dates and times, which count days and milliseconds, and the units of a schema. */

import type { TimeType } from '../../../data/serde/index.ts'
import { type Int64, toInt64 } from '../../../protocol/index.ts'
import { KsqlError } from './ksql-error.ts'
import { isTimeKind, type TimeKind } from './time-text.ts'

const DAY_MS = 86_400_000n
const MAX_INT64 = 2n ** 63n - 1n
const UNITS_PER_MS: Readonly<Record<number, bigint>> = { 6: 1_000n, 9: 1_000_000n }

/** Returns the SQL type for a date or time of a schema. */
export function timeKindOf({ kind }: TimeType): TimeKind {
  return kind === 'date' ? 'DATE' : kind === 'time' ? 'TIME' : 'TIMESTAMP'
}

/** Returns null unless `kind` is a date or time. Digits below a millisecond are cut off, as is the time for a DATE. */
export function createTimeReader(from: TimeType, kind: string): ((value: Int64) => Int64) | null {
  if (!isTimeKind(kind)) return null
  const fromKind = timeKindOf(from)
  if (fromKind !== kind && (fromKind === 'TIME' || kind === 'TIME')) return () => refuse(fromKind, kind)
  const factor = fromKind === 'DATE' && kind !== 'DATE' ? DAY_MS : 1n
  const divisor =
    (UNITS_PER_MS[from.fractionDigits] ?? 1n) * (fromKind !== 'DATE' && kind === 'DATE' ? DAY_MS : 1n)
  if (factor === 1n && divisor === 1n) return (value) => value
  return (value) => {
    const units = BigInt(value) * factor
    return Number(units / divisor - (units % divisor < 0n ? 1n : 0n))
  }
}

/** Returns null if the schema's type cannot hold a value of `kind`. The function throws KsqlError beyond its range. */
export function createTimeWriter(kind: string, to: TimeType): ((value: Int64) => Int64) | null {
  if (timeKindOf(to) !== kind) return null
  const factor = UNITS_PER_MS[to.fractionDigits]
  if (factor === undefined) return (value) => value
  return (value) => {
    const units = BigInt(value) * factor
    if (units > MAX_INT64 || units < -MAX_INT64)
      throw new KsqlError('The time is beyond what the unit of the schema can hold.')
    return toInt64(units)
  }
}

function refuse(fromKind: string, kind: string): never {
  throw new KsqlError(`The record has ${fromKind} where the column needs ${kind}.`)
}
