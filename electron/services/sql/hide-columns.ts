/** Keeps the columns of short names out of `*` and of whole rows, so that naming a field never changes what these show. */
import type { DuckDBConnection } from '@duckdb/node-api'
import { quoteIdentifier, type SqlSpan } from '#contract/logic/sql/sql-text'
import { isValid } from './is-valid.ts'
import type { FoundNames } from './name-scopes.ts'
import type { NodeTokens } from './node-tokens.ts'
import { countLeading, listExcluded, type Star } from './relations.ts'
import { errorAt } from './sql-errors.ts'
import type { SyntaxNode } from './syntax-tree.ts'

/**
 * Call this function after the short names are declared.
 * @throws AppError with code `invalid-input` if an expression would take such a column, and has no way to leave it out.
 */
export async function hideAddedColumns(
  { uses, items, stars, rows, positions, blindSpots }: FoundNames,
  tokens: NodeTokens,
  connection: DuckDBConnection,
): Promise<SqlSpan[]> {
  const refuse = (node: SyntaxNode, name: string | undefined) => {
    if (name === undefined) return
    throw errorAt(
      tokens.originalOffsetOf(node),
      `This expression would take the field ${name} as a column. Select the columns that it needs in a subquery.`,
    )
  }
  for (const { node, relations, named } of blindSpots)
    refuse(
      node,
      relations.flatMap((relation) => relation.listAdded()).find((name) => !named.includes(name)),
    )
  for (const { node, relations } of positions) {
    // The added columns of a view come last. So those of the last table move no other, however many columns a file has.
    const isUncounted = relations.some(({ isOpen }) => isOpen) && relations.at(-1)?.items === undefined
    const moving = isUncounted ? relations.slice(0, -1) : relations
    if ((node.index ?? 0) > countLeading(relations))
      refuse(node, moving.flatMap((relation) => relation.listAdded())[0])
  }
  // A column has the letter case of the statement, which a lambda can see.
  const spellings = new Set(uses.flatMap(({ meanings }) => meanings.map(({ name }) => name)))
  for (const star of stars) {
    const { expr } = star.node
    const hidden = listHidden(star).map(({ name }) => name)
    for (const name of spellings)
      if (expr && hidden.includes(name.toLowerCase()) && (await mayTake(expr, name, { tokens, connection })))
        refuse(star.node, name)
  }
  const starEdits = stars.flatMap((star) => {
    const list = listHidden(star)
      .map(({ alias, name }) => `${quoteIdentifier(alias)}.${quoteIdentifier(name)}`)
      .join(', ')
    return star.node.expr || list === '' ? [] : exclude(star, list, tokens)
  })
  const rowEdits = rows.flatMap(({ node, relation }) => {
    const [added] = relation.listAdded()
    const token = tokens.list[tokens.indexOf(node)]
    if (added === undefined || token === undefined) return []
    if (relation.isOpen) refuse(node, added)
    const fields = relation.columns.map(quoteIdentifier).map((name) => `${name} := ${token.text}.${name}`)
    return {
      ...token,
      text: `struct_pack(${fields.join(', ')})${items.has(node) && !node.alias ? ` AS ${token.text}` : ''}`,
    }
  })
  return [...starEdits, ...rowEdits]
}

function listHidden(star: Star): { readonly alias: string; readonly name: string }[] {
  const { node, relations, passedNames } = star
  return relations.flatMap((relation) => {
    const { alias, joinedNames } = relation
    const settled = [
      ...listExcluded(star, relation),
      ...(node.replace_list ?? []).map(({ key }) => key.toLowerCase()),
      ...(node.relation_name ? [] : joinedNames),
    ]
    return [...new Set(relation.listAdded())]
      .filter((name) => !settled.includes(name) && !passedNames.has(`${alias}.${name}`))
      .map((name) => ({ alias, name }))
  })
}

/** `selector` is the argument of COLUMNS: a pattern, a list of names, or a lambda. */
async function mayTake(
  selector: SyntaxNode,
  name: string,
  { tokens, connection }: { readonly tokens: NodeTokens; readonly connection: DuckDBConnection },
): Promise<boolean> {
  const text = `${tokens.textOfSelector(selector)}\n`
  // A list has each of its names on purpose.
  if (await isValid(connection, `SELECT flatten([${text}])`)) return false
  // DuckDB refuses a COLUMNS that takes no column.
  return isValid(connection, `SELECT COLUMNS(${text}) FROM (SELECT 1 AS ${quoteIdentifier(name)})`)
}

function exclude({ node, place }: Star, names: string, tokens: NodeTokens): SqlSpan[] {
  const { list } = tokens
  const before = (index: number, text: string) => {
    const start = list[index]?.start ?? list.at(-1)?.end ?? 0
    return { start, end: start, text }
  }
  const after = (index: number, text: string) => {
    const start = list[index]?.end ?? 0
    return { start, end: start, text }
  }
  if (!node.query_location && place !== undefined) {
    // The star is not in the text: `FROM t`, or a join in parentheses with an alias.
    let first = place.from
    while (first.type === 'JOIN' || first.type === 'PIVOT') first = first.left ?? first.source ?? {}
    const [parentIndex, firstIndex] = [
      place.parent ? tokens.indexOf(place.parent) : -1,
      tokens.indexOf(first),
    ]
    const fromIndex = list.findLastIndex(({ text }, index) => index < firstIndex && /^from$/i.test(text))
    if (fromIndex > parentIndex) return [before(fromIndex, ` SELECT * EXCLUDE (${names}) `)]
    const openIndex = list.findIndex(({ text }, index) => index >= parentIndex && text === '(')
    return [after(openIndex, `SELECT * EXCLUDE (${names}) FROM `)]
  }
  const firstIndex = tokens.indexOf(node)
  const starIndex = list.findIndex(
    ({ text }, index) =>
      index >= firstIndex && text === '*' && !/^columns$/i.test(list[index + 1]?.text ?? ''),
  )
  if (!node.exclude_list?.length && !node.qualified_exclude_list?.length)
    return [after(starIndex, ` EXCLUDE (${names}) `)]
  if (list[starIndex + 2]?.text === '(') return [after(starIndex + 2, `${names}, `)]
  let lastIndex = starIndex + 2
  while (list[lastIndex + 1]?.text === '.') lastIndex += 2
  return [after(starIndex + 1, ` (${names}, `), after(lastIndex, ')')]
}
