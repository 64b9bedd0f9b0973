import { openAvroCodec } from './avro/avro-codec.ts'
import { openJsonCodec } from './json/json-codec.ts'
import { openProtobufCodec } from './protobuf/protobuf-codec.ts'
import type { CodecOptions, SchemaCodec, SchemaText } from './schema-codec.ts'

/**
 * Creates the codec for a schema. If `options` names an unknown Protobuf message type, `encode` and `describeText`
 * throw PayloadError. @throws InvalidSchemaError if the schema is invalid.
 */
export function openSchemaCodec(schema: SchemaText, options: CodecOptions = {}): SchemaCodec {
  switch (schema.type) {
    case 'AVRO':
      return options.looksInside
        ? openAvroCodec(schema, schema, 'inside')
        : openAvroCodec(schema, options.reader, options.decodesToAvroJson)
    case 'JSON':
      return openJsonCodec(schema)
    case 'PROTOBUF':
      return openProtobufCodec(schema, options)
  }
}
