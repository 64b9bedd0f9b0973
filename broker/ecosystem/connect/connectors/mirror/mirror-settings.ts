/** The settings of the three connectors of MirrorMaker 2. Loupe looks for changes more often than Java by default. */
import { MIRROR_ALLOWANCES } from '../../../../model/index.ts'
import { refused, type SettingDefinition, type Settings, withoutEffect } from '../../settings.ts'

const PACKAGE = 'org.apache.kafka.connect.mirror'

/** The class names of the connectors. */
export const MIRROR_CLASSES = {
  source: `${PACKAGE}.MirrorSourceConnector`,
  checkpoint: `${PACKAGE}.MirrorCheckpointConnector`,
  heartbeat: `${PACKAGE}.MirrorHeartbeatConnector`,
} as const

/** The policy that puts the alias of the source before the name of a copy. */
export const DEFAULT_POLICY = `${PACKAGE}.DefaultReplicationPolicy`
/** The policy that keeps names. */
export const IDENTITY_POLICY = `${PACKAGE}.IdentityReplicationPolicy`

/** Matches the settings of the Kafka clients. */
export const CLIENT_SETTINGS = /^((source|target)\.cluster|((source|target)\.)?(consumer|producer|admin))\./

/** Lists the guarantees that the user gives up for a mirror. */
export const ALLOW_SETTING = 'loupe.allow'

/** A timer cannot wait much longer. */
const MAX_INTERVAL_MS = 2 ** 31 - 1
const MIN_INTERVAL_MS = 100

const flag = (name: string, doc: string, value = 'true'): SettingDefinition => ({
  name,
  type: 'BOOLEAN',
  default: value,
  doc,
})

const periodic = (name: string, doc: string, seconds: number): SettingDefinition[] => [
  flag(`${name}.enabled`, doc, String(name !== 'sync.group.offsets')),
  {
    name: `${name}.interval.seconds`,
    type: 'LONG',
    default: String(seconds),
    doc: 'How often. A negative value turns it off.',
  },
]

const replicas = (name: string, topics: string, count: number): SettingDefinition => ({
  name,
  type: 'INT',
  default: String(count),
  min: -1,
  doc: `The replicas of ${topics}, at most one per broker.`,
})

/** MirrorMaker's defaults of the settings `NAME.exclude`. A value in a config replaces the default. */
export const DEFAULT_EXCLUSIONS = {
  topics: String.raw`mm2.*\.internal, .*\.replica, __.*`,
  groups: 'console-consumer-.*, connect-.*, __.*',
  'config.properties': String.raw`(follower|leader)\.replication\.throttled\.replicas, message\.timestamp\..*, unclean\.leader\.election\.enable, min\.insync\.replicas`,
} as const

const excludes = (name: keyof typeof DEFAULT_EXCLUSIONS, doc: string): SettingDefinition[] => [
  { name: `${name}.exclude`, type: 'LIST', default: DEFAULT_EXCLUSIONS[name], doc },
  { name: `${name}.blacklist`, type: 'LIST', doc: `The former name of ${name}.exclude.` },
]

const NAMING: readonly SettingDefinition[] = [
  ...(['source', 'target'] as const).flatMap((side): SettingDefinition[] => [
    { name: `${side}.cluster.alias`, default: side, importance: 'HIGH', doc: `The name of the ${side}.` },
    {
      name: `${side}.cluster.bootstrap.servers`,
      importance: 'HIGH',
      doc: `Its brokers. Default: the cluster of the worker. Other client settings also take the prefix ${side}.cluster.`,
    },
  ]),
  {
    name: 'replication.policy.class',
    type: 'CLASS',
    default: DEFAULT_POLICY,
    choices: [DEFAULT_POLICY, IDENTITY_POLICY],
    importance: 'MEDIUM',
    doc: 'Whether a copy gets the alias of the source as a prefix, or keeps its name.',
  },
  { name: 'replication.policy.separator', default: '.', doc: 'What follows the prefix.' },
  flag('replication.policy.internal.topic.separator.enabled', 'Whether internal topics use it too.'),
]

const COMMON: readonly SettingDefinition[] = [
  ...NAMING,
  ...['source', 'target'].map((side) => ({
    name: `${side}.cluster.id`,
    doc: `The mirror fails if the brokers of the ${side} have another cluster id. Only in Loupe.`,
  })),
  flag('enabled', 'Whether the connector copies anything. Heartbeats ignore it.'),
  ...withoutEffect('admin.timeout.ms consumer.poll.timeout.ms metric.reporters metric.names.formats'),
  ...refused('forwarding.admin.class=org.apache.kafka.clients.admin.ForwardingAdmin'),
]

const TOPICS: readonly SettingDefinition[] = [
  {
    name: 'topics',
    type: 'LIST',
    default: '.*',
    importance: 'HIGH',
    doc: 'The names or patterns of the topics to copy.',
  },
  ...excludes('topics', 'The topics to leave out.'),
  {
    name: 'offset-syncs.topic.location',
    default: 'source',
    choices: ['source', 'target'],
    doc: 'The cluster that keeps the offset syncs.',
  },
  ...refused(`topic.filter.class=${PACKAGE}.DefaultTopicFilter`),
]

const GROUPS: readonly SettingDefinition[] = [
  { name: 'groups', type: 'LIST', default: '.*', importance: 'HIGH', doc: 'The groups to translate.' },
  ...excludes('groups', 'The groups to leave out.'),
]

const COPIES_HEARTBEATS = flag('heartbeats.replication.enabled', 'Whether heartbeats are always copied.')

/** What decides the names of a mirror, and what it selects. */
export const SELECTION_SETTINGS = [...NAMING, ...TOPICS, ...GROUPS, COPIES_HEARTBEATS].filter(
  ({ support }) => support === undefined,
)

/** Of MirrorSourceConnector. */
export const SOURCE_SETTINGS: readonly SettingDefinition[] = [
  ...COMMON,
  ...TOPICS,
  COPIES_HEARTBEATS,
  replicas('replication.factor', 'a new topic', 2),
  ...periodic('refresh.topics', 'Whether new topics and partitions are found.', 5),
  ...periodic('sync.topic.configs', 'Whether changed topic configs are copied.', 60),
  ...excludes('config.properties', 'The topic configs to leave out.'),
  {
    name: 'use.defaults.from',
    default: 'target',
    choices: ['source', 'target'],
    doc: 'Whose default applies to a config that the source topic does not set.',
  },
  ...periodic(
    'sync.topic.acls',
    'Whether the ACLs of the topics are copied, without the right to write.',
    60,
  ),
  flag('emit.offset-syncs.enabled', 'Whether offset syncs are written. Checkpoints need them.'),
  replicas('offset-syncs.topic.replication.factor', 'the offset syncs', 3),
  ...(['source', 'target'] as const).flatMap((side): SettingDefinition[] => [
    {
      name: `${side}.cluster.schema.registry.url`,
      doc: `The registry of the ${side}, to compare schema ids. Only in Loupe.`,
    },
    { name: `${side}.cluster.basic.auth.user.info`, type: 'PASSWORD', doc: 'Its USER:PASSWORD.' },
  ]),
  {
    name: ALLOW_SETTING,
    type: 'LIST',
    doc: `The guarantees to give up, as a refusal names them: ${MIRROR_ALLOWANCES.join(', ')}. Only in Loupe.`,
  },
  ...withoutEffect('offset.lag.max use.incremental.alter.configs add.source.alias.to.metrics'),
  ...refused(`config.property.filter.class=${PACKAGE}.DefaultConfigPropertyFilter`),
]

/** What decides the configs of a copy. */
export const CONFIG_SYNC_SETTINGS = SOURCE_SETTINGS.filter(({ name }) =>
  /^(sync\.topic\.configs|config\.properties|use\.defaults)\./.test(name),
)

/** Of MirrorCheckpointConnector. */
export const CHECKPOINT_SETTINGS: readonly SettingDefinition[] = [
  ...COMMON,
  ...TOPICS,
  ...GROUPS,
  ...periodic('refresh.groups', 'Whether new groups are found.', 5),
  ...periodic('emit.checkpoints', 'Whether checkpoints are written.', 5),
  ...periodic('sync.group.offsets', 'Whether the offsets are committed for idle groups on the target.', 5),
  replicas('checkpoints.topic.replication.factor', 'the checkpoints', 3),
  ...refused(`group.filter.class=${PACKAGE}.DefaultGroupFilter`),
]

/** Of MirrorHeartbeatConnector. */
export const HEARTBEAT_SETTINGS: readonly SettingDefinition[] = [
  ...COMMON,
  ...periodic('emit.heartbeats', 'Whether heartbeats are written.', 1),
  replicas('heartbeats.topic.replication.factor', 'the heartbeats', 3),
]

/** Returns the interval of a periodic action, or null if it is turned off. */
export function readIntervalMs(settings: Settings, name: string): number | null {
  const seconds = settings.number(`${name}.interval.seconds`)
  if (!settings.flag(`${name}.enabled`) || seconds < 0) return null
  return Math.min(MAX_INTERVAL_MS, Math.max(MIN_INTERVAL_MS, seconds * 1_000))
}

/** Returns a function that is true at its first call, and then once per interval. Null means only the first call. */
export function createSchedule(intervalMs: number | null): (nowMs: number) => boolean {
  let dueAtMs = Number.NEGATIVE_INFINITY
  return (nowMs) => {
    if (nowMs < dueAtMs) return false
    dueAtMs = nowMs + (intervalMs ?? Number.POSITIVE_INFINITY)
    return true
  }
}
