/** Debezium's ByLogicalTableRouter: sends the changes of several tables, such as shards, to one topic. */
import { BoundedCache } from '../../../base/index.ts'
import {
  cacheBySchema,
  type Data,
  type JavaRegex,
  STRING_SCHEMA,
  Struct,
  type StructSchema,
} from '../../../data/serde/index.ts'
import { ConfigError } from '../errors.ts'
import { type TransformPlugin } from '../plugin.ts'
import { withoutEffect } from '../settings.ts'
import { replaceWhole } from './record-transforms.ts'
import { deriveSchema, structData } from './transform-parts.ts'

const MAX_CACHED_TOPICS = 1_000

/** The plugin. */
export const logicalTableRouter: TransformPlugin = {
  type: 'transformation',
  name: 'io.debezium.transforms.ByLogicalTableRouter',
  config: [
    { name: 'topic.regex', required: true, doc: 'A pattern for the whole topic name.' },
    { name: 'topic.replacement', required: true, doc: 'The new name, with $1 for a group.' },
    {
      name: 'key.enforce.uniqueness',
      type: 'BOOLEAN',
      default: 'true',
      doc: 'Whether the key gets a field that names its table.',
    },
    { name: 'key.field.name', default: '__dbz__physicalTableIdentifier', doc: 'The name of that field.' },
    { name: 'key.field.regex', doc: 'A pattern that derives its value from the old topic.' },
    { name: 'key.field.replacement', doc: 'That value, with $1 for a group.' },
    {
      name: 'schema.name.adjustment.mode',
      default: 'none',
      choices: ['none', 'avro'],
      doc: 'With avro, the names of the schemas get _ for other characters.',
    },
    ...withoutEffect('logical.table.cache.size'),
  ],
  create: (settings) => {
    const pattern = settings.regex('topic.regex')
    const keyPattern: JavaRegex | null =
      settings.text('key.field.regex') === '' ? null : settings.regex('key.field.regex')
    if (keyPattern !== null && settings.text('key.field.replacement') === '')
      throw new ConfigError(
        'key.field.replacement',
        'The setting key.field.regex needs key.field.replacement.',
      )
    const addedFields = settings.flag('key.enforce.uniqueness')
      ? [{ name: settings.text('key.field.name'), schema: STRING_SCHEMA }]
      : []
    const createRenamer = (topic: string) => {
      const prefix =
        settings.text('schema.name.adjustment.mode') === 'avro' ? topic.replace(/^\d|[^\w.]/g, '_') : topic
      return {
        key: cacheBySchema((schema: StructSchema) =>
          deriveSchema({ ...schema, name: `${prefix}.Key` }, [...schema.fields, ...addedFields]),
        ),
        envelope: cacheBySchema((schema: StructSchema) =>
          deriveSchema(
            { ...schema, name: `${prefix}.Envelope` },
            schema.fields.map((field) =>
              ['before', 'after'].includes(field.name)
                ? { ...field, schema: { ...field.schema, name: `${prefix}.Value` } }
                : field,
            ),
          ),
        ),
      }
    }
    const renamers = new BoundedCache<string, ReturnType<typeof createRenamer>>(MAX_CACHED_TOPICS)
    return (record) => {
      const topic = replaceWhole(pattern, record.topic, settings.text('topic.replacement'))
      if (topic === null) return record
      const rename = renamers.getOrCreate(topic, () => createRenamer(topic))
      const table =
        (keyPattern && replaceWhole(keyPattern, record.topic, settings.text('key.field.replacement'))) ??
        record.topic
      const key = record.key.value
      const { value } = record.value
      return {
        ...record,
        topic,
        key:
          key instanceof Struct
            ? structData(rename.key(key.schema), [...key.values, ...addedFields.map(() => table)])
            : record.key,
        value:
          value instanceof Struct && value.schema.name?.endsWith('.Envelope')
            ? withSchema(rename.envelope(value.schema), value)
            : record.value,
      }
    }
  },
}

function withSchema(schema: StructSchema, { values }: Struct): Data {
  return structData(
    schema,
    schema.fields.map((field, index) => {
      const value = values[index] ?? null
      return value instanceof Struct && field.schema.type === 'struct'
        ? new Struct(field.schema, value.values)
        : value
    }),
  )
}
