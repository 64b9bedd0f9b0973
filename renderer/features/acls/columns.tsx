import { ACL_WILDCARD, type Acl, hasLiteralStar, resourceNoun, resourceText } from '#contract/kafka/acls'
import { Badge } from '../../ui/badge.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { textColumn } from '../../ui/data-table/text-column.tsx'
import { Name } from '../../ui/name/name.tsx'
import { type AclRow, operationsText } from './acl-row.ts'

const principalColumn: Column<AclRow> = {
  id: 'principal',
  header: 'Principal',
  width: 180,
  nameOf: ({ acls: [{ principal }] }) => principal,
  isAlwaysVisible: true,
  sortBy: ({ acls: [acl] }) => `${acl.principal} ${resourceSortKey(acl)}`,
  cell: ({ acls: [{ principal }] }) => <Name text={principal} />,
}

const resourceColumn: Column<AclRow> = {
  id: 'resource',
  header: 'Resource',
  hint: 'A trailing * matches all resources with that prefix, unless it is marked as literal',
  width: 220,
  besideName: 8,
  nameOf: ({ acls: [acl] }) => resourceText(acl),
  isAlwaysVisible: true,
  sortBy: ({ acls: [acl] }) => `${resourceSortKey(acl)} ${acl.principal}`,
  cell: ({ acls: [acl] }) => <ResourceCell acl={acl} />,
}

const otherColumns: readonly Column<AclRow>[] = [
  {
    id: 'permission',
    header: 'Permission',
    hint: 'Deny takes precedence over Allow',
    width: 96,
    isAlwaysVisible: true,
    sortBy: ({ acls: [{ permission }] }) => permission,
    cell: ({ acls: [{ permission }] }) => (permission === 'DENY' ? <Badge tone="bad">Deny</Badge> : 'Allow'),
  },
  textColumn('Operations', operationsText, {
    id: 'operations',
    width: 150,
    isFlexible: true,
    maxWidth: 300,
    isAlwaysVisible: true,
  }),
  {
    id: 'host',
    header: 'Host',
    width: 110,
    sortBy: ({ acls: [{ host }] }) => host,
    cell: ({ acls: [{ host }] }) =>
      host === ACL_WILDCARD ? <span className="muted">any</span> : <span className="mono">{host}</span>,
  },
]

export const roleColumn: Column<AclRow> = {
  id: 'role',
  header: 'Role',
  hint: 'The role that these ACLs came from',
  width: 140,
  sortBy: ({ roles }) => roles.join(),
  cell: ({ roles }) => (
    <span className="truncate" title={roles.join(', ')}>
      {roles.join(', ')}
    </span>
  ),
}

/** The columns of the ACL list for each sort order: by principal and by resource. */
export const aclColumns = {
  principal: [principalColumn, resourceColumn, ...otherColumns],
  resource: [resourceColumn, principalColumn, ...otherColumns],
} as const

function resourceSortKey({ resourceType, resourceName }: Acl): string {
  return `${resourceNoun(resourceType)} ${resourceName}`
}

function ResourceCell({ acl }: { readonly acl: Acl }) {
  const { resourceType, resourceName, pattern } = acl
  if (resourceType === 'CLUSTER') return 'Cluster'
  return (
    <span className="row fill" title={resourceText(acl)}>
      <span className="muted">{resourceNoun(resourceType)}</span>{' '}
      <Name text={pattern === 'PREFIXED' ? `${resourceName}*` : resourceName} />
      {hasLiteralStar(acl) && (
        <Badge tone="notice" title="Kafka treats this * as a literal character in the name">
          literal, no prefix
        </Badge>
      )}
    </span>
  )
}
