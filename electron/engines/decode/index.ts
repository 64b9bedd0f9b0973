/**
 * Finds the format and the schema of a key or value, and decodes it with a codec of `broker/data/serde/` or a user's
 * decoder.
 */

export { isDecoder } from './decoder-plugin.ts'
export { LatestSchemas, readsValueFields } from './latest-schemas.ts'
export { describeLeftSettings } from './left-settings.ts'
export { openRegistry } from './open-registry.ts'
export { decodeAs, encodeAs, formatHex, isUtf8, openOwnCodec, openSchemaFiles } from './payload-format.ts'
export { RecordDecoder, type Storage, type TopicFormats } from './record-decoder.ts'
export { RegistryReader } from './registry-reader.ts'
export { checkRunsAtOnce, compileInSandbox, getErrorMessage, isValidScript, toExpression } from './sandbox.ts'
export {
  createSchemaCache,
  type Registries,
  type SchemaCache,
  type SchemaDecoder,
  SchemaDecoders,
} from './schema-decoders.ts'
export type { PayloadWithDecoder, Schemas } from './schema-matcher.ts'
export {
  type DecodedPayload,
  findSchemaPayload,
  findVendorPayload,
  type PayloadPart,
  type SchemaPayload,
} from './schema-payload.ts'
export { SchemaPreloader, type UnreadRecords } from './schema-preloader.ts'
export { forOneRead, type SchemaLoader, waitForSchemas } from './waiting-schemas.ts'
