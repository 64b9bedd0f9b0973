import type { ConfigEntry } from '#contract/brokers'

type ConfigDefinition = readonly [name: string, type: string, defaultValue: string, documentation: string]

const TOPIC_CONFIGS: readonly ConfigDefinition[] = [
  ['cleanup.policy', 'LIST', 'delete', 'How old segments are cleaned up: “delete”, “compact”, or both.'],
  ['compression.gzip.level', 'INT', '-1', 'The compression level for gzip.'],
  [
    'compression.type',
    'STRING',
    'producer',
    'The compression type of stored batches. With the value “producer”, the broker keeps the producer’s compression.',
  ],
  ['delete.retention.ms', 'LONG', '86400000', 'How long a compacted topic keeps tombstones.'],
  [
    'file.delete.delay.ms',
    'LONG',
    '60000',
    'The time until a deleted segment file is removed from the disk.',
  ],
  ['flush.messages', 'LONG', '9223372036854775807', 'The number of records between two flushes to disk.'],
  ['flush.ms', 'LONG', '9223372036854775807', 'The time between two flushes to disk.'],
  ['index.interval.bytes', 'INT', '4096', 'The number of bytes between two entries of the offset index.'],
  ['max.compaction.lag.ms', 'LONG', '9223372036854775807', 'The maximum time until a record is compacted.'],
  ['max.message.bytes', 'INT', '1048588', 'The maximum size of a record batch.'],
  [
    'message.timestamp.type',
    'STRING',
    'CreateTime',
    'Whether the producer or the broker sets the timestamp of a record.',
  ],
  [
    'min.cleanable.dirty.ratio',
    'DOUBLE',
    '0.5',
    'The minimum ratio of uncompacted data at which a log is compacted.',
  ],
  ['min.compaction.lag.ms', 'LONG', '0', 'The minimum time until a record is compacted.'],
  [
    'min.insync.replicas',
    'INT',
    '1',
    'The minimum number of in-sync replicas for produce requests with acks=all.',
  ],
  ['preallocate', 'BOOLEAN', 'false', 'Whether a new segment file is created with its full size.'],
  [
    'retention.bytes',
    'LONG',
    '-1',
    'The maximum size of a partition before old segments are deleted. -1 means no limit.',
  ],
  [
    'retention.ms',
    'LONG',
    '604800000',
    'The maximum age of a segment before it is deleted. -1 means no limit.',
  ],
  ['segment.bytes', 'INT', '1073741824', 'The maximum size of a segment.'],
  [
    'segment.jitter.ms',
    'LONG',
    '0',
    'The maximum random jitter that is subtracted from segment.ms, so that partitions do not all roll segments at the same time.',
  ],
  ['segment.ms', 'LONG', '604800000', 'The maximum time until the broker rolls a new segment.'],
  [
    'unclean.leader.election.enable',
    'BOOLEAN',
    'false',
    'Whether a replica that is not in sync can become the leader. This can cause data loss.',
  ],
]

const BROKER_CONFIGS: readonly ConfigDefinition[] = [
  ['advertised.listeners', 'STRING', '', 'The address that clients use.'],
  [
    'auto.create.topics.enable',
    'BOOLEAN',
    'true',
    'Whether a topic is created automatically when a client uses it.',
  ],
  ['default.replication.factor', 'INT', '1', 'The replication factor of automatically created topics.'],
  [
    'group.initial.rebalance.delay.ms',
    'INT',
    '3000',
    'How long a new group waits for more members before the first rebalance.',
  ],
  ['log.dirs', 'STRING', '/tmp/kafka-logs', 'The directories that store the partition logs.'],
  ['log.retention.ms', 'LONG', '604800000', 'The maximum age of a segment. A topic can override this value.'],
  ['log.segment.bytes', 'INT', '1073741824', 'The maximum size of a segment.'],
  [
    'message.max.bytes',
    'INT',
    '1048588',
    'The maximum size of a record batch. A topic can override this value.',
  ],
  ['node.id', 'INT', '1', 'The id of the broker.'],
  ['num.partitions', 'INT', '1', 'The number of partitions of automatically created topics.'],
  ['offsets.retention.minutes', 'INT', '10080', 'How long the offsets of an empty group are kept.'],
  ['ssl.keystore.password', 'PASSWORD', '', 'The password of the keystore.'],
]

export function fakeTopicConfigs(overrides: ReadonlyMap<string, string>): ConfigEntry[] {
  return TOPIC_CONFIGS.map(([name, type, defaultValue, documentation]) => {
    const override = overrides.get(name)
    return {
      name,
      type,
      documentation,
      value: override ?? defaultValue,
      source: override === undefined ? 'default' : 'topic',
      isReadOnly: false,
      isSensitive: false,
      defaultValue,
      synonyms: [{ name: `log.${name}`, value: defaultValue, source: 'default' }],
    }
  })
}

export function fakeBrokerConfigs(node: { readonly id: number; readonly port: number }): ConfigEntry[] {
  const staticConfigs: Readonly<Record<string, string>> = {
    'node.id': String(node.id),
    'advertised.listeners': `PLAINTEXT://127.0.0.1:${node.port}`,
    'default.replication.factor': '3',
    'group.initial.rebalance.delay.ms': '0',
    'log.dirs': `/home/ada/.loupe/cluster/node-${node.id}`,
  }
  return BROKER_CONFIGS.map(([name, type, defaultValue, documentation]) => ({
    name,
    type,
    documentation,
    value: type === 'PASSWORD' ? null : (staticConfigs[name] ?? defaultValue),
    source: name in staticConfigs ? 'static' : 'default',
    isReadOnly: name in staticConfigs,
    isSensitive: type === 'PASSWORD',
    defaultValue: type === 'PASSWORD' ? null : defaultValue,
    synonyms: [],
  }))
}
