/**
 * Builds a regular expression that matches valid JSON objects whose fields fit the inferred types. Most values of a
 * topic are such objects, and matching them is several times faster than parsing them with `JsonScanner`. Each input
 * can match in only one way, which limits backtracking.
 */

import { Kind, type Shape } from '#broker/data/serde'
import { DOUBLE_DIGITS } from './shape.ts'

/** V8 does not optimize patterns that are much longer than this. */
const MAX_PATTERN_LENGTH = 16_000
const UNESCAPED_CHARS_PATTERN = String.raw`[^"\\\x00-\x1f]*`
const STRING_PATTERN = String.raw`"${UNESCAPED_CHARS_PATTERN}(?:\\["\\/bfnrt]${UNESCAPED_CHARS_PATTERN})*"`
/** Matches all dates from 1900 to 2099, except for February 29. */
const DATE_PATTERN = String.raw`(?:19|20)\d\d-(?!02-(?:29|3)|(?:0[469]|11)-31)(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])`
const TIME_PATTERN = String.raw`[T ](?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{1,6})?Z?`

/**
 * Returns the pattern for a shape, or null if the shape has no objects or the pattern would be too long. The pattern
 * does not match unusual values, such as long numbers or reordered fields.
 */
export function shapePattern(shape: Shape): RegExp | null {
  const source = objectPattern(shape)
  // Pattern cost: the names are plain words, and each text matches in only one way.
  return shape.kinds & Kind.object && source.length <= MAX_PATTERN_LENGTH ? new RegExp(`^${source}$`) : null
}

function objectPattern({ fields }: Shape): string {
  const members = fields
    .filter(({ name }) => /^[\w @-]+$/.test(name))
    .map(
      (field) =>
        String.raw`(?:"${field.name}": ?${valuePattern(field)}(?:, ?(?=")|(?=\}))|(?!"${field.name}"))`,
    )
  return String.raw`\{${members.join('')}\}`
}

function valuePattern(shape: Shape): string {
  const { kinds, items, hint } = shape
  const digits = Math.min(shape.digits, DOUBLE_DIGITS)
  const scale = Math.min(shape.scale, DOUBLE_DIGITS - digits - 1)
  const integerPattern = String.raw`-?(?:0|[1-9]\d{0,${digits - 1}})`
  const matchesTimes = !(kinds & Kind.text) && hint !== 'number'
  const alternatives = [
    kinds & Kind.text && STRING_PATTERN,
    kinds & Kind.timestamp && matchesTimes && `"${DATE_PATTERN}${TIME_PATTERN}"`,
    kinds & Kind.date && matchesTimes && `"${DATE_PATTERN}"`,
    kinds & Kind.fraction && digits > 0 && scale > 0 && String.raw`${integerPattern}\.\d{1,${scale}}`,
    kinds & Kind.integer && digits > 0 && integerPattern,
    kinds & Kind.boolean && 'true|false',
    kinds & Kind.object && objectPattern(shape),
    kinds & Kind.list && items && String.raw`\[(?:${valuePattern(items)}(?:, ?(?!\])|(?=\])))*\]`,
    'null',
  ]
  return `(?:${alternatives.filter(Boolean).join('|')})`
}
