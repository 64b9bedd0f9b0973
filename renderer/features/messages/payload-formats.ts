/** The formats that the user selects to decode keys and values. */
import {
  type DecodedFormat,
  FORMATS,
  FormatName,
  type PayloadFormat,
  type PayloadFormats,
} from '#contract/payload-formats'

/** Returns true for the formats of windowed keys. They wrap a key, which can have a schema. */
export function isWindowFormat(format: PayloadFormat | undefined): boolean {
  return typeof format === 'string' && FORMATS[format].kind === 'window'
}

/** Returns the formats that the user can select for keys or for values. */
export function listFormatOptions(
  part: 'key' | 'value',
): readonly { readonly value: FormatName; readonly label: string }[] {
  return FormatName.options
    .filter((format) => part === 'key' || !isWindowFormat(format))
    .map((value) => ({ value, label: FORMATS[value].label }))
}

export function formatLabel(format: PayloadFormat | DecodedFormat): string {
  if (format === 'connect') return 'Kafka Connect JSON'
  if (typeof format === 'string') return FORMATS[format].label
  if ('avroFiles' in format)
    return format.container === undefined ? `Avro, ${format.message}` : FORMATS['avro-container'].label
  return 'files' in format ? `Protobuf, ${format.message}` : format.name
}

/** Returns true if the key or value format is not `auto`. */
export function hasExplicitFormat({ key, value }: PayloadFormats): boolean {
  return key !== 'auto' || value !== 'auto'
}
