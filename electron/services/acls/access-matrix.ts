/** Computes the permissions of several principals with the broker's authorizer. */
import { Authorizer } from '#broker/security/authorizer'
import {
  ANY_NAME,
  type Grant,
  type ListedAcls,
  type MatrixQuestion,
  type MatrixRow,
  OPERATIONS,
} from '#contract/acls'
import { fromKafkaAcl, toKafkaAcl } from '../acl-values.ts'

/** If the check is for any host, it tries the hosts that the principal's ALLOW ACLs name, up to this limit. */
const MAX_HOSTS = 20

export function accessMatrix(
  { acls, superUsers, allowsWithoutAcl }: ListedAcls,
  { resourceType: type, names, principals, host }: MatrixQuestion,
): MatrixRow[] {
  const authorizer = new Authorizer(
    { superUsers: new Set(), allowsWithoutAcl: allowsWithoutAcl ?? false },
    acls.map(toKafkaAcl),
  )
  const hostSpecificAcls =
    host === ANY_NAME
      ? acls.filter((acl) => acl.resourceType === type && acl.host !== ANY_NAME && acl.permission === 'ALLOW')
      : []
  return principals.map((principal) => {
    const isSuperUser = superUsers?.includes(principal) ?? false
    const namedHosts = hostSpecificAcls
      .filter((acl) => acl.principal === principal || acl.principal === 'User:*')
      .map((acl) => acl.host)
    const hosts = [...new Set([host, ...namedHosts])].slice(0, MAX_HOSTS)
    const grantsOf = (name: string) =>
      OPERATIONS[type].flatMap((operation): Grant[] => {
        for (const from of hosts) {
          const { isAllowed, acl } = authorizer.decide({ principal, host: from }, operation, { type, name })
          if (isAllowed || acl !== null) return [{ operation, isAllowed, acl: acl && fromKafkaAcl(acl) }]
        }
        return []
      })
    return { principal, isSuperUser, cells: names.map((name) => (isSuperUser ? [] : grantsOf(name))) }
  })
}
