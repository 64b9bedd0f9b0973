/** Code completion and hover text for the SQL editor (DuckDB dialect). */

import type { SqlColumn, SqlFunction } from '#contract/kafka/sql'
import { quoteIdentifier, tokenizeSql } from '#logic/sql/sql-text'
import type { Suggestion, Suggestions } from '../../ui/code-editor/code-editor-props.ts'

/** Reserved words. They must be quoted when used as table or column names. */
const RESERVED_WORDS = new Set(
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

const RECORD_COLUMN_DESCRIPTIONS = new Map([
  ['_key', 'The key as text. An = or IN condition on this column can limit the partitions that are read.'],
  [
    '_partition',
    'The partition of the record. A condition on this column limits the partitions that are read.',
  ],
  ['_offset', 'The offset of the record. A condition on this column limits the records that are read.'],
  ['_timestamp', 'The timestamp of the record in UTC. A lower bound limits the records that are read.'],
  ['_headers', "The headers by name, for example _headers['trace']."],
  ['_value', 'The record value as text, if it is not a JSON object.'],
])

export interface ReferencedTable {
  readonly names: readonly string[]
  readonly alias: string
}

export interface Vocabulary {
  /** The name (as written in SQL) and the kind of each table. */
  readonly tables: readonly (readonly [name: string, kind: string])[]
  readonly referencedTables: readonly (ReferencedTable & { readonly columns: readonly SqlColumn[] })[]
  readonly functions: readonly SqlFunction[]
}

/** Adds quotes if the name needs them. */
export function quoteIfNeeded(name: string): string {
  return /^[a-z_]\w*$/i.test(name) && !RESERVED_WORDS.has(name.toLowerCase()) ? name : quoteIdentifier(name)
}

export function shortTypeName(type: string): string {
  if (type.endsWith(']')) return 'list'
  return (
    { VARCHAR: 'text', BIGINT: 'int64', INTEGER: 'int32' }[type] ?? type.replace(/[( ].*/s, '').toLowerCase()
  )
}

/** Finds the tables after FROM and JOIN. Unlike DuckDB's parser, this function accepts an incomplete statement. */
export function findReferencedTables(text: string): ReferencedTable[] {
  const tokens = tokenizeSql(text).map((token) => token.text)
  const nameAt = (index: number) => {
    const token = tokens[index] ?? ''
    return /^["\p{L}_]/u.test(token) && !RESERVED_WORDS.has(token.toLowerCase())
      ? token.replace(/^"|"$/g, '')
      : ''
  }
  return tokens.flatMap((token, index) => {
    if (!/^(from|join)$/i.test(token) || nameAt(index + 1) === '') return []
    const names = [nameAt(index + 1)]
    let nextIndex = index + 2
    for (; tokens[nextIndex] === '.'; nextIndex += 2) names.push(nameAt(nextIndex + 1))
    return [
      {
        names,
        alias:
          nameAt(tokens[nextIndex]?.toLowerCase() === 'as' ? nextIndex + 1 : nextIndex) ||
          (names.at(-1) ?? ''),
      },
    ]
  })
}

export function suggest(
  { tables, referencedTables, functions }: Vocabulary,
  line: string,
  caret: number,
): Suggestions {
  const textBeforeCaret = line.slice(0, caret)
  const toSuggestion = (label: string, detail: string): Suggestion => ({ label, detail, insertText: label })
  const tableSuggestions = tables.map(([name, kind]) => toSuggestion(name, kind))
  const tableMatch = /\b(?:from|join|describe|summarize)\s+((?:"[^"]*"|[\w.])*("[^"]*)?)$/i.exec(
    textBeforeCaret,
  )
  // When the user types an opening quote, the editor adds the closing quote. The suggestion must replace both quotes.
  if (tableMatch !== null)
    return {
      start: caret - (tableMatch[1]?.length ?? 0),
      end: caret + Number(tableMatch[2] !== undefined && line[caret] === '"'),
      items: tableSuggestions,
    }
  const [, qualifier, word = ''] = /(?<!\w)(?:(\w+)\.)?(\w*)$/.exec(textBeforeCaret) ?? []
  const tablesInScope = referencedTables.filter(
    ({ alias }) => qualifier === undefined || alias.toLowerCase() === qualifier.toLowerCase(),
  )
  const columns = new Map(
    tablesInScope.flatMap((referencedTable) =>
      referencedTable.columns.map(
        ({ name, type }) => [name, toSuggestion(quoteIfNeeded(name), shortTypeName(type))] as const,
      ),
    ),
  )
  const keywords = KEYWORDS.map((keyword) =>
    toSuggestion(/^[a-z]/.test(word) ? keyword.toLowerCase() : keyword, 'keyword'),
  )
  // Suggest nothing while the user types an alias, because pressing Enter would replace the alias with a suggestion.
  const isTypingAlias = /\b(as|(from|join)\s+\S+)\s+\w{0,2}$|\bas\s+\w+$|(?<!:):\w*$/i.test(textBeforeCaret)
  const otherSuggestions =
    qualifier === undefined
      ? [
          ...keywords,
          ...functions.map(({ name, signature }) => toSuggestion(name, signature.slice(name.length))),
          ...tableSuggestions,
        ]
      : []
  return {
    start: caret - word.length,
    end: caret,
    items: isTypingAlias ? [] : [...columns.values(), ...otherSuggestions],
  }
}

export function describeWord({ referencedTables, functions }: Vocabulary, word: string): string[] {
  const matchesWord = (name: string | undefined) => name?.toLowerCase() === word.toLowerCase()
  const columns = referencedTables.flatMap((table) =>
    table.columns
      .filter(({ name }) => matchesWord(name))
      .map(({ name, type }) => `${table.names.join('.')}.${name}: ${type}`),
  )
  if (columns.length > 0)
    return [...new Set(columns), RECORD_COLUMN_DESCRIPTIONS.get(word) ?? ''].filter(Boolean)
  const table = referencedTables.find(({ names, alias }) => matchesWord(alias) || matchesWord(names.at(-1)))
  if (table !== undefined) return [table.names.join('.'), table.columns.map(({ name }) => name).join(', ')]
  return functions
    .filter(({ name }) => matchesWord(name))
    .flatMap(({ signature, description }) => [signature, description])
}
