import { api, array, int8, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const electLeaders = api({
  key: 43,
  name: 'ElectLeaders',
  doc: 'Starts leader elections.',
  versions: '0-2',
  flexible: '2+',
  notes: { 0: 'Supports preferred leader elections only.', 1: 'Adds unclean leader elections (KIP-460).' },
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'PREFERRED_LEADER_NOT_AVAILABLE',
    'ELIGIBLE_LEADERS_NOT_AVAILABLE',
    'ELECTION_NOT_NEEDED',
    'CLUSTER_AUTHORIZATION_FAILED',
    'NOT_CONTROLLER',
  ],
  request: {
    electionType: int8('1+', 'Election type: 0 preferred, 1 unclean.'),
    topicPartitions: array(
      struct({
        topic: string('0+', 'The topic name.'),
        partitions: array(int32(), '0+', 'The partitions.'),
      }),
      '0+',
      'The partitions of each topic, or null for all partitions.',
      { nullable: '0+' },
    ),
    timeoutMs: int32('0+', 'Maximum time to wait for the result, in ms.', { default: 60000 }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('1+', 'the request'),
    replicaElectionResults: array(
      struct({
        topic: string('0+', 'The topic name.'),
        partitionResult: array(
          struct({
            partitionId: int32('0+', 'The partition index.'),
            errorCode: errorCode('0+', 'the partition'),
            errorMessage: errorMessage('0+'),
          }),
          '0+',
          'The result for each partition.',
        ),
      }),
      '0+',
      'The result for each topic.',
    ),
  },
})
