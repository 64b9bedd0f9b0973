import type { AccessAnswer, AccessQuestion, Acl } from '#contract/acls'

/** A change of one ACL. */
export interface Reversal {
  readonly type: 'createAcl' | 'deleteAcl'
  readonly acl: Acl
}

/**
 * Returns the change that removes the reason for an answer: it deletes the deciding ACL, or adds the missing one. Null if a
 * broker config decides.
 */
export function reversalOf(question: AccessQuestion, answer: AccessAnswer): Reversal | null {
  if (answer.decidedBy === 'super-user') return null
  const deciding = answer.denying ?? answer.allowing
  if (deciding !== null) return { type: 'deleteAcl', acl: deciding }
  if (answer.isAllowed) return null
  return { type: 'createAcl', acl: { ...question, permission: 'ALLOW', pattern: 'LITERAL' } }
}
