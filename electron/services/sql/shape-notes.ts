/** Says where the shape of some records changes what a path gives, and counts these records. */
import type { DuckDBConnection } from '@duckdb/node-api'
import { countOf } from '#broker/base/count-of'
import { advice, approximate, type Caveat } from '#contract/caveat'
import { readJsonPathSql } from './json-path-sql.ts'
import type { LoadedTable } from './load-topic.ts'
import type { NameUse } from './name-scopes.ts'
import { allNodes, argumentsOf, type SyntaxNode } from './syntax-tree.ts'
import { findSource } from './wrapped-columns.ts'

const LIST_FUNCTION = /^(unnest|len|length|flatten|typeof|list_.*|array_.*)$/i

/** A path in one table. */
export interface TablePath {
  readonly table: LoadedTable
  readonly path: readonly string[]
}

/** Counts the records in which a path into a text is NULL, because it meets a list or a plain value before its end. */
export async function countBlockedRows(connection: DuckDBConnection, place: TablePath): Promise<Caveat[]> {
  const [listCount, valueCount] = await countKinds(connection, place, (textSql, path) => {
    const parents = path.map((_, length) =>
      length === 0 ? textSql : readJsonPathSql(textSql, path.slice(0, length)),
    )
    const last = `ltrim(coalesce(${parents.toReversed().join(', ')}))`
    return `CASE WHEN ${readJsonPathSql(textSql, path)} IS NULL THEN CASE ${last}[1] WHEN '[' THEN 'a' WHEN '{' THEN NULL ELSE if(${last} IS NULL, NULL, 'b') END END`
  })
  const name = place.path.join('.')
  return [
    listCount === 0
      ? []
      : approximate(
          'ignored',
          `${name} leaves out the values of ${countOf(listCount, 'record')}, in which the path meets a list inside a text. json_extract_string(…, '$..${place.path.at(-1)}') lists them.`,
        ),
    valueCount === 0
      ? []
      : advice(
          `${name} is NULL in ${countOf(valueCount, 'record')}, in which the path meets a value that is no object.`,
          'ignored',
        ),
  ].flat()
}

/** Adds the numbers of records to the caveat of a column that is text because it has objects and other values. */
export async function withShapeCounts(connection: DuckDBConnection, table: LoadedTable): Promise<Caveat[]> {
  const caveats: Caveat[] = []
  for (const caveat of table.caveats) {
    const { textColumn = [], hasObjects } = caveat.data ?? {}
    const [objectCount, otherCount] = hasObjects
      ? await countKinds(
          connection,
          { table, path: [...textColumn, ''] },
          (sql) =>
            `CASE WHEN ${sql}[1] = '{' AND json_valid(${sql}) THEN 'a' WHEN ${sql} IS NOT NULL THEN 'b' END`,
        )
      : [0, 0]
    let { message } = caveat
    if (objectCount > 0 && otherCount > 0)
      message += ` A cast fails or gives NULL for the objects of ${countOf(objectCount, 'record')}, and a path into it gives NULL for the other values of ${countOf(otherCount, 'record')}.`
    caveats.push({ ...caveat, message })
  }
  return caveats
}

/** `classify` returns SQL that gives `a`, `b` or NULL for a text. Returns the numbers of the records with each letter. */
async function countKinds(
  connection: DuckDBConnection,
  { table, path }: TablePath,
  classify: typeof readJsonPathSql,
): Promise<[number, number]> {
  let isInText = false
  const source =
    table.shape &&
    findSource(table.shape, path, (textSql, rest) => {
      isInText = true
      return classify(`(${textSql}::VARCHAR)`, rest)
    })
  if (!source || !isInText) return [0, 0]
  const has = (letter: string) =>
    source.isInList ? `list_contains(kind::VARCHAR[], '${letter}')` : `kind::VARCHAR = '${letter}'`
  const reader = await connection.runAndReadAll(
    `SELECT count(*) FILTER (${has('a')}), count(*) FILTER (${has('b')}) FROM (SELECT ${source.sql} AS kind ${table.select})`,
  )
  const [first, second] = reader.getRows()[0] ?? []
  return [Number(first), Number(second)]
}

/** A cast or a count takes a list without an error, so a note names each path through a list that no function takes as one. */
export function describeListPaths(
  tree: SyntaxNode,
  uses: readonly NameUse[],
  names: ReadonlySet<string>,
): Caveat[] {
  const listArguments = new Set(
    allNodes(tree).flatMap((node) =>
      LIST_FUNCTION.test(node.function_name ?? '') ? argumentsOf(node).flatMap(allNodes) : [],
    ),
  )
  const usedAsList = uses.flatMap(({ node, meanings }) =>
    node && listArguments.has(node) ? meanings.map(({ name }) => name) : [],
  )
  return [...names]
    .filter((name) => !usedAsList.includes(name))
    .map((name) =>
      advice(
        `${name} passes through a list, so it is a list in each row. unnest(${name}) gives one row for each value.`,
      ),
    )
}
