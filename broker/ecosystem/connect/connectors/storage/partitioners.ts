/** Chooses the folder of a record within its topic. */

import { HOUR_MS } from '../../../../base/index.ts'
import { toInstantMs } from '../../../../data/index.ts'
import {
  type Data,
  DataError,
  findField,
  findTimeZone,
  formatJavaText,
  isMap,
  Struct,
  type TimeZone,
  toTimeMs,
} from '../../../../data/serde/index.ts'
import { ConfigError, UnsupportedError } from '../../errors.ts'
import type { PluginContext, SinkRecord } from '../../plugin.ts'
import type { SettingDefinition, Settings } from '../../settings.ts'

const PACKAGE = 'io.confluent.connect.storage.partitioner'
const DAY_FORMAT = "'year'=yyyy/'month'=MM/'day'=dd"

/** The definitions. */
export const PARTITIONER_SETTINGS: readonly SettingDefinition[] = [
  {
    name: 'partitioner.class',
    default: `${PACKAGE}.DefaultPartitioner`,
    choices: ['Default', 'Field', 'TimeBased', 'Daily', 'Hourly'].map(
      (name) => `${PACKAGE}.${name}Partitioner`,
    ),
    importance: 'MEDIUM',
    doc: 'How records are sorted into folders.',
  },
  { name: 'partition.field.name', type: 'LIST', doc: 'The fields of the FieldPartitioner.' },
  { name: 'locale', doc: 'Names of months and days are English, so with those it must be English too.' },
  { name: 'path.format', doc: `The folders of the TimeBasedPartitioner, such as ${DAY_FORMAT}.` },
  {
    name: 'partition.duration.ms',
    type: 'LONG',
    doc: 'The time that one folder of the TimeBasedPartitioner covers.',
  },
  {
    name: 'timestamp.extractor',
    default: 'Wallclock',
    choices: ['Wallclock', 'Record', 'RecordField'],
    doc: 'Where the time of a record comes from.',
  },
  { name: 'timestamp.field', default: 'timestamp', doc: 'The field for RecordField.' },
  {
    name: 'timezone',
    default: 'UTC',
    doc: 'The time zone of the folders.',
  },
]

/** The functions throw DataError. @throws ConfigError. */
export function createPartitioner(settings: Settings, { clock }: PluginContext) {
  const kind = settings.text('partitioner.class').slice(PACKAGE.length + 1, -'Partitioner'.length)
  const timeOf = (record: SinkRecord): number => {
    const source = settings.text('timestamp.extractor')
    if (source === 'Wallclock') return clock.nowMs()
    const { schema, value } =
      source === 'Record'
        ? { schema: null, value: record.timestampMs }
        : readField(record.value, settings.text('timestamp.field'))
    const timeMs =
      toTimeMs(schema, value) ?? (typeof value === 'string' ? parseIsoTime(value, readZone(settings)) : value)
    if (typeof timeMs === 'number' && !Number.isNaN(new Date(timeMs).getTime())) return timeMs
    throw new DataError('The time of the record is neither epoch milliseconds nor ISO 8601.')
  }
  if (kind === 'Default')
    return { timeOf, folderOf: ({ origin }: SinkRecord) => `partition=${origin.partition}` }
  if (kind === 'Field') {
    const names = settings.list('partition.field.name')
    if (names.length === 0)
      throw new ConfigError('partition.field.name', 'The FieldPartitioner needs partition.field.name.')
    const toPart = (name: string, { schema, value }: Data) =>
      `${escapePart(name)}=${escapePart(formatJavaText(schema, value))}`
    return {
      timeOf,
      folderOf: ({ value }: SinkRecord) =>
        names.map((name) => toPart(name, readField(value, name))).join('/'),
    }
  }
  const isCustom = kind === 'TimeBased'
  const format = isCustom
    ? settings.text('path.format')
    : kind === 'Daily'
      ? DAY_FORMAT
      : `${DAY_FORMAT}/'hour'=HH`
  const durationMs = isCustom ? settings.number('partition.duration.ms') : HOUR_MS
  if (format === '' || !(durationMs > 0))
    throw new ConfigError(
      'path.format',
      'The TimeBasedPartitioner needs path.format and partition.duration.ms.',
    )
  // These patterns are Joda's, in which Y is the year of the calendar, and weeks are counted differently.
  const letter = /[wWFuL]/.exec(format.replace(/'[^']*'/g, ''))?.[0]
  if (letter !== undefined)
    throw new UnsupportedError('path.format', `Loupe does not support the letter ${letter} in path.format.`)
  if (/MMM|[EaGz]/.test(format.replace(/'[^']*'/g, '')) && !/^(en|US|$)/i.test(settings.text('locale')))
    throw new UnsupportedError(
      'locale',
      'Loupe does not support other names in path.format than English ones.',
    )
  const pattern = settings.timePattern(
    'path.format',
    format.replace(/'[^']*'|Y/g, (token) => (token === 'Y' ? 'y' : token)),
  )
  const zone = readZone(settings)
  const folderOf = (record: SinkRecord) => {
    const timeMs = timeOf(record)
    const localStartMs = Math.floor((timeMs + zone.offsetMsAt(timeMs)) / durationMs) * durationMs
    return pattern.format(toInstantMs(localStartMs, zone), zone).replace(/^\/+|(?<!\/)\/+$/g, '')
  }
  return { timeOf, folderOf }
}

/** `Date.parse` alone would take a time without an offset in the zone of this machine, and "order 12" as a date. */
function parseIsoTime(text: string, zone: TimeZone): number {
  const [, date, time = '00:00', offset] =
    /^(\d{4}-\d\d-\d\d)(?:[T ]([\d:.]+) ?(Z|[+-][\d:]+)?)?$/.exec(text) ?? []
  const localMs = date === undefined ? Number.NaN : Date.parse(`${date}T${time}Z`)
  return Number.isNaN(localMs)
    ? localMs
    : toInstantMs(localMs, offset === undefined ? zone : findTimeZone(offset))
}

function readZone(settings: Settings) {
  try {
    return findTimeZone(settings.text('timezone') || 'UTC')
  } catch (cause) {
    throw new ConfigError('timezone', 'The setting timezone must be a name such as Europe/Paris.', { cause })
  }
}

/** A value must stay one part of the path, on every system. Hive's readers undo these escapes. */
function escapePart(text: string): string {
  return text.replace(
    /[\p{Cc}"%*/:<=>?\\|]|[. ]$/gu,
    (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  )
}

function readField(data: Data, path: string): Data {
  return path.split('.').reduce(({ value }: Data, name): Data => {
    if (isMap(value) && value.has(name)) return { schema: null, value: value.get(name) ?? null }
    const field = value instanceof Struct ? value.schema.fields[findField(value.schema, name)] : undefined
    if (field === undefined || !(value instanceof Struct))
      throw new DataError(`The record has no field ${path}.`)
    return { schema: field.schema, value: value.get(name) }
  }, data)
}
