/** The configs of the three connectors of one mirror. They also run on a Java worker. */
import { type Config, splitList } from '../../settings.ts'
import { DEFAULT_POLICY, IDENTITY_POLICY, MIRROR_CLASSES } from './mirror-settings.ts'

/** One side of a mirror. */
export interface MirrorCluster {
  readonly alias: string
  /**
   * Properties of a Java client, such as `bootstrap.servers` and `sasl.jaas.config`. On a Loupe worker, none means the
   * cluster of the worker.
   */
  readonly properties: Config
}

/** What a user chooses for a mirror. */
export interface MirrorDefinition {
  /** The connectors are named `NAME-source`, `NAME-checkpoint` and `NAME-heartbeat`. */
  readonly name: string
  readonly source: MirrorCluster
  readonly target: MirrorCluster
  /** Names or patterns. Default: all. */
  readonly topics?: readonly string[]
  /** Names or patterns. Default: all. */
  readonly groups?: readonly string[]
  readonly keepsTopicNames?: boolean
  readonly isExactlyOnce?: boolean
  /** Whether the translated offsets are committed on the target. */
  readonly syncsGroupOffsets?: boolean
  /** False if the worker belongs to another cluster than the target. Java then needs `producer.override.` settings. */
  readonly isWorkerOnTarget?: boolean
  /** Further settings for all three connectors. */
  readonly settings?: Config
}

/** The job of a connector in a mirror. */
export type MirrorRole = keyof typeof MIRROR_CLASSES

const BYTES_CONVERTER = 'org.apache.kafka.connect.converters.ByteArrayConverter'

/** When a cluster is back, the mirror continues within seconds, and not after the worker's minute. */
export const QUICK_RETRIES: Config = { 'errors.retry.delay.max.ms': '10000' }

/** A replication factor of -1 is the default of the brokers. Java's own defaults fail on a cluster with one broker. */
const ROLE_DEFAULTS: Readonly<Record<MirrorRole, Config>> = {
  source: {
    'replication.factor': '-1',
    'offset-syncs.topic.replication.factor': '-1',
    'source.consumer.isolation.level': 'read_committed',
  },
  checkpoint: { 'checkpoints.topic.replication.factor': '-1' },
  heartbeat: { 'heartbeats.topic.replication.factor': '-1' },
}

/** Each config contains its `name`. */
export function toMirrorConfigs(mirror: MirrorDefinition): Record<MirrorRole, Config> {
  const { source, target, topics, groups } = mirror
  const create = (role: MirrorRole, ownSettings: Config): Config => ({
    name: `${mirror.name}-${role}`,
    'connector.class': MIRROR_CLASSES[role],
    ...addPrefix('source.cluster.', { alias: source.alias, ...source.properties }),
    ...addPrefix('target.cluster.', { alias: target.alias, ...target.properties }),
    ...(mirror.isWorkerOnTarget === false ? addPrefix('producer.override.', target.properties) : {}),
    'replication.policy.class': mirror.keepsTopicNames === true ? IDENTITY_POLICY : DEFAULT_POLICY,
    'key.converter': BYTES_CONVERTER,
    'value.converter': BYTES_CONVERTER,
    'header.converter': BYTES_CONVERTER,
    ...QUICK_RETRIES,
    ...ownSettings,
    ...mirror.settings,
  })
  const selection = topics === undefined ? {} : { topics: topics.join(',') }
  return {
    source: create('source', {
      ...selection,
      ...ROLE_DEFAULTS.source,
      ...(mirror.isExactlyOnce === true ? { 'exactly.once.support': 'required' } : {}),
    }),
    checkpoint: create('checkpoint', {
      ...selection,
      ...(groups === undefined ? {} : { groups: groups.join(',') }),
      ...ROLE_DEFAULTS.checkpoint,
      'sync.group.offsets.enabled': String(mirror.syncsGroupOffsets === true),
    }),
    heartbeat: create('heartbeat', ROLE_DEFAULTS.heartbeat),
  }
}

/**
 * True if the connector was created together with one of this role. Many people run MirrorMaker without checkpoints or
 * heartbeats on purpose, so this needs the name and the retry setting that Loupe gives a connector.
 */
export function expectsMirrorRole(config: Config, role: MirrorRole): boolean {
  return (
    config['name']?.endsWith(`-${findMirrorRole(config)}`) === true &&
    Object.keys(QUICK_RETRIES).every((setting) => setting in config) &&
    config[`emit.${role}s.enabled`]?.trim().toLowerCase() !== 'false'
  )
}

/** Returns the config for a missing connector, from that of another connector of its mirror. */
export function toSiblingConfig(config: Config, role: MirrorRole): Config {
  // A transform that the user has given the source connector must not rewrite checkpoints or heartbeats.
  const settings = Object.entries(config).filter(
    ([setting]) => role === 'source' || !/^(exactly\.once|transaction\.|transforms|predicates)/.test(setting),
  )
  return {
    ...ROLE_DEFAULTS[role],
    ...Object.fromEntries(settings),
    name: (config['name'] ?? '').replace(/(source|checkpoint)$/, role),
    'connector.class': MIRROR_CLASSES[role],
  }
}

/** Returns the role of a connector, or null if it is not part of a mirror. Accepts the short class names too. */
export function findMirrorRole(config: Config): MirrorRole | null {
  const name = config['connector.class']
    ?.trim()
    .replace(/^.*\./, '')
    .replace(/Connector$/, '')
  const roles = ['source', 'checkpoint', 'heartbeat'] as const
  return roles.find((role) => MIRROR_CLASSES[role].endsWith(`.${name}Connector`)) ?? null
}

/** Takes the settings of a mirror. Returns a warning for each one that keeps it from committing group offsets. */
export function explainIdleGroupSync(config: Config): string[] {
  const read = (setting: string) => config[setting]?.trim().toLowerCase() ?? ''
  if (read('sync.group.offsets.enabled') !== 'true') return []
  const warnings = [
    ...['emit.checkpoints.enabled', 'emit.offset-syncs.enabled'].filter((name) => read(name) === 'false'),
    ...['emit.checkpoints.interval.seconds'].filter((name) => Number(read(name)) < 0),
  ].map((name) => `No group offsets are written to the target, because ${name} is ${read(name)}.`)
  const router = splitList(config['transforms']).find((name) =>
    read(`transforms.${name}.type`).endsWith('router'),
  )
  return router === undefined
    ? warnings
    : [...warnings, `No group offsets are written for the topics that the transform ${router} renames.`]
}

/** Returns the entries with `prefix` before their names. */
export function addPrefix(prefix: string, config: Config): Config {
  return Object.fromEntries(Object.entries(config).map(([name, value]) => [prefix + name, value]))
}
