import { int8, message, string, uuid } from '../../schema-dsl.ts'

/** An ACL was created. */
export const accessControlEntryRecord = message({
  name: 'AccessControlEntryRecord',
  doc: 'An ACL was created.',
  versions: '0',
  flexible: '0+',
  recordType: 18,
  fields: {
    id: uuid('0+', 'The id of the ACL.'),
    resourceType: int8('0+', 'Resource type, as in DescribeAcls.'),
    resourceName: string('0+', 'The resource name, or * for any name.'),
    patternType: int8('0+', 'Pattern type: 3 literal, 4 prefixed.'),
    principal: string('0+', 'The principal.'),
    host: string('0+', 'The host, or * for any host.'),
    operation: int8('0+', 'The operation.'),
    permissionType: int8('0+', 'Permission type: 2 deny, 3 allow.'),
  },
})
