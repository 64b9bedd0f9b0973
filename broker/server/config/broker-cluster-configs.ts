import { MIB } from '../../base/index.ts'
import { boolean, className, clusterWide, int, list, long, MAX_LONG, string } from './definition.ts'

/**
 * Definitions of the broker configs for node identity, the metadata quorum, the controller, replication and topic
 * defaults.
 */

/** The cluster-related part of `brokerConfigs`. */
export const brokerClusterConfigs = [
  int('node.id', null, 'ID of the node in the cluster.', { min: 0, firstRelease: '3.0' }),
  int('broker.id', -1, 'ID of the broker; the same as node.id.'),
  string(
    'broker.rack',
    null,
    'Rack of the broker. Replicas are distributed over racks, and consumers can read from a replica in the same rack.',
    { firstRelease: '0.10' },
  ),
  list('process.roles', '', 'Roles of the node: broker, controller, or both.', {
    oneOf: ['broker', 'controller'],
    canBeEmpty: true,
    firstRelease: '3.0',
  }),
  list('controller.quorum.voters', '', 'Voters of the metadata quorum, as a list of id@host:port.', {
    firstRelease: '3.0',
  }),
  list(
    'controller.quorum.bootstrap.servers',
    '',
    'Addresses of controllers, as a list of host:port. A node connects to these addresses to discover the metadata quorum.',
    {
      firstRelease: '3.9',
    },
  ),
  int(
    'controller.quorum.election.timeout.ms',
    1_000,
    'Milliseconds that a voter without a leader waits before it starts an election.',
    { min: 0, firstRelease: '3.0' },
  ),
  int(
    'controller.quorum.election.backoff.max.ms',
    1_000,
    'Maximum milliseconds that a voter waits after a failed election before it starts the next election.',
    { min: 0, firstRelease: '3.0' },
  ),
  int(
    'controller.quorum.fetch.timeout.ms',
    2_000,
    'Milliseconds after which a voter starts an election if it cannot fetch from the leader.',
    { min: 0, firstRelease: '3.0' },
  ),
  int(
    'controller.quorum.append.linger.ms',
    25,
    'Milliseconds that the quorum leader waits for more records before it writes a batch to disk.',
    { min: 0, firstRelease: '3.0' },
  ),
  int(
    'controller.quorum.request.timeout.ms',
    2_000,
    'Milliseconds that a voter waits for the response to a request.',
    { min: 0, firstRelease: '3.0' },
  ),
  int('controller.quorum.retry.backoff.ms', 20, 'Milliseconds before a voter retries a failed request.', {
    min: 0,
    firstRelease: '3.0',
  }),
  string(
    'metadata.log.dir',
    null,
    'Directory of the metadata log. If unset, the first directory in log.dirs is used.',
    {
      firstRelease: '3.0',
    },
  ),
  int('metadata.log.segment.bytes', 1_073_741_824, 'Maximum size of a segment of the metadata log.', {
    min: 8 * MIB,
    firstRelease: '3.0',
  }),
  long(
    'metadata.log.segment.ms',
    604_800_000,
    'Milliseconds after which a new segment of the metadata log is created.',
    { firstRelease: '3.0' },
  ),
  long(
    'metadata.log.max.record.bytes.between.snapshots',
    20_971_520,
    'Maximum bytes of metadata log records since the last snapshot. When this limit is exceeded, a new snapshot is created.',
    { min: 1, firstRelease: '3.0' },
  ),
  long(
    'metadata.log.max.snapshot.interval.ms',
    3_600_000,
    'Maximum milliseconds between two metadata snapshots if there are new records; 0 disables this limit.',
    { min: 0, firstRelease: '3.4' },
  ),
  int(
    'metadata.max.idle.interval.ms',
    500,
    'Milliseconds between the no-op records that an idle controller writes to the metadata log; 0 disables them.',
    {
      min: 0,
      firstRelease: '3.2',
    },
  ),
  long(
    'metadata.max.retention.bytes',
    104_857_600,
    'Maximum size in bytes of the metadata log and its snapshots. When this size is exceeded, old segments and snapshots are deleted.',
    {
      firstRelease: '3.0',
    },
  ),
  long(
    'metadata.max.retention.ms',
    604_800_000,
    'Milliseconds after which old segments and snapshots of the metadata log are deleted.',
    {
      firstRelease: '3.0',
    },
  ),
  int(
    'initial.broker.registration.timeout.ms',
    60_000,
    'Milliseconds that a starting broker waits for its registration with the controller. After this time, the broker exits.',
    { firstRelease: '3.0' },
  ),
  int('broker.heartbeat.interval.ms', 2_000, 'Milliseconds between heartbeats to the controller.', {
    firstRelease: '3.0',
  }),
  int(
    'broker.session.timeout.ms',
    9_000,
    'Milliseconds without a heartbeat after which a broker is fenced.',
    { firstRelease: '3.0' },
  ),
  boolean(
    'controlled.shutdown.enable',
    true,
    'Whether a broker transfers the leadership of its partitions to other replicas before it stops.',
  ),
  boolean(
    'auto.create.topics.enable',
    true,
    'Whether the broker creates a missing topic when a client requests its metadata.',
  ),
  boolean(
    'loupe.auto.create.topics.wait',
    false,
    'Whether a Metadata request that creates a topic waits for its leaders, as in Redpanda. Apache Kafka answers at once with an error, and the client asks again.',
    { listing: 'hidden', isLoupeOnly: true },
  ),
  boolean(
    'auto.leader.rebalance.enable',
    true,
    'Whether the controller checks all partitions at regular intervals and elects their preferred leaders.',
  ),
  boolean('delete.topic.enable', true, 'Whether clients can delete topics.'),
  int('num.partitions', 1, 'Default number of partitions of a topic.', { min: 1 }),
  int('default.replication.factor', 1, 'Default replication factor of a topic.', { min: 1 }),
  long(
    'leader.imbalance.check.interval.seconds',
    300,
    'Seconds between checks for leaders that are not the preferred replica.',
    { min: 1 },
  ),
  int(
    'leader.imbalance.per.broker.percentage',
    10,
    'Maximum leader imbalance of a broker, in percent. A partition counts as imbalanced if the broker is its preferred leader but not its current leader. Above this limit, the controller elects preferred leaders.',
    { listing: 'by-name' },
  ),
  boolean(
    'unclean.leader.election.enable',
    false,
    'Default value for the topic config with the same name.',
    clusterWide(),
  ),
  long(
    'unclean.leader.election.interval.ms',
    300_000,
    'Milliseconds between checks for partitions that need an unclean leader election.',
    { listing: 'internal', min: 1, firstRelease: '3.8' },
  ),
  int('replica.fetch.backoff.ms', 1_000, 'Milliseconds that a follower waits after a failed fetch.', {
    min: 0,
  }),
  int('replica.fetch.max.bytes', MIB, 'Maximum bytes per partition that a follower requests in one fetch.', {
    min: 0,
  }),
  int(
    'replica.fetch.min.bytes',
    1,
    'Minimum bytes in a fetch response to a follower. The leader waits up to replica.fetch.wait.max.ms for this number of bytes.',
  ),
  int('replica.fetch.response.max.bytes', 10 * MIB, 'Maximum bytes in a fetch response to a follower.', {
    min: 0,
    firstRelease: '0.10.1',
  }),
  int(
    'replica.fetch.wait.max.ms',
    500,
    'Maximum milliseconds that the leader waits for replica.fetch.min.bytes before it responds to a follower.',
  ),
  long(
    'replica.high.watermark.checkpoint.interval.ms',
    5_000,
    'Milliseconds between writes of the high watermarks to disk.',
  ),
  long(
    'replica.lag.time.max.ms',
    30_000,
    'Milliseconds after which a follower that has not caught up with the leader is removed from the in-sync replicas.',
  ),
  int('replica.socket.receive.buffer.bytes', 65_536, 'Size of the receive buffer of a follower’s socket.'),
  int('replica.socket.timeout.ms', 30_000, 'Milliseconds that a follower waits for a response.'),
  string(
    'replica.selector.class',
    null,
    'Class that selects the replica from which a consumer reads. If unset, consumers read from the leader.',
    {
      firstRelease: '2.4',
    },
  ),
  int(
    'num.replica.fetchers',
    1,
    'Number of threads that fetch records from each leader broker.',
    clusterWide({ min: 1 }),
  ),
  int(
    'num.replica.alter.log.dirs.threads',
    null,
    'Number of threads that move replicas between log directories.',
    {
      firstRelease: '1.1',
    },
  ),
  int(
    'fetch.purgatory.purge.interval.requests',
    1_000,
    'Purge interval of the fetch purgatory, in number of requests.',
  ),
  int(
    'producer.purgatory.purge.interval.requests',
    1_000,
    'Purge interval of the produce purgatory, in number of requests.',
  ),
  int(
    'delete.records.purgatory.purge.interval.requests',
    1,
    'Purge interval of the DeleteRecords purgatory, in number of requests.',
    {
      firstRelease: '0.11',
    },
  ),
  className(
    'create.topic.policy.class.name',
    null,
    'Class with the policy that accepts or rejects new topics.',
    {
      firstRelease: '0.10.2',
    },
  ),
  className(
    'alter.config.policy.class.name',
    null,
    'Class with the policy that accepts or rejects config changes.',
    {
      firstRelease: '0.11',
    },
  ),
  long('server.max.startup.time.ms', MAX_LONG, 'Maximum milliseconds that the broker may take to start.', {
    listing: 'internal',
    min: 0,
    firstRelease: '3.5',
  }),
  boolean('unstable.api.versions.enable', false, 'Whether the broker supports unstable request versions.', {
    listing: 'internal',
    firstRelease: '3.7',
  }),
  boolean(
    'unstable.feature.versions.enable',
    false,
    'Whether the broker supports unstable feature versions.',
    { listing: 'internal', firstRelease: '3.7' },
  ),
]
