/** Uses the broker's `Authorizer` class to decide whether a principal may perform an operation. */
import { type AccessDecision, Authorizer } from '#broker/security'
import type { AccessCheckRequest, AccessCheckResult, Acl, ListedAcls } from '#contract/kafka/acls'
import { fromKafkaAcl, toKafkaAcl } from '../../engines/cluster/index.ts'

/**
 * Checks one operation against the ACLs. Assumes Kafka's defaults if the cluster does not report `super.users` or
 * `allow.everyone.if.no.acl.found`.
 */
export function decideAccess(
  { acls, superUsers, allowsWithoutAcl }: Pick<ListedAcls, 'acls' | 'superUsers' | 'allowsWithoutAcl'>,
  request: AccessCheckRequest,
): AccessCheckResult {
  const decide = (aclsToApply: readonly Acl[], superUserNames: readonly string[]): AccessDecision =>
    new Authorizer(
      { superUsers: new Set(superUserNames), allowEveryoneIfNoAclFound: allowsWithoutAcl ?? false },
      aclsToApply.map(toKafkaAcl),
    ).decide(request, request.operation, { type: request.resourceType, name: request.resourceName })
  const decideWithPermissionType = (permission: Acl['permission']) =>
    decide(
      acls.filter((acl) => acl.permission === permission),
      [],
    )
  const decision = decide(acls, superUsers ?? [])
  const denyAcl = decideWithPermissionType('DENY').acl
  const allowAcl = decideWithPermissionType('ALLOW').acl
  return {
    isAllowed: decision.isAllowed,
    decidedBy:
      decision.rule === 'super-user'
        ? 'super-user'
        : decision.rule !== 'acl'
          ? 'default'
          : decision.isAllowed
            ? 'allow'
            : 'deny',
    isSuperUser: superUsers?.includes(request.principal) ?? null,
    denying: denyAcl === null ? null : fromKafkaAcl(denyAcl),
    allowing: allowAcl === null ? null : fromKafkaAcl(allowAcl),
    hasAcls: decide(acls, []).rule !== 'no-acl-for-resource',
    allowsWithoutAcl,
  }
}
