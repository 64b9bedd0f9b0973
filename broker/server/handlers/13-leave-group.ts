import { leaveGroup } from '../../protocol/generated/leave-group.ts'
import { brokerHandler } from './services.ts'

/** First version in which one request can contain several members. */
const FIRST_VERSION_WITH_MEMBER_LIST = 3

/**
 * LeaveGroup (key 13), v0-v5: removes members from a classic group. Up to v2, the request contains one
 * member, and the response reports that member's error as the top-level error.
 */
export const leaveGroupHandler = brokerHandler({
  api: leaveGroup,
  versions: { min: 0, max: 5 },
  async handle(request, { services, session, version }) {
    session.require('READ', 'GROUP', request.groupId)
    if (version >= FIRST_VERSION_WITH_MEMBER_LIST) {
      return { errorCode: 0, members: await services.groups.leaveGroup(request.groupId, request.members) }
    }
    const leavingMembers = [{ memberId: request.memberId, groupInstanceId: null }]
    const [outcome] = await services.groups.leaveGroup(request.groupId, leavingMembers)
    return { errorCode: outcome?.errorCode ?? 0, members: [] }
  },
  fail: (error) => ({ errorCode: error.code, members: [] }),
})
