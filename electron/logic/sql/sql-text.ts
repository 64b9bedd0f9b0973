/** Tokenizes and quotes SQL text, and formats result values. The UI and the services share these functions. */

import { type CsvForm, formatCsvText, jsonStringsOr } from '#broker/data'
import type { SqlColumn, SqlRow } from '#contract/kafka/sql'

/** A part of an SQL text and its position. `start` is inclusive and `end` is exclusive. */
export interface SqlSpan {
  readonly text: string
  readonly start: number
  readonly end: number
}

const TOKEN = new RegExp(
  [
    /--[^\n]*|\/\*[\s\S]*?(?:\*\/|$)/u,
    /[eE]'(?:[^'\\]|\\.|'')*'?|'(?:[^']|'')*'?|"(?:[^"]|"")*"?/u,
    /\$([a-zA-Z_]*)\$[\s\S]*?(?:\$\1\$|$)/u,
    // Matches casts and `:parameters`. A colon directly after a value is not a parameter: it belongs to a struct, a
    // slice or an alias.
    /::|(?<![\w'")\]]):[a-zA-Z_]\w*/u,
    /[\p{L}\d_]+|\S/u,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
)

/** Returns words, literals, parameters and punctuation, without comments. */
export function tokenizeSql(text: string): SqlSpan[] {
  return [...text.matchAll(TOKEN)]
    .filter(([token]) => !/^(--|\/\*)/.test(token))
    .map(({ 0: token, index }) => ({ text: token, start: index, end: index + token.length }))
}

/** Splits a text into statements. The result excludes the semicolons and any comments between statements. */
export function splitSqlStatements(text: string): SqlSpan[] {
  const ranges: { start: number; end: number }[] = []
  let isInStatement = false
  for (const token of tokenizeSql(text)) {
    const currentRange = isInStatement ? ranges.at(-1) : undefined
    isInStatement = token.text !== ';'
    if (!isInStatement) continue
    if (currentRange === undefined) ranges.push({ start: token.start, end: token.end })
    else currentRange.end = token.end
  }
  return ranges.map((range) => ({ ...range, text: text.slice(range.start, range.end) }))
}

/** Returns a span for each use of a `:parameter`. The `text` of the span is the name without the colon. */
export function findSqlParameters(text: string): SqlSpan[] {
  return tokenizeSql(text)
    .filter((token) => /^:\w/.test(token.text))
    .map((token) => ({ ...token, text: token.text.slice(1) }))
}

/** Quotes an SQL identifier with double quotes. */
export function quoteIdentifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`
}

/** Quotes a text as an SQL string literal. */
export function quoteStringLiteral(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}

/** Classifies a DuckDB type. In query results, values of a `nested` type are JSON text. */
export function classifySqlType(type: string): 'nested' | 'number' | 'boolean' | 'time' | 'text' {
  if (/^(STRUCT|TUPLE|MAP|ARRAY|UNION|JSON|VARIANT)|\]$/.test(type)) return 'nested'
  if (/^(U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER|DECIMAL|DOUBLE|FLOAT)/.test(type)) return 'number'
  if (/^(TIMESTAMP|DATE)/.test(type)) return 'time'
  return type === 'BOOLEAN' ? 'boolean' : 'text'
}

/**
 * Formats a row as a JSON object. Numbers do not lose precision. NaN and ±Infinity become strings, because JSON has no
 * such numbers.
 */
export function formatRowAsJson(columns: readonly SqlColumn[], row: SqlRow): string {
  const fields = columns.map(
    ({ name, type }, index) => `${JSON.stringify(name)}:${formatValueAsJson(type, row[index] ?? null)}`,
  )
  return `{${fields.join(',')}}`
}

/** Formats the lines of a CSV file. NULL is an empty cell, and an empty string is `""`. */
export function createCsvFormatter(columns: readonly SqlColumn[], form: CsvForm) {
  const isNumber = columns.map(({ type }) => classifySqlType(type) === 'number')
  const formatText = (text: string) => formatCsvText(text, form) || '""'
  const formatCell = (value: string | null, index: number) =>
    value === null || isNumber[index] ? (value ?? '') : formatText(value)
  return {
    header: `${columns.map(({ name }) => formatText(name)).join(',')}\n`,
    formatRow: (row: SqlRow) => `${row.map(formatCell).join(',')}\n`,
  }
}

const STRINGS_AND_NOT_FINITE = jsonStringsOr(/NaN|-?Infinity/)

/** Formats one value of a row, as `formatRowAsJson` does. */
export function formatValueAsJson(type: string, value: string | null): string {
  if (value === null) return 'null'
  const kind = classifySqlType(type)
  if (kind === 'boolean') return value
  if (kind === 'nested')
    return value.replace(STRINGS_AND_NOT_FINITE, (token) => (token.startsWith('"') ? token : `"${token}"`))
  // DuckDB prints a DECIMAL(2,2) without the leading zero (`.50`), which is not valid JSON.
  return kind === 'number' && /\d/.test(value) ? value.replace(/^(-?)\./, '$10.') : JSON.stringify(value)
}
