import { api, array, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const listPartitionReassignments = api({
  key: 46,
  name: 'ListPartitionReassignments',
  doc: 'Returns the active partition reassignments.',
  versions: '0',
  flexible: '0+',
  errors: ['UNKNOWN_TOPIC_OR_PARTITION', 'CLUSTER_AUTHORIZATION_FAILED', 'NOT_CONTROLLER'],
  request: {
    timeoutMs: int32('0+', 'Maximum time to wait for the result, in ms.', { default: 60000 }),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitionIndexes: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'The requested topics, or null for all topics.',
      { nullable: '0+', default: null },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            replicas: array(int32(), '0+', 'Broker ids of the assigned replicas.'),
            addingReplicas: array(int32(), '0+', 'Broker ids of the replicas that are being added.'),
            removingReplicas: array(int32(), '0+', 'Broker ids of the replicas that are being removed.'),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The reassignments of each topic.',
    ),
  },
})
