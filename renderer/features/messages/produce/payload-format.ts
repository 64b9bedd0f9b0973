/** Describes the formats in the Produce panel. */

import { FORMATS, type FormatName } from '#contract/payload-formats'
import { formatLabel } from '../payload-formats.ts'

/** Returns true for the binary formats whose text is JSON. */
export function isJsonFormat(format: FormatName | undefined): boolean {
  return format !== undefined && FORMATS[format].kind === 'json'
}

/** Returns a sentence that says what the user can enter for a value without a schema. */
export function describeExpectedText(format: FormatName = 'text'): string {
  if (format === 'text' || format === 'auto') return 'JSON or any text.'
  return `${isJsonFormat(format) ? 'JSON' : 'The value'}, to be sent as ${formatLabel(format)}.`
}

/** Returns a warning if automatic detection will not recognise the value. It needs a map whose first key is a word. */
export function describeUndetectedValue(text: string, format: FormatName = 'text'): string | null {
  return isJsonFormat(format) &&
    FORMATS[format].detectedBy !== undefined &&
    /^\s*([^\s{]|\{\s*(\}|"[^A-Za-z_@$]))/.test(text)
    ? `Loupe detects ${formatLabel(format)} only in maps with named fields. To see this value decoded, select the format in Options.`
    : null
}
