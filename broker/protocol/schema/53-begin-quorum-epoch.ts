import { epochResponse, leaderEndpoints } from './quorum-fields.ts'
import { api, array, int32, string, struct, uuid } from './schema-dsl.ts'

export const beginQuorumEpoch = api({
  key: 53,
  name: 'BeginQuorumEpoch',
  doc: 'Announces the leader of an epoch to the voters.',
  versions: '0-1',
  flexible: '1+',
  internal: true,
  notes: { 1: 'Adds directory ids and addresses (KIP-853).' },
  errors: [
    'INCONSISTENT_CLUSTER_ID',
    'INCONSISTENT_VOTER_SET',
    'INVALID_VOTER_KEY',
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
    voterId: int32('1+', 'Node id of the voter that receives the request, or -1 if it is unknown.', {
      default: -1,
      ignorable: true,
    }),
    topics: array(
      struct({
        topicName: string('0+', 'The topic name, always __cluster_metadata.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index, always 0.'),
            voterDirectoryId: uuid('1+', 'Log directory id of the voter that receives the request.', {
              ignorable: true,
            }),
            leaderId: int32('0+', 'Node id of the leader.'),
            leaderEpoch: int32('0+', 'The leader epoch.'),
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
