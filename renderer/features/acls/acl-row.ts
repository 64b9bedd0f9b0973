/** The rows of the ACL list. ACLs that differ only in their operation share a row. */
import { type Acl, aclKey, resourceText, toKafkaCliName } from '#contract/acls'

export interface AclRow {
  readonly key: string
  /** One or more ACLs that differ only in their operation. */
  readonly acls: readonly [Acl, ...Acl[]]
}

export function toAclRows(acls: readonly Acl[]): readonly AclRow[] {
  const aclsByRowKey = new Map<string, [Acl, ...Acl[]]>()
  for (const acl of acls) {
    const key = aclKey({ ...acl, operation: 'ALL' })
    const existingAcls = aclsByRowKey.get(key)
    if (existingAcls === undefined) aclsByRowKey.set(key, [acl])
    else existingAcls.push(acl)
  }
  return [...aclsByRowKey].map(([key, rowAcls]) => ({ key, acls: rowAcls }))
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
    const text = [principal, permission, operationsText(row), resourceText(row.acls[0]), host]
      .join(' ')
      .toLowerCase()
    return words.every((word) => text.includes(word))
  })
}
