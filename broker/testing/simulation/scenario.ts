/** What a seed chooses before its run starts: the cluster, its configs and the kind of topic. */

import { PROFILE_CONFIGS } from '../../launch/timer-profiles.ts'
import { type KafkaRelease, NEWEST_RELEASE } from '../../model/kafka-releases.ts'
import type { Dice } from './world/dice.ts'

/** The topic that most clients write and read. */
export const EVENTS = 'events'

/** The partitions of `EVENTS`. */
export const PARTITIONS: readonly number[] = [0, 1]

/** The output of the exactly-once copy. */
export const COPIES = 'copies'

/** A topic that allows unclean elections, and that is deleted, re-created and extended. */
export const SCRATCH = 'scratch'

/** A topic that an ACL protects against all writes. */
export const DENIED = 'denied'

/** The port of every broker. */
export const BROKER_PORT = 9092

/** group.share.record.lock.duration.ms */
export const RECORD_LOCK_MS = 3_000

/** group.share.delivery.count.limit */
export const DELIVERY_COUNT_LIMIT = 10

/** The configs that move records to the remote tier within a second. */
export const TIERING_CONFIGS = { 'remote.storage.enable': 'true', 'local.retention.ms': '1000' }

/** The configs of `EVENTS` for each way to store it. */
export const STORAGE_CONFIGS = {
  keep: {},
  expire: { 'retention.bytes': '1500' },
  compact: { 'cleanup.policy': 'compact', 'min.cleanable.dirty.ratio': '0.1' },
  tiered: TIERING_CONFIGS,
  'tiered-expire': { ...TIERING_CONFIGS, 'retention.bytes': '4000' },
} as const

/** The cluster of one run. */
export interface Scenario {
  readonly brokerCount: number
  readonly controllerCount: number
  /** If true, the first brokers are also the controllers. */
  readonly isCombined: boolean
  readonly logDirectoryCount: number
  /** Release 3.9 has no eligible leader replicas. */
  readonly release: KafkaRelease
  /** If true, brokers sync each write before they acknowledge it, so no power failure may lose a record. */
  readonly syncsEveryWrite: boolean
  readonly minInSyncReplicas: number
  readonly storage: keyof typeof STORAGE_CONFIGS
  readonly checkpointMs: number
  readonly segmentMs: number
  readonly replicaFetchBytes: number
  readonly replicaLagMs: number
  readonly snapshotBytes: number
}

/** Chooses the cluster of a run. */
export function chooseScenario(dice: Dice): Scenario {
  return {
    brokerCount: dice.pick([3, 3, 3, 4, 5]),
    controllerCount: dice.pick([1, 3, 3]),
    isCombined: dice.chance(0.3),
    logDirectoryCount: dice.pick([1, 1, 2]),
    release: dice.chance(0.1) ? '3.9' : NEWEST_RELEASE,
    syncsEveryWrite: dice.chance(0.35),
    minInSyncReplicas: dice.pick([1, 2, 2, 2]),
    storage: dice.pick(['keep', 'keep', 'expire', 'compact', 'compact', 'tiered', 'tiered', 'tiered-expire']),
    checkpointMs: dice.pick([2_000, 9_000]),
    segmentMs: dice.pick([700, 2_000, 6_000]),
    replicaFetchBytes: dice.pick([300, 1_000_000]),
    replicaLagMs: dice.pick([1_200, 3_000]),
    snapshotBytes: dice.pick([1_500, 20_000_000]),
  }
}

/** Returns the static configs of all nodes. The times are short, so that every periodic task runs during the faults. */
export function nodeConfigs(scenario: Scenario): Map<string, string> {
  const configs = {
    ...PROFILE_CONFIGS.fast,
    ...(scenario.syncsEveryWrite ? { 'log.flush.interval.messages': 1 } : {}),
    'allow.everyone.if.no.acl.found': true,
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'auto.create.topics.enable': false,
    'group.consumer.heartbeat.interval.ms': 500,
    'group.consumer.min.heartbeat.interval.ms': 500,
    'group.consumer.min.session.timeout.ms': 2_500,
    'group.consumer.session.timeout.ms': 2_500,
    'group.initial.rebalance.delay.ms': 0,
    'group.min.session.timeout.ms': 1_000,
    'group.share.delivery.count.limit': DELIVERY_COUNT_LIMIT,
    'group.share.min.record.lock.duration.ms': RECORD_LOCK_MS,
    'group.share.record.lock.duration.ms': RECORD_LOCK_MS,
    'leader.imbalance.check.interval.seconds': 7,
    'log.cleaner.backoff.ms': 2_000,
    'log.cleaner.dedupe.buffer.size': 65_536,
    'log.flush.offset.checkpoint.interval.ms': scenario.checkpointMs,
    'log.index.interval.bytes': 200,
    'log.retention.check.interval.ms': 1_500,
    'log.roll.ms': scenario.segmentMs,
    'log.segment.delete.delay.ms': 1_000,
    'metadata.log.max.record.bytes.between.snapshots': scenario.snapshotBytes,
    'min.insync.replicas': scenario.minInSyncReplicas,
    'offsets.topic.num.partitions': 1,
    'offsets.topic.replication.factor': Math.min(3, scenario.brokerCount),
    'remote.log.manager.task.interval.ms': 500,
    'replica.fetch.max.bytes': scenario.replicaFetchBytes,
    'replica.high.watermark.checkpoint.interval.ms': 2_000,
    'replica.lag.time.max.ms': scenario.replicaLagMs,
    'share.coordinator.snapshot.update.records.per.snapshot': 5,
    'share.coordinator.state.topic.min.isr': 2,
    'share.coordinator.state.topic.num.partitions': 1,
    'share.coordinator.state.topic.replication.factor': 3,
    'transaction.abort.timed.out.transaction.cleanup.interval.ms': 1_000,
    'transaction.state.log.min.isr': Math.min(2, scenario.brokerCount),
    'transaction.state.log.num.partitions': 1,
    'transaction.state.log.replication.factor': Math.min(3, scenario.brokerCount),
  }
  return new Map(Object.entries(configs).map(([name, value]) => [name, String(value)]))
}

/** True if the topics of the run use the remote tier. */
export function isTiered({ storage }: Scenario): boolean {
  return storage.startsWith('tiered')
}
