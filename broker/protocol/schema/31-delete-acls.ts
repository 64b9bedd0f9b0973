import { api, array, int8, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const deleteAcls = api({
  key: 31,
  name: 'DeleteAcls',
  doc: 'Deletes the ACLs that match filters.',
  versions: '1-3',
  hasRemovedVersions: true,
  flexible: '2+',
  notes: { 1: 'Adds resource pattern types (KIP-290).', 3: 'Supports users as resources (KIP-373).' },
  errors: ['CLUSTER_AUTHORIZATION_FAILED', 'SECURITY_DISABLED', 'INVALID_REQUEST', 'NOT_CONTROLLER'],
  request: {
    filters: array(
      struct({
        resourceTypeFilter: int8('0+', 'Resource type, as in DescribeAcls.'),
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
      }),
      '0+',
      'The filters.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    filterResults: array(
      struct({
        errorCode: errorCode('0+', 'the filter'),
        errorMessage: errorMessage('0+'),
        matchingAcls: array(
          struct({
            errorCode: errorCode('0+', 'the ACL'),
            errorMessage: errorMessage('0+'),
            resourceType: int8('0+', 'Type of the resource.'),
            resourceName: string('0+', 'The resource name.'),
            patternType: int8('1+', 'Pattern type: 3 literal, 4 prefixed.', { default: 3 }),
            principal: string('0+', 'The principal.'),
            host: string('0+', 'The host, or * for any host.'),
            operation: int8('0+', 'The operation.'),
            permissionType: int8('0+', 'Permission type: 2 deny, 3 allow.'),
          }),
          '0+',
          'The deleted ACLs.',
        ),
      }),
      '0+',
      'The result for each filter, in the order of the request.',
    ),
  },
})
