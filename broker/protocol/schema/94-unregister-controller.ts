import { api, int32 } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const unregisterController = api({
  key: 94,
  name: 'UnregisterController',
  doc: 'Removes the registration of a controller (KIP-1312).',
  versions: '0',
  flexible: '0+',
  errors: ['UNSUPPORTED_VERSION', 'CONTROLLER_ID_NOT_REGISTERED', 'CLUSTER_AUTHORIZATION_FAILED'],
  request: { controllerId: int32('0+', 'The controller id.') },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
  },
})
