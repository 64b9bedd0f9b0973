import { shareGroupHeartbeat } from '../../protocol/generated/share-group-heartbeat.ts'
import { checkShareHeartbeat } from '../group/share/heartbeat.ts'
import { requireFeature } from './feature-check.ts'
import { brokerHandler } from './services.ts'
import { checkShareMemberId } from './share/member.ts'

/** ShareGroupHeartbeat (key 76), v1: a member joins a share group, stays in it or leaves it (KIP-932). */
export const shareGroupHeartbeatHandler = brokerHandler({
  api: shareGroupHeartbeat,
  versions: { min: 1, max: 1 },
  handle(request, { services, session, clientId }) {
    requireFeature(services.image, 'share.version')
    session.require('READ', 'GROUP', request.groupId)
    checkShareMemberId(request.memberId)
    for (const topic of request.subscribedTopicNames ?? []) session.require('DESCRIBE', 'TOPIC', topic)
    checkShareHeartbeat(request)
    return services.groups.shareHeartbeat(request, { clientId, clientHost: session.clientHost })
  },
  fail: (error) => ({
    errorCode: error.code,
    errorMessage: error.message,
    memberEpoch: 0,
    heartbeatIntervalMs: 0,
  }),
})
