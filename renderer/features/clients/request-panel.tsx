import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Play, Zap } from 'lucide-react'
import { useRef, useState } from 'react'
import { SECOND_MS } from '#broker/base'
import { formatBytes, formatInteger, matchesFilter, plural } from '#broker/data'
import { FAULT_APIS, type KeptRequest, MAX_LISTED_REQUESTS, type MessageContent } from '#broker/model'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { FaultText } from '../../domain/clients/active-faults.tsx'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { BrokerChip } from '../../domain/cluster/broker-chip.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage, LoadFailure } from '../../domain/requests/describe-error.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { StateDot } from '../../ui/badge.tsx'
import { Button } from '../../ui/button.tsx'
import type { TimeRange } from '../../ui/charts/time-series.ts'
import type { Column } from '../../ui/data-table/columns.ts'
import { DataTable, type DataTableHandle } from '../../ui/data-table/data-table.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Name } from '../../ui/name/name.tsx'
import { RecordLinks } from './finding-list.tsx'

interface RequestPanelProps {
  readonly client: string
  /** Null while the list follows the newest requests. */
  readonly heldPeriod: TimeRange | null
  readonly onHold: (period: TimeRange | null) => void
  readonly onFail: (request: KeptRequest) => void
}

const describeSubject = ({ topic, group, recordCount }: KeptRequest) =>
  toVisibleText([group, topic, recordCount > 0 && plural(recordCount, 'record')].filter(Boolean).join(', '))
const keyOf = ({ id }: KeptRequest) => id

const COLUMNS: readonly Column<KeptRequest>[] = [
  { id: 'time', header: 'Time', width: 118, cell: ({ atMs }) => <Timestamp ms={atMs} form="timeOfDay" /> },
  { id: 'broker', header: 'To', width: 44, cell: ({ brokerId }) => <BrokerChip id={brokerId} /> },
  { id: 'api', header: 'Request', width: 105, isAlwaysVisible: true, cell: ({ api }) => api },
  {
    id: 'about',
    header: 'About',
    width: 110,
    priority: 3,
    nameOf: describeSubject,
    cell: (request) => <Name text={describeSubject(request)} />,
  },
  {
    id: 'answer',
    header: 'Answer',
    width: 130,
    priority: 4,
    nameOf: ({ problem }) => problem,
    besideName: 24,
    cell: (request) => <AnswerText request={request} />,
  },
  {
    id: 'duration',
    header: 'ms',
    width: 60,
    isNumeric: true,
    cell: ({ durationMs }) => formatInteger(durationMs),
  },
]

export function RequestPanel({ client, heldPeriod, onHold, onFail }: RequestPanelProps) {
  const connectionId = useConnectionId()
  const [filterText, setFilterText] = useState('')
  const [scope, setScope] = useState<'all' | 'problems'>('all')
  const [selected, setSelected] = useState<KeptRequest | null>(null)
  const table = useRef<DataTableHandle>(null)
  const query = useQuery({
    ...contractQuery(useClient(), 'clients.requests', {
      connectionId,
      client,
      hasProblem: scope === 'problems',
      ...heldPeriod,
    }),
    refetchInterval: heldPeriod === null ? SECOND_MS : false,
    placeholderData: keepPreviousData,
  })
  const requests = query.data?.requests ?? []
  const rows = requests.filter((each) =>
    matchesFilter(`${each.api} ${describeSubject(each)} ${each.problem ?? ''}`, filterText),
  )
  const select = (request: KeptRequest | null) => {
    if (request === null || request.id === selected?.id) return
    setSelected(request)
    if (heldPeriod === null) onHold({ fromMs: 0, toMs: requests[0]?.atMs ?? request.atMs })
  }
  return (
    <div className="client-requests">
      <div>
        <header className="row">
          <h2>Requests</h2>
          <FilterBox
            label="Filter requests"
            placeholder="Request, topic or error"
            width="100%"
            value={filterText}
            onChange={setFilterText}
            onFocusRows={() => table.current?.focus()}
          />
          <Segmented
            label="Requests to show"
            value={scope}
            onChange={setScope}
            options={[
              { value: 'all', label: 'All' },
              { value: 'problems', label: 'Problems' },
            ]}
          />
          {requests.length === MAX_LISTED_REQUESTS && (
            <small className="nowrap">Newest {MAX_LISTED_REQUESTS}</small>
          )}
          {heldPeriod && (
            <Button isSmall icon={<Play size={12} />} onClick={() => onHold(null)}>
              Follow
            </Button>
          )}
        </header>
        <DataTable
          ref={table}
          label="Requests"
          storageKey="client-requests"
          rows={rows}
          rowKey={keyOf}
          columns={COLUMNS}
          isSorted
          isLoading={query.isPending}
          onActiveChange={select}
          onPreview={() => onHold(null)}
          error={query.isError ? <LoadFailure what="the requests" error={query.error} /> : undefined}
          empty={
            <EmptyState title="No requests">
              Each broker keeps only its newest requests. For older periods, only the counts are kept.
            </EmptyState>
          }
        />
      </div>
      <div>
        {selected ? (
          <RequestContent client={client} request={selected} onFail={onFail} />
        ) : (
          <EmptyState title="Select a request to decode it" />
        )}
      </div>
    </div>
  )
}

function AnswerText({ request: { problem, ruleId } }: { readonly request: KeptRequest }) {
  if (problem === null) return <span className="muted">OK</span>
  return ruleId === null ? (
    <StateDot tone="bad" label={problem} />
  ) : (
    <FaultText>
      {problem}, rule {ruleId}
    </FaultText>
  )
}

function RequestContent({
  client,
  request,
  onFail,
}: Pick<RequestPanelProps, 'client' | 'onFail'> & { readonly request: KeptRequest }) {
  const [form, setForm] = useState<'fields' | 'bytes'>('fields')
  const query = useQuery({
    ...contractQuery(useClient(), 'clients.requests', {
      connectionId: useConnectionId(),
      client,
      id: request.id,
    }),
    refetchInterval: false,
  })
  const content = query.data?.requests[0]?.content
  const renderMessage = (message: MessageContent | null) => {
    if (message === null)
      return <p className="muted">Not stored: it did not exist, may contain a secret, or is too large.</p>
    if (form === 'bytes' || message.fields.length === 0)
      return <p className="mono">{message.hex.replace(/../g, '$& ') || 'No bytes, or hidden by masking.'}</p>
    return message.fields.map(({ depth, name, value }, index) => (
      <div className="mono client-field" key={`${name} ${index}`} style={{ paddingLeft: depth * 10 }}>
        <span>{name}:</span> {toVisibleText(value)}
      </div>
    ))
  }
  return (
    <>
      <header className="row">
        <h2 className="nowrap">
          {request.api} v{request.version}
        </h2>
        <small className="fill truncate">{toVisibleText(request.clientId)}</small>
        <Segmented
          label="Form of the request"
          value={form}
          onChange={setForm}
          options={[
            { value: 'fields', label: 'Fields' },
            { value: 'bytes', label: 'Bytes' },
          ]}
        />
        {FAULT_APIS.has(request.api) && (
          <Button isSmall icon={<Zap size={12} />} onClick={() => onFail(request)}>
            Fail one like this
          </Button>
        )}
      </header>
      <div className="client-messages" role="group" aria-label="Decoded request" tabIndex={0}>
        <p className="row">
          <AnswerText request={request} />
          <RecordLinks records={request.records} />
          {request.recordCount > 0 && <small>Keys and values are not stored</small>}
        </p>
        {content && (
          <>
            <div>
              <b>Request</b> <span className="muted">{formatBytes(request.sizeBytes)}</span>
              {renderMessage(content.request)}
            </div>
            <div>
              <b>Answer</b> <span className="muted">after {request.durationMs} ms</span>
              {renderMessage(content.response)}
            </div>
          </>
        )}
        {!content && !query.isPending && (
          <p>{query.isError ? errorMessage(query.error) : 'The broker no longer keeps this request.'}</p>
        )}
      </div>
    </>
  )
}
