/** The rows of the ACL list. ACLs that differ only in their operation share a row. */
import { type Acl, aclKey, kafkaName, resourceText } from '#contract/acls'

export interface AclRow {
  readonly key: string
  /** At least one ACL. They differ only in their operation. */
  readonly acls: readonly [Acl, ...Acl[]]
}

export function toAclRows(acls: readonly Acl[]): readonly AclRow[] {
  const rows = new Map<string, [Acl, ...Acl[]]>()
  for (const acl of acls) {
    const key = aclKey({ ...acl, operation: 'ALL' })
    const row = rows.get(key)
    if (row === undefined) rows.set(key, [acl])
    else row.push(acl)
  }
  return [...rows].map(([key, rowAcls]) => ({ key, acls: rowAcls }))
}

export function operationsText({ acls }: AclRow): string {
  return acls.map(({ operation }) => kafkaName(operation)).join(', ')
}

/** Returns the rows that contain every word of the filter. */
export function matchingAclRows(rows: readonly AclRow[], filter: string): readonly AclRow[] {
  const words = filter.toLowerCase().split(/\s+/).filter(Boolean)
  if (words.length === 0) return rows
  return rows.filter((row) => {
    const [{ principal, permission, host }] = row.acls
    const text = [principal, permission, operationsText(row), resourceText(row.acls[0]), host]
      .join(' ')
      .toLowerCase()
    return words.every((word) => text.includes(word))
  })
}
