import { api, array, bool, int8, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const describeConfigs = api({
  key: 32,
  name: 'DescribeConfigs',
  doc: 'Returns the configs of topics, brokers, groups and other resources.',
  versions: '1-4',
  hasRemovedVersions: true,
  flexible: '4+',
  notes: {
    1: 'Adds synonyms and config sources (KIP-226).',
    2: 'The response is sent before the client is throttled (KIP-219).',
    3: 'Adds config types and documentation (KIP-569).',
  },
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'INVALID_TOPIC_EXCEPTION',
    'INVALID_REQUEST',
    'TOPIC_AUTHORIZATION_FAILED',
    'CLUSTER_AUTHORIZATION_FAILED',
  ],
  request: {
    resources: array(
      struct({
        resourceType: int8(
          '0+',
          'Resource type: 2 topic, 4 broker, 8 broker logger, 16 client metrics, 32 group.',
        ),
        resourceName: string(
          '0+',
          'The resource name: a topic name, a broker id or a group id. An empty broker id selects the defaults for all brokers.',
        ),
        configurationKeys: array(string(), '0+', 'The requested configs, or null for all configs.', {
          nullable: '0+',
          default: null,
        }),
      }),
      '0+',
      'The resources.',
    ),
    includeSynonyms: bool('1+', 'Whether to return the synonyms of each config.', { default: false }),
    includeDocumentation: bool('3+', 'Whether to return the documentation of each config.', {
      default: false,
      ignorable: true,
    }),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    results: array(
      struct({
        errorCode: errorCode('0+', 'the resource'),
        errorMessage: errorMessage('0+'),
        resourceType: int8('0+', 'Type of the resource.'),
        resourceName: string('0+', 'The resource name.'),
        configs: array(
          struct({
            name: string('0+', 'The config name.'),
            value: string('0+', 'The config value, or null if it is sensitive or not set.', {
              nullable: '0+',
            }),
            readOnly: bool(
              '0+',
              'Whether the config is read-only. A read-only config cannot be changed while the broker is running.',
            ),
            isDefault: bool('0', 'Whether the config has its default value. Kafka 3 never sets it.', {
              ignorable: true,
            }),
            configSource: int8(
              '1+',
              'Source of the value: 1 topic, 2 broker, 3 default for all brokers, 4 server.properties, 5 default, 6 broker logger, 7 client metrics, 8 group.',
              { default: -1, ignorable: true },
            ),
            isSensitive: bool('0+', 'Whether the config is sensitive. Sensitive values are not returned.'),
            synonyms: array(
              struct({
                name: string('1+', 'The config name.'),
                value: string('1+', 'The config value.', { nullable: '1+' }),
                source: int8('1+', 'Source of the value. Uses the same codes as configSource.'),
              }),
              '1+',
              'All values that are set for this config, in order of precedence.',
              { ignorable: true },
            ),
            configType: int8(
              '3+',
              'Config type: 0 unknown, 1 boolean, 2 string, 3 int, 4 short, 5 long, 6 double, 7 list, 8 class, 9 password.',
              { default: 0, ignorable: true },
            ),
            documentation: string('3+', 'Documentation of the config, or null.', {
              nullable: '3+',
              default: null,
              ignorable: true,
            }),
          }),
          '0+',
          'The configs.',
        ),
      }),
      '0+',
      'The result for each resource.',
    ),
  },
})
