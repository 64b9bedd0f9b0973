/** Debezium's outbox EventRouter: turns each inserted row of an outbox table into the message that it describes. */

import {
  CONNECT_TIME_TYPES,
  cacheBySchema,
  type Data,
  DataError,
  NULL_DATA,
  type Schema,
  Struct,
  type StructSchema,
} from '../../../../data/serde/index.ts'
import { JAVA_DIFFERENCES } from '../../checks/java-differences.ts'
import { ConfigError } from '../../errors.ts'
import type { TransformPlugin } from '../../plugin.ts'
import { refused, withoutEffect } from '../../settings.ts'
import { createFillNull, REPLACE_NULL, requireField, structData } from '../../transforms/transform-parts.ts'
import { createJsonExpander } from './expand-json.ts'
import { asEnvelope } from './extract-new-record-state.ts'

const PLACEMENT = 'table.fields.additional.placement'

/** The plugin. */
export const outboxRouter: TransformPlugin = {
  type: 'transformation',
  name: 'io.debezium.transforms.outbox.EventRouter',
  config: [
    { name: 'table.field.event.id', default: 'id', doc: 'The column for the header id.' },
    { name: 'table.field.event.key', default: 'aggregateid', doc: 'The column for the key.' },
    { name: 'table.field.event.payload', default: 'payload', doc: 'The column for the value.' },
    {
      name: 'table.field.event.timestamp',
      doc: 'The column for the timestamp. Default: the time of the event.',
    },
    {
      name: 'table.expand.json.payload',
      type: 'BOOLEAN',
      default: 'false',
      doc: 'Whether JSON text becomes data, with a schema that is inferred from each payload.',
    },
    {
      name: 'table.json.payload.null.behavior',
      default: 'ignore',
      choices: ['ignore', 'optional_bytes'],
      doc: 'Null in a payload is kept as an optional string, or as optional bytes. With ignore, Java leaves it out.',
    },
    {
      name: 'table.json.payload.empty.array.behavior',
      default: 'ignore',
      choices: ['ignore', 'optional_string'],
      doc: 'An empty array in a payload is kept. With ignore, Java leaves it out.',
    },
    {
      name: PLACEMENT,
      type: 'LIST',
      doc: 'More columns, as column:header:name, column:envelope:name or column:partition.',
    },
    { name: 'route.by.field', default: 'aggregatetype', doc: 'The column that selects the topic.' },
    { name: 'route.topic.regex', default: '(?<routedByValue>.*)', doc: 'A pattern for its value.' },
    { name: 'route.topic.replacement', default: 'outbox.event.${routedByValue}', doc: 'The topic.' },
    {
      name: 'route.tombstone.on.empty.payload',
      type: 'BOOLEAN',
      default: 'false',
      doc: 'Whether an empty payload becomes a tombstone.',
    },
    {
      name: 'table.op.invalid.behavior',
      default: 'warn',
      choices: ['warn', 'error', 'fatal'],
      doc: 'An update of the table is dropped, and with fatal fails the task.',
    },
    REPLACE_NULL,
    ...withoutEffect('tracing.span.context.field tracing.operation.name tracing.with.context.field.only'),
    ...refused(
      'table.field.event.schema.version table.fields.additional.error.on.missing=true table.field.additional.missing=error',
    ),
  ],
  create: (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const pattern = settings.regex('route.topic.regex')
    const placements = settings.list(PLACEMENT).map((text) => {
      const [column = '', place = '', name = column] = text.split(':')
      if (!['header', 'envelope', 'partition'].includes(place))
        throw new ConfigError(
          PLACEMENT,
          `"${text}" must be column:header, column:envelope or column:partition.`,
        )
      return { column, place, name }
    })
    const envelopeParts = [
      { column: settings.text('table.field.event.payload'), name: 'payload' },
      ...placements.filter(({ place }) => place === 'envelope'),
    ]
    const expandJson = createJsonExpander({
      keepsNull: settings.text('table.json.payload.null.behavior') !== 'ignore',
      keepsEmptyArray: settings.text('table.json.payload.empty.array.behavior') !== 'ignore',
      onDifference: () =>
        noteChange({ field: 'payload', cause: 'java', text: JAVA_DIFFERENCES.outboxPayload.text }),
    })
    const derive = cacheBySchema((row: StructSchema) =>
      cacheBySchema(
        (payload: Schema): StructSchema => ({
          type: 'struct',
          fields: envelopeParts.flatMap(({ column, name }, index) =>
            row.fields.flatMap((field) =>
              field.name === column ? { name, schema: index === 0 ? payload : field.schema } : [],
            ),
          ),
        }),
      ),
    )
    return (record) => {
      if (record.value.value === null) return null
      const envelope = asEnvelope(record.value)
      if (envelope === null) return record
      const row = envelope.get('after')
      if (envelope.get('op') === 'u' && settings.text('table.op.invalid.behavior') === 'fatal')
        throw new DataError('A row of the outbox table was updated.')
      if (envelope.get('op') === 'u' || !(row instanceof Struct)) return null
      const read = (column: string) => requireField(row, column, fillNull)
      const route = read(settings.text('route.by.field')).value
      if (typeof route !== 'string')
        throw new DataError(
          `The column ${settings.text('route.by.field')} must contain the text that selects the topic.`,
        )
      const match = pattern.whole.exec(route)
      const rawPayload = read(settings.text('table.field.event.payload'))
      const payload = settings.flag('table.expand.json.payload') ? expandJson(rawPayload) : rawPayload
      const partValues = envelopeParts.map(
        ({ column }, index) => (index === 0 ? payload : read(column)).value,
      )
      const wrapped =
        payload.schema === null
          ? {
              schema: null,
              value: new Map(envelopeParts.map(({ name }, index) => [name, partValues[index] ?? null])),
            }
          : structData(derive(row.schema)(payload.schema), partValues)
      const isTombstone =
        settings.flag('route.tombstone.on.empty.payload') &&
        (rawPayload.value === null || rawPayload.value === '')
      const partition = placements.find(({ place }) => place === 'partition')
      const timeColumn = settings.text('table.field.event.timestamp')
      return {
        topic: match === null ? route : pattern.expand(match, settings.text('route.topic.replacement')),
        partition: partition === undefined ? null : Number(read(partition.column).value),
        timestampMs: timeColumn === '' ? Number(envelope.get('ts_ms')) : toTimestampMs(read(timeColumn)),
        key: read(settings.text('table.field.event.key')),
        value: isTombstone ? NULL_DATA : envelopeParts.length > 1 ? wrapped : payload,
        headers: [
          ...record.headers,
          { key: 'id', ...read(settings.text('table.field.event.id')) },
          ...placements.flatMap(({ column, place, name }) =>
            place === 'header' ? { key: name, ...read(column) } : [],
          ),
        ],
      }
    }
  },
}

function toTimestampMs({ schema, value }: Data): number | null {
  if (typeof value === 'string') return Date.parse(value) || null
  return value === null
    ? null
    : Math.floor(Number(value) / 10 ** ((CONNECT_TIME_TYPES.get(schema?.name)?.fractionDigits ?? 3) - 3))
}
