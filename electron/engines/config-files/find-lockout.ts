/** Finds the changes that take access from the connection, without which Loupe could neither finish nor undo a plan. */
import type { Acl } from '#contract/kafka/acls'
import type { ClusterChange } from '#contract/kafka/changes'
import { expandRole } from '#contract/kafka/roles'
import type { OwnPrincipal } from '../cluster/index.ts'
import type { ClusterState } from './cluster-state.ts'

export interface Lockout {
  /** The principal of the connection that loses something. Null if the change is only a risk. */
  readonly principal: string | null
  /** Says that Loupe may not have recognised the principal of the connection. The change itself warns of the rest. */
  readonly doubt: string | null
}

export function findLockout(
  change: ClusterChange,
  actual: ClusterState,
  { names, doubt }: OwnPrincipal,
): Lockout | null {
  const losers =
    change.type === 'deleteUser'
      ? [`User:${change.user}`]
      : listLostAcls(change, actual).map(({ principal }) => principal)
  const principal = losers.find((each) => names.some((name) => each === `User:${name}`)) ?? null
  if (principal !== null || losers.includes('User:*')) return { principal, doubt: null }
  if (doubt === null || losers.length === 0) return null
  return {
    principal,
    doubt: `Removing a password or an ACL may lock out this connection. Loupe cannot reliably determine its principal (${doubt}).`,
  }
}

function listLostAcls(change: ClusterChange, actual: ClusterState): Acl[] {
  if (change.type === 'deleteAcl') return [change.acl]
  if (change.type !== 'role') return []
  const [before, after] = [actual.role.get(change.role)?.definition, change.definition].map(
    (each) => each && expandRole(each),
  )
  return [...(before ?? [])].flatMap(([key, acl]) => (after?.has(key) ? [] : [acl]))
}
