import { api, bytes, clampedInt64 } from './schema-dsl.ts'
import { errorCode, errorMessage } from './shared-fields.ts'

export const saslAuthenticate = api({
  key: 36,
  name: 'SaslAuthenticate',
  doc: 'Sends one message of the SASL authentication.',
  versions: '0-2',
  flexible: '2+',
  notes: { 1: 'Adds the session lifetime (KIP-368).' },
  errors: ['SASL_AUTHENTICATION_FAILED', 'ILLEGAL_SASL_STATE'],
  request: { authBytes: bytes('0+', "The client's message. The SASL mechanism defines the format.") },
  response: {
    errorCode: errorCode('0+', 'the authentication'),
    errorMessage: errorMessage('0+'),
    authBytes: bytes('0+', "The server's message. The SASL mechanism defines the format."),
    sessionLifetimeMs: clampedInt64('1+', 'Session lifetime, in ms, or 0 if it is not limited.', {
      default: 0,
      ignorable: true,
    }),
  },
})
