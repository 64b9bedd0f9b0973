/** Gives DuckDB's readers of files the options without which they return wrong values. */
import { quoteStringLiteral, type SqlSpan, tokenizeSql } from '#logic/sql/sql-text'
import { byteToCharOffset } from '../statements/edited-text.ts'
import { allNodes, argumentsOf, optionNameOf, type SyntaxNode } from '../statements/syntax-tree.ts'

const READERS = [
  {
    name: 'read_parquet',
    functionPattern: /^(read_parquet|parquet_scan)$/i,
    filePattern: /\.parquet(\.(gz|zst))?$/i,
    // Most writers leave NaN out of the statistics of a column, from which DuckDB answers conditions and `max`.
    // Without the union, DuckDB rounds the values of later files to the types of the first file, and drops their other
    // columns. Any path can be a folder of files.
    options: { can_have_nan: 'true', union_by_name: 'true' },
  },
  {
    name: 'read_json',
    functionPattern: /^read_(nd)?json(_auto)?$/i,
    filePattern: /\.(json|jsonl|ndjson)(\.(gz|zst))?$/i,
    // After its sample, DuckDB rounds the fractions of a field that had only integers, and drops the values of a field
    // that was always null.
    options: { sample_size: '-1', maximum_sample_files: '-1' },
  },
  {
    name: 'read_csv',
    functionPattern: /^read_csv(_auto)?$/i,
    filePattern: /\.(csv|tsv)(\.(gz|zst))?$/i,
    options: {},
  },
] as const

export const NO_PARTITIONS = ', hive_partitioning = false'

/** Returns the call that reads a Parquet, JSON or CSV file or pattern. Returns null if `name` has another extension. */
export function buildReaderCall(file: string, name = file, moreOptions = ''): string | null {
  const reader = READERS.find(({ filePattern }) => filePattern.test(name))
  return reader === undefined
    ? null
    : `${reader.name}(${quoteStringLiteral(file)}${formatOptions(reader, [])}${moreOptions})`
}

/** Returns the edits that add the options to the calls in a statement. An option that a call sets keeps its value. */
export function addReaderOptions(root: SyntaxNode, text: string): SqlSpan[] {
  // The parser copies some expressions, such as the operand of CASE.
  const editByStart = new Map<number, SqlSpan>()
  for (const node of allNodes(root)) {
    const reader = findReader(node)
    if (reader === undefined) continue
    const start = findOptionsStart(node, text)
    const options = formatOptions(reader, argumentsOf(node.function).map(optionNameOf))
    if (start !== null && options !== '') editByStart.set(start, { start, end: start, text: options })
  }
  return [...editByStart.values()]
}

/** Returns the position after the first argument of a reader. Returns null for any other node. */
export function findOptionsStart(node: SyntaxNode, text: string): number | null {
  if (findReader(node) === undefined || argumentsOf(node.function).length === 0) return null
  const offset = byteToCharOffset(text, node.query_location ?? 0)
  return findEndOfFirstArgument(tokenizeSql(text).filter(({ end }) => end > offset))
}

export function findReader({ function: call }: SyntaxNode) {
  return READERS.find(({ functionPattern }) => functionPattern.test(call?.function_name ?? ''))
}

function formatOptions(reader: (typeof READERS)[number], givenNames: readonly string[]): string {
  const omittedNames = givenNames.includes('schema') ? [...givenNames, 'union_by_name'] : givenNames
  return Object.entries(reader.options)
    .filter(([name]) => !omittedNames.includes(name))
    .map(([name, value]) => `, ${name} = ${value}`)
    .join('')
}

/** `tokens` begin before the opening parenthesis of a call. */
function findEndOfFirstArgument(tokens: readonly SqlSpan[]): number | null {
  let depth = 0
  for (const { text, start } of tokens) {
    if (depth === 1 && (text === ',' || text === ')')) return start
    if (/^[([{]$/.test(text)) depth += 1
    if (/^[)\]}]$/.test(text)) depth -= 1
  }
  return null
}
