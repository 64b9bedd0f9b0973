import { describeQuorum } from '../../protocol/generated/describe-quorum.ts'
import { createForwardingHandler } from './forward.ts'

/** DescribeQuorum (key 55), v0-v2. The broker forwards the request to the active controller. */
export const describeQuorumHandler = createForwardingHandler({
  api: describeQuorum,
  versions: { min: 0, max: 2 },
  authorize: (session) => session.requireCluster('DESCRIBE'),
  fail: (error) => ({ errorCode: error.code, topics: [] }),
})
