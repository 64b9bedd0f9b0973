/** Reads and writes SQL text and result values. The UI and the services use the same rules. */
import type { SqlColumn, SqlRow } from './sql.ts'

/** The text range [start, end). */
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
export function sqlTokens(text: string): SqlSpan[] {
  return [...text.matchAll(TOKEN)]
    .filter(([token]) => !/^(--|\/\*)/.test(token))
    .map(({ 0: token, index }) => ({ text: token, start: index, end: index + token.length }))
}

/** Returns the statements, without their semicolons and the comments between them. */
export function sqlStatements(text: string): SqlSpan[] {
  const ranges: { start: number; end: number }[] = []
  let isOpen = false
  for (const token of sqlTokens(text)) {
    const last = isOpen ? ranges.at(-1) : undefined
    isOpen = token.text !== ';'
    if (!isOpen) continue
    if (last === undefined) ranges.push({ start: token.start, end: token.end })
    else last.end = token.end
  }
  return ranges.map((range) => ({ ...range, text: text.slice(range.start, range.end) }))
}

/** Returns each use of a `:parameter`. Its `text` is the name without the colon. */
export function sqlParameters(text: string): SqlSpan[] {
  return sqlTokens(text)
    .filter((token) => /^:\w/.test(token.text))
    .map((token) => ({ ...token, text: token.text.slice(1) }))
}

/** Returns a name in double quotes. */
export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`
}

/** Returns a string literal. */
export function quoteText(text: string): string {
  return `'${text.replaceAll("'", "''")}'`
}

/** Classifies a DuckDB type. Results contain `nested` values as JSON. */
export function kindOfType(type: string): 'nested' | 'number' | 'boolean' | 'time' | 'text' {
  if (/^(STRUCT|MAP|UNION|JSON)|\]$/.test(type)) return 'nested'
  if (/^(U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER|DECIMAL|DOUBLE|FLOAT)/.test(type)) return 'number'
  if (/^(TIMESTAMP|DATE)/.test(type)) return 'time'
  return type === 'BOOLEAN' ? 'boolean' : 'text'
}

/** Returns a row as a JSON object. Numbers keep all digits. NaN and the infinities are strings. */
export function rowJson(columns: readonly SqlColumn[], row: SqlRow): string {
  const fields = columns.map(
    ({ name, type }, index) => `${JSON.stringify(name)}:${valueJson(type, row[index] ?? null)}`,
  )
  return `{${fields.join(',')}}`
}

function valueJson(type: string, value: string | null): string {
  if (value === null) return 'null'
  const kind = kindOfType(type)
  if (kind === 'boolean') return value
  if (kind === 'nested')
    return value.replace(/"(?:[^"\\]|\\.)*"|NaN|-?Infinity/g, (token) =>
      token.startsWith('"') ? token : `"${token}"`,
    )
  // DuckDB omits the leading zero of a DECIMAL(2,2).
  return kind === 'number' && /\d/.test(value) ? value.replace(/^(-?)\./, '$10.') : JSON.stringify(value)
}
