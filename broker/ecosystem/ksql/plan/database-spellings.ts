/** Rewrites what a database accepts and ksqlDB does not, so that the same query works on captured tables. */
import type { Expression, Query, SelectItem } from '../language/ast.ts'
import { findNodes } from '../language/expression-tree.ts'
import { canSwapFirstJoin } from './analyze-joins.ts'
import type { PlanContext } from './plan-context.ts'
import { QueryNames } from './resolve-names.ts'

/** @throws KsqlError */
export function rewriteDatabaseSpellings(query: Query, context: PlanContext): Query {
  const names = new QueryNames(query, context)
  if (!names.sources.some(({ source }) => source.capture?.isTyped)) return query
  const isAggregate = (node: Expression): node is Expression =>
    node.kind === 'call' && context.functions.get(node.name)?.kind === 'aggregate'
  // GROUP BY can name a selected column by its alias or its position.
  const findSelected = (key: Expression) => {
    const item = query.select.find((each, index) =>
      key.kind === 'column'
        ? key.source === null &&
          names.aliasesWith(key.name).length === 0 &&
          each.kind === 'expression' &&
          each.alias === key.name
        : key.kind === 'integer' && key.value === index + 1,
    )
    return item?.kind === 'expression' && findNodes(item.expression, isAggregate).length === 0
      ? item.expression
      : key
  }
  const groupBy = query.groupBy && {
    ...query.groupBy,
    expressions: query.groupBy.expressions.map(findSelected),
  }
  const [first, ...rest] = query.joins
  if (first === undefined || !canSwapFirstJoin(query, names)) return { ...query, groupBy }
  const keepOrder = (item: SelectItem): SelectItem[] =>
    item.kind === 'allColumns' && item.source === null
      ? names.sources.map(({ alias }) => ({ ...item, source: alias }))
      : [item]
  return {
    ...query,
    groupBy,
    select: query.select.flatMap(keepOrder),
    from: first.relation,
    joins: [{ ...first, relation: query.from, type: first.type === 'RIGHT' ? 'LEFT' : 'INNER' }, ...rest],
  }
}
