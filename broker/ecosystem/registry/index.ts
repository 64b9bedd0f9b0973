/** What the app and the command use of the schema registry, besides its REST API. */
export { checkCompatibility, type VersionProblem } from './check-compatibility.ts'
export { avroFormat } from './formats/avro/avro-format.ts'
export { walkAvroNames } from './formats/avro/avro-outline.ts'
export { descriptorSetToFiles } from './formats/protobuf/descriptor-set.ts'
export { describeTypeChange, type Incompatibility, type ParsedSchema } from './formats/schema-format.ts'
export { schemaFormats } from './formats/schema-formats.ts'
export { encodeChange, type RegistryChange } from './registry-record.ts'
export { createSchemasTopic, SCHEMAS_TOPIC } from './schema-log.ts'
