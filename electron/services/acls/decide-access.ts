/** Decides whether a principal may perform an operation, with the rules of the broker's authorizer. */
import { type AccessDecision, Authorizer } from '#broker/security/authorizer'
import type { AccessAnswer, AccessQuestion, Acl, ListedAcls } from '#contract/acls'
import { fromKafkaAcl, toKafkaAcl } from '../acl-values.ts'

/** Assumes Kafka's defaults if the cluster does not report `super.users` or `allow.everyone.if.no.acl.found`. */
export function decideAccess(
  { acls, superUsers, allowsWithoutAcl }: Pick<ListedAcls, 'acls' | 'superUsers' | 'allowsWithoutAcl'>,
  question: AccessQuestion,
): AccessAnswer {
  const decide = (considered: readonly Acl[], superUserNames: readonly string[]): AccessDecision =>
    new Authorizer(
      { superUsers: new Set(superUserNames), allowsWithoutAcl: allowsWithoutAcl ?? false },
      considered.map(toKafkaAcl),
    ).decide(question, question.operation, { type: question.resourceType, name: question.resourceName })
  const byPermission = (permission: Acl['permission']) =>
    decide(
      acls.filter((acl) => acl.permission === permission),
      [],
    )
  const decision = decide(acls, superUsers ?? [])
  const denyAcl = byPermission('DENY').acl
  const allowAcl = byPermission('ALLOW').acl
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
    isSuperUser: superUsers?.includes(question.principal) ?? null,
    denying: denyAcl === null ? null : fromKafkaAcl(denyAcl),
    allowing: allowAcl === null ? null : fromKafkaAcl(allowAcl),
    hasAcls: decide(acls, []).rule !== 'no-acl-for-resource',
    allowsWithoutAcl,
  }
}
