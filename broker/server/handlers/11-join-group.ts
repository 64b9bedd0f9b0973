import { type JoinGroupResponseInput, joinGroup } from '../../protocol/generated/join-group.ts'
import type { KafkaError } from '../../protocol/index.ts'
import { brokerHandler } from './services.ts'

/**
 * First version in which a dynamic member must send a second JoinGroup request with the member id from the first
 * response (KIP-394).
 */
const FIRST_VERSION_WITH_REQUIRED_MEMBER_ID = 4

/** First version with a nullable `protocolName`. */
const FIRST_VERSION_WITH_NULLABLE_PROTOCOL = 7

/** First version in which the coordinator can instruct the group leader to skip computing an assignment (KIP-814). */
const FIRST_VERSION_WITH_SKIP_ASSIGNMENT = 9

/**
 * JoinGroup (key 11), v0-v9: joins a classic group. During a rebalance, the response is sent when the join phase ends.
 * If the client disconnects earlier, the coordinator is notified.
 */
export const joinGroupHandler = brokerHandler({
  api: joinGroup,
  versions: { min: 0, max: 9 },
  async handle(request, { services, session, clientId, version }) {
    session.require('READ', 'GROUP', request.groupId)
    services.assignments.touch(request, session.closed)
    const response = await services.groups.joinGroup(request, {
      clientId,
      clientHost: session.clientHost,
      connectionClosed: session.closed,
      requiresKnownMemberId: version >= FIRST_VERSION_WITH_REQUIRED_MEMBER_ID,
      canSkipAssignment: version >= FIRST_VERSION_WITH_SKIP_ASSIGNMENT,
    })
    return convertToVersion(response, version)
  },
  fail: (error, request, version) => convertToVersion(errorResponse(error, request.memberId), version),
})

function errorResponse(error: KafkaError, requestMemberId: string): JoinGroupResponseInput {
  const memberId = error.errorName === 'GROUP_AUTHORIZATION_FAILED' ? '' : requestMemberId // Kafka also omits the member id for this error.
  return { errorCode: error.code, protocolName: null, leader: '', memberId, members: [] }
}

function convertToVersion(response: JoinGroupResponseInput, version: number): JoinGroupResponseInput {
  return {
    ...response,
    protocolName: response.protocolName || (version >= FIRST_VERSION_WITH_NULLABLE_PROTOCOL ? null : ''),
  }
}
