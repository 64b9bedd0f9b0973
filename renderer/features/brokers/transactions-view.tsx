import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { formatInteger, matchesFilter, plural } from '#broker/data'
import type { AppReader } from '#contract'
import { selectCaveats } from '#contract/caveat'
import type { Producer, Transaction, TransactionOverview } from '#contract/kafka/transactions'
import type { ConnectionId } from '#contract/values'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { connectionKey, contractQuery } from '../../bridge/contract-requests.ts'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage, QueryFailure } from '../../domain/requests/describe-error.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { Button } from '../../ui/button.tsx'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Switch } from '../../ui/fields/text-field.tsx'
import { StatusBarText } from '../../ui/layout/slots.tsx'
import { Notice } from '../../ui/notice.tsx'
import { producerColumns, transactionColumns } from './transaction-columns.tsx'

const REFETCH_INTERVAL_MS = 2_000

const overviewQuery = (client: AppReader, id: ConnectionId) => ({
  ...contractQuery(client, 'transactions.overview', { connectionId: id }),
  refetchInterval: REFETCH_INTERVAL_MS,
})

const transactionKey = ({ transactionalId }: Transaction): string => transactionalId
const producerKey = ({ topic, partition, producerId }: Producer): string =>
  `${topic}/${partition}/${producerId}`

/**
 * Shows the transactions by transactional id, and the producers by partition. The user can abort a hanging
 * transaction.
 */
export function TransactionsView() {
  const client = useClient()
  const connectionId = useConnectionId()
  const query = useQuery(overviewQuery(client, connectionId))
  const [view, setView] = useState<'transactions' | 'producers'>('transactions')
  const [text, setFilterText] = useState('')
  const [showsOnlyOpen, setShowsOnlyOpen] = useState(false)
  const { data } = query
  const filteredOverview = useMemo(
    () => filterOverview(data, text, showsOnlyOpen),
    [data, text, showsOnlyOpen],
  )
  const hangingCount = data?.hangingCount ?? 0
  const abort = useAbortTransaction()
  const tableProps = {
    isLoading: query.isPending,
    error:
      query.isError && data === undefined ? <QueryFailure what="Transactions" query={query} /> : undefined,
  }
  return (
    <>
      <div className="page-toolbar">
        <Segmented
          label="View"
          value={view}
          onChange={setView}
          options={[
            { value: 'transactions', label: 'By transactional id' },
            { value: 'producers', label: 'Producers by partition' },
          ]}
        />
        <FilterBox
          label="Filter transactions"
          placeholder="Filter"
          width={220}
          value={text}
          onChange={setFilterText}
        />
        <Switch label="Only open" isChecked={showsOnlyOpen} onChange={setShowsOnlyOpen} />
      </div>
      {abort.errorBanner}
      <CaveatNotes caveats={selectCaveats(data?.caveats, 'transactions')} />

      {view === 'transactions' && (
        <HangingTransactionsBanner count={hangingCount} onShow={() => setView('producers')} />
      )}
      {view === 'transactions' ? (
        <DataTable
          label="Transactions"
          rows={filteredOverview.transactions}
          rowKey={transactionKey}
          columns={transactionColumns}
          storageKey="transactions"
          rowTone={({ isOverdue }) => (isOverdue ? 'notice' : undefined)}
          rowMenu={({ transactionalId }) => [
            { id: 'copy', label: 'Copy id', onSelect: () => void copyText(transactionalId) },
          ]}
          copyText={transactionKey}
          empty={
            <EmptyState
              title={
                data?.transactions.length === 0
                  ? data.caveats.length === 0
                    ? 'No transactions'
                    : 'You see no transaction'
                  : 'Nothing matches this filter'
              }
            >
              {data?.transactions.length === 0 && 'Producers with a transactional id appear here.'}
            </EmptyState>
          }
          {...tableProps}
        />
      ) : (
        <DataTable
          label="Producers"
          rows={filteredOverview.producers}
          rowKey={producerKey}
          columns={producerColumns}
          storageKey="producers"
          rowTone={({ isHanging }) => (isHanging ? 'bad' : undefined)}
          rowMenu={(producer) => [abort.menuEntryOf(producer)]}
          empty={
            <EmptyState
              title={
                data?.producers.length === 0
                  ? data.caveats.length === 0
                    ? 'No producers'
                    : 'You see no producer'
                  : 'Nothing matches this filter'
              }
            >
              {data?.producers.length === 0 && 'Idempotent and transactional producers appear here.'}
            </EmptyState>
          }
          {...tableProps}
        />
      )}
      {data !== undefined && <StatusBarSummary data={data} />}
    </>
  )
}

/** Warns about hanging transactions. No coordinator tracks them, so they appear only in the list of producers. */
function HangingTransactionsBanner({
  count,
  onShow,
}: {
  readonly count: number
  readonly onShow: () => void
}) {
  if (count === 0) return null
  return (
    <Notice role="status">
      <span>
        {plural(count, 'transaction is', 'transactions are')} hanging: no coordinator will end{' '}
        {count === 1 ? 'it' : 'them'}.
      </span>
      <Button isSmall onClick={onShow}>
        Show producers
      </Button>
    </Notice>
  )
}

function useAbortTransaction() {
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  const { readOnlyReason, confirm } = useGuardedAction()
  const abort = useAction({
    run: (
      { client },
      input: Pick<Producer, 'topic' | 'partition' | 'producerId'> & { confirmation?: string },
    ) => client.transactions.abort({ connectionId, ...input }),
    onSettled: () => queryClient.invalidateQueries({ queryKey: connectionKey(connectionId) }),
  })
  const confirmAndAbort = async ({ topic, partition, producerId, isHanging }: Producer) => {
    const objectName = `${topic}-${partition}`
    const answer = await confirm({
      title: 'Abort transaction',
      description: (
        <p className="secondary">
          {`This aborts the open transaction of producer ${producerId} on ${objectName}. Consumers with isolation.level=read_committed will skip its records. `}
          {isHanging
            ? 'No coordinator tracks this transaction, so it will not end automatically.'
            : 'The coordinator still tracks this transaction and may complete it. Loupe writes the abort marker directly, bypassing the coordinator.'}
        </p>
      ),
      confirmLabel: 'Abort transaction',
      objectName,
      isDestructive: true,
    })
    if (answer !== null) abort.mutate({ topic, partition, producerId, ...answer })
  }
  return {
    menuEntryOf: (producer: Producer) => ({
      id: 'abort',
      label: 'Abort transaction…',
      isDanger: true,
      disabledReason:
        readOnlyReason ??
        (producer.openSinceOffset === null
          ? 'The producer has no open transaction in this partition.'
          : null),
      onSelect: () => void confirmAndAbort(producer),
    }),
    errorBanner: abort.isError && (
      <Notice tone="bad" role="alert" onDismiss={abort.reset}>
        <span className="fill">{errorMessage(abort.error)}</span>
      </Notice>
    ),
  }
}

/** Leaves out the counts that are unknown. */
function StatusBarSummary({ data }: { readonly data: TransactionOverview }) {
  const { transactions, producers, hangingCount, caveats } = data
  const openCount = transactions.filter(({ startedAtMs }) => startedAtMs !== null).length
  const overdueCount = transactions.filter(({ isOverdue }) => isOverdue).length
  const isKnown = (list: readonly unknown[]) => list.length > 0 || caveats.length === 0
  const parts = [
    isKnown(transactions) &&
      `${plural(transactions.length, 'transactional id')}, ${formatInteger(openCount)} open`,
    overdueCount > 0 && `${formatInteger(overdueCount)} overdue`,
    hangingCount !== null && `${formatInteger(hangingCount)} hanging`,
    isKnown(producers) && plural(producers.length, 'producer entry', 'producer entries'),
  ]
  return (
    <StatusBarText>
      <span>{parts.filter(Boolean).join(', ')}</span>
    </StatusBarText>
  )
}

function filterOverview(data: TransactionOverview | undefined, text: string, showsOnlyOpen: boolean) {
  const searchText = text.trim().toLowerCase()
  const matchesSearchText = (...texts: readonly (string | number | null)[]) =>
    searchText === '' || texts.some((text) => matchesFilter(String(text ?? ''), searchText))
  return {
    transactions: (data?.transactions ?? []).filter(
      ({ transactionalId, producerId, startedAtMs }) =>
        matchesSearchText(transactionalId, producerId) && (!showsOnlyOpen || startedAtMs !== null),
    ),
    producers: (data?.producers ?? []).filter(
      ({ topic, producerId, transactionalId, openSinceOffset }) =>
        matchesSearchText(topic, producerId, transactionalId) && (!showsOnlyOpen || openSinceOffset !== null),
    ),
  }
}
