import { api, array, bool, clampedInt64, int32, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const describeLogDirs = api({
  key: 35,
  name: 'DescribeLogDirs',
  doc: 'Returns the sizes of the log directories and replicas of a broker.',
  versions: '1-5',
  hasRemovedVersions: true,
  flexible: '2+',
  notes: {
    1: 'The response is sent before the client is throttled (KIP-219).',
    3: 'Adds an error code for the whole request (KIP-784).',
    4: 'Adds the size and the free space of the volume (KIP-827).',
    5: 'Adds cordoned log directories (KIP-1066).',
  },
  errors: ['CLUSTER_AUTHORIZATION_FAILED', 'KAFKA_STORAGE_ERROR'],
  request: {
    topics: array(
      struct({
        topic: string('0+', 'The topic name.'),
        partitions: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'The requested topics, or null for all topics.',
      { nullable: '0+' },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('3+', 'the request'),
    results: array(
      struct({
        errorCode: errorCode('0+', 'the directory'),
        logDir: string('0+', 'Path of the log directory.'),
        topics: array(
          struct({
            name: string('0+', 'The topic name.'),
            partitions: array(
              struct({
                partitionIndex: int32('0+', 'The partition index.'),
                partitionSize: clampedInt64('0+', 'Size of all log segments of the replica, in bytes.'),
                offsetLag: clampedInt64(
                  '0+',
                  'Lag of the replica, in records. For a future replica, this is how far it is behind the current replica.',
                ),
                isFutureKey: bool(
                  '0+',
                  'Whether this is a future replica: a copy that catches up with the current replica and then replaces it.',
                ),
              }),
              '0+',
              'The partitions.',
            ),
          }),
          '0+',
          'The topics.',
        ),
        totalBytes: clampedInt64('4+', 'Total size of the volume, in bytes, or -1 if it is unknown.', {
          default: -1,
          ignorable: true,
        }),
        usableBytes: clampedInt64('4+', 'Free space of the volume, in bytes, or -1 if it is unknown.', {
          default: -1,
          ignorable: true,
        }),
        isCordoned: bool(
          '5+',
          'Whether the directory is cordoned, which means that it accepts no new replicas.',
          {
            default: false,
            ignorable: true,
          },
        ),
      }),
      '0+',
      'The result for each log directory.',
    ),
  },
})
