import { catalogueOf, type DefinitionOptions, int, string } from './definition.ts'

/** Configs of a group (resource type GROUP), with the broker configs that provide their defaults. */

function dynamic(synonym: string, options: DefinitionOptions = {}): DefinitionOptions {
  return { update: 'cluster-wide', synonyms: [{ name: synonym }], ...options }
}

const AUTO_OFFSET_RESET = {
  validValues: 'latest, earliest or by_duration:<ISO 8601 duration>',
  findProblem: (value: string) =>
    /^(latest|earliest|by_duration:P.+)$/.test(value)
      ? null
      : 'it must be latest, earliest or by_duration:<duration>',
}

/** All configs of a group. */
export const groupConfigs = catalogueOf([
  int(
    'consumer.heartbeat.interval.ms',
    5_000,
    'Milliseconds between heartbeats of members of a consumer group.',
    dynamic('group.consumer.heartbeat.interval.ms', { min: 1, since: '4.0' }),
  ),
  int(
    'consumer.session.timeout.ms',
    45_000,
    'Milliseconds without a heartbeat after which a member is removed from a consumer group.',
    dynamic('group.consumer.session.timeout.ms', { min: 1, since: '4.0' }),
  ),
  string(
    'share.auto.offset.reset',
    'latest',
    'The offset at which a new share group starts to read: latest, earliest, or the first record within a given duration before now.',
    {
      update: 'cluster-wide',
      rule: AUTO_OFFSET_RESET,
      since: '4.0',
    },
  ),
  int(
    'share.heartbeat.interval.ms',
    5_000,
    'Milliseconds between heartbeats of members of a share group.',
    dynamic('group.share.heartbeat.interval.ms', { min: 1, since: '4.0' }),
  ),
  string(
    'share.isolation.level',
    'read_uncommitted',
    'With read_committed, a share group does not receive records of open or aborted transactions. With read_uncommitted, it receives all records.',
    { update: 'cluster-wide', oneOf: ['read_committed', 'read_uncommitted'], since: '4.1' },
  ),
  int(
    'share.record.lock.duration.ms',
    30_000,
    'Milliseconds that a record is locked for the member that acquired it.',
    dynamic('group.share.record.lock.duration.ms', { min: 1_000, since: '4.0' }),
  ),
  int(
    'share.session.timeout.ms',
    45_000,
    'Milliseconds without a heartbeat after which a member is removed from a share group.',
    dynamic('group.share.session.timeout.ms', { min: 1, since: '4.0' }),
  ),
  int(
    'streams.heartbeat.interval.ms',
    5_000,
    'Milliseconds between heartbeats of members of a streams group.',
    dynamic('group.streams.heartbeat.interval.ms', { min: 1, since: '4.1' }),
  ),
  int(
    'streams.num.standby.replicas',
    0,
    'Number of standby replicas of each stateful task of a streams group.',
    dynamic('group.streams.num.standby.replicas', { min: 0, since: '4.1' }),
  ),
  int(
    'streams.session.timeout.ms',
    45_000,
    'Milliseconds without a heartbeat after which a member is removed from a streams group.',
    dynamic('group.streams.session.timeout.ms', { min: 1, since: '4.1' }),
  ),
])
