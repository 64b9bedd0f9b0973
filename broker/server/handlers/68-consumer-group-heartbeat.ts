import { consumerGroupHeartbeat } from '../../protocol/generated/consumer-group-heartbeat.ts'
import { checkHeartbeat } from '../group/consumer/heartbeat.ts'
import { requireFeature } from './feature-check.ts'
import { brokerHandler } from './services.ts'

/**
 * ConsumerGroupHeartbeat (key 68), v0-v1: a member joins a consumer group, stays in it or leaves it
 * (KIP-848).
 */
export const consumerGroupHeartbeatHandler = brokerHandler({
  api: consumerGroupHeartbeat,
  versions: { min: 0, max: 1 },
  async handle(request, { services, session, clientId, version }) {
    requireFeature(services.image, 'group.version')
    session.require('READ', 'GROUP', request.groupId)
    for (const topic of request.subscribedTopicNames ?? []) session.require('DESCRIBE', 'TOPIC', topic)
    checkHeartbeat(request, { version, assignors: services.groups.consumerAssignors })
    const response = await services.groups.consumerHeartbeat(request, {
      clientId,
      clientHost: session.clientHost,
      canDescribeTopic: (topic) => session.authorize('DESCRIBE', 'TOPIC', topic),
    })
    services.assignments.touch(request, session.closed)
    if (response.assignment)
      services.assignments.add(
        {
          groupId: request.groupId,
          memberId: response.memberId ?? request.memberId,
          topics:
            response.assignment.topicPartitions?.flatMap(
              ({ topicId }) => services.image.topics.getById(topicId)?.name ?? [],
            ) ?? [],
        },
        session.closed,
        services.runtime.clock.nowMs(),
      )
    return response
  },
  fail: (error) => ({
    errorCode: error.code,
    errorMessage: error.message,
    memberEpoch: 0,
    heartbeatIntervalMs: 0,
  }),
})
