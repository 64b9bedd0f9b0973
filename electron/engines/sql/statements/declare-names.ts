/**
 * Decides, before a statement runs, which of its names are short names, and makes these columns of their views.
 *
 * A name can have a rival in its own SELECT, as `id` has in `SELECT after.id AS id … WHERE id > 1`. If the statement has no other
 * short name and is valid as it stands, it is written for the stored columns, and keeps that meaning.
 */
import type { DuckDBConnection } from '@duckdb/node-api'
import { advice, type Caveat, mergeCaveats } from '#contract/caveat'
import { quoteIdentifier, type SqlSpan } from '#logic/sql/sql-text'
import { errorAt } from '../sql-errors.ts'
import type { LoadedTable } from '../topics/load-topic.ts'
import { describeListPaths, inspectTextPath } from '../topics/shape-notes.ts'
import { type EditedText, editText } from './edited-text.ts'
import { hideAddedColumns } from './hide-columns.ts'
import { isValid } from './is-valid.ts'
import { findNames, type NameUse } from './name-scopes.ts'
import { NodeTokens } from './node-tokens.ts'
import { hasColumn, type ItemAliases, listUnreachedNames, type Output } from './relations.ts'
import { columnPathOf, type SyntaxNode } from './syntax-tree.ts'
import { findListSql, findShortSource } from './wrapped-columns.ts'

interface AddedColumn {
  readonly path: readonly string[]
  readonly sql: string
  readonly isInList: boolean
}

interface DeclareOptions {
  /** It has a view for each of the `tables`. */
  readonly connection: DuckDBConnection
  readonly tables: ReadonlyMap<string, LoadedTable>
  readonly tree: SyntaxNode
}

interface Declared {
  /** The statement to run. */
  readonly statement: EditedText
  readonly caveats: readonly Caveat[]
  /** The lower-case paths into strings that are lists, because some records have a list there. */
  readonly textLists: ReadonlySet<string>
}

/** @throws AppError with code `invalid-input` if a star would keep a field that it names, and see `hideAddedColumns`. */
export async function declareShortNames(
  statement: EditedText,
  { connection, tables, tree }: DeclareOptions,
): Promise<Declared> {
  const views = [...tables].map(([view, table]) => ({ view, table, added: new Map<string, AddedColumn>() }))
  const found = findNames(
    tree,
    new Map(views.map(({ view, table, added }) => [view, tableOutput(table, added)])),
  )
  const { uses } = found
  for (const star of found.stars) {
    const [name] = listUnreachedNames(star)
    if (name !== undefined)
      throw errorAt(new NodeTokens(statement).originalOffsetOf(star.node), describeUnreachedName(name))
  }
  const textLists = new Set<string>()
  if (
    uses.length === 0 ||
    (uses.every(({ rival }) => rival !== null) && (await isValid(connection, statement.text)))
  )
    return { statement, textLists, caveats: mergeCaveats(uses.flatMap(describeRival)) }
  const aliases: ItemAliases = new Map()
  for (const { meanings } of uses) for (const meaning of meanings) meaning.declare(aliases)
  const blockedRows: Caveat[] = []
  for (const { view, table, added } of views) {
    for (const [name, { path }] of added) {
      const { isList, caveats } = await inspectTextPath(connection, { table, path })
      blockedRows.push(...caveats)
      if (!isList || table.shape === undefined) continue
      textLists.add(name)
      added.set(name, {
        path,
        sql: `${findListSql(table.shape, path)} AS ${quoteIdentifier(path.join('.'))}`,
        isInList: true,
      })
    }
    // In one order and at the end, because UNION and `AS t(a, b)` go by position.
    const columns = [...added].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, { sql }]) => `, ${sql}`)
    if (columns.length > 0)
      await connection.run(
        `CREATE OR REPLACE TEMP VIEW ${view} AS SELECT *${columns.join('')} ${table.select}`,
      )
  }
  const tokens = new NodeTokens(statement)
  const edits = [...uses.flatMap((use) => joinPath(use, tokens, aliases)), ...hideAddedColumns(found, tokens)]
  // The parser copies some expressions, such as the operand of CASE.
  const uniqueEdits = new Map(edits.map((edit) => [`${edit.start} ${edit.text}`, edit]))
  const columns = views.flatMap(({ added }) => [...added.values()])
  const listNames = new Set(columns.flatMap(({ path, isInList }) => (isInList ? path.join('.') : [])))
  const caveats = mergeCaveats([
    ...blockedRows,
    ...describeListPaths(tree, uses, listNames),
    ...uses.flatMap(describeShadowed),
  ])
  return { statement: editText(statement, [...uniqueEdits.values()]), caveats, textLists }
}

/** `added` collects the definitions of the declared columns, by their lower-case names. */
function tableOutput({ shape, columnNames: columns }: LoadedTable, added: Map<string, AddedColumn>): Output {
  return {
    columns,
    isOpen: columns.length === 0,
    listAdded: () => [...added.keys()],
    countLeading: () => columns.length,
    findShortName: (path) => {
      const source = shape === undefined ? null : findShortSource(shape, path)
      const name = path.join('.')
      // `_key` is the record's, also if the row of a change event has such a field.
      if (source === null || (path.length === 1 && hasColumn({ columns }, name))) return null
      const declare = () => {
        if (!hasColumn({ columns }, name))
          added.set(name.toLowerCase(), {
            path,
            sql: `${source.sql} AS ${quoteIdentifier(name)}`,
            isInList: source.isInList === true,
          })
      }
      return { name, isInText: source.isInText && source.isInList !== true, declare }
    },
  }
}

/** Returns the edit that makes one name of `details.method`. */
function joinPath(
  { node, aliasCount, meanings }: NameUse,
  tokens: NodeTokens,
  aliases: ItemAliases,
): SqlSpan[] {
  const path = node === null ? [] : columnPathOf(node)
  const name = path.slice(aliasCount).join('.')
  if (node === null || path.length - aliasCount < 2 || meanings[0]?.name.toLowerCase() !== name.toLowerCase())
    return []
  const index = tokens.indexOf(node)
  const [first, last] = [tokens.list[index + 2 * aliasCount], tokens.list[index + 2 * path.length - 2]]
  const alias = aliases.get(node)
  const text = `${quoteIdentifier(name)}${alias === undefined ? '' : ` AS ${quoteIdentifier(alias)}`}`
  return first && last ? [{ start: first.start, end: last.end, text }] : []
}

function describeUnreachedName(name: string): string {
  return `${name} is inside a stored column, which EXCLUDE, REPLACE and RENAME do not change. Select the fields that you need, or take that column apart, as in after.* EXCLUDE (${name}).`
}

function describeShadowed({ shadowed, meanings: [meaning] }: NameUse): Caveat[] {
  if (shadowed === undefined || meaning === undefined) return []
  const [inner, outer] = [shadowed.inner, shadowed.outer].map(
    (alias) => `${/^\w+$/.test(alias) ? alias : quoteIdentifier(alias)}.${meaning.name}`,
  )
  return [
    advice(
      `In the subquery, ${meaning.name} means ${inner}. For the outer table, write ${outer}.`,
      'assumed',
    ),
  ]
}

function describeRival({ rival, meanings: [meaning] }: NameUse): Caveat[] {
  if ((rival !== 'column' && rival !== 'alias') || meaning === undefined) return []
  const chosen = rival === 'column' ? 'the stored column of one table' : 'the alias in the SELECT'
  const message = `The name ${meaning.name} means ${chosen}. The records of a topic also have such a field. To use that field, qualify it with the table name.`
  return [advice(message, 'assumed')]
}
