import { heartbeat } from '../../protocol/generated/heartbeat.ts'
import { brokerHandler } from './services.ts'

/** Heartbeat (key 12), v0-v4: keeps a member in a classic group and notifies it about rebalances. */
export const heartbeatHandler = brokerHandler({
  api: heartbeat,
  versions: { min: 0, max: 4 },
  handle(request, { services, session }) {
    session.require('READ', 'GROUP', request.groupId)
    services.assignments.touch(request, session.closed)
    services.groups.heartbeat(request)
    return { errorCode: 0 }
  },
  // As in Kafka's GroupCoordinatorService, a heartbeat succeeds while the groups load. aiokafka would end at that error.
  fail: (error) => ({ errorCode: error.errorName === 'COORDINATOR_LOAD_IN_PROGRESS' ? 0 : error.code }),
})
