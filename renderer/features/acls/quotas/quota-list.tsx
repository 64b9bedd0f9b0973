import { useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import {
  type EntityQuotas,
  entityKey,
  formatQuotaEntity,
  type QuotaEntity,
  QuotaName,
} from '#contract/kafka/quotas'
import { useClient } from '../../../bridge/client-context.tsx'
import { aclQueries } from '../../../domain/acls/acl-queries.ts'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { ChangeDialog } from '../../../domain/changes/change-dialog.tsx'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { QueryFailure } from '../../../domain/requests/describe-error.tsx'
import { asText } from '../../../lib/local-store.ts'
import { usePageState } from '../../../navigation/page-state.ts'
import type { Column } from '../../../ui/data-table/columns.ts'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { SuggestField } from '../../../ui/fields/suggest-field.tsx'
import type { MenuEntry } from '../../../ui/menu.tsx'
import { Name } from '../../../ui/name/name.tsx'
import { menuColumn } from '../menu-column.tsx'
import { QuotaDialog } from './quota-dialog.tsx'
import {
  createQuotaResolver,
  formatQuota,
  QUOTA_TEXTS,
  type QuotaResolver,
  quotaAppliesToEntity,
} from './quota-values.ts'

const NO_QUOTAS: readonly EntityQuotas[] = []

/** Lists the quotas of each entity. Above the list, the user can look up which limits apply to a particular client. */
export function QuotaList({
  isAdding,
  onAddDialogClose,
}: {
  readonly isAdding: boolean
  readonly onAddDialogClose: () => void
}) {
  const quotasQuery = useQuery(aclQueries.quotas(useClient(), useConnectionId()))
  const quotas = quotasQuery.data?.entities ?? NO_QUOTAS
  const resolveQuota = useMemo(() => createQuotaResolver(quotas), [quotas])
  const columns = useMemo(() => createColumns(resolveQuota), [resolveQuota])
  const [editedEntity, setEditedEntity] = useState<QuotaEntity | null>(null)
  const [quotasToRemove, setQuotasToRemove] = useState<EntityQuotas | null>(null)
  const { readOnlyReason: disabledReason } = useGuardedAction()
  if (quotasQuery.data === undefined && quotasQuery.isError)
    return <QueryFailure what="Quotas" query={quotasQuery} />
  const menuEntriesOf = (row: EntityQuotas): readonly MenuEntry[] => [
    { id: 'edit', label: 'Edit…', disabledReason, onSelect: () => setEditedEntity(row.entity) },
    'divider',
    {
      id: 'remove',
      label: 'Remove…',
      isDanger: true,
      disabledReason,
      onSelect: () => setQuotasToRemove(row),
    },
  ]
  return (
    <>
      <CaveatNotes caveats={quotasQuery.data?.caveats} />
      {quotas.length > 0 && <ClientLimits quotas={quotas} resolveQuota={resolveQuota} />}
      <DataTable
        label="Quotas"
        rows={quotas}
        rowKey={({ entity }) => entityKey(entity)}
        columns={[...columns, menuColumn(({ entity }) => formatQuotaEntity(entity), menuEntriesOf)]}
        storageKey="quotas"
        defaultSort={{ columnId: 'entity', isDescending: false }}
        isLoading={quotasQuery.isPending}
        empty={
          quotasQuery.data?.caveats.length ? (
            <EmptyState title="No quotas that Loupe can show" />
          ) : (
            <EmptyState title="No quotas">
              No client is throttled. A quota limits the traffic of a user, a client id or an IP address.
            </EmptyState>
          )
        }
        onOpen={({ entity }) => setEditedEntity(entity)}
        rowMenu={menuEntriesOf}
      />
      {editedEntity !== null && (
        <QuotaDialog quotas={quotas} editedEntity={editedEntity} onClose={() => setEditedEntity(null)} />
      )}
      {isAdding && <QuotaDialog quotas={quotas} editedEntity={null} onClose={onAddDialogClose} />}
      {quotasToRemove !== null && (
        <ChangeDialog
          name="acls/remove-quotas"
          title="Remove quotas"
          confirmLabel="Remove quotas"
          changes={QuotaName.options
            .filter((quota) => quota in quotasToRemove.values)
            .map((quota) => ({ type: 'quota', entity: quotasToRemove.entity, quota, value: null }))}
          onClose={() => setQuotasToRemove(null)}
        >
          <p className="secondary">
            Removes all quotas of the {formatQuotaEntity(quotasToRemove.entity)}. Less specific quotas still
            apply. You can undo this change.
          </p>
        </ChangeDialog>
      )}
    </>
  )
}

function ClientLimits({
  quotas,
  resolveQuota,
}: {
  readonly quotas: readonly EntityQuotas[]
  readonly resolveQuota: QuotaResolver
}) {
  const [user, setUser] = usePageState('quota.user', '', asText)
  const [clientId, setClientId] = usePageState('quota.clientId', '', asText)
  const client = { user: user.trim().replace(/^User:/, ''), 'client-id': clientId.trim() }
  const entityNamesOfType = (type: keyof typeof client) => [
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
          suggestions={entityNamesOfType('user')}
        />
        with client id
        <SuggestField
          ariaLabel="Id of the client"
          placeholder="any other"
          width={180}
          value={clientId}
          onChange={setClientId}
          suggestions={entityNamesOfType('client-id')}
        />
        ?
      </div>
      <dl className="quota-limits" aria-live="polite">
        {QuotaName.options
          .filter((name) => quotaAppliesToEntity(name, client))
          .map((name) => {
            const limit = resolveQuota(client, name)
            return (
              <div key={name}>
                <dt className="muted">{QUOTA_TEXTS[name].label}</dt>
                <dd className="acl-verdict">
                  {limit === null ? 'Unlimited' : formatQuota(name, limit.value)}
                </dd>
                <dd className="muted">
                  {limit === null ? 'no quota applies' : `from ${formatQuotaEntity(limit.source)}`}
                </dd>
              </div>
            )
          })}
      </dl>
    </section>
  )
}

function createColumns(resolveQuota: QuotaResolver): readonly Column<EntityQuotas>[] {
  return [
    {
      id: 'entity',
      header: 'Entity',
      width: 180,
      nameOf: ({ entity }) => formatQuotaEntity(entity),
      isAlwaysVisible: true,
      sortBy: ({ entity }) => formatQuotaEntity(entity),
      cell: ({ entity }) => <Name text={formatQuotaEntity(entity)} />,
    },
    ...QuotaName.options.map(
      (name): Column<EntityQuotas> => ({
        id: name,
        header: QUOTA_TEXTS[name].label,
        hint: `${name} on each broker. A value in parentheses comes from the quota of another entity`,
        width: name === 'controller_mutation_rate' ? 140 : 116,
        isNumeric: true,
        isAlwaysVisible: true,
        sortBy: ({ entity }) => resolveQuota(entity, name)?.value ?? null,
        cell: ({ entity, values }) => {
          const limit = resolveQuota(entity, name)
          if (limit === null) return <span className="muted">–</span>
          const text = formatQuota(name, limit.value)
          if (entityKey(limit.source) === entityKey(entity)) return text
          const configuredValue = values[name]
          const precedenceNote =
            configuredValue === undefined
              ? ''
              : `; it takes precedence over the configured value ${formatQuota(name, configuredValue)}`
          return (
            <span className="muted" title={`From ${formatQuotaEntity(limit.source)}${precedenceNote}`}>
              ({text})
            </span>
          )
        },
      }),
    ),
  ]
}
