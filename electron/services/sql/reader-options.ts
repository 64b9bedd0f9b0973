/** Gives DuckDB's readers of Parquet and JSON the options without which they return wrong values. */
import { quoteStringLiteral, type SqlSpan, tokenizeSql } from '#contract/logic/sql-text'
import { byteToCharOffset } from './edited-text.ts'
import { allNodes, argumentsOf, optionNameOf, type SyntaxNode } from './syntax-tree.ts'

const READERS = [
  {
    name: 'read_parquet',
    functionPattern: /^(read_parquet|parquet_scan)$/i,
    filePattern: /\.parquet(\.(gz|zst))?$/i,
    // Most writers leave NaN out of the statistics of a column, from which DuckDB answers conditions and `max`.
    options: { can_have_nan: 'true' },
    // DuckDB would round the values of later files to the types of the first file, and drop their other columns.
    multiFileOptions: { union_by_name: 'true' },
  },
  {
    name: 'read_json',
    functionPattern: /^read_(nd)?json(_auto)?$/i,
    filePattern: /\.(json|jsonl|ndjson)(\.(gz|zst))?$/i,
    // After its sample, DuckDB rounds the fractions of a field that had only integers, and drops the values of a field
    // that was always null.
    options: { sample_size: '-1', maximum_sample_files: '-1' },
    multiFileOptions: {},
  },
] as const

/** Returns the call that reads a Parquet or JSON file or pattern. Returns null if `name` has another extension. */
export function buildReaderCall(file: string, name = file): string | null {
  const reader = READERS.find(({ filePattern }) => filePattern.test(name))
  return reader === undefined
    ? null
    : `${reader.name}(${quoteStringLiteral(file)}${formatOptions(reader, name, [])})`
}

/** Returns the edits that add the options to the calls in a statement. An option that a call sets keeps its value. */
export function addReaderOptions(root: SyntaxNode, text: string): SqlSpan[] {
  const tokens = tokenizeSql(text)
  // The parser copies some expressions, such as the operand of CASE.
  const editByStart = new Map<number, SqlSpan>()
  for (const { function: call, query_location: location = 0 } of allNodes(root)) {
    const reader = READERS.find(({ functionPattern }) => functionPattern.test(call?.function_name ?? ''))
    if (reader === undefined || argumentsOf(call).length === 0) continue
    const offset = byteToCharOffset(text, location)
    const start = findEndOfFirstArgument(tokens.filter(({ end }) => end > offset))
    const options = formatOptions(
      reader,
      argumentsOf(call)[0]?.literal?.text,
      argumentsOf(call).map(optionNameOf),
    )
    if (start !== null) editByStart.set(start, { start, end: start, text: options })
  }
  return [...editByStart.values()]
}

/** `file` is undefined for an expression, such as a list of files. */
function formatOptions(
  reader: (typeof READERS)[number],
  file: string | undefined,
  givenNames: readonly string[],
): string {
  const needsUnion = (file === undefined || /[*?[]/.test(file)) && !givenNames.includes('schema')
  return Object.entries({ ...reader.options, ...(needsUnion ? reader.multiFileOptions : {}) })
    .filter(([name]) => !givenNames.includes(name))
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
