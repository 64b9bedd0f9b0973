import { api, array, clampedInt64, int32, int64, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const describeProducers = api({
  key: 61,
  name: 'DescribeProducers',
  doc: 'Returns the active producers of partitions.',
  versions: '0',
  flexible: '0+',
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'NOT_LEADER_OR_FOLLOWER',
    'TOPIC_AUTHORIZATION_FAILED',
    'INVALID_TOPIC_EXCEPTION',
  ],
  request: {
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitionIndexes: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'The topics.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
            errorMessage: errorMessage('0+'),
            activeProducers: array(
              struct({
                producerId: int64('0+', 'The producer id.'),
                producerEpoch: int32('0+', 'The producer epoch.'),
                lastSequence: int32('0+', 'Last sequence number of the producer, or -1 if there is none.', {
                  default: -1,
                }),
                lastTimestamp: int64(
                  '0+',
                  "Timestamp of the producer's last batch, in ms since 1970, or -1 if there is none.",
                  {
                    default: -1,
                  },
                ),
                coordinatorEpoch: int32(
                  '0+',
                  'Epoch of the transaction coordinator that wrote the last marker.',
                ),
                currentTxnStartOffset: clampedInt64(
                  '0+',
                  "First offset of the producer's open transaction, or -1 if there is none.",
                  {
                    default: -1,
                  },
                ),
              }),
              '0+',
              'The producers.',
            ),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The result for each topic.',
    ),
  },
})
