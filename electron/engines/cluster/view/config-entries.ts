/** Converts the configs of a DescribeConfigs response for the UI. */
import type { ConfigDescription } from '#broker/client'
import type { ConfigEntry, ConfigSource } from '#contract/kafka/brokers'

/** Maps Kafka's `ConfigSource` ids to names. */
const SOURCES_BY_ID: Readonly<Record<number, ConfigSource>> = {
  1: 'topic',
  2: 'broker',
  3: 'brokerDefault',
  4: 'static',
  5: 'default',
  8: 'group',
}

/** The names of Kafka's config types. The index is the type id. */
const TYPES_BY_ID = [
  '',
  'BOOLEAN',
  'STRING',
  'INT',
  'SHORT',
  'LONG',
  'DOUBLE',
  'LIST',
  'CLASS',
  'PASSWORD',
] as const

/** Converts the configs and sorts them by name. */
export function toConfigEntries(configs: readonly ConfigDescription[]): ConfigEntry[] {
  return [...configs].sort((a, b) => a.name.localeCompare(b.name)).map(toConfigEntry)
}

/** The balancer sets these while it moves replicas. */
export const THROTTLE_CONFIG = /^(leader|follower)\.replication\.throttled\.replicas$/

/** Returns the configs that a topic sets itself, without throttles. */
export function toTopicOverrides(configs: readonly ConfigDescription[]): Record<string, string> {
  return Object.fromEntries(
    toConfigEntries(configs).flatMap(({ name, source, value }) =>
      source === 'topic' && value !== null && !THROTTLE_CONFIG.test(name) ? [[name, value]] : [],
    ),
  )
}

function toConfigEntry(config: ConfigDescription): ConfigEntry {
  const source = toConfigSource(config.sourceId)
  const synonyms = config.synonyms.map(({ name, value, sourceId }) => ({
    name,
    value,
    source: toConfigSource(sourceId),
  }))
  const inheritedSynonym = synonyms.find((synonym) => synonym.source !== source)
  return {
    name: config.name,
    value: config.value,
    source,
    isReadOnly: config.isReadOnly,
    isSensitive: config.isSensitive,
    type: TYPES_BY_ID[config.typeId] ?? '',
    documentation: config.documentation ?? '',
    synonyms,
    defaultValue:
      source === 'default' ? config.value : convertSynonymValue(config.name, inheritedSynonym ?? null),
  }
}

/**
 * Factors that convert broker configs in hours or minutes to milliseconds. For example, `log.retention.hours` is a
 * synonym of `retention.ms`.
 */
const MS_PER_UNIT_SUFFIX: readonly (readonly [string, number])[] = [
  ['.hours', 3_600_000],
  ['.minutes', 60_000],
]

/**
 * Returns the value of a synonym. If `name`, the name of the main config, ends in `.ms`, converts the value to
 * milliseconds.
 */
function convertSynonymValue(
  name: string,
  synonym: { readonly name: string; readonly value: string | null } | null,
): string | null {
  if (synonym === null || synonym.value === null || !name.endsWith('.ms')) return synonym?.value ?? null
  const factor = MS_PER_UNIT_SUFFIX.find(([suffix]) => synonym.name.endsWith(suffix))?.[1] ?? 1
  return factor === 1 ? synonym.value : String(Math.max(-1, Number(synonym.value) * factor))
}

function toConfigSource(id: number): ConfigSource {
  return SOURCES_BY_ID[id] ?? 'unknown'
}
