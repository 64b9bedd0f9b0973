/** The transforms of topics and headers, the filter, and the predicates. */

import {
  cacheBySchema,
  DataError,
  type JavaRegex,
  STRING_SCHEMA,
  Struct,
  type StructSchema,
} from '../../../data/serde/index.ts'
import { ConfigError } from '../errors.ts'
import type { ConnectRecord, Plugin, PredicatePlugin, TransformPlugin } from '../plugin.ts'
import { type Settings } from '../settings.ts'
import {
  createFillNull,
  deriveSchema,
  REPLACE_NULL,
  readValues,
  requireField,
  requireFields,
  structData,
  TRANSFORMS_PACKAGE,
} from './transform-parts.ts'

function transform(
  name: string,
  config: Plugin['config'],
  create: TransformPlugin['create'],
): TransformPlugin {
  return { type: 'transformation', name: `${TRANSFORMS_PACKAGE}.${name}`, config, create }
}

function predicate(
  name: string,
  config: Plugin['config'],
  create: PredicatePlugin['create'],
): PredicatePlugin {
  return { type: 'predicate', name: `${TRANSFORMS_PACKAGE}.predicates.${name}`, config, create }
}

function headerFrom(part: 'key' | 'value'): TransformPlugin {
  return transform(
    `HeaderFrom$${part === 'key' ? 'Key' : 'Value'}`,
    [
      { name: 'fields', type: 'LIST', required: true, doc: 'The fields that become headers.' },
      {
        name: 'headers',
        type: 'LIST',
        required: true,
        doc: 'The names of their headers, in the same order.',
      },
      {
        name: 'operation',
        required: true,
        choices: ['move', 'copy'],
        doc: 'Whether the fields are removed.',
      },
      REPLACE_NULL,
    ],
    (settings, noteChange) => {
      const fillNull = createFillNull(settings, noteChange)
      const [names, headerNames] = [settings.list('fields'), settings.list('headers')]
      if (names.length !== headerNames.length)
        throw new ConfigError('headers', 'The settings fields and headers must have the same length.')
      const isMoved = (name: unknown) => names.some((moved) => moved === name)
      const derive = cacheBySchema((schema: StructSchema) =>
        deriveSchema(
          schema,
          schema.fields.filter(({ name }) => !isMoved(name)),
        ),
      )
      return (record) => {
        const value = requireFields(record[part])
        const headers = [
          ...record.headers,
          ...names.map((name, index) => ({
            key: headerNames[index] ?? name,
            ...requireField(value, name, fillNull),
          })),
        ]
        if (settings.text('operation') === 'copy') return { ...record, headers }
        const data =
          value instanceof Struct
            ? structData(
                derive(value.schema),
                readValues(value, fillNull, (name) => !isMoved(name)),
              )
            : { ...record[part], value: new Map([...value].filter(([name]) => !isMoved(name))) }
        return { ...record, headers, [part]: data }
      }
    },
  )
}

/** The plugins. */
export const RECORD_TRANSFORMS: readonly Plugin[] = [
  {
    ...transform(
      'DropHeaders',
      [{ name: 'headers', type: 'LIST', required: true, doc: 'The headers to remove.' }],
      (settings) => {
        const names = new Set(settings.list('headers'))
        return (record) => ({ ...record, headers: record.headers.filter(({ key }) => !names.has(key)) })
      },
    ),
    hides: (settings) => ({ part: 'header', names: settings.list('headers') }),
  },
  transform('Filter', [], () => () => null),
  headerFrom('key'),
  headerFrom('value'),
  transform(
    'InsertHeader',
    [
      { name: 'header', required: true, doc: 'The name of the header.' },
      { name: 'value.literal', required: true, doc: 'Its value.' },
    ],
    (settings) => {
      const header = {
        key: settings.text('header'),
        schema: STRING_SCHEMA,
        value: settings.text('value.literal'),
      }
      return (record) => ({ ...record, headers: [...record.headers, header] })
    },
  ),
  transform(
    'RegexRouter',
    [
      { name: 'regex', required: true, doc: 'A pattern for the whole topic name.' },
      { name: 'replacement', required: true, doc: 'The new name, with $1 for a group.' },
    ],
    (settings) => {
      const pattern = settings.regex('regex')
      const replacement = settings.text('replacement')
      return (record) => ({
        ...record,
        topic: replaceWhole(pattern, record.topic, replacement) ?? record.topic,
      })
    },
  ),
  transform(
    'TimestampRouter',
    [
      { name: 'topic.format', default: '${topic}-${timestamp}', doc: 'The new name.' },
      {
        name: 'timestamp.format',
        default: 'yyyyMMdd',
        doc: 'The SimpleDateFormat pattern of the timestamp.',
      },
    ],
    (settings) => {
      const route = createTimeRouter(settings, 'timestamp.format')
      return (record) => {
        if (record.timestampMs === null) throw new DataError('The record has no timestamp.')
        return route(record, Number(record.timestampMs))
      }
    },
  ),
  predicate(
    'HasHeaderKey',
    [{ name: 'name', required: true, doc: 'The name of the header.' }],
    (settings) => {
      const name = settings.text('name')
      return ({ headers }) => headers.some(({ key }) => key === name)
    },
  ),
  predicate('RecordIsTombstone', [], () => (record) => record.value.value === null),
  predicate(
    'TopicNameMatches',
    [{ name: 'pattern', required: true, doc: 'A pattern for the whole topic name.' }],
    (settings) => {
      const pattern = settings.pattern('pattern')
      return ({ topic }) => pattern.test(topic)
    },
  ),
]

/** Returns null unless the whole name matches. Java then replaces the first match, which can be shorter. */
export function replaceWhole(pattern: JavaRegex, name: string, replacement: string): string | null {
  const match = pattern.whole.test(name) ? pattern.find(name) : null
  return match && pattern.expand(match, replacement) + name.slice(match[0].length)
}

/** Returns the function that names a record's topic after `topic.format`. @throws ConfigError. */
export function createTimeRouter(settings: Settings, patternSetting: string) {
  const pattern = settings.timePattern(patternSetting)
  const format = settings.text('topic.format')
  return (record: ConnectRecord, timeMs: number): ConnectRecord => ({
    ...record,
    topic: format.replace(/\$\{(topic|timestamp)\}/g, (_, name) =>
      name === 'topic' ? record.topic : pattern.format(timeMs),
    ),
  })
}
