import { api, array, bool, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const alterPartitionReassignments = api({
  key: 45,
  name: 'AlterPartitionReassignments',
  doc: 'Starts or cancels partition reassignments.',
  versions: '0-1',
  flexible: '0+',
  notes: { 1: 'The client can forbid a change of the replication factor (KIP-860).' },
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'INVALID_REPLICA_ASSIGNMENT',
    'INVALID_REPLICATION_FACTOR',
    'NO_REASSIGNMENT_IN_PROGRESS',
    'CLUSTER_AUTHORIZATION_FAILED',
    'NOT_CONTROLLER',
  ],
  request: {
    timeoutMs: int32('0+', 'Maximum time to wait for the result, in ms.', { default: 60000 }),
    allowReplicationFactorChange: bool('1+', 'Whether the reassignment may change the replication factor.', {
      default: true,
    }),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            replicas: array(
              int32(),
              '0+',
              'Broker ids of the new replicas, or null to cancel the reassignment.',
              {
                nullable: '0+',
                default: null,
              },
            ),
          }),
          '0+',
          'The partitions.',
        ),
      }),
      '0+',
      'The topics.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    allowReplicationFactorChange: bool('1+', 'Whether the reassignment may change the replication factor.', {
      default: true,
      ignorable: true,
    }),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
    responses: array(
      struct({
        name: string('0+', 'The topic name.'),
        partitions: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
            errorMessage: errorMessage('0+'),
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
