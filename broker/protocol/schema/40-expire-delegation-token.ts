import { api, bytes, int64 } from './schema-dsl.ts'
import { errorCode, throttleTimeMs } from './shared-fields.ts'

export const expireDelegationToken = api({
  key: 40,
  name: 'ExpireDelegationToken',
  doc: 'Changes the expiry time of a delegation token, or expires it immediately.',
  versions: '1-2',
  hasRemovedVersions: true,
  flexible: '2+',
  errors: [
    'DELEGATION_TOKEN_AUTH_DISABLED',
    'DELEGATION_TOKEN_REQUEST_NOT_ALLOWED',
    'DELEGATION_TOKEN_NOT_FOUND',
    'DELEGATION_TOKEN_OWNER_MISMATCH',
    'DELEGATION_TOKEN_EXPIRED',
    'NOT_CONTROLLER',
  ],
  request: {
    hmac: bytes('0+', 'HMAC of the token, which is the secret that clients use.'),
    expiryTimePeriodMs: int64(
      '0+',
      'Time until the token expires, in ms. A negative value expires the token immediately.',
    ),
  },
  response: {
    errorCode: errorCode('0+', 'the request'),
    expiryTimestampMs: int64('0+', 'Expiry time of the token, in ms since 1970.'),
    throttleTimeMs: throttleTimeMs('0+'),
  },
})
