/** Kafka's JsonConverter, with and without the envelope of `schema` and `payload`. */

import { isUtf8 } from 'node:buffer'
import { TRACE_PHRASES } from '../../../base/fixed-phrases.ts'
import { describeError } from '../../../base/logger.ts'
import { getJsonProperty, type JsonNode, parseJsonNode } from '../../../serde/json-text/json-node.ts'
import { DataError } from '../../../serde/model/data-error.ts'
import { readJsonSchema, readJsonValue, readSchemalessJson } from '../../../serde/model/read-json.ts'
import { cacheBySchema, type Data, NULL_DATA, type Schema, type Value } from '../../../serde/model/schema.ts'
import { createJsonWriter, writeJsonSchema } from '../../../serde/model/write-json.ts'
import type { ConverterPlugin } from '../plugin.ts'
import { refused, withoutEffect } from '../settings.ts'
import { hasDefaults, listReplacedNulls } from './replaced-nulls.ts'

/** The cache is emptied when it has this many schemas. */
const MAX_CACHED_SCHEMAS = 1_000

const CLOSING_BRACE = 0x7d

/** The plugin. */
export const jsonConverter: ConverterPlugin = {
  type: 'converter',
  name: 'org.apache.kafka.connect.json.JsonConverter',
  config: [
    {
      name: 'schemas.enable',
      type: 'BOOLEAN',
      default: 'true',
      importance: 'HIGH',
      doc: 'Whether each record is an envelope of schema and payload.',
    },
    {
      name: 'decimal.format',
      default: 'BASE64',
      choices: ['BASE64', 'NUMERIC'],
      doc: 'How decimals are written.',
    },
    {
      name: 'replace.null.with.default',
      type: 'BOOLEAN',
      default: 'true',
      doc: 'Whether null becomes the default of its field.',
    },
    ...withoutEffect('schemas.cache.size'),
    ...refused('schema.content'),
  ],
  create: (settings, { noteChange }) => {
    const replacesNull = settings.flag('replace.null.with.default')
    const noteNulls = (data: Data) => {
      for (const field of listReplacedNulls(data)) noteChange?.({ field, cause: 'default' })
    }
    const hasEnvelope = settings.flag('schemas.enable')
    const write = createJsonWriter({
      hasNumericDecimals: settings.text('decimal.format') === 'NUMERIC',
      replacesNull,
    })
    const readEnvelope = createEnvelopeReader((schema, node) => {
      const value = readJsonValue(schema, node, replacesNull)
      if (replacesNull && hasDefaults(schema))
        noteNulls({ schema, value: readAsWritten(schema, node) ?? value })
      return value
    })
    return {
      toBytes: ({ schema, value }) => {
        if (schema === null && value === null) return null
        const payload = write(schema, value)
        if (replacesNull) noteNulls({ schema, value })
        if (!hasEnvelope) return Buffer.from(payload)
        // The schema is usually most of the record, so it is encoded only once.
        const prefix = schema === null ? NO_SCHEMA_PREFIX : encodePrefix(schema)
        const bytes = Buffer.allocUnsafe(prefix.length + Buffer.byteLength(payload) + 1)
        bytes.set(prefix)
        bytes.write(payload, prefix.length)
        bytes[bytes.length - 1] = CLOSING_BRACE
        return bytes
      },
      toData: (bytes, topic) => {
        if (bytes === null) return NULL_DATA
        return hasEnvelope
          ? readEnvelope(bytes, topic)
          : { schema: null, value: readSchemalessJson(parse(bytes)) }
      },
    }
  },
}

const NO_SCHEMA_PREFIX = Buffer.from('{"schema":null,"payload":')
const encodePrefix = cacheBySchema((schema: Schema) =>
  Buffer.from(`{"schema":${writeJsonSchema(schema)},"payload":`),
)

/** Records repeat their schema. If one starts like the previous record of its topic, only its payload is parsed. */
function createEnvelopeReader(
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
        value: readValue(latestSchema, parse(bytes.subarray(prefix.length, -1))),
      }
    const envelope = parse(bytes)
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

/** Returns null if the value can only be read with its defaults, so that no setting could keep its nulls. */
function readAsWritten(schema: Schema, node: JsonNode): Value {
  try {
    return readJsonValue(schema, node, false)
  } catch (error) {
    if (error instanceof DataError) return null
    throw error
  }
}

function parse(bytes: Buffer): JsonNode {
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
