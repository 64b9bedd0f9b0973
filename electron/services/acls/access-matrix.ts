/** Uses the broker's `Authorizer` class to compute the permissions of several principals. */
import { Authorizer } from '#broker/security'
import {
  ACL_WILDCARD,
  type ListedAcls,
  type MatrixRequest,
  type MatrixRow,
  OPERATIONS_BY_RESOURCE_TYPE,
  type OperationDecision,
} from '#contract/kafka/acls'
import { fromKafkaAcl, toKafkaAcl } from '../../engines/cluster/index.ts'

/** If the requested host is `*`, each host in the `ALLOW` ACLs of a principal and a resource is also checked. */
export function computeAccessMatrix(
  { acls, superUsers, allowsWithoutAcl }: ListedAcls,
  { resourceType, names, principals, host }: MatrixRequest,
): MatrixRow[] {
  const authorizer = new Authorizer(
    { superUsers: new Set(), allowEveryoneIfNoAclFound: allowsWithoutAcl ?? false },
    acls.map(toKafkaAcl),
  )
  const hostSpecificAcls =
    host === ACL_WILDCARD
      ? acls.filter(
          (acl) =>
            acl.resourceType === resourceType && acl.host !== ACL_WILDCARD && acl.permission === 'ALLOW',
        )
      : []
  return principals.map((principal) => {
    const isSuperUser = superUsers?.includes(principal) ?? false
    const ownAcls = hostSpecificAcls.filter(
      (acl) => acl.principal === principal || acl.principal === 'User:*',
    )
    const decideOperations = (name: string) => {
      const aclHosts = ownAcls
        .filter(({ pattern, resourceName }) =>
          pattern === 'PREFIXED'
            ? name.startsWith(resourceName)
            : [name, ACL_WILDCARD].includes(resourceName),
        )
        .map((acl) => acl.host)
      const hosts = new Set([host, ...aclHosts])
      return OPERATIONS_BY_RESOURCE_TYPE[resourceType].flatMap((operation): OperationDecision[] => {
        for (const clientHost of hosts) {
          const { isAllowed, acl } = authorizer.decide({ principal, host: clientHost }, operation, {
            type: resourceType,
            name,
          })
          if (isAllowed || acl !== null) return [{ operation, isAllowed, acl: acl && fromKafkaAcl(acl) }]
        }
        return []
      })
    }
    return {
      principal,
      isSuperUser,
      cells: names.map((name) => (isSuperUser ? [] : decideOperations(name))),
    }
  })
}
