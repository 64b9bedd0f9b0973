/**
 * What the expression compiler needs, and what it returns. The entry points:
 * - `compile-expression.ts`: `compileExpression(expression, scope)`, and `compileAssignment(expression, type, scope)` for INSERT.
 * - `compile-row-function.ts`: `compileAggregate(call, scope)` and `compileTableFunction(call, scope)`.
 * - `resolve-type.ts`: `resolveType(node, findCustomType)`.
 * - `../functions/function-registry.ts`: `BUILT_IN_FUNCTIONS`.
 */
import type { FunctionRegistry } from '../functions/function-types.ts'
import type { ColumnReference, Expression } from '../language/ast.ts'
import type { KsqlError } from '../types/ksql-error.ts'
import type { Row, SqlType, SqlValue } from '../types/sql-type.ts'

/** A position in the row, and the type of its value. */
export interface Slot {
  readonly index: number
  readonly type: SqlType
}

/** Gives the names in an expression their meaning. */
export interface Scope {
  /** @throws KsqlError if the column is unknown or ambiguous. */
  resolveColumn(reference: ColumnReference): Slot
  /** Called first for each sub-expression. Returns the slot that holds its value already, such as a group key or an aggregate. */
  readonly substitute?: ((expression: Expression) => Slot | undefined) | undefined
  /** Returns a type of CREATE TYPE. */
  readonly findCustomType?: ((name: string) => SqlType | undefined) | undefined
  /** Default: `BUILT_IN_FUNCTIONS`. */
  readonly functions?: FunctionRegistry | undefined
  /** The clock for UNIX_TIMESTAMP() and UNIX_DATE(). Default: that of the system. */
  readonly nowMs?: (() => number) | undefined
  /** Receives the error of a part that became null while the rest of the expression went on. */
  readonly onError?: ((error: KsqlError, row: Row) => void) | undefined
  /** True if the values go into an aggregation, so that an error must stop the query. */
  readonly feedsAggregation?: boolean | undefined
  /** True if a comparison with null is null, as in a database, and a null operand affects only its own operator. */
  readonly followsSql?: boolean | undefined
  /** True if a quotient of integers is a decimal, and a division by zero is null. */
  readonly followsMysql?: boolean | undefined
  /** True if comparisons of texts ignore letter case and accents. */
  readonly ignoresCase?: boolean | undefined
  /** True if an error stops the query, as in a database, instead of giving null. */
  readonly stopsAtErrors?: boolean | undefined
  /** The query's properties, such as `ksql.functions.collect_list.limit`. */
  readonly properties?: Readonly<Record<string, unknown>> | undefined
}

/** A checked expression. The type's kind is `NULL` for the literal NULL. */
export interface CompiledExpression {
  readonly type: SqlType
  /** @throws KsqlError for this row only: the caller stops the query, or logs the error and uses null. */
  readonly evaluate: (row: Row) => SqlValue
}

/** A checked call of an aggregate function. A state is a value of `stateType`, and is never changed in place. */
export interface CompiledAggregate {
  readonly type: SqlType
  readonly stateType: SqlType
  readonly initial: SqlValue
  /** Evaluates the arguments on the row. @throws KsqlError. */
  readonly add: (state: SqlValue, row: Row) => SqlValue
  /** Undefined if the function cannot aggregate a table. */
  readonly subtract: ((state: SqlValue, row: Row) => SqlValue) | undefined
  /** Joins the states of two sessions. */
  readonly merge: (earlier: SqlValue, later: SqlValue) => SqlValue
  /** @throws KsqlError if the state does not fit its type. */
  readonly check: (state: SqlValue) => void
  readonly result: (state: SqlValue) => SqlValue
}

/** A checked call of a table function. `type` is that of one result. */
export interface CompiledTableFunction {
  readonly type: SqlType
  /** @throws KsqlError. */
  readonly evaluate: (row: Row) => readonly SqlValue[]
}
