import { message, string } from '../../schema-dsl.ts'

/** A delegation token was removed. */
export const removeDelegationTokenRecord = message({
  name: 'RemoveDelegationTokenRecord',
  doc: 'A delegation token was removed.',
  versions: '0',
  flexible: '0+',
  recordType: 26,
  fields: { tokenId: string('0+', 'The token id.') },
})
