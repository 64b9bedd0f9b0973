import {
  boolean,
  createCatalogue,
  type DefinitionOptions,
  int,
  list,
  long,
  string,
  withoutEffect,
} from './definition.ts'
import { parseDurationMs } from './java-values.ts'

/** Configs of a group (resource type GROUP), with the broker configs that provide their defaults. */

function withBrokerDefault(brokerConfigName: string, options: DefinitionOptions = {}): DefinitionOptions {
  return { updateMode: 'cluster-wide', synonyms: [{ name: brokerConfigName }], ...options }
}

const AUTO_OFFSET_RESET_RULE = {
  validValues: 'latest, earliest or by_duration:<ISO 8601 duration>',
  findProblem: (value: string) =>
    /^(latest|earliest)$/.test(value) ||
    (value.startsWith('by_duration:') && parseDurationMs(value.slice('by_duration:'.length)) !== null)
      ? null
      : 'it must be latest, earliest or by_duration:<duration>, with a duration such as P1D or PT30M',
}

/** All configs of a group. */
export const groupConfigs = createCatalogue([
  int(
    'consumer.heartbeat.interval.ms',
    5_000,
    'Milliseconds between heartbeats of members of a consumer group.',
    withBrokerDefault('group.consumer.heartbeat.interval.ms', { min: 1, firstRelease: '4.0' }),
  ),
  int(
    'consumer.session.timeout.ms',
    45_000,
    'Milliseconds without a heartbeat after which a member is removed from a consumer group.',
    withBrokerDefault('group.consumer.session.timeout.ms', { min: 1, firstRelease: '4.0' }),
  ),
  boolean(
    'errors.deadletterqueue.copy.record.enable',
    false,
    'Whether a dead letter of a share group contains the key and the value of the record.',
    { updateMode: 'cluster-wide', firstRelease: '4.4' },
  ),
  string(
    'errors.deadletterqueue.topic.name',
    '',
    'The topic for the records that a share group has rejected or given up on. Empty for none.',
    {
      updateMode: 'cluster-wide',
      firstRelease: '4.4',
      rule: {
        validValues: 'a name that does not start with __',
        findProblem: (value) => (value.trim().startsWith('__') ? 'it must not start with __' : null),
      },
    },
  ),
  string(
    'share.auto.offset.reset',
    'latest',
    'Where a new share group starts to read: latest, earliest or by_duration:<duration> (the current time minus the duration).',
    {
      updateMode: 'cluster-wide',
      rule: AUTO_OFFSET_RESET_RULE,
      firstRelease: '4.0',
    },
  ),
  int(
    'share.delivery.count.limit',
    5,
    'Maximum number of deliveries of a record to a share group.',
    withBrokerDefault('group.share.delivery.count.limit', { min: 2, firstRelease: '4.3' }),
  ),
  int(
    'share.heartbeat.interval.ms',
    5_000,
    'Milliseconds between heartbeats of members of a share group.',
    withBrokerDefault('group.share.heartbeat.interval.ms', { min: 1, firstRelease: '4.0' }),
  ),
  string(
    'share.isolation.level',
    'read_uncommitted',
    'With read_committed, a share group does not receive records of open or aborted transactions. With read_uncommitted, it receives all records.',
    { updateMode: 'cluster-wide', oneOf: ['read_committed', 'read_uncommitted'], firstRelease: '4.1' },
  ),
  int(
    'share.record.lock.duration.ms',
    30_000,
    'Milliseconds that a record is locked for the member that acquired it.',
    withBrokerDefault('group.share.record.lock.duration.ms', { min: 1_000, firstRelease: '4.0' }),
  ),
  int(
    'share.session.timeout.ms',
    45_000,
    'Milliseconds without a heartbeat after which a member is removed from a share group.',
    withBrokerDefault('group.share.session.timeout.ms', { min: 1, firstRelease: '4.0' }),
  ),
  int(
    'streams.heartbeat.interval.ms',
    5_000,
    'Milliseconds between heartbeats of members of a streams group.',
    withBrokerDefault('group.streams.heartbeat.interval.ms', { min: 1, firstRelease: '4.1' }),
  ),
  int(
    'streams.initial.rebalance.delay.ms',
    3_000,
    'Milliseconds that an empty streams group waits for more members before it assigns tasks.',
    withBrokerDefault('group.streams.initial.rebalance.delay.ms', { min: 0, firstRelease: '4.2' }),
  ),
  int(
    'streams.num.standby.replicas',
    0,
    'Number of standby replicas of each stateful task of a streams group.',
    withBrokerDefault('group.streams.num.standby.replicas', { min: 0, firstRelease: '4.1' }),
  ),
  int(
    'streams.session.timeout.ms',
    45_000,
    'Milliseconds without a heartbeat after which a member is removed from a streams group.',
    withBrokerDefault('group.streams.session.timeout.ms', { min: 1, firstRelease: '4.1' }),
  ),
  int(
    'share.partition.max.record.locks',
    2000,
    'Maximum number of records of one partition that the members of a share group can hold at the same time.',
    withBrokerDefault('group.share.partition.max.record.locks', { min: 100, firstRelease: '4.3' }),
  ),
  boolean(
    'share.renew.acknowledge.enable',
    true,
    'Whether the members of a share group can renew the locks of their records.',
    { updateMode: 'cluster-wide', firstRelease: '4.3' },
  ),
  string(
    'streams.assignor.name',
    null,
    'The assignor of a streams group. It must be in group.streams.assignors.',
    {
      updateMode: 'cluster-wide',
      synonyms: [{ name: 'group.streams.assignors', usesFirstItem: true }],
      firstRelease: '4.4',
    },
  ),
  int(
    'consumer.assignment.interval.ms',
    1000,
    'Minimum milliseconds between two assignments of a consumer group.',
    withBrokerDefault('group.consumer.assignment.interval.ms', { min: 0, firstRelease: '4.3' }),
  ),
  int(
    'share.assignment.interval.ms',
    1000,
    'Minimum milliseconds between two assignments of a share group.',
    withBrokerDefault('group.share.assignment.interval.ms', { min: 0, firstRelease: '4.3' }),
  ),
  int(
    'streams.assignment.interval.ms',
    1000,
    'Minimum milliseconds between two assignments of a streams group.',
    withBrokerDefault('group.streams.assignment.interval.ms', { min: 0, firstRelease: '4.3' }),
  ),
  long(
    'streams.acceptable.recovery.lag',
    10_000,
    'Number of offsets by which a task can lag and still count as caught up.',
    withBrokerDefault('group.streams.acceptable.recovery.lag', {
      min: 0,
      listing: 'internal',
      firstRelease: '4.4',
    }),
  ),
  int(
    'streams.task.offset.interval.ms',
    60_000,
    'Milliseconds between the reports of task offsets.',
    withBrokerDefault('group.streams.task.offset.interval.ms', {
      min: 1,
      listing: 'internal',
      firstRelease: '4.4',
    }),
  ),
  list(
    'streams.rack.aware.assignment.tags',
    '',
    'The client tags that members are asked to send. The assignor ignores them.',
    withBrokerDefault('group.streams.rack.aware.assignment.tags', { firstRelease: '4.4' }),
  ),
  ...[
    boolean(
      'consumer.assignor.offload.enable',
      true,
      'Whether a background thread computes the assignment.',
      withBrokerDefault('group.consumer.assignor.offload.enable', {
        listing: 'internal',
        firstRelease: '4.4',
      }),
    ),
    boolean(
      'share.assignor.offload.enable',
      true,
      'Whether a background thread computes the assignment.',
      withBrokerDefault('group.share.assignor.offload.enable', { listing: 'internal', firstRelease: '4.4' }),
    ),
    boolean(
      'streams.assignor.offload.enable',
      true,
      'Whether a background thread computes the assignment.',
      withBrokerDefault('group.streams.assignor.offload.enable', {
        listing: 'internal',
        firstRelease: '4.4',
      }),
    ),
    int(
      'streams.num.warmup.replicas',
      2,
      'Maximum number of warm-up tasks.',
      withBrokerDefault('group.streams.num.warmup.replicas', {
        min: 0,
        listing: 'internal',
        firstRelease: '4.4',
      }),
    ),
  ].map(withoutEffect),
])
