import { epochResponse, leaderEndpoints } from './quorum-fields.ts'
import { api, array, int32, string, struct, uuid } from './schema-dsl.ts'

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
    leaderEndpoints,
  },
  response: epochResponse,
})
