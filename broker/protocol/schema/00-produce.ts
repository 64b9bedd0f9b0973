import { api, array, clampedInt64, int16, int32, int64, records, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const produce = api({
  key: 0,
  name: 'Produce',
  doc: 'Appends record batches to partitions.',
  versions: '0-13',
  flexible: '9+',
  notes: {
    0: 'Versions 0 to 2 use record formats that Loupe does not support. They are advertised, but return UNSUPPORTED_VERSION.',
    1: 'Adds the throttle time.',
    2: 'Adds the log append time.',
    3: 'Uses record batches (format v2) and adds the transactional id.',
    5: 'Adds the log start offset.',
    7: 'Allows zstd (KIP-110).',
    8: 'Adds per-record errors and an error message to the response (KIP-467).',
    10: 'Adds the current leader and its address to error responses (KIP-951).',
    11: 'Adds the error TRANSACTION_ABORTABLE (KIP-890).',
    12: 'The broker adds partitions to the transaction automatically (KIP-890).',
    13: 'Uses topic ids instead of names (KIP-516).',
  },
  errors: [
    'CORRUPT_MESSAGE',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'NOT_LEADER_OR_FOLLOWER',
    'MESSAGE_TOO_LARGE',
    'RECORD_LIST_TOO_LARGE',
    'NOT_ENOUGH_REPLICAS',
    'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
    'INVALID_REQUIRED_ACKS',
    'TOPIC_AUTHORIZATION_FAILED',
    'UNSUPPORTED_FOR_MESSAGE_FORMAT',
    'UNSUPPORTED_COMPRESSION_TYPE',
    'INVALID_RECORD',
    'INVALID_TIMESTAMP',
    'OUT_OF_ORDER_SEQUENCE_NUMBER',
    'INVALID_PRODUCER_EPOCH',
    'INVALID_TXN_STATE',
    'KAFKA_STORAGE_ERROR',
    'UNKNOWN_TOPIC_ID',
    'REQUEST_TIMED_OUT',
  ],
  request: {
    transactionalId: string('3+', 'The transactional id, or null if the producer is not transactional.', {
      nullable: '3+',
      default: null,
      ignorable: true,
    }),
    acks: int16(
      '0+',
      'Number of acknowledgements that the producer requires: 0 for none, 1 for the leader only, -1 for all in-sync replicas.',
    ),
    timeoutMs: int32('0+', 'Maximum time to wait for the acknowledgements, in ms.'),
    topicData: array(
      struct({
        name: string('0-12', 'The topic name.', { ignorable: true }),
        topicId: uuid('13+', 'The topic id.', { ignorable: true }),
        partitionData: array(
          struct({
            index: int32('0+', 'The partition index.'),
            records: records('0+', 'The record batches.', { nullable: '0+' }),
          }),
          '0+',
          'The record batches of each partition.',
          { name: 'Partition' },
        ),
      }),
      '0+',
      'The record batches of each topic.',
      { name: 'Topic' },
    ),
  },
  response: {
    responses: array(
      struct({
        name: string('0-12', 'The topic name.', { ignorable: true }),
        topicId: uuid('13+', 'The topic id.', { ignorable: true }),
        partitionResponses: array(
          struct({
            index: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
            baseOffset: clampedInt64(
              '0+',
              'Offset of the first appended record, or -1 if an error occurred.',
            ),
            logAppendTimeMs: int64(
              '2+',
              'Time at which the broker appended the batch, in ms since 1970; -1 if the topic uses CreateTime.',
              {
                default: -1,
                ignorable: true,
              },
            ),
            logStartOffset: clampedInt64('5+', 'The log start offset of the partition.', {
              default: -1,
              ignorable: true,
            }),
            recordErrors: array(
              struct({
                batchIndex: int32('8+', 'Index of the record in the batch.'),
                batchIndexErrorMessage: string('8+', 'Reason why the record is invalid, or null.', {
                  nullable: '8+',
                  default: null,
                }),
              }),
              '8+',
              'The records that caused the broker to reject the batch.',
              { ignorable: true },
            ),
            errorMessage: errorMessage('8+'),
            currentLeader: struct(
              {
                leaderId: int32('10+', 'Node id of the leader, or -1 if it is unknown.', { default: -1 }),
                leaderEpoch: int32('10+', 'The leader epoch.', { default: -1 }),
              },
              '10+',
              'The current leader, if the leader has changed.',
              { tag: 0, ignorable: true },
            ),
          }),
          '0+',
          'The result for each partition.',
          { name: 'Partition' },
        ),
      }),
      '0+',
      'The result for each topic.',
      { name: 'Topic' },
    ),
    throttleTimeMs: throttleTimeMs('1+'),
    nodeEndpoints: array(
      struct({
        nodeId: int32('10+', 'The broker id.'),
        host: string('10+', 'The host name.'),
        port: int32('10+', 'The port.'),
        rack: string('10+', 'Rack of the broker, or null.', { nullable: '10+', default: null }),
      }),
      '10+',
      'Addresses of the leaders in this response.',
      { tag: 0, ignorable: true },
    ),
  },
})
