/**
 * Finds the statements that need the text of a field that is only sometimes a list (`item-lists.ts`). Most of them fail with the
 * list. A JSON path, a cast or `contains` does not fail, but gives another result, so it is refused here.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import { describeError } from '#broker/base/logger'
import type { Caveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { type EditedText, editText } from './edited-text.ts'
import { isValid } from './is-valid.ts'
import { NodeTokens } from './node-tokens.ts'
import { errorAt, OVER_LIMIT_MESSAGE } from './sql-errors.ts'
import { allNodes, argumentsOf, type SyntaxNode } from './syntax-tree.ts'

const JSON_FUNCTION = /^(?:->>|json_(?:extract\w*|value|exists|keys|type|valid))$/i
const LIST_FUNCTION = /^(?:unnest|typeof|flatten|list_.*|array_.*)$/i

interface ListOptions {
  readonly connection: DuckDBConnection
  /** Those of the tables. They name the lists. */
  readonly caveats: readonly Caveat[]
  readonly parse: (text: string) => Promise<SyntaxNode>
}

/** Returns the lower-case names of the fields that the caveats of a table describe as such lists. */
export function listSometimesLists(caveats: readonly Caveat[]): string[] {
  return caveats.flatMap(({ data }) => data?.listColumn?.at(-1)?.toLowerCase() ?? [])
}

/** False for an error that other column types cannot prevent, so that a topic is not read again in vain. */
export function canDependOnTypes(error: unknown): boolean {
  if (!(error instanceof AppError) || error.code !== 'invalid-input') return false
  // Words of DuckDB.
  return error.message !== OVER_LIMIT_MESSAGE && !describeError(error.cause).includes('COLUMN_NOT_FOUND')
}

/** @throws AppError with code `invalid-input` if the statement applies a JSON path, a cast or `contains` to such a list. */
export async function refuseListsAsText(
  statement: EditedText,
  { connection, caveats, parse }: ListOptions,
): Promise<void> {
  const names = listSometimesLists(caveats)
  if (names.length === 0) return
  // A short name is one identifier with dots.
  const namesList = ({ column_names: path = [] }: SyntaxNode) =>
    path.flatMap((name) => name.toLowerCase().split('.')).some((name) => names.includes(name))
  const nodes = allNodes(await parse(statement.text))
  // A statement that takes the field as a list also means the list in a cast and in `contains`.
  const expectsList = nodes.some(
    (node) => LIST_FUNCTION.test(node.function_name ?? '') && argumentsOf(node).some(namesList),
  )
  const tokens = new NodeTokens(statement)
  for (const node of nodes) {
    const operand = findJsonOperand(node) ?? (expectsList ? undefined : findTextOperand(node))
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
    const name = column.replaceAll('"', '')
    throw errorAt(
      statement.originalOffset(first.start),
      `${name} is a list, because some records have several values there. Select unnest(${name}) in a subquery for one row per value.`,
    )
  }
}

/** `->` is parsed as a lambda. */
function findJsonOperand(node: SyntaxNode): SyntaxNode | undefined {
  return JSON_FUNCTION.test(node.function_name ?? '') ? argumentsOf(node)[0] : node.lhs
}

function findTextOperand(node: SyntaxNode): SyntaxNode | undefined {
  if (node.function_name?.toLowerCase() === 'contains') return argumentsOf(node)[0]
  return node.class === 'CAST' && node.type_expr?.type_name !== 'list' ? node.child : undefined
}
