import { useQuery } from '@tanstack/react-query'
import { Pin } from 'lucide-react'
import { useState } from 'react'
import { matchesFilter } from '#broker/data'
import type { SqlRun } from '#contract/kafka/sql'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { Bytes, Count, Duration, Timestamp } from '../../domain/values/values.tsx'
import { useOpenPage } from '../../navigation/navigation.tsx'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable } from '../../ui/data-table/data-table.tsx'
import { Dialog, DialogFooter } from '../../ui/dialog.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Checkbox } from '../../ui/fields/text-field.tsx'
import { sqlQueries } from './queries.ts'
import { newQueryLink } from './query-tabs.ts'

const COLUMNS: readonly Column<SqlRun>[] = [
  {
    id: 'time',
    header: 'Time',
    width: 200,
    cell: (run) => <Timestamp ms={run.startedAtMs} form="full" />,
  },
  {
    id: 'text',
    header: 'Statement',
    width: 240,
    isFlexible: true,
    cell: ({ text }) => (
      <span className="mono truncate" title={text}>
        {text}
      </span>
    ),
  },
  {
    id: 'rows',
    header: 'Rows',
    width: 90,
    isNumeric: true,
    cell: (run) => <Count value={run.result?.rowCount ?? null} />,
  },
  {
    id: 'bytes',
    header: 'Read',
    width: 90,
    isNumeric: true,
    cell: (run) => <Bytes value={run.result?.readBytes ?? null} />,
  },
  {
    id: 'duration',
    header: 'Duration',
    width: 90,
    isNumeric: true,
    cell: (run) => <Duration ms={run.elapsedMs} />,
  },
  {
    id: 'result',
    header: 'Result',
    width: 230,
    cell: ({ error, isPinned, hasRows }) =>
      isPinned ? (
        <span className="row">
          <Pin size={12} />
          Pinned
        </span>
      ) : (
        <span className="truncate" title={error ?? undefined}>
          {error ?? (hasRows ? 'Stored' : 'No longer stored')}
        </span>
      ),
  },
]

export function HistoryDialog({ onClose }: { readonly onClose: () => void }) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { data = [], isPending } = useQuery(sqlQueries.history(useClient()))
  const [filter, setFilter] = useState('')
  const [isPinnedOnly, setIsPinnedOnly] = useState(false)
  const [activeRun, setActiveRun] = useState<SqlRun | null>(null)
  const runs = data.filter(
    (run) =>
      run.connectionId === connectionId && (run.isPinned || !isPinnedOnly) && matchesFilter(run.text, filter),
  )
  const openRun = ({ id, text, parameters, hasRows }: SqlRun) => {
    onClose()
    openPage(newQueryLink(connectionId, { draft: text, parameters, runIds: hasRows ? [id] : [] }))
  }
  return (
    <Dialog
      name="sql/history"
      isOpen
      title="History"
      width={1_080}
      onClose={onClose}
      footer={
        <DialogFooter
          confirmLabel="Open in a new tab"
          cancelLabel="Close"
          disabledReason={activeRun === null ? 'Select a run.' : null}
          onCancel={onClose}
          onConfirm={() => activeRun && openRun(activeRun)}
        />
      }
    >
      <div className="sql-history">
        <div className="row">
          <FilterBox width={320} label="Filter runs" value={filter} onChange={setFilter} />
          <Checkbox label="Only pinned results" isChecked={isPinnedOnly} onChange={setIsPinnedOnly} />
        </div>
        <DataTable
          label="Runs"
          storageKey="sql-history"
          rows={runs}
          rowKey={({ id }) => id}
          columns={COLUMNS}
          isLoading={isPending}
          copyText={({ text }) => text}
          rowTone={({ error }) => (error === null ? undefined : 'bad')}
          onOpen={openRun}
          onActiveChange={setActiveRun}
          empty={
            <EmptyState title="No runs">Each query that you run on this connection appears here.</EmptyState>
          }
        />
      </div>
    </Dialog>
  )
}
