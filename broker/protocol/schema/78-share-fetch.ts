import {
  api,
  array,
  bool,
  clampedInt64,
  int8,
  int16,
  int32,
  records,
  string,
  struct,
  uuid,
} from './schema-dsl.ts'
import { acknowledgedTopics, currentLeader, nodeEndpoints, shareSession } from './share-fields.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const shareFetch = api({
  key: 78,
  name: 'ShareFetch',
  doc: 'Acquires records for a member of a share group. The request can also acknowledge records.',
  versions: '1-2',
  flexible: '0+',
  notes: {
    1: 'Supports share groups (KIP-932).',
    2: 'Adds the acquire mode (KIP-1206) and acknowledgements that renew the acquisition lock (KIP-1222).',
  },
  errors: [
    'SHARE_SESSION_NOT_FOUND',
    'INVALID_SHARE_SESSION_EPOCH',
    'SHARE_SESSION_LIMIT_REACHED',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'UNKNOWN_TOPIC_ID',
    'NOT_LEADER_OR_FOLLOWER',
    'INVALID_RECORD_STATE',
    'KAFKA_STORAGE_ERROR',
    'CORRUPT_MESSAGE',
    'INVALID_REQUEST',
    'GROUP_AUTHORIZATION_FAILED',
    'TOPIC_AUTHORIZATION_FAILED',
  ],
  request: {
    ...shareSession,
    maxWaitMs: int32('1+', 'Maximum time to wait for records, in ms.'),
    minBytes: int32('1+', 'Minimum size of the response, in bytes.'),
    maxBytes: int32('1+', 'Maximum size of the records, in bytes.', { default: 2147483647 }),
    maxRecords: int32(
      '1+',
      'Maximum number of records to acquire. The broker may acquire more records, so that the last batch is complete.',
    ),
    batchSize: int32('1+', 'Preferred number of records in an acquired batch.'),
    shareAcquireMode: int8(
      '2+',
      'The acquire mode. With 0 (batch_optimized), the broker acquires whole batches. With 1 (record_limit), it acquires at most maxRecords records.',
      { ignorable: true },
    ),
    isRenewAck: bool('2+', 'Whether the request contains acknowledgements of type 4 (renew).', {
      default: false,
    }),
    topics: acknowledgedTopics('Fetch'),
    forgottenTopicsData: array(
      struct({
        topicId: uuid('1+', 'The topic id.'),
        partitions: array(int32(), '1+', 'The partitions.'),
      }),
      '1+',
      'The topics to remove from the share session.',
      { name: 'ForgottenTopic' },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    errorCode: errorCode('1+'),
    errorMessage: errorMessage('1+'),
    acquisitionLockTimeoutMs: int32('1+', 'Duration of the acquisition lock, in ms.'),
    responses: array(
      struct({
        topicId: uuid('1+', 'The topic id.'),
        partitions: array(
          struct({
            partitionIndex: int32('1+', 'The partition index.'),
            errorCode: errorCode('1+'),
            errorMessage: errorMessage('1+'),
            acknowledgeErrorCode: int16('1+', 'Error code for the acknowledgements; 0 means success.'),
            acknowledgeErrorMessage: string('1+', 'Error message for the acknowledgements, or null.', {
              nullable: '1+',
              default: null,
            }),
            currentLeader,
            records: records('1+', 'The record batches.'),
            acquiredRecords: array(
              struct({
                firstOffset: clampedInt64('1+', 'First offset of the range.'),
                lastOffset: clampedInt64('1+', 'Last offset of the range, inclusive.'),
                deliveryCount: int16('1+', 'Number of times that the records were delivered.'),
              }),
              '1+',
              'The acquired offset ranges.',
              { name: 'AcquiredRecords' },
            ),
          }),
          '1+',
          'The partitions.',
          { name: 'PartitionData' },
        ),
      }),
      '1+',
      'The result for each topic.',
      { name: 'ShareFetchableTopicResponse' },
    ),
    nodeEndpoints,
  },
})
