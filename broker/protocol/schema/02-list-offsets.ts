import { api, array, clampedInt64, int8, int32, int64, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const listOffsets = api({
  key: 2,
  name: 'ListOffsets',
  doc: 'Returns offsets for timestamps, or the start or end offset of a partition.',
  versions: '1-11',
  hasRemovedVersions: true,
  flexible: '6+',
  notes: {
    1: 'Returns one offset per partition.',
    2: 'Adds the isolation level.',
    4: 'Adds the leader epoch (KIP-320).',
    5: 'Adds the error OFFSET_NOT_AVAILABLE.',
    7: 'Adds the special timestamp -3, which finds the record with the largest timestamp (KIP-734).',
    8: 'Adds the special timestamp -4, which finds the first offset on the local disk (KIP-405).',
    9: 'Adds the special timestamp -5, which finds the last offset in remote storage (KIP-1005).',
    10: 'Adds the timeout for lookups in remote storage (KIP-1075).',
    11: 'Adds the special timestamp -6, which finds the first offset that is not in remote storage yet (KIP-1023).',
  },
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'NOT_LEADER_OR_FOLLOWER',
    'TOPIC_AUTHORIZATION_FAILED',
    'FENCED_LEADER_EPOCH',
    'UNKNOWN_LEADER_EPOCH',
    'OFFSET_NOT_AVAILABLE',
    'UNSUPPORTED_FOR_MESSAGE_FORMAT',
  ],
  request: {
    replicaId: int32('0+', 'Broker id of the follower, or -1 for a client.'),
    isolationLevel: int8(
      '2+',
      'The isolation level. With 0 (read_uncommitted), the latest offset is the high watermark. With 1 (read_committed), it is the last stable offset.',
    ),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            currentLeaderEpoch: int32('4+', 'The leader epoch that the client knows, or -1.', {
              default: -1,
              ignorable: true,
            }),
            timestamp: int64(
              '0+',
              'The timestamp to search for, in ms since 1970. Special values: -1 latest offset, -2 earliest offset, -3 largest timestamp.',
            ),
            maxNumOffsets: int32('0', 'The most offsets to return.', { default: 1, ignorable: true }),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The requested topics.',
    ),
    timeoutMs: int32('10+', 'Maximum time for a lookup in remote storage, in ms.', { ignorable: true }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('2+'),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
            oldStyleOffsets: array(int64(), '0', 'The offsets that were found.', { ignorable: true }),
            timestamp: int64(
              '1+',
              'Timestamp of the record, in ms since 1970, or -1 if no record was found.',
              {
                default: -1,
                ignorable: true,
              },
            ),
            offset: clampedInt64('1+', 'Offset of the record, or -1 if no record was found.', {
              default: -1,
              ignorable: true,
            }),
            leaderEpoch: int32('4+', 'Leader epoch of the record, or -1 if it is unknown.', {
              default: -1,
              ignorable: true,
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
