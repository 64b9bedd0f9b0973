import { syncGroup } from '../../protocol/generated/sync-group.ts'
import { decodeConsumerAssignment, KafkaError } from '../../protocol/index.ts'
import { brokerHandler } from './services.ts'

/** First version in which the request must name the protocol (KIP-559). */
const FIRST_VERSION_WITH_PROTOCOL = 5

const NO_ASSIGNMENT = Buffer.alloc(0)

/**
 * SyncGroup (key 14), v0-v5: the leader of the group sends the assignment, and every member receives its own
 * partitions. The responses to the other members are delayed until the leader's request arrives.
 */
export const syncGroupHandler = brokerHandler({
  api: syncGroup,
  versions: { min: 0, max: 5 },
  handle(request, { services, session, version }) {
    if (
      version >= FIRST_VERSION_WITH_PROTOCOL &&
      (request.protocolType === null || request.protocolName === null)
    )
      throw new KafkaError('INCONSISTENT_GROUP_PROTOCOL')
    session.require('READ', 'GROUP', request.groupId)
    const topics = [...new Set(request.assignments.flatMap(({ assignment }) => readTopics(assignment)))]
    services.assignments.add({ ...request, topics }, session.closed, services.runtime.clock.nowMs())
    return services.groups.syncGroup(request, session.closed)
  },
  fail: (error) => ({ errorCode: error.code, assignment: NO_ASSIGNMENT }),
})

function readTopics(assignment: Buffer): string[] {
  try {
    return decodeConsumerAssignment(assignment).assignedPartitions.map(({ topic }) => topic)
  } catch (error) {
    // Other protocols, such as that of Connect, assign no topics.
    if (error instanceof KafkaError) return []
    throw error
  }
}
