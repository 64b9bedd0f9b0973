import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { formatInteger } from '#broker/data'
import type { Acl } from '#contract/kafka/acls'
import type { ScramUser } from '#contract/kafka/users'
import { useClient } from '../../bridge/client-context.tsx'
import { aclQueries } from '../../domain/acls/acl-queries.ts'
import { MissingPermissionNotice } from '../../domain/acls/acl-states.tsx'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { QueryFailure } from '../../domain/requests/describe-error.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import type { MenuEntry } from '../../ui/menu.tsx'
import { Name } from '../../ui/name/name.tsx'
import { menuColumn } from './menu-column.tsx'
import { PasswordDialog } from './password-dialog.tsx'

interface UserRow extends ScramUser {
  /** Undefined if the ACLs cannot be listed. */
  readonly aclCount: number | undefined
}

const columns: readonly Column<UserRow>[] = [
  {
    id: 'name',
    header: 'User',
    width: 260,
    nameOf: ({ name }) => name,
    isAlwaysVisible: true,
    sortBy: ({ name }) => name,
    cell: ({ name }) => <Name text={name} />,
  },
  {
    id: 'mechanisms',
    header: 'Mechanisms',
    hint: 'The user has a password for each of these mechanisms',
    width: 240,
    sortBy: ({ mechanisms }) => mechanisms.join(),
    cell: ({ mechanisms }) => mechanisms.join(', '),
  },
  {
    id: 'acls',
    header: 'ACLs',
    hint: 'Number of ACLs whose principal is this user',
    width: 80,
    isNumeric: true,
    sortBy: ({ aclCount }) => aclCount ?? null,
    cell: (row) => <AclCount {...row} />,
  },
]

function AclCount({ name, aclCount }: UserRow) {
  const connectionId = useConnectionId()
  if (aclCount === undefined) return '–'
  if (aclCount === 0) return '0'
  return (
    <PageLink to={routes.acls(connectionId, { view: 'acls', q: `User:${name}` })}>
      {formatInteger(aclCount)}
    </PageLink>
  )
}

export interface UserListProps {
  /** Undefined if the ACLs cannot be listed. */
  readonly acls: readonly Acl[] | undefined
  readonly isAdding: boolean
  readonly onAddDialogClose: () => void
}

/** The users that authenticate with SCRAM. */
export function UserList({ acls, isAdding, onAddDialogClose }: UserListProps) {
  const usersQuery = useQuery(aclQueries.users(useClient(), useConnectionId()))
  const [editedUser, setEditedUser] = useState<ScramUser | null>(null)
  const { readOnlyReason } = useGuardedAction()
  const [userToDelete, setUserToDelete] = useState<string | null>(null)
  if (usersQuery.data === undefined && usersQuery.isError)
    return <QueryFailure what="Users" query={usersQuery} />
  if (usersQuery.data === null) return <MissingPermissionNotice resourceLabel="users" />
  const menuEntriesOf = (user: ScramUser): readonly MenuEntry[] => [
    {
      id: 'password',
      label: 'Change password…',
      disabledReason: readOnlyReason,
      onSelect: () => setEditedUser(user),
    },
    'divider',
    {
      id: 'delete',
      label: 'Delete…',
      isDanger: true,
      disabledReason: readOnlyReason,
      onSelect: () => setUserToDelete(user.name),
    },
  ]
  return (
    <>
      <DataTable
        label="Users"
        rows={(usersQuery.data ?? []).map((user) => ({
          ...user,
          aclCount: acls?.filter(({ principal }) => principal === `User:${user.name}`).length,
        }))}
        rowKey={({ name }) => name}
        columns={[...columns, menuColumn(({ name }) => name, menuEntriesOf)]}
        storageKey="users"
        defaultSort={{ columnId: 'name', isDescending: false }}
        isLoading={usersQuery.isPending}
        empty={
          <EmptyState title="No users">
            Users that authenticate with SCRAM appear here. The cluster does not store users that authenticate
            with certificates, OAuth or PLAIN.
          </EmptyState>
        }
        rowMenu={menuEntriesOf}
      />
      {editedUser !== null && (
        <PasswordDialog user={editedUser} users={usersQuery.data ?? []} onClose={() => setEditedUser(null)} />
      )}
      {userToDelete !== null && (
        <ChangeDialog
          name="acls/delete-user"
          title="Delete user"
          confirmLabel="Delete user"
          changes={[{ type: 'deleteUser', user: userToDelete }]}
          onClose={() => setUserToDelete(null)}
        >
          <p className="secondary">
            Clients that authenticate as <span className="mono">{userToDelete}</span> can no longer connect.
            The ACLs of the user remain. You cannot undo the deletion, because Loupe cannot read the password
            from Kafka.
          </p>
        </ChangeDialog>
      )}
      {isAdding && <PasswordDialog user={null} users={usersQuery.data ?? []} onClose={onAddDialogClose} />}
    </>
  )
}
