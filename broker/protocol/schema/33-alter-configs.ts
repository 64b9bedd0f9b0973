import { api, array, bool, int8, string, struct } from './schema-dsl.ts'
import { alterConfigsResponse } from './shared-fields.ts'

export const alterConfigs = api({
  key: 33,
  name: 'AlterConfigs',
  doc: 'Replaces all configs of a resource.',
  versions: '0-2',
  flexible: '2+',
  notes: { 1: 'The response is sent before the client is throttled (KIP-219).' },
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
            value: string('0+', 'The config value, or null for the default.', { nullable: '0+' }),
          }),
          '0+',
          'The configs to set. Configs that are not in the list are reset to their defaults.',
        ),
      }),
      '0+',
      'The resources.',
    ),
    validateOnly: bool('0+', 'Whether to validate the request without making changes.'),
  },
  response: alterConfigsResponse,
})
