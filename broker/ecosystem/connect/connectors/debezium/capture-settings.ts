/** The settings that Debezium's connectors for relational databases share. */
import { ConfigError } from '../../errors.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'

/** The text that stands for a large value that the database has not sent, because it did not change. */
export const UNAVAILABLE_VALUE = '__debezium_unavailable_value'

const inGroup = (group: string, definitions: readonly SettingDefinition[]) =>
  definitions.map((definition) => ({ group, ...definition }))

/** Returns the shared settings. */
export function captureSettings(defaultPort: number): SettingDefinition[] {
  return [
    ...inGroup('Connection', [
      { name: 'database.hostname', required: true, doc: 'The host of the database.' },
      {
        name: 'database.port',
        type: 'INT',
        default: String(defaultPort),
        min: 1,
        importance: 'HIGH',
        doc: 'Its port.',
      },
      { name: 'database.user', required: true, doc: 'A user who may read the tables and their changes.' },
      { name: 'database.password', type: 'PASSWORD', importance: 'HIGH', doc: 'The password of that user.' },
      {
        name: 'topic.prefix',
        required: true,
        doc: 'The start of all topic names. It also identifies the stored offsets.',
      },
    ]),
    ...inGroup('Tables', [
      {
        name: 'table.include.list',
        type: 'LIST',
        importance: 'HIGH',
        doc: 'Patterns for the qualified names of the tables to capture.',
      },
      { name: 'table.exclude.list', type: 'LIST', doc: 'Patterns for the tables to leave out.' },
      {
        name: 'column.include.list',
        type: 'LIST',
        doc: 'Patterns for the qualified names of the columns to capture.',
      },
      { name: 'column.exclude.list', type: 'LIST', doc: 'Patterns for the columns to leave out.' },
      {
        name: 'message.key.columns',
        doc: 'Keys other than the primary key, as table:column,column;table:column.',
      },
      {
        name: 'snapshot.mode',
        default: 'initial',
        choices: ['initial', 'initial_only', 'always', 'when_needed', 'no_data', 'never'],
        importance: 'MEDIUM',
        doc: 'When the existing rows are read.',
      },
    ]),
    ...inGroup('Events', [
      {
        name: 'decimal.handling.mode',
        default: 'precise',
        choices: ['precise', 'string', 'double'],
        importance: 'MEDIUM',
        doc: 'The type of decimals.',
      },
      {
        name: 'binary.handling.mode',
        default: 'bytes',
        choices: ['bytes', 'base64', 'base64-url-safe', 'hex'],
        doc: 'The type of binary columns.',
      },
      {
        name: 'tombstones.on.delete',
        type: 'BOOLEAN',
        default: 'true',
        doc: 'Whether a tombstone follows a delete.',
      },
      {
        name: 'skipped.operations',
        type: 'LIST',
        default: 't',
        choices: ['c', 'u', 'd', 't', 'none'],
        doc: 'The operations that give no event.',
      },
      {
        name: 'provide.transaction.metadata',
        type: 'BOOLEAN',
        default: 'false',
        doc: 'Whether the topic PREFIX.transaction marks the start and end of transactions.',
      },
      {
        name: 'heartbeat.interval.ms',
        type: 'LONG',
        default: '0',
        min: 0,
        doc: 'The time between two heartbeat records; 0 for none.',
      },
      {
        name: 'topic.heartbeat.prefix',
        default: '__debezium-heartbeat',
        doc: 'The start of the name of their topic.',
      },
      { name: 'topic.delimiter', default: '.', doc: 'The text between the parts of a topic name.' },
      {
        name: 'extended.headers.enabled',
        type: 'BOOLEAN',
        default: 'true',
        doc: 'Whether events have the __debezium.context headers.',
      },
      {
        name: 'include.unknown.datatypes',
        type: 'BOOLEAN',
        default: 'false',
        doc: 'Whether a column of an unknown type becomes bytes, or is left out.',
      },
    ]),
    ...withoutEffect(`max.batch.size max.queue.size max.queue.size.in.bytes poll.interval.ms snapshot.fetch.size snapshot.delay.ms
      snapshot.max.threads snapshot.lock.timeout.ms snapshot.locking.mode query.fetch.size retriable.restart.connector.wait.ms
      errors.max.retries topic.cache.size custom.metric.tags streaming.delay.ms database.query.timeout.ms database.server.name
      table.ignore.builtin database.tcpKeepAlive`),
    ...refused(`converters signal.data.collection signal.kafka.topic notification.enabled.channels post.processors
      snapshot.select.statement.overrides snapshot.include.collection.list column.propagate.source.type
      datatype.propagate.source.type heartbeat.action.query database.initial.statements skip.messages.without.change=false
      schema.name.adjustment.mode=none field.name.adjustment.mode=none event.processing.failure.handling.mode=fail
      topic.naming.strategy=io.debezium.schema.SchemaTopicNamingStrategy topic.transaction=transaction
      table.whitelist table.blacklist column.whitelist column.blacklist`),
  ]
}

/** Checks what the definitions cannot. @throws ConfigError. */
export function checkCaptureSettings(settings: Settings): void {
  if (!/^[\w.-]+$/.test(settings.text('topic.prefix')))
    throw new ConfigError(
      'topic.prefix',
      'The setting topic.prefix may contain only letters, digits, dots, dashes and underscores.',
    )
  // These names contain a number, so no definition can list them. Ignoring one would publish what it should hide.
  const maskName = Object.keys(settings.config).find((name) => /^column\.(mask|truncate)\./.test(name))
  if (maskName !== undefined)
    throw new ConfigError(
      maskName,
      `Loupe does not support the setting ${maskName}. Use column.exclude.list or MaskField.`,
    )
  for (const kind of ['table', 'column']) createNameFilter(settings, kind)
}

/** Compiles `KIND.include.list` and `KIND.exclude.list`. As in Debezium, letter case is ignored. @throws ConfigError. */
export function createNameFilter(settings: Settings, kind: string): (name: string) => boolean {
  const [included = [], excluded = []] = [`${kind}.include.list`, `${kind}.exclude.list`].map((name) =>
    settings.list(name).map((source) => settings.pattern(name, source, 'i')),
  )
  if (included.length > 0 && excluded.length > 0)
    throw new ConfigError(`${kind}.exclude.list`, `Set either ${kind}.include.list or ${kind}.exclude.list.`)
  return (name) =>
    (included.length === 0 || included.some((pattern) => pattern.test(name))) &&
    !excluded.some((pattern) => pattern.test(name))
}

/** Returns the key columns that `message.key.columns` gives a table, or null. */
export function findCustomKey(
  settings: Settings,
  table: string,
  columnNames: readonly string[],
): string[] | null {
  const name = 'message.key.columns'
  for (const rule of settings.text(name).split(';')) {
    const [tablePattern = '', columnPatterns] = rule.trim().split(/:(?=[^:]*$)/)
    if (columnPatterns === undefined || !settings.pattern(name, tablePattern, 'i').test(table)) continue
    return columnPatterns
      .split(',')
      .flatMap((source) =>
        columnNames.filter((column) => settings.pattern(name, source.trim(), 'i').test(column)),
      )
  }
  return null
}
