/** `x NOT IN (SELECT …)` is true for no row if the subquery has a NULL, and a tombstone has NULL in every field. */
import type { DuckDBConnection } from '@duckdb/node-api'
import { approximate, type Caveat } from '#contract/caveat'
import { parseQuery, printQuery } from './query-tree.ts'
import { allNodes } from './syntax-tree.ts'

const MESSAGE =
  'NOT IN matches no rows because its subquery returns a NULL, for example from a tombstone. Add WHERE … IS NOT NULL to the subquery, or use NOT EXISTS.'

/** `query` has succeeded on `connection`. Each subquery runs once more, up to its first NULL, within the time limit of the query. */
export async function warnOfNullInList(
  connection: DuckDBConnection,
  query: string,
  signal: AbortSignal,
): Promise<Caveat[]> {
  if (!/\bnot\b/i.test(query) || !/\bin\b/i.test(query)) return []
  const tree = await parseQuery(connection, query)
  const [statement] = tree.statements ?? []
  const nodes = allNodes(tree)
  const subqueries = nodes.flatMap(({ type, children: [operand] = [] }) =>
    type === 'OPERATOR_NOT' && operand?.subquery_type === 'ANY' ? (operand.subquery?.node ?? []) : [],
  )
  const nodesByPart = new Map<object, ReadonlySet<unknown>>()
  const nodesOf = (part: object) => {
    const found = nodesByPart.get(part) ?? new Set(allNodes(part))
    nodesByPart.set(part, found)
    return found
  }
  for (const subquery of subqueries) {
    signal.throwIfAborted()
    const contains = (part: object) => nodesOf(part).has(subquery)
    // The WITH clauses around the subquery, and its own.
    const definitions = nodes
      .flatMap((each) => (each.cte_map?.map.length && contains(each) ? each.cte_map.map : []))
      .filter((definition) => !contains(definition))
    const node = { ...subquery, cte_map: { map: definitions } }
    const hasNull = await printQuery(connection, { ...tree, statements: [{ ...statement, node }] })
      .then((text) => connection.runAndReadAll(`SELECT 1 FROM (${text}) t(x) WHERE x IS NULL LIMIT 1`))
      // A subquery that uses an outer table cannot run alone, and its NULL concerns only some rows.
      .then(
        (reader) => reader.getRows().length > 0,
        () => false,
      )
    if (hasNull) return [approximate('assumed', MESSAGE)]
  }
  return []
}
