import { boolean, createCatalogue, type DefinitionOptions, int, string } from './definition.ts'

/** Configs of a group (resource type GROUP), with the broker configs that provide their defaults. */

function withBrokerDefault(brokerConfigName: string, options: DefinitionOptions = {}): DefinitionOptions {
  return { updateMode: 'cluster-wide', synonyms: [{ name: brokerConfigName }], ...options }
}

const AUTO_OFFSET_RESET_RULE = {
  validValues: 'latest, earliest or by_duration:<ISO 8601 duration>',
  findProblem: (value: string) =>
    /^(latest|earliest|by_duration:P.+)$/.test(value)
      ? null
      : 'it must be latest, earliest or by_duration:<duration>',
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
    withBrokerDefault('group.share.delivery.count.limit', { min: 2, max: 10, firstRelease: '4.3' }),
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
])
