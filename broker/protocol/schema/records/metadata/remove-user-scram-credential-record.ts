import { int8, message, string } from '../../schema-dsl.ts'

/** A SCRAM credential was removed. */
export const removeUserScramCredentialRecord = message({
  name: 'RemoveUserScramCredentialRecord',
  doc: 'A SCRAM credential was removed.',
  versions: '0',
  flexible: '0+',
  recordType: 22,
  fields: {
    name: string('0+', 'The user name.'),
    mechanism: int8('0+', 'SCRAM mechanism: 1 SCRAM-SHA-256, 2 SCRAM-SHA-512.'),
  },
})
