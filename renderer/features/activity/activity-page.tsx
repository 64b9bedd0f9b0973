import { useDebouncedValue } from '@mantine/hooks'
import { useCallback, useRef, useState } from 'react'
import { DAY_MS } from '#broker/base'
import { formatInteger, plural } from '#broker/data'
import { ActivityFilter } from '#contract/app/activity'
import { useClient } from '../../bridge/client-context.tsx'
import { useLatest } from '../../bridge/use-stream.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { LoadFailure } from '../../domain/requests/describe-error.tsx'
import { asText } from '../../lib/local-store.ts'
import { nowMs } from '../../lib/now.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { Page } from '../../ui/layout/page.tsx'
import { StatusBarText, setInspectorOpen } from '../../ui/layout/slots.tsx'
import { activityColumns } from './columns.tsx'
import { dayHeading } from './day-heading.ts'
import { EntryInspector } from './entry-inspector.tsx'
import { JobRows } from './job-rows.tsx'
import './activity.css'

/** The search is debounced by this delay, because each search reads the whole activity log. */
const SEARCH_DEBOUNCE_MS = 150

const PERIODS = [
  { value: '1', label: 'Last day' },
  { value: '7', label: 'Last 7 days' },
  { value: '30', label: 'Last 30 days' },
  { value: 'all', label: 'Always' },
] as const

type Period = (typeof PERIODS)[number]['value']

const ALL_CONNECTIONS = 'all'

const parseEntryKind = (value: unknown) => ActivityFilter.shape.show.safeParse(value).data ?? null
const parsePeriod = (value: unknown) => PERIODS.find((period) => period.value === value)?.value ?? null

/** Shows the running jobs and, below them, a log of all cluster changes and finished jobs. */
export function ActivityPage() {
  const { profiles } = useConnections()
  const { timeZone } = useSettings().settings
  const [search, setSearch] = usePageState('search', '', asText)
  const [show, setEntryKind] = usePageState<ActivityFilter['show']>('show', 'all', parseEntryKind)
  const [selectedConnectionId, setSelectedConnectionId] = usePageState('connection', ALL_CONNECTIONS, asText)
  const [period, setPeriod] = usePageState<Period>('period', '7', parsePeriod)
  const [activeId, setActiveId] = useState<number | null>(null)
  const tableRef = useRef<DataTableHandle>(null)
  const connectionId = profiles.find(({ id }) => id === selectedConnectionId)?.id ?? null
  const [debouncedSearch] = useDebouncedValue(search, SEARCH_DEBOUNCE_MS)
  const activityLog = useActivityLog({ search: debouncedSearch, show, connectionId, period })
  const entries = activityLog.latest?.entries ?? []
  const failedCount = activityLog.latest?.failedCount ?? 0
  const failedLabel = activityLog.latest?.entries.some(({ doubt }) => doubt) ? 'Failed or unknown' : 'Failed'
  const activeEntry = entries.find(({ id }) => id === activeId)
  const getSelectEntryAction = (id: number) =>
    entries.some((entry) => entry.id === id) ? () => tableRef.current?.activate(String(id)) : null
  return (
    <Page title="Activity" summary="Jobs, and changes made with Loupe">
      <JobRows />
      <div className="page-toolbar activity-toolbar">
        <FilterBox
          label="Search the activity log"
          placeholder="Search names, values, commands and errors"
          value={search}
          onChange={setSearch}
        />
        <Segmented
          label="Entries"
          value={show}
          onChange={setEntryKind}
          options={[
            { value: 'all', label: 'All' },
            { value: 'changes', label: 'Changes' },
            { value: 'jobs', label: 'Jobs' },
            {
              value: 'failed',
              label: failedCount === 0 ? 'Failed' : `${failedLabel} ${formatInteger(failedCount)}`,
            },
          ]}
        />
        <SelectField
          ariaLabel="Connection"
          width={160}
          value={connectionId ?? ALL_CONNECTIONS}
          onChange={setSelectedConnectionId}
          options={[
            { value: ALL_CONNECTIONS, label: 'All connections' },
            ...profiles.map(({ id, name }) => ({ value: id as string, label: name })),
          ]}
        />
        <SelectField ariaLabel="Period" width={120} value={period} onChange={setPeriod} options={PERIODS} />
      </div>
      <DataTable
        ref={tableRef}
        label="Activity log"
        rows={entries}
        rowKey={({ id }) => String(id)}
        columns={activityColumns}
        headingOf={({ timeMs }) => dayHeading(timeMs, { nowMs: nowMs(), timeZone })}
        storageKey="activity"
        isLoading={activityLog.latest === undefined && activityLog.error === null}
        error={
          activityLog.error !== null && activityLog.latest === undefined ? (
            <LoadFailure what="The activity log" error={activityLog.error} onRetry={activityLog.restart} />
          ) : undefined
        }
        empty={
          <EmptyState title="No entry">Changes to clusters and finished jobs are listed here.</EmptyState>
        }
        copyText={({ command, objectName }) => command ?? objectName}
        onActiveChange={(entry) => {
          setActiveId(entry?.id ?? null)
          if (entry !== null) setInspectorOpen(true)
        }}
      />
      {activeEntry !== undefined && (
        <EntryInspector
          key={activeEntry.id}
          entry={activeEntry}
          entries={entries}
          getSelectEntryAction={getSelectEntryAction}
        />
      )}
      {activityLog.latest !== undefined && (
        <StatusBarText>
          <span>
            {entries.length < activityLog.latest.matchCount
              ? `Newest ${formatInteger(entries.length)} of ${formatInteger(activityLog.latest.matchCount)} entries`
              : plural(entries.length, 'entry', 'entries')}
          </span>
          <span>Kept on this computer</span>
        </StatusBarText>
      )}
    </Page>
  )
}

function useActivityLog({
  search,
  show,
  connectionId,
  period,
}: Omit<ActivityFilter, 'sinceMs'> & { readonly period: Period }) {
  const client = useClient()
  const openStream = useCallback(
    (signal: AbortSignal) => {
      const sinceMs = period === 'all' ? null : nowMs() - Number(period) * DAY_MS
      return client.activity.watch({ search, show, connectionId, sinceMs }, { signal })
    },
    [client, search, show, connectionId, period],
  )
  return useLatest(openStream)
}
