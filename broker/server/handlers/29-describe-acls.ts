import { type DescribeAclsResponseResource, describeAcls } from '../../protocol/generated/describe-acls.ts'
import { KafkaError } from '../../protocol/index.ts'
import { matchesFilter } from '../../security/index.ts'
import { requireAuthorizer } from './require-authorizer.ts'
import { brokerHandler } from './services.ts'

/** DescribeAcls (key 29), v1-v3: returns the ACLs that match a filter, grouped by resource. */
export const describeAclsHandler = brokerHandler({
  api: describeAcls,
  versions: { min: 1, max: 3 },
  handle(filter, { services, session }) {
    session.requireCluster('DESCRIBE')
    requireAuthorizer(session)
    // As in Kafka, an id from a later release matches nothing. Only 0, the id of UNKNOWN, is an error.
    if (
      [filter.resourceTypeFilter, filter.patternTypeFilter, filter.operation, filter.permissionType].includes(
        0,
      )
    )
      throw new KafkaError(
        'INVALID_REQUEST',
        'The filter has an unknown resource type, pattern type, operation or permission type',
      )
    const resources = new Map<string, DescribeAclsResponseResource & { readonly acls: object[] }>()
    for (const acl of services.image.security.acls.values()) {
      if (!matchesFilter(filter, acl)) continue
      const { resourceType, resourceName, patternType, principal, host, operation, permissionType } = acl
      const key = `${resourceType}/${patternType}/${resourceName}`
      const resource = resources.get(key) ?? { resourceType, resourceName, patternType, acls: [] }
      resources.set(key, resource)
      resource.acls.push({ principal, host, operation, permissionType })
    }
    return { errorCode: 0, errorMessage: null, resources: [...resources.values()] }
  },
  fail: (error) => ({ errorCode: error.code, errorMessage: error.message, resources: [] }),
})
