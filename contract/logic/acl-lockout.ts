/** With `allow.everyone.if.no.acl.found`, the first ACL of a resource locks others out, and deleting the last lets them in. */
import { ACL_WILDCARD, type Acl, aclKey, type ListedAcls, resourceText } from '../acls.ts'

const SETTING = 'allow.everyone.if.no.acl.found'
const ALL_USERS = 'User:*'
const MAX_NAMED_RESOURCES = 3

/** The ACLs that one plan creates and deletes. */
export type AclChanges = Readonly<Record<'created' | 'deleted', readonly Acl[]>>

/** Returns a function that says whom some ACLs of the plan lock out or let in, or null if they do neither. */
export function createLockoutCheck(
  { acls, allowsWithoutAcl }: Pick<ListedAcls, 'acls' | 'allowsWithoutAcl'>,
  plan: AclChanges,
): (part: AclChanges) => string | null {
  if (allowsWithoutAcl === false) return () => null
  const deletedKeys = new Set(plan.deleted.map(aclKey))
  const isGuardedBefore = createCoverCheck(acls)
  const aclsAfter = [...acls.filter((acl) => !deletedKeys.has(aclKey(acl))), ...plan.created]
  const isGuardedAfter = createCoverCheck(aclsAfter)
  const isOpenAfter = createCoverCheck(aclsAfter.filter(allowsEverything))
  const condition = `${allowsWithoutAcl === null ? 'If' : 'Because'} ${SETTING} is true`
  return ({ created, deleted }) => {
    const closed = created.filter((acl) => !isGuardedBefore(acl) && !isOpenAfter(acl))
    const opened = deleted.filter((acl) => !isGuardedAfter(acl) && !allowsEverything(acl))
    const sentences = [
      closed.length > 0 &&
        `${condition}, everyone may use ${nameResources(closed)} now. The first ACL locks out all others except super users, and that can include this connection.`,
      opened.length > 0 && `${condition}, everyone may use ${nameResources(opened)} afterwards.`,
    ]
    return sentences.filter(Boolean).join(' ') || null
  }
}

function allowsEverything({ principal, host, permission, operation }: Acl): boolean {
  return principal === ALL_USERS && host === ACL_WILDCARD && permission === 'ALLOW' && operation === 'ALL'
}

/** Returns a function that tells whether one of `acls` applies to every resource of the given ACL. */
function createCoverCheck(acls: readonly Acl[]): (acl: Acl) => boolean {
  const patterns = new Set(acls.map((acl) => `${acl.resourceType} ${acl.pattern} ${acl.resourceName}`))
  return ({ resourceType, pattern, resourceName }) => {
    const has = (kind: Acl['pattern'], name: string) => patterns.has(`${resourceType} ${kind} ${name}`)
    const prefixes = Array.from({ length: resourceName.length }, (_, index) =>
      resourceName.slice(0, index + 1),
    )
    return (
      has('LITERAL', ACL_WILDCARD) ||
      has(pattern, resourceName) ||
      prefixes.some((prefix) => has('PREFIXED', prefix))
    )
  }
}

function nameResources(acls: readonly Acl[]): string {
  const nameResource = (acl: Acl) =>
    acl.pattern === 'PREFIXED' || acl.resourceName === ACL_WILDCARD
      ? `${resourceText(acl)} that have no ACL`
      : `the ${resourceText(acl)}`
  const names = [...new Set(acls.map(nameResource))]
  const otherCount = names.length - MAX_NAMED_RESOURCES
  return `${names.slice(0, MAX_NAMED_RESOURCES).join(', ')}${otherCount > 0 ? ` and ${otherCount} more` : ''}`
}
