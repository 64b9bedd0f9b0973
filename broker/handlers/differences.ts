/**
 * An intentional difference from Apache Kafka, for `docs/reference/protocol.md`. Any other difference is a
 * bug.
 */
export interface Difference {
  /** The affected API, or null for general differences. */
  readonly key: number | null
  readonly text: string
}

/** All intentional differences. */
export const DIFFERENCES: readonly Difference[] = [
  {
    key: 0,
    text: 'The broker validates the batch header (length, checksum, magic, counts, producer and timestamps). It decompresses records only if the topic has another codec, is compacted or uses LogAppendTime. Otherwise, it stores a batch with a valid checksum even if its records are invalid. Kafka returns INVALID_RECORD.',
  },
  {
    key: 0,
    text: 'The broker reads the next Produce requests of a connection before it has sent the previous response. Kafka processes one request at a time. In both cases, the broker processes requests in order and responds in the same order.',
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
    text: 'In clusters that were created before version 0.1.0, half of all group ids and transactional ids belong to other partitions of the internal topics than in Kafka: the ids whose hash code is negative. This affects only tools that calculate the partition. Clients ask the broker.',
  },
  {
    key: 17,
    text: 'The broker does not support v0, in which SASL messages are not Kafka requests. It returns UNSUPPORTED_VERSION. GSSAPI (Kerberos) is not supported.',
  },
  {
    key: 24,
    text: 'If a producer adds partitions while another change of its transaction is being stored, the request waits. Kafka returns CONCURRENT_TRANSACTIONS.',
  },
  {
    key: 32,
    text: 'The broker accepts and returns configs that have no effect in this cluster. Their documentation says so.',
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
    text: 'The name of an ip entity must be an IP address; Kafka also accepts host names. Connections above connection_creation_rate are closed; Kafka delays them. The quota controller_mutation_rate applies to each broker, not to the whole cluster.',
  },
  {
    key: 57,
    text: 'kraft.version is always 0, so the voters of the quorum are fixed. The controller checks whether it and all registered brokers support a feature level. It does not check the other controllers, because they do not register.',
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
    text: 'If the connection from a broker to the controller ends, the controller fences the broker when its next heartbeat is late. Kafka waits for the session timeout.',
  },
  {
    key: 66,
    text: 'Patterns of transactional ids can have at most 256 characters. Kafka has no such limit.',
  },
  {
    key: 68,
    text: 'If several assignments are equally balanced and move the same number of partitions, the uniform assignor may select another assignment than Kafka. The hash that detects topic changes is also different.',
  },
  {
    key: 68,
    text: 'A regular expression for topics can have at most 8,000 characters, 10,000 instructions and 1,000 copies through nested repetitions, as in `(a{10}){100}`. An expression that takes too long matches no topics. Kafka has no such limits.',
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
    text: 'An unknown topic id returns UNKNOWN_TOPIC_ID for its partition. Kafka 4.2 returns UNKNOWN_SERVER_ERROR for the whole request and for all later requests of the session. A null or empty group or member returns INVALID_REQUEST.',
  },
  {
    key: 79,
    text: 'If the broker cannot store the state because of a temporary error, the response is always COORDINATOR_NOT_AVAILABLE. For some errors, Kafka returns UNKNOWN_SERVER_ERROR.',
  },
  {
    key: 85,
    text: 'Within a state epoch, the start offset of a share partition never decreases, regardless of the written value.',
  },
  {
    key: 88,
    text: 'Streams groups are not supported. The broker returns UNSUPPORTED_VERSION, as Kafka does with streams.version 0.',
  },
  {
    key: 90,
    text: 'The response for a missing partition is the same as for a partition without a state. Kafka 4.2 does not respond.',
  },
  {
    key: null,
    text: 'After a broker was killed, its replicas can still become leader (KIP-966). The operating system still writes the acknowledged records to disk when a process is killed. Kafka removes the replicas from the eligible leader replicas after an unclean shutdown.',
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
    text: 'The lowest versions are always the versions of Kafka 4. With `--kafka-version 3.9` and earlier, the cluster does not advertise the versions that Kafka 4 removed.',
  },
]
