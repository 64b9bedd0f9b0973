import { KafkaError } from '../../protocol/index.ts'
import { authorizedOperations } from './authorized-operations.ts'
import type { Session } from './session.ts'

/**
 * Answers the request that describes consumer, share or Streams groups. If `describe` throws a KafkaError, only that group
 * gets the error, with `noAssignor` as the name of its assignor. The size of the request bounds the concurrency.
 */
export async function describeEachGroup<Group extends object, const Name>(
  request: { readonly groupIds: readonly string[]; readonly includeAuthorizedOperations: boolean },
  { session, noAssignor }: { readonly session: Session; readonly noAssignor: Name },
  describe: (groupId: string) => Promise<Group>,
) {
  const describeOrFail = async (groupId: string) => {
    try {
      const group = await describe(groupId)
      return request.includeAuthorizedOperations
        ? { ...group, authorizedOperations: authorizedOperations(session, 'GROUP', groupId) }
        : group
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      const emptyGroup = {
        groupState: '',
        groupEpoch: 0,
        assignmentEpoch: 0,
        assignorName: noAssignor,
        members: [],
      }
      return { errorCode: error.code, errorMessage: error.message, groupId, ...emptyGroup }
    }
  }
  return { groups: await Promise.all(request.groupIds.map(describeOrFail)) }
}
