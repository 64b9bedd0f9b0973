/**
 * An intentional difference from Apache Kafka. These differences are listed in `docs/reference/protocol.md`. Any other
 * difference is a bug.
 */
export interface Difference {
  /** The key of the affected API, or null for general differences. */
  readonly key: number | null
  readonly text: string
}

/** All intentional differences. */
export const DIFFERENCES: readonly Difference[] = [
  {
    key: 0,
    text: 'The broker validates the batch header (length, checksum, magic, counts, producer and timestamps). It decompresses records only if the topic requires a different codec, is compacted or uses LogAppendTime. Otherwise, it stores a batch with a valid checksum even if its records are invalid. Kafka returns INVALID_RECORD.',
  },
  {
    key: 0,
    text: 'The broker reads further Produce requests from a connection before it has sent the response to the previous one. Kafka processes one request at a time. In both cases, the broker processes requests in order and responds in the same order.',
  },
  {
    key: 0,
    text: 'When a disk is full, the broker takes the log directory offline only if another of its directories has free space and another replica of the partition is in sync. Otherwise, the broker returns KAFKA_STORAGE_ERROR until space is available. Kafka always takes the directory offline, and stops the broker when its last directory fails.',
  },
  {
    key: 3,
    text: 'If all brokers are fenced, the response contains the broker itself; in Kafka the list is empty.',
  },
  {
    key: 10,
    text: 'In clusters that were created before Loupe 0.1.0, group ids and transactional ids with a negative hash code (half of all ids) map to a different partition of the internal topics than in Kafka. This affects only tools that calculate the partition themselves. Clients use FindCoordinator and are not affected.',
  },
  {
    key: 17,
    text: 'The broker does not support v0, in which the client sends raw SASL tokens instead of SaslAuthenticate requests. It returns UNSUPPORTED_VERSION. GSSAPI (Kerberos) is not supported.',
  },
  {
    key: 24,
    text: 'If a producer adds partitions while another change of its transaction is being stored, the request waits. Kafka returns CONCURRENT_TRANSACTIONS.',
  },
  {
    key: 32,
    text: 'The broker accepts and returns configs that have no effect in this cluster. The documentation of each such config states that it has no effect.',
  },
  {
    key: 44,
    text: 'Every broker accepts config changes for any broker. In Kafka, only the affected broker accepts them.',
  },
  {
    key: 44,
    text: 'Log levels (BROKER_LOGGER) cannot be changed while a broker is running. The broker returns INVALID_REQUEST.',
  },
  {
    key: 49,
    text: 'The name of an ip entity must be an IP address; Kafka also accepts host names. Connections that exceed connection_creation_rate are closed; Kafka delays them. The quota controller_mutation_rate applies to each broker, not to the whole cluster.',
  },
  {
    key: 57,
    text: 'kraft.version is always 0, so the voters of the quorum are fixed. The controller checks that a feature level is supported by itself and by all registered brokers. It does not check the other controllers, because they do not register.',
  },
  {
    key: 58,
    text: 'Brokers check the permissions of clients and then forward requests to the controller. Only delegation token requests are wrapped in an Envelope. Kafka wraps all forwarded requests, and the controller checks the permissions.',
  },
  {
    key: 59,
    text: 'The controller keeps two metadata snapshots and immediately deletes the part of the log before the older snapshot. Kafka uses metadata.max.retention.bytes and metadata.max.retention.ms. Brokers store no snapshots, but load them from the controller.',
  },
  {
    key: 63,
    text: 'If the connection from a broker to the controller is closed, the controller fences the broker as soon as its next heartbeat is late. Kafka waits for the session timeout.',
  },
  {
    key: 66,
    text: 'A transactional id pattern can have at most 256 characters. Kafka has no such limit.',
  },
  {
    key: 68,
    text: 'If several assignments are equally balanced and move the same number of partitions, the uniform assignor may select a different assignment than Kafka does. The hash that detects topic changes is also different.',
  },
  {
    key: 68,
    text: 'A subscription regular expression can have at most 8,000 characters and must compile to at most 10,000 instructions. Its nested repetitions can produce at most 1,000 copies, as in `(a{10}){100}`. If matching takes too long, the expression matches no topics. Kafka has no such limits.',
  },
  {
    key: 71,
    text: 'Client telemetry is always enabled. The broker validates the metrics and exposes their latest values as MBeans. Kafka requires a plugin that receives the metrics.',
  },
  {
    key: 78,
    text: 'The response combines consecutive acquired records with the same delivery count into one range, up to the requested batch size. For redelivered records, Kafka returns one range per batch of the log.',
  },
  {
    key: 78,
    text: 'For an unknown topic id, the broker returns UNKNOWN_TOPIC_ID for the partition. Kafka 4.2 returns UNKNOWN_SERVER_ERROR for the whole request and for all later requests of the session. For a null or empty group id or member id, the broker returns INVALID_REQUEST.',
  },
  {
    key: 79,
    text: 'If the broker cannot store the share partition state because of a temporary error, the response is always COORDINATOR_NOT_AVAILABLE. For some errors, Kafka returns UNKNOWN_SERVER_ERROR.',
  },
  {
    key: 85,
    text: 'Within a state epoch, the start offset of a share partition never decreases, even if a request contains a lower start offset.',
  },
  {
    key: 88,
    text: 'Streams groups are not supported. The broker returns UNSUPPORTED_VERSION, as Kafka does with streams.version 0.',
  },
  {
    key: 90,
    text: 'The response for a partition that does not exist is the same as for a partition without share state. Kafka 4.2 does not respond.',
  },
  {
    key: null,
    text: 'After a broker is killed, its replicas can still become leader (KIP-966). This is safe because the operating system still writes the acknowledged records to disk when a process is killed. Kafka removes the replicas from the eligible leader replicas after an unclean shutdown.',
  },
  {
    key: null,
    text: 'The leader recovery state of a partition is always “recovered”.',
  },
  {
    key: null,
    text: 'The local cluster uses `group.initial.rebalance.delay.ms=0`, 4 MiB segments for `__consumer_offsets`, and a replication factor of up to three for internal topics, limited by the number of brokers.',
  },
  {
    key: null,
    text: 'The minimum API versions are never lower than in Kafka 4. Even with `--kafka-version 3.9` or earlier, the cluster does not advertise the versions that Kafka 4 removed.',
  },
]
