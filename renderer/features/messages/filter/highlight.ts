/** Finds the filter matches to highlight in record keys and values. */
import { buildEscapedTextPattern } from '#contract/logic/escaped-text'
import { alternativesOf, type Condition } from '#contract/logic/filter/condition'

/** The range of a match in the text: `start` is inclusive, `end` is exclusive. */
export interface Match {
  readonly start: number
  readonly end: number
}

/** Maximum number of highlighted matches in one text. */
const MAX_MATCHES = 50

/** Returns the matches in a text, in order. */
export type Highlighter = (text: string, part: 'key' | 'value') => readonly Match[]

export const NO_HIGHLIGHT: Highlighter = () => []

/** Creates a highlighter from the free-text searches and from the conditions that target the record key or value. */
export function createHighlighter(conditions: readonly Condition[], isCaseSensitive: boolean): Highlighter {
  const patterns = {
    key: buildHighlightPattern(conditions, 'key', isCaseSensitive),
    value: buildHighlightPattern(conditions, 'value', isCaseSensitive),
  }
  if (patterns.key === null && patterns.value === null) return NO_HIGHLIGHT
  return (text, part) => {
    const pattern = patterns[part]
    if (pattern === null) return []
    const matches: Match[] = []
    for (const { index, 0: matchedText } of text.matchAll(pattern)) {
      if (matchedText !== '') matches.push({ start: index, end: index + matchedText.length })
      if (matches.length >= MAX_MATCHES) break
    }
    return matches
  }
}

function buildHighlightPattern(
  conditions: readonly Condition[],
  part: 'key' | 'value',
  isCaseSensitive: boolean,
): RegExp | null {
  const sources = conditions
    .flatMap(alternativesOf)
    .filter(({ target, isNegated }) => !isNegated && (target.type === 'any' || target.type === part))
    .flatMap((condition) => regexSourcesOf(condition, isCaseSensitive))
  if (sources.length === 0) return null
  try {
    return new RegExp(sources.join('|'), isCaseSensitive ? 'gu' : 'giu')
  } catch {
    return null // the scan reports invalid regular expressions to the user
  }
}

function regexSourcesOf({ operator, value }: Condition, isCaseSensitive: boolean): readonly string[] {
  if (value === '') return []
  if (operator === 'contains' || operator === 'equals')
    return [buildEscapedTextPattern(value, isCaseSensitive) ?? escapePattern(value)]
  return operator === 'matches' && isSafePattern(value) ? [`(?:${value})`] : []
}

/**
 * Returns true if the pattern has at most one `*`, `+` or `{` quantifier. A pattern with more quantifiers can cause
 * catastrophic backtracking, which would freeze the UI.
 */
function isSafePattern(pattern: string): boolean {
  return (pattern.match(/[*+{]/g) ?? []).length <= 1
}

function escapePattern(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|/]/g, String.raw`\$&`)
}

/** Maximum number of characters between a match and the start of its JSON property. */
const MAX_CHARS_BEFORE_MATCH = 48

/**
 * Returns the index at which a cell's text should start so that the match is visible: the start of the enclosing JSON
 * property, or a few characters before the match.
 */
export function previewStartIndex(text: string, match: Match | undefined): number {
  if (match === undefined) return 0
  const lookbackStart = Math.max(0, match.start - MAX_CHARS_BEFORE_MATCH)
  const textBeforeMatch = text.slice(lookbackStart, match.start)
  const propertyIndex = Math.max(textBeforeMatch.lastIndexOf(',"'), textBeforeMatch.lastIndexOf('{"'))
  if (propertyIndex >= 0)
    return lookbackStart + propertyIndex + 1 <= 1 ? 0 : lookbackStart + propertyIndex + 1
  return lookbackStart === 0 ? 0 : match.start - MAX_CHARS_BEFORE_MATCH / 4
}
