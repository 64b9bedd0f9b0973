import { api, array, int8, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const describeAcls = api({
  key: 29,
  name: 'DescribeAcls',
  doc: 'Returns the ACLs that match a filter.',
  versions: '1-3',
  hasRemovedVersions: true,
  flexible: '2+',
  notes: { 1: 'Adds resource pattern types (KIP-290).', 3: 'Supports users as resources (KIP-373).' },
  errors: ['CLUSTER_AUTHORIZATION_FAILED', 'SECURITY_DISABLED', 'INVALID_REQUEST'],
  request: {
    resourceTypeFilter: int8(
      '0+',
      'Resource type: 1 any, 2 topic, 3 group, 4 cluster, 5 transactional id, 6 delegation token, 7 user.',
    ),
    resourceNameFilter: string('0+', 'The resource name, or null for any name.', { nullable: '0+' }),
    patternTypeFilter: int8(
      '1+',
      'Pattern type: 1 any, 2 all patterns that match the name, 3 literal, 4 prefixed.',
      {
        default: 3,
      },
    ),
    principalFilter: string('0+', 'The principal, or null for any principal.', { nullable: '0+' }),
    hostFilter: string('0+', 'The host, or null for any host.', { nullable: '0+' }),
    operation: int8('0+', 'The operation, or 1 for any operation.'),
    permissionType: int8('0+', 'Permission type: 1 any, 2 deny, 3 allow.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
    resources: array(
      struct({
        resourceType: int8('0+', 'Type of the resource.'),
        resourceName: string('0+', 'The resource name.'),
        patternType: int8('1+', 'Pattern type: 3 literal, 4 prefixed.', { default: 3 }),
        acls: array(
          struct({
            principal: string('0+', 'The principal.'),
            host: string('0+', 'The host, or * for any host.'),
            operation: int8('0+', 'The operation.'),
            permissionType: int8('0+', 'Permission type: 2 deny, 3 allow.'),
          }),
          '0+',
          'The ACLs.',
        ),
      }),
      '0+',
      'The result for each resource.',
    ),
  },
})
