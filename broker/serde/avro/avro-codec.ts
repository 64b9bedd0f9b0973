import { KafkaError } from '../../wire/kafka-error.ts'
import { parseExactJson } from '../exact-json.ts'
import { parseJsonNode } from '../json-node.ts'
import { PayloadError } from '../payload-error.ts'
import type { SchemaCodec, SchemaText } from '../schema-codec.ts'
import { AvroCursor } from './avro-cursor.ts'
import { avroNames } from './avro-names.ts'
import { avroTextSchema } from './avro-text-schema.ts'
import type { AvroType } from './avro-type.ts'
import { compileField } from './compile-field.ts'
import { compileReader } from './compile-reader.ts'
import { encodeAvro } from './encode-avro.ts'
import { type NamedTypes, parseAvroType } from './parse-avro.ts'

type AvroText = Pick<SchemaText, 'text' | 'references'>

/** `reader` is the reader schema. It defaults to the writer schema, `schema`. @throws InvalidSchemaError. */
export function openAvroCodec(schema: AvroText, reader: AvroText = schema): SchemaCodec {
  const type = parseAvroSchema(schema)
  const read = compileReader(type, reader === schema ? type : parseAvroSchema(reader))
  const compileFieldReader = (path: readonly string[]) => {
    const readField = compileField(type, path)
    return (bytes: Buffer) => readPayload(readField, bytes)
  }
  return {
    decode: (bytes) => readPayload(read, bytes),
    encode: (text) => encodeAvro(type, parseJsonNode(text)),
    describeText: () => avroTextSchema(type),
    names: () => (reader === schema ? avroNames(type) : null), // a reader schema can add defaults
    messages: [],
    ...(reader === schema ? { compileField: compileFieldReader } : {}),
  }
}

/** Parses a schema with its references. @throws InvalidSchemaError. */
export function parseAvroSchema({ text, references }: AvroText): AvroType {
  const namedTypes: NamedTypes = new Map()
  for (const reference of references) parseAvroType(parseExactJson(reference.text), namedTypes)
  // The name of a primitive type is valid without quotes.
  const json = /^[a-z]+$/.test(text.trim()) ? JSON.stringify(text.trim()) : text
  return parseAvroType(parseExactJson(json), namedTypes)
}

/** Reads a whole payload. @throws PayloadError. */
function readPayload<Result>(read: (cursor: AvroCursor) => Result, bytes: Buffer): Result {
  const cursor = new AvroCursor(bytes, 0, bytes.length)
  let result: Result
  try {
    result = read(cursor)
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    throw new PayloadError('The payload ends before all fields of the schema.')
  }
  const remainingBytes = bytes.length - cursor.position
  if (remainingBytes === 0) return result
  throw new PayloadError(
    `The payload does not match the schema: ${remainingBytes} more bytes follow the value.`,
  )
}
