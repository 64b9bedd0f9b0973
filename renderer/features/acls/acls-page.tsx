import { useQuery } from '@tanstack/react-query'
import { z } from 'zod'
import { formatInteger } from '#broker/data'
import { type ListedAcls, listPrincipals } from '#contract/kafka/acls'
import { useClient } from '../../bridge/client-context.tsx'
import { aclQueries } from '../../domain/acls/acl-queries.ts'
import { MissingPermissionNotice, NoAuthorizerNotice } from '../../domain/acls/acl-states.tsx'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { QueryFailure } from '../../domain/requests/describe-error.tsx'
import { useSearchState } from '../../navigation/navigation.tsx'
import { Page, Stat } from '../../ui/layout/page.tsx'
import { PageTabs } from '../../ui/layout/page-tabs.tsx'
import { TabPanel } from '../../ui/layout/tabs.tsx'
import { AclList } from './acl-list.tsx'
import { AddDialog } from './add-dialog.tsx'
import { QuotaList } from './quotas/quota-list.tsx'
import { RoleList } from './roles/role-list.tsx'
import { TransferMenu } from './transfer/transfer-menu.tsx'
import { UserList } from './user-list.tsx'
import './acls.css'
import { NewButton } from '../../ui/button.tsx'

const SearchParams = z.object({
  view: z.enum(['matrix', 'acls', 'roles', 'users', 'quotas']).catch('matrix'),
  dialog: z.enum(['add', 'import']).optional().catch(undefined),
})

const TABS_ID = 'acls'
const NOUNS = {
  matrix: 'ACLs',
  acls: 'ACLs',
  roles: 'role',
  users: 'user',
  quotas: 'quota',
} as const

/** The ACLs, SCRAM users and quotas of the cluster. */
export function AclsPage() {
  const client = useClient()
  const connectionId = useConnectionId()
  const aclsQuery = useQuery(aclQueries.list(client, connectionId))
  const usersQuery = useQuery(aclQueries.users(client, connectionId))
  const quotasQuery = useQuery(aclQueries.quotas(client, connectionId))
  const [{ view, dialog }, setSearch] = useSearchState(SearchParams)
  const { readOnlyReason } = useGuardedAction()
  const aclListing = aclsQuery.data?.state === 'listed' ? aclsQuery.data : undefined
  const rolesQuery = useQuery({
    ...aclQueries.roles(client, connectionId),
    enabled: aclListing !== undefined,
  })
  const principals = aclListing === undefined ? [] : listPrincipals(aclListing)
  const closeDialog = () => setSearch({ dialog: undefined })
  const activeQuery = {
    matrix: aclsQuery,
    acls: aclsQuery,
    roles: aclsQuery,
    users: usersQuery,
    quotas: quotasQuery,
  }[view]
  const showsAcls = view === 'matrix' || view === 'acls'
  const canAdd = showsAcls
    ? aclListing !== undefined
    : Boolean((view === 'roles' ? rolesQuery : activeQuery).data)
  return (
    <Page
      title="ACLs"
      views={
        <PageTabs
          id={TABS_ID}
          label="ACLs, users and quotas"
          value={view}
          onChange={(next) => setSearch({ view: next })}
          options={[
            { value: 'matrix', label: 'Matrix' },
            {
              value: 'acls',
              label: 'List',
              ...(aclListing === undefined || aclListing.caveats.length > 0
                ? {}
                : { count: aclListing.acls.length }),
            },
            { value: 'roles', label: 'Roles', ...(rolesQuery.data ? { count: rolesQuery.data.length } : {}) },
            { value: 'users', label: 'Users', ...(usersQuery.data ? { count: usersQuery.data.length } : {}) },
            {
              value: 'quotas',
              label: 'Quotas',
              ...(quotasQuery.data?.caveats.length === 0 ? { count: quotasQuery.data.entities.length } : {}),
            },
          ]}
        />
      }
      readAtMs={activeQuery.dataUpdatedAt}
      summary={
        showsAcls &&
        aclListing !== undefined && <AclsSummary listing={aclListing} principalCount={principals.length} />
      }
      actions={
        canAdd && (
          <>
            <NewButton
              noun={NOUNS[view]}
              disabledReason={readOnlyReason}
              onClick={() => setSearch({ dialog: 'add' })}
            />
            {showsAcls && aclListing !== undefined && (
              <TransferMenu
                listing={aclListing}
                isImporting={dialog === 'import'}
                setIsImporting={(isOpen) => setSearch({ dialog: isOpen ? 'import' : undefined })}
              />
            )}
          </>
        )
      }
    >
      <TabPanel id={TABS_ID} value={view}>
        {view !== 'quotas' && <CaveatNotes caveats={aclListing?.caveats} />}
        {view === 'quotas' ? (
          <QuotaList isAdding={dialog === 'add'} onAddDialogClose={closeDialog} />
        ) : view === 'users' ? (
          <UserList acls={aclListing?.acls} isAdding={dialog === 'add'} onAddDialogClose={closeDialog} />
        ) : aclsQuery.data === undefined && aclsQuery.isError ? (
          <QueryFailure what="ACLs" query={aclsQuery} />
        ) : aclsQuery.data?.state === 'denied' ? (
          <MissingPermissionNotice resourceLabel="ACLs" />
        ) : aclsQuery.data?.state === 'no-authorizer' ? (
          <NoAuthorizerNotice />
        ) : view === 'roles' ? (
          <RoleList
            query={rolesQuery}
            acls={aclListing?.acls}
            principals={principals}
            isAdding={dialog === 'add'}
            onAddDialogClose={closeDialog}
          />
        ) : (
          <AclList
            roles={rolesQuery.data ?? undefined}
            listing={aclListing}
            isMatrix={view === 'matrix'}
            principals={principals}
            updatedAtMs={aclsQuery.dataUpdatedAt}
          />
        )}
      </TabPanel>
      {showsAcls && dialog === 'add' && aclListing !== undefined && (
        <AddDialog listing={aclListing} principals={principals} onClose={closeDialog} />
      )}
    </Page>
  )
}

function AclsSummary(props: { readonly listing: ListedAcls; readonly principalCount: number }) {
  const { allowsWithoutAcl } = props.listing
  return (
    <>
      <Stat label={props.principalCount === 1 ? 'principal' : 'principals'}>
        {formatInteger(props.principalCount)}
      </Stat>
      {allowsWithoutAcl === true && (
        <span title="allow.everyone.if.no.acl.found is true">
          Resources without ACLs are open to all users
        </span>
      )}
    </>
  )
}
