/** Narrows values whose type is known from the plan. */
import type { SqlValue } from './sql-type.ts'

/** The value of an ARRAY or STRUCT. */
export type List = readonly SqlValue[]
/** The value of a MAP. */
export type Entries = ReadonlyMap<SqlValue, SqlValue>

/** Lets a function for the values of one type be called with `SqlValue`. The caller has checked the SQL types. */
export function untyped<Result>(typed: (...values: never[]) => Result): (...values: unknown[]) => Result {
  return typed as (...values: unknown[]) => Result // The type of a value determines its representation.
}

/** Like `untyped`, for a function of one value. Null stays null. */
export function unlessNull<Result>(
  typed: (value: never) => Result,
): (value: SqlValue | undefined) => Result | null {
  const convert = untyped(typed)
  return (value) => (value === null || value === undefined ? null : convert(value))
}
