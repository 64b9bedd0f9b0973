/** How functions are declared. */
import type { SqlType, SqlValue } from '../types/sql-type.ts'

/** What a variant learns about a call when the call is compiled. */
export interface Call {
  /** The types of the arguments after their conversion. A lambda has the type of its result. */
  readonly types: readonly SqlType[]
  readonly resultType: SqlType
  /** The value of each argument that is a literal. */
  readonly constants: readonly (SqlValue | undefined)[]
  readonly nowMs: () => number
  readonly properties: Readonly<Record<string, unknown>>
  /** True in a query on a typed captured source. */
  readonly followsSql?: boolean | undefined
}

/** The signature of a variant guarantees the types of the values, so an implementation declares them as it needs them. */
export type Implementation<Result> = (...values: never[]) => Result

/** An aggregation. The arguments of `add` and `subtract` are the state, and then the values of the call's arguments. */
export interface Aggregation {
  readonly stateType: SqlType
  readonly initial: SqlValue
  readonly add: Implementation<SqlValue>
  readonly subtract?: Implementation<SqlValue> | undefined
  readonly merge: Implementation<SqlValue>
  /**
   * Throws a KsqlError if the state does not fit its type. It runs after a whole update, because a sum can be out of range between
   * `subtract` and `add`.
   */
  readonly check?: Implementation<SqlValue> | undefined
  /** Default: the state is the result. */
  readonly result?: Implementation<SqlValue> | undefined
}

/** One signature of a function, and its code. */
export interface Variant<Code> {
  /** Such as `text STRING, count INTEGER`. Single letters are type variables, and `...` repeats a parameter. */
  readonly parameters: string
  /** The result's type, in the same notation. */
  readonly returns: string
  /** Computes the result's type if `returns` cannot express it. @throws KsqlError. */
  readonly typeOf?: (call: Omit<Call, 'resultType'>) => SqlType
  /** Without this, the result of a scalar function is null if any argument is null. */
  readonly acceptsNull?: boolean
  /** @throws KsqlError. */
  readonly create: (call: Call) => Code
}

interface Definition<Kind, Code> {
  readonly kind: Kind
  readonly name: string
  readonly category: string
  readonly description: string
  readonly variants: readonly Variant<Code>[]
}

/** A function that returns one value for each row. */
export type ScalarFunction = Definition<'scalar', Implementation<SqlValue>>
/** A function that returns one value for each group. */
export type AggregateFunction = Definition<'aggregate', Aggregation>
/** A function that returns any number of values for each row. */
export type TableFunction = Definition<'table', Implementation<readonly SqlValue[]>>
/** Any function. */
export type SqlFunction = ScalarFunction | AggregateFunction | TableFunction

/** Functions by their name in upper case. */
export type FunctionRegistry = ReadonlyMap<string, SqlFunction>
