import { api, array, bool, int8, string, struct } from './schema-dsl.ts'
import { alterConfigsResponse } from './shared-fields.ts'

export const incrementalAlterConfigs = api({
  key: 44,
  name: 'IncrementalAlterConfigs',
  doc: 'Changes individual configs of a resource.',
  versions: '0-1',
  flexible: '1+',
  errors: [
    'UNKNOWN_TOPIC_OR_PARTITION',
    'INVALID_CONFIG',
    'INVALID_REQUEST',
    'POLICY_VIOLATION',
    'TOPIC_AUTHORIZATION_FAILED',
    'CLUSTER_AUTHORIZATION_FAILED',
  ],
  request: {
    resources: array(
      struct({
        resourceType: int8('0+', 'Resource type, as in DescribeConfigs.'),
        resourceName: string('0+', 'The resource name.'),
        configs: array(
          struct({
            name: string('0+', 'The config name.'),
            configOperation: int8(
              '0+',
              'Operation: 0 set, 1 delete, 2 append to a list, 3 subtract from a list.',
            ),
            value: string('0+', 'The config value, or null to delete it.', { nullable: '0+' }),
          }),
          '0+',
          'The config changes.',
        ),
      }),
      '0+',
      'The resources.',
    ),
    validateOnly: bool('0+', 'Whether to validate the request without making changes.'),
  },
  response: alterConfigsResponse,
})
