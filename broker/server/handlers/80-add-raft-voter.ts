import { addRaftVoter } from '../../protocol/generated/add-raft-voter.ts'
import { brokerHandler } from './services.ts'
import { refuseVoterChange } from './static-quorum.ts'

/**
 * AddRaftVoter (key 80), v0-v1. The broker always rejects the request, because `kraft.version` 0 supports only a static
 * quorum (KIP-853).
 */
export const addRaftVoterHandler = brokerHandler({
  api: addRaftVoter,
  versions: { min: 0, max: 1 },
  handle(request, { services, session }) {
    session.requireCluster('ALTER')
    return refuseVoterChange(request, services)
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message }),
})
