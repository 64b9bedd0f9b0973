import { api, array, clampedInt64, int32, struct, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const assignReplicasToDirs = api({
  key: 73,
  name: 'AssignReplicasToDirs',
  doc: 'Reports to the controller which log directories contain the replicas of a broker.',
  versions: '0',
  flexible: '0+',
  internal: true,
  errors: [
    'NOT_CONTROLLER',
    'STALE_BROKER_EPOCH',
    'BROKER_ID_NOT_REGISTERED',
    'UNKNOWN_TOPIC_ID',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'NOT_LEADER_OR_FOLLOWER',
    'INVALID_REQUEST',
    'CLUSTER_AUTHORIZATION_FAILED',
  ],
  request: {
    brokerId: int32('0+', 'The broker id.'),
    brokerEpoch: clampedInt64('0+', 'The broker epoch.', { default: -1 }),
    directories: array(
      struct({
        id: uuid('0+', 'The directory id.'),
        topics: array(
          struct({
            topicId: uuid('0+', 'The topic id.'),
            partitions: array(
              struct({ partitionIndex: int32('0+', 'The partition index.') }),
              '0+',
              'The partitions.',
            ),
          }),
          '0+',
          'The replicas in this directory.',
        ),
      }),
      '0+',
      'The log directories.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    directories: array(
      struct({
        id: uuid('0+', 'The directory id.'),
        topics: array(
          struct({
            topicId: uuid('0+', 'The topic id.'),
            partitions: array(
              struct({
                partitionIndex: int32('0+', 'The partition index.'),
                errorCode: errorCode('0+', 'the partition'),
              }),
              '0+',
              'The partitions.',
            ),
          }),
          '0+',
          'The replicas of each topic.',
        ),
      }),
      '0+',
      'The log directories.',
    ),
  },
})
