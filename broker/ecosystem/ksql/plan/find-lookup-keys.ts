/** Finds the keys that the WHERE clause of a pull query names. The clause still filters each row, so extra keys do no harm. */
import { compileAssignment, compileExpression } from '../expressions/compile-expression.ts'
import type { Scope } from '../expressions/scope.ts'
import type { Expression } from '../language/ast.ts'
import { findNodes } from '../language/expression-tree.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { Row, SqlField, SqlValue } from '../types/sql-type.ts'
import { isColumn } from './analyze-joins.ts'
import type { AnalyzedQuery } from './analyze-query.ts'
import { columnsOf } from './data-source.ts'
import { type PlanContext, readFlag } from './plan-context.ts'
import { createStateKeySerde } from './row-serdes.ts'

/** A condition with more alternatives than this reads the whole table. */
const MAX_ALTERNATIVES = 10_000

/** A comparison of a key column with a constant. */
interface KeyCondition {
  readonly column: string
  readonly isEquality: boolean
  readonly constant: Expression
}

/** Returns null if the query must read all rows. @throws KsqlError if the settings forbid that. */
export function findLookupKeys(
  { where, names, query }: AnalyzedQuery,
  scope: Scope,
  { properties }: PlanContext,
): Row[] | null {
  const [{ source }] = names.sources
  const keyColumns = columnsOf(source, 'key')
  const alternatives =
    where === null ? [[]] : alternativesOf(where, { keyNames: keyColumns.map(({ name }) => name), scope })
  if (readFlag(properties, 'ksql.query.pull.table.scan.enabled') === false) {
    const allowsRange =
      keyColumns.length === 1 &&
      source.window === null &&
      readFlag(properties, 'ksql.query.pull.range.scan.enabled') !== false
    const namesEachKeyOnce = (conditions: readonly KeyCondition[]) =>
      conditions.length === keyColumns.length &&
      keyColumns.every(({ name }) =>
        conditions.some(({ column, isEquality }) => column === name && (isEquality || allowsRange)),
      )
    if (!alternatives.every(namesEachKeyOnce)) {
      throw new KsqlError(
        "The query would read the whole table. Compare each key column with one constant, or SET 'ksql.query.pull.table.scan.enabled' = 'true'.",
        where?.span ?? query.span,
      )
    }
  }
  const serde = createStateKeySerde(keyColumns)
  const keys = new Map<string | undefined, Row>()
  for (const conditions of alternatives) {
    const key = keyColumns.map((column) => constantOf(column, conditions, scope))
    if (!key.every((value) => value !== undefined)) return null
    if (!key.includes(null)) keys.set(serde.serialize(key)?.toString('latin1'), key)
  }
  return [...keys.values()]
}

/** Returns the key conditions of a clause as an OR of ANDs. A part that says nothing about the key is an empty AND. */
function alternativesOf(
  node: Expression,
  options: { keyNames: readonly string[]; scope: Scope },
): KeyCondition[][] {
  const isKey = (side: Expression) => side.kind === 'column' && options.keyNames.includes(side.name)
  if (node.kind === 'logical') {
    const [left, right] = [alternativesOf(node.left, options), alternativesOf(node.right, options)]
    if (node.operator === 'OR')
      return left.length + right.length > MAX_ALTERNATIVES ? [[]] : [...left, ...right]
    return left.length * right.length > MAX_ALTERNATIVES
      ? left
      : left.flatMap((first) => right.map((second) => [...first, ...second]))
  }
  if (node.kind === 'in' && !node.isNegated && isKey(node.operand)) {
    return node.items.flatMap((item) => {
      const comparison: Expression = {
        kind: 'comparison',
        operator: '=',
        left: node.operand,
        right: item,
        span: item.span,
      }
      // A key must have the type of its column, although IN converts a text elsewhere.
      if (item.kind === 'string') compileExpression(comparison, options.scope)
      return alternativesOf(comparison, options)
    })
  }
  if (node.kind !== 'comparison' || !['=', '<', '<=', '>', '>='].includes(node.operator)) return [[]]
  const [column, constant] = isKey(node.left) ? [node.left, node.right] : [node.right, node.left]
  if (!isKey(column) || column.kind !== 'column' || findNodes(constant, isColumn).length > 0) return [[]]
  return [[{ column: column.name, isEquality: node.operator === '=', constant }]]
}

function constantOf(
  { name, type }: SqlField,
  conditions: readonly KeyCondition[],
  scope: Scope,
): SqlValue | undefined {
  const condition = conditions.find(({ column, isEquality }) => column === name && isEquality)
  try {
    return condition && compileAssignment(condition.constant, type, scope).evaluate([])
  } catch (error) {
    // A constant such as 1.5 can be compared with an INTEGER key, but it is no key.
    if (error instanceof KsqlError) return undefined
    throw error
  }
}
