import { api, array, bool, int8, int16, int32, int64, string, struct } from './schema-dsl.ts'
import { errorCode } from './shared-fields.ts'

export const writeTxnMarkers = api({
  key: 27,
  name: 'WriteTxnMarkers',
  doc: 'Writes transaction markers to partitions.',
  versions: '1-2',
  hasRemovedVersions: true,
  flexible: '1+',
  internal: true,
  notes: { 2: 'Adds the version of the transaction protocol (KIP-1228).' },
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'NOT_LEADER_OR_FOLLOWER',
    'INVALID_PRODUCER_EPOCH',
    'TRANSACTION_COORDINATOR_FENCED',
    'CLUSTER_AUTHORIZATION_FAILED',
  ],
  request: {
    markers: array(
      struct({
        producerId: int64('0+', 'The producer id.'),
        producerEpoch: int16('0+', 'The producer epoch.'),
        transactionResult: bool('0+', 'True if the transaction is committed, false if it is aborted.'),
        topics: array(
          struct({
            name: string('0+', 'The topic name.'),
            partitionIndexes: array(int32(), '0+', 'The partitions.'),
          }),
          '0+',
          'The partitions of each topic.',
        ),
        coordinatorEpoch: int32('0+', 'Epoch of the transaction coordinator.'),
        transactionVersion: int8('2+', 'Version of the transaction protocol.', {
          default: 0,
          ignorable: true,
        }),
      }),
      '0+',
      'The transaction markers to write.',
    ),
  },
  response: {
    markers: array(
      struct({
        producerId: int64('0+', 'The producer id.'),
        topics: array(
          struct({
            name: string('0+', 'The topic name.'),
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
      }),
      '0+',
      'The result for each marker.',
    ),
  },
})
