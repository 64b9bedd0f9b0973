/**
 * A field that is only sometimes a list is a list in all rows (`item-lists.ts`), but statements treat it as one value, as they do
 * until the first record with a list arrives. A comparison then tests each item, as a filter does. A JSON path would give NULL in
 * every row, so it is refused.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import type { Caveat } from '#contract/caveat'
import type { SqlSpan } from '#contract/logic/sql/sql-text'
import { type EditedText, editText } from './edited-text.ts'
import { isValid } from './is-valid.ts'
import { NodeTokens } from './node-tokens.ts'
import { errorAt } from './sql-errors.ts'
import { allNodes, listOperands, type SyntaxNode } from './syntax-tree.ts'

/** `=`, `<>`, and LIKE and ILIKE with their negations. */
const COMPARISON = /^(?:COMPARE_EQUAL|COMPARE_NOTEQUAL|!?~~\*?)$/
const NEGATION = /^(?:COMPARE_NOTEQUAL|!~~\*?)$/
const JSON_FUNCTION = /^(?:->>|json_extract(?:_string|_path|_path_text)?|json_value)$/i
/** A literal that begins with the name of a member, as `'sku'` and `'$.sku'` do, but not `'$..sku'` or `'$[0]'`. */
const MEMBER_PATH = /^'(?:\$\.(?![.*])|[^$/'])/

interface ListOptions {
  readonly connection: DuckDBConnection
  /** Those of the tables. They name the lists. */
  readonly caveats: readonly Caveat[]
  readonly parse: (text: string) => Promise<SyntaxNode>
}

/** An operator or function with such a field on its left, and a constant on its right. */
interface ListUse {
  readonly operator: string
  readonly column: SqlSpan
  readonly constant: SqlSpan
}

/** Returns the statement to run. @throws AppError with code `invalid-input`. */
export async function compareListItems(
  statement: EditedText,
  { connection, caveats, parse }: ListOptions,
): Promise<EditedText> {
  const names = caveats.flatMap(({ data }) => data?.listColumn?.at(-1)?.toLowerCase() ?? [])
  if (names.length === 0) return statement
  const uses = findUses(statement, await parse(statement.text), names)
  const comparisons = uses
    .filter(({ operator, constant }) => COMPARISON.test(operator) && constant.text.startsWith("'"))
    .flatMap(testEachItem)
  // The name can also be that of a single value, such as an alias of `unnest`. Only a list is valid in `list_filter`.
  const isValidWith = (edits: readonly SqlSpan[]) => isValid(connection, editText(statement, edits).text)
  const edits = comparisons.length > 0 && (await isValidWith(comparisons)) ? comparisons : []
  for (const { operator, column, constant } of uses) {
    const probe = { ...column, text: `list_filter(${column.text}, lambda _item: true)` }
    if (
      JSON_FUNCTION.test(operator) &&
      MEMBER_PATH.test(constant.text) &&
      (await isValidWith([...edits, probe]))
    ) {
      const name = column.text.replaceAll('"', '')
      throw errorAt(
        statement.originalOffset(column.start),
        `${name} is a list, because some records have several values there. Write unnest(${name}.${constant.text.replace(/^'(?:\$\.)?|'$/g, '')}) for one row per value.`,
      )
    }
  }
  return editText(statement, edits)
}

function findUses(statement: EditedText, tree: SyntaxNode, names: readonly string[]): ListUse[] {
  const tokens = new NodeTokens(statement)
  // The parser copies some expressions, such as the operand of CASE.
  const useByStart = new Map<number, ListUse>()
  for (const node of allNodes(tree)) {
    const [left, right, third] = node.lhs === undefined ? listOperands(node) : [node.lhs, node.expr]
    const path = left?.column_names ?? []
    // A short name is one identifier with dots.
    const lastName = path.at(-1)?.split('.').at(-1)?.toLowerCase() ?? ''
    if (!left || right?.class !== 'CONSTANT' || third || !names.includes(lastName)) continue
    const index = tokens.indexOf(left)
    const [first, last] = [tokens.list[index], tokens.list[index + 2 * path.length - 2]]
    const constant = tokens.list[tokens.indexOf(right)]
    if (!first || !last || !constant || constant.start < last.end) continue
    useByStart.set(first.start, {
      operator: node.lhs === undefined ? (node.function_name ?? String(node.type)) : '->>',
      column: { start: first.start, end: last.end, text: statement.text.slice(first.start, last.end) },
      constant,
    })
  }
  return [...useByStart.values()]
}

/** A negation must hold for all items. An item is compared as text, which is JSON for an object. */
function testEachItem({ operator, column, constant }: ListUse): SqlSpan[] {
  const count = NEGATION.test(operator) ? `= len(${column.text})` : '> 0'
  return [
    { ...column, text: `(len(list_filter(${column.text}, lambda _item: (to_json(_item) ->> '$')` },
    { start: constant.end, end: constant.end, text: `)) ${count})` },
  ]
}
