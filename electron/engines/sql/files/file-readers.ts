/** Checks the calls in which DuckDB reads files and chooses their types, and corrects the calls that would change values. */
import type { DuckDBConnection } from '@duckdb/node-api'
import type { Caveat } from '#contract/caveat'
import { quoteIdentifier } from '#logic/sql/sql-text'
import { parseQuery, printQuery } from '../statements/query-tree.ts'
import {
  allNodes,
  argumentsOf,
  listReadPaths,
  optionNameOf,
  type SyntaxNode,
  usedValueFields,
} from '../statements/syntax-tree.ts'
import { replaceNodes } from '../statements/tree-edits.ts'
import { checkJsonValues } from './check-json-values.ts'
import { checkParquetNumbers } from './check-parquet-numbers.ts'
import { chooseCsvTypes } from './choose-csv-types.ts'
import type { ReaderCall, ReaderCorrection } from './reader-call.ts'
import { findReader } from './reader-options.ts'

const CHECKS: Readonly<Record<string, (call: ReaderCall) => Promise<ReaderCorrection | null>>> = {
  read_csv: chooseCsvTypes,
  read_json: checkJsonValues,
  read_parquet: checkParquetNumbers,
}

/** `query` is the statement or one of its views. Its text is returned unchanged if it needs no correction. */
export async function correctFileReaders(
  connection: DuckDBConnection,
  query: string,
  statement: SyntaxNode,
): Promise<{ text: string; caveats: Caveat[] }> {
  const caveats: Caveat[] = []
  if (!/read_|parquet_scan/i.test(query)) return { text: query, caveats }
  const tree = await parseQuery(connection, query)
  const parse = async (sql: string) => (await parseQuery(connection, sql)).statements?.[0]?.node ?? {}
  const printExpression = async (expression: SyntaxNode) => {
    const node = { ...(await parse('SELECT 1')), select_list: [{ ...expression, alias: '' }] }
    return (await printQuery(connection, { ...tree, statements: [{ node }] })).slice('SELECT '.length)
  }
  const describe = async (source: string) => {
    const result = await connection.run(`FROM ${source} LIMIT 0`).catch(() => null) // see `ReaderCall`
    return result?.columnNames().map((name, index) => ({ name, type: result.columnType(index) })) ?? []
  }
  const replacements = new Map<SyntaxNode, SyntaxNode>()
  for (const node of allNodes(tree)) {
    const name = node.function?.function_name ?? ''
    const check = CHECKS[findReader(node)?.name ?? '']
    const [firstArgument, ...optionNodes] = argumentsOf(node.function)
    if (check === undefined || firstArgument === undefined) continue
    const files = await printExpression(firstArgument)
    const options = new Map<string, string>()
    for (const option of optionNodes)
      options.set(
        optionNameOf(option),
        await printExpression(option.alias ? option : (option.right ?? option)),
      )
    const print: ReaderCall['print'] = (moreOptions = {}) => {
      const entries = Object.entries({ ...Object.fromEntries(options), ...moreOptions })
      return `${name}(${files}${entries.map(([key, value]) => `, ${quoteIdentifier(key)} := ${value}`).join('')})`
    }
    const usedNames = listUsedNames(statement)
    const correction = await check({ connection, files, options, print, describe, statement, usedNames })
    if (correction === null) continue
    caveats.push(...(correction.caveats ?? []))
    const items = [...correction.expressions].map(([column, sql]) => `${sql} AS ${quoteIdentifier(column)}`)
    const call = print(correction.options)
    const source = items.length === 0 ? call : `(SELECT * REPLACE (${items.join(', ')}) FROM ${call})`
    replacements.set(node, {
      ...(await parse(`FROM ${source}`)).from_table,
      alias: node.alias || (items.length === 0 ? '' : name),
      column_name_alias: node.column_name_alias ?? [],
      sample: node.sample,
    })
  }
  if (replacements.size === 0) return { text: query, caveats }
  const corrected = replaceNodes({ ...tree, alias: '' }, (node) => replacements.get(node) ?? null)
  return { text: await printQuery(connection, corrected), caveats }
}

function listUsedNames(statement: SyntaxNode): string[] | null {
  if (usedValueFields(statement) === null) return null
  // Unlike the fields of a value, these names include columns such as `_offset`.
  const names = listReadPaths(statement).flat()
  const usesWholeRow = allNodes(statement).some(
    (node) =>
      node.function && names.includes((node.alias || (node.function.function_name ?? '')).toLowerCase()),
  )
  return usesWholeRow ? null : names
}
