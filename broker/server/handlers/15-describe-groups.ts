import {
  type DescribeGroupsResponseGroupInput,
  describeGroups,
} from '../../protocol/generated/describe-groups.ts'
import { KafkaError } from '../../protocol/index.ts'
import { authorizedOperations } from './authorized-operations.ts'
import type { RequestContext } from './handler.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

/** First version that returns an error for an unknown group. */
const FIRST_VERSION_WITH_UNKNOWN_GROUP_ERROR = 6

/**
 * DescribeGroups (key 15), v0-v6: returns the state and the members of classic groups. Before v6, the
 * response reports unknown and non-classic groups with the state `Dead` and no error, because older clients
 * expect this.
 */
export const describeGroupsHandler = brokerHandler({
  api: describeGroups,
  versions: { min: 0, max: 6 },
  handle: (request, context) => ({
    groups: request.groups.map((groupId) => {
      const group = describeGroup(groupId, context)
      if (!request.includeAuthorizedOperations || group.errorCode !== 0) return group
      return { ...group, authorizedOperations: authorizedOperations(context.session, 'GROUP', groupId) }
    }),
  }),
})

function describeGroup(
  groupId: string,
  { services, session, version }: RequestContext<BrokerServices>,
): DescribeGroupsResponseGroupInput {
  const emptyGroupFields = { groupId, protocolType: '', protocolData: '', members: [] }
  try {
    session.require('DESCRIBE', 'GROUP', groupId)
    const group = services.groups.describeGroup(groupId)
    if (group === null) throw new KafkaError('GROUP_ID_NOT_FOUND', `Group ${groupId} not found.`)
    return { errorCode: 0, groupId, ...group }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    if (error.errorName !== 'GROUP_ID_NOT_FOUND')
      return { errorCode: error.code, groupState: '', ...emptyGroupFields }
    if (version < FIRST_VERSION_WITH_UNKNOWN_GROUP_ERROR)
      return { errorCode: 0, groupState: 'Dead', ...emptyGroupFields }
    return { errorCode: error.code, errorMessage: error.message, groupState: 'Dead', ...emptyGroupFields }
  }
}
