/** Reads and changes the tags in the text of a schema: `findTags` and `POST …/tags` of Confluent's REST API. */
import { z } from 'zod'
import { compactJson } from '../../serde/exact-json.ts'
import { RegistryError } from '../registry-error.ts'
import { SchemaInput, type StoredSchema } from '../registry-types.ts'
import { applyEdits } from '../text-edit.ts'
import { avroTargets, jsonSchemaTargets } from './json-targets.ts'
import { protobufTargets, withMetaImport } from './protobuf-targets.ts'

/** Maximum number of records and fields per list in a request. The schema is parsed again for each one. */
const MAX_TAGGED_ENTITIES = 200

const EntityTags = z.object({
  schemaEntity: z.object({ entityPath: z.string(), entityType: z.string().toLowerCase() }),
  tags: z.array(z.string()),
})
type EntityTags = z.infer<typeof EntityTags>

/** The body of `POST …/tags`. */
export const TagRequest = z.object({
  newVersion: z.number().int().nullish(),
  tagsToAdd: z.array(EntityTags).max(MAX_TAGGED_ENTITIES).nullish(),
  tagsToRemove: z.array(EntityTags).max(MAX_TAGGED_ENTITIES).nullish(),
  metadata: SchemaInput.shape.metadata,
  ruleSet: SchemaInput.shape.ruleSet,
  rulesToMerge: SchemaInput.shape.ruleSet,
  rulesToRemove: z.array(z.string()).nullish(),
})
export type TagRequest = z.infer<typeof TagRequest>

type Source = Pick<StoredSchema, 'schema' | 'schemaType'>

const TARGETS = { AVRO: avroTargets, JSON: jsonSchemaTargets, PROTOBUF: protobufTargets }

/** Returns the records and fields with one of these tags. `*` matches all tags. */
export function findTags(
  { schema, schemaType }: Source,
  requestedTags: readonly string[],
): readonly EntityTags[] {
  return TARGETS[schemaType](schema)
    .filter(({ tags }) => tags.some((tag) => requestedTags.includes('*') || requestedTags.includes(tag)))
    .map(({ entityPath, entityType, tags }) => ({
      schemaEntity: { entityPath, entityType },
      tags: [...tags],
    }))
}

/** Returns the text with the changed tags. @throws RegistryError 42201 for an unknown path. */
export function changeTags(
  { schema, schemaType }: Source,
  request: Pick<TagRequest, 'tagsToAdd' | 'tagsToRemove'>,
): string {
  let text = schemaType === 'PROTOBUF' ? schema : compactJson(schema)
  const change = (
    { entityPath, entityType }: EntityTags['schemaEntity'],
    update: (tags: readonly string[]) => readonly string[],
  ) => {
    const path = entityPath.replace(/^\./, '')
    const target = TARGETS[schemaType](text).find(
      (one) => one.entityPath === path && one.entityType === entityType,
    )
    if (target === undefined)
      throw new RegistryError(42201, `The schema has no ${entityType} with the path ${entityPath}.`)
    const tags = update(target.tags)
    if (tags.length > 0 || target.tags.length > 0) text = applyEdits(text, target.setTags(tags))
  }
  for (const { schemaEntity, tags } of request.tagsToAdd ?? [])
    change(schemaEntity, (old) => [...new Set([...old, ...tags])])
  for (const { schemaEntity, tags } of request.tagsToRemove ?? [])
    change(schemaEntity, (old) => old.filter((tag) => !tags.includes(tag)))
  return schemaType === 'PROTOBUF' ? withMetaImport(text) : text
}
