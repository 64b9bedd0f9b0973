import type { UseQueryResult } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { plural } from '#broker/data'
import type { Acl } from '#contract/kafka/acls'
import {
  countRoleDrift,
  expandRole,
  formatBindings,
  formatPermissions,
  type Role,
} from '#contract/kafka/roles'
import { ChangeDialog } from '../../../domain/changes/change-dialog.tsx'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { isBlockingFailure, QueryFailure } from '../../../domain/requests/describe-error.tsx'
import { PageLink } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { nameColumn } from '../../../ui/data-table/name-column.tsx'
import { textColumn } from '../../../ui/data-table/text-column.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import type { MenuEntry } from '../../../ui/menu.tsx'
import { menuColumn } from '../menu-column.tsx'
import { RoleDialog, RoleEffect } from './role-dialog.tsx'

type RoleRow = Role & { readonly driftCount: number }

const COLUMNS = [
  nameColumn<RoleRow>('Role', ({ name }) => name, { width: 160, isAlwaysVisible: true }),
  textColumn<RoleRow>('Permissions', ({ definition }) => formatPermissions(definition), { width: 260 }),
  textColumn<RoleRow>('Bound to', ({ definition }) => formatBindings(definition), {
    width: 300,
    isFlexible: true,
  }),
  { id: 'acls', header: 'ACLs', width: 200, cell: (row: RoleRow) => <AclCount {...row} /> },
]

interface RoleListProps {
  readonly query: UseQueryResult<Role[] | null>
  readonly acls: readonly Acl[] | undefined
  readonly principals: readonly string[]
  readonly isAdding: boolean
  readonly onAddDialogClose: () => void
}

export function RoleList({ query, acls, principals, isAdding, onAddDialogClose }: RoleListProps) {
  const { readOnlyReason: disabledReason } = useGuardedAction()
  const [editedRole, setEditedRole] = useState<Role | null>(null)
  const [nameToDelete, setNameToDelete] = useState<string | null>(null)
  const cluster = useMemo(() => ({ roles: (acls && query.data) ?? [], acls: acls ?? [] }), [query.data, acls])
  const rows = useMemo(
    () => cluster.roles.map((role) => ({ ...role, driftCount: countRoleDrift(role, cluster) })),
    [cluster],
  )
  if (isBlockingFailure(query)) return <QueryFailure what="Roles" query={query} />
  if (query.data === null)
    return (
      <EmptyState title="The roles cannot be read">
        The user of this connection needs the Read permission on the topic _loupe-roles.
      </EmptyState>
    )
  const menuEntriesOf = (role: RoleRow): readonly MenuEntry[] => [
    { id: 'edit', label: 'Edit…', disabledReason, onSelect: () => setEditedRole(role) },
    'divider',
    {
      id: 'delete',
      label: 'Delete…',
      isDanger: true,
      disabledReason,
      onSelect: () => setNameToDelete(role.name),
    },
  ]
  return (
    <>
      <DataTable
        label="Roles"
        storageKey="roles"
        rows={rows}
        rowKey={({ name }) => name}
        columns={[...COLUMNS, menuColumn(({ name }) => name, menuEntriesOf)]}
        isLoading={query.isPending || acls === undefined}
        onOpen={setEditedRole}
        rowMenu={menuEntriesOf}
        empty={
          <EmptyState title="No roles">
            A role is a named set of permissions for several principals. Loupe turns it into ordinary ACLs,
            and updates them when you edit the role.
          </EmptyState>
        }
      />
      {(isAdding || editedRole !== null) && (
        <RoleDialog
          role={editedRole}
          cluster={cluster}
          principals={principals}
          onClose={isAdding ? onAddDialogClose : () => setEditedRole(null)}
        />
      )}
      {nameToDelete !== null && (
        <ChangeDialog
          name="acls/delete-role"
          title={`Delete role ${nameToDelete}`}
          confirmLabel="Delete role"
          changes={[{ type: 'role', role: nameToDelete, definition: null }]}
          onClose={() => setNameToDelete(null)}
        >
          <RoleEffect change={{ role: nameToDelete, definition: null }} cluster={cluster} />
        </ChangeDialog>
      )}
    </>
  )
}

function AclCount({ name, definition, driftCount }: RoleRow) {
  const connectionId = useConnectionId()
  if (driftCount > 0) return <StateDot tone="notice" label={`Save again to repair ${driftCount}`} />
  return (
    <PageLink to={routes.acls(connectionId, { view: 'acls', q: `role:${name}` })}>
      {plural(expandRole(definition).size, 'ACL')}
    </PageLink>
  )
}
