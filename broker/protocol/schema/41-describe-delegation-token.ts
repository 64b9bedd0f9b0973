import { api, array, bytes, int64, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const describeDelegationToken = api({
  key: 41,
  name: 'DescribeDelegationToken',
  doc: 'Lists delegation tokens.',
  versions: '1-3',
  hasRemovedVersions: true,
  flexible: '2+',
  notes: { 3: 'Adds the requester of the token (KIP-373).' },
  errors: ['DELEGATION_TOKEN_AUTH_DISABLED', 'DELEGATION_TOKEN_REQUEST_NOT_ALLOWED'],
  request: {
    owners: array(
      struct({
        principalType: string('0+', 'Principal type of the owner.'),
        principalName: string('0+', 'Principal name of the owner.'),
      }),
      '0+',
      'Owners of the requested tokens, or null for all owners.',
      { nullable: '0+' },
    ),
  },
  response: {
    errorCode: errorCode('0+', 'the request'),
    tokens: array(
      struct({
        principalType: string('0+', 'Principal type of the owner.'),
        principalName: string('0+', 'Principal name of the owner.'),
        tokenRequesterPrincipalType: string('3+', 'Principal type of the requester.', { ignorable: true }),
        tokenRequesterPrincipalName: string('3+', 'Principal name of the requester.', { ignorable: true }),
        issueTimestamp: int64('0+', 'Creation time of the token, in ms since 1970.'),
        expiryTimestamp: int64('0+', 'Expiry time of the token, in ms since 1970.'),
        maxTimestamp: int64('0+', 'Time after which the token cannot be renewed, in ms since 1970.'),
        tokenId: string('0+', 'The token id.'),
        hmac: bytes('0+', 'HMAC of the token, which is the secret that clients use.'),
        renewers: array(
          struct({
            principalType: string('0+', 'Type of the principal.'),
            principalName: string('0+', 'Name of the principal.'),
          }),
          '0+',
          'Principals that may renew the token.',
        ),
      }),
      '0+',
      'The delegation tokens.',
    ),
    throttleTimeMs: throttleTimeMs('0+'),
  },
})
