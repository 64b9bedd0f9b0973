/**
 * A schema with all that its registry says about it. Whatever moves schemas uses this model, so that no field gets
 * lost unseen.
 */
import { z } from 'zod'
import { type OpenFields, withoutFields } from './open-fields.ts'

/** A new version that omits one of these can inherit it from the previous version. */
export const CONTRACT_FIELDS = ['metadata', 'ruleSet']

/** They say where and when a registry has stored a schema, so another place has its own. */
const PLACE_FIELDS = ['subject', 'version', 'id', 'guid', 'ts', 'deleted', 'maxId']

/** What a registry stores of a schema, wherever it stores it. */
export interface WholeSchema {
  readonly type: 'AVRO' | 'JSON' | 'PROTOBUF'
  readonly text: string
  readonly references: readonly {
    readonly name: string
    readonly subject: string
    readonly version: number
  }[]
  /** `metadata`, `ruleSet` and the fields that Loupe does not know. In a request, an empty one prevents inheriting. */
  readonly attachments?: OpenFields | undefined
}

const SchemaFields = z.looseObject({
  schema: z.string(),
  schemaType: z.enum(['AVRO', 'JSON', 'PROTOBUF']).nullish(),
  references: z.array(z.object({ name: z.string(), subject: z.string(), version: z.int() })).nullish(),
})

/** The answer to a request for an id. */
export const SchemaReply = SchemaFields.transform(toWholeSchema)

/** The answer to a request for a version. `guid` is null if the registry has none. */
export const VersionReply = SchemaFields.extend({
  version: z.int(),
  id: z.int(),
  guid: z.string().nullish(),
}).transform((reply) => ({
  ...toWholeSchema(reply),
  version: reply.version,
  id: reply.id,
  guid: reply.guid ?? null,
}))

/** A version of a subject. */
export type RegisteredVersion = Readonly<z.output<typeof VersionReply>>

/** The body of a request that registers, looks up or checks a schema. */
export function toSchemaBody({ type, text, references, attachments }: WholeSchema) {
  return { ...attachments, schema: text, schemaType: type, references }
}

/** Returns attachments with which a new version inherits nothing from `previous`. */
export function withoutInheriting(
  attachments: OpenFields | undefined,
  previous: OpenFields | undefined,
): OpenFields {
  const inheritedNames = CONTRACT_FIELDS.filter((name) => previous?.[name] !== undefined)
  // Only these are sent, because a registry without data contracts can refuse the fields.
  return { ...Object.fromEntries(inheritedNames.map((name) => [name, {}])), ...attachments }
}

/** Returns the names of the attachments that Loupe does not know. */
export function listUnknownFields({ attachments = {} }: Pick<WholeSchema, 'attachments'>): string[] {
  return Object.keys(withoutFields(attachments, CONTRACT_FIELDS))
}

function toWholeSchema({ schema, schemaType, references, ...others }: z.output<typeof SchemaFields>) {
  return {
    type: schemaType ?? 'AVRO',
    text: schema,
    references: references ?? [],
    attachments: withoutFields(others, PLACE_FIELDS),
  }
}
