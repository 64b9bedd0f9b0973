import { api, array, bool, int32, string, struct, uint16, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const addRaftVoter = api({
  key: 80,
  name: 'AddRaftVoter',
  doc: 'Adds a voter to the metadata quorum (KIP-853).',
  versions: '0-1',
  flexible: '0+',
  notes: { 1: 'The client can receive the response before the change is committed.' },
  errors: ['UNSUPPORTED_VERSION', 'DUPLICATE_VOTER', 'NOT_LEADER_OR_FOLLOWER', 'REQUEST_TIMED_OUT'],
  request: {
    clusterId: string('0+', 'The cluster id, or null if the controller should not verify it.', {
      nullable: '0+',
    }),
    timeoutMs: int32('0+', 'Maximum time to wait for the result, in ms.'),
    voterId: int32('0+', 'Node id of the voter.'),
    voterDirectoryId: uuid('0+', 'Log directory id of the voter.'),
    listeners: array(
      struct({
        name: string('0+', 'The listener name.'),
        host: string('0+', 'The host name.'),
        port: uint16('0+', 'The port.'),
      }),
      '0+',
      'Listeners of the voter.',
    ),
    ackWhenCommitted: bool(
      '1+',
      'Whether to send the response only after the new voter set has been committed.',
      {
        default: true,
        ignorable: true,
      },
    ),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
  },
})
