import {
  type Acl,
  ALL_OPERATIONS,
  CLUSTER_RESOURCE_NAME,
  findAclProblem,
  OPERATION,
  PATTERN,
  PERMISSION,
  RESOURCE,
} from '#broker/security'
import { parseAclCommands } from '#logic/access/parse-acl-commands'
import { formatShellCommand } from '#logic/shell/shell-command'

/** Returns the ACLs of `kafka-acls --add`. @throws SyntaxError, RangeError. */
export function readAcls(words: readonly string[]): Acl[] {
  // The ACLs of a ZooKeeper cluster are the same.
  const kept = words.filter(
    (word, index) =>
      ![word, words[index - 1]].some(
        (each) => each?.startsWith('--authorizer-properties') && (each === word || !each.includes('=')),
      ),
  )
  const acls = parseAclCommands(formatShellCommand(kept)).map(toAcl)
  const problem = acls.map(findAclProblem).find((each) => each !== null)
  if (problem !== undefined) throw new RangeError(problem)
  return acls
}

function toAcl(acl: ReturnType<typeof parseAclCommands>[number]): Acl {
  const operation = acl.operation.toUpperCase().replaceAll('_', '')
  const ids = Object.entries({ ...OPERATION, ALL: ALL_OPERATIONS })
  return {
    resourceType: RESOURCE[acl.resourceType],
    resourceName: acl.resourceType === 'CLUSTER' ? CLUSTER_RESOURCE_NAME : acl.resourceName,
    patternType: acl.pattern.toLowerCase() === 'prefixed' ? PATTERN.PREFIXED : PATTERN.LITERAL,
    principal: acl.principal,
    host: acl.host,
    operation: ids.find(([name]) => name.replaceAll('_', '') === operation)?.[1] ?? 0,
    permissionType: acl.permission === 'deny' ? PERMISSION.DENY : PERMISSION.ALLOW,
  }
}
