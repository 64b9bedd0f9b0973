/** Short forms for the tables of functions. */
import type { SqlValue } from '../types/sql-type.ts'
import type { Implementation, ScalarFunction, Variant } from './function-types.ts'

/** Limits the items or characters that one call creates. */
export const MAX_RESULT_LENGTH = 1_000_000

/** A variant of a scalar function. */
export type ScalarVariant = Variant<Implementation<SqlValue>>

/** Returns a variant whose result is null if an argument is null. */
export function strict(parameters: string, returns: string, run: Implementation<SqlValue>): ScalarVariant {
  return { parameters, returns, create: () => run }
}

/** Returns a variant that also gets null arguments. */
export function nullable(parameters: string, returns: string, run: Implementation<SqlValue>): ScalarVariant {
  return { ...strict(parameters, returns, run), acceptsNull: true }
}

/** Returns the functions of a category. Each entry has the description, and then the variants. */
export function defineScalars(
  category: string,
  table: Readonly<Record<string, readonly [string, ...ScalarVariant[]]>>,
): readonly ScalarFunction[] {
  return Object.entries(table).map(([name, [description, ...variants]]) => ({
    kind: 'scalar',
    name,
    category,
    description,
    variants,
  }))
}
