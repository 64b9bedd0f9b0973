import { deleteGroups } from '../../protocol/generated/delete-groups.ts'
import { KafkaError } from '../../protocol/index.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import type { Session } from './session.ts'

/** DeleteGroups (key 42), v0-v3: deletes empty groups and their offsets. */
export const deleteGroupsHandler = brokerHandler({
  api: deleteGroups,
  versions: { min: 0, max: 3 },
  handle: async (request, { services, session }) => ({
    results: await Promise.all(
      [...new Set(request.groupsNames)].map((groupId) => deleteGroup(services, session, groupId)),
    ),
  }),
})

async function deleteGroup(services: BrokerServices, session: Session, groupId: string) {
  try {
    session.require('DELETE', 'GROUP', groupId)
    await services.groups.deleteGroup(groupId)
    services.assignments.deleteGroup(groupId)
    return { groupId, errorCode: 0 }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return { groupId, errorCode: error.code }
  }
}
