/**
 * Completes the config of a new connector where a default of Java gives wrong data. The settings are explicit, so the config
 * means the same on a Java worker. A setting that the config has is never changed. Connect's own routes do not use this.
 */
import { createHash } from 'node:crypto'
import {
  canShareTable,
  routesTopics,
  shareTable,
  TRUNCATES_SETTING,
} from '../connectors/debezium/truncates.ts'
import { OPEN_TRANSACTIONS_SETTING } from '../connectors/jdbc/open-transactions.ts'
import { KEY_COLUMNS_SETTING } from '../connectors/jdbc/sink-rows.ts'
import { RECREATED_TOPICS_SETTING } from '../connectors/jdbc/stale-rows.ts'
import { LOSSES_SETTING } from '../converters/guard-losses.ts'
import { findConflict } from '../runtime/find-conflict.ts'
import { type Config, splitList } from '../settings.ts'
import { toView } from './check-config.ts'
import type { ConfigView } from './config-view.ts'
import { nameConverter } from './java-differences.ts'

/** Settings that belong together, and what they achieve. */
export interface Addition {
  readonly settings: Config
  readonly reason: string
}

/** What a PostgreSQL database has before a capture is created. */
export interface PublicationFacts {
  /** This and the publications concern the slot that the capture gets. */
  readonly hasSlot: boolean
  /** True if the default slot belongs to another database, or if the slot of `toOwnSlot` exists. */
  readonly needsOwnSlot?: boolean
  /** Those of `listPublicationNames` that exist. */
  readonly publications: readonly string[]
}

/** A topic that does not exist, or whose config is unknown, is in no list. */
export interface TopicKinds {
  readonly compactedTopics: readonly string[]
  readonly uncompactedTopics: readonly string[]
  /** The uncompacted topics whose newest records come from change capture, wherever it runs. */
  readonly capturedTopics?: readonly string[]
}

/** What is known about the surroundings of a connector. */
export interface CompletionFacts extends TopicKinds {
  /** From `listWorkerConverters`. Null for a Java worker, whose defaults and plugin versions are unknown. */
  readonly workerConverters: Config | null
  /** The connectors of the worker, with the topics that they have written. */
  readonly connectors: readonly { readonly config: Config; readonly topics: readonly string[] }[]
  /** Null if the database was not checked. */
  readonly database: PublicationFacts | null
}

const REPLACE_NULL = 'replace.null.with.default'
const DELETE_MODE = 'delete.tombstone.handling.mode'
const SLOT = 'slot.name'
const DECIMAL_MODE = 'decimal.handling.mode'
const JSON_CONVERTER = /(^|\.)Json(Converter)?$/
const PUBLICATION = 'publication.name'
const PUBLICATION_MODE = 'publication.autocreate.mode'
const DEFAULT_PUBLICATION = 'dbz_publication'
const MAX_IDENTIFIER_LENGTH = 63
const UNWRAP = /^(ExtractNewRecordState|UnwrapFromEnvelope)$/
const IGNORES_NULL_SETTING_ON_JAVA = /^(Flatten|EventRouter)/
const CAPTURE = /(^|\.)(Postgres|MySql|MariaDb|SqlServer|Oracle|Db2)(Connector)?$/
/** PREFIX.SCHEMA.TABLE */
const CAPTURED_NAME = /^[^.]+\.[^.]+\./
const TABLE_FILTER = /^(table|schema)\.((in|ex)clude\.list|(white|black)list)$/

/**
 * Returns the settings to add. If the connector exists, only its new transforms get settings. It keeps those that a completion can have
 * added, so that applying the same file again changes nothing.
 */
export function completeConfig(config: Config, facts: CompletionFacts): Addition[] {
  const current = facts.connectors.find((each) => each.config['name'] === config['name'])?.config
  const slot = chooseSlot(config, facts)
  const view = toView({ ...config, ...slot }, facts.workerConverters ?? {})
  const isOfNewTransform = (name: string) =>
    view.steps.some(
      ({ prefix }) =>
        prefix.startsWith('transforms.') &&
        name.startsWith(prefix) &&
        current?.[`${prefix}type`] === undefined,
    )
  const isWanted = ([name, value]: [string, string]) =>
    !Object.hasOwn(config, name) &&
    (current === undefined || current[name] === value || isOfNewTransform(name))
  const byKey = current !== undefined || readsChanges(view, facts) ? writeByKey(view) : {}
  const truncates = planTruncates(view, facts, Object.keys(byKey).length > 0)
  const isOwnJdbcSink = view.connector.shortName === 'JdbcSinkConnector' && runsInLoupe(view, facts)
  const { 'pk.mode': keyMode = 'none', 'primary.key.mode': mode = keyMode } = { ...byKey, ...view.config }
  const losesKey = current !== undefined || /^(none|kafka)$/i.test(mode)
  const additions: Addition[] = [
    { settings: keepNulls(view, facts, config), reason: 'NULL stays NULL, even in a column with a default.' },
    {
      settings: byKey,
      reason: 'The records are changes of rows, so the sink updates and deletes by key.',
    },
    {
      settings: isOwnJdbcSink && losesKey ? { [KEY_COLUMNS_SETTING.name]: 'true' } : {},
      reason: 'The table also gets the columns that are only in the key of a record.',
    },
    {
      settings: isOwnJdbcSink ? { [RECREATED_TOPICS_SETTING.name]: 'fail' } : {},
      reason: 'If a topic is deleted and created again, the task fails instead of keeping outdated rows.',
    },
    {
      settings:
        pollsChanges(view) && runsInLoupe(view, facts) ? { [OPEN_TRANSACTIONS_SETTING.name]: 'wait' } : {},
      reason: 'A poll waits for open transactions, so that it does not miss the rows that they commit later.',
    },
    {
      settings: refuseLosses(view, facts),
      reason: 'If Connect cannot hold a part of a record, the task fails instead of dropping that part.',
    },
    {
      settings: keepDecimals(view, facts, config),
      reason: 'Decimals are exact and readable without a schema.',
    },
    {
      settings: slot,
      reason: 'The capture gets its own replication slot, because captures cannot share one.',
    },
    { settings: truncates.settings, reason: 'A truncate of a captured table also empties its copy.' },
    {
      settings: truncates.canFail && runsInLoupe(view, facts) ? { [TRUNCATES_SETTING.name]: 'fail' } : {},
      reason: 'If a truncate cannot be applied correctly, the task fails instead of leaving a wrong copy.',
    },
    { settings: keepDeletes(view, facts), reason: 'A delete becomes a tombstone, as it must on Java too.' },
    {
      settings: usesBuiltInCapture(view, facts) ? { 'plugin.name': 'pgoutput' } : {},
      reason: 'The connector uses PostgreSQL’s own output plugin.',
    },
    {
      settings: current === undefined ? narrowPublication(view, facts) : keepPublication(view, current),
      reason: 'The publication contains only the captured tables, so the other tables are not affected.',
    },
  ]
  return additions
    .map(({ settings, reason }) => ({
      settings: Object.fromEntries(Object.entries(settings).filter(isWanted)),
      reason,
    }))
    .filter(({ settings }) => Object.keys(settings).length > 0)
}

/** What one plan creates together with a connector. */
export interface PlannedObjects extends TopicKinds {
  readonly configs: readonly Config[]
}

/** Returns the facts as they will be after a plan. The connector `name` stays as it is, so that it can still be new. */
export function withPlanned(
  facts: CompletionFacts,
  name: string,
  planned: PlannedObjects | undefined,
): CompletionFacts {
  if (planned === undefined) return facts
  const connectors = new Map(facts.connectors.map((each) => [each.config['name'], each]))
  for (const config of planned.configs) {
    const known = connectors.get(config['name'])
    if (config['name'] !== name)
      connectors.set(config['name'], { config: { ...known?.config, ...config }, topics: known?.topics ?? [] })
  }
  return {
    ...facts,
    connectors: [...connectors.values()],
    compactedTopics: [...facts.compactedTopics, ...planned.compactedTopics],
    uncompactedTopics: [...facts.uncompactedTopics, ...planned.uncompactedTopics],
  }
}

/** Returns the publications whose existence matters to `completeConfig`. Empty unless the config captures PostgreSQL. */
export function listPublicationNames(config: Config): string[] {
  const view = toView(config, {})
  if (view.connector.shortName !== 'PostgresConnector') return []
  const name = view.config[PUBLICATION]
  return name === undefined ? [toOwnPublication(view.config), DEFAULT_PUBLICATION] : [name]
}

/** Returns the slot that a PostgreSQL capture gets instead of the default. Empty if the config names its slot. */
export function toOwnSlot(config: Config): Config {
  if (listPublicationNames(config).length === 0 || Object.hasOwn(config, SLOT)) return {}
  return { [SLOT]: shorten(`debezium_${(config['name'] ?? '').toLowerCase().replaceAll(/\W/g, '_')}`) }
}

/** Returns the result of `toOwnSlot` if the capture needs it or already has it. */
export function chooseSlot(
  config: Config,
  { connectors, database }: Pick<CompletionFacts, 'connectors' | 'database'>,
): Config {
  const own = toOwnSlot(config)
  const configs = connectors.map((each) => each.config)
  const current = configs.find(({ name }) => name === config['name'])
  if (current !== undefined) return current[SLOT] === own[SLOT] ? own : {}
  return database?.needsOwnSlot || findConflict(config, configs)?.setting === SLOT ? own : {}
}

/** Without a schema, nothing tells a reader that Base64 is a decimal, or what its scale is. */
function keepDecimals(view: ConfigView, { workerConverters }: CompletionFacts, rawConfig: Config): Config {
  const { shortName } = view.connector
  if (!CAPTURE.test(shortName) && shortName !== 'JdbcSourceConnector') return {}
  const settings = ['key.converter', 'value.converter'].map((setting): Config => {
    const named =
      workerConverters === null || Object.hasOwn(rawConfig, setting) ? {} : nameConverter(view, setting)
    const all = { ...named, ...view.config }
    const isSchemaless =
      JSON_CONVERTER.test(all[setting] ?? '') && all[`${setting}.schemas.enable`]?.toLowerCase() === 'false'
    if (!isSchemaless || all[`${setting}.decimal.format`] !== undefined) return {}
    // A numeric without a scale is a struct with bytes, which decimal.format does not change.
    if (shortName === 'PostgresConnector' && setting === 'value.converter' && !all[DECIMAL_MODE])
      return { [DECIMAL_MODE]: 'string' }
    return { ...named, [`${setting}.decimal.format`]: 'NUMERIC' }
  })
  if (/^(string|double)$/i.test(view.config[DECIMAL_MODE] ?? '')) return {}
  return settings.find((each) => DECIMAL_MODE in each) ?? Object.fromEntries(settings.flatMap(Object.entries))
}

function refuseLosses(view: ConfigView, facts: CompletionFacts): Config {
  if (view.connector.plugin?.type !== 'sink' || !runsInLoupe(view, facts)) return {}
  const steps = view.steps.filter(({ shortName }) => /^(Protobuf|JsonSchema)Converter$/.test(shortName))
  return Object.fromEntries(steps.map(({ prefix }) => [prefix + LOSSES_SETTING.name, 'fail']))
}

function keepNulls(view: ConfigView, facts: CompletionFacts, rawConfig: Config): Config {
  const { workerConverters } = facts
  // Java reads the settings of a converter only if the connector names the converter.
  const canName = workerConverters !== null && !Object.hasOwn(rawConfig, 'value.converter')
  const named = canName ? nameConverter(view, 'value.converter') : {}
  const converter = view.config['value.converter'] ?? named['value.converter'] ?? ''
  const transforms = view.steps.filter(
    ({ plugin, shortName }) =>
      plugin?.type === 'transformation' &&
      plugin.config.some(({ name }) => name === REPLACE_NULL) &&
      (runsInLoupe(view, facts) || !IGNORES_NULL_SETTING_ON_JAVA.test(shortName)),
  )
  return {
    ...(JSON_CONVERTER.test(converter) && {
      ...named,
      [`value.converter.${REPLACE_NULL}`]: 'false',
    }),
    ...(/^io\.confluent\..*\.(Avro|JsonSchema)Converter$/.test(view.config['value.converter'] ?? '') && {
      'value.converter.ignore.default.for.nullables': 'true',
    }),
    ...Object.fromEntries(transforms.map(({ prefix }) => [prefix + REPLACE_NULL, 'false'])),
  }
}

/** Older releases of Debezium refuse this mode, so a Java worker does not get it. */
function keepDeletes(view: ConfigView, facts: CompletionFacts): Config {
  if (!runsInLoupe(view, facts)) return {}
  const steps = view.steps.filter(
    ({ shortName, own }) => UNWRAP.test(shortName) && !own['delete.handling.mode'] && !own['drop.tombstones'],
  )
  return Object.fromEntries(steps.map(({ prefix }) => [prefix + DELETE_MODE, 'delete-to-tombstone']))
}

/**
 * A truncate is passed on or applied only if it concerns all rows of its topic or table. `canFail` is true if the task can
 * meet a truncate that it must not apply.
 */
function planTruncates(
  { config, connector, steps }: ConfigView,
  { connectors }: CompletionFacts,
  writesByKey: boolean,
): { settings: Config; canFail: boolean } {
  const flattens = steps.some(({ shortName }) => UNWRAP.test(shortName))
  if (CAPTURE.test(connector.shortName) && !steps.some(({ shortName }) => shortName === 'EventRouter')) {
    const isExpressible = !flattens && !routesTopics(config)
    return { settings: isExpressible ? { 'skipped.operations': 'none' } : {}, canFail: !isExpressible }
  }
  if (flattens || !isDebeziumSink(config) || !writesByKey)
    return { settings: {}, canFail: writesByKey && flattens }
  const isShared = canShareTable(config) || connectors.some(({ config: other }) => shareTable(config, other))
  return { settings: isShared ? {} : { 'truncate.enabled': 'true' }, canFail: true }
}

function runsInLoupe({ config, connector }: ConfigView, { workerConverters }: CompletionFacts): boolean {
  return workerConverters !== null && connector.plugin !== undefined && config['loupe.runtime'] !== 'java'
}

/** True if a record of the sink's topics replaces the earlier records with its key. */
function readsChanges({ config, steps }: ConfigView, facts: CompletionFacts) {
  if (steps.some(({ shortName }) => UNWRAP.test(shortName))) return true
  // The events of an outbox share the key of their aggregate, and do not replace each other.
  const captures = facts.connectors.filter(
    (each) =>
      CAPTURE.test(each.config['connector.class']?.trim() ?? '') &&
      !Object.values(each.config).some((value) => value.includes('EventRouter')),
  )
  const isCaptured = (topic: string) =>
    facts.capturedTopics?.includes(topic) ||
    captures.some(({ config: source, topics }) => {
      const prefix = source['topic.prefix'] ?? source['database.server.name']
      return topics.includes(topic) || topic.startsWith(`${prefix}${source['topic.delimiter'] ?? '.'}`)
    })
  const pattern = config['topics.regex']
  if (pattern !== undefined)
    return isDebeziumSink(config) || isCaptured(pattern.replaceAll('[.]', '.').replaceAll(/[\\^(]/g, ''))
  const topics = splitList(config['topics'])
  const hasChanges = (topic: string) => isCaptured(topic) || facts.compactedTopics.includes(topic)
  if (!isDebeziumSink(config)) return topics.length > 0 && topics.every(hasChanges)
  // This sink is made for changes, whose capture can run elsewhere or start later. But the rows of a stream can share a key.
  const isStream = (topic: string) =>
    facts.uncompactedTopics.includes(topic) && !hasChanges(topic) && !CAPTURED_NAME.test(topic)
  const asksForKey = config['insert.mode'] !== undefined || config['primary.key.mode'] !== undefined
  return asksForKey || !topics.some(isStream)
}

function pollsChanges({ config, connector }: ConfigView): boolean {
  return connector.shortName === 'JdbcSourceConnector' && /incrementing|timestamp/i.test(config['mode'] ?? '')
}

function isDebeziumSink(config: Config): boolean {
  return config['connector.class'] === 'io.debezium.connector.jdbc.JdbcSinkConnector'
}

/** A user who asks for inserts, or for a key that is not the row's, wants a history of the changes. */
function writeByKey({ config, connector: { shortName } }: ConfigView): Config {
  const choiceOf = (name: string, fallback: string) => config[name]?.toLowerCase() ?? fallback
  if (/^(Elastic|Open)searchSinkConnector$/.test(shortName))
    return choiceOf('key.ignore', 'false') === 'false' ? { 'behavior.on.null.values': 'delete' } : {}
  if (shortName !== 'JdbcSinkConnector') return {}
  const keySetting = isDebeziumSink(config) ? 'primary.key.mode' : 'pk.mode'
  const keyMode = choiceOf(keySetting, 'record_key')
  if (!/^(upsert|update)$/.test(choiceOf('insert.mode', 'upsert')) || !keyMode.startsWith('record_'))
    return {}
  return {
    'insert.mode': 'upsert',
    ...(keyMode === 'record_key' && { [keySetting]: keyMode, 'delete.enabled': 'true' }),
  }
}

function usesBuiltInCapture(view: ConfigView, facts: CompletionFacts): boolean {
  return view.connector.shortName === 'PostgresConnector' && runsInLoupe(view, facts)
}

function narrowPublication(view: ConfigView, facts: CompletionFacts): Config {
  const { config, connector } = view
  const { database, connectors } = facts
  const plugin = config['plugin.name'] ?? (usesBuiltInCapture(view, facts) ? 'pgoutput' : 'decoderbufs')
  const mode = config[PUBLICATION_MODE]?.toLowerCase()
  if (connector.shortName !== 'PostgresConnector' || plugin !== 'pgoutput') return {}
  if (mode !== undefined && mode !== 'filtered') return {}
  // Without a filter, all tables are captured, and only a publication of all tables includes those that are created later.
  const isFiltered = mode === 'filtered' || Object.keys(config).some((name) => TABLE_FILTER.test(name))
  const givenName = config[PUBLICATION]
  if (givenName !== undefined) {
    if (database === null) return {}
    // The list of an administrator's publication stays as it is. That of another capture lacks the tables of this one,
    // and the built-in connector only adds to it.
    const isOfCapture = connectors.some(
      ({ config: other }) => other[PUBLICATION] === givenName && other[PUBLICATION_MODE] === 'filtered',
    )
    const isNeeded = database.publications.includes(givenName)
      ? isOfCapture && runsInLoupe(view, facts)
      : isFiltered
    return isNeeded ? { [PUBLICATION_MODE]: 'filtered' } : {}
  }
  const ownName = toOwnPublication(config)
  const own = { [PUBLICATION]: ownName, [PUBLICATION_MODE]: 'filtered' }
  // PostgreSQL cannot decode the changes in a slot with a publication that is younger than they are.
  if (database?.hasSlot === true && database.publications.length > 0)
    return database.publications.includes(ownName) ? own : {}
  return isFiltered ? own : {}
}

/** The slot depends on its publication, so the publication stays even if the filters change. */
function keepPublication({ config, connector }: ConfigView, current: Config): Config {
  if (connector.shortName !== 'PostgresConnector') return {}
  const ownName = toOwnPublication(current)
  const isSame = current[PUBLICATION] === (config[PUBLICATION] ?? ownName)
  return isSame ? { [PUBLICATION]: ownName, [PUBLICATION_MODE]: 'filtered' } : {}
}

/** Debezium replaces the tables of a filtered publication, so captures must not share one. Each capture has its own slot. */
function toOwnPublication(config: Config): string {
  return shorten(config[SLOT]?.trim() || 'debezium', '_tables')
}

/** Names that are cut to PostgreSQL's limit stay different. */
function shorten(start: string, ending = ''): string {
  const name = start + ending
  if (name.length <= MAX_IDENTIFIER_LENGTH) return name
  const suffix = `_${createHash('sha256').update(start).digest('hex').slice(0, 8)}`
  return name.slice(0, MAX_IDENTIFIER_LENGTH - suffix.length) + suffix
}
