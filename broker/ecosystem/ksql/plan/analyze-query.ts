/** Resolves the names of a query and checks how its clauses fit together. Types are checked when the steps are planned. */

import { findFunction } from '../expressions/compile-call.ts'
import type { Expression, FunctionCall, KeyClause, Query } from '../language/ast.ts'
import { childrenOf, findNodes, fingerprintOf, rewrite } from '../language/expression-tree.ts'
import { quoteName } from '../language/suggest-name.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { analyzeJoins, includesExpression, isColumn, type JoinStep } from './analyze-joins.ts'
import { captureOf, WINDOW_COLUMNS } from './data-source.ts'
import { withDatabaseRules } from './database-rules.ts'
import { rewriteDatabaseSpellings } from './database-spellings.ts'
import { columnReference, type PlanContext, scopeOf } from './plan-context.ts'
import { QueryNames } from './resolve-names.ts'
import { expandSelectList, type SelectedColumn } from './select-list.ts'

/** A query whose expressions have resolved names. */
export interface AnalyzedQuery {
  readonly query: Query
  /** Includes the rules of the database from which the sources are captured. */
  readonly context: PlanContext
  readonly names: QueryNames
  readonly joins: readonly JoinStep[]
  /** The column that the joins add if their key is no column of a source. */
  readonly joinKey: Expression | null
  readonly where: Expression | null
  /** Empty for PARTITION BY NULL. */
  readonly partitionBy: readonly Expression[] | null
  /** A push query with aggregates and without GROUP BY has one constant here. */
  readonly groupBy: readonly Expression[] | null
  readonly having: Expression | null
  readonly select: readonly SelectedColumn[]
  /** Each different call once, in the order of the text. */
  readonly aggregates: readonly FunctionCall[]
  readonly tableFunctions: readonly FunctionCall[]
}

/** @throws KsqlError */
export function analyzeQuery(
  written: Query,
  outerContext: PlanContext,
  { isPersistent }: { readonly isPersistent: boolean },
): AnalyzedQuery {
  const context = withDatabaseRules(outerContext, captureOf(new QueryNames(written, outerContext).sources))
  const query = context.followsSql ? rewriteDatabaseSpellings(written, context) : written
  const names = new QueryNames(query, context)
  const joins = analyzeJoins(query, names, context)
  const lastJoin = joins.at(-1)
  const addsKey = lastJoin !== undefined && !lastJoin.isForeignKey && !lastJoin.keyExpressions.some(isColumn)
  const joinKey = addsKey ? columnReference(null, names.joinKeyName, lastJoin.clause.on.span) : null
  const ownColumns = addsKey ? [names.joinKeyName] : []
  const resolve = (expression: Expression) => names.resolve(expression, ownColumns)
  const isCallOf =
    (kind: 'aggregate' | 'table') =>
    (node: Expression): node is FunctionCall =>
      node.kind === 'call' && context.functions.get(node.name)?.kind === kind
  const resolveSelected = (expression: Expression) => {
    if (query.window === null) return resolve(expression)
    // The bounds of the query's window exist only after the aggregation.
    const resolved = names.resolve(expression, [...ownColumns, ...WINDOW_COLUMNS.map(({ name }) => name)])
    return rewrite(resolved, (node) => (isCallOf('aggregate')(node) ? resolve(node) : undefined))
  }
  const partitionBy = query.partitionBy && resolvePartitionBy(query.partitionBy, resolve)
  const select = expandSelectList(query, {
    names,
    context,
    resolve: resolveSelected,
    joinKey,
    partitionBy,
    isPersistent,
  })
  const selected = select.map(({ expression }) => expression)
  const having = query.having && resolve(query.having)
  const aggregates = findCalls(having === null ? selected : [...selected, having], isCallOf('aggregate'))
  const tableFunctions = findCalls(selected, isCallOf('table'))
  const where = query.where && resolve(query.where)
  let groupBy = query.groupBy && resolveKeyClause(query.groupBy, resolve)
  for (const expression of [...(groupBy ?? []), ...(partitionBy ?? []), ...(where === null ? [] : [where])]) {
    const [call] = findNodes(expression, isCallOf('aggregate'))
    if (call !== undefined)
      throw new KsqlError(
        `The aggregate function ${call.name} can be used only in SELECT and HAVING.`,
        call.span,
      )
  }
  if (groupBy === null && aggregates[0] !== undefined) {
    const { name, span } = aggregates[0]
    if (isPersistent)
      throw new KsqlError(
        `The aggregate function ${name} needs a GROUP BY. For one total, group by a constant and select it.`,
        span,
      )
    groupBy = [{ kind: 'integer', value: 1, span }]
  }
  const analyzed = {
    query,
    context,
    names,
    joins,
    joinKey,
    where,
    partitionBy,
    groupBy,
    having,
    select,
    aggregates,
    tableFunctions,
  }
  // A misspelled aggregate function would otherwise be reported as a missing one.
  const isUnknownCall = (node: Expression): node is FunctionCall =>
    node.kind === 'call' && !context.functions.has(node.name)
  for (const call of selected.flatMap((expression) => findNodes(expression, isUnknownCall)))
    findFunction(call, scopeOf([], context))
  checkClauses(analyzed)
  return analyzed
}

function resolveKeyClause(
  { expressions }: KeyClause,
  resolve: (expression: Expression) => Expression,
): Expression[] {
  const resolved = expressions.map((expression) => resolve(expression))
  const repeated = resolved.find((expression, index) =>
    includesExpression(resolved.slice(0, index), expression),
  )
  if (repeated !== undefined) throw new KsqlError('This expression is part of the key twice.', repeated.span)
  return resolved
}

function resolvePartitionBy(
  clause: KeyClause,
  resolve: (expression: Expression) => Expression,
): Expression[] {
  if (!clause.expressions.some(({ kind }) => kind === 'null')) return resolveKeyClause(clause, resolve)
  if (clause.expressions.length > 1)
    throw new KsqlError(
      'PARTITION BY NULL removes the key, so it cannot have other expressions.',
      clause.span,
    )
  return []
}

function findCalls(
  expressions: readonly Expression[],
  isMatch: (node: Expression) => node is FunctionCall,
): FunctionCall[] {
  const calls = expressions.flatMap((expression) => findNodes(expression, isMatch))
  for (const call of calls) {
    const [inner] = childrenOf(call).flatMap((child) => findNodes(child, isMatch))
    if (inner !== undefined)
      throw new KsqlError(`${inner.name} cannot be used inside ${call.name}. Use two queries.`, inner.span)
  }
  return [...new Map(calls.map((call) => [fingerprintOf(call), call])).values()]
}

function checkClauses({ query, names, groupBy, aggregates, tableFunctions, select }: AnalyzedQuery): void {
  const [{ source }] = names.sources
  const isTable = source.kind === 'TABLE'
  if (query.groupBy !== null && aggregates.length === 0) {
    throw new KsqlError(
      'GROUP BY needs an aggregate function, such as COUNT(*), in SELECT or HAVING.',
      query.groupBy.span,
    )
  }
  if (groupBy === null && query.window !== null)
    throw new KsqlError('WINDOW needs a GROUP BY.', query.window.span)
  if (groupBy === null && query.having !== null)
    throw new KsqlError('HAVING needs a GROUP BY. To filter rows, use WHERE.', query.having.span)
  if (isTable && query.window !== null)
    throw new KsqlError(
      `WINDOW applies only to streams, and ${quoteName(source.name)} is a table.`,
      query.window.span,
    )
  if (query.emit === 'FINAL' && query.window === null)
    throw new KsqlError('EMIT FINAL needs an aggregation with a WINDOW.', query.span)
  if (query.partitionBy !== null && groupBy !== null)
    throw new KsqlError(
      'GROUP BY sets the key, so the query cannot have PARTITION BY too.',
      query.partitionBy.span,
    )
  if (query.partitionBy !== null && isTable)
    throw new KsqlError(
      'PARTITION BY applies only to streams. To give a table another key, use GROUP BY.',
      query.partitionBy.span,
    )
  const [tableFunction] = tableFunctions
  if (tableFunction !== undefined && isTable)
    throw new KsqlError(
      `The table function ${tableFunction.name} applies only to streams.`,
      tableFunction.span,
    )
  const cases = select.flatMap(({ expression }) => findNodes(expression, (node) => node.kind === 'case'))
  const [conditional] = cases.flatMap((node) =>
    findNodes(
      node,
      (inner): inner is FunctionCall => inner.kind === 'call' && includesExpression(tableFunctions, inner),
    ),
  )
  if (conditional !== undefined)
    throw new KsqlError(
      `The table function ${conditional.name} cannot be used inside CASE.`,
      conditional.span,
    )
  const raw = names.sources.find((other) => other.source.value.format === 'KAFKA')
  if (raw !== undefined && (names.isJoin || groupBy !== null)) {
    throw new KsqlError(
      `${quoteName(raw.source.name)} has the value format KAFKA, which allows no JOIN and no GROUP BY. Copy it into a stream with another format first.`,
      raw.span,
    )
  }
}
