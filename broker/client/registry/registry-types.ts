/** The registry's data types. Their names follow Confluent's REST API. */
import { z } from 'zod'
import { COMPATIBILITY_LEVELS } from '../../model/index.ts'

/** The values of `schemaType`. */
export const SCHEMA_TYPES = ['AVRO', 'JSON', 'PROTOBUF'] as const

/** The modes that a subject or the registry can have. */
export const MODES = ['READWRITE', 'READONLY', 'READONLY_OVERRIDE', 'IMPORT', 'FORWARD'] as const
/** The mode of a subject or of the registry. It determines which writes are allowed. */
export type RegistryMode = (typeof MODES)[number]

/** A reference to a schema in another subject. */
export const Reference = z.object({
  name: z.string(),
  subject: z.string(),
  version: z.number().int(),
})
export type Reference = z.infer<typeof Reference>

/** A list of references. It accepts null, because some registries write null instead of an empty list. */
const References = z
  .array(Reference)
  .nullish()
  .transform((references) => references ?? [])

/**
 * The `metadata` and `ruleSet` fields of a schema. The registry stores and returns them, but does not execute the
 * rules.
 */
const MetadataAndRules = {
  metadata: z.record(z.string(), z.unknown()).nullable().default(null),
  ruleSet: z.record(z.string(), z.unknown()).nullable().default(null),
}

/** The body of a request that registers, looks up or checks a schema. */
export const SchemaInput = z.object({
  schema: z.string(),
  schemaType: z
    .string()
    .nullish()
    .transform((type) => type ?? 'AVRO'),
  references: References,
  ...MetadataAndRules,
  /** An explicit schema id. It is allowed only in `IMPORT` mode. Clients send -1 or 0 for none. */
  id: z
    .number()
    .int()
    .min(-1)
    .nullish()
    .transform((id) => (typeof id === 'number' && id > 0 ? id : null)),
  version: z.number().int().nullable().default(null),
})
export type SchemaInput = z.infer<typeof SchemaInput>

/** One version of a subject, as it is stored in the `_schemas` topic. */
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
  compatibilityLevel: z.enum(COMPATIBILITY_LEVELS).nullish(),
  normalize: z.boolean().nullish(),
  /** Makes this subject an alias of the named subject. Requests for versions are redirected to the named subject. */
  alias: z.string().nullish(),
  /**
   * The name of a metadata property. Compatibility checks compare only the versions that have the same value for this
   * property.
   */
  compatibilityGroup: z.string().nullish(),
  defaultMetadata: OptionalObject,
  overrideMetadata: OptionalObject,
  defaultRuleSet: OptionalObject,
  overrideRuleSet: OptionalObject,
})
export type RegistryConfig = z.infer<typeof RegistryConfig>
