/** The registry's data types. Their names follow Confluent's REST API. */
import { z } from 'zod'

export const SCHEMA_TYPES = ['AVRO', 'JSON', 'PROTOBUF'] as const

export const LEVELS = [
  'NONE',
  'BACKWARD',
  'BACKWARD_TRANSITIVE',
  'FORWARD',
  'FORWARD_TRANSITIVE',
  'FULL',
  'FULL_TRANSITIVE',
] as const
/** A compatibility level. The levels without TRANSITIVE check only the latest version. */
export type CompatibilityLevel = (typeof LEVELS)[number]

export const MODES = ['READWRITE', 'READONLY', 'READONLY_OVERRIDE', 'IMPORT', 'FORWARD'] as const
export type RegistryMode = (typeof MODES)[number]

/** A reference to a schema in another subject. */
export const Reference = z.object({
  name: z.string(),
  subject: z.string(),
  version: z.number().int(),
})
export type Reference = z.infer<typeof Reference>

/** Some registries write null for an empty list. */
const References = z
  .array(Reference)
  .nullish()
  .transform((references) => references ?? [])

/** Metadata and rules are stored and returned; rules are not executed by the registry. */
const MetadataAndRules = {
  metadata: z.record(z.string(), z.unknown()).nullable().default(null),
  ruleSet: z.record(z.string(), z.unknown()).nullable().default(null),
}

/** The body of a request with a schema. */
export const SchemaInput = z.object({
  schema: z.string(),
  schemaType: z.string().default('AVRO'),
  references: References,
  ...MetadataAndRules,
  /** Only in mode IMPORT. */
  id: z.number().int().positive().nullable().default(null),
  version: z.number().int().nullable().default(null),
})
export type SchemaInput = z.infer<typeof SchemaInput>

/** A version of a subject as the topic stores it. */
export const StoredSchema = z.object({
  subject: z.string(),
  version: z.number().int(),
  id: z.number().int(),
  schemaType: z.enum(SCHEMA_TYPES).default('AVRO'),
  references: References,
  ...MetadataAndRules,
  schema: z.string(),
  /** True after a soft delete. */
  deleted: z.boolean().default(false),
})
export type StoredSchema = z.infer<typeof StoredSchema>

const OptionalObject = z.record(z.string(), z.unknown()).nullish()

/** Settings of a subject, of a context, or of the whole registry. */
export const RegistryConfig = z.looseObject({
  /** LENIENT accepts new properties in JSON Schemas that allow additional properties. */
  compatibilityPolicy: z.enum(['STRICT', 'LENIENT']).nullish(),
  compatibilityLevel: z.enum(LEVELS).nullish(),
  normalize: z.boolean().nullish(),
  /** Makes this subject an alias: requests for its versions go to the named subject. */
  alias: z.string().nullish(),
  /** Name of a metadata property. Only versions with the same value of this property are compared. */
  compatibilityGroup: z.string().nullish(),
  defaultMetadata: OptionalObject,
  overrideMetadata: OptionalObject,
  defaultRuleSet: OptionalObject,
  overrideRuleSet: OptionalObject,
})
export type RegistryConfig = z.infer<typeof RegistryConfig>
