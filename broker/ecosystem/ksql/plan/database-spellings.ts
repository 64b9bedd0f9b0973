/** Rewrites what a database accepts and ksqlDB does not, so that the same query works on captured tables. */
import type { Expression, Join, Query, SelectItem } from '../language/ast.ts'
import { findNodes, fingerprintOf } from '../language/expression-tree.ts'
import { canSwapFirstJoin, isColumn, keyReferencesOf } from './analyze-joins.ts'
import type { PlanContext } from './plan-context.ts'
import { QueryNames } from './resolve-names.ts'

/** @throws KsqlError */
export function rewriteDatabaseSpellings(written: Query, context: PlanContext): Query {
  const names = new QueryNames(written, context)
  const query = splitJoinConditions(written, names)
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

/** Keeps in each join the conditions on the primary key of its table. An inner join moves the others to WHERE. */
function splitJoinConditions(query: Query, names: QueryNames): Query {
  let { where } = query
  const joins = query.joins.map((join): Join => {
    const conditions = listConditions(names.resolve(join.on))
    if (conditions.length === 1) return join
    const { span } = join.on
    const right = names.getSource(join.relation.alias, span)
    const usesRight = (side: Expression) =>
      findNodes(side, isColumn).some(({ source }) => source === right.alias)
    const equalities = conditions.flatMap((condition) => {
      if (condition.kind !== 'comparison' || condition.operator !== '=') return []
      const [own, other] = usesRight(condition.left)
        ? [condition.left, condition.right]
        : [condition.right, condition.left]
      return usesRight(own) && !usesRight(other) && findNodes(other, isColumn).length > 0
        ? { condition, own, other }
        : []
    })
    const keys = keyReferencesOf(right)
    const onKey = keys.flatMap(
      (key) => equalities.find(({ own }) => fingerprintOf(own) === fingerprintOf(key)) ?? [],
    )
    const kept = keys.length > 0 && onKey.length === keys.length ? onKey : equalities.slice(0, 1)
    const others = conditions.filter((each) => kept.every(({ condition }) => condition !== each))
    const [first] = kept
    if (first === undefined || (others.length > 0 && join.type !== 'INNER')) return join
    for (const other of others)
      where = where === null ? other : { kind: 'logical', operator: 'AND', left: where, right: other, span }
    if (kept.length === 1) return { ...join, on: first.condition }
    const toStruct = (side: 'own' | 'other'): Expression => ({
      kind: 'struct',
      fields: kept.map((each, index) => ({ name: `K${index}`, value: each[side] })),
      span,
    })
    return {
      ...join,
      on: { kind: 'comparison', operator: '=', left: toStruct('other'), right: toStruct('own'), span },
    }
  })
  return { ...query, joins, where }
}

function listConditions(condition: Expression): Expression[] {
  return condition.kind === 'logical' && condition.operator === 'AND'
    ? [...listConditions(condition.left), ...listConditions(condition.right)]
    : [condition]
}
