import { api, array, bytes, int64, string, struct } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const createDelegationToken = api({
  key: 38,
  name: 'CreateDelegationToken',
  doc: 'Creates a delegation token, with which a client can authenticate as the owner (KIP-48).',
  versions: '1-3',
  hasRemovedVersions: true,
  flexible: '2+',
  notes: { 3: 'Supports tokens for other users (KIP-373).' },
  errors: [
    'DELEGATION_TOKEN_AUTH_DISABLED',
    'DELEGATION_TOKEN_REQUEST_NOT_ALLOWED',
    'DELEGATION_TOKEN_AUTHORIZATION_FAILED',
    'INVALID_PRINCIPAL_TYPE',
    'NOT_CONTROLLER',
  ],
  request: {
    ownerPrincipalType: string('3+', 'Principal type of the owner, or null for the requester.', {
      nullable: '3+',
    }),
    ownerPrincipalName: string('3+', 'Principal name of the owner, or null for the requester.', {
      nullable: '3+',
    }),
    renewers: array(
      struct({
        principalType: string('0+', 'Type of the principal.'),
        principalName: string('0+', 'Name of the principal.'),
      }),
      '0+',
      'Principals that may renew the token.',
    ),
    maxLifetimeMs: int64('0+', "Maximum lifetime of the token, in ms, or -1 for the broker's default."),
  },
  response: {
    errorCode: errorCode('0+', 'the request'),
    principalType: string('0+', 'Principal type of the owner.'),
    principalName: string('0+', 'Principal name of the owner.'),
    tokenRequesterPrincipalType: string('3+', 'Principal type of the requester.', { ignorable: true }),
    tokenRequesterPrincipalName: string('3+', 'Principal name of the requester.', { ignorable: true }),
    issueTimestampMs: int64('0+', 'Creation time of the token, in ms since 1970.'),
    expiryTimestampMs: int64('0+', 'Expiry time of the token, in ms since 1970.'),
    maxTimestampMs: int64('0+', 'Time after which the token cannot be renewed, in ms since 1970.'),
    tokenId: string('0+', 'The token id.'),
    hmac: bytes('0+', 'HMAC of the token, which is the secret that clients use.'),
    throttleTimeMs: throttleTimeMs('0+'),
  },
})
