/** Helpers that read the query parameters of registry requests and create responses. */

import { type StoredSchema, schemaGuid } from '../../client/index.ts'
import { type HttpReply, type HttpRequest, jsonReply } from '../../system/index.ts'

const CONTENT_TYPE_HEADER = { 'content-type': 'application/vnd.schemaregistry.v1+json' }

/** Creates a JSON response. `value` can be any JSON value. */
export function reply(value: unknown): HttpReply {
  return jsonReply(value as object, { headers: CONTENT_TYPE_HEADER })
}

/** Responds with the raw schema text, without a JSON wrapper. */
export function textReply(schema: string): HttpReply {
  return { headers: CONTENT_TYPE_HEADER, body: schema }
}

/** True if the query parameter with this name has the value `true`. */
export function isQueryFlagSet({ query }: HttpRequest, name: string): boolean {
  return query.get(name)?.toLowerCase() === 'true'
}

/** Paginates a list with the query parameters `offset` and `limit`. */
export function paginate<Item>(
  items: readonly Item[],
  { query }: HttpRequest,
  maxCount = Infinity,
): readonly Item[] {
  const offset = Math.max(0, Number(query.get('offset') ?? 0) || 0)
  const limit = Number(query.get('limit') ?? -1)
  return items.slice(offset, offset + (limit > 0 ? Math.min(limit, maxCount) : maxCount))
}

/**
 * Converts a stored schema to the JSON object for a response. As clients expect, the response omits empty fields, and
 * omits `schemaType` for Avro.
 */
export function toSchemaJson(storedSchema: StoredSchema) {
  const { subject, version, id, schemaType, references, metadata, ruleSet, schema } = storedSchema
  return {
    subject,
    version,
    id,
    guid: schemaGuid(storedSchema),
    ...(schemaType === 'AVRO' ? {} : { schemaType }),
    ...(references.length === 0 ? {} : { references }),
    ...(metadata === null ? {} : { metadata }),
    ...(ruleSet === null ? {} : { ruleSet }),
    schema,
  }
}
