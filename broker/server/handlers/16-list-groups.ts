import { listGroups } from '../../protocol/generated/list-groups.ts'
import { CLUSTER_RESOURCE_NAME } from '../../security/index.ts'
import { brokerHandler } from './services.ts'

/**
 * ListGroups (key 16), v0-v5: returns the groups of this coordinator, filtered by state and type. The filters
 * ignore case.
 */
export const listGroupsHandler = brokerHandler({
  api: listGroups,
  versions: { min: 0, max: 5 },
  handle(request, { services, session }) {
    const canDescribeAllGroups = session.authorize('DESCRIBE', 'CLUSTER', CLUSTER_RESOURCE_NAME)
    const matchesState = createMatcher(request.statesFilter.map((state) => state.trim()))
    const matchesType = createMatcher(request.typesFilter)
    return {
      errorCode: 0,
      groups: services.groups
        .listGroups()
        .filter(({ groupState, groupType }) => matchesState(groupState) && matchesType(groupType))
        .filter(({ groupId }) => canDescribeAllGroups || session.authorize('DESCRIBE', 'GROUP', groupId)),
    }
  },
  fail: (error) => ({ errorCode: error.code, groups: [] }),
})

function createMatcher(filter: readonly string[]): (value: string) => boolean {
  if (filter.length === 0) return () => true
  const lowerCaseValues = new Set(filter.map((value) => value.toLowerCase()))
  return (value) => lowerCaseValues.has(value.toLowerCase())
}
