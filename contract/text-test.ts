import { compareValues } from './compare-values.ts'
import { AppError } from './errors.ts'
import { escapedTextPattern } from './escaped-text.ts'
import type { RecordFilter } from './messages.ts'

/**
 * Compiles the comparison of a filter. Services test complete records with it, and the UI tests loaded rows.
 * @throws AppError invalid-input for an invalid regular expression.
 */
export function compileTextTest({
  operator,
  value,
  isCaseSensitive,
}: Pick<RecordFilter, 'operator' | 'value' | 'isCaseSensitive'>): (text: string) => boolean {
  const fold = (text: string) => (isCaseSensitive ? text : text.toLowerCase())
  const searchText = fold(value)
  switch (operator) {
    case 'exists':
      return () => true
    case 'contains': {
      const source = escapedTextPattern(value, isCaseSensitive)
      const escaped = source === null ? null : parsePattern(source, isCaseSensitive)
      return (text) => fold(text).includes(searchText) || escaped?.test(text) === true
    }
    case 'equals':
      return (text) => fold(text) === searchText || compareValues(text, value) === 0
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
    throw new AppError('invalid-input', `The regular expression cannot be read: ${reason}`, { cause })
  }
}
