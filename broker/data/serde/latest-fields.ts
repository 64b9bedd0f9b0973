/** Lets conditions read an older payload as an application with a later version of its schema does. */

import { addLatestFields, hasSameRecord } from './avro/added-fields.ts'
import { findBytesNotation, lookInsideBytes } from './avro/avro-bytes.ts'
import { openTypeCodec, parseAvroSchema } from './avro/avro-codec.ts'
import { addLatestMessageFields, hasSameMessage } from './protobuf/added-fields.ts'
import type { SchemaCodec, SchemaText } from './schema-codec.ts'

/** True if `other` is a version of the same record type. One subject can have several types. */
export function isVersionOf(writer: SchemaText, other: SchemaText): boolean {
  if (writer.type !== other.type) return false
  return writer.type === 'AVRO'
    ? hasSameRecord(parseAvroSchema(writer), parseAvroSchema(other))
    : hasSameMessage(writer, other)
}

/**
 * Returns a codec whose texts for conditions have the fields that `writer.latest` has added. `decode` and `encode` stay those
 * of `codec`. Returns null if nothing was added.
 */
export function withLatestFields(codec: SchemaCodec, writer: SchemaText): SchemaCodec | null {
  const { latest } = writer
  if (latest === undefined) return null
  if (writer.type === 'PROTOBUF') return addLatestMessageFields(codec, { writer, latest })
  const latestType = lookInsideBytes(parseAvroSchema(latest))
  const extended = addLatestFields(lookInsideBytes(parseAvroSchema(writer)), latestType)
  if (extended === null) return null
  const reader = openTypeCodec(extended.type)
  const decode = (bytes: Buffer) => reader.decode(bytes)
  return {
    ...reader,
    decode: (bytes) => codec.decode(bytes),
    encode: (text) => codec.encode(text),
    describeText: () => codec.describeText(),
    possibleNames: () => codec.possibleNames(),
    bytesNotation: findBytesNotation(latestType) ?? codec.bytesNotation,
    decodeWithDefaults: decode,
    decodeWithAddedFields: decode,
    describeGeneratedText: () => {
      const generated = reader.describeGeneratedText?.() ?? null
      return generated && { ...generated, names: [...generated.names, ...extended.defaultTexts] }
    },
  }
}
