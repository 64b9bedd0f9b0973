/** What the planner needs from the engine, and how it compiles expressions for the rows of a step. */
import type { RecordContext } from '../../streams/index.ts'
import { compileExpression } from '../expressions/compile-expression.ts'
import type { CompiledExpression, Scope, Slot } from '../expressions/scope.ts'
import type { FunctionRegistry } from '../functions/function-types.ts'
import type { ColumnReference, Expression, Name, Span } from '../language/ast.ts'
import { fingerprintOf } from '../language/expression-tree.ts'
import { quoteName } from '../language/suggest-name.ts'
import { KsqlError, toWrongTotal } from '../types/ksql-error.ts'
import { formatType, type Row, type SqlType, type SqlValue } from '../types/sql-type.ts'
import type { DataSource } from './data-source.ts'
import type { SchemaRegistryAccess } from './schema-access.ts'

/** The settings of a session or query, such as `auto.offset.reset`. */
export type Properties = Readonly<Record<string, unknown>>

/** With this setting, a query skips the records that it cannot use, as ksqlDB does. */
export const SKIP_SETTING = 'loupe.skip.records'

/** The catalog and the settings at the time of planning. */
export interface PlanContext {
  /** For a query of an earlier release. A longer grace period would open windows again whose state it has deleted. */
  readonly keepsGracePeriod?: boolean
  /** True for the steps whose rows go into an aggregation. */
  readonly feedsAggregation?: boolean
  /** True for a query on a typed captured source, whose result must be that of the database. */
  readonly followsSql?: boolean
  /** See `Scope`. */
  readonly followsMysql?: boolean
  readonly ignoresCase?: boolean
  /** @throws KsqlError */
  readonly getSource: (name: Name) => DataSource
  readonly findCustomType: (name: string) => SqlType | undefined
  readonly functions: FunctionRegistry
  readonly registry: SchemaRegistryAccess
  /** The time for records that have none. */
  readonly nowMs: () => number
  readonly properties: Properties
}

/** The content of a row, position by position: a column, or the result of an earlier step such as an aggregate. */
export type Layout = readonly { readonly expression: Expression; readonly type: SqlType }[]

/** Receives the errors of a row. */
export type ErrorSink = Pick<RecordContext, 'report'>

/** An expression that reports its errors and returns null for them. It throws the errors that stop the query. */
export interface Evaluator {
  readonly type: SqlType
  readonly evaluate: (row: Row, errors: ErrorSink) => SqlValue
}

/** Returns a reference to a column. */
export function columnReference(source: string | null, name: string, span: Span): ColumnReference {
  return { kind: 'column', source, name, span }
}

/** Returns the scope for rows of a layout. A column can only be missing from a layout after GROUP BY. */
export function scopeOf(layout: Layout, context: PlanContext): Scope {
  const slots = new Map<string, Slot>(
    layout.map(({ expression, type }, index) => [fingerprintOf(expression), { index, type }]),
  )
  const computedKinds = new Set(layout.map(({ expression }) => expression.kind))
  return {
    resolveColumn(reference) {
      const slot = slots.get(fingerprintOf(reference))
      if (slot !== undefined) return slot
      throw new KsqlError(
        `The column ${quoteName(reference.name)} must be part of GROUP BY, or the argument of an aggregate function.`,
        reference.span,
      )
    },
    // A literal stays a literal, because some functions need a constant.
    substitute: (node) =>
      computedKinds.has(node.kind) && !isLiteral(node) ? slots.get(fingerprintOf(node)) : undefined,
    findCustomType: context.findCustomType,
    functions: context.functions,
    feedsAggregation: context.feedsAggregation,
    followsSql: context.followsSql,
    followsMysql: context.followsMysql,
    ignoresCase: context.ignoresCase,
    stopsAtErrors: context.followsSql && !readFlag(context.properties, SKIP_SETTING),
    properties: context.properties,
  }
}

/** Returns true for a constant as written. */
export function isLiteral({ kind }: Expression): boolean {
  return ['null', 'boolean', 'integer', 'bigint', 'double', 'decimal', 'string'].includes(kind)
}

/** Compiles with `compile`, and passes the errors of each row to the sink that comes with the row. */
export function reportingErrors(scope: Scope, compile: (scope: Scope) => CompiledExpression): Evaluator {
  let sink: ErrorSink | undefined
  const onError = (error: KsqlError) => {
    if (error.code === 'overflow') throw error
    if (scope.feedsAggregation || scope.stopsAtErrors) throw toWrongTotal(error)
    sink?.report(error)
  }
  const { type, evaluate } = compile({ ...scope, onError })
  return {
    type,
    evaluate(row, errors) {
      sink = errors
      try {
        return evaluate(row)
      } catch (error) {
        if (!(error instanceof KsqlError)) throw error
        onError(error)
        return null
      }
    },
  }
}

/** Compiles an expression. @throws KsqlError */
export function compileEvaluator(expression: Expression, scope: Scope): Evaluator {
  if (expression.kind !== 'column')
    return reportingErrors(scope, (reporting) => compileExpression(expression, reporting))
  const { index, type } = scope.resolveColumn(expression)
  return { type, evaluate: (row) => row[index] ?? null }
}

/** Compiles the condition of WHERE or HAVING. @throws KsqlError */
export function compileCondition(
  condition: Expression,
  scope: Scope,
): (row: Row, errors: ErrorSink) => boolean {
  const { type, evaluate } = compileEvaluator(condition, scope)
  if (type.kind !== 'BOOLEAN')
    throw new KsqlError(
      `A condition must be a BOOLEAN, but this one has the type ${formatType(type)}.`,
      condition.span,
    )
  return (row, errors) => evaluate(row, errors) === true
}

/** Returns the values of several expressions. */
export function evaluateAll(evaluators: readonly Evaluator[], row: Row, errors: ErrorSink): SqlValue[] {
  const values: SqlValue[] = []
  for (const { evaluate } of evaluators) values.push(evaluate(row, errors))
  return values
}

/** Returns a setting that is true or false. */
export function readFlag(properties: Properties, name: string): boolean | undefined {
  const value = properties[name]
  return typeof value === 'string'
    ? value.toLowerCase() === 'true'
    : typeof value === 'boolean'
      ? value
      : undefined
}
