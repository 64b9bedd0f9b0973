import { api, array, bool, int8, int16, int32, string, struct, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const createTopics = api({
  key: 19,
  name: 'CreateTopics',
  doc: 'Creates topics.',
  versions: '2-7',
  hasRemovedVersions: true,
  flexible: '5+',
  notes: {
    2: 'Adds the throttle time.',
    3: 'The response is sent before the client is throttled (KIP-219).',
    4: "Allows -1 for the number of partitions and the replication factor, to use the broker's defaults (KIP-464).",
    5: 'Adds the configuration of the created topics to the response (KIP-525).',
    6: 'Adds the error THROTTLING_QUOTA_EXCEEDED (KIP-599).',
    7: 'Adds topic ids.',
  },
  errors: [
    'TOPIC_ALREADY_EXISTS',
    'INVALID_TOPIC_EXCEPTION',
    'INVALID_PARTITIONS',
    'INVALID_REPLICATION_FACTOR',
    'INVALID_REPLICA_ASSIGNMENT',
    'INVALID_CONFIG',
    'POLICY_VIOLATION',
    'NOT_CONTROLLER',
    'INVALID_REQUEST',
    'TOPIC_AUTHORIZATION_FAILED',
    'CLUSTER_AUTHORIZATION_FAILED',
    'REQUEST_TIMED_OUT',
    'THROTTLING_QUOTA_EXCEEDED',
  ],
  request: {
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        numPartitions: int32(
          '0+',
          "Number of partitions, or -1 for the broker's default. Must be -1 if the request contains assignments.",
        ),
        replicationFactor: int16(
          '0+',
          "Replication factor, or -1 for the broker's default. Must be -1 if the request contains assignments.",
        ),
        assignments: array(
          struct({
            partitionIndex: int32('0+', 'The partition index.'),
            brokerIds: array(
              int32(),
              '0+',
              'Broker ids of the assigned replicas. The first broker is the preferred leader.',
            ),
          }),
          '0+',
          'Replicas of each partition, or an empty list to let the controller assign them.',
        ),
        configs: array(
          struct({
            name: string('0+', 'The config name.'),
            value: string('0+', 'The config value.', { nullable: '0+' }),
          }),
          '0+',
          'Configs that override the defaults.',
        ),
      }),
      '0+',
      'The topics to create.',
    ),
    timeoutMs: int32('0+', 'Maximum time to wait for the creation, in ms.', { default: 60000 }),
    validateOnly: bool('1+', 'Whether to validate the request without making changes.', { default: false }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('2+'),
    topics: array(
      struct({
        name: string('0+', 'The topic name.'),
        topicId: uuid('7+', 'The topic id.', { ignorable: true }),
        errorCode: errorCode('0+', 'the topic'),
        errorMessage: errorMessage('1+'),
        numPartitions: int32('5+', 'Number of partitions, or -1 if an error occurred.', {
          default: -1,
          ignorable: true,
        }),
        replicationFactor: int16('5+', 'Replication factor, or -1 if an error occurred.', {
          default: -1,
          ignorable: true,
        }),
        configs: array(
          struct({
            name: string('5+', 'The config name.'),
            value: string('5+', 'The config value, or null if it is sensitive.', { nullable: '5+' }),
            readOnly: bool('5+', 'Whether the config is read-only.'),
            configSource: int8('5+', 'Source of the config value, as in DescribeConfigs.', {
              default: -1,
              ignorable: true,
            }),
            isSensitive: bool('5+', 'Whether the config is sensitive. Sensitive values are not returned.'),
          }),
          '5+',
          'All configs of the topic.',
          { nullable: '5+', ignorable: true },
        ),
        topicConfigErrorCode: int16(
          '5+',
          'Error code that explains why the configs are missing, or 0 if the response contains the configs.',
          {
            tag: 0,
            ignorable: true,
          },
        ),
      }),
      '0+',
      'The result for each topic.',
    ),
  },
})
