/** `x NOT IN (SELECT …)` is true for no row if the subquery has a NULL, and a tombstone has NULL in every field. */
import type { DuckDBConnection } from '@duckdb/node-api'
import { approximate, type Caveat } from '#contract/caveat'
import { parseQuery, printQuery } from './query-tree.ts'
import { allNodes } from './syntax-tree.ts'

/** Each subquery runs once more, up to its first NULL. */
const MAX_CHECKED_SUBQUERIES = 8
const MESSAGE =
  'NOT IN matches no rows because its subquery returns a NULL, for example from a tombstone. Add WHERE … IS NOT NULL to the subquery, or use NOT EXISTS.'

/** `query` has succeeded on `connection`. */
export async function warnOfNullInList(connection: DuckDBConnection, query: string): Promise<Caveat[]> {
  if (!/\bnot\b/i.test(query) || !/\bin\b/i.test(query)) return []
  const tree = await parseQuery(connection, query)
  const [statement] = tree.statements ?? []
  const nodes = allNodes(tree)
  const subqueries = nodes.flatMap(({ type, children: [operand] = [] }) =>
    type === 'OPERATOR_NOT' && operand?.subquery_type === 'ANY' ? (operand.subquery?.node ?? []) : [],
  )
  for (const subquery of subqueries.slice(0, MAX_CHECKED_SUBQUERIES)) {
    const contains = (part: object) => allNodes(part).includes(subquery)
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
