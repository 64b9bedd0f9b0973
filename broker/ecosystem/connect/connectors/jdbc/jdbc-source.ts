/** JdbcSourceConnector: polls tables or a query for new and changed rows. */
import { delay } from '../../../../base/index.ts'
import { ConfigError } from '../../errors.ts'
import type { SourceContext, SourcePlugin } from '../../plugin.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'
import { warnOnce } from '../warn-once.ts'
import type { Database, TableName } from './database.ts'
import { checkDatabase, connectionSettings, openDatabase } from './open-database.ts'
import {
  listOpenTransactions,
  OPEN_TRANSACTIONS_SETTING,
  waitForOpenTransactions,
  waitsForTransactions,
} from './open-transactions.ts'
import { noteMissingTables } from './polled-tables.ts'
import { refuseReplica } from './refuse-replica.ts'
import { TablePoller } from './table-poller.ts'

const ROWS = { group: 'Rows', importance: 'HIGH' } as const

const SETTINGS: readonly SettingDefinition[] = [
  ...connectionSettings('connection.user'),
  {
    name: 'mode',
    ...ROWS,
    required: true,
    choices: ['bulk', 'incrementing', 'timestamp', 'timestamp+incrementing'],
    doc: 'incrementing finds new rows by their id, and timestamp also finds changed ones. Both together are safest. bulk reads all rows at each poll. No mode sees deletes.',
  },
  { name: 'incrementing.column.name', ...ROWS, doc: 'An integer column that grows with each new row.' },
  {
    name: 'timestamp.column.name',
    ...ROWS,
    type: 'LIST',
    doc: 'The time of the last change. Of several columns, the first one that is not null counts.',
  },
  { name: 'table.whitelist', ...ROWS, type: 'LIST', doc: 'The tables to read. Default: all.' },
  { name: 'table.blacklist', type: 'LIST', doc: 'The tables to leave out.' },
  { name: 'table.include.list', type: 'LIST', doc: 'Patterns for the full names of the tables to read.' },
  {
    name: 'table.exclude.list',
    type: 'LIST',
    doc: 'Patterns for the full names of the tables to leave out.',
  },
  {
    name: 'table.types',
    type: 'LIST',
    default: 'TABLE',
    choices: ['TABLE', 'VIEW'],
    doc: 'With VIEW, views are read too.',
  },
  { name: 'catalog.pattern', doc: 'The only database to read.' },
  { name: 'schema.pattern', doc: 'The only schema to read.' },
  {
    name: 'query',
    importance: 'MEDIUM',
    doc: 'A SELECT to read instead of tables. It may have its own WHERE.',
  },
  {
    name: 'topic.prefix',
    ...ROWS,
    doc: 'The start of each topic, before the name of the table. For a query, the whole topic.',
  },
  {
    name: 'poll.interval.ms',
    type: 'INT',
    default: '5000',
    min: 1,
    importance: 'MEDIUM',
    doc: 'The time between two polls.',
  },
  { name: 'batch.max.rows', type: 'INT', default: '1000', min: 1, doc: 'The rows that are read at once.' },
  {
    name: 'numeric.mapping',
    default: 'none',
    choices: ['none', 'precision_only', 'best_fit', 'best_fit_eager_double'],
    doc: 'none keeps decimals exact. precision_only makes whole numbers of up to 18 digits integers, and best_fit also makes fractions doubles.',
  },
  {
    name: 'timestamp.granularity',
    default: 'connect_logical',
    choices: [
      'connect_logical',
      ...['micros', 'nanos'].flatMap((unit) =>
        ['long', 'string', 'iso_datetime_string'].map((form) => `${unit}_${form}`),
      ),
    ],
    doc: "The type of timestamp fields. Connect's own type keeps only milliseconds; the others keep all digits, as a number or as text.",
  },
  {
    name: 'timestamp.delay.interval.ms',
    type: 'LONG',
    default: '0',
    min: 0,
    doc: 'How old a row must be, so that slower transactions with earlier times are not missed.',
  },
  OPEN_TRANSACTIONS_SETTING,
  {
    name: 'timestamp.initial',
    type: 'LONG',
    default: '0',
    doc: 'The time to start after, in epoch milliseconds. -1 is now.',
  },
  {
    name: 'validate.non.null',
    type: 'BOOLEAN',
    default: 'true',
    doc: 'Whether the columns of the mode must be NOT NULL. Rows with null there are never read.',
  },
  ...withoutEffect(
    'dialect.name table.poll.interval.ms connection.attempts connection.backoff.ms query.retry.attempts table.monitoring.startup.polling.limit.ms',
  ),
  ...refused(`query.suffix quote.sql.identifiers=always transaction.isolation.mode=DEFAULT
    numeric.precision.mapping=false incrementing.initial=-1 timestamp.columns.mapping incrementing.column.mapping`),
]

function checkSettings(settings: Settings): void {
  for (const part of settings.text('mode').split('+'))
    if (part !== 'bulk' && settings.text(`${part}.column.name`) === '')
      throw new ConfigError(`${part}.column.name`, `This mode needs the setting ${part}.column.name.`)
  if (settings.text('query') !== '' && settings.text('topic.prefix') === '')
    throw new ConfigError('topic.prefix', 'A query needs its topic in topic.prefix.')
}

function isNamed(table: TableName, name: string): boolean {
  return table.some((_, index) => table.slice(index).join('.') === name)
}

/** The settings that end in `.list` have patterns, and the older ones have names. */
function matches(
  table: TableName,
  { settings, setting, entry }: { settings: Settings; setting: string; entry: string },
): boolean {
  return setting.endsWith('.list')
    ? settings.pattern(setting, entry).test(table.join('.'))
    : isNamed(table, entry)
}

function isIncluded(table: TableName, settings: Settings): boolean {
  const isListed = (...names: string[]) =>
    names.some((setting) =>
      settings.list(setting).some((entry) => matches(table, { settings, setting, entry })),
    )
  const includesAll = settings.text('table.whitelist') + settings.text('table.include.list') === ''
  return (
    (includesAll || isListed('table.whitelist', 'table.include.list')) &&
    !isListed('table.blacklist', 'table.exclude.list') &&
    (table.length === 1 || ['', '%', table[0]].includes(settings.text('catalog.pattern'))) &&
    ['', table.at(-2)].includes(settings.text('schema.pattern'))
  )
}

function isPolled(table: TableName, settings: Settings): boolean {
  const query = settings.text('query').toLowerCase()
  if (query === '') return isIncluded(table, settings)
  return query.split(/[^\p{L}\d_$]/u).includes(table.at(-1)?.toLowerCase() ?? '')
}

/** @throws ConfigError if a listed table does not exist, which is more often a typo than a table to come. */
async function listTables(
  database: Database,
  settings: Settings,
  context: SourceContext,
): Promise<TableName[]> {
  const tables = await database.listTables(settings.list('table.types').some((type) => /view/i.test(type)))
  const missing = settings
    .list('table.whitelist')
    .find((name) => !tables.some((table) => isNamed(table, name)))
  if (missing !== undefined) throw new ConfigError('table.whitelist', `The database has no table ${missing}.`)
  for (const setting of ['table.blacklist', 'table.exclude.list'])
    for (const entry of settings.list(setting))
      if (!tables.some((table) => matches(table, { settings, setting, entry })))
        context.warn(`${entry} in ${setting} matches no table, so it hides nothing.`)
  noteMissingTables(context, tables, (table) => isIncluded(table, settings))
  return tables.filter((table) => isIncluded(table, settings))
}

/** The plugins. */
export const JDBC_SOURCES: readonly SourcePlugin[] = ['confluent', 'aiven'].map((vendor) => ({
  type: 'source',
  name: `io.${vendor}.connect.jdbc.JdbcSourceConnector`,
  config: SETTINGS,
  validate: (settings, context) => {
    checkSettings(settings)
    return checkDatabase(settings, context, {
      access: 'read',
      check: async (database) => {
        if (!waitsForTransactions(settings)) return
        await refuseReplica(database, (table) => isPolled(table, settings))
        await listOpenTransactions(database, settings)
      },
    })
  },
  async *read(settings, context) {
    const database = await openDatabase(settings, context, 'read')
    const source = { database, settings, context: { ...context, warn: warnOnce(context) } }
    const pollers = new Map<string, TablePoller>()
    const waits = waitsForTransactions(settings) && !context.isPreview
    try {
      while (!context.signal.aborted) {
        const tables = settings.text('query') === '' ? await listTables(database, settings, context) : [null]
        const limits = new Map<TablePoller, bigint | null>()
        for (const table of tables) {
          const poller = pollers.get(String(table)) ?? new TablePoller(source, table)
          pollers.set(String(table), poller)
          limits.set(poller, waits ? await poller.readLimit() : null)
        }
        if ([...limits].some(([poller, limit]) => poller.canAdvanceTo(limit)))
          await waitForOpenTransactions(database, settings, context)
        if (context.signal.aborted) return
        for (const [poller, limit] of limits) yield* poller.poll(limit)
        if (context.isPreview) return
        await delay(context.clock, settings.number('poll.interval.ms'), context.signal)
      }
    } finally {
      await database.close()
    }
  },
}))
