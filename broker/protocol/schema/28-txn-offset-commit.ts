import { api, array, int16, int32, int64, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const txnOffsetCommit = api({
  key: 28,
  name: 'TxnOffsetCommit',
  doc: 'Commits offsets of a group in a transaction.',
  versions: '0-6',
  flexible: '3+',
  notes: {
    1: 'The response is sent before the client is throttled (KIP-219).',
    2: 'Adds the leader epoch (KIP-320).',
    3: 'Adds the member id and the generation id of the consumer (KIP-447).',
    4: 'Adds the error TRANSACTION_ABORTABLE (KIP-890).',
    5: 'The group coordinator adds the offsets to the transaction, so the client does not send AddOffsetsToTxn (KIP-890).',
    6: 'Topic ids replace topic names (KIP-1319).',
  },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'ILLEGAL_GENERATION',
    'UNKNOWN_MEMBER_ID',
    'FENCED_INSTANCE_ID',
    'OFFSET_METADATA_TOO_LARGE',
    'INVALID_PRODUCER_EPOCH',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'TOPIC_AUTHORIZATION_FAILED',
    'GROUP_AUTHORIZATION_FAILED',
    'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
    'TRANSACTION_ABORTABLE',
    'GROUP_ID_NOT_FOUND',
    'STALE_MEMBER_EPOCH',
    'UNKNOWN_TOPIC_ID',
  ],
  request: {
    transactionalId: string('0+', 'The transactional id.'),
    groupId: string('0+', 'The group id.'),
    producerId: int64('0+', 'The producer id.'),
    producerEpoch: int16('0+', 'The producer epoch.'),
    generationId: int32('3+', 'Generation of the consumer, or -1 if it is unknown.', { default: -1 }),
    memberId: string('3+', 'Member id of the consumer, or an empty string.', { default: '' }),
    groupInstanceId: string('3+', 'The static member id (group.instance.id), or null.', {
      nullable: '3+',
      default: null,
    }),
    topics: array(
      struct({
        name: string('0-5', 'The topic name.', { ignorable: true }),
        topicId: uuid('6+', 'The topic id.', { ignorable: true }),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            committedOffset: int64('0+', 'The committed offset: the next offset to read.'),
            committedLeaderEpoch: int32(
              '2+',
              'Leader epoch of the last consumed record, or -1 if it is unknown.',
              {
                default: -1,
                ignorable: true,
              },
            ),
            committedMetadata: string('0+', 'Metadata that the client stores with the offset.', {
              nullable: '0+',
            }),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The offsets to commit for each topic.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    topics: array(
      struct({
        name: string('0-5', 'The topic name.', { ignorable: true }),
        topicId: uuid('6+', 'The topic id.', { ignorable: true }),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
          }),
          '0+',
          'The result for each partition.',
        ),
      }),
      '0+',
      'The result for each topic.',
    ),
  },
})
