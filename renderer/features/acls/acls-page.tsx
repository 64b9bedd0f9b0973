import { useQuery } from '@tanstack/react-query'
import { z } from 'zod'
import { type ListedAcls, principalsOf } from '#contract/acls'
import { useClient } from '../../bridge/client-context.tsx'
import { aclQueries } from '../../domain/acl-queries.ts'
import { WithoutAuthorizer, WithoutPermission } from '../../domain/acl-states.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { Failure } from '../../domain/describe-error.tsx'
import { useGuardedAction } from '../../domain/guarded-action.tsx'
import { formatInteger } from '../../lib/format-number.ts'
import { useSearchState } from '../../navigation/navigation.tsx'
import { Button } from '../../ui/button.tsx'
import { Page, Stat } from '../../ui/page.tsx'
import { TabPanel, Tabs } from '../../ui/tabs.tsx'
import { AclList } from './acl-list.tsx'
import { AddDialog } from './add-dialog.tsx'
import { QuotaList } from './quotas/quota-list.tsx'
import { TransferMenu } from './transfer/transfer-menu.tsx'
import { UserList } from './user-list.tsx'
import './acls.css'

const Search = z.object({
  view: z.enum(['matrix', 'acls', 'users', 'quotas']).catch('matrix'),
  dialog: z.enum(['add']).optional().catch(undefined),
})

const TABS_ID = 'acls'
const ADD_LABELS = { matrix: 'Add ACLs', acls: 'Add ACLs', users: 'Add user', quotas: 'Add quota' } as const

/** The ACLs, SCRAM users and quotas of the cluster. */
export function AclsPage() {
  const client = useClient()
  const connectionId = useConnectionId()
  const list = useQuery(aclQueries.list(client, connectionId))
  const users = useQuery(aclQueries.users(client, connectionId))
  const quotas = useQuery(aclQueries.quotas(client, connectionId))
  const [{ view, dialog }, setSearch] = useSearchState(Search)
  const { readOnlyReason } = useGuardedAction()
  const listed = list.data?.state === 'listed' ? list.data : undefined
  const principals = listed === undefined ? [] : principalsOf(listed)
  const closeDialog = () => setSearch({ dialog: undefined })
  const activeQuery = { matrix: list, acls: list, users, quotas }[view]
  const showsAcls = view === 'matrix' || view === 'acls'
  const canAdd = showsAcls ? listed !== undefined : Array.isArray(activeQuery.data)
  return (
    <Page
      title="ACLs"
      views={
        <Tabs
          id={TABS_ID}
          label="ACLs, users and quotas"
          value={view}
          onChange={(next) => setSearch({ view: next })}
          options={[
            { value: 'matrix', label: 'Matrix' },
            { value: 'acls', label: 'List', ...(listed === undefined ? {} : { count: listed.acls.length }) },
            { value: 'users', label: 'Users', ...(users.data ? { count: users.data.length } : {}) },
            { value: 'quotas', label: 'Quotas', ...(quotas.data ? { count: quotas.data.length } : {}) },
          ]}
        />
      }
      readAtMs={activeQuery.dataUpdatedAt}
      summary={
        showsAcls &&
        listed !== undefined && <AclsSummary listing={listed} principalCount={principals.length} />
      }
      actions={
        canAdd && (
          <>
            <Button
              variant="primary"
              disabledReason={readOnlyReason}
              onClick={() => setSearch({ dialog: 'add' })}
            >
              {ADD_LABELS[view]}
            </Button>
            {showsAcls && listed !== undefined && <TransferMenu acls={listed.acls} />}
          </>
        )
      }
    >
      <TabPanel id={TABS_ID} value={view}>
        {view === 'quotas' ? (
          <QuotaList isAdding={dialog === 'add'} onAdded={closeDialog} />
        ) : view === 'users' ? (
          <UserList acls={listed?.acls} isAdding={dialog === 'add'} onAdded={closeDialog} />
        ) : list.data === undefined && list.isError ? (
          <Failure what="ACLs" error={list.error} onRetry={() => void list.refetch()} />
        ) : list.data?.state === 'denied' ? (
          <WithoutPermission what="ACLs" />
        ) : list.data?.state === 'no-authorizer' ? (
          <WithoutAuthorizer />
        ) : (
          <AclList
            listing={listed}
            isMatrix={view === 'matrix'}
            principals={principals}
            updatedAtMs={list.dataUpdatedAt}
          />
        )}
      </TabPanel>
      {showsAcls && dialog === 'add' && listed !== undefined && (
        <AddDialog existing={listed.acls} principals={principals} onClose={closeDialog} />
      )}
    </Page>
  )
}

function AclsSummary(props: { readonly listing: ListedAcls; readonly principalCount: number }) {
  const { unknownCount, allowsWithoutAcl } = props.listing
  return (
    <>
      <Stat label={props.principalCount === 1 ? 'principal' : 'principals'}>
        {formatInteger(props.principalCount)}
      </Stat>
      {unknownCount > 0 && (
        <span title="These ACLs use operations or resource types from a newer Kafka release.">
          {formatInteger(unknownCount)} not shown
        </span>
      )}
      {allowsWithoutAcl === true && (
        <span title="allow.everyone.if.no.acl.found is true">Everybody may use resources without ACLs</span>
      )}
    </>
  )
}
