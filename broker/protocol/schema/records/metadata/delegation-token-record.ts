import { array, clampedInt64, message, string } from '../../schema-dsl.ts'

/** A delegation token was created or changed. */
export const delegationTokenRecord = message({
  name: 'DelegationTokenRecord',
  doc: 'A delegation token was created or changed.',
  versions: '0',
  flexible: '0+',
  recordType: 10,
  fields: {
    owner: string('0+', 'The owner, for example User:alice.'),
    requester: string('0+', 'The principal that has requested the token.'),
    renewers: array(string(), '0+', 'Principals that may renew the token.'),
    issueTimestamp: clampedInt64('0+', 'Creation time, in ms since 1970.'),
    maxTimestamp: clampedInt64('0+', 'Time after which the token cannot be renewed, in ms since 1970.'),
    expirationTimestamp: clampedInt64('0+', 'Expiry time, in ms since 1970.'),
    tokenId: string('0+', 'The token id.'),
  },
})
