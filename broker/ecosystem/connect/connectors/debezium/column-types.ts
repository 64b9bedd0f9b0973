/** The column types that Debezium maps in the same way for all databases. */
import {
  Decimal,
  LOGICAL_NAMES,
  type PrimitiveType,
  type Schema,
  Struct,
  type StructSchema,
  VARIABLE_DECIMAL_NAME,
  type Value,
} from '../../../../data/serde/index.ts'
import type { Settings } from '../../settings.ts'

/** The schema of a column, and the function that reads the text of its values. */
export interface ColumnType {
  readonly schema: Schema
  readonly parse: (text: string) => Value
  /** The values of which Debezium's type cannot hold everything, and what it drops. */
  readonly loss?: { readonly pattern: RegExp; readonly text: string }
}

/** Returns the schema of one of Debezium's semantic types, such as `time.Date`. */
export function semanticSchema(
  type: PrimitiveType,
  name: string,
  parameters?: Readonly<Record<string, string>>,
): Schema {
  return { type, name: `io.debezium.${name}`, version: 1, parameters }
}

const VARIABLE_DECIMAL: StructSchema = {
  type: 'struct',
  name: VARIABLE_DECIMAL_NAME,
  version: 1,
  doc: 'Variable scaled decimal',
  fields: [
    { name: 'scale', schema: { type: 'int32' } },
    { name: 'value', schema: { type: 'bytes' } },
  ],
}

const SPECIAL_NUMBERS = new Map([
  ['NaN', 'NAN'],
  ['Infinity', 'POSITIVE_INFINITY'],
  ['-Infinity', 'NEGATIVE_INFINITY'],
])

/** Applies `decimal.handling.mode`. A column without a scale keeps the scale of each value. */
export function decimalType(
  settings: Settings,
  size: { readonly scale: number; readonly precision: number | null } | null,
): ColumnType {
  const mode = settings.text('decimal.handling.mode')
  if (mode === 'double') return { schema: { type: 'float64' }, parse: Number }
  if (mode === 'string')
    return { schema: { type: 'string' }, parse: (text) => SPECIAL_NUMBERS.get(text) ?? text }
  if (size === null)
    return {
      schema: VARIABLE_DECIMAL,
      parse: (text) => {
        if (SPECIAL_NUMBERS.has(text)) return null
        const decimal = Decimal.parse(text.includes('.') ? text.replace(/\.?(?<!0)0*$/, '') : text)
        return new Struct(VARIABLE_DECIMAL, [decimal.scale, decimal.toBytes()])
      },
    }
  const parameters = {
    scale: String(size.scale),
    ...(size.precision === null ? {} : { 'connect.decimal.precision': String(size.precision) }),
  }
  return {
    schema: { type: 'bytes', name: LOGICAL_NAMES.decimal, version: 1, parameters },
    parse: (text) => (SPECIAL_NUMBERS.has(text) ? null : Decimal.parse(text).withScale(size.scale)),
  }
}

/** Applies `binary.handling.mode`. */
export function binaryType(settings: Settings, toBytes: (text: string) => Buffer): ColumnType {
  const mode = settings.text('binary.handling.mode')
  if (mode === 'bytes') return { schema: { type: 'bytes' }, parse: toBytes }
  const encode = (bytes: Buffer) => bytes.toString(mode === 'hex' ? 'hex' : 'base64')
  const toUrlSafe = (text: string) =>
    mode === 'base64-url-safe' ? text.replaceAll('+', '-').replaceAll('/', '_') : text
  return { schema: { type: 'string' }, parse: (text) => toUrlSafe(encode(toBytes(text))) }
}
