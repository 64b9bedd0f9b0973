import { api, array, clampedInt64, int32, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const offsetForLeaderEpoch = api({
  key: 23,
  name: 'OffsetForLeaderEpoch',
  doc: 'Returns the end offset of a leader epoch.',
  versions: '2-4',
  hasRemovedVersions: true,
  flexible: '4+',
  notes: {
    2: 'The broker checks the leader epoch of the request (KIP-320).',
    3: 'Adds the replica id of the follower.',
  },
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'NOT_LEADER_OR_FOLLOWER',
    'FENCED_LEADER_EPOCH',
    'UNKNOWN_LEADER_EPOCH',
    'TOPIC_AUTHORIZATION_FAILED',
    'KAFKA_STORAGE_ERROR',
  ],
  request: {
    replicaId: int32('3+', 'Broker id of the follower, -1 for a consumer, or -2 if it is unknown.', {
      default: -2,
      ignorable: true,
    }),
    topics: array(
      struct({
        topic: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partition: int32('0+', 'The partition index.'),
            currentLeaderEpoch: int32('2+', 'The leader epoch that the client knows, or -1.', {
              default: -1,
              ignorable: true,
            }),
            leaderEpoch: int32('0+', 'The requested leader epoch.'),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The requested topics.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('2+'),
    topics: array(
      struct({
        topic: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            errorCode: errorCode('0+', 'the partition'),
            partition: int32('0+', 'The partition index.'),
            leaderEpoch: int32(
              '1+',
              'The largest epoch that is not greater than the requested epoch, or -1 if there is none.',
              {
                default: -1,
                ignorable: true,
              },
            ),
            endOffset: clampedInt64('0+', 'End offset of this epoch, or -1 if it is unknown.', {
              default: -1,
            }),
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
