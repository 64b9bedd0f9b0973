import type { AccessAnswer, AccessQuestion, Acl } from '#contract/acls'

/** The ACL change that Loupe offers for reversing the result of a permission check. */
export interface Reversal {
  readonly type: 'createAcl' | 'deleteAcl'
  readonly acl: Acl
}

/**
 * Returns the change that deletes the matching Deny or Allow ACL, or adds the missing Allow ACL. Returns null if the
 * access is allowed by super.users or allow.everyone.if.no.acl.found.
 */
export function reversalOf(question: AccessQuestion, answer: AccessAnswer): Reversal | null {
  if (answer.decidedBy === 'super-user') return null
  const deciding = answer.denying ?? answer.allowing
  if (deciding !== null) return { type: 'deleteAcl', acl: deciding }
  if (answer.isAllowed) return null
  return { type: 'createAcl', acl: { ...question, permission: 'ALLOW', pattern: 'LITERAL' } }
}
