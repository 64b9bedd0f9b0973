/**
 * An intentional difference from Apache Kafka. These differences are listed in `docs/reference/protocol.md`. Any other
 * difference is a bug.
 */
export interface Difference {
  /** The key of the affected API, or null for general differences. */
  readonly apiKey: number | null
  readonly text: string
  /** The responses in which `e2e/interop/comparison` accepts this difference. */
  readonly matchers?: readonly DifferenceMatcher[]
}

/** Matches one differing field of a response if all its patterns match. */
export interface DifferenceMatcher {
  readonly api?: RegExp
  /** The version, the user and the JSON of the request: `v3 guest {…}`. */
  readonly request?: RegExp
  /** All error codes of both responses, Kafka's first: `3,3 / 17`. A closed connection is `closed`. */
  readonly errors?: RegExp
  /** For example `topics[a].partitions[0].errorCode`. */
  readonly path?: RegExp
  /** The JSON of the field in Kafka's response, or `absent`. */
  readonly kafka?: RegExp
  readonly loupe?: RegExp
}

/** All intentional differences. */
export const DIFFERENCES: readonly Difference[] = [
  {
    apiKey: null,
    text: 'For some invalid requests, Kafka returns UNKNOWN_SERVER_ERROR, closes the connection or never responds. Loupe returns an error that names the cause, or treats a negative size limit of a fetch as 0.',
    matchers: [
      { api: /^Fetch$/, request: /axBytes":-/, errors: /-1/ },
      { api: /^Fetch$/, request: /"topic":"","topicId":"zero id"/, errors: /^no response \// },
      // Pattern cost: only the comparison with Apache Kafka runs it, on its own summaries.
      { errors: /(-1|closed).* \/ \d[\d,]*$/ },
    ],
  },
  {
    apiKey: 8,
    text: 'A commit creates its group even if all its offsets are refused. Loupe lists that group at once, and Kafka only after the next write of its coordinator.',
  },
  {
    apiKey: 44,
    text: 'An unknown operation is always INVALID_REQUEST, as in the development version of Kafka. Kafka 4.4 fails with UNKNOWN_SERVER_ERROR, unless its hash table happens to return another invalid change of the resource first.',
    matchers: [
      {
        api: /^IncrementalAlterConfigs$/,
        request: /"configOperation":(-|[4-9]|\d\d)/,
        kafka: /^40$/,
        loupe: /^42$/,
      },
    ],
  },
  {
    apiKey: 0,
    text: 'If a broker rejects sequence 0 of an idempotent producer with a retriable error, it rejects later batches with OUT_OF_ORDER_SEQUENCE_NUMBER until sequence 0 is retried, for at most 30 seconds. Kafka 4.3 appends a later batch and then rejects every retry of sequence 0 (KAFKA-15591). In all other cases, both accept any sequence number from an unknown producer: for example, if sequence 0 was sent to a previous leader, or if the topic was created again.',
  },
  {
    apiKey: 0,
    text: 'The broker supports pipelining: it reads the next Produce request on a connection before it responds to the previous one. Kafka handles one request at a time. Both keep requests and responses in order.',
  },
  {
    apiKey: 0,
    text: 'When a disk is full, the broker takes the log directory offline only if (1) another of its log directories has free space and (2) the partition being written has another in-sync replica. In all other cases, the broker returns KAFKA_STORAGE_ERROR until space is available. Kafka always takes the directory offline, and stops the broker when its last directory fails.',
  },
  {
    apiKey: 0,
    text: 'A batch that decompresses to more than 128 MiB gets INVALID_RECORD, because the broker shares the user’s memory. A response lists at most 10,000 rejected records of a batch. Kafka has no such limits.',
  },
  {
    apiKey: 0,
    text: 'A transactional batch without a producer id gets INVALID_RECORD, because no marker could end its transaction. Kafka stores it.',
  },
  {
    apiKey: 0,
    text: 'In a topic with CreateTime, a batch that claims LogAppendTime gets the highest timestamp of its records. Kafka keeps the declared one.',
  },
  {
    apiKey: 1,
    text: 'The response lists only the aborted transactions that overlap the returned records. Kafka can list later ones too, which consumers ignore.',
    matchers: [
      {
        api: /^Fetch$/,
        request: /[mM]axBytes":(-?\d{1,3})\b/,
        path: /abortedTransactions\[\+*\]$/,
        loupe: /^absent$/,
      },
    ],
  },
  {
    apiKey: 1,
    text: 'An unknown isolation level is rejected with INVALID_REQUEST, even if the partition does not exist. Kafka reports the missing partition.',
    matchers: [
      {
        api: /^Fetch$/,
        request: /"isolationLevel":(-|[2-9]|\d\d)/,
        path: /errorCode$/,
        kafka: /^3$/,
        loupe: /^42$/,
      },
    ],
  },
  {
    apiKey: 2,
    text: 'The search for the highest timestamp ignores records before the log start offset. Kafka can return the offset of a deleted record.',
  },
  {
    apiKey: 3,
    text: 'If all brokers are fenced, the response contains the broker itself; in Kafka the list is empty.',
  },
  {
    apiKey: 8,
    text: 'The response omits a topic for which the request names no partitions, as do the responses of TxnOffsetCommit and OffsetDelete. Kafka lists such a topic if it is unknown or forbidden.',
    matchers: [
      {
        api: /OffsetCommit$|^OffsetDelete$/,
        path: /^topics\[[^\]]*\]$/,
        kafka: /"partitions":\[\]/,
        loupe: /^absent$/,
      },
    ],
  },
  {
    apiKey: 10,
    text: 'In a data directory from before Loupe 0.1.0, an id with a negative hash code maps to a different coordinator partition than in Kafka. This affects only tools that calculate the partition themselves.',
  },
  {
    apiKey: 17,
    text: 'The broker does not support v0, in which the client sends raw SASL tokens instead of SaslAuthenticate requests. It returns UNSUPPORTED_VERSION.',
  },
  {
    apiKey: 20,
    text: 'A topic that the request names twice, and also once by id, is refused, and is not deleted. Kafka refuses the name, but deletes the topic by its id.',
  },
  {
    apiKey: 23,
    text: 'For a leader epoch below -1, the epoch and the end offset are unknown. Kafka repeats the epoch, with the log start offset.',
    matchers: [
      {
        api: /^OffsetForLeaderEpoch$/,
        request: /"leaderEpoch":-2/,
        path: /leaderEpoch$|endOffset$/,
        loupe: /^-1$/,
      },
    ],
  },
  {
    apiKey: 24,
    text: 'If the transaction has a pending state transition, the request waits until the transition is complete. Kafka returns CONCURRENT_TRANSACTIONS.',
  },
  {
    apiKey: 30,
    text: 'Host ranges and cordoned log directories work even at `metadata.version` 4.2-IV1. With a `--kafka-version` before 4.4, a range is refused; those releases store it and ignore it. An IPv6 range cannot have a zone, such as `%1`.',
  },
  {
    apiKey: 32,
    text: 'The broker accepts and returns configs that have no effect in this cluster. The documentation of each such config states that it has no effect.',
  },
  {
    apiKey: 32,
    text: 'Topics have the additional configs `confluent.*` for schema validation. A client that sets one gets the finding `only-in-loupe`.',
    matchers: [
      { api: /^(DescribeConfigs|CreateTopics)$/, path: /configs\[confluent\.[\w.]+\]$/, kafka: /^absent$/ },
    ],
  },
  {
    apiKey: 32,
    text: '`remote.log.storage.system.enable` is true by default, because tiered storage needs no plugin. `super.users` is described with its value, so that the app can explain access; Kafka hides it.',
  },
  {
    apiKey: 32,
    text: 'Internal configs, throttle rates, and the inherited values in a CreateTopics response are in their normal form. Kafka repeats them as they were written.',
  },
  {
    apiKey: 42,
    text: 'An empty share group can always be deleted. Kafka returns UNKNOWN_SERVER_ERROR after AlterShareGroupOffsets has named only missing partitions of a topic.',
    matchers: [{ api: /^DeleteGroups$/, path: /errorCode$/, kafka: /^-1$/, loupe: /^0$/ }],
  },
  {
    apiKey: 44,
    text: 'An empty resource name is refused before the configs are checked. Kafka first refuses APPEND or SUBTRACT for a config that is not a list.',
    matchers: [
      {
        api: /^IncrementalAlterConfigs$/,
        request: /"configOperation":[23]/,
        path: /^responses\[\]\.errorCode$/,
        kafka: /^40$/,
        loupe: /^42$/,
      },
    ],
  },
  {
    apiKey: 44,
    text: '`super.users` and other static configs that Kafka does not define cannot be set dynamically. Kafka stores and ignores them.',
  },
  {
    apiKey: 44,
    text: 'Stored configs that Kafka would refuse can be changed and deleted, and do not block other changes. Deleting a thread count is always accepted; Kafka limits that step to half or double.',
  },
  {
    apiKey: 44,
    text: 'Loupe loads no Java classes, so it accepts any class name. The `match` of a client metrics subscription uses RE2, which has no look-around.',
  },
  {
    apiKey: 44,
    text: 'The loggers are a fixed list with Kafka’s names, for Loupe’s modules. Kafka lists the loggers of its log4j configuration and of its loaded classes. TRACE acts as DEBUG, and FATAL as ERROR.',
  },
  {
    apiKey: 44,
    text: 'The cluster-wide `min.insync.replicas` follows the static config until a client sets it, so that the start option also applies to an existing cluster. Kafka stores it once. When it changes, a partition without a leader keeps its eligible leader replicas.',
  },
  {
    apiKey: 49,
    text: 'An entity that a request repeats is refused, and does not change. Kafka refuses it too, but applies its first entry.',
  },
  {
    apiKey: 49,
    text: 'The name of an ip entity must be an IP address; Kafka also accepts host names. Connections that exceed connection_creation_rate are closed; Kafka delays them. The quota controller_mutation_rate applies to each broker, not to the whole cluster.',
  },
  {
    apiKey: 50,
    text: 'A forbidden request for all users gets CLUSTER_AUTHORIZATION_FAILED. Kafka does not respond.',
    matchers: [
      { api: /^DescribeUserScramCredentials$/, request: /"users":null/, errors: /^no response \/ 31$/ },
    ],
  },
  {
    apiKey: 57,
    text: 'kraft.version is always 0, so the controller quorum is static. The active controller checks the requested feature level against its own supported range and the range of each registered broker. It does not check the other controllers, because they do not register.',
    matchers: [{ api: /^ApiVersions$/, path: /Features\[kraft\.version\]/ }],
  },
  {
    apiKey: 58,
    text: 'Brokers check the permissions of clients and then forward requests to the controller. Only delegation token requests are wrapped in an Envelope. Kafka wraps all forwarded requests, and the controller checks the permissions.',
  },
  {
    apiKey: 59,
    text: 'The controller keeps two metadata snapshots and immediately deletes the part of the log before the older snapshot. Kafka uses metadata.max.retention.bytes and metadata.max.retention.ms. Brokers do not store snapshots on disk; they load them from the controller.',
  },
  {
    apiKey: 63,
    text: 'In the app, the controller fences a broker that the failure lab has killed after 1.5 seconds. Kafka waits for the session timeout.',
  },
  {
    apiKey: 66,
    text: 'A transactional id pattern can have at most 256 characters. Kafka has no such limit.',
  },
  {
    apiKey: 68,
    text: 'If several assignments are equally balanced and move the same number of partitions, the uniform assignor may select a different assignment than Kafka does. The hash that detects topic changes is also different.',
  },
  {
    apiKey: 68,
    text: 'A subscription regular expression can have at most 8,000 characters and must compile to at most 10,000 instructions. Nested repetition counts can multiply to at most 1,000. For example, `(a{10}){100}` is at the limit. If matching takes too long, the expression matches no topics. Kafka has no such limits.',
  },
  {
    apiKey: 68,
    text: 'A member without topics never affects the others. If such a member joins while a new assignment is due, Kafka can leave all partitions unassigned.',
  },
  {
    apiKey: 71,
    text: 'Client telemetry is always enabled. The broker validates the metrics and exposes their latest values as MBeans. Kafka requires a plugin that receives the metrics.',
    matchers: [{ api: /^ApiVersions$/, path: /^apiKeys\[7[12]\]$/, kafka: /^absent$/ }],
  },
  {
    apiKey: 75,
    text: 'A cursor near the highest partition index ends the list. In Kafka, the index of the next cursor overflows.',
    matchers: [
      {
        api: /^DescribeTopicPartitions$/,
        path: /^nextCursor$/,
        kafka: /"partitionIndex":-\d/,
        loupe: /^null$/,
      },
    ],
  },
  {
    apiKey: 78,
    text: 'For an unknown topic id, the broker returns UNKNOWN_TOPIC_ID for the partition. Kafka returns UNKNOWN_SERVER_ERROR for the whole request and for all later requests of the session, or UNKNOWN_TOPIC_OR_PARTITION if the topic was deleted during the session. For an empty group id, the broker returns INVALID_REQUEST.',
  },
  {
    apiKey: 78,
    text: 'The broker unloads the share partitions of a group as soon as its last session is closed, so changed offsets apply to the next session. Kafka waits until the connection is closed too. After loading, neighbouring released records are one range.',
  },
  {
    apiKey: 78,
    text: 'In record limit mode, an aborted batch is archived as a whole. Kafka archives it as far as it has been acquired.',
  },
  {
    apiKey: 79,
    text: 'If the broker cannot store the share partition state because of a temporary error, the response is always COORDINATOR_NOT_AVAILABLE. For some errors, Kafka returns UNKNOWN_SERVER_ERROR.',
  },
  {
    apiKey: 85,
    text: 'Within a state epoch, the start offset of a share partition never decreases, even if a request contains a lower start offset.',
  },
  {
    apiKey: 88,
    text: 'The assignor ignores racks and client tags, and assigns no warm-up tasks. The endpoint information epoch is a checksum, not a counter. A topology cannot read topics by pattern, and has at most 2,000 topics.',
  },
  {
    apiKey: 88,
    text: 'If a member reports tasks that differ from its assignment, the response repeats its assignment, because such a report follows a lost response. Kafka sends tasks only when they change.',
    matchers: [
      { api: /^StreamsGroupHeartbeat$/, request: /"activeTasks":\[/, path: /^\w+Tasks$/, kafka: /^null$/ },
    ],
  },
  {
    apiKey: 88,
    text: 'The coordinator honours a request to stop the application even in the heartbeat that creates the group. Kafka ignores that request.',
  },
  {
    apiKey: 89,
    text: 'A member without a process id counts as a process of its own, with the member id. In Kafka, its process id is empty.',
    matchers: [{ api: /^StreamsGroupDescribe$/, path: /processId$/, kafka: /^""$/ }],
  },
  {
    apiKey: 90,
    text: 'The response for a partition that does not exist is the same as for a partition without share state. Kafka does not respond.',
  },
  {
    apiKey: 90,
    text: 'If the start offset is beyond the end of the partition, the lag is 0. Kafka reports a negative lag.',
    matchers: [{ api: /^DescribeShareGroupOffsets$/, path: /lag$/, kafka: /^-\d+$/, loupe: /^0$/ }],
  },
  {
    apiKey: 90,
    text: 'A forbidden topic that the request names twice has one entry, and an empty group id gets its error for each partition. Kafka gives two entries, and can give that error for the group.',
    matchers: [
      { api: /^DescribeShareGroupOffsets$/, request: /^v\d+ guest /, path: /\+\]$/, errors: /29/ },
      { api: /^DescribeShareGroupOffsets$/, request: /"groupId":""/, path: /^groups\[\]/, errors: /-1/ },
    ],
  },
  {
    apiKey: 91,
    text: 'A request without any partition of an existing topic creates no group. Kafka creates it if the request names such a topic.',
  },
  {
    apiKey: 93,
    text: 'The coordinator always keeps the description, in memory, and asks each member that joins for it. Kafka needs a plugin for this.',
    matchers: [{ api: /^StreamsGroupHeartbeat$/, path: /^topologyDescriptionRequired$/, loupe: /^true$/ }],
  },
  { apiKey: 94, text: 'Controllers do not register, so the answer is always CONTROLLER_ID_NOT_REGISTERED.' },
  {
    apiKey: null,
    text: 'A share group archives a record only after its dead letter is written, so an acknowledgement fails while the dead letter topic is unavailable. Kafka archives the record anyway. Dead letters work even at `share.version` 1.',
  },
  {
    apiKey: null,
    text: 'The leader recovery state of a partition is always “recovered”.',
  },
  {
    apiKey: null,
    text: 'The local cluster uses `group.initial.rebalance.delay.ms=0`, `group.streams.initial.rebalance.delay.ms=0`, 4 MiB segments for `__consumer_offsets`, and a replication factor of up to three for internal topics, limited by the number of brokers. The cluster of a Compose file [follows its image](config-files.md#what-a-file-leaves-unsaid) instead.',
  },
  {
    apiKey: null,
    text: 'With `--kafka-version 3.9` or earlier, the cluster answers the API versions that Kafka 4 removed, except those that need the record formats from before Kafka 0.11: Produce before v3, and Fetch before v4. ListOffsets v0 returns at most one offset. OffsetCommit and OffsetFetch v0 use the group coordinator instead of ZooKeeper, and the time in OffsetCommit v1 is ignored.',
  },
  {
    apiKey: null,
    text: 'Time during which a node is suspended, for example while the computer sleeps, does not count towards the timeouts of brokers, members and transactions. Kafka counts this time.',
  },
]
