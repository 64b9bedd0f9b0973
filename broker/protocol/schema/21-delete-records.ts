import { api, array, clampedInt64, int32, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const deleteRecords = api({
  key: 21,
  name: 'DeleteRecords',
  doc: 'Deletes all records before an offset.',
  versions: '0-2',
  flexible: '2+',
  notes: { 1: 'The response is sent before the client is throttled (KIP-219).' },
  errors: [
    'OFFSET_OUT_OF_RANGE',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'NOT_LEADER_OR_FOLLOWER',
    'TOPIC_AUTHORIZATION_FAILED',
    'POLICY_VIOLATION',
    'REQUEST_TIMED_OUT',
  ],
  request: {
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            offset: clampedInt64(
              '0+',
              'The new log start offset, or -1 to delete all records below the high watermark.',
            ),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The topics.',
    ),
    timeoutMs: int32('0+', 'Maximum time to wait until all replicas have deleted the records, in ms.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            lowWatermark: clampedInt64(
              '0+',
              'The lowest log start offset of all replicas, or -1 if an error occurred.',
            ),
            errorCode: errorCode('0+', 'the partition'),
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
