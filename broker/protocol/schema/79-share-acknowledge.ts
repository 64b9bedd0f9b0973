import { api, array, bool, int32, struct, uuid } from './schema-dsl.ts'
import { acknowledgedTopics, currentLeader, nodeEndpoints, shareSession } from './share-fields.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const shareAcknowledge = api({
  key: 79,
  name: 'ShareAcknowledge',
  doc: 'Acknowledges records of a share group.',
  versions: '1-2',
  flexible: '0+',
  notes: {
    1: 'Supports share groups (KIP-932).',
    2: 'Adds acknowledgements that renew the acquisition lock (KIP-1222).',
  },
  errors: [
    'SHARE_SESSION_NOT_FOUND',
    'INVALID_SHARE_SESSION_EPOCH',
    'UNKNOWN_TOPIC_OR_PARTITION',
    'UNKNOWN_TOPIC_ID',
    'NOT_LEADER_OR_FOLLOWER',
    'INVALID_RECORD_STATE',
    'KAFKA_STORAGE_ERROR',
    'INVALID_REQUEST',
    'GROUP_AUTHORIZATION_FAILED',
    'TOPIC_AUTHORIZATION_FAILED',
  ],
  request: {
    ...shareSession,
    isRenewAck: bool('2+', 'Whether the request contains acknowledgements of type 4 (renew).', {
      default: false,
    }),
    topics: acknowledgedTopics('Acknowledge'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    errorCode: errorCode('1+'),
    errorMessage: errorMessage('1+'),
    acquisitionLockTimeoutMs: int32('2+', 'Duration of the acquisition lock, in ms.', { ignorable: true }),
    responses: array(
      struct({
        topicId: uuid('1+', 'The topic id.'),
        partitions: array(
          struct({
            partitionIndex: int32('1+', 'The partition index.'),
            errorCode: errorCode('1+'),
            errorMessage: errorMessage('1+'),
            currentLeader,
          }),
          '1+',
          'The partitions.',
          { name: 'PartitionData' },
        ),
      }),
      '1+',
      'The result for each topic.',
      { name: 'ShareAcknowledgeTopicResponse' },
    ),
    nodeEndpoints,
  },
})
