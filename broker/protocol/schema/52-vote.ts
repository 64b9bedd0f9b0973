import { nodeEndpoints } from './quorum-fields.ts'
import { api, array, bool, clampedInt64, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode } from './shared-fields.ts'

export const vote = api({
  key: 52,
  name: 'Vote',
  doc: 'Requests a vote in an election of the metadata quorum.',
  versions: '0-2',
  flexible: '0+',
  internal: true,
  notes: { 1: 'Adds directory ids and addresses (KIP-853).', 2: 'Adds pre-votes (KIP-996).' },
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
    clusterId: string('0+', 'The cluster id of the candidate, or null.', {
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
            replicaEpoch: int32('0+', 'Epoch of the candidate.'),
            replicaId: int32('0+', 'Node id of the candidate.'),
            replicaDirectoryId: uuid('1+', 'Log directory id of the candidate.', { ignorable: true }),
            voterDirectoryId: uuid('1+', 'Log directory id of the voter that receives the request.', {
              ignorable: true,
            }),
            lastOffsetEpoch: int32('0+', "Epoch of the last record in the candidate's log."),
            lastOffset: clampedInt64('0+', 'Log end offset of the candidate.'),
            preVote: bool(
              '2+',
              'Whether this is a pre-vote. A pre-vote does not change the epoch of the voters.',
            ),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The partitions of each topic.',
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
            voteGranted: bool('0+', 'Whether the voter grants the vote.'),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The result for each topic.',
    ),
    nodeEndpoints,
  },
})
