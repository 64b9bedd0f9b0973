/**
 * Compiles a SELECT into steps of the streams library, in this order: sources and joins, WHERE, PARTITION BY, table functions,
 * aggregation, HAVING. Steps are named after their clause and source, never after their position, so that stores and internal topics
 * keep their names when a query is replaced.
 */
import { StreamsBuilder } from '../../streams/index.ts'
import type { Query } from '../language/ast.ts'
import { findNodes } from '../language/expression-tree.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { containsType } from '../types/sql-type.ts'
import { includesExpression, isColumn } from './analyze-joins.ts'
import { type AnalyzedQuery, analyzeQuery } from './analyze-query.ts'
import { findTotals } from './count-rows-once.ts'
import type { TimestampColumn } from './data-source.ts'
import type { Flow } from './flow.ts'
import { ORIGIN_COLUMNS, type Outline, shapeOf } from './outline.ts'
import { planAggregation } from './plan-aggregation.ts'
import { compileEvaluator, type Evaluator, type Layout, type PlanContext, scopeOf } from './plan-context.ts'
import { planJoins } from './plan-joins.ts'
import { planFilter, planPartitionBy, planTableFunctions } from './plan-row-steps.ts'
import { type Planning, watchChangeStreams } from './plan-source.ts'
import { checkUniqueNames, type SelectedColumn } from './select-list.ts'

/** A column of the result, ready to be computed from a row of the flow. */
export interface OutputColumn extends SelectedColumn, Evaluator {
  /** The key column that it selects, or -1. */
  readonly keyIndex: number
}

/** A query up to its SELECT list. The caller adds the last steps. */
export interface QueryBody {
  readonly analyzed: AnalyzedQuery
  readonly planning: Planning
  readonly flow: Flow
  readonly outputs: readonly OutputColumn[]
}

/** @throws KsqlError */
export function planQueryBody(
  query: Query,
  outerContext: PlanContext,
  options: { readonly isPersistent: boolean; readonly timestamp?: TimestampColumn | null },
): QueryBody {
  const analyzed = analyzeQuery(query, outerContext, options)
  const { context, where, partitionBy, tableFunctions, groupBy, having, select } = analyzed
  const usesColumn = findUsedColumns(analyzed)
  const planning: Planning = {
    builder: new StreamsBuilder(),
    context,
    usesColumn,
    resultTime: findResultTime(analyzed, usesColumn, options.timestamp ?? null),
    needsWholeTables: analyzed.joins.length > 0 || context.properties['auto.offset.reset'] !== 'latest',
    needsSnapshots:
      context.properties['auto.offset.reset'] === undefined &&
      (options.isPersistent || groupBy !== null || analyzed.joins.length > 0),
    totals: findTotals(analyzed, context.properties),
    shapes: new Map(),
    readers: [],
  }
  const inputContext = { ...context, feedsAggregation: groupBy !== null }
  const inputPlanning = { ...planning, context: inputContext }
  let flow = planJoins(analyzed, inputPlanning)
  watchChangeStreams(analyzed.names.sources, planning)
  if (where !== null) flow = planFilter(flow, { name: 'where', condition: where }, inputContext)
  if (partitionBy !== null) {
    const span = query.partitionBy?.span ?? query.span
    flow = planPartitionBy(flow, { expressions: partitionBy, span }, context)
    planning.shapes.set('partition-by', shapeOf(flow))
  }
  if (tableFunctions.length > 0) {
    flow = planTableFunctions(flow, tableFunctions, inputContext)
    planning.shapes.set('table-functions', shapeOf(flow))
  }
  if (groupBy !== null) flow = planAggregation(flow, { ...analyzed, groupBy }, inputPlanning)
  if (having !== null) flow = planFilter(flow, { name: 'having', condition: having }, context)

  const selected = select.map(({ expression }) => expression)
  const keys = flow.keyColumns.map(({ expressions }) =>
    expressions.filter((expression) => includesExpression(selected, expression)).slice(0, 1),
  )
  const outputs = compileSelectList(select, flow.layout, context).map((column) => ({
    ...column,
    keyIndex: keys.findIndex((key) => includesExpression(key, column.expression)),
  }))
  return { analyzed, planning, flow, outputs }
}

/** Returns the outline for the debugger. */
export function outlineOf({ analyzed: { query, names, select }, planning }: QueryBody): Outline {
  return { query, select, sources: names.sources, shapes: planning.shapes }
}

/** Compiles the columns of a result. @throws KsqlError */
export function compileSelectList(
  select: readonly SelectedColumn[],
  layout: Layout,
  context: PlanContext,
): (SelectedColumn & Evaluator)[] {
  checkUniqueNames(select)
  const scope = scopeOf(layout, context)
  return select.map((column) => {
    const evaluator = compileEvaluator(column.expression, scope)
    if (containsType(evaluator.type, ({ kind }) => kind === 'NULL')) {
      throw new KsqlError(
        'A column needs a type, and NULL has none. Write CAST(NULL AS …).',
        column.expression.span,
      )
    }
    return { ...column, ...evaluator }
  })
}

/** Returns the source's column behind the TIMESTAMP of the result, if the query has no use for the source's own time. */
function findResultTime(
  { select, joins, groupBy, names }: AnalyzedQuery,
  usesColumn: Planning['usesColumn'],
  timestamp: TimestampColumn | null,
): TimestampColumn | undefined {
  const [{ alias, source }] = names.sources
  if (timestamp === null || joins.length > 0 || groupBy !== null || usesColumn(alias, 'ROWTIME'))
    return undefined
  const expression = select.find(({ name }) => name === timestamp.column)?.expression
  const column = source.columns.find(
    ({ name, role }) => role !== 'headers' && expression?.kind === 'column' && expression.name === name,
  )
  return column && { ...timestamp, column: column.name }
}

function findUsedColumns({
  select,
  joins,
  where,
  partitionBy,
  groupBy,
  having,
}: AnalyzedQuery): Planning['usesColumn'] {
  const expressions = [
    ...select.map(({ expression }) => expression),
    ...joins.flatMap(({ leftKey, rightKey }) => [leftKey, rightKey]),
    ...(partitionBy ?? []),
    ...(groupBy ?? []),
    where,
    having,
  ]
  const columns = expressions.flatMap((expression) =>
    expression === null ? [] : findNodes(expression, isColumn),
  )
  const used = new Set(columns.map(({ source, name }) => JSON.stringify([source, name])))
  // Without these clauses, a task drops a row while it still has the record.
  const origins: readonly string[] = joins.length > 0 || groupBy !== null ? ORIGIN_COLUMNS : []
  return (alias, name) => origins.includes(name) || used.has(JSON.stringify([alias, name]))
}
