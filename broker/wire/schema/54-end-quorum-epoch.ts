import { api, array, int32, string, struct, uint16, uuid } from './schema-dsl.ts'
import { errorCode } from './shared-fields.ts'

export const endQuorumEpoch = api({
  key: 54,
  name: 'EndQuorumEpoch',
  doc: 'Announces to the voters that the leader resigns.',
  versions: '0-1',
  flexible: '1+',
  internal: true,
  notes: { 1: 'Adds directory ids and addresses (KIP-853).' },
  errors: [
    'INCONSISTENT_CLUSTER_ID',
    'INCONSISTENT_VOTER_SET',
    'FENCED_LEADER_EPOCH',
    'INVALID_REQUEST',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'CLUSTER_AUTHORIZATION_FAILED',
  ],
  request: {
    clusterId: string('0+', 'The cluster id of the leader, or null.', {
      nullable: '0+',
      default: null,
    }),
    topics: array(
      struct({
        topicName: string('0+', 'The topic name, always __cluster_metadata.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index, always 0.'),
            leaderId: int32('0+', 'Node id of the leader that resigns.'),
            leaderEpoch: int32('0+', 'The leader epoch.'),
            preferredSuccessors: array(
              int32(),
              '0',
              'Voters that can replace the leader, in order of preference.',
              {
                ignorable: true,
              },
            ),
            preferredCandidates: array(
              struct({
                candidateId: int32('1+', 'Node id of the voter.'),
                candidateDirectoryId: uuid('1+', 'Log directory id of the voter.'),
              }),
              '1+',
              'Voters that can replace the leader, in order of preference.',
              { ignorable: true },
            ),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The partitions of each topic.',
    ),
    leaderEndpoints: array(
      struct({
        name: string('1+', 'The listener name.'),
        host: string('1+', 'The host name.'),
        port: uint16('1+', 'The port.'),
      }),
      '1+',
      'Addresses of the leader.',
      { ignorable: true },
    ),
  },
  response: {
    errorCode: errorCode('0+', 'the request'),
    topics: array(
      struct({
        topicName: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
            leaderId: int32('0+', 'Node id of the leader, or -1 if it is unknown.'),
            leaderEpoch: int32('0+', 'The latest epoch that the voter knows.'),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The result for each topic.',
    ),
    nodeEndpoints: array(
      struct({
        nodeId: int32('1+', 'The node id.'),
        host: string('1+', 'The host name.'),
        port: uint16('1+', 'The port.'),
      }),
      '1+',
      'Addresses of the leaders in this response.',
      { tag: 0, ignorable: true },
    ),
  },
})
