import { AppError } from '../errors.ts'
import type { RecordFilter } from '../messages.ts'
import { compareValues } from './compare-values.ts'
import { buildEscapedTextPattern } from './escaped-text.ts'
import { foldCase } from './letter-case.ts'

/**
 * Compiles the operator and value of a filter into a predicate on text. The services apply the predicate to complete
 * records, and the UI applies it to the rows that it has loaded.
 * @throws AppError with code `invalid-input` if the regular expression is invalid.
 */
export function compileTextPredicate({
  operator,
  value,
  isCaseSensitive,
}: Pick<RecordFilter, 'operator' | 'value' | 'isCaseSensitive'>): (text: string) => boolean {
  const normalizeCase = (text: string) => (isCaseSensitive ? text : foldCase(text))
  const searchText = normalizeCase(value)
  switch (operator) {
    case 'exists':
      return () => true
    case 'contains': {
      const source = buildEscapedTextPattern(value, isCaseSensitive)
      const escapedPattern = source === null ? null : parsePattern(source, isCaseSensitive)
      return (text) => normalizeCase(text).includes(searchText) || escapedPattern?.test(text) === true
    }
    case 'equals':
      return (text) => normalizeCase(text) === searchText || compareValues(text, value) === 0
    case 'less':
      return (text) => compareValues(text, value) < 0
    case 'atMost':
      return (text) => compareValues(text, value) <= 0
    case 'greater':
      return (text) => compareValues(text, value) > 0
    case 'atLeast':
      return (text) => compareValues(text, value) >= 0
    case 'matches': {
      const pattern = parsePattern(value, isCaseSensitive)
      return (text) => pattern.test(text)
    }
  }
}

function parsePattern(source: string, isCaseSensitive: boolean): RegExp {
  try {
    return new RegExp(source, isCaseSensitive ? 'u' : 'iu')
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message.replace(/^Invalid regular expression: /, '') : ''
    throw new AppError('invalid-input', `The regular expression is invalid: ${reason}`, { cause })
  }
}
