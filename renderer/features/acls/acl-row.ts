/** The rows of the ACL list. ACLs that differ only in their operation share a row, if they came from the same roles. */

import { matchesFilter } from '#broker/data'
import { type Acl, aclKey, resourceText, toKafkaCliName } from '#contract/kafka/acls'
import type { Role } from '#contract/kafka/roles'

export interface AclRow {
  readonly key: string
  /** One or more ACLs that differ only in their operation. */
  readonly acls: readonly [Acl, ...Acl[]]
  /** The names of the roles that the ACLs came from. */
  readonly roles: readonly string[]
}

export function toAclRows(acls: readonly Acl[], allRoles: readonly Role[] = []): readonly AclRow[] {
  const rolesByAcl = new Map<string, string[]>()
  for (const { name, ownedKeys } of allRoles)
    for (const key of ownedKeys) rolesByAcl.set(key, [...(rolesByAcl.get(key) ?? []), name])
  const rows = new Map<string, AclRow>()
  for (const acl of acls) {
    const roles = rolesByAcl.get(aclKey(acl)) ?? []
    const key = aclKey({ ...acl, operation: 'ALL' }) + roles.join()
    const row = rows.get(key)
    rows.set(key, { key, roles, acls: row === undefined ? [acl] : [...row.acls, acl] })
  }
  return [...rows.values()]
}

export function operationsText({ acls }: AclRow): string {
  return acls.map(({ operation }) => toKafkaCliName(operation)).join(', ')
}

/** Returns the rows that contain every word of the filter. */
export function matchingAclRows(rows: readonly AclRow[], filter: string): readonly AclRow[] {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean)
  if (words.length === 0) return rows
  return rows.filter((row) => {
    const [{ principal, permission, host }] = row.acls
    const texts = [
      principal,
      permission,
      operationsText(row),
      resourceText(row.acls[0]),
      host,
      ...row.roles.map((name) => `role:${name}`),
    ]
    return words.every((word) => texts.some((text) => matchesFilter(text, word)))
  })
}
