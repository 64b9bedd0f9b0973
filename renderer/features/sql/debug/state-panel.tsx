import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Terminal } from 'lucide-react'
import { useMemo, useState } from 'react'
import type { StateRow, StateStore, StateSubject } from '#contract/kafka/stream-debug'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { HAS_RECORDS_META } from '../../../domain/records/use-masking.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { Button } from '../../../ui/button.tsx'
import { DataTable } from '../../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { newQueryLink } from '../query-tabs.ts'
import { textColumn, useRecordColumns } from './record-parts.tsx'

const POLL_INTERVAL_MS = 3_000
const TYPING_DELAY_MS = 300
const NO_ROWS: readonly StateRow[] = []
const recordOf = ({ record }: StateRow) => record

interface StatePanelProps {
  readonly subject: StateSubject
  readonly stores: readonly StateStore[]
  /** The panel starts with the store of this stage. */
  readonly stageId: string | null
  readonly hasFailed?: boolean
}

/** The rows of a store, by key. */
export function StatePanel({ subject, stores, stageId, hasFailed }: StatePanelProps) {
  const [choice, setChoice] = useState<{ readonly name: string; readonly stageId: string | null } | null>(
    null,
  )
  const chosen = stores.find(({ name }) => name === choice?.name && stageId === choice.stageId)
  const store = chosen ?? stores.find((other) => other.stageId === stageId) ?? stores.at(-1)
  return (
    <section className="sql-column" aria-label="State">
      <div className="sql-bar">
        <strong className="fill">State</strong>
        {store !== undefined && (
          <SelectField
            ariaLabel="Store"
            width={180}
            value={store.name}
            options={stores.map(({ name, label }) => ({ value: name, label }))}
            onChange={(name) => setChoice({ name, stageId })}
          />
        )}
      </div>
      {store === undefined ? (
        <EmptyState title="No state">Only tables, aggregations and joins store rows.</EmptyState>
      ) : hasFailed ? (
        <EmptyState title="The state is not loaded">The query loads it when it runs again.</EmptyState>
      ) : (
        <StoreRows key={store.name} subject={subject} store={store.name} />
      )}
    </section>
  )
}

function StoreRows({ subject, store }: { readonly subject: StateSubject; readonly store: string }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const [keyText, setKeyText] = useState('')
  const [key] = useDebouncedValue(keyText, TYPING_DELAY_MS)
  const { data, error, isPending } = useQuery({
    ...contractQuery(client, 'streamDebug.state', {
      connectionId,
      subject,
      store,
      key: key === '' ? null : key,
    }),
    meta: HAS_RECORDS_META,
    placeholderData: keepPreviousData,
    refetchInterval: 'queryId' in subject && POLL_INTERVAL_MS,
    gcTime: 0,
  })
  const rows = data?.rows ?? NO_ROWS
  const exporting = useAction({
    run: ({ client }) => client.streamDebug.exportState({ connectionId, subject, store }),
    onSuccess: ({ text }) => openPage(newQueryLink(connectionId, { engine: 'snapshot', draft: text })),
  })
  const recordColumns = useRecordColumns(rows, recordOf)
  const columns = useMemo(
    () => [
      ...recordColumns,
      ...(rows[0]?.closesAtMs ? [textColumn('Status', rows, describeWindow)] : []),
      textColumn('Partition', rows, ({ partition }) => String(partition)),
    ],
    [rows, recordColumns],
  )
  const problem = exporting.error ?? error
  return (
    <>
      <div className="sql-filter">
        <TextField
          isData
          ariaLabel="Look up a key"
          placeholder="Look up a whole key"
          value={keyText}
          onChange={setKeyText}
        />
      </div>
      <DataTable
        hidesColumns={false}
        label="Rows of the store"
        storageKey="ksql-state"
        rows={rows}
        rowKey={(row) => String(rows.indexOf(row))}
        columns={columns}
        isLoading={isPending}
        empty={
          <EmptyState title={key === '' ? 'The store is empty' : 'No such key'}>
            A state store keeps a window until its grace period ends. Older results are in the topic.
          </EmptyState>
        }
      />
      <div className="debug-note">
        {problem && <p role="alert">{errorMessage(problem)}</p>}
        <CaveatNotes caveats={data?.caveats} />
        <div>
          <Button
            icon={<Terminal size={13} />}
            isBusy={exporting.isPending}
            onClick={() => exporting.mutate()}
          >
            Query the store with SQL
          </Button>
        </div>
      </div>
    </>
  )
}

function describeWindow({ record: { window }, streamTimeMs, closesAtMs }: StateRow): string {
  if (streamTimeMs >= (closesAtMs ?? 0)) return 'Closed'
  return streamTimeMs < (window?.endMs ?? 0) || window?.startMs === window?.endMs ? 'Open' : 'In grace'
}
