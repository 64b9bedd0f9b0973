import { api, array, int8, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const createAcls = api({
  key: 30,
  name: 'CreateAcls',
  doc: 'Creates ACLs.',
  versions: '1-3',
  hasRemovedVersions: true,
  flexible: '2+',
  notes: { 1: 'Adds resource pattern types (KIP-290).', 3: 'Supports users as resources (KIP-373).' },
  errors: ['CLUSTER_AUTHORIZATION_FAILED', 'SECURITY_DISABLED', 'INVALID_REQUEST', 'NOT_CONTROLLER'],
  request: {
    creations: array(
      struct({
        resourceType: int8('0+', 'Resource type, as in DescribeAcls.'),
        resourceName: string('0+', 'The resource name, or * for any name.'),
        resourcePatternType: int8('1+', 'Pattern type: 3 literal, 4 prefixed.', { default: 3 }),
        principal: string('0+', 'The principal.'),
        host: string('0+', 'The host, or * for any host.'),
        operation: int8('0+', 'The operation.'),
        permissionType: int8('0+', 'Permission type: 2 deny, 3 allow.'),
      }),
      '0+',
      'The ACLs.',
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    results: array(
      struct({
        errorCode: errorCode('0+', 'the ACL'),
        errorMessage: errorMessage('0+'),
      }),
      '0+',
      'The result for each ACL, in the order of the request.',
    ),
  },
})
