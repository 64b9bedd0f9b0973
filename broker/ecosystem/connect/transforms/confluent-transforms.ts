/** Transforms of `io.confluent.connect.transforms`, as their documentation describes them. */
import { cacheBySchema, type Data, DataError, type Schema, toTimeMs } from '../../../data/serde/index.ts'
import { type ConnectRecord, type TransformPlugin } from '../plugin.ts'
import { compileFilterCondition } from './filter-condition.ts'
import { createTimeRouter } from './record-transforms.ts'
import { readField, requireFields, TAKE_DEFAULT } from './transform-parts.ts'

const SUFFIXES = { key: '$Key', value: '$Value', header: '$Header' }

function define(
  name: string,
  config: TransformPlugin['config'],
  create: TransformPlugin['create'],
): TransformPlugin {
  return { type: 'transformation', name: `io.confluent.connect.transforms.${name}`, config, create }
}

function filter(part: 'key' | 'value'): TransformPlugin {
  return define(
    `Filter${SUFFIXES[part]}`,
    [
      { name: 'filter.condition', required: true, doc: 'A JSONPath condition, such as $[?(@.amount < 42)].' },
      {
        name: 'filter.type',
        required: true,
        choices: ['include', 'exclude'],
        doc: 'Whether the matching records are kept or dropped.',
      },
      {
        name: 'missing.or.null.behavior',
        default: 'fail',
        choices: ['fail', 'include', 'exclude'],
        doc: 'What happens to a record that lacks a field of the condition.',
      },
    ],
    (settings) => {
      const condition = compileFilterCondition(settings)
      return (record) => {
        const isMatch = condition(record[part].value)
        const behavior = settings.text(isMatch === null ? 'missing.or.null.behavior' : 'filter.type')
        if (behavior === 'fail')
          throw new DataError('A field of filter.condition is missing or null. Set missing.or.null.behavior.')
        return (isMatch ?? true) === (behavior === 'include') ? record : null
      }
    },
  )
}

function drop(part: 'key' | 'value'): TransformPlugin {
  return define(
    `Drop${SUFFIXES[part]}`,
    [
      {
        name: 'schema.behavior',
        default: 'nullify',
        choices: ['nullify', 'retain', 'validate', 'force_optional'],
        doc: 'What happens to the schema of the dropped part.',
      },
    ],
    (settings) => {
      const behavior = settings.text('schema.behavior')
      const derive = cacheBySchema((schema: Schema): Schema => {
        if (behavior === 'validate' && schema.optional !== true)
          throw new DataError(`The schema of the ${part} is not optional.`)
        return behavior === 'force_optional' ? { ...schema, optional: true } : schema
      })
      return (record) => {
        const { schema } = record[part]
        return {
          ...record,
          [part]: { value: null, schema: behavior === 'nullify' ? null : schema && derive(schema) },
        }
      }
    },
  )
}

function extractTopic(part: keyof typeof SUFFIXES): TransformPlugin {
  const read = (record: ConnectRecord, field: string): Data | undefined => {
    if (part === 'header') return record.headers.findLast(({ key }) => key === field)
    return field === '' || record[part].value === null
      ? record[part]
      : readField(requireFields(record[part]), field, TAKE_DEFAULT)
  }
  return define(
    `ExtractTopic${SUFFIXES[part]}`,
    [
      { name: 'field', required: part === 'header', doc: 'The field or header that names the topic.' },
      {
        name: 'field.format',
        default: 'PLAIN',
        choices: ['PLAIN'],
        doc: 'The field is a plain name, and no path.',
      },
      {
        name: 'skip.missing.or.null',
        type: 'BOOLEAN',
        default: 'false',
        doc: 'Whether a record without it keeps its topic.',
      },
    ],
    (settings) => (record) => {
      const value = read(record, settings.text('field'))?.value ?? null
      if (typeof value !== 'object') return { ...record, topic: String(value) }
      if (value === null && settings.flag('skip.missing.or.null')) return record
      throw new DataError(`The record has no name of a topic in ${settings.text('field') || `its ${part}`}.`)
    },
  )
}

/** The plugins. */
export const CONFLUENT_TRANSFORMS: readonly TransformPlugin[] = [
  ...(['key', 'value'] as const).flatMap((part) => [filter(part), drop(part), extractTopic(part)]),
  extractTopic('header'),
  define(
    'TombstoneHandler',
    [
      {
        name: 'behavior',
        default: 'warn',
        choices: ['warn', 'ignore', 'fail'],
        doc: 'With warn or ignore, a tombstone is dropped.',
      },
    ],
    (settings) => (record) => {
      if (record.value.value !== null) return record
      if (settings.text('behavior') === 'fail') throw new DataError('The record is a tombstone.')
      return null
    },
  ),
  define(
    'MessageTimestampRouter',
    [
      {
        name: 'message.timestamp.keys',
        type: 'LIST',
        required: true,
        doc: 'The fields with the time. The first that has a value counts.',
      },
      {
        name: 'message.timestamp.format',
        doc: 'The pattern of that value. Default: epoch milliseconds or ISO 8601.',
      },
      { name: 'topic.format', default: '${topic}-${timestamp}', doc: 'The new name.' },
      { name: 'topic.timestamp.format', default: 'yyyy.MM.dd', doc: 'The pattern of the time in that name.' },
    ],
    (settings) => {
      const route = createTimeRouter(settings, 'topic.timestamp.format')
      const pattern =
        settings.text('message.timestamp.format') === ''
          ? null
          : settings.timePattern('message.timestamp.format')
      // Without a zone, `Date.parse` would take that of the machine.
      const parse = (text: string) =>
        pattern?.parse(text) ??
        (/^\d{4}-\d\d-\d\d(T|$)/.test(text)
          ? Date.parse(text.replace(/T[\d:.]+$/, '$&Z'))
          : Number(text || Number.NaN))
      const names = settings.list('message.timestamp.keys')
      return (record) => {
        const { schema = null, value = null } =
          names
            .map((name) => readField(requireFields(record.value), name, TAKE_DEFAULT))
            .find((data) => data && data.value !== null) ?? {}
        const timeMs = toTimeMs(schema, value) ?? (typeof value === 'string' ? parse(value) : value)
        if (typeof timeMs !== 'number' || Number.isNaN(timeMs))
          throw new DataError(`The record has no time in ${names.join(' or ')}.`)
        return route(record, timeMs)
      }
    },
  ),
]
