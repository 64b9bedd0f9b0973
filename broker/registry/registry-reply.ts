/** Reads parameters of requests to the registry, and creates responses. */
import { type HttpReply, jsonReply } from '../http/http-reply.ts'
import type { HttpRequest } from '../http/http-request.ts'
import type { StoredSchema } from './registry-types.ts'
import { guidOf } from './schema-guid.ts'

const CONTENT_TYPE = { 'content-type': 'application/vnd.schemaregistry.v1+json' }

/** `value` can be any JSON value. */
export function reply(value: unknown): HttpReply {
  return jsonReply(value as object, { headers: CONTENT_TYPE })
}

/** Responds with the raw schema text, without a JSON wrapper. */
export function textReply(schema: string): HttpReply {
  return { headers: CONTENT_TYPE, body: schema }
}

/** True for the query parameter `name=true`. */
export function isSet({ query }: HttpRequest, name: string): boolean {
  return query.get(name)?.toLowerCase() === 'true'
}

/** Paginates a list with the query parameters `offset` and `limit`. */
export function page<Item>(items: readonly Item[], { query }: HttpRequest): readonly Item[] {
  const offset = Math.max(0, Number(query.get('offset') ?? 0) || 0)
  const limit = Number(query.get('limit') ?? -1)
  return limit > 0 ? items.slice(offset, offset + limit) : items.slice(offset)
}

/** A schema in a response. The type of Avro schemas and empty lists are left out, as clients expect. */
export function describeSchema(stored: StoredSchema) {
  const { subject, version, id, schemaType, references, metadata, ruleSet, schema } = stored
  return {
    subject,
    version,
    id,
    guid: guidOf(stored),
    ...(schemaType === 'AVRO' ? {} : { schemaType }),
    ...(references.length === 0 ? {} : { references }),
    ...(metadata === null ? {} : { metadata }),
    ...(ruleSet === null ? {} : { ruleSet }),
    schema,
  }
}
