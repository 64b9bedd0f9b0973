/** Changes expressions in the syntax tree of a statement, and prints the statement again. The columns keep their names. */
import type { DuckDBConnection } from '@duckdb/node-api'
import { describeError } from '#broker/base'
import { parseQuery, printQuery } from './query-tree.ts'
import { allNodes, type SerializedSql, type SyntaxNode } from './syntax-tree.ts'

const MARK = 'loupe_type'

/** `sql` is an expression in which `x` stands for `operand`, or else for the node that is replaced. */
export interface TreeEdit {
  readonly sql: string
  readonly operand?: SyntaxNode | undefined
}

export async function printEdited(
  connection: DuckDBConnection,
  tree: SerializedSql,
  edits: ReadonlyMap<SyntaxNode, TreeEdit>,
): Promise<string> {
  const templates = new Map<string, SyntaxNode>()
  for (const sql of new Set([...edits.values()].map((edit) => edit.sql)))
    templates.set(
      sql,
      (await parseQuery(connection, `SELECT ${sql}`)).statements?.[0]?.node.select_list?.[0] ?? {},
    )
  const aliases = new Map<SyntaxNode, string>()
  const select = (await parseQuery(connection, 'SELECT 1')).statements?.[0]?.node
  for (const item of allNodes(tree).flatMap((node) => node.select_list ?? [])) {
    const parts = allNodes(item)
    if (item.alias || !parts.some((part) => edits.has(part)) || parts.some((part) => part.class === 'STAR'))
      continue
    const statements = [{ node: { ...select, select_list: [item] } }]
    aliases.set(item, (await printQuery(connection, { ...tree, statements })).slice('SELECT '.length))
  }
  const copyInside = (root: SyntaxNode): SyntaxNode =>
    replaceNodes(root, (node) =>
      node !== root && (edits.has(node) || aliases.has(node)) ? copy(node) : null,
    )
  const copy = (node: SyntaxNode): SyntaxNode => {
    const edit = edits.get(node)
    const alias = aliases.get(node) ?? node.alias ?? ''
    if (edit === undefined) return { ...copyInside(node), alias }
    const operand = { ...(edit.operand ? copy(edit.operand) : copyInside(node)), alias: '' }
    const filled = replaceNodes(templates.get(edit.sql) ?? {}, (part) =>
      part.column_names?.[0] === 'x' ? operand : null,
    )
    return { ...filled, alias }
  }
  return printQuery(connection, copyInside({ ...tree, alias: '' }))
}

/** True if `condition` holds for the type of an operand `x`. Binds a copy in which each operand then fails, and reads no row. */
export async function testTypes(
  connection: DuckDBConnection,
  tree: SerializedSql,
  { operands, condition }: { readonly operands: readonly SyntaxNode[]; readonly condition: string },
): Promise<boolean> {
  if (operands.length === 0) return false
  const sql = `if(struct_extract({a: true}, if(${condition}, '${MARK}', 'a')), x, x)`
  const text = await printEdited(connection, tree, new Map(operands.map((operand) => [operand, { sql }])))
  return (await connection.run(`DESCRIBE FROM (${text})`).then(() => '', describeError)).includes(MARK)
}

/** `replace` returns the replacement of a node, or null to keep it. A replacement is not searched. */
export function replaceNodes(root: SyntaxNode, replace: (node: SyntaxNode) => SyntaxNode | null): SyntaxNode {
  const visit = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value
    if (Array.isArray(value)) return value.map(visit)
    return (
      replace(value) ?? Object.fromEntries(Object.entries(value).map(([key, part]) => [key, visit(part)]))
    )
  }
  return visit(root) as SyntaxNode // safe: a copy of a node
}
