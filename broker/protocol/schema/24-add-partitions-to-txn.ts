import { api, array, bool, clampedInt64, int16, int32, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const addPartitionsToTxn = api({
  key: 24,
  name: 'AddPartitionsToTxn',
  doc: 'Adds partitions to a transaction, or verifies that they belong to it.',
  versions: '0-5',
  flexible: '3+',
  notes: {
    1: 'The response is sent before the client is throttled (KIP-219).',
    2: 'Adds the error PRODUCER_FENCED.',
    4: 'Supports several transactions in one request. Brokers use this version to verify that a partition belongs to a transaction (KIP-890).',
    5: 'Adds the error TRANSACTION_ABORTABLE (KIP-890).',
  },
  errors: [
    'COORDINATOR_LOAD_IN_PROGRESS',
    'COORDINATOR_NOT_AVAILABLE',
    'NOT_COORDINATOR',
    'INVALID_TXN_STATE',
    'INVALID_PRODUCER_ID_MAPPING',
    'INVALID_PRODUCER_EPOCH',
    'PRODUCER_FENCED',
    'CONCURRENT_TRANSACTIONS',
    'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
    'TOPIC_AUTHORIZATION_FAILED',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'OPERATION_NOT_ATTEMPTED',
    'TRANSACTION_ABORTABLE',
  ],
  request: {
    transactions: array(
      struct({
        transactionalId: string('4+', 'The transactional id.'),
        producerId: clampedInt64('4+', 'The producer id.'),
        producerEpoch: int16('4+', 'The producer epoch.'),
        verifyOnly: bool(
          '4+',
          'Whether to only verify that the partitions belong to the transaction, instead of adding them.',
          { default: false },
        ),
        topics: array(
          struct({
            name: string('4+', 'The topic name.'),
            partitions: array(int32(), '4+', 'The partitions.'),
          }),
          '4+',
          'The partitions of each topic.',
          { name: 'TransactionTopic' },
        ),
      }),
      '4+',
      'The transactions.',
    ),
    v3AndBelowTransactionalId: string('0-3', 'The transactional id.'),
    v3AndBelowProducerId: clampedInt64('0-3', 'The producer id.'),
    v3AndBelowProducerEpoch: int16('0-3', 'The producer epoch.'),
    v3AndBelowTopics: array(
      struct({
        name: string('0-3', 'The topic name.'),
        partitions: array(int32(), '0-3', 'The partitions.'),
      }),
      '0-3',
      'The partitions of each topic.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('4+', 'the request'),
    resultsByTransaction: array(
      struct({
        transactionalId: string('4+', 'The transactional id.'),
        topicResults: array(
          struct({
            name: string('4+', 'The topic name.'),
            resultsByPartition: array(
              struct({
                partitionIndex: int32('4+', 'The partition index.'),
                partitionErrorCode: int16('4+', 'Error code for the partition; 0 means success.'),
              }),
              '4+',
              'The result for each partition.',
              { name: 'TransactionPartitionResult' },
            ),
          }),
          '4+',
          'The result for each topic.',
          { name: 'TransactionTopicResult' },
        ),
      }),
      '4+',
      'The result for each transaction.',
      { name: 'TransactionResult' },
    ),
    resultsByTopicV3AndBelow: array(
      struct({
        name: string('0-3', 'The topic name.'),
        resultsByPartition: array(
          struct({
            partitionIndex: int32('0-3', 'The partition index.'),
            partitionErrorCode: int16('0-3', 'Error code for the partition; 0 means success.'),
          }),
          '0-3',
          'The result for each partition.',
          { name: 'PartitionResult' },
        ),
      }),
      '0-3',
      'The result for each topic.',
      { name: 'TopicResult' },
    ),
  },
})
