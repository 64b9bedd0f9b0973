import { api, array, string } from './schema-dsl.ts'
import { errorCode } from './shared-fields.ts'

export const saslHandshake = api({
  key: 17,
  name: 'SaslHandshake',
  doc: 'Selects the SASL mechanism.',
  versions: '0-1',
  flexible: 'none',
  notes: {
    0: 'The client sends the SASL messages without a Kafka request header.',
    1: 'The client sends the SASL messages in SaslAuthenticate requests (KIP-152).',
  },
  errors: ['UNSUPPORTED_SASL_MECHANISM', 'ILLEGAL_SASL_STATE'],
  request: { mechanism: string('0+', 'The SASL mechanism.') },
  response: {
    errorCode: errorCode('0+', 'the request'),
    mechanisms: array(string(), '0+', 'The SASL mechanisms that the broker supports.'),
  },
})
