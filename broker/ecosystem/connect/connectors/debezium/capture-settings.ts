/** The settings that Debezium's connectors for relational databases share. */

import { ConfigError } from '../../errors.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'
import { QUERY_TIMEOUT_MS } from '../watch-answer.ts'
import { readMaskRules } from './column-masks.ts'
import { TRUNCATES_SETTING } from './truncates.ts'

const inGroup = (group: string, definitions: readonly SettingDefinition[]) =>
  definitions.map((definition) => ({ group, ...definition }))

/** Returns the shared settings. The first of `lockingModes` is the default. */
export function captureSettings(defaultPort: number, lockingModes: readonly string[]): SettingDefinition[] {
  return [
    ...inGroup('Connection', [
      {
        name: 'database.hostname',
        required: true,
        doc: 'The host of the database, as this machine reaches it. For a container with a published port, that is localhost.',
      },
      {
        name: 'database.port',
        type: 'INT',
        default: String(defaultPort),
        min: 1,
        importance: 'HIGH',
        doc: 'The port on which the database accepts clients.',
      },
      {
        name: 'database.user',
        required: true,
        doc: 'An account with SELECT on the tables, and REPLICATION (PostgreSQL) or REPLICATION SLAVE, REPLICATION CLIENT and RELOAD (MySQL).',
      },
      {
        name: 'database.password',
        type: 'PASSWORD',
        importance: 'HIGH',
        doc: 'The password of that account, or a reference such as ${file:db.properties:password}.',
      },
      {
        name: 'topic.prefix',
        formerName: 'database.server.name',
        required: true,
        doc: 'The start of all topic names. It also identifies the stored offsets.',
      },
      {
        name: 'database.query.timeout.ms',
        type: 'INT',
        default: String(QUERY_TIMEOUT_MS),
        min: 0,
        doc: 'How long the server may leave a query unanswered before the task connects again; 0 for no limit.',
      },
    ]),
    ...inGroup('Tables', [
      {
        name: 'table.include.list',
        formerName: 'table.whitelist',
        type: 'LIST',
        importance: 'HIGH',
        doc: 'Regular expressions for the tables to capture, with their schema or database, such as public.orders. Default: all.',
      },
      {
        name: 'table.exclude.list',
        formerName: 'table.blacklist',
        type: 'LIST',
        doc: 'Patterns for the tables to leave out.',
      },
      {
        name: 'column.include.list',
        formerName: 'column.whitelist',
        type: 'LIST',
        doc: 'Patterns for the qualified names of the columns to capture.',
      },
      {
        name: 'column.exclude.list',
        formerName: 'column.blacklist',
        type: 'LIST',
        doc: 'Regular expressions for the columns to leave out, such as public.users.password. A key column stays in the key.',
      },
      {
        name: 'message.key.columns',
        doc: 'Keys other than the primary key, as table:column,column;table:column.',
      },
      {
        name: 'snapshot.mode',
        default: 'initial',
        choices: ['initial', 'initial_only', 'always', 'when_needed', 'no_data', 'never', 'schema_only'],
        importance: 'MEDIUM',
        doc: 'When the existing rows are read: at the first start (initial), also after the log has lost the stored offset (when_needed), at each start (always), or not at all (no_data). initial_only reads no changes.',
      },
      {
        name: 'snapshot.locking.mode',
        default: lockingModes[0] ?? '',
        choices: lockingModes,
        doc: 'With none or minimal_percona, MySQL gets no global lock, and some changes repeat; extended is read as minimal. With none, PostgreSQL locks only the table that is being read against DDL.',
      },
      {
        name: 'snapshot.lock.timeout.ms',
        type: 'LONG',
        default: '10000',
        min: 0,
        doc: 'How long the first snapshot waits for a lock before the task starts again.',
      },
      {
        name: 'snapshot.delay.ms',
        type: 'LONG',
        default: '0',
        min: 0,
        doc: 'The wait before that snapshot.',
      },
      {
        name: 'snapshot.fetch.size',
        type: 'INT',
        min: 0,
        doc: 'The most rows that a snapshot fetches at a time.',
      },
      {
        name: 'incremental.snapshot.chunk.size',
        type: 'INT',
        default: '1024',
        min: 1,
        doc: 'The rows that the snapshot of a single table reads between two batches of the stream.',
      },
      {
        name: 'signal.data.collection',
        doc: 'A table with the columns id, type and data, whose new rows are signals, such as execute-snapshot. It is always captured.',
      },
      {
        name: 'signal.enabled.channels',
        type: 'LIST',
        default: 'source',
        choices: ['source', 'kafka'],
        doc: 'Where signals come from: that table (source), or a topic (kafka).',
      },
      {
        name: 'signal.kafka.topic',
        doc: "A topic of the worker's cluster with signals, whose key is topic.prefix.",
      },
    ]),
    ...inGroup('Events', [
      {
        name: 'decimal.handling.mode',
        default: 'precise',
        choices: ['precise', 'string', 'double'],
        importance: 'MEDIUM',
        doc: 'precise is exact, and looks like base64 in JSON. string is exact and readable. double rounds to about 15 digits.',
      },
      {
        name: 'binary.handling.mode',
        default: 'bytes',
        choices: ['bytes', 'base64', 'base64-url-safe', 'hex'],
        doc: 'Whether binary columns stay bytes, or become text in one of these encodings.',
      },
      {
        name: 'tombstones.on.delete',
        type: 'BOOLEAN',
        default: 'true',
        doc: 'Whether a record without a value follows each delete, so that compaction can remove the key.',
      },
      {
        name: 'skipped.operations',
        type: 'LIST',
        default: 't',
        choices: ['c', 'u', 'd', 't', 'none'],
        doc: 'The operations that give no event: c for insert, u for update, d for delete, t for truncate.',
      },
      TRUNCATES_SETTING,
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
        doc: 'The start of the name of the heartbeat topic; topic.prefix follows it.',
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
      {
        name: 'event.processing.failure.handling.mode',
        default: 'fail',
        choices: ['fail', 'warn', 'skip', 'ignore'],
        doc: 'What happens at a change that the log does not describe in full. Any value but fail skips it, with a warning that names its table.',
      },
      ...['field', 'schema'].map((kind) => ({
        name: `${kind}.name.adjustment.mode`,
        default: 'none',
        choices: ['none', 'avro', 'avro_unicode'],
        doc: `Makes ${kind} names valid for Avro: avro replaces other characters with _, and avro_unicode with their code, such as _u0020.`,
      })),
      {
        name: 'sanitize.field.names',
        type: 'BOOLEAN',
        default: 'false',
        doc: 'The form of field.name.adjustment.mode=avro in Debezium 1.',
      },
    ]),
    ...withoutEffect(`max.batch.size max.queue.size max.queue.size.in.bytes poll.interval.ms
      snapshot.max.threads query.fetch.size retriable.restart.connector.wait.ms
      errors.max.retries topic.cache.size custom.metric.tags streaming.delay.ms
      database.tcpKeepAlive read.only incremental.snapshot.watermarking.strategy
      incremental.snapshot.allow.schema.changes signal.poll.interval.ms signal.kafka.bootstrap.servers signal.kafka.groupId`),
    ...refused(`converters table.ignore.builtin=true notification.enabled.channels post.processors
      snapshot.select.statement.overrides snapshot.include.collection.list column.propagate.source.type
      datatype.propagate.source.type heartbeat.action.query database.initial.statements skip.messages.without.change=false
      topic.naming.strategy=io.debezium.schema.SchemaTopicNamingStrategy topic.transaction=transaction`),
  ]
}

/** Checks what the definitions cannot. @throws ConfigError. */
export function checkCaptureSettings(settings: Settings): void {
  if (!/^[\w.-]+$/.test(settings.text('topic.prefix')))
    throw new ConfigError(
      'topic.prefix',
      'The setting topic.prefix may contain only letters, digits, dots, dashes and underscores.',
    )
  readMaskRules(settings)
  if (/kafka/i.test(settings.text('signal.enabled.channels')) && settings.text('signal.kafka.topic') === '')
    throw new ConfigError('signal.kafka.topic', 'The channel kafka needs the setting signal.kafka.topic.')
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
    (kind === 'column' && isSignalTable(settings, name.replace(/\.[^.]*$/, ''))) ||
    ((included.length === 0 || included.some((pattern) => pattern.test(name))) &&
      !excluded.some((pattern) => pattern.test(name)))
}

/** `id` is `schema.table`. */
export function isSignalTable(settings: Settings, id: string): boolean {
  return settings.text('signal.data.collection').replaceAll('"', '').toLowerCase() === id.toLowerCase()
}

/** Returns the most rows for one fetch of a snapshot. */
export function limitFetch(settings: Settings, rowCount: number): number {
  return Math.min(rowCount, settings.number('snapshot.fetch.size') || rowCount)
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

/** Applies `field.name.adjustment.mode` or `schema.name.adjustment.mode`. */
export function adjustName(settings: Settings, kind: 'field' | 'schema', name: string): string {
  const mode = settings.text(`${kind}.name.adjustment.mode`)
  if (mode === 'none' && !(kind === 'field' && settings.flag('sanitize.field.names'))) return name
  const toCode = (character: string) => `_u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
  return (kind === 'schema' ? name.split('.') : [name])
    .map((part) =>
      mode === 'avro_unicode' ? part.replace(/^\d|[^a-z\d]/gi, toCode) : part.replace(/^(?=\d)|\W/g, '_'),
    )
    .join('.')
}
