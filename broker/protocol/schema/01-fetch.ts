import { api, array, clampedInt64, int8, int32, int64, records, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const fetch = api({
  key: 1,
  name: 'Fetch',
  doc: 'Reads record batches from partitions.',
  versions: '4-18',
  flexible: '12+',
  notes: {
    4: 'Adds the isolation level and aborted transactions (KIP-98).',
    5: 'Adds the log start offset.',
    7: 'Adds fetch sessions (KIP-227).',
    9: 'Adds the leader epoch (KIP-320).',
    10: 'Allows zstd (KIP-110).',
    11: 'Adds the rack and the preferred read replica (KIP-392).',
    12: 'Adds the last fetched epoch and the diverging epoch (KIP-595).',
    13: 'Uses topic ids instead of names (KIP-516).',
    14: 'Adds the error OFFSET_MOVED_TO_TIERED_STORAGE (KIP-405).',
    15: 'Replaces the replica id with the replica state (KIP-903).',
    16: 'Adds the addresses of the current leaders (KIP-951).',
    17: 'Adds the directory id of the fetching replica (KIP-853).',
    18: 'Adds the high watermark of the fetching replica (KIP-1166).',
  },
  errors: [
    'OFFSET_OUT_OF_RANGE',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'NOT_LEADER_OR_FOLLOWER',
    'TOPIC_AUTHORIZATION_FAILED',
    'FETCH_SESSION_ID_NOT_FOUND',
    'INVALID_FETCH_SESSION_EPOCH',
    'FENCED_LEADER_EPOCH',
    'UNKNOWN_LEADER_EPOCH',
    'KAFKA_STORAGE_ERROR',
    'UNKNOWN_TOPIC_ID',
    'INCONSISTENT_TOPIC_ID',
    'FETCH_SESSION_TOPIC_ID_ERROR',
    'OFFSET_NOT_AVAILABLE',
  ],
  request: {
    replicaId: int32('0-14', 'Broker id of the follower, or -1 for a consumer.', {
      default: -1,
      ignorable: true,
    }),
    maxWaitMs: int32('0+', 'Maximum time to wait for records, in ms.'),
    minBytes: int32('0+', 'Minimum size of the response, in bytes.'),
    maxBytes: int32(
      '3+',
      'Maximum size of the response, in bytes. The first batch is returned in full even if it exceeds this limit.',
      {
        default: 0x7fffffff,
      },
    ),
    isolationLevel: int8('4+', 'Isolation level: 0 for read_uncommitted, 1 for read_committed.', {
      default: 0,
    }),
    sessionId: int32('7+', 'The fetch session id, or 0 if there is no session.', {
      default: 0,
      ignorable: true,
    }),
    sessionEpoch: int32(
      '7+',
      'The fetch session epoch, which counts the requests in the session. 0 opens a session; -1 fetches without a session.',
      {
        default: -1,
        ignorable: true,
      },
    ),
    topics: array(
      struct({
        topic: string('0-12', 'The topic name.', { ignorable: true }),
        topicId: uuid('13+', 'The topic id.', { ignorable: true }),
        partitions: array(
          struct({
            partition: int32('0+', 'The partition index.'),
            currentLeaderEpoch: int32('9+', 'The leader epoch that the client knows, or -1.', {
              default: -1,
              ignorable: true,
            }),
            fetchOffset: clampedInt64('0+', 'The first offset to fetch.'),
            lastFetchedEpoch: int32(
              '12+',
              "Leader epoch of the follower's last record, or -1 if it has none.",
              {
                default: -1,
              },
            ),
            logStartOffset: clampedInt64('5+', 'Log start offset of the follower, or -1 for a consumer.', {
              default: -1,
              ignorable: true,
            }),
            partitionMaxBytes: int32('0+', 'Maximum size of the records of this partition, in bytes.'),
            replicaDirectoryId: uuid('17+', 'Log directory id of the fetching replica.', {
              tag: 0,
              ignorable: true,
            }),
            highWatermark: clampedInt64(
              '18+',
              'The high watermark of the follower, or -1 if it is unknown. The default value (the maximum int64) means that the follower did not send this field.',
              { tag: 1, default: 9007199254740991, ignorable: true },
            ),
          }),
          '0+',
          'The partitions to fetch.',
        ),
      }),
      '0+',
      'The topics to fetch. In a fetch session, the list contains only the changes since the last request.',
    ),
    forgottenTopicsData: array(
      struct({
        topic: string('7-12', 'The topic name.', { ignorable: true }),
        topicId: uuid('13+', 'The topic id.', { ignorable: true }),
        partitions: array(int32(), '7+', 'The partitions.'),
      }),
      '7+',
      'The topics to remove from the fetch session.',
      { name: 'ForgottenTopic' },
    ),
    rackId: string('11+', 'Rack of the consumer, or an empty string.', { default: '', ignorable: true }),
    clusterId: string('12+', 'The cluster id of the fetching quorum voter, or null.', {
      tag: 0,
      nullable: '12+',
      default: null,
      ignorable: true,
    }),
    replicaState: struct(
      {
        replicaId: int32('15+', 'Broker id of the follower, or -1 for a consumer.', { default: -1 }),
        replicaEpoch: clampedInt64('15+', 'Broker epoch of the follower, or -1 if it is unknown.', {
          default: -1,
        }),
      },
      '15+',
      'The follower that sends the request.',
      { tag: 1 },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    errorCode: errorCode('7+', 'the request'),
    sessionId: int32('7+', 'The fetch session id, or 0 if there is no session.', { default: 0 }),
    responses: array(
      struct({
        topic: string('0-12', 'The topic name.', { ignorable: true }),
        topicId: uuid('13+', 'The topic id.', { ignorable: true }),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
            highWatermark: clampedInt64('0+', 'The high watermark of the partition.'),
            lastStableOffset: clampedInt64(
              '4+',
              'The last stable offset: all transactions below it are committed or aborted.',
              {
                default: -1,
                ignorable: true,
              },
            ),
            logStartOffset: clampedInt64('5+', 'The log start offset of the partition.', {
              default: -1,
              ignorable: true,
            }),
            abortedTransactions: array(
              struct({
                producerId: int64('4+', 'The producer id.'),
                firstOffset: clampedInt64('4+', 'First offset of the aborted transaction.'),
              }),
              '4+',
              'Aborted transactions in the fetched range. Returned only for the isolation level read_committed.',
              { nullable: '4+', default: null, ignorable: true },
            ),
            preferredReadReplica: int32(
              '11+',
              'Broker id of the preferred read replica, or -1 if there is none.',
              {
                default: -1,
              },
            ),
            records: records('0+', 'The record batches. The last batch may be incomplete.', {
              nullable: '0+',
            }),
            divergingEpoch: struct(
              {
                epoch: int32(
                  '12+',
                  "The leader's largest epoch that is not greater than the follower's epoch.",
                  {
                    default: -1,
                  },
                ),
                endOffset: clampedInt64('12+', 'End offset of this epoch.', { default: -1 }),
              },
              '12+',
              'The epoch after which the logs of the follower and the leader diverge.',
              { tag: 0 },
            ),
            currentLeader: struct(
              {
                leaderId: int32('12+', 'Node id of the leader, or -1 if it is unknown.', { default: -1 }),
                leaderEpoch: int32('12+', 'The leader epoch.', { default: -1 }),
              },
              '12+',
              'The current leader, if the leader has changed.',
              { tag: 1, ignorable: true },
            ),
            snapshotId: struct(
              {
                endOffset: clampedInt64('12+', 'End offset of the snapshot.', { default: -1 }),
                epoch: int32('12+', 'Leader epoch of this offset.', { default: -1 }),
              },
              '12+',
              'The snapshot that a replica of the metadata log must load, because the leader has deleted the requested records.',
              { tag: 2 },
            ),
          }),
          '0+',
          'The partitions of the topic.',
        ),
      }),
      '0+',
      'The records of each topic. In a fetch session, the list contains only topics with changes.',
      { name: 'Topic' },
    ),
    nodeEndpoints: array(
      struct({
        nodeId: int32('16+', 'The broker id.'),
        host: string('16+', 'The host name.'),
        port: int32('16+', 'The port.'),
        rack: string('16+', 'Rack of the broker, or null.', { nullable: '16+', default: null }),
      }),
      '16+',
      'Addresses of the leaders in this response.',
      { tag: 0, ignorable: true },
    ),
  },
})
