import { MIB } from '../../base/index.ts'
import { boolean, clusterWide, int, list, long, MAX_INT32, password, short, string } from './definition.ts'

/** Definitions of the broker configs for the group, transaction and share coordinators, and for delegation tokens. */

const CODEC_ID_RANGE = { min: 0, max: 4 }

/** The coordinator-related part of `brokerConfigs`. */
export const brokerCoordinatorConfigs = [
  int(
    'group.initial.rebalance.delay.ms',
    3_000,
    'Milliseconds that the coordinator waits for more members before the first rebalance of an empty group.',
    { firstRelease: '0.11' },
  ),
  int('group.max.session.timeout.ms', 1_800_000, 'Maximum session timeout of a member.'),
  int('group.min.session.timeout.ms', 6_000, 'Minimum session timeout of a member.'),
  int('group.max.size', MAX_INT32, 'Maximum number of members of a group.', { min: 1, firstRelease: '2.2' }),
  list(
    'group.coordinator.rebalance.protocols',
    'classic,consumer,streams',
    'Group protocols that clients can use.',
    { oneOf: ['classic', 'consumer', 'share', 'streams'], firstRelease: '3.7' },
  ),
  int('group.coordinator.threads', 4, 'Number of threads of the group coordinator.', {
    min: 1,
    firstRelease: '3.7',
  }),
  int(
    'group.coordinator.append.linger.ms',
    -1,
    'Milliseconds that the group coordinator waits for more records before it writes a batch to the offsets topic.',
    { min: -1, firstRelease: '4.0' },
  ),
  list(
    'group.consumer.assignors',
    'uniform,range',
    'Assignors that groups with the consumer protocol can use. The first one is the default.',
    { canBeEmpty: false, firstRelease: '3.7' },
  ),
  int(
    'group.consumer.heartbeat.interval.ms',
    5_000,
    'Default of the group config consumer.heartbeat.interval.ms.',
    { min: 1, firstRelease: '3.7' },
  ),
  int(
    'group.consumer.max.heartbeat.interval.ms',
    15_000,
    'Maximum heartbeat interval of the consumer protocol.',
    { min: 1, firstRelease: '3.7' },
  ),
  int('group.consumer.max.session.timeout.ms', 60_000, 'Maximum session timeout of the consumer protocol.', {
    min: 1,
    firstRelease: '3.7',
  }),
  int(
    'group.consumer.max.size',
    MAX_INT32,
    'Maximum number of members of a group with the consumer protocol.',
    {
      min: 1,
      firstRelease: '3.7',
    },
  ),
  string(
    'group.consumer.migration.policy',
    'bidirectional',
    'Whether a group can migrate between the classic and the consumer protocol, and in which direction.',
    { ignoresCase: true, oneOf: ['upgrade', 'downgrade', 'disabled', 'bidirectional'], firstRelease: '3.8' },
  ),
  int(
    'group.consumer.min.heartbeat.interval.ms',
    5_000,
    'Minimum heartbeat interval of the consumer protocol.',
    { min: 1, firstRelease: '3.7' },
  ),
  int('group.consumer.min.session.timeout.ms', 45_000, 'Minimum session timeout of the consumer protocol.', {
    min: 1,
    firstRelease: '3.7',
  }),
  int(
    'group.consumer.regex.refresh.interval.ms',
    600_000,
    'Milliseconds after which the coordinator matches the subscribed regular expressions against the topic names again.',
    { listing: 'internal', min: 10_000, firstRelease: '4.1' },
  ),
  int(
    'group.consumer.session.timeout.ms',
    45_000,
    'Default of the group config consumer.session.timeout.ms.',
    { min: 1, firstRelease: '3.7' },
  ),
  int(
    'group.share.delivery.count.limit',
    5,
    'Maximum number of delivery attempts for a record in a share group.',
    {
      min: 2,
      max: 10,
      firstRelease: '4.0',
    },
  ),
  int(
    'group.share.initialize.retry.interval.ms',
    30_000,
    'Milliseconds after which the group coordinator retries an unanswered request to initialize a share partition.',
    { listing: 'internal', min: 1, firstRelease: '4.1' },
  ),
  int(
    'group.share.heartbeat.interval.ms',
    5_000,
    'Default of the group config share.heartbeat.interval.ms.',
    { min: 1, firstRelease: '4.0' },
  ),
  int('group.share.max.heartbeat.interval.ms', 15_000, 'Maximum heartbeat interval of share groups.', {
    min: 1,
    firstRelease: '4.0',
  }),
  int(
    'group.share.max.record.lock.duration.ms',
    60_000,
    'Maximum value of the group config share.record.lock.duration.ms.',
    {
      min: 30_000,
      max: 3_600_000,
      firstRelease: '4.0',
    },
  ),
  int('group.share.max.session.timeout.ms', 60_000, 'Maximum session timeout of share groups.', {
    min: 1,
    firstRelease: '4.0',
  }),
  int('group.share.min.heartbeat.interval.ms', 5_000, 'Minimum heartbeat interval of share groups.', {
    min: 1,
    firstRelease: '4.0',
  }),
  int(
    'group.share.min.record.lock.duration.ms',
    15_000,
    'Minimum value of the group config share.record.lock.duration.ms.',
    {
      min: 1_000,
      max: 30_000,
      firstRelease: '4.0',
    },
  ),
  int('group.share.min.session.timeout.ms', 45_000, 'Minimum session timeout of share groups.', {
    min: 1,
    firstRelease: '4.0',
  }),
  list(
    'group.share.assignors',
    'simple',
    'Assignors that share groups can use. Only the "simple" assignor is available.',
    {
      oneOf: ['simple'],
      firstRelease: '4.2',
    },
  ),
  int('group.share.max.share.sessions', 2_000, 'Maximum number of share sessions per broker.', {
    min: 1,
    firstRelease: '4.1',
  }),
  int('group.share.max.size', 200, 'Maximum number of members of a share group.', {
    min: 1,
    max: 1_000,
    firstRelease: '4.0',
  }),
  int(
    'group.share.partition.max.record.locks',
    2_000,
    'Maximum number of records that a share group can lock in one partition.',
    {
      min: 100,
      max: 10_000,
      firstRelease: '4.0',
    },
  ),
  int(
    'group.share.record.lock.duration.ms',
    30_000,
    'Default of the group config share.record.lock.duration.ms.',
    { min: 1_000, max: 3_600_000, firstRelease: '4.0' },
  ),
  int('group.share.session.timeout.ms', 45_000, 'Default of the group config share.session.timeout.ms.', {
    min: 1,
    firstRelease: '4.0',
  }),
  int(
    'group.streams.heartbeat.interval.ms',
    5_000,
    'Default of the group config streams.heartbeat.interval.ms.',
    { min: 1, firstRelease: '4.1' },
  ),
  int('group.streams.num.standby.replicas', 0, 'Default of the group config streams.num.standby.replicas.', {
    min: 0,
    firstRelease: '4.1',
  }),
  int('group.streams.session.timeout.ms', 45_000, 'Default of the group config streams.session.timeout.ms.', {
    min: 1,
    firstRelease: '4.1',
  }),
  int(
    'group.streams.initial.rebalance.delay.ms',
    3_000,
    'Default of the group config streams.initial.rebalance.delay.ms.',
    { min: 0, firstRelease: '4.2' },
  ),
  int('group.streams.max.size', MAX_INT32, 'Maximum number of members of a streams group.', {
    min: 1,
    firstRelease: '4.1',
  }),
  int('group.streams.max.standby.replicas', 2, 'Maximum of the group config streams.num.standby.replicas.', {
    min: 0,
    firstRelease: '4.1',
  }),
  int(
    'group.streams.min.heartbeat.interval.ms',
    5_000,
    'Minimum of the group config streams.heartbeat.interval.ms.',
    { min: 1, firstRelease: '4.1' },
  ),
  int(
    'group.streams.max.heartbeat.interval.ms',
    15_000,
    'Maximum of the group config streams.heartbeat.interval.ms.',
    { min: 1, firstRelease: '4.1' },
  ),
  int(
    'group.streams.min.session.timeout.ms',
    45_000,
    'Minimum of the group config streams.session.timeout.ms.',
    { min: 1, firstRelease: '4.1' },
  ),
  int(
    'group.streams.max.session.timeout.ms',
    60_000,
    'Maximum of the group config streams.session.timeout.ms.',
    { min: 1, firstRelease: '4.1' },
  ),
  boolean(
    'errors.deadletterqueue.auto.create.topics.enable',
    false,
    'Whether the broker creates the dead letter topic of a share group.',
    { updateMode: 'cluster-wide', firstRelease: '4.4' },
  ),
  string(
    'errors.deadletterqueue.topic.name.prefix',
    'dlq.',
    'The start of the name of each dead letter topic of a share group.',
    { updateMode: 'cluster-wide', firstRelease: '4.4' },
  ),
  int(
    'offset.metadata.max.bytes',
    4_096,
    'Maximum size in bytes of the metadata that a client stores with a committed offset.',
  ),
  int(
    'offsets.commit.timeout.ms',
    5_000,
    'Milliseconds that an offset commit waits for the in-sync replicas of the offsets topic. After this time, the commit fails.',
    { min: 1 },
  ),
  int(
    'offsets.load.buffer.size',
    5 * MIB,
    'Bytes that the group coordinator reads at a time when it loads committed offsets.',
    { min: 1 },
  ),
  long('offsets.retention.check.interval.ms', 600_000, 'Milliseconds between checks for expired offsets.', {
    min: 1,
  }),
  int(
    'offsets.retention.minutes',
    10_080,
    'Minutes after which the committed offsets of a group without members expire.',
    {
      min: 1,
    },
  ),
  int(
    'offsets.topic.compression.codec',
    0,
    'ID of the compression codec of the offsets topic.',
    CODEC_ID_RANGE,
  ),
  int(
    'offsets.topic.num.partitions',
    50,
    'Number of partitions of the offsets topic. Cannot be changed after the topic was created.',
    {
      min: 1,
    },
  ),
  short('offsets.topic.replication.factor', 3, 'Replication factor of the offsets topic.', { min: 1 }),
  int('offsets.topic.segment.bytes', 100 * MIB, 'Segment size of the offsets topic.', { min: 1 }),
  int('share.coordinator.state.topic.num.partitions', 50, 'Number of partitions of the share state topic.', {
    min: 1,
    firstRelease: '4.0',
  }),
  short(
    'share.coordinator.state.topic.replication.factor',
    3,
    'Replication factor of the share state topic.',
    {
      min: 1,
      firstRelease: '4.0',
    },
  ),
  short('share.coordinator.state.topic.min.isr', 2, 'min.insync.replicas of the share state topic.', {
    min: 1,
    firstRelease: '4.0',
  }),
  int('share.coordinator.state.topic.segment.bytes', 100 * MIB, 'Segment size of the share state topic.', {
    min: 1,
    firstRelease: '4.0',
  }),
  int(
    'share.coordinator.snapshot.update.records.per.snapshot',
    500,
    'Number of state updates that the share coordinator writes for a share partition between two snapshots.',
    { max: 500, min: 0, firstRelease: '4.0' },
  ),
  int(
    'share.coordinator.write.timeout.ms',
    5_000,
    'Milliseconds that the share coordinator waits until an update is replicated.',
    { min: 1, firstRelease: '4.0' },
  ),
  int(
    'transaction.state.log.num.partitions',
    50,
    'Number of partitions of the transaction state topic. Cannot be changed after the topic was created.',
    { min: 1, firstRelease: '0.11' },
  ),
  short('transaction.state.log.replication.factor', 3, 'Replication factor of the transaction state topic.', {
    min: 1,
    firstRelease: '0.11',
  }),
  int('transaction.state.log.min.isr', 2, 'min.insync.replicas of the transaction state topic.', {
    min: 1,
    firstRelease: '0.11',
  }),
  int('transaction.state.log.segment.bytes', 100 * MIB, 'Segment size of the transaction state topic.', {
    min: 1,
    firstRelease: '0.11',
  }),
  int(
    'transaction.state.log.load.buffer.size',
    5 * MIB,
    'Bytes that the transaction coordinator reads at a time when it loads transactions.',
    {
      min: 1,
      firstRelease: '0.11',
    },
  ),
  int(
    'transaction.max.timeout.ms',
    900_000,
    'Maximum transaction timeout that a producer can request, in milliseconds.',
    {
      min: 1,
      firstRelease: '0.11',
    },
  ),
  int(
    'transactional.id.expiration.ms',
    604_800_000,
    'Milliseconds after which an unused transactional ID expires.',
    { min: 1, firstRelease: '0.11' },
  ),
  int(
    'transaction.abort.timed.out.transaction.cleanup.interval.ms',
    10_000,
    'Milliseconds between checks for transactions that have timed out.',
    { min: 1, firstRelease: '0.11' },
  ),
  int(
    'transaction.remove.expired.transaction.cleanup.interval.ms',
    3_600_000,
    'Milliseconds between checks for expired transactional IDs.',
    { min: 1, firstRelease: '0.11' },
  ),
  boolean(
    'transaction.partition.verification.enable',
    true,
    'Whether a partition leader checks with the transaction coordinator that the partition is part of the transaction. The check runs before the first batch is appended.',
    clusterWide({ firstRelease: '3.6' }),
  ),
  int(
    'add.partitions.to.txn.retry.backoff.ms',
    20,
    'Maximum backoff in milliseconds before a broker retries adding a partition to a transaction. The broker retries while the previous transaction is still completing.',
    { min: 1, firstRelease: '4.0' },
  ),
  int(
    'add.partitions.to.txn.retry.backoff.max.ms',
    100,
    'Total milliseconds that a broker keeps retrying to add a partition to a transaction. After that, the client must retry.',
    { min: 0, firstRelease: '4.0' },
  ),
  boolean('transaction.two.phase.commit.enable', false, 'Whether producers can use two-phase commit.', {
    firstRelease: '4.1',
  }),
  password(
    'delegation.token.secret.key',
    null,
    'Secret key that signs delegation tokens. All nodes must have the same key. Without a key, delegation tokens are disabled.',
    { firstRelease: '2.8' },
  ),
  long(
    'delegation.token.expiry.time.ms',
    86_400_000,
    'Milliseconds after which a delegation token expires if it is not renewed.',
    { min: 1, firstRelease: '1.1' },
  ),
  long(
    'delegation.token.max.lifetime.ms',
    604_800_000,
    'Maximum lifetime of a delegation token in milliseconds.',
    { min: 1, firstRelease: '1.1' },
  ),
  int(
    'group.consumer.max.assignment.interval.ms',
    15_000,
    'Highest allowed value of the group config consumer.assignment.interval.ms.',
    { min: 0, firstRelease: '4.3' },
  ),
  int(
    'group.consumer.min.assignment.interval.ms',
    0,
    'Lowest allowed value of the group config consumer.assignment.interval.ms.',
    { min: 0, firstRelease: '4.3' },
  ),
  int(
    'group.share.max.assignment.interval.ms',
    15_000,
    'Highest allowed value of the group config share.assignment.interval.ms.',
    { min: 0, firstRelease: '4.3' },
  ),
  int(
    'group.share.min.assignment.interval.ms',
    0,
    'Lowest allowed value of the group config share.assignment.interval.ms.',
    { min: 0, firstRelease: '4.3' },
  ),
  int(
    'group.streams.max.assignment.interval.ms',
    15_000,
    'Highest allowed value of the group config streams.assignment.interval.ms.',
    { min: 0, firstRelease: '4.3' },
  ),
  int(
    'group.streams.min.assignment.interval.ms',
    0,
    'Lowest allowed value of the group config streams.assignment.interval.ms.',
    { min: 0, firstRelease: '4.3' },
  ),
  int(
    'group.share.max.delivery.count.limit',
    10,
    'Highest allowed value of the group config share.delivery.count.limit.',
    { min: 5, max: 25, firstRelease: '4.3' },
  ),
  int(
    'group.share.min.delivery.count.limit',
    2,
    'Lowest allowed value of the group config share.delivery.count.limit.',
    { min: 2, max: 5, firstRelease: '4.3' },
  ),
  int(
    'group.share.max.partition.max.record.locks',
    4000,
    'Highest allowed value of the group config share.partition.max.record.locks.',
    { min: 2000, max: 10_000, firstRelease: '4.3' },
  ),
  int(
    'group.share.min.partition.max.record.locks',
    100,
    'Lowest allowed value of the group config share.partition.max.record.locks.',
    { min: 100, max: 2000, firstRelease: '4.3' },
  ),
  int(
    'group.streams.max.warmup.replicas',
    20,
    'Highest allowed value of the group config streams.num.warmup.replicas.',
    { min: 0, listing: 'internal', firstRelease: '4.4' },
  ),
  int(
    'group.streams.min.task.offset.interval.ms',
    15_000,
    'Lowest allowed value of the group config streams.task.offset.interval.ms.',
    { min: 1, listing: 'internal', firstRelease: '4.4' },
  ),
  list(
    'group.streams.assignors',
    'sticky',
    'Assignors that streams groups can use. Only the "sticky" assignor is available.',
    { oneOf: ['sticky'], firstRelease: '4.4' },
  ),
  int(
    'group.consumer.assignment.interval.ms',
    1000,
    'Default of the group config consumer.assignment.interval.ms.',
    { min: 0, updateMode: 'cluster-wide' },
  ),
  int(
    'group.share.assignment.interval.ms',
    1000,
    'Default of the group config share.assignment.interval.ms.',
    { min: 0, updateMode: 'cluster-wide' },
  ),
  int(
    'group.streams.assignment.interval.ms',
    1000,
    'Default of the group config streams.assignment.interval.ms.',
    { min: 0, updateMode: 'cluster-wide' },
  ),
  long(
    'group.streams.acceptable.recovery.lag',
    10_000,
    'Default of the group config streams.acceptable.recovery.lag.',
    { min: 0, listing: 'internal' },
  ),
  int(
    'group.streams.task.offset.interval.ms',
    60_000,
    'Default of the group config streams.task.offset.interval.ms.',
    { min: 1, listing: 'internal' },
  ),
  list(
    'group.streams.rack.aware.assignment.tags',
    '',
    'Default of the group config streams.rack.aware.assignment.tags.',
  ),
]
