/** The supported schema formats, keyed by their `schemaType` in the REST API. */

import type { SchemaType } from '../../../data/serde/index.ts'
import { avroFormat } from './avro/avro-format.ts'
import { jsonSchemaFormat } from './json/json-schema-format.ts'
import { protobufFormat } from './protobuf/protobuf-format.ts'
import type { SchemaFormat } from './schema-format.ts'

/** The parser and the compatibility rules for each schema type. */
export const schemaFormats: Readonly<Record<SchemaType, SchemaFormat>> = {
  AVRO: avroFormat,
  JSON: jsonSchemaFormat,
  PROTOBUF: protobufFormat,
}
