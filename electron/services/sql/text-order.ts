/** A path into a string gives a text, also where the JSON has a number. Its order is then another: `9` comes after `10`. */
import type { DuckDBConnection } from '@duckdb/node-api'
import { approximate, type Caveat } from '#contract/caveat'
import { quoteIdentifier } from '#contract/logic/sql/sql-text'
import type { NameUse } from './name-scopes.ts'
import { allNodes, argumentsOf, listOperands, type SyntaxNode } from './syntax-tree.ts'

/** The number of rows that decide whether a field holds numbers. */
const SAMPLE_ROWS = 10_000
const ORDERING_COMPARISON = /^COMPARE_(LESS|GREATER|(NOT_)?BETWEEN)/
const ORDERING_FUNCTION = /^(min|max|least|greatest|median|quantile(_disc)?)$/i
/** These order by their second argument. */
const PICKING_FUNCTION = /^(arg_?(min|max)(_null)?|(min|max)_by)$/i

interface TextOrderOptions {
  readonly tree: SyntaxNode
  readonly uses: readonly NameUse[]
  /** The views, with the lower-case short names that are declared in each. */
  readonly views: readonly { readonly view: string; readonly added: ReadonlyMap<string, unknown> }[]
}

/** Warns of each path into a string that the statement orders without a cast, and that leads to numbers. */
export async function warnOfTextOrder(
  connection: DuckDBConnection,
  { tree, uses, views }: TextOrderOptions,
): Promise<Caveat[]> {
  const ordered = findOrderedNodes(tree)
  const names = uses
    .filter(({ node }) => node !== null && ordered.has(node))
    .flatMap(({ meanings }) => meanings.filter(({ isInText }) => isInText).map(({ name }) => name))
  const caveats: Caveat[] = []
  for (const name of new Set(names))
    for (const { view } of views.filter(({ added }) => added.has(name.toLowerCase()))) {
      const reader = await connection.runAndReadAll(
        `SELECT bool_and(regexp_full_match(x, '-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?'))
         FROM (SELECT ${quoteIdentifier(name)} AS x FROM ${view} LIMIT ${SAMPLE_ROWS})`,
      )
      const message = `${name} is read from a string, so its numbers were ordered as text: 9 comes after 10. Cast it, as in ${name}::DOUBLE.`
      if (reader.getRows()[0]?.[0] === true) caveats.push(approximate('converted', message))
    }
  return caveats
}

/** Returns the expressions whose order matters, and the items of a SELECT that these mean by a name or a position. */
function findOrderedNodes(tree: SyntaxNode): Set<SyntaxNode> {
  const nodes = allNodes(tree)
  const operands = nodes.flatMap(listOrderedOperands)
  const names = new Set(operands.map(({ column_names: path }) => path?.at(-1)?.toLowerCase()))
  const items = nodes.flatMap(({ select_list: list = [], modifiers = [] }) => {
    const sortKeys = modifiers.flatMap(allNodes).flatMap(listSortKey)
    return list.filter(
      ({ alias, column_names: path }, index) =>
        names.has((alias || path?.at(-1))?.toLowerCase() ?? '') ||
        sortKeys.some((key) => key.class === 'STAR' || key.literal?.text === String(index + 1)),
    )
  })
  return new Set([...operands, ...items])
}

function listOrderedOperands(node: SyntaxNode): SyntaxNode[] {
  const { type, function_name: name = '' } = node
  if (PICKING_FUNCTION.test(name)) return argumentsOf(node).slice(1, 2)
  return ORDERING_FUNCTION.test(name) || (typeof type === 'string' && ORDERING_COMPARISON.test(type))
    ? listOperands(node)
    : listSortKey(node)
}

function listSortKey({ expression, null_order: nullOrder }: SyntaxNode): SyntaxNode[] {
  return expression === undefined || nullOrder === undefined ? [] : [expression]
}
