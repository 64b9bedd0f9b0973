import type { AccessCheckRequest, AccessCheckResult, Acl } from '#contract/kafka/acls'

/** The ACL change that Loupe offers for reversing the result of a permission check. */
export interface Reversal {
  readonly type: 'createAcl' | 'deleteAcl'
  readonly acl: Acl
}

/**
 * Returns a change that deletes the matching Deny or Allow ACL. If no ACL matches, the change adds an Allow ACL.
 * Returns null if the access is allowed by `super.users` or `allow.everyone.if.no.acl.found`.
 */
export function findReversal(question: AccessCheckRequest, answer: AccessCheckResult): Reversal | null {
  if (answer.decidedBy === 'super-user') return null
  const decidingAcl = answer.denying ?? answer.allowing
  if (decidingAcl !== null) return { type: 'deleteAcl', acl: decidingAcl }
  if (answer.isAllowed) return null
  return { type: 'createAcl', acl: { ...question, permission: 'ALLOW', pattern: 'LITERAL' } }
}
