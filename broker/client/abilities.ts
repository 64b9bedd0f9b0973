/**
 * What only some versions of Kafka and Connect can tell or do. What a server cannot tell is unknown, and never 0 or healthy. A
 * change that a server would ignore is made in another way, or fails.
 *
 * A broker is judged by the APIs that it advertises, because other products have their own version numbers. A request that is
 * missing altogether fails with UNSUPPORTED_VERSION, so this table is needed where an old server would answer, but wrongly.
 */

/** The first version of an API with each ability, and the Kafka release that has introduced it. */
export const KAFKA_ABILITIES = {
  /** Only a broker that uses ZooKeeper advertises LeaderAndIsr. */
  zooKeeper: { apiKey: 4, version: 0, release: '0.8', what: 'ZooKeeper' },
  stableOffsets: { apiKey: 9, version: 7, release: '2.5', what: 'Reading stable offsets' },
  maxTimestamp: { apiKey: 2, version: 7, release: '3.0', what: 'Finding the highest timestamp' },
  diskSizes: { apiKey: 35, version: 4, release: '3.3', what: 'Reading the free space of a disk' },
  localStart: { apiKey: 2, version: 8, release: '3.5', what: 'Finding the first local offset' },
  lastTiered: { apiKey: 2, version: 9, release: '3.9', what: 'Finding the last remote offset' },
  /** Without it, a broker that is down appears only among the replicas (KIP-1073). */
  fencedBrokers: { apiKey: 60, version: 2, release: '4.0', what: 'Listing fenced brokers' },
} as const

/** A key of `KAFKA_ABILITIES`. */
export type KafkaAbility = keyof typeof KAFKA_ABILITIES

/** The first release of Connect with each ability. */
const CONNECT_ABILITIES = {
  /** An older worker ignores `includeTasks` and `onlyFailed`, and restarts only the connector (KIP-745). */
  restartTasks: { release: '3.0', what: 'Restarting a connector with its tasks' },
  stop: { release: '3.5', what: 'Stopping a connector' },
  readOffsets: { release: '3.5', what: 'Reading the offsets of a connector' },
  alterOffsets: { release: '3.6', what: 'Changing the offsets of a connector' },
  initialState: { release: '3.7', what: 'Creating a connector that is paused or stopped' },
} as const

/** A key of `CONNECT_ABILITIES`. */
export type ConnectAbility = keyof typeof CONNECT_ABILITIES

/** Says which release an ability requires. */
export function describeKafkaLack(ability: KafkaAbility): string {
  const { release, what } = KAFKA_ABILITIES[ability]
  return `${what} requires Kafka ${release} or later`
}

/** Returns why a request in this version of the ability's API cannot be used, or null. */
export function findKafkaLack(ability: KafkaAbility, apiVersion: number): string | null {
  return apiVersion >= KAFKA_ABILITIES[ability].version ? null : describeKafkaLack(ability)
}

/** Returns why a worker with this version lacks the ability. Null if it has the ability, or if the version has an unknown form. */
export function findConnectLack(ability: ConnectAbility, workerVersion: string): string | null {
  const { release, what } = CONNECT_ABILITIES[ability]
  return rankRelease(workerVersion) < rankRelease(release)
    ? `${what} requires Kafka Connect ${release} or later, and this worker has the version ${workerVersion}.`
    : null
}

/** Returns 208 for Kafka 2.8, or NaN. Confluent Platform 5.0 contains Kafka 2.0, 6.0 contains 2.6, and 7.0 contains 3.0. */
function rankRelease(version: string): number {
  const [major = Number.NaN, minor = Number.NaN] = /^(\d+)\.(\d+)/.exec(version)?.slice(1).map(Number) ?? []
  if (!/-(?:ccs|ce)\b/.test(version)) return 100 * major + minor
  return major >= 7 ? 100 * (major - 4) + minor : 200 + 6 * (major - 5) + minor
}
