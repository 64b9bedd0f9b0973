import { api, array, bool, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const metadata = api({
  key: 3,
  name: 'Metadata',
  doc: 'Returns the brokers, the topics and the leader of each partition.',
  versions: '0-13',
  flexible: '9+',
  notes: {
    0: 'An empty list of topics requests all topics.',
    1: 'A null list of topics requests all topics. Adds broker racks, the controller id and the flag for internal topics.',
    2: 'Adds the cluster id.',
    3: 'Adds the throttle time.',
    4: 'The client can disable the automatic creation of topics.',
    5: 'Adds offline replicas (KIP-112).',
    6: 'The response is sent before the client is throttled (KIP-219).',
    7: 'Adds the leader epoch (KIP-320).',
    8: 'Adds authorized operations (KIP-430).',
    10: 'Adds topic ids (KIP-516).',
    11: 'Removes the authorized operations of the cluster (KIP-700).',
    12: 'Clients can request topics by id.',
    13: 'Adds an error code for the whole request (KIP-1102).',
  },
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'LEADER_NOT_AVAILABLE',
    'INVALID_TOPIC_EXCEPTION',
    'TOPIC_AUTHORIZATION_FAILED',
    'UNKNOWN_TOPIC_ID',
    'LISTENER_NOT_FOUND',
    'REBOOTSTRAP_REQUIRED',
  ],
  request: {
    topics: array(
      struct({
        topicId: uuid('10+', 'The topic id, or the zero UUID to request the topic by name.', {
          ignorable: true,
        }),
        name: string('0+', 'The topic name, or null to request the topic by id.', { nullable: '10+' }),
      }),
      '0+',
      'The requested topics, or null for all topics.',
      { nullable: '1+' },
    ),
    allowAutoTopicCreation: bool('4+', 'Whether the broker may create missing topics.', {
      default: true,
      ignorable: true,
    }),
    includeClusterAuthorizedOperations: bool(
      '8-10',
      'Whether to return the authorized operations of the cluster.',
    ),
    includeTopicAuthorizedOperations: bool(
      '8+',
      'Whether to return the authorized operations of each topic.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('3+'),
    brokers: array(
      struct({
        nodeId: int32('0+', 'The broker id.'),
        host: string('0+', 'The host name.'),
        port: int32('0+', 'The port.'),
        rack: string('1+', 'Rack of the broker, or null.', {
          nullable: '1+',
          default: null,
          ignorable: true,
        }),
      }),
      '0+',
      'The brokers that are not fenced.',
    ),
    clusterId: string('2+', 'The cluster id.', { nullable: '2+', default: null, ignorable: true }),
    controllerId: int32(
      '1+',
      'Id of the broker that accepts administrative requests, or -1 if it is unknown.',
      {
        default: -1,
        ignorable: true,
      },
    ),
    topics: array(
      struct({
        errorCode: errorCode('0+', 'the topic'),
        name: string('0+', 'The topic name, or null if the requested id is unknown.', { nullable: '12+' }),
        topicId: uuid('10+', 'The topic id.', { ignorable: true }),
        isInternal: bool('1+', 'Whether the topic is internal.', {
          default: false,
          ignorable: true,
        }),
        partitions: array(
          struct({
            errorCode: errorCode('0+', 'the partition'),
            partitionIndex: int32('0+', 'The partition index.'),
            leaderId: int32('0+', 'Broker id of the leader, or -1 if there is none.'),
            leaderEpoch: int32('7+', 'The leader epoch.', { default: -1, ignorable: true }),
            replicaNodes: array(
              int32(),
              '0+',
              'Broker ids of the assigned replicas. The first broker is the preferred leader.',
            ),
            isrNodes: array(int32(), '0+', 'Broker ids of the in-sync replicas.'),
            offlineReplicas: array(int32(), '5+', 'Broker ids of the offline replicas.', { ignorable: true }),
          }),
          '0+',
          'The partitions of the topic.',
        ),
        topicAuthorizedOperations: int32(
          '8+',
          'The authorized operations as a bit field, or -2^31 if they were not requested.',
          {
            default: -2147483648,
            ignorable: true,
          },
        ),
      }),
      '0+',
      'The result for each topic.',
    ),
    clusterAuthorizedOperations: int32(
      '8-10',
      'The authorized operations as a bit field, or -2^31 if they were not requested.',
      {
        default: -2147483648,
        ignorable: true,
      },
    ),
    errorCode: errorCode('13+', 'the request'),
  },
})
