/**
 * Reads and changes the tags in the text of a schema. Implements `findTags` and `POST …/tags` of Confluent's REST API.
 */
import { z } from 'zod'
import { SchemaInput, type StoredSchema } from '../../../client/index.ts'
import { compactJson } from '../../../data/serde/index.ts'
import { RegistryError } from '../registry-error.ts'
import { applyEdits } from '../text-edit.ts'
import { avroTargets, jsonSchemaTargets } from './json-targets.ts'
import { protobufTargets, withMetaImport } from './protobuf-targets.ts'

/**
 * Maximum length of `tagsToAdd` and `tagsToRemove`. The limit exists because the schema is parsed again for each entry.
 */
const MAX_TAGGED_ENTITIES = 200

const EntityTags = z.object({
  schemaEntity: z.object({ entityPath: z.string(), entityType: z.string().toLowerCase() }),
  tags: z.array(z.string()),
})
type EntityTags = z.infer<typeof EntityTags>

/** The request body of `POST …/tags`. */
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

const TARGET_FINDERS = { AVRO: avroTargets, JSON: jsonSchemaTargets, PROTOBUF: protobufTargets }

/** Returns the schema's record types and fields that have one of `requestedTags`. `*` matches all tags. */
export function findTags(
  { schema, schemaType }: Source,
  requestedTags: readonly string[],
): readonly EntityTags[] {
  return TARGET_FINDERS[schemaType](schema)
    .filter(({ tags }) => tags.some((tag) => requestedTags.includes('*') || requestedTags.includes(tag)))
    .map(({ entityPath, entityType, tags }) => ({
      schemaEntity: { entityPath, entityType },
      tags: [...tags],
    }))
}

/**
 * Adds and removes the requested tags, and returns the new schema text. @throws RegistryError 42201 for an unknown
 * path.
 */
export function changeTags(
  { schema, schemaType }: Source,
  request: Pick<TagRequest, 'tagsToAdd' | 'tagsToRemove'>,
): string {
  let text = schemaType === 'PROTOBUF' ? schema : compactJson(schema)
  const updateTags = (
    { entityPath, entityType }: EntityTags['schemaEntity'],
    update: (tags: readonly string[]) => readonly string[],
  ) => {
    const path = entityPath.replace(/^\./, '')
    const target = TARGET_FINDERS[schemaType](text).find(
      (candidate) => candidate.entityPath === path && candidate.entityType === entityType,
    )
    if (target === undefined)
      throw new RegistryError(42201, `The schema has no ${entityType} with the path ${entityPath}.`)
    const tags = update(target.tags)
    if (tags.length > 0 || target.tags.length > 0) text = applyEdits(text, target.setTags(tags))
  }
  for (const { schemaEntity, tags } of request.tagsToAdd ?? [])
    updateTags(schemaEntity, (oldTags) => [...new Set([...oldTags, ...tags])])
  for (const { schemaEntity, tags } of request.tagsToRemove ?? [])
    updateTags(schemaEntity, (oldTags) => oldTags.filter((tag) => !tags.includes(tag)))
  return schemaType === 'PROTOBUF' ? withMetaImport(text) : text
}
