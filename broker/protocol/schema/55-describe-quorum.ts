import { api, array, clampedInt64, int32, string, struct, uint16, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage } from './shared-fields.ts'

const replicaState = struct({
  replicaId: int32('0+', 'The node id.'),
  replicaDirectoryId: uuid('2+', 'Log directory id of the replica.', { ignorable: true }),
  logEndOffset: clampedInt64('0+', 'Log end offset, or -1 if it is unknown.'),
  lastFetchTimestamp: clampedInt64(
    '1+',
    "Time of the replica's last fetch, in ms since 1970, or -1 if it is unknown.",
    {
      default: -1,
      ignorable: true,
    },
  ),
  lastCaughtUpTimestamp: clampedInt64(
    '1+',
    'Last time at which the replica was caught up with the leader, in ms since 1970, or -1 if it is unknown.',
    {
      default: -1,
      ignorable: true,
    },
  ),
})

export const describeQuorum = api({
  key: 55,
  name: 'DescribeQuorum',
  doc: 'Returns the leader, the voters and the observers of the metadata quorum.',
  versions: '0-2',
  flexible: '0+',
  notes: {
    1: 'Adds fetch times of the replicas (KIP-836).',
    2: 'Adds directory ids, error messages and nodes (KIP-853).',
  },
  errors: ['NOT_LEADER_OR_FOLLOWER', 'CLUSTER_AUTHORIZATION_FAILED', 'UNKNOWN_TOPIC_OR_PARTITION'],
  request: {
    topics: array(
      struct({
        topicName: string('0+', 'The topic name, always __cluster_metadata.'),
        partitions: array(
          struct({ partitionIndex: int32('0+', 'The partition index, always 0.') }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The topics.',
    ),
  },
  response: {
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('2+'),
    topics: array(
      struct({
        topicName: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
            errorMessage: errorMessage('2+'),
            leaderId: int32('0+', 'Node id of the leader, or -1 if it is unknown.'),
            leaderEpoch: int32('0+', 'The leader epoch.'),
            highWatermark: clampedInt64('0+', 'The high watermark.'),
            currentVoters: array(replicaState, '0+', 'The voters.', { name: 'ReplicaState' }),
            observers: array(replicaState, '0+', 'The observers.', { name: 'ReplicaState' }),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The quorum state.',
    ),
    nodes: array(
      struct({
        nodeId: int32('2+', 'The node id.'),
        listeners: array(
          struct({
            name: string('2+', 'The listener name.'),
            host: string('2+', 'The host name.'),
            port: uint16('2+', 'The port.'),
          }),
          '2+',
          'Listeners of the voter.',
        ),
      }),
      '2+',
      'Addresses of the voters.',
      { ignorable: true },
    ),
  },
})
