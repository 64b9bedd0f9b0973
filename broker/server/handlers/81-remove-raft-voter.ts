import { removeRaftVoter } from '../../protocol/generated/remove-raft-voter.ts'
import { brokerHandler } from './services.ts'
import { refuseVoterChange } from './static-quorum.ts'

/**
 * RemoveRaftVoter (key 81), v0. The broker always rejects the request, because `kraft.version` 0 supports only a static
 * quorum (KIP-853).
 */
export const removeRaftVoterHandler = brokerHandler({
  api: removeRaftVoter,
  versions: { min: 0, max: 0 },
  handle(request, { services, session }) {
    session.requireCluster('ALTER')
    return refuseVoterChange(request, services)
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message }),
})
