/** Says where the shape of some records changes what a path gives, and counts these records. */
import type { DuckDBConnection } from '@duckdb/node-api'
import { countOf } from '#broker/base'
import { advice, type Caveat } from '#contract/caveat'
import { readJsonListSql, readJsonPathSql } from '../statements/json-path-sql.ts'
import type { NameUse } from '../statements/name-scopes.ts'
import { allNodes, argumentsOf, type SyntaxNode } from '../statements/syntax-tree.ts'
import { findSource } from '../statements/wrapped-columns.ts'
import type { LoadedTable } from './load-topic.ts'

const LIST_FUNCTION = /^(unnest|len|length|flatten|typeof|list_.*|array_.*)$/i

/** A path in one table. */
export interface TablePath {
  readonly table: LoadedTable
  readonly path: readonly string[]
}

/**
 * Looks at the records of a path into a text. `isList` is true if some have a value behind a list, or a list at its end.
 * The caveat counts those in which the path meets a plain value before its end.
 */
export async function inspectTextPath(
  connection: DuckDBConnection,
  place: TablePath,
): Promise<{ readonly isList: boolean; readonly caveats: readonly Caveat[] }> {
  const [blockedCount = 0, plainCount = 0, listCount = 0] = await countKinds(
    connection,
    place,
    (textSql, path) => {
      const parents = path.map((_, length) =>
        length === 0 ? textSql : readJsonPathSql(textSql, path.slice(0, length)),
      )
      const last = `ltrim(coalesce(${parents.toReversed().join(', ')}))`
      const end = `list_transform([${readJsonPathSql(textSql, path)}], lambda t: CASE WHEN t[1] = '[' AND json_valid(t) THEN 'c' WHEN t IS NOT NULL THEN 'd' END)[1]`
      return `coalesce(${end}, CASE ${last}[1] WHEN '[' THEN 'a' WHEN '{' THEN NULL ELSE if(${last} IS NULL, NULL, 'b') END)`
    },
  )
  // PHP writes an empty object as `[]`, which hides no value.
  const [hiddenCount = 0] =
    blockedCount === 0
      ? []
      : await countKinds(
          connection,
          place,
          (textSql, path) =>
            `if(${readJsonPathSql(textSql, path)} IS NULL AND list_count(${readJsonListSql(textSql, path)}) > 0, 'a', NULL)`,
        )
  const message = `${place.path.join('.')} is NULL in ${countOf(plainCount, 'record')}, in which the path reaches a value that is not an object.`
  return {
    isList: hiddenCount > 0 || listCount > 0,
    caveats: plainCount === 0 ? [] : [advice(message, 'ignored')],
  }
}

/** Adds the numbers of records to the caveat of a column that is text because it has objects and other values. */
export async function withShapeCounts(connection: DuckDBConnection, table: LoadedTable): Promise<Caveat[]> {
  const caveats: Caveat[] = []
  for (const caveat of table.caveats) {
    const { textColumn = [], hasObjects } = caveat.data ?? {}
    const [objectCount = 0, otherCount = 0] = hasObjects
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

/** `classify` returns SQL that gives a letter from `a` to `d`, or NULL, for a text. Returns the numbers of the records with each letter. */
async function countKinds(
  connection: DuckDBConnection,
  { table, path }: TablePath,
  classify: typeof readJsonPathSql,
): Promise<number[]> {
  let isInText = false
  const source =
    table.shape &&
    findSource(table.shape, path, (textSql, rest) => {
      isInText = true
      return classify(`(${textSql}::VARCHAR)`, rest)
    })
  if (!source || !isInText) return []
  const has = (letter: string) =>
    source.isInList ? `list_contains(kind::VARCHAR[], '${letter}')` : `kind::VARCHAR = '${letter}'`
  const reader = await connection.runAndReadAll(
    `SELECT ${['a', 'b', 'c', 'd'].map((letter) => `count(*) FILTER (${has(letter)})`).join(', ')} FROM (SELECT ${source.sql} AS kind ${table.select})`,
  )
  return reader.getRows()[0]?.map(Number) ?? []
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
