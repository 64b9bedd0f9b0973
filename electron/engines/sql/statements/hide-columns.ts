/** Keeps the columns of short names out of `*` and of whole rows, so that naming a field never changes what these show. */
import { quoteIdentifier, type SqlSpan } from '#logic/sql/sql-text'
import { errorAt } from '../sql-errors.ts'
import type { FoundNames } from './name-scopes.ts'
import type { NodeTokens } from './node-tokens.ts'
import { countLeading, listExcluded, type Star } from './relations.ts'
import type { SyntaxNode } from './syntax-tree.ts'

/**
 * Call this function after the short names are declared. A pattern or a lambda of COLUMNS sees them, as on a flat table.
 * @throws AppError with code `invalid-input` if a position, or the row of a file, would take such a column.
 */
export function hideAddedColumns(
  { items, stars, rows, positions }: FoundNames,
  tokens: NodeTokens,
): SqlSpan[] {
  const refuse = (node: SyntaxNode, name: string | undefined) => {
    if (name === undefined) return
    throw errorAt(
      tokens.originalOffsetOf(node),
      `This expression would take the field ${name} as a column. Select the columns that it needs in a subquery.`,
    )
  }
  for (const { node, relations } of positions) {
    // The added columns of a view come last. So those of the last table move no other, however many columns a file has.
    const isUncounted = relations.some(({ isOpen }) => isOpen) && relations.at(-1)?.items === undefined
    const moving = isUncounted ? relations.slice(0, -1) : relations
    if ((node.index ?? 0) > countLeading(relations))
      refuse(node, moving.flatMap((relation) => relation.listAdded())[0])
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
    // The statements PIVOT and UNPIVOT have no place for EXCLUDE.
    const keyword = list.findLast(
      ({ text }, index) => index < firstIndex && /^(?:from|(?:un)?pivot\w*)$/i.test(text),
    )
    if (place.from.type === 'PIVOT' && /pivot/i.test(keyword?.text ?? '')) return []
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
