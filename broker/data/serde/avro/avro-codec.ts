import { KafkaError } from '../../../protocol/index.ts'
import { parseJsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import type { FieldSelection } from '../field-selection.ts'
import { blankComments, parseExactJson } from '../json-text/exact-json.ts'
import type { SchemaCodec, SchemaText } from '../schema-codec.ts'
import { findBytesNotation, lookInsideBytes } from './avro-bytes.ts'
import { AvroCursor } from './avro-cursor.ts'
import { avroNames, describeAvroText, listDeclaredNames } from './avro-names.ts'
import { avroTextSchema } from './avro-text-schema.ts'
import type { AvroType } from './avro-type.ts'
import { AvroWriter } from './avro-writer.ts'
import { compileReader } from './compile-reader.ts'
import { encodeAvro } from './encode-avro.ts'
import { type NamedTypes, parseAvroType } from './parse-avro.ts'
import { selectAvro } from './select-avro.ts'

type AvroText = Pick<SchemaText, 'text' | 'references'>

/**
 * Creates a codec for the writer schema `schema`. Payloads are decoded with `readerSchema`, which defaults
 * to the writer schema. `notation` is `CodecOptions.decodesToAvroJson`, or `inside` for `looksInside`. @throws InvalidSchemaError.
 */
export function openAvroCodec(
  schema: AvroText,
  readerSchema: AvroText = schema,
  notation: boolean | 'inside' = false,
): SchemaCodec {
  const type = parseAvroSchema(schema)
  if (notation === 'inside') lookInsideBytes(type)
  return openTypeCodec(
    type,
    readerSchema === schema ? type : parseAvroSchema(readerSchema),
    notation === true,
  )
}

/** Like `openAvroCodec`, for parsed schemas. */
export function openTypeCodec(type: AvroType, readerType = type, isAvroJson = false): SchemaCodec {
  const readValue = compileReader(type, readerType, isAvroJson)
  // Confluent's serializers write the schema "bytes" without the length that Avro puts before the bytes.
  const hasNoLength = type.kind === 'bytes'
  const toCursor = (payload: Buffer) => {
    const bytes = hasNoLength ? withLength(payload) : payload
    return new AvroCursor(bytes, 0, bytes.length)
  }
  const compileSelection = (selection: FieldSelection) => {
    const readSelection = selectAvro(type, selection)
    return (bytes: Buffer) => readPayload(readSelection, toCursor(bytes))
  }
  return {
    decode: (bytes) => readPayload(readValue, toCursor(bytes)),
    encode: (text) => {
      const bytes = encodeAvro(type, parseJsonNode(text), isAvroJson)
      return hasNoLength ? bytes.subarray(new AvroCursor(bytes, 0, bytes.length).skipLengthPrefixed()) : bytes
    },
    describeText: () => avroTextSchema(type),
    possibleNames: () => (readerType === type ? avroNames(type) : null), // the defaults of a reader schema can add any text to a decoded value, so the names are then unknown
    declaredNames: () => listDeclaredNames(type),
    messageNames: [],
    bytesNotation: findBytesNotation(type),
    ...(readerType === type ? { compileSelection, describeGeneratedText: () => describeAvroText(type) } : {}),
  }
}

/** Parses a schema with its references. @throws InvalidSchemaError. */
export function parseAvroSchema({ text, references }: AvroText): AvroType {
  const namedTypes: NamedTypes = new Map()
  for (const reference of references) parseAvroType(parseExactJson(reference.text), namedTypes)
  return parseAvroType(parseExactJson(toAvroJson(text)), namedTypes)
}

/** Returns the JSON in the text of a schema. The text may contain comments, or be a primitive type without quotes. */
export function toAvroJson(text: string): string {
  const json = blankComments(text)
  return /^[a-z]+$/.test(json.trim()) ? JSON.stringify(json.trim()) : json
}

/** Returns the Avro encoding of the schema "bytes". */
export function withLength(bytes: Buffer): Buffer {
  const writer = new AvroWriter()
  writer.writeBytes(bytes)
  return writer.writtenBytes
}

/** Reads a whole payload. @throws PayloadError. */
export function readPayload<Result>(readValue: (cursor: AvroCursor) => Result, cursor: AvroCursor): Result {
  let result: Result
  try {
    result = readValue(cursor)
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    throw new PayloadError('The payload is too short: it does not contain all fields of the schema.')
  }
  const remainingBytes = cursor.limit - cursor.position
  if (remainingBytes === 0) return result
  throw new PayloadError(
    `The payload does not match the schema: there are ${remainingBytes} extra bytes after the value.`,
  )
}
