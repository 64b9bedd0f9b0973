/**
 * Parses the text of list filters. A row must contain each `word` and must not contain a `-word`. Quotes group a
 * phrase: `"two words"`. Each list also defines keywords and operators such as `size:>10MB`.
 */
import { parseBytes } from '../lib/format-bytes.ts'

/** One parsed token of a filter (a word, keyword or operator): its test, or an error message. */
export interface FilterPart<Row> {
  readonly test?: (row: Row) => boolean
  /**
   * True if the test needs lazily loaded statistics, such as the lag. The list must then load them for all rows.
   */
  readonly needsStats?: boolean
  readonly problem?: string
}

export interface FilterLanguage<Row, Part extends FilterPart<Row>> {
  readonly keywords: Readonly<Record<string, Part>>
  /** Operator parsers by name. For incomplete input such as `size:>`, a parser returns no test, so all rows match. */
  readonly operators: Readonly<Record<string, (value: string) => Part | FilterPart<Row>>>
  /** Returns the searchable text of a row. */
  readonly textOf: (row: Row) => string
}

export interface Filter<Row, Part extends FilterPart<Row> = FilterPart<Row>> {
  readonly test: (row: Row) => boolean
  readonly needsStats: boolean
  /** The reason why the filter is invalid, or null. */
  readonly problem: string | null
  readonly parts: readonly (Part | FilterPart<Row>)[]
}

/** A predefined filter, see `QuickFilters`. */
export interface FilterPreset {
  readonly label: string
  readonly filter: string
}

/** Splits a filter into its conditions: `rf:<3 "two words"` has two. */
export function filterWords(text: string): readonly string[] {
  return text.match(/-?"[^"]*"?|\S+/g) ?? []
}

export function parseFilter<Row, Part extends FilterPart<Row>>(
  text: string,
  language: FilterLanguage<Row, Part>,
): Filter<Row, Part> {
  const parts = filterWords(text).map((token) => parseToken(token, language))
  return {
    test: (row) => parts.every((part) => part.test?.(row) ?? true),
    needsStats: parts.some((part) => part.needsStats === true),
    problem: parts.find((part) => part.problem !== undefined)?.problem ?? null,
    parts,
  }
}

function parseToken<Row, Part extends FilterPart<Row>>(
  token: string,
  language: FilterLanguage<Row, Part>,
): Part | FilterPart<Row> {
  const { keywords, operators, textOf } = language
  const word = (text: string, isExcluded: boolean): FilterPart<Row> => {
    const lower = text.toLowerCase()
    return { test: (row) => textOf(row).toLowerCase().includes(lower) !== isExcluded }
  }
  const quoted = /^(-?)"([^"]*)"?$/.exec(token)
  if (quoted !== null) return word(quoted[2] ?? '', quoted[1] === '-')
  const keyword = ownValue(keywords, token.toLowerCase())
  if (keyword !== undefined) return keyword
  const operator = /^([a-z-]+):(.*)$/i.exec(token)
  if (operator === null)
    return token.startsWith('-') && token.length > 1 ? word(token.slice(1), true) : word(token, false)
  const name = (operator[1] ?? '').toLowerCase().replace('-', '')
  const createPart = ownValue(operators, name)
  if (createPart !== undefined) return createPart(operator[2] ?? '')
  return { problem: `Unknown operator ${name}. Use ${joinNames(Object.keys(operators))}.` }
}

function ownValue<T>(record: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(record, key) ? record[key] : undefined
}

/**
 * Creates an operator that compares a number, such as `rf:<3` or `size:>10MB`. Rows whose value is unknown do not
 * match.
 */
export function numberOperator<Row>(
  name: string,
  options: { readonly valueOf: (row: Row) => number | null | undefined; readonly needsStats: boolean },
): (value: string) => FilterPart<Row> {
  return (value) => {
    if (/^[<>=]*$/.test(value)) return {}
    const comparison = parseComparison(value)
    if (comparison === null) return { problem: `${name}:${value} is not a comparison. Example: ${name}:>10.` }
    return {
      needsStats: options.needsStats,
      test: (row) => {
        const found = options.valueOf(row)
        return found !== null && found !== undefined && comparison(found)
      },
    }
  }
}

/**
 * Creates a substring operator, such as `state:empty` or `topic:orders`. A row matches if any string from `valueOf`
 * contains the operand.
 */
export function textOperator<Row>(options: {
  readonly valueOf: (row: Row) => readonly string[]
  readonly needsStats: boolean
}): (value: string) => FilterPart<Row> {
  return (value) => {
    if (value === '') return {}
    const lower = value.toLowerCase()
    return {
      needsStats: options.needsStats,
      test: (row) => options.valueOf(row).some((text) => text.toLowerCase().includes(lower)),
    }
  }
}

function parseComparison(text: string): ((value: number) => boolean) | null {
  const match = /^(<=|>=|<|>|=)?(.+)$/.exec(text)
  const limit = match === null ? null : parseBytes(match[2] ?? '')
  if (match === null || limit === null) return null
  switch (match[1]) {
    case '<':
      return (value) => value < limit
    case '<=':
      return (value) => value <= limit
    case '>':
      return (value) => value > limit
    case '>=':
      return (value) => value >= limit
    default:
      return (value) => value === limit
  }
}

/** Returns a list such as `a, b and c`. */
function joinNames(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
}
