/**
 * Parses the text that the user enters in the filter box of a list. A row must contain every word of the filter, but
 * `-word` excludes the rows that contain `word`. Quotes group a phrase: `"two words"`. Each list also defines its own
 * keywords, and operators such as `size:>10MB`.
 */

import { formatNames, matchesFilter, readNumber, readSize } from '#broker/data'

/**
 * The result of parsing one filter token (a word, keyword or operator): a row predicate or an error message. An
 * incomplete token has neither.
 */
export interface FilterCondition<Row> {
  readonly test?: (row: Row) => boolean
  /**
   * True if the predicate needs statistics that are loaded lazily, such as the lag. The list must then load these
   * statistics for all rows.
   */
  readonly needsStats?: boolean
  readonly problem?: string
}

export interface FilterLanguage<Row, Condition extends FilterCondition<Row>> {
  readonly keywords: Readonly<Record<string, Condition>>
  /**
   * Maps each operator name to a function that parses the operand. For incomplete input such as `size:>`, the function
   * returns no predicate, so all rows match.
   */
  readonly operators: Readonly<Record<string, (value: string) => Condition | FilterCondition<Row>>>
  /** Returns the searchable text of a row. */
  readonly textOf: (row: Row) => string
}

export interface Filter<Row, Condition extends FilterCondition<Row> = FilterCondition<Row>> {
  readonly test: (row: Row) => boolean
  readonly needsStats: boolean
  /** The reason why the filter is invalid, or null. */
  readonly problem: string | null
  readonly conditions: readonly (Condition | FilterCondition<Row>)[]
}

/** A predefined filter that the `QuickFilters` component offers. */
export interface FilterPreset {
  readonly label: string
  readonly filter: string
}

/** Splits the filter text into tokens. For example, `rf:<3 "two words"` has two tokens. */
export function tokenizeFilter(text: string): readonly string[] {
  return text.match(/-?"[^"]*"?|\S+/g) ?? []
}

export function parseFilter<Row, Condition extends FilterCondition<Row>>(
  text: string,
  language: FilterLanguage<Row, Condition>,
): Filter<Row, Condition> {
  const conditions = tokenizeFilter(text).map((token) => parseToken(token, language))
  return {
    test: (row) => conditions.every((condition) => condition.test?.(row) ?? true),
    needsStats: conditions.some((condition) => condition.needsStats === true),
    problem: conditions.find((condition) => condition.problem !== undefined)?.problem ?? null,
    conditions,
  }
}

function parseToken<Row, Condition extends FilterCondition<Row>>(
  token: string,
  language: FilterLanguage<Row, Condition>,
): Condition | FilterCondition<Row> {
  const { keywords, operators, textOf } = language
  const wordCondition = (text: string, isExcluded: boolean): FilterCondition<Row> => ({
    test: (row) => matchesFilter(textOf(row), text) !== isExcluded,
  })
  const quotedMatch = /^(-?)"([^"]*)"?$/.exec(token)
  if (quotedMatch !== null) return wordCondition(quotedMatch[2] ?? '', quotedMatch[1] === '-')
  const keywordCondition = ownValue(keywords, token.toLowerCase())
  if (keywordCondition !== undefined) return keywordCondition
  const operatorMatch = /^([a-z-]+):(.*)$/i.exec(token)
  if (operatorMatch === null)
    return token.startsWith('-') && token.length > 1
      ? wordCondition(token.slice(1), true)
      : wordCondition(token, false)
  const name = (operatorMatch[1] ?? '').toLowerCase().replace('-', '')
  const createCondition = ownValue(operators, name)
  if (createCondition !== undefined) return createCondition(operatorMatch[2] ?? '')
  return { problem: `Unknown operator ${name}. Use ${formatNames(Object.keys(operators))}.` }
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
): (value: string) => FilterCondition<Row> {
  return (value) => {
    if (/^[<>=]*$/.test(value)) return {}
    const matchesComparison = parseComparison(value, name === 'size' ? readSize : readNumber)
    if (matchesComparison === null)
      return { problem: `${name}:${value} is not a comparison. Example: ${name}:>10.` }
    return {
      needsStats: options.needsStats,
      test: (row) => {
        const rowValue = options.valueOf(row)
        return rowValue !== null && rowValue !== undefined && matchesComparison(rowValue)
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
}): (value: string) => FilterCondition<Row> {
  return (value) => {
    if (value === '') return {}
    return {
      needsStats: options.needsStats,
      test: (row) => options.valueOf(row).some((text) => matchesFilter(text, value)),
    }
  }
}

function parseComparison(text: string, read: typeof readNumber): ((value: number) => boolean) | null {
  const match = /^(<=|>=|<|>|=)?(.+)$/.exec(text)
  const operand = read(match?.[2] ?? '').value
  if (match === null || operand === undefined) return null
  switch (match[1]) {
    case '<':
      return (value) => value < operand
    case '<=':
      return (value) => value <= operand
    case '>':
      return (value) => value > operand
    case '>=':
      return (value) => value >= operand
    default:
      return (value) => value === operand
  }
}
