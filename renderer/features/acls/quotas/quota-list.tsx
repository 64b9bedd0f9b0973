import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { type EntityQuotas, entityKey, entityText, type QuotaEntity, QuotaName } from '#contract/quotas'
import { useClient } from '../../../bridge/client-context.tsx'
import { aclQueries } from '../../../domain/acl-queries.ts'
import { ChangeDialog } from '../../../domain/change-dialog.tsx'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { Failure } from '../../../domain/describe-error.tsx'
import { useGuardedAction } from '../../../domain/guarded-action.tsx'
import { asText } from '../../../lib/local-store.ts'
import { usePageState } from '../../../navigation/page-state.ts'
import type { Column } from '../../../ui/data-table/columns.ts'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import type { MenuEntry } from '../../../ui/menu.tsx'
import { SuggestField } from '../../../ui/suggest-field.tsx'
import { menuColumn } from '../menu-column.tsx'
import { QuotaDialog } from './quota-dialog.tsx'
import { appliesTo, formatQuota, QUOTA_TEXTS, type QuotaResolver, quotaResolver } from './quota-values.ts'

const NO_QUOTAS: readonly EntityQuotas[] = []

/** The quotas of each entity, and the limits that apply to one client. */
export function QuotaList({
  isAdding,
  onAdded,
}: {
  readonly isAdding: boolean
  readonly onAdded: () => void
}) {
  const list = useQuery(aclQueries.quotas(useClient(), useConnectionId()))
  const quotas = list.data ?? NO_QUOTAS
  const resolve = useMemo(() => quotaResolver(quotas), [quotas])
  const columns = useMemo(() => columnsOf(resolve), [resolve])
  const [edited, setEdited] = useState<QuotaEntity | null>(null)
  const [removed, setRemoved] = useState<EntityQuotas | null>(null)
  const { readOnlyReason: disabledReason } = useGuardedAction()
  if (list.data === undefined && list.isError)
    return <Failure what="Quotas" error={list.error} onRetry={() => void list.refetch()} />
  const menuOf = (row: EntityQuotas): readonly MenuEntry[] => [
    { id: 'edit', label: 'Edit…', disabledReason, onSelect: () => setEdited(row.entity) },
    'divider',
    { id: 'remove', label: 'Remove…', isDanger: true, disabledReason, onSelect: () => setRemoved(row) },
  ]
  return (
    <>
      {quotas.length > 0 && <ClientLimits quotas={quotas} resolve={resolve} />}
      <DataTable
        label="Quotas"
        rows={quotas}
        rowKey={({ entity }) => entityKey(entity)}
        columns={[...columns, menuColumn(({ entity }) => entityText(entity), menuOf)]}
        storageKey="quotas"
        defaultSort={{ columnId: 'entity', isDescending: false }}
        isLoading={list.isPending}
        empty={
          <EmptyState title="No quotas">
            No client is throttled. A quota limits the traffic of a user, a client id or an IP address.
          </EmptyState>
        }
        onOpen={({ entity }) => setEdited(entity)}
        rowMenu={menuOf}
      />
      {edited !== null && <QuotaDialog quotas={quotas} edited={edited} onClose={() => setEdited(null)} />}
      {isAdding && <QuotaDialog quotas={quotas} edited={null} onClose={onAdded} />}
      {removed !== null && (
        <ChangeDialog
          title="Remove quotas"
          confirmLabel="Remove quotas"
          changes={QuotaName.options
            .filter((quota) => quota in removed.values)
            .map((quota) => ({ type: 'quota', entity: removed.entity, quota, value: null }))}
          onClose={() => setRemoved(null)}
        >
          <p className="secondary">
            Removes all quotas of the {entityText(removed.entity)}. Less specific quotas still apply. You can
            undo this change.
          </p>
        </ChangeDialog>
      )}
    </>
  )
}

function ClientLimits({
  quotas,
  resolve,
}: {
  readonly quotas: readonly EntityQuotas[]
  readonly resolve: QuotaResolver
}) {
  const [user, setUser] = usePageState('quota.user', '', asText)
  const [clientId, setClientId] = usePageState('quota.clientId', '', asText)
  const client = { user: user.trim().replace(/^User:/, ''), 'client-id': clientId.trim() }
  const namesOf = (type: keyof typeof client) => [
    ...new Set(quotas.flatMap(({ entity }) => entity[type] ?? [])),
  ]
  return (
    <section className="acl-ask" aria-label="Limits of a client">
      <div className="acl-question">
        Which limits apply to user
        <SuggestField
          ariaLabel="User of the client"
          placeholder="any other"
          width={180}
          value={user}
          onChange={setUser}
          suggestions={namesOf('user')}
        />
        with client id
        <SuggestField
          ariaLabel="Id of the client"
          placeholder="any other"
          width={180}
          value={clientId}
          onChange={setClientId}
          suggestions={namesOf('client-id')}
        />
        ?
      </div>
      <dl className="quota-limits" aria-live="polite">
        {QuotaName.options
          .filter((name) => appliesTo(name, client))
          .map((name) => {
            const limit = resolve(client, name)
            return (
              <div key={name}>
                <dt className="muted">{QUOTA_TEXTS[name].label}</dt>
                <dd className="acl-verdict">
                  {limit === null ? 'Unlimited' : formatQuota(name, limit.value)}
                </dd>
                <dd className="muted">
                  {limit === null ? 'no quota applies' : `from ${entityText(limit.source)}`}
                </dd>
              </div>
            )
          })}
      </dl>
    </section>
  )
}

function columnsOf(resolve: QuotaResolver): readonly Column<EntityQuotas>[] {
  return [
    {
      id: 'entity',
      header: 'Entity',
      width: 260,
      isFlexible: true,
      isPinned: true,
      sortBy: ({ entity }) => entityText(entity),
      cell: ({ entity }) => <span className="truncate">{entityText(entity)}</span>,
    },
    ...QuotaName.options.map(
      (name): Column<EntityQuotas> => ({
        id: name,
        header: QUOTA_TEXTS[name].label,
        hint: `${name} on each broker. A value in brackets comes from another entity`,
        width: 140,
        isNumeric: true,
        sortBy: ({ entity }) => resolve(entity, name)?.value ?? null,
        cell: ({ entity, values }) => {
          const limit = resolve(entity, name)
          if (limit === null) return <span className="muted">–</span>
          const text = formatQuota(name, limit.value)
          if (entityKey(limit.source) === entityKey(entity)) return text
          const configuredValue = values[name]
          const precedenceNote =
            configuredValue === undefined
              ? ''
              : `, which has priority over ${formatQuota(name, configuredValue)}`
          return (
            <span className="muted" title={`From ${entityText(limit.source)}${precedenceNote}`}>
              ({text})
            </span>
          )
        },
      }),
    ),
  ]
}
