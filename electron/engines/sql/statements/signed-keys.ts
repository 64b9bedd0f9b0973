/** `_key` has the bytes of Java's Integer or Long as `0x…`, which DuckDB casts without a sign: -1 would become 4294967295. */
import type { DuckDBConnection } from '@duckdb/node-api'
import { parseQuery } from './query-tree.ts'
import { allNodes, type SyntaxNode } from './syntax-tree.ts'
import { printEdited, type TreeEdit, testTypes } from './tree-edits.ts'

const SIGNED_TYPE = /^(?:int|integer|int4|int32|bigint|int8|int64|long|hugeint)$/i
/** As in the records table, a negative number starts with ff. */
const SIGNED_TEXT = `if(regexp_full_match(x, '0xff([0-9a-f]{6}|[0-9a-f]{14})'), (x::UBIGINT - (1::HUGEINT << (4 * length(x) - 8)))::VARCHAR, x)`

/** Returns the query itself if it casts no key to a signed integer. */
export async function signKeys(connection: DuckDBConnection, query: string): Promise<string> {
  if (!/\b_key\b/i.test(query) || !/::|cast/i.test(query)) return query
  const tree = await parseQuery(connection, query)
  const edits = new Map<SyntaxNode, TreeEdit>()
  for (const { type_expr: type, child = {} } of allNodes(tree))
    if (
      SIGNED_TYPE.test(type?.type_name ?? '') &&
      child.column_names?.at(-1)?.toLowerCase() === '_key' &&
      (await testTypes(connection, tree, { operands: [child], condition: "typeof(x) = 'VARCHAR'" }))
    )
      edits.set(child, { sql: SIGNED_TEXT })
  return edits.size === 0 ? query : printEdited(connection, tree, edits)
}
