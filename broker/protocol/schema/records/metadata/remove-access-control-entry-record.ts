import { message, uuid } from '../../schema-dsl.ts'

/** An ACL was deleted. */
export const removeAccessControlEntryRecord = message({
  name: 'RemoveAccessControlEntryRecord',
  doc: 'An ACL was deleted.',
  versions: '0',
  flexible: '0+',
  recordType: 19,
  fields: { id: uuid('0+', 'The id of the ACL.') },
})
