import { api, array, int8, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const listConfigResources = api({
  key: 74,
  name: 'ListConfigResources',
  doc: 'Lists the resources that have configs.',
  versions: '0-1',
  flexible: '0+',
  notes: {
    0: 'Supports client metrics subscriptions only (KIP-714).',
    1: 'Supports all resource types (KIP-1142).',
  },
  errors: ['CLUSTER_AUTHORIZATION_FAILED', 'UNSUPPORTED_VERSION'],
  request: {
    resourceTypes: array(
      int8(),
      '1+',
      'The requested resource types, as in DescribeConfigs, or an empty list for all types.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    configResources: array(
      struct({
        resourceName: string('0+', 'The resource name.'),
        resourceType: int8('1+', 'Type of the resource.', { default: 16, ignorable: true }),
      }),
      '0+',
      'The resources.',
    ),
  },
})
