/** Completion and hover texts for DuckDB's SQL. */
import type { SqlColumn, SqlFunction } from '#contract/sql'
import { quoteName, sqlTokens } from '#contract/sql-text'
import type { Suggestion, Suggestions } from '../../ui/code-editor/code-editor-props.ts'

/** Reserved words. They need quotes as table or column names. */
const RESERVED = new Set(
  `all analyse analyze and anti any array as asc asof asymmetric at authorization binary both by case cast check collate collation
  column concurrently constraint create cross default deferrable desc describe distinct do else end except false fetch for foreign freeze
  from full glob group having ilike in initially inner intersect into is isnull join lambda lateral leading left like limit natural not
  notnull null offset on only or order outer overlaps pivot placing positional primary qualify references returning right select semi show
  similar some summarize symmetric table tablesample then to trailing true union unique unpack unpivot using variadic verbose when where window with`.split(
    /\s+/,
  ),
)

const KEYWORDS =
  `SELECT,FROM,WHERE,GROUP BY,ORDER BY,HAVING,QUALIFY,LIMIT,JOIN,LEFT JOIN,ANTI JOIN,ASOF JOIN,ON,USING,AS,AND,OR,NOT,IN,IS,NULL,
  LIKE,ILIKE,BETWEEN,DISTINCT,ALL,ASC,DESC,WITH,UNION,CASE,WHEN,THEN,ELSE,END,OVER,PARTITION BY,FILTER,EXCLUDE,INTERVAL,DESCRIBE,SUMMARIZE`.split(
    /,\s*/,
  )

const RECORD_COLUMNS = new Map([
  ['_key', 'The key as text. A condition with = or IN can limit the partitions that are read.'],
  ['_partition', 'The partition of the record. A condition limits the partitions that are read.'],
  ['_offset', 'The offset of the record. A condition limits the records that are read.'],
  ['_timestamp', 'The timestamp of the record in UTC. A lower bound limits the records that are read.'],
  ['_headers', "The headers by name, for example _headers['trace']."],
  ['_value', 'The text of a value that is not a JSON object.'],
])

export interface UsedTable {
  readonly names: readonly string[]
  readonly alias: string
}

export interface Vocabulary {
  /** Names as they appear in SQL, with their kind. */
  readonly tables: readonly (readonly [name: string, kind: string])[]
  readonly used: readonly (UsedTable & { readonly columns: readonly SqlColumn[] })[]
  readonly functions: readonly SqlFunction[]
}

/** Adds quotes if the name needs them. */
export function sqlName(name: string): string {
  return /^[a-z_]\w*$/i.test(name) && !RESERVED.has(name.toLowerCase()) ? name : quoteName(name)
}

export function shortType(type: string): string {
  if (type.endsWith(']')) return 'list'
  return (
    { VARCHAR: 'text', BIGINT: 'int64', INTEGER: 'int32' }[type] ?? type.replace(/[( ].*/s, '').toLowerCase()
  )
}

/** Finds the tables after FROM and JOIN. Unlike DuckDB's parser, it accepts an incomplete statement. */
export function usedTables(text: string): UsedTable[] {
  const tokens = sqlTokens(text).map((token) => token.text)
  const nameAt = (index: number) => {
    const token = tokens[index] ?? ''
    return /^["\p{L}_]/u.test(token) && !RESERVED.has(token.toLowerCase()) ? token.replace(/^"|"$/g, '') : ''
  }
  return tokens.flatMap((token, index) => {
    if (!/^(from|join)$/i.test(token) || nameAt(index + 1) === '') return []
    const names = [nameAt(index + 1)]
    let next = index + 2
    for (; tokens[next] === '.'; next += 2) names.push(nameAt(next + 1))
    return [
      {
        names,
        alias: nameAt(tokens[next]?.toLowerCase() === 'as' ? next + 1 : next) || (names.at(-1) ?? ''),
      },
    ]
  })
}

export function suggest({ tables, used, functions }: Vocabulary, line: string, caret: number): Suggestions {
  const before = line.slice(0, caret)
  const item = (label: string, detail: string): Suggestion => ({ label, detail, insertText: label })
  const tableItems = tables.map(([name, kind]) => item(name, kind))
  const table = /\b(?:from|join|describe|summarize)\s+((?:"[^"]*"|[\w.])*("[^"]*)?)$/i.exec(before)
  // The editor has already added the closing quote.
  if (table !== null)
    return {
      start: caret - (table[1]?.length ?? 0),
      end: caret + Number(table[2] !== undefined && line[caret] === '"'),
      items: tableItems,
    }
  const [, qualifier, word = ''] = /(?:(\w+)\.)?(\w*)$/.exec(before) ?? []
  const owners = used.filter(
    ({ alias }) => qualifier === undefined || alias.toLowerCase() === qualifier.toLowerCase(),
  )
  const columns = new Map(
    owners.flatMap((owner) =>
      owner.columns.map(({ name, type }) => [name, item(sqlName(name), shortType(type))] as const),
    ),
  )
  const keywords = KEYWORDS.map((keyword) =>
    item(/^[a-z]/.test(word) ? keyword.toLowerCase() : keyword, 'keyword'),
  )
  // Suggest nothing while the user types an alias, because Enter would replace it.
  const isAlias = /\b(as|(from|join)\s+\S+)\s+\w{0,2}$|\bas\s+\w+$|(?<!:):\w*$/i.test(before)
  const others =
    qualifier === undefined
      ? [
          ...keywords,
          ...functions.map(({ name, signature }) => item(name, signature.slice(name.length))),
          ...tableItems,
        ]
      : []
  return { start: caret - word.length, end: caret, items: isAlias ? [] : [...columns.values(), ...others] }
}

export function describeWord({ used, functions }: Vocabulary, word: string): string[] {
  const isWord = (name: string | undefined) => name?.toLowerCase() === word.toLowerCase()
  const columns = used.flatMap((table) =>
    table.columns
      .filter(({ name }) => isWord(name))
      .map(({ name, type }) => `${table.names.join('.')}.${name}: ${type}`),
  )
  if (columns.length > 0) return [...new Set(columns), RECORD_COLUMNS.get(word) ?? ''].filter(Boolean)
  const table = used.find(({ names, alias }) => isWord(alias) || isWord(names.at(-1)))
  if (table !== undefined) return [table.names.join('.'), table.columns.map(({ name }) => name).join(', ')]
  return functions
    .filter(({ name }) => isWord(name))
    .flatMap(({ signature, description }) => [signature, description])
}
