/** Debezium's ExtractNewRecordState: replaces a change event with its row. */

import {
  cacheBySchema,
  type Data,
  DataError,
  NULL_DATA,
  OPTIONAL_STRING_SCHEMA,
  Struct,
  type StructSchema,
} from '../../../../data/serde/index.ts'
import type { TransformPlugin } from '../../plugin.ts'
import { refused, type Settings } from '../../settings.ts'
import {
  createFillNull,
  deriveSchema,
  REPLACE_NULL,
  readField,
  readValues,
  structData,
  TAKE_DEFAULT,
} from '../../transforms/transform-parts.ts'

const MODE = 'delete.tombstone.handling.mode'

/** Returns the envelope of a change event, or null for another record, such as a heartbeat. */
export function asEnvelope({ value }: Data): Struct | null {
  return value instanceof Struct && value.schema.name?.endsWith('.Envelope') ? value : null
}

/** The plugin. */
export const extractNewRecordState: TransformPlugin = {
  type: 'transformation',
  name: 'io.debezium.transforms.ExtractNewRecordState',
  config: [
    {
      name: MODE,
      default: 'tombstone',
      choices: ['drop', 'tombstone', 'rewrite', 'rewrite-with-tombstone', 'delete-to-tombstone'],
      importance: 'MEDIUM',
      doc: 'What a delete and its tombstone become.',
    },
    {
      name: 'add.fields',
      type: 'LIST',
      doc: 'Parts of the event that become fields, such as op, table or source.ts_ms:name.',
    },
    { name: 'add.fields.prefix', default: '__', doc: 'The start of their names.' },
    { name: 'add.headers', type: 'LIST', doc: 'Parts of the event that become headers.' },
    { name: 'add.headers.prefix', default: '__', doc: 'The start of their names.' },
    { name: 'route.by.field', doc: 'A column whose value is the topic.' },
    {
      name: 'delete.handling.mode',
      choices: ['drop', 'rewrite', 'none'],
      doc: `Older form of ${MODE}, for deletes.`,
    },
    { name: 'drop.tombstones', type: 'BOOLEAN', doc: `Older form of ${MODE}, for tombstones.` },
    REPLACE_NULL,
    ...refused('drop.fields.header.name drop.fields.from.key=false drop.fields.keep.schema.compatible=true'),
  ],
  create: (settings, noteChange) => {
    const fillNull = createFillNull(settings, noteChange)
    const { deletes, keepsTombstones } = readDeleteHandling(settings)
    const [addedFields, addedHeaders] = [
      readAdditions(settings, 'add.fields'),
      readAdditions(settings, 'add.headers'),
    ]
    const routeField = settings.text('route.by.field')
    const derive = cacheBySchema((envelope: StructSchema) => {
      const row = envelope.fields.find(({ name }) => name === 'after')?.schema
      if (row?.type !== 'struct') throw new DataError('The change event has no row.')
      const added = addedFields.map(({ name, read }) => ({
        name,
        schema: { ...(read(new Struct(envelope, [])).schema ?? OPTIONAL_STRING_SCHEMA), optional: true },
      }))
      return deriveSchema(row, [
        ...row.fields,
        ...(deletes === 'rewrite' ? [{ name: '__deleted', schema: OPTIONAL_STRING_SCHEMA }] : []),
        ...added,
      ])
    })
    return (record) => {
      if (record.value.value === null) return keepsTombstones ? record : null
      const envelope = asEnvelope(record.value)
      if (envelope === null) return record
      if (envelope.get('op') === 't') noteChange?.({ field: '', cause: 'truncate' })
      const isDelete = envelope.get('op') === 'd'
      const row = envelope.get(isDelete ? 'before' : 'after')
      if (!(row instanceof Struct) || (isDelete && deletes === 'drop')) return null // a truncate has no row
      const route = routeField === '' ? record.topic : row.get(routeField)
      const headers = [
        ...record.headers,
        ...addedHeaders.map(({ name, read }) => ({ key: name, ...read(envelope) })),
      ]
      const values = [
        // The row of a delete can have null for each column that the database has not sent.
        ...readValues(row, isDelete && settings.flag(REPLACE_NULL.name) ? TAKE_DEFAULT : fillNull),
        ...(deletes === 'rewrite' ? [String(isDelete)] : []),
        ...addedFields.map(({ read }) => read(envelope).value),
      ]
      const value =
        isDelete && deletes === 'tombstone' ? NULL_DATA : structData(derive(envelope.schema), values)
      return { ...record, topic: typeof route === 'string' ? route : record.topic, headers, value }
    }
  },
}

/** The same plugin under the name of Debezium's first releases. */
export const unwrapFromEnvelope: TransformPlugin = {
  ...extractNewRecordState,
  name: 'io.debezium.transforms.UnwrapFromEnvelope',
}

function readDeleteHandling(settings: Settings): { deletes: string; keepsTombstones: boolean } {
  const oldMode = settings.text('delete.handling.mode')
  if (settings.config[MODE] === undefined && (oldMode !== '' || settings.text('drop.tombstones') !== ''))
    return {
      deletes: oldMode === 'none' ? 'tombstone' : oldMode || 'drop',
      keepsTombstones: settings.text('drop.tombstones').toLowerCase() === 'false',
    }
  const mode = settings.text(MODE)
  const deletes = mode.startsWith('rewrite') ? 'rewrite' : mode === 'drop' ? 'drop' : 'tombstone'
  return { deletes, keepsTombstones: mode === 'rewrite-with-tombstone' }
}

/** A name without a dot is looked up in the envelope, then in `source`, then in `transaction`. */
function readAdditions(settings: Settings, setting: string) {
  return settings.list(setting).map((text) => {
    const [path = '', newName = path.replace('.', '_')] = text.split(':')
    const [first = '', second] = path.split('.')
    const read = (envelope: Struct): Data => {
      const inPart = (part: string, name: string) => {
        const { schema, value } = readField(envelope, part, TAKE_DEFAULT) ?? NULL_DATA
        return schema?.type === 'struct'
          ? readField(value instanceof Struct ? value : new Struct(schema, []), name, TAKE_DEFAULT)
          : undefined
      }
      const found =
        second === undefined
          ? (readField(envelope, first, TAKE_DEFAULT) ??
            inPart('source', first) ??
            inPart('transaction', first))
          : inPart(first, second)
      if (found === undefined)
        throw new DataError(`The change event has no part ${path}, which ${setting} names.`)
      return found
    }
    return { name: settings.text(`${setting}.prefix`) + newName, read }
  })
}
