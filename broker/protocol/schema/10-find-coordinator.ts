import { api, array, int8, int32, string, struct } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const findCoordinator = api({
  key: 10,
  name: 'FindCoordinator',
  doc: 'Returns the coordinator of a group or a transactional id.',
  versions: '0-6',
  flexible: '3+',
  notes: {
    1: 'Adds the key type and the throttle time.',
    2: 'The response is sent before the client is throttled (KIP-219).',
    4: 'Supports several keys in one request (KIP-699).',
    5: 'Adds the error TRANSACTION_ABORTABLE (KIP-890).',
    6: 'Supports share groups (KIP-932).',
  },
  errors: [
    'COORDINATOR_NOT_AVAILABLE',
    'INVALID_GROUP_ID',
    'INVALID_REQUEST',
    'GROUP_AUTHORIZATION_FAILED',
    'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
  ],
  request: {
    key: string('0-3', 'The group id or transactional id.'),
    keyType: int8(
      '1+',
      'Type of the key: 0 for a group, 1 for a transactional id, 2 for a share partition.',
      {
        default: 0,
      },
    ),
    coordinatorKeys: array(string(), '4+', 'The requested keys.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('1+'),
    errorCode: errorCode('0-3', 'the key'),
    errorMessage: string('1-3', 'The error message, or null.', {
      nullable: '1-3',
      default: null,
      ignorable: true,
    }),
    nodeId: int32('0-3', 'Broker id of the coordinator, or -1 if an error occurred.', { ignorable: true }),
    host: string('0-3', 'The host name.', { ignorable: true }),
    port: int32('0-3', 'The port.', { ignorable: true }),
    coordinators: array(
      struct({
        key: string('4+', 'The requested key.'),
        nodeId: int32('4+', 'Broker id of the coordinator, or -1 if an error occurred.'),
        host: string('4+', 'The host name.'),
        port: int32('4+', 'The port.'),
        errorCode: errorCode('4+', 'the key'),
        errorMessage: errorMessage('4+'),
      }),
      '4+',
      'The result for each key.',
    ),
  },
})
