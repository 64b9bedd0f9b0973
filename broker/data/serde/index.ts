/**
 * Converts keys, values and headers to text and to Connect's data model, without I/O. Callers pass in the schemas.
 *
 * A decoder shows what bytes and `Any` contain (`inner-bytes.ts`, ADR 43). Give the masker the decoded payload and not
 * only its text, because the payload lists the binary parts.
 */

export { lookInsideBytes } from './avro/avro-bytes.ts'
export { openAvroCodec, parseAvroSchema, toAvroJson } from './avro/avro-codec.ts'
export {
  CONTAINER_CODECS,
  canBeList,
  decodeContainer,
  encodeContainer,
  isAvroContainer,
  keepHeaderEntries,
  readContainerHeader,
  SYNC_BYTES,
  unpackContainer,
} from './avro/avro-container.ts'
export { AvroCursor } from './avro/avro-cursor.ts'
export { listDeclaredNames, listTypes } from './avro/avro-names.ts'
export { avroTextSchema } from './avro/avro-text-schema.ts'
export {
  type AvroType,
  type EnumType,
  type FixedType,
  nameOfType,
  PRIMITIVES,
  type RecordField,
  type RecordType,
} from './avro/avro-type.ts'
export { AvroWriter } from './avro/avro-writer.ts'
export { findDefaultProblem } from './avro/check-default.ts'
export { type AvroReader, compileReader } from './avro/compile-reader.ts'
export { encodeAvro, encodeDefault } from './avro/encode-avro.ts'
export { formatTime, parseLogicalTime, type TimeType } from './avro/logical-time.ts'
export { TIME_TYPES } from './avro/logical-type.ts'
export { type NamedTypes, namespaceOf, parseAvroType, toFullName } from './avro/parse-avro.ts'
export { chooseAvroType, openPlainAvroCodec } from './avro/plain-avro.ts'
export { hasWrappers } from './avro/union-text.ts'
export { FieldSelection, type SelectedNames } from './field-selection.ts'
export { cborCodec } from './formats/cbor.ts'
export { CHARACTER_SET_CODECS, startsWithUtf16Mark } from './formats/character-sets.ts'
export { FIXED_SIZE_CODECS } from './formats/fixed-size.ts'
export type { FormatCodec } from './formats/format-codec.ts'
export { gzipCodec } from './formats/gzip.ts'
export {
  decodeInternalRecord,
  type InternalFormat,
  internalFormatOfTopic,
  isInternalFormat,
} from './formats/internal-records.ts'
export { messagePackCodec } from './formats/message-pack.ts'
export { rawProtobufCodec } from './formats/raw-protobuf.ts'
export {
  decodeWindowedKey,
  detectWindowFormat,
  encodeWindowedKey,
  isWindowFormat,
  type WindowFormat,
  windowSizeBytes,
} from './formats/windowed-key.ts'
export { readXmlText, rewriteXml, xmlCodec } from './formats/xml.ts'
export {
  type ByteForm,
  type InnerParts,
  keepByteKinds,
  observeParts,
  withSourceForms,
} from './inner-bytes.ts'
export { entriesOf, itemsOf, pointerTo, stringsOf } from './json/json-reader.ts'
export { compilePattern, isValidPattern } from './json/property-pattern.ts'
export { childAt, SchemaDocuments, type SchemaLocation } from './json/schema-documents.ts'
export { assertMatchesMetaSchema, detectDraft, isModernDraft, type SchemaDraft } from './json/schema-draft.ts'
export {
  blankComments,
  compactJson,
  followPointer,
  isJsonObject,
  type JsonObject,
  type JsonValue,
  parseExactJson,
  parseExactly,
  sortedJson,
  stringifyExactly,
  toJsonValue,
} from './json-text/exact-json.ts'
export {
  CODES,
  findDigitsEnd,
  findScalarEnd,
  findStringEnd,
  findValueEnd,
  hasTextAt,
  INVALID,
  type JsonBytes,
  openJsonBytes,
  skipWhitespace,
} from './json-text/json-bytes.ts'
export { JsonSelector } from './json-text/select-json.ts'
export {
  emptyShape,
  inferShape,
  Kind,
  measureNumber,
  NUMBER_KINDS,
  numberTypeOf,
  type Shape,
  widenPrecision,
} from './json-text/shape.ts'
export { avroFormat, createAvroText, writeBlock } from './model/avro-format.ts'
export { compileAvroSchema, createAvroReader } from './model/avro-reader.ts'
export { ConnectEnvelopeCodec, type ConnectType } from './model/connect-envelope.ts'
export {
  CONNECT_TIME_TYPES,
  DECIMAL_NAME,
  readDecimalParameters,
  VARIABLE_DECIMAL_NAME,
} from './model/connect-types.ts'
export { ConnectError, DataError } from './model/data-error.ts'
export { formatJavaFloat, formatJavaText, toTimeMs } from './model/java-text.ts'
export { createEnvelopeReader, parseJsonBytes, wrapInEnvelope } from './model/json-envelope.ts'
export { jsonSchemaFormat, parseJsonSchema } from './model/json-schema-format.ts'
export { toObject } from './model/protobuf-format.ts'
export { compileMessage, createProtobufReader } from './model/protobuf-reader.ts'
export { createProtoText } from './model/protobuf-text.ts'
export { parseInteger, readJsonValue, readSchemalessJson } from './model/read-json.ts'
export { observeLosses, type ReadLoss } from './model/read-losses.ts'
export {
  cacheBySchema,
  type Data,
  type Field,
  findField,
  isArray,
  isMap,
  isUint64,
  LOGICAL_NAMES,
  NULL_DATA,
  OPTIONAL_STRING_SCHEMA,
  type PrimitiveType,
  type Schema,
  STRING_SCHEMA,
  Struct,
  type StructSchema,
  toUnsigned,
  type Value,
} from './model/schema.ts'
export type { SchemaFormat } from './model/schema-format.ts'
export { isPlaceholder, toPlaceholder, withPlaceholder } from './model/unavailable-values.ts'
export { type Envelope, hasNumericDecimals, rewriteEnvelope, writeEnvelope } from './model/write-envelope.ts'
export {
  createJsonWriter,
  quote,
  writeFloat,
  writeJsonSchema,
  writeReadableJson,
} from './model/write-json.ts'
export { openSchemaCodec } from './open-schema-codec.ts'
export type { AnyType } from './protobuf/any-types.ts'
export { isWellKnown } from './protobuf/fill-message-defaults.ts'
export { allMessages, encodeMessageIndexes, readMessageType } from './protobuf/message-indexes.ts'
export {
  isBuiltInImport,
  type ProtoFile,
  parseProtoFile,
  parseProtoFiles,
  parseVisibleImports,
} from './protobuf/parse-protobuf.ts'
export { type ProtoToken, protoTokens } from './protobuf/proto-tokens.ts'
export { openPlainProtobufCodec } from './protobuf/protobuf-codec.ts'
export { protobufFieldNames } from './protobuf/protobuf-names.ts'
export type { AnySchemas, SchemaCodec, SchemaText } from './schema-codec.ts'
export { InvalidSchemaError, type ReferencedSchema, type SchemaType } from './schema-source.ts'
export { shortestFloat } from './shortest-float.ts'
export { decodeTextPrefix, isJson, readText } from './text-decoder.ts'
export { resolveReference, sampleText, type TextSchema } from './text-schema.ts'
export { toDate, toEpochDay, toTimeOfDay } from './values/calendar.ts'
export {
  Decimal,
  type DecimalType,
  decimalToDouble,
  fitsDouble,
  formatDecimal,
  MAX_DECIMAL_DIGITS,
  powerOfTen,
  type Rounding,
  shiftDecimal,
} from './values/decimal.ts'
export { JavaRegex, type SearchLimiter } from './values/java-regex.ts'
export { compileTimePattern, type TimePattern } from './values/time-pattern.ts'
export { findTimeZone, type TimeZone, UTC } from './values/time-zone.ts'
export { readAnyText, readUtf8, writeAnyText } from './values/utf8-text.ts'
export { openCodecOfKey } from './vendor-codec.ts'
export {
  isVendorKey,
  parseVendorKey,
  readHeaderKey,
  readMessageName,
  readVendorKey,
  type VendorFrame,
} from './vendor-frame.ts'
