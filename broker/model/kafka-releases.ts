/**
 * The API versions and feature levels that each release of Apache Kafka since 2.8 advertises to clients. With
 * `--kafka-version`, a cluster advertises only the versions that both Loupe and that release support. Sources: the
 * protocol pages of the releases, and the source code of the releases (MetadataVersion and the feature
 * enums). The data describes brokers in ZooKeeper mode up to release 3.2, and brokers in KRaft mode from release 3.3.
 */
/** Releases, oldest first. */
export const KAFKA_RELEASES = [
  '2.8',
  '3.0',
  '3.1',
  '3.2',
  '3.3',
  '3.4',
  '3.5',
  '3.6',
  '3.7',
  '3.8',
  '3.9',
  '4.0',
  '4.1',
  '4.2',
  '4.3',
  '4.4',
] as const

/** A release of Apache Kafka, as major and minor version. */
export type KafkaRelease = (typeof KAFKA_RELEASES)[number]

/** The default release. With this release, the cluster advertises all API versions that Loupe supports. */
export const NEWEST_RELEASE: KafkaRelease = '4.4'

/** Used in place of a version number for a release that does not advertise the API. */
const NOT_ADVERTISED = -1

/** The version history of one API. */
export interface ApiHistory {
  readonly key: number
  readonly name: string
  /** The highest version of the API, for each release that changed it. */
  readonly maxVersionByRelease: Partial<Readonly<Record<KafkaRelease, number>>>
  /**
   * The lowest version of the API, for each release that changed it. Omitted if no release has a higher minimum version
   * than Loupe.
   */
  readonly minVersionByRelease?: Partial<Readonly<Record<KafkaRelease, number>>>
}

function api(
  key: number,
  name: string,
  maxVersionByRelease: ApiHistory['maxVersionByRelease'],
  minVersionByRelease: ApiHistory['minVersionByRelease'] = {},
): ApiHistory {
  return { key, name, maxVersionByRelease, minVersionByRelease }
}

/** Sorted by API key. */
export const API_HISTORY: readonly ApiHistory[] = [
  api(0, 'Produce', { '2.8': 9, '3.7': 10, '3.8': 11, '4.0': 12, '4.1': 13 }),
  api(1, 'Fetch', { '2.8': 12, '3.1': 13, '3.5': 15, '3.7': 16, '3.9': 17, '4.1': 18 }),
  api(2, 'ListOffsets', { '2.8': 6, '3.0': 7, '3.5': 8, '3.9': 9, '4.0': 10, '4.2': 11 }),
  api(3, 'Metadata', { '2.8': 11, '3.1': 12, '4.0': 13 }),
  api(8, 'OffsetCommit', { '2.8': 8, '3.7': 9, '4.2': 10 }),
  api(9, 'OffsetFetch', { '2.8': 7, '3.0': 8, '3.7': 9, '4.2': 10 }),
  api(10, 'FindCoordinator', { '2.8': 3, '3.0': 4, '3.8': 5, '3.9': 6 }),
  api(11, 'JoinGroup', { '2.8': 7, '3.2': 9 }, { '4.0': 2, '4.1': 0 }),
  api(12, 'Heartbeat', { '2.8': 4 }),
  api(13, 'LeaveGroup', { '2.8': 4, '3.2': 5 }),
  api(14, 'SyncGroup', { '2.8': 5 }),
  api(15, 'DescribeGroups', { '2.8': 5, '4.0': 6 }),
  api(16, 'ListGroups', { '2.8': 4, '3.8': 5 }),
  api(17, 'SaslHandshake', { '2.8': 1 }),
  api(18, 'ApiVersions', { '2.8': 3, '3.9': 4, '4.4': 5 }),
  api(19, 'CreateTopics', { '2.8': 7 }),
  api(20, 'DeleteTopics', { '2.8': 6 }),
  api(21, 'DeleteRecords', { '2.8': 2 }),
  api(22, 'InitProducerId', { '2.8': 4, '3.8': 5 }),
  api(23, 'OffsetForLeaderEpoch', { '2.8': 4 }),
  api(24, 'AddPartitionsToTxn', { '2.8': 3, '3.6': 4, '3.8': 5 }),
  api(25, 'AddOffsetsToTxn', { '2.8': 3, '3.8': 4 }),
  api(26, 'EndTxn', { '2.8': 3, '3.8': 4, '4.0': 5 }),
  api(27, 'WriteTxnMarkers', { '2.8': 1, '4.2': 2 }),
  api(28, 'TxnOffsetCommit', { '2.8': 3, '3.8': 4, '4.0': 5, '4.4': 6 }),
  api(29, 'DescribeAcls', { '2.8': 2, '3.3': 3 }),
  api(30, 'CreateAcls', { '2.8': 2, '3.3': 3 }),
  api(31, 'DeleteAcls', { '2.8': 2, '3.3': 3 }),
  api(32, 'DescribeConfigs', { '2.8': 4 }),
  api(33, 'AlterConfigs', { '2.8': 2 }),
  api(34, 'AlterReplicaLogDirs', { '2.8': 2 }),
  api(35, 'DescribeLogDirs', { '2.8': 2, '3.2': 3, '3.3': 4, '4.3': 5 }),
  api(36, 'SaslAuthenticate', { '2.8': 2 }),
  api(37, 'CreatePartitions', { '2.8': 3 }),
  api(38, 'CreateDelegationToken', { '2.8': 2, '3.3': NOT_ADVERTISED, '3.6': 3 }),
  api(39, 'RenewDelegationToken', { '2.8': 2, '3.3': NOT_ADVERTISED, '3.6': 2 }),
  api(40, 'ExpireDelegationToken', { '2.8': 2, '3.3': NOT_ADVERTISED, '3.6': 2 }),
  api(41, 'DescribeDelegationToken', { '2.8': 2, '3.3': NOT_ADVERTISED, '3.6': 3 }),
  api(42, 'DeleteGroups', { '2.8': 2, '4.4': 3 }),
  api(43, 'ElectLeaders', { '2.8': 2 }),
  api(44, 'IncrementalAlterConfigs', { '2.8': 1 }),
  api(45, 'AlterPartitionReassignments', { '2.8': 0, '4.1': 1 }),
  api(46, 'ListPartitionReassignments', { '2.8': 0 }),
  api(47, 'OffsetDelete', { '2.8': 0 }),
  api(48, 'DescribeClientQuotas', { '2.8': 1 }),
  api(49, 'AlterClientQuotas', { '2.8': 1 }),
  api(50, 'DescribeUserScramCredentials', { '2.8': 0, '3.3': NOT_ADVERTISED, '3.5': 0 }),
  api(51, 'AlterUserScramCredentials', { '2.8': 0, '3.3': NOT_ADVERTISED, '3.5': 0 }),
  api(55, 'DescribeQuorum', { '3.3': 1, '3.9': 2 }),
  api(57, 'UpdateFeatures', { '2.8': 0, '3.3': 1, '4.0': 2 }),
  api(60, 'DescribeCluster', { '2.8': 0, '3.7': 1, '4.0': 2 }),
  api(61, 'DescribeProducers', { '2.8': 0 }),
  api(64, 'UnregisterBroker', { '3.3': 0 }),
  api(65, 'DescribeTransactions', { '3.0': 0 }),
  api(66, 'ListTransactions', { '3.0': 0, '3.8': 1, '4.1': 2 }),
  api(68, 'ConsumerGroupHeartbeat', { '3.7': 0, '4.0': 1 }),
  api(69, 'ConsumerGroupDescribe', { '3.8': 0, '4.0': 1 }),
  api(71, 'GetTelemetrySubscriptions', { '3.7': 0 }),
  api(72, 'PushTelemetry', { '3.7': 0 }),
  api(74, 'ListConfigResources', { '3.7': 0, '4.1': 1 }),
  api(75, 'DescribeTopicPartitions', { '3.8': 0 }),
  api(76, 'ShareGroupHeartbeat', { '4.1': 1 }, { '4.1': 1 }),
  api(77, 'ShareGroupDescribe', { '4.1': 1 }, { '4.1': 1 }),
  api(78, 'ShareFetch', { '4.1': 1, '4.2': 2 }, { '4.1': 1 }),
  api(79, 'ShareAcknowledge', { '4.1': 1, '4.2': 2 }, { '4.1': 1 }),
  api(80, 'AddRaftVoter', { '3.9': 0, '4.2': 1 }),
  api(81, 'RemoveRaftVoter', { '3.9': 0 }),
  api(83, 'InitializeShareGroupState', { '4.1': 0 }),
  api(84, 'ReadShareGroupState', { '4.1': 0 }),
  api(85, 'WriteShareGroupState', { '4.1': 0, '4.2': 1 }),
  api(86, 'DeleteShareGroupState', { '4.1': 0 }),
  api(87, 'ReadShareGroupStateSummary', { '4.1': 0, '4.2': 1 }),
  api(88, 'StreamsGroupHeartbeat', { '4.2': 0, '4.4': 1 }),
  api(89, 'StreamsGroupDescribe', { '4.2': 0, '4.4': 1 }),
  api(90, 'DescribeShareGroupOffsets', { '4.1': 0, '4.2': 1 }),
  api(91, 'AlterShareGroupOffsets', { '4.1': 0 }),
  api(92, 'DeleteShareGroupOffsets', { '4.1': 0 }),
  api(93, 'StreamsGroupTopologyDescriptionUpdate', { '4.4': 0 }),
  api(94, 'UnregisterController', { '4.4': 0 }),
]

const HISTORY_BY_API_KEY: ReadonlyMap<number, ApiHistory> = new Map(API_HISTORY.map((api) => [api.key, api]))

/** Parses a version such as `3.7` or `3.7.1`. Returns null for an unknown release. */
export function parseRelease(text: string): KafkaRelease | null {
  const [, name] = /^v?(\d+\.\d+)(?:\.\d+)?$/.exec(text.trim()) ?? []
  return KAFKA_RELEASES.find((release) => release === name) ?? null
}

/** True if the release answers the versions that Kafka 4.0 has removed (KIP-896). */
export function answersRemovedVersions(release: KafkaRelease): boolean {
  return release < '4.0'
}

/** The version range of one API. */
export interface VersionRange {
  readonly min: number
  readonly max: number
}

/** Returns the versions of an API that both Loupe and the release support, or null if there are none. */
export function advertisedVersions(
  release: KafkaRelease,
  apiKey: number,
  supportedVersions: VersionRange,
): VersionRange | null {
  const history = HISTORY_BY_API_KEY.get(apiKey)
  if (history === undefined) return release === NEWEST_RELEASE ? supportedVersions : null
  const max = Math.min(
    supportedVersions.max,
    valueForRelease(history.maxVersionByRelease, release) ?? NOT_ADVERTISED,
  )
  const min = Math.max(
    supportedVersions.min,
    valueForRelease(history.minVersionByRelease ?? {}, release) ?? supportedVersions.min,
  )
  return max < min ? null : { min, max }
}

/**
 * The levels of one feature (such as `metadata.version`) in each release. `maxLevelByRelease` is the highest supported
 * level. `initialLevelByRelease` is the level that a new cluster starts with; it defaults to `maxLevelByRelease`.
 */
interface FeatureHistory {
  readonly maxLevelByRelease: Partial<Readonly<Record<KafkaRelease, number>>>
  readonly initialLevelByRelease?: Partial<Readonly<Record<KafkaRelease, number>>>
}

const FEATURE_HISTORY: Readonly<Record<string, FeatureHistory>> = {
  'metadata.version': {
    maxLevelByRelease: {
      '3.3': 7,
      '3.4': 8,
      '3.5': 11,
      '3.6': 14,
      '3.7': 19,
      '3.8': 20,
      '3.9': 21,
      '4.0': 25,
      '4.1': 27,
      '4.2': 29,
      '4.3': 30,
      '4.4': 33,
    },
  },
  'kraft.version': { maxLevelByRelease: { '3.9': 1 } },
  'transaction.version': { maxLevelByRelease: { '4.0': 2 } },
  'group.version': { maxLevelByRelease: { '4.0': 1 } },
  'eligible.leader.replicas.version': {
    maxLevelByRelease: { '4.0': 1 },
    initialLevelByRelease: { '4.0': 0, '4.1': 1 },
  },
  'share.version': {
    maxLevelByRelease: { '4.1': 1, '4.4': 2 },
    initialLevelByRelease: { '4.1': 0, '4.2': 1, '4.4': 2 },
  },
  'streams.version': { maxLevelByRelease: { '4.2': 1 } },
}

/** Returns the highest feature level that the release supports, or null if the release does not have the feature. */
export function maxFeatureLevel(release: KafkaRelease, name: string): number | null {
  return valueForRelease(FEATURE_HISTORY[name]?.maxLevelByRelease ?? {}, release) ?? null
}

/** Returns the initial feature level of a new cluster. */
export function initialFeatureLevel(release: KafkaRelease, name: string): number {
  const history = FEATURE_HISTORY[name]
  return valueForRelease(history?.initialLevelByRelease ?? history?.maxLevelByRelease ?? {}, release) ?? 0
}

function valueForRelease(
  valueByRelease: Partial<Readonly<Record<KafkaRelease, number>>>,
  release: KafkaRelease,
): number | undefined {
  let value: number | undefined
  for (const candidate of KAFKA_RELEASES) {
    value = valueByRelease[candidate] ?? value
    if (candidate === release) break
  }
  return value
}
