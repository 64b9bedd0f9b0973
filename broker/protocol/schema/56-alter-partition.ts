import { api, array, clampedInt64, int8, int32, struct, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const alterPartition = api({
  key: 56,
  name: 'AlterPartition',
  doc: 'Changes the in-sync replicas of partitions. The leader of the partitions sends this request.',
  versions: '2-3',
  flexible: '0+',
  internal: true,
  notes: {
    2: 'Uses topic ids instead of names (KIP-841).',
    3: 'Adds the broker epochs of the in-sync replicas (KIP-903).',
  },
  errors: [
    'NOT_CONTROLLER',
    'STALE_BROKER_EPOCH',
    'UNKNOWN_TOPIC_ID',
    'FENCED_LEADER_EPOCH',
    'INVALID_UPDATE_VERSION',
    'INVALID_REQUEST',
    'INELIGIBLE_REPLICA',
    'NEW_LEADER_ELECTED',
    'OPERATION_NOT_ATTEMPTED',
    'CLUSTER_AUTHORIZATION_FAILED',
  ],
  request: {
    brokerId: int32('0+', 'Node id of the leader.'),
    brokerEpoch: clampedInt64('0+', 'The broker epoch.', { default: -1 }),
    topics: array(
      struct({
        topicId: uuid('2+', 'The topic id.', { ignorable: true }),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            leaderEpoch: int32('0+', 'The leader epoch.'),
            newIsr: array(int32(), '0-2', 'Broker ids of the new in-sync replicas.'),
            newIsrWithEpochs: array(
              struct({
                brokerId: int32('3+', 'The broker id.'),
                brokerEpoch: clampedInt64('3+', 'The broker epoch, or -1 if it is unknown.', { default: -1 }),
              }),
              '3+',
              'The new in-sync replicas with their broker epochs.',
              { name: 'BrokerState' },
            ),
            leaderRecoveryState: int8(
              '1+',
              '1 if the leader is recovering from an unclean election, otherwise 0.',
              {
                default: 0,
              },
            ),
            partitionEpoch: int32('0+', 'The partition epoch that this change is based on.'),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The changes for each topic.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    topics: array(
      struct({
        topicId: uuid('2+', 'The topic id.', { ignorable: true }),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
            leaderId: int32('0+', 'Node id of the leader.'),
            leaderEpoch: int32('0+', 'The leader epoch.'),
            isr: array(int32(), '0+', 'Broker ids of the in-sync replicas.'),
            leaderRecoveryState: int8(
              '1+',
              '1 if the leader is recovering from an unclean election, otherwise 0.',
              {
                default: 0,
                ignorable: true,
              },
            ),
            partitionEpoch: int32('0+', 'The partition epoch.'),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The current state of the partitions.',
    ),
  },
})
