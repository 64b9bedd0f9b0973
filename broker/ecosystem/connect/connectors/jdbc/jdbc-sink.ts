/** The three classes that are called JdbcSinkConnector. They differ in the names of their settings. */

import { DataError, Struct, UTC } from '../../../../data/serde/index.ts'
import { ConfigError, UnsupportedError } from '../../errors.ts'
import type { Finding, PluginContext, SinkPlugin, SinkRecord } from '../../plugin.ts'
import {
  type Config,
  refused,
  type SettingDefinition,
  type Settings,
  splitList,
  withoutEffect,
} from '../../settings.ts'
import { canShareTable, routesTopics, TRUNCATE_REPAIR, TRUNCATES_SETTING } from '../debezium/truncates.ts'
import { warnOnce } from '../warn-once.ts'
import { readTimeZone } from './jdbc-url.ts'
import { checkDatabase, connectionSettings, openDatabase, openExistingDatabase } from './open-database.ts'
import { KEY_COLUMNS_SETTING, type SinkOptions, toRowChange, UNNAMED_KEY } from './sink-rows.ts'
import { findTable, toTableName } from './sink-tables.ts'
import { RECREATED_TOPICS_SETTING, StaleRows } from './stale-rows.ts'
import { TableWriter } from './table-writer.ts'

const SOURCE_PART = /\$\{source\.(\w+)\}/g
const KEY_MODES = ['none', 'kafka', 'record_key', 'record_value']

function rowSettings(keyPrefix: string): SettingDefinition[] {
  const shared = { group: 'Rows', importance: 'HIGH' } as const
  return [
    {
      name: 'insert.mode',
      ...shared,
      default: 'insert',
      choices: ['insert', 'upsert', 'update', 'multi'],
      doc: 'With upsert, a record that arrives twice does no harm.',
    },
    {
      name: `${keyPrefix}.mode`,
      ...shared,
      default: 'none',
      choices: KEY_MODES,
      doc: 'Where the primary key comes from: the key of the record (needed for deletes), fields of its value, or its topic, partition and offset (kafka).',
    },
    {
      name: `${keyPrefix}.fields`,
      ...shared,
      type: 'LIST',
      doc: 'The fields of the primary key. Default: all fields of the key.',
    },
    {
      name: 'delete.enabled',
      ...shared,
      type: 'BOOLEAN',
      default: 'false',
      doc: 'Whether a tombstone deletes the row with its key.',
    },
    {
      name: 'table.name.format',
      ...shared,
      default: '${topic}',
      doc: 'The name of the table. A dot separates its schema.',
    },
    { name: 'batch.size', type: 'INT', default: '3000', min: 0, doc: 'The most records in one transaction.' },
    TRUNCATES_SETTING,
    KEY_COLUMNS_SETTING,
    RECREATED_TOPICS_SETTING,
    {
      name: 'loupe.rounding',
      default: 'fail',
      choices: ['fail', 'warn'],
      doc: 'What happens to a value that its column would round or cut. With warn, the database stores what fits.',
    },
  ]
}

const CONFLUENT_SETTINGS: readonly SettingDefinition[] = [
  ...connectionSettings('connection.user'),
  ...rowSettings('pk'),
  {
    name: 'auto.create',
    type: 'BOOLEAN',
    default: 'false',
    importance: 'HIGH',
    doc: 'Whether a missing table is created.',
  },
  {
    name: 'auto.evolve',
    type: 'BOOLEAN',
    default: 'false',
    importance: 'MEDIUM',
    doc: 'Whether missing columns are added, and columns for numbers and times are widened.',
  },
  { name: 'fields.whitelist', type: 'LIST', doc: 'The fields to write. Default: all.' },
  {
    name: 'quote.sql.identifiers',
    default: 'always',
    choices: ['always', 'never'],
    doc: 'With never, PostgreSQL gets names in lower case.',
  },
  {
    name: 'table.name.normalize',
    type: 'BOOLEAN',
    default: 'false',
    doc: 'Whether all but letters and digits in a topic become underscores.',
  },
  ...withoutEffect(
    'max.retries retry.backoff.ms dialect.name table.types connection.attempts connection.backoff.ms',
  ),
  ...refused('topics.to.tables.mapping trim.sensitive.log=false timestamp.fields.list date.timezone=UTC'),
]

const DEBEZIUM_SETTINGS: readonly SettingDefinition[] = [
  ...connectionSettings('connection.username', 'use.time.zone'),
  { name: 'database.time_zone', doc: 'The older name of use.time.zone.' },
  ...rowSettings('primary.key'),
  {
    name: 'schema.evolution',
    default: 'none',
    choices: ['none', 'basic'],
    importance: 'HIGH',
    doc: 'With basic, missing tables and columns are created, and columns for numbers and times are widened.',
  },
  {
    name: 'collection.name.format',
    doc: 'The newer name of table.name.format. It can use ${topic}, whose dots become underscores, and ${source.db}, ${source.schema} and ${source.table}.',
  },
  {
    name: 'truncate.enabled',
    type: 'BOOLEAN',
    default: 'false',
    doc: 'Whether a truncate event empties the table.',
  },
  {
    name: 'field.include.list',
    type: 'LIST',
    doc: 'The fields to write, as FIELD or TOPIC:FIELD. Default: all.',
  },
  { name: 'field.exclude.list', type: 'LIST', doc: 'The fields to leave out.' },
  {
    name: 'quote.identifiers',
    type: 'BOOLEAN',
    default: 'false',
    doc: 'Without it, PostgreSQL gets names in lower case.',
  },
  ...withoutEffect(`use.reduction.buffer flush.max.retries flush.retry.delay.ms connection.provider connection.pool.min_size
    connection.pool.max_size connection.pool.acquire_increment connection.pool.timeout connection.restart.on.errors`),
  ...refused('collection.naming.strategy table.naming.strategy column.naming.strategy'),
]

function readOptions(settings: Settings, isDebezium: boolean, warn?: (text: string) => void): SinkOptions {
  const keyPrefix = isDebezium ? 'primary.key' : 'pk'
  const [mode, keyMode] = [
    settings.text('insert.mode').replace('multi', 'insert'),
    settings.text(`${keyPrefix}.mode`),
  ]
  const deletesRows = settings.flag('delete.enabled')
  if (deletesRows ? keyMode !== 'record_key' : mode !== 'insert' && keyMode === 'none')
    throw new ConfigError(
      `${keyPrefix}.mode`,
      deletesRows
        ? `delete.enabled needs ${keyPrefix}.mode=record_key.`
        : `insert.mode=${mode} needs a primary key.`,
    )
  const format = readTableFormat(settings, isDebezium)
  if (/\$\{(?!topic\})/.test(isDebezium ? format.replace(SOURCE_PART, '') : format))
    throw new UnsupportedError('table.name.format', 'In Loupe, the name of a table can only use ${topic}.')
  const nameTable = toTableNamer(settings, isDebezium)
  const included = settings.list(isDebezium ? 'field.include.list' : 'fields.whitelist')
  const excluded = isDebezium ? settings.list('field.exclude.list') : []
  const isListed = (list: readonly string[], name: string, topic: string) =>
    list.some((entry) => entry === name || entry === `${topic}:${name}`)
  const evolves = settings.text('schema.evolution') === 'basic'
  const hasTablesOfEvents = format.includes('${source.')
  const refusesWrongTruncates = settings.text(TRUNCATES_SETTING.name) === 'fail'
  // Only a sink that `completeConfig` has taken for one that appends has this setting without a mode.
  const isGuessed =
    settings.flag(KEY_COLUMNS_SETTING.name) &&
    !settings.config['insert.mode'] &&
    !settings.config[`${keyPrefix}.mode`]
  return {
    settingsByKey: isGuessed
      ? `insert.mode=upsert, ${keyPrefix}.mode=record_key and delete.enabled=true`
      : null,
    hasTablesOfEvents,
    refusesWrongTruncates,
    canShareTable: canShareTable(settings.config),
    mode,
    keyMode,
    keyFields: settings.list(`${keyPrefix}.fields`),
    includesField: (name, topic) =>
      (included.length === 0 || isListed(included, name, topic)) && !isListed(excluded, name, topic),
    includesKeyField: settings.flag(KEY_COLUMNS_SETTING.name) ? toKeyFilter(settings.config) : () => false,
    tableOf: (record) => {
      const name = nameTable(record.topic)
      if (!hasTablesOfEvents) return name
      return record.value.value === null
        ? null
        : name.replace(SOURCE_PART, (_, part: string) => readSourcePart(record, part))
    },
    zone: readTimeZone(settings) ?? UTC,
    onIgnored: (action, topic) => {
      if (settings.config[`${action}.enabled`] !== undefined) return
      if (action === 'truncate' && refusesWrongTruncates)
        throw new DataError(
          `The table of ${topic} was truncated, but its copy can contain the rows of other topics. ${TRUNCATE_REPAIR} If each topic has its own copy, also set truncate.enabled=true, which empties the copy for you.`,
        )
      warn?.(
        `A ${action} in ${topic} was not applied. Set ${action}.enabled to true, or to false to accept this.`,
      )
    },
    deletesRows,
    truncatesTables: isDebezium && settings.flag('truncate.enabled'),
    createsTables: isDebezium ? evolves : settings.flag('auto.create'),
    addsColumns: isDebezium ? evolves : settings.flag('auto.evolve'),
    allowsRounding: settings.text('loupe.rounding') === 'warn',
    readsEnvelopes: isDebezium,
    keepsLetterCase: isDebezium
      ? settings.flag('quote.identifiers')
      : settings.text('quote.sql.identifiers') === 'always',
  }
}

function readTableFormat(settings: Settings, isDebezium: boolean): string {
  return (isDebezium && settings.text('collection.name.format')) || settings.text('table.name.format')
}

function toTableNamer(settings: Settings, isDebezium: boolean): (topic: string) => string {
  const format = readTableFormat(settings, isDebezium)
  const replaced = isDebezium ? /\./g : settings.flag('table.name.normalize') ? /\W/g : null
  return (topic) =>
    format.replaceAll('${topic}', () => (replaced === null ? topic : topic.replace(replaced, '_')))
}

/** Finds the tables that the config names, that do not exist, and that the sink will not or cannot create. */
async function findMissingTables(
  settings: Settings,
  context: PluginContext,
  isDebezium: boolean,
): Promise<Finding[]> {
  const options = readOptions(settings, isDebezium)
  const usesTopic = readTableFormat(settings, isDebezium).includes('${topic}')
  if (options.hasTablesOfEvents || (usesTopic && routesTopics(settings.config))) return []
  const names = new Set((usesTopic ? settings.list('topics') : ['']).map(toTableNamer(settings, isDebezium)))
  const url = settings.text('connection.url')
  const invalidName = [...names].find((name) => hasTooManyDots(name, url))
  if (invalidName !== undefined)
    return [
      {
        level: 'error',
        isMistake: true,
        text: `${invalidName} cannot be the name of a table, because its dots would separate a database and a schema.`,
        fix:
          names.size === 1
            ? `Name the table, for example with table.name.format=${invalidName.split('.').at(-1)}.`
            : 'Remove the start of the names with the transform RegexRouter, or set table.name.normalize=true.',
      },
    ]
  if (names.size === 0 || options.createsTables) return []
  const database = await openExistingDatabase(settings, context)
  const findings: Finding[] = []
  try {
    for (const name of names)
      if (
        database === null ||
        (await findTable(database, toTableName(database, name, options), options)).columns.length === 0
      )
        findings.push({
          level: 'error',
          isMistake: true,
          text: `The table ${name} does not exist, and the sink would not create it.`,
          fix: `Create the table, name another one in table.name.format, or set ${isDebezium ? 'schema.evolution=basic' : 'auto.create=true'}.`,
        })
  } finally {
    await database?.close()
  }
  return findings
}

/** PostgreSQL accepts its own database before the schema. In SQLite, a dot is a part of the name. */
function hasTooManyDots(name: string, url: string): boolean {
  const [first, ...rest] = name.toLowerCase().split('.')
  const [, database] = /^jdbc:postgresql:\/\/[^/]*\/([^?]*)/.exec(url.toLowerCase()) ?? []
  return /^jdbc:(postgresql|mysql|mariadb):/.test(url) && rest.length > (first === database ? 2 : 1)
}

/** The key must not bring back a field that a transform has removed from the value, renamed or masked. */
function toKeyFilter(config: Config): (name: string) => boolean {
  const prefixes = splitList(config['transforms']).map((alias) => `transforms.${alias}.`)
  const hiding = prefixes.filter((prefix) => /(Replace|Mask)Field\$Value/.test(config[`${prefix}type`] ?? ''))
  const read = (prefix: string, ...names: string[]) =>
    names.flatMap((name) => splitList(config[prefix + name]).map((entry) => entry.split(':')[0]))
  const removed = hiding.flatMap((prefix) => read(prefix, 'exclude', 'blacklist', 'renames', 'fields'))
  const keptLists = hiding.map((prefix) => read(prefix, 'include', 'whitelist'))
  return (name) =>
    name === UNNAMED_KEY
      ? hiding.length === 0
      : !removed.includes(name) && keptLists.every((kept) => kept.length === 0 || kept.includes(name))
}

function readSourcePart({ value: { value } }: SinkRecord, part: string): string {
  const source = value instanceof Struct ? value.get('source') : null
  const text = source instanceof Struct ? source.get(part) : null
  if (typeof text !== 'string')
    throw new DataError(`The record has no source.${part} for the name of its table.`)
  return text
}

/** The plugins. */
export const JDBC_SINKS: readonly SinkPlugin[] = [
  'io.confluent.connect',
  'io.aiven.connect',
  'io.debezium.connector',
].map((namespace) => {
  const isDebezium = namespace.includes('debezium')
  return {
    type: 'sink',
    name: `${namespace}.jdbc.JdbcSinkConnector`,
    config: isDebezium ? DEBEZIUM_SETTINGS : CONFLUENT_SETTINGS,
    validate: (settings, context) => {
      readOptions(settings, isDebezium)
      return checkDatabase(settings, context, { access: 'write' })
    },
    inspect: (settings, context) => findMissingTables(settings, context, isDebezium),
    hides: (settings) => ({
      part: 'row',
      names: (isDebezium ? settings.list('field.exclude.list') : []).map((entry) =>
        entry.slice(entry.indexOf(':') + 1),
      ),
    }),
    checkRecord: (record, settings) => void toRowChange(record, readOptions(settings, isDebezium)),
    async open(settings, context) {
      // A stop must not cut the transaction of the last batch.
      const database = await openDatabase(
        settings,
        { ...context, signal: new AbortController().signal },
        'write',
      )
      const warn = warnOnce(context)
      const staleRows =
        settings.text(RECREATED_TOPICS_SETTING.name) === 'fail'
          ? new StaleRows(database, context.notes)
          : null
      const writer = new TableWriter(database, readOptions(settings, isDebezium, warn), {
        ...context,
        warn,
        staleRows,
      })
      const batchSize = Math.max(1, settings.number('batch.size'))
      return {
        put: async (records) => {
          for (let start = 0; start < records.length; start += batchSize)
            await writer.write(records.slice(start, start + batchSize))
        },
        ...(staleRows && { checkRecreatedTopic: (topic: string) => staleRows.check(topic) }),
        close: () => database.close(),
      }
    },
  }
})
