import { api, array, bool, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const createPartitions = api({
  key: 37,
  name: 'CreatePartitions',
  doc: 'Adds partitions to topics.',
  versions: '0-3',
  flexible: '2+',
  notes: {
    1: 'The response is sent before the client is throttled (KIP-219).',
    3: 'Adds the error THROTTLING_QUOTA_EXCEEDED (KIP-599).',
  },
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'INVALID_PARTITIONS',
    'INVALID_REPLICA_ASSIGNMENT',
    'REASSIGNMENT_IN_PROGRESS',
    'TOPIC_AUTHORIZATION_FAILED',
    'INVALID_REQUEST',
    'NOT_CONTROLLER',
  ],
  request: {
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        count: int32('0+', 'The new number of partitions, including the existing partitions.'),
        assignments: array(
          struct({
            brokerIds: array(
              int32(),
              '0+',
              'Broker ids of the assigned replicas. The first broker is the preferred leader.',
            ),
          }),
          '0+',
          'Replicas of each new partition, or null to let the controller assign them.',
          { nullable: '0+', default: null },
        ),
      }),
      '0+',
      'The topics to add partitions to.',
    ),
    timeoutMs: int32('0+', 'Maximum time to wait for the creation, in ms.'),
    validateOnly: bool('0+', 'Whether to validate the request without making changes.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    results: array(
      struct({
        name: string('0+', 'The topic name.'),
        errorCode: errorCode('0+', 'the topic'),
        errorMessage: errorMessage('0+'),
      }),
      '0+',
      'The result for each topic.',
    ),
  },
})
