/** Numbers as people and spreadsheets write them, such as `1,250.50` and `1 250,50`. */

/** The mark before the fraction of a number. */
export type DecimalMark = '.' | ','

/** A leading zero or plus sign makes a value text, because it belongs to a postal code or a phone number. */
export const TYPED_NUMBERS = {
  '.': /^[-−]?(0|[1-9]\d*|[1-9]\d{0,2}([,'’ \u00a0\u202f])\d{3}(\2\d{3})*)(\.\d+)?$/,
  // Four groups with points are an IP address.
  ',': /^(?!(?:\d{1,3}\.){3}\d{3}$)[-−]?(0|[1-9]\d*|[1-9]\d{0,2}([.'’ \u00a0\u202f])\d{3}(\2\d{3})*)(,\d+)?$/,
} as const satisfies Record<DecimalMark, RegExp>

/** Returns the number as JSON with all its digits, or null if the text is no number with this mark. */
export function readTypedNumber(text: string, mark: DecimalMark): string | null {
  if (!TYPED_NUMBERS[mark].test(text)) return null
  return text
    .replace('−', '-')
    .replace(mark === '.' ? /[^\d.-]/g : /[^\d,-]/g, '')
    .replace(',', '.')
}
