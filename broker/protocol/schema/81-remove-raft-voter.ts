import { api, int32, string, uuid } from './schema-dsl.ts'
import { errorCode, errorMessage, throttleTimeMs } from './shared-fields.ts'

export const removeRaftVoter = api({
  key: 81,
  name: 'RemoveRaftVoter',
  doc: 'Removes a voter from the metadata quorum (KIP-853).',
  versions: '0',
  flexible: '0+',
  errors: ['UNSUPPORTED_VERSION', 'VOTER_NOT_FOUND', 'NOT_LEADER_OR_FOLLOWER', 'REQUEST_TIMED_OUT'],
  request: {
    clusterId: string('0+', 'The cluster id, or null if the controller should not verify it.', {
      nullable: '0+',
    }),
    voterId: int32('0+', 'Node id of the voter.'),
    voterDirectoryId: uuid('0+', 'Log directory id of the voter.'),
  },
  response: {
    throttleTimeMs: throttleTimeMs('0+'),
    errorCode: errorCode('0+', 'the request'),
    errorMessage: errorMessage('0+'),
  },
})
