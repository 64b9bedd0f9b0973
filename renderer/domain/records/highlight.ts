/** Finds the filter matches to highlight in record keys and values. */

import type { RecordMatch } from '#contract/kafka/messages'
import type { Condition } from '#contract/types/condition'
import { alternativesOf } from '#logic/filter/condition'
import { findMatches, type Match, toSearchSource } from '#logic/records/text-matches'

/** Maximum number of highlighted matches in one text. */
const MAX_MATCHES = 50
/** A user's regular expression runs in the UI only on texts for which it needs at most about this many steps. */
const MAX_STEPS = 2e7

interface HighlightPattern {
  readonly source: string
  /** The length of the longest text that the pattern may search. */
  readonly maxLength: number
}

/** Returns the matches in a text, in order. */
export type Highlighter = (text: string, part: RecordMatch['part']) => readonly Match[]

export const NO_HIGHLIGHT: Highlighter = () => []

/** Creates a highlighter from the free-text searches and from the conditions that target the key, the value or a header. */
export function createHighlighter(conditions: readonly Condition[], isCaseSensitive: boolean): Highlighter {
  const patterns = {
    key: listPatterns(conditions, 'key', isCaseSensitive),
    value: listPatterns(conditions, 'value', isCaseSensitive),
    header: listPatterns(conditions, 'header', isCaseSensitive),
  }
  if (Object.values(patterns).flat().length === 0) return NO_HIGHLIGHT
  return (text, part) => {
    const sources = patterns[part]
      .filter(({ maxLength }) => text.length <= maxLength)
      .map(({ source }) => source)
    return sources.length === 0
      ? []
      : findMatches(text, sources.join('|'), { isCaseSensitive, limit: MAX_MATCHES })
  }
}

function listPatterns(
  conditions: readonly Condition[],
  part: RecordMatch['part'],
  isCaseSensitive: boolean,
): HighlightPattern[] {
  return conditions
    .flatMap(alternativesOf)
    .filter(({ target, isNegated }) => !isNegated && (target.type === 'any' || target.type === part))
    .flatMap((condition) => patternsOf(condition, isCaseSensitive))
    .filter(({ maxLength }) => maxLength >= 1)
}

function patternsOf({ operator, value }: Condition, isCaseSensitive: boolean): HighlightPattern[] {
  if (value === '') return []
  if (operator === 'matches') return [{ source: `(?:${value})`, maxLength: findMaxLength(value) }]
  if (operator !== 'contains' && operator !== 'equals') return []
  const source = toSearchSource(value, isCaseSensitive)
  return [{ source, maxLength: Number.POSITIVE_INFINITY }]
}

/**
 * Returns the length of text up to which a search stays below `MAX_STEPS`. Each repetition multiplies the steps by the
 * length, and each choice by its ways. A repeated group with a choice or a repetition can take exponential time.
 */
function findMaxLength(pattern: string): number {
  // What remains are the signs of the structure. A reference to a group costs as much as a repetition.
  const signs = pattern
    .replaceAll(/\\(?:[pPu]\{[\w=]*\}|[^])/g, (escape) => (/^\\[1-9k]/.test(escape) ? 'x*' : 'x'))
    .replaceAll(/\[[^\]]*\]?/g, 'x')
    .replaceAll(/(?<=[(*+?}])\?/g, '')
  const count = (sign: RegExp) => signs.match(sign)?.length ?? 0
  const optionalCount = count(/\?/g)
  const barCount = count(/\|/g)
  const repeatCount = count(/[*+{]/g)
  if (/\)[*+{]/.test(signs) && (optionalCount + barCount + repeatCount > 1 || /\)\{\d{3}/.test(signs)))
    return 0
  const wayCount = 2 ** optionalCount * Math.min(2 ** barCount, (barCount + 1) ** (count(/\(/g) + 1))
  // A short fixed count has one way, and the search never returns to a repetition at the end.
  const openCount = repeatCount - count(/\{\d\d?\}|[*+]$/g)
  return (MAX_STEPS / wayCount) ** (1 / (openCount + 1))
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
