import { alterPartitionReassignments } from '../../protocol/generated/alter-partition-reassignments.ts'
import { failAlterReassignments } from './failures.ts'
import { createForwardingHandler } from './forward.ts'

/** AlterPartitionReassignments (key 45), v0-v1. The broker forwards the request to the controller. */
export const alterPartitionReassignmentsHandler = createForwardingHandler({
  api: alterPartitionReassignments,
  versions: { min: 0, max: 1 },
  authorize: (session) => session.requireCluster('ALTER'),
  fail: failAlterReassignments,
})
