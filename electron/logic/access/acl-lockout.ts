/**
 * Finds the changes of ACLs that lock somebody out: a denial for all users, and the loss of the right to change ACLs.
 * With `allow.everyone.if.no.acl.found`, the first ACL of a resource does so too, and deleting the last lets everyone in.
 */
import { formatNames } from '#broker/data'
import { ACL_WILDCARD, type Acl, aclKey, type ListedAcls, resourceText } from '#contract/kafka/acls'

const SETTING = 'allow.everyone.if.no.acl.found'
const ALL_USERS = 'User:*'
const MAX_NAMES = 3

/** The ACLs that one plan creates and deletes. */
export type AclChanges = Readonly<Record<'created' | 'deleted', readonly Acl[]>>

/** Returns a function that says whom some ACLs of the plan lock out or let in, or null if they do neither. */
export function createLockoutCheck(
  { acls, allowsWithoutAcl }: Pick<ListedAcls, 'acls' | 'allowsWithoutAcl'>,
  plan: AclChanges,
): (part: AclChanges) => string | null {
  const deletedKeys = new Set(plan.deleted.map(aclKey))
  const isGuardedBefore = createCoverCheck(acls)
  const aclsAfter = [...acls.filter((acl) => !deletedKeys.has(aclKey(acl))), ...plan.created]
  const isGuardedAfter = createCoverCheck(aclsAfter)
  const isOpenAfter = createCoverCheck(aclsAfter.filter(allowsEverything))
  const condition = `${allowsWithoutAcl === null ? 'If' : 'Because'} ${SETTING} is true`
  const keptAdmins = new Set(
    aclsAfter
      .filter((acl) => allowsAclChanges(acl) && acl.host === ACL_WILDCARD)
      .map(({ principal }) => principal),
  )
  const losesAclChanges = (acl: Acl) =>
    allowsAclChanges(acl) &&
    !keptAdmins.has(acl.principal) &&
    !keptAdmins.has(ALL_USERS) &&
    (allowsWithoutAcl !== true || isGuardedAfter(acl))
  const mayAllow = allowsWithoutAcl !== false
  return ({ created, deleted }) => {
    const denials = created.filter(({ permission }) => permission === 'DENY')
    const deniedToAll = denials.filter(({ principal }) => principal === ALL_USERS)
    // Loupe reads the ACLs before it changes them, so it also needs Describe.
    const lostAdmins = [
      ...denials.filter((acl) => isOnCluster(acl, ['ALL', 'ALTER', 'DESCRIBE'])),
      ...deleted.filter(losesAclChanges),
    ].map(({ principal }) => principal)
    const closed = created.filter((acl) => mayAllow && !isGuardedBefore(acl) && !isOpenAfter(acl))
    const opened = deleted.filter((acl) => mayAllow && !isGuardedAfter(acl) && !allowsEverything(acl))
    const sentences = [
      closed.length > 0 &&
        `${condition}, everyone may use ${nameResources(closed)} now. The first ACL locks out all others except super users, and that can include this connection.`,
      opened.length > 0 && `${condition}, everyone may use ${nameResources(opened)} afterwards.`,
      deniedToAll.length > 0 &&
        `A denial for ${ALL_USERS} applies to everyone except super users, and that can include this connection.`,
      lostAdmins.length > 0 &&
        `${listNames(lostAdmins)} can no longer change ACLs afterwards. If that includes this connection, and it is no super user, you cannot undo this.`,
    ]
    return sentences.filter(Boolean).join(' ') || null
  }
}

function isOnCluster({ resourceType, operation }: Acl, operations: readonly Acl['operation'][]): boolean {
  return resourceType === 'CLUSTER' && operations.includes(operation)
}

function allowsAclChanges(acl: Acl): boolean {
  return acl.permission === 'ALLOW' && isOnCluster(acl, ['ALL', 'ALTER'])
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
  return listNames(acls.map(nameResource))
}

function listNames(names: readonly string[]): string {
  return formatNames(names, { maxCount: MAX_NAMES })
}
