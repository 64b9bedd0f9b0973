import { errorCode } from '../wire/kafka-error.ts'

/** The error response to AddRaftVoter and RemoveRaftVoter. A static quorum does not allow changes to its voters. */
export function staticQuorumError() {
  return {
    errorCode: errorCode('UNSUPPORTED_VERSION'),
    errorMessage: 'The voters of the quorum cannot be changed with kraft.version 0',
  }
}
