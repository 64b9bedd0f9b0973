/** Kafka's JsonConverter, with and without the envelope of `schema` and `payload`. */

import type { JsonNode } from '../../../data/index.ts'
import {
  createEnvelopeReader,
  createJsonWriter,
  type Data,
  DataError,
  NULL_DATA,
  parseJsonBytes,
  readJsonValue,
  readSchemalessJson,
  type Schema,
  type Value,
  wrapInEnvelope,
} from '../../../data/serde/index.ts'
import type { ConverterPlugin } from '../plugin.ts'
import { refused, withoutEffect } from '../settings.ts'
import { guardLosses, LOSSES_SETTING } from './guard-losses.ts'
import { hasDefaults, listReplacedNulls } from './replaced-nulls.ts'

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
    LOSSES_SETTING,
    ...withoutEffect('schemas.cache.size'),
    ...refused('schema.content'),
  ],
  create: (settings, context) => {
    const { noteChange } = context
    const guard = guardLosses(settings, context)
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
        return hasEnvelope ? wrapInEnvelope(schema, payload) : Buffer.from(payload)
      },
      toData: (bytes, topic) => {
        if (bytes === null) return NULL_DATA
        return hasEnvelope
          ? guard(() => readEnvelope(bytes, topic))
          : { schema: null, value: readSchemalessJson(parseJsonBytes(bytes)) }
      },
    }
  },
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
