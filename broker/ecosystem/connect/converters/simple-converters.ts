/** The converters for strings, bytes, numbers and headers. */
import { isUtf8 } from 'node:buffer'
import {
  DataError,
  formatJavaText,
  isArray,
  isMap,
  NULL_DATA,
  OPTIONAL_STRING_SCHEMA,
  type PrimitiveType,
  readAnyText,
  type Schema,
  STRING_SCHEMA,
  Struct,
  type Value,
  writeAnyText,
  writeReadableJson,
} from '../../../data/serde/index.ts'
import { readInt64, writeInt64 } from '../../../protocol/index.ts'
import type { Converter, ConverterPlugin } from '../plugin.ts'

const OPTIONAL_BYTES_SCHEMA: Schema = { type: 'bytes', optional: true }
/** A header that was read as bytes is written as it came. Other bytes are base64, as in Java. */
const BINARY_HEADER_SCHEMA: Schema = { ...OPTIONAL_BYTES_SCHEMA }

function plugin(name: string, converter: Converter, config: ConverterPlugin['config'] = []): ConverterPlugin {
  return {
    type: 'converter',
    name: `org.apache.kafka.connect.${name}Converter`,
    config,
    create: () => converter,
  }
}

function fixedSize(
  name: string,
  { type, sizeBytes }: { readonly type: PrimitiveType; readonly sizeBytes: number },
  codec: { read(bytes: Buffer): Value; write(bytes: Buffer, value: number | bigint): unknown },
): ConverterPlugin {
  const schema: Schema = { type, optional: true }
  return plugin(`converters.${name}`, {
    toBytes: ({ schema: actualSchema, value }) => {
      if (value === null) return null
      const fits =
        type === 'boolean'
          ? typeof value === 'boolean'
          : typeof value === 'number' || typeof value === 'bigint'
      if (!fits || (actualSchema?.type ?? type) !== type)
        throw new DataError(`${name}Converter needs a value of the type ${type}.`)
      const bytes = Buffer.alloc(sizeBytes)
      codec.write(bytes, typeof value === 'bigint' ? value : Number(value))
      return bytes
    },
    toData: (bytes) => {
      if (bytes === null || bytes.length === sizeBytes) return { schema, value: bytes && codec.read(bytes) }
      throw new DataError(`${name}Converter needs ${sizeBytes} bytes, not ${bytes.length}.`)
    },
  })
}

/** The plugins. */
export const SIMPLE_CONVERTERS: readonly ConverterPlugin[] = [
  plugin(
    'storage.String',
    {
      toBytes: ({ schema, value }) => (value === null ? null : writeAnyText(formatJavaText(schema, value))),
      toData: (bytes) => ({ schema: OPTIONAL_STRING_SCHEMA, value: bytes && readAnyText(bytes) }),
    },
    [{ name: 'converter.encoding', default: 'UTF-8', choices: ['UTF-8', 'UTF8'], doc: 'The character set.' }],
  ),
  plugin('converters.ByteArray', {
    toBytes: ({ value }) => {
      if (value === null || Buffer.isBuffer(value)) return value
      throw new DataError(
        'ByteArrayConverter needs bytes. Use StringConverter for text, or JsonConverter for structured data.',
      )
    },
    toData: (bytes) => ({ schema: OPTIONAL_BYTES_SCHEMA, value: bytes }),
  }),
  // Java guesses a type from the text of a header, which turns 007 into 7. Loupe keeps the text.
  plugin('storage.SimpleHeader', {
    toBytes: ({ schema, value }) => {
      if (value === null) return null
      if (schema === BINARY_HEADER_SCHEMA && Buffer.isBuffer(value)) return value
      const hasParts = value instanceof Struct || isMap(value) || isArray(value)
      return Buffer.from(hasParts ? writeReadableJson(schema, value) : formatJavaText(schema, value))
    },
    toData: (bytes) => {
      if (bytes === null) return NULL_DATA
      return isUtf8(bytes)
        ? { schema: STRING_SCHEMA, value: bytes.toString() }
        : { schema: BINARY_HEADER_SCHEMA, value: bytes }
    },
  }),
  fixedSize(
    'Boolean',
    { type: 'boolean', sizeBytes: 1 },
    { read: (bytes) => bytes[0] !== 0, write: (bytes, value) => bytes.writeInt8(Number(value)) },
  ),
  fixedSize(
    'Short',
    { type: 'int16', sizeBytes: 2 },
    { read: (bytes) => bytes.readInt16BE(), write: (bytes, value) => bytes.writeInt16BE(Number(value)) },
  ),
  fixedSize(
    'Integer',
    { type: 'int32', sizeBytes: 4 },
    { read: (bytes) => bytes.readInt32BE(), write: (bytes, value) => bytes.writeInt32BE(Number(value)) },
  ),
  fixedSize(
    'Long',
    { type: 'int64', sizeBytes: 8 },
    {
      read: (bytes) => readInt64(bytes, 0),
      write: (bytes, value) => writeInt64(bytes, 0, typeof value === 'bigint' ? value : BigInt(value)),
    },
  ),
  fixedSize(
    'Float',
    { type: 'float32', sizeBytes: 4 },
    { read: (bytes) => bytes.readFloatBE(), write: (bytes, value) => bytes.writeFloatBE(Number(value)) },
  ),
  fixedSize(
    'Double',
    { type: 'float64', sizeBytes: 8 },
    { read: (bytes) => bytes.readDoubleBE(), write: (bytes, value) => bytes.writeDoubleBE(Number(value)) },
  ),
]
