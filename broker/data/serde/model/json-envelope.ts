/** The envelope of `schema` and `payload` in which Kafka's JsonConverter keeps a value. */

import { isUtf8 } from 'node:buffer'
import { describeError } from '../../../base/index.ts'
import { TRACE_PHRASES } from '../../../model/index.ts'
import { getJsonProperty, type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { DataError } from './data-error.ts'
import { readJsonSchema, readSchemalessJson } from './read-json.ts'
import { cacheBySchema, type Data, type Schema, type Value } from './schema.ts'
import { writeJsonSchema } from './write-json.ts'

/** The cache is emptied when it has this many schemas. */
const MAX_CACHED_SCHEMAS = 1_000

const CLOSING_BRACE = 0x7d

const NO_SCHEMA_PREFIX = Buffer.from('{"schema":null,"payload":')
const encodePrefix = cacheBySchema((schema: Schema) =>
  Buffer.from(`{"schema":${writeJsonSchema(schema)},"payload":`),
)

/** Returns the envelope of a value that is written as JSON already. */
export function wrapInEnvelope(schema: Schema | null, payload: string): Buffer {
  // The schema is usually most of the record, so it is encoded only once.
  const prefix = schema === null ? NO_SCHEMA_PREFIX : encodePrefix(schema)
  const bytes = Buffer.allocUnsafe(prefix.length + Buffer.byteLength(payload) + 1)
  bytes.set(prefix)
  bytes.write(payload, prefix.length)
  bytes[bytes.length - 1] = CLOSING_BRACE
  return bytes
}

/** Records repeat their schema. If one starts like the previous record of its topic, only its payload is parsed. */
export function createEnvelopeReader(
  readValue: (schema: Schema, node: JsonNode) => Value,
): (bytes: Buffer, topic: string) => Data {
  const schemasByText = new Map<string, Schema>()
  const latestByTopic = new Map<string, { readonly prefix: Buffer; readonly schema: Schema }>()
  return (bytes, topic) => {
    const { prefix, schema: latestSchema } = latestByTopic.get(topic) ?? {}
    if (
      prefix &&
      latestSchema &&
      bytes.at(-1) === CLOSING_BRACE &&
      prefix.equals(bytes.subarray(0, prefix.length))
    )
      return {
        schema: latestSchema,
        value: readValue(latestSchema, parseJsonBytes(bytes.subarray(prefix.length, -1))),
      }
    const envelope = parseJsonBytes(bytes)
    const [schemaNode, payload] = ['schema', 'payload'].map((name) => getJsonProperty(envelope, name))
    if (
      envelope.kind !== 'object' ||
      envelope.entries.length !== 2 ||
      schemaNode === undefined ||
      payload === undefined
    )
      throw new DataError(
        `The JSON ${TRACE_PHRASES.noEnvelope}. For plain JSON, set schemas.enable=false on the converter.`,
      )
    if (schemaNode.kind === 'null') return { schema: null, value: readSchemalessJson(payload) }
    if (schemasByText.size >= MAX_CACHED_SCHEMAS || latestByTopic.size >= MAX_CACHED_SCHEMAS) {
      schemasByText.clear()
      latestByTopic.clear()
    }
    const text = bytes.toString()
    const schemaText = text.slice(schemaNode.start, schemaNode.end)
    const schema = schemasByText.get(schemaText) ?? readJsonSchema(schemaNode)
    schemasByText.set(schemaText, schema)
    if (payload.start > schemaNode.start)
      latestByTopic.set(topic, { prefix: Buffer.from(text.slice(0, payload.start)), schema })
    return { schema, value: readValue(schema, payload) }
  }
}

/** @throws DataError */
export function parseJsonBytes(bytes: Buffer): JsonNode {
  if (bytes[0] === 0 && bytes.length >= 5)
    throw new DataError(
      `${TRACE_PHRASES.noJson}. They start like a schema id, so the topic probably has Avro, Protobuf or JSON Schema.`,
    )
  if (!isUtf8(bytes)) throw new DataError(`${TRACE_PHRASES.noJson}, because they are not UTF-8.`)
  try {
    return parseJsonNode(bytes.toString(), { allowsDuplicateKeys: true })
  } catch (error) {
    throw new DataError(`${TRACE_PHRASES.noJson}. ${describeError(error)}`)
  }
}
