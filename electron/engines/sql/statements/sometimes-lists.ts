/**
 * Handles the statements that take a field that is only sometimes a list (`item-lists.ts`) as one value. Most of them fail with the
 * list. A JSON path, a cast or `contains` does not fail, but misses the single values, so it is resolved or refused here.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import type { Shape } from '#broker/data/serde'
import { describeSometimesList, errorAt } from '../sql-errors.ts'
import { type EditedText, editText } from './edited-text.ts'
import { isValid } from './is-valid.ts'
import { NodeTokens } from './node-tokens.ts'
import { allNodes, argumentsOf, type SyntaxNode } from './syntax-tree.ts'

const JSON_FUNCTION = /^(?:->>|json_(?:extract\w*|value|exists|keys|type|valid))$/i
const LIST_FUNCTION = /^(?:unnest|typeof|flatten|list_.*|array_.*)$/i
const TEXT_TYPE = /^(?:varchar|text|string)$/i

/** DuckDB's own cast would give `[vip]` for the single value `vip`, which no comparison expects. */
const TEXT_MACRO = `CREATE OR REPLACE TEMP MACRO item_or_json(items) AS CASE WHEN len(items) <> 1 THEN to_json(items)::VARCHAR
  WHEN json_type(to_json(items[1])) IN ('OBJECT', 'ARRAY') THEN to_json(items[1])::VARCHAR ELSE items[1]::VARCHAR END`

interface ListOptions {
  readonly connection: DuckDBConnection
  readonly listNames: readonly string[]
  readonly parse: (text: string) => Promise<SyntaxNode>
}

/** Returns the lower-case names of such fields, at any depth of the shape that the columns have. */
export function listSometimesLists({ fields, items }: Shape): string[] {
  return [
    ...fields.filter((field) => field.wrapsSingleValues).map(({ name }) => name.toLowerCase()),
    ...[...fields, ...(items === null ? [] : [items])].flatMap(listSometimesLists),
  ]
}

/**
 * Makes a cast of such a list to text give its only item, or else its JSON.
 * @throws AppError with code `invalid-input` if the statement applies a JSON path, another cast or `contains` to it.
 */
export async function resolveListsAsText(
  statement: EditedText,
  { connection, listNames: names, parse }: ListOptions,
): Promise<EditedText> {
  if (names.length === 0) return statement
  // A short name is one identifier with dots.
  const namesList = ({ column_names: path = [] }: SyntaxNode) =>
    path.flatMap((name) => name.toLowerCase().split('.')).some((name) => names.includes(name))
  const nodes = allNodes(await parse(statement.text))
  // A statement that takes the field as a list also means the list in another cast and in `contains`.
  const expectsList = nodes.some(
    (node) => LIST_FUNCTION.test(node.function_name ?? '') && argumentsOf(node).some(namesList),
  )
  const tokens = new NodeTokens(statement)
  const edits = new Map<number, { start: number; end: number; text: string }>()
  for (const node of nodes) {
    const isTextCast = node.class === 'CAST' && TEXT_TYPE.test(node.type_expr?.type_name ?? '')
    const operand = findJsonOperand(node) ?? (expectsList && !isTextCast ? undefined : findTextOperand(node))
    if (!operand || !namesList(operand)) continue
    const index = tokens.indexOf(operand)
    const [first, last] = [
      tokens.list[index],
      tokens.list[index + 2 * (operand.column_names?.length ?? 1) - 2],
    ]
    if (!first || !last) continue
    const column = statement.text.slice(first.start, last.end)
    // The name can also be that of a single value, such as an alias of `unnest`. Only a list is valid in `list_filter`.
    const probe = { start: first.start, end: last.end, text: `list_filter(${column}, lambda _item: true)` }
    if (!(await isValid(connection, editText(statement, [probe]).text))) continue
    if (!isTextCast) throw errorAt(statement.originalOffset(first.start), describeSometimesList(column))
    edits.set(first.start, { ...probe, text: `item_or_json(${column})` })
  }
  if (edits.size > 0) await connection.run(TEXT_MACRO)
  return editText(statement, [...edits.values()])
}

/** `->` is parsed as a lambda. */
function findJsonOperand(node: SyntaxNode): SyntaxNode | undefined {
  return JSON_FUNCTION.test(node.function_name ?? '') ? argumentsOf(node)[0] : node.lhs
}

function findTextOperand(node: SyntaxNode): SyntaxNode | undefined {
  if (node.function_name?.toLowerCase() === 'contains') return argumentsOf(node)[0]
  return node.class === 'CAST' && node.type_expr?.type_name !== 'list' ? node.child : undefined
}
