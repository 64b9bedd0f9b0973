import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { matchesFilter } from '#broker/data'
import { type ConnectorLogEntry } from '#contract/kafka/connect'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { Timestamp } from '../../domain/values/values.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { POLL_INTERVAL_MS, useConnectCluster } from './connect-cluster.ts'
import { ConnectFailure } from './connect-failure.tsx'

export function useHistory(connector: string) {
  return useQuery({
    ...contractQuery(useClient(), 'connect.history', { ...useConnectCluster(), connector }),
    refetchInterval: POLL_INTERVAL_MS,
  })
}

export function LogTab({ name }: { readonly name: string }) {
  const query = useHistory(name)
  const [filterText, setFilterText] = useState('')
  if (query.data === undefined) return query.isError && <ConnectFailure what="The log" query={query} />
  if (query.data === null)
    return (
      <EmptyState title="No log">
        This worker does not expose its log. Read the log on the worker's machine.
      </EmptyState>
    )
  const entries = query.data.log.filter(({ level, text }) =>
    matchesFilter(`${level} ${text}`, filterText.trim()),
  )
  return (
    <>
      <div className="page-toolbar">
        <FilterBox label="Filter the log" value={filterText} onChange={setFilterText} />
        <span className="muted nowrap">The newest 500 entries since the worker started</span>
        <CopyButton
          what="log"
          text={entries
            .map(({ timeMs, level, text }) => `${new Date(timeMs).toISOString()} ${level} ${text}`)
            .join('\n')}
        />
      </div>
      <PageScroll>
        <LogTable entries={entries} />
      </PageScroll>
    </>
  )
}

/** Shows the newest entry first. */
export function LogTable({ entries }: { readonly entries: readonly ConnectorLogEntry[] }) {
  if (entries.length === 0) return <p className="muted">No entries.</p>
  return (
    <PlainTable label="Log" headers={['Time', 'Task', 'What happened']}>
      {[...entries.entries()].reverse().map(([position, { timeMs, taskId, level, text }]) => (
        <tr key={position}>
          <td>
            <Timestamp ms={timeMs} form="short" />
          </td>
          <td>{taskId}</td>
          <td data-wraps>
            <div className="connector-finding connector-trace">
              {(level === 'ERROR' || level === 'WARN') && (
                <StateDot tone={level === 'ERROR' ? 'bad' : 'notice'} label={level} isLabelHidden />
              )}
              {text}
            </div>
          </td>
        </tr>
      ))}
    </PlainTable>
  )
}
