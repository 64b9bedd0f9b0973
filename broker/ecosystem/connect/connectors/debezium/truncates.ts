/** What a task does at a truncate that it cannot pass on or apply. Java goes on, and the copy keeps the old rows. */
import type { Finding } from '../../plugin.ts'
import { type Config, type SettingDefinition, splitList } from '../../settings.ts'

/** The default keeps the behaviour of Java. A new connector gets `fail` from `completeConfig`. */
export const TRUNCATES_SETTING = {
  name: 'loupe.truncates',
  default: 'warn',
  choices: ['warn', 'fail'],
  doc: 'What the task does at a truncate that it cannot pass on or apply correctly.',
} as const satisfies SettingDefinition

/** This order is right even if the task repeats records from before the truncate. */
export const TRUNCATE_REPAIR = `To continue, set ${TRUNCATES_SETTING.name}=warn. Then delete the table’s rows from each copy, and take a snapshot of the table.`

/** These transforms leave the topic as it is. Any other, including a user's plugin, can give two tables one topic. */
const KEEPS_TOPIC =
  /(^|\.)(ExtractNewRecordState|UnwrapFromEnvelope|Cast|Drop|DropHeaders|ExtractField|Filter|Flatten|HeaderFrom|HoistField|InsertField|InsertHeader|MaskField|ReplaceField|SetSchemaMetadata|TimestampConverter|TombstoneHandler|ValueToKey)(\$\w+)?$/

/** True if a transform can change the topic of a record. */
export function routesTopics(config: Config): boolean {
  return splitList(config['transforms']).some(
    (alias) =>
      !KEEPS_TOPIC.test(config[`transforms.${alias}.type`]?.trim() ?? '') ||
      Boolean(config[`transforms.${alias}.route.by.field`]),
  )
}

/** True unless the config of a JDBC sink proves that each table receives only one topic. */
export function canShareTable(config: Config): boolean {
  const topics = config['topics.regex'] ? [] : splitList(config['topics'])
  if (topics.length === 1) return false
  const format = config['collection.name.format'] || config['table.name.format'] || '${topic}'
  if (format.includes('${topic}')) return routesTopics(config)
  if (!format.includes('${source.table}') || topics.length === 0) return true
  // The topic of a captured table ends with the name of the table.
  return new Set(topics.map((topic) => topic.split('.').at(-1)?.toLowerCase())).size < topics.length
}

/** True if two JDBC sinks name the same table, and can write different topics to it. */
export function shareTable(sink: Config, other: Config): boolean {
  const toTarget = (config: Config) =>
    `${config['connection.url']} ${config['collection.name.format'] || config['table.name.format'] || '${topic}'}`
  return (
    sink['name'] !== other['name'] &&
    !toTarget(sink).includes('${topic}') &&
    toTarget(other) === toTarget(sink) &&
    canShareTable({ ...sink, topics: `${sink['topics']},${other['topics']}` })
  )
}

/** Finds the sinks whose truncates would also delete the rows of a new sink. */
export function findTruncatingSinks(sink: Config, others: readonly Config[]): Finding[] {
  return others
    .filter((other) => other['truncate.enabled'] === 'true' && other[TRUNCATES_SETTING.name] === 'fail')
    .filter((other) => shareTable(sink, other))
    .map(({ name }) => ({
      level: 'error',
      isMistake: true,
      text: `The sink ${name} writes the same table, and empties it when its source is truncated.`,
      fix: `Set truncate.enabled=false in ${name} first, or name another table in table.name.format.`,
    }))
}
