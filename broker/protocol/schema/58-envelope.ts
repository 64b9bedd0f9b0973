import { api, bytes } from './schema-dsl.ts'
import { errorCode } from './shared-fields.ts'

export const envelope = api({
  key: 58,
  name: 'Envelope',
  doc: 'Forwards a client request to the controller, together with the principal of the client (KIP-590).',
  versions: '0',
  flexible: '0+',
  internal: true,
  errors: ['NOT_CONTROLLER', 'PRINCIPAL_DESERIALIZATION_FAILURE', 'UNSUPPORTED_VERSION'],
  request: {
    requestData: bytes('0+', 'The header and the body of the forwarded request.'),
    requestPrincipal: bytes('0+', 'The principal of the client, as DefaultPrincipalData.', {
      nullable: '0+',
    }),
    clientHostAddress: bytes('0+', 'The IP address of the client.'),
  },
  response: {
    responseData: bytes('0+', 'The header and the body of the response, or null after an error.', {
      nullable: '0+',
      default: null,
    }),
    errorCode: errorCode('0+', 'the envelope'),
  },
})
