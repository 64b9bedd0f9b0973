import { useRef, useState } from 'react'
import { formatInteger, formatRateNumber, matchesFilter } from '#broker/data'
import type { Application, TopicUse } from '#broker/model'
import { FaultText } from '../../domain/clients/active-faults.tsx'
import { ClientLink, toVisibleText } from '../../domain/clients/client-links.tsx'
import { GroupLink, TopicLink } from '../../domain/topics/topic-link.tsx'
import { Timestamp } from '../../domain/values/values.tsx'
import { cx } from '../../lib/cx.ts'
import { useFilterText } from '../../navigation/use-filter-text.ts'
import { StateDot } from '../../ui/badge.tsx'
import { Sparkline } from '../../ui/charts/sparkline.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { FilterBox } from '../../ui/fields/filter-box.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Fold } from '../../ui/layout/fold.tsx'
import { PageScroll } from '../../ui/layout/page.tsx'
import { Name } from '../../ui/name/name.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { SEVERITY_TONES } from './finding-list.tsx'

const OBSERVED_HEADERS = [
  'Client id and software',
  '#Instances',
  'Writes',
  '#Written/s',
  'Reads',
  '#Read/s',
  'Traffic',
  'Errors',
  'Findings',
]
const MAX_LISTED_TOPICS = 2
const ROLES = [
  { value: 'all', label: 'All' },
  { value: 'writes', label: 'Writing' },
  { value: 'reads', label: 'Reading' },
] as const

export function ApplicationList({
  clients,
  isObserved,
}: {
  readonly clients: readonly Application[]
  readonly isObserved: boolean
}) {
  const [filterText, setFilterText] = useFilterText()
  const [role, setRole] = useState<(typeof ROLES)[number]['value']>('all')
  const element = useRef<HTMLDivElement>(null)
  const rows = clients.filter(
    (each) =>
      (role === 'all' || each[role].length > 0) &&
      [each.name, ...each.software, ...each.groups, listTopics([...each.writes, ...each.reads])].some(
        (text) => matchesFilter(text, filterText.trim()),
      ),
  )
  const connectedRows = rows.filter(({ isOwn, connectionCount }) => !isOwn && connectionCount > 0)
  const ownRows = rows.filter(({ isOwn }) => isOwn)
  const goneRows = rows.filter(({ isOwn, connectionCount }) => !isOwn && connectionCount === 0)
  const moveFocus = (step: number) => {
    const links = [...(element.current?.querySelectorAll<HTMLElement>('tbody th a') ?? [])]
    links[links.findIndex((link) => link === document.activeElement) + step]?.focus()
  }
  const renderTable = (label: string, applications: readonly Application[]) => (
    <PlainTable
      label={label}
      className={cx('client-table client-applications', isObserved && 'client-observed')}
      headers={isObserved ? OBSERVED_HEADERS : ['Client id', '#Members', 'Reads', 'Groups']}
    >
      {applications.map((each) =>
        isObserved ? (
          <ObservedRow key={each.name} application={each} />
        ) : (
          <MemberRow key={each.name} application={each} />
        ),
      )}
    </PlainTable>
  )
  return (
    <PageScroll>
      <div className="row client-filters">
        <FilterBox
          label="Filter applications"
          placeholder="Client id, topic, group or software"
          width={300}
          value={filterText}
          onChange={setFilterText}
          onFocusRows={() => moveFocus(1)}
        />
        {isObserved && <Segmented label="Role" value={role} options={ROLES} onChange={setRole} />}
      </div>
      <div
        ref={element}
        className="stack client-lists"
        role="presentation"
        onKeyDown={(event) => {
          if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
          event.preventDefault()
          moveFocus(event.key === 'ArrowDown' ? 1 : -1)
        }}
      >
        {rows.length === 0 ? (
          <EmptyState title="No application matches" />
        ) : (
          connectedRows.length > 0 && renderTable('Applications', connectedRows)
        )}
        {goneRows.length > 0 && (
          <Fold title={`No longer connected (${goneRows.length})`} startsOpen>
            {renderTable('No longer connected', goneRows)}
          </Fold>
        )}
        {ownRows.length > 0 && (
          <Fold
            title={`Loupe’s own clients (${ownRows.length})`}
            summary="Loupe observes only their writes. Fault rules never match them."
          >
            {renderTable('Own clients', ownRows)}
          </Fold>
        )}
      </div>
    </PageScroll>
  )
}

function ObservedRow({ application }: { readonly application: Application }) {
  const { name, software, instanceCount, writes, reads, groups, settings, errors, findings } = application
  const [finding] = findings
  const realError = errors.find(({ isInjected }) => !isInjected)
  return (
    <tr>
      <th scope="row" data-wraps>
        <ClientLink name={name} wraps />
        <small>
          {software.join(', ') || 'Software not reported'}
          {instanceCount === 0 && (
            <>
              , left <Timestamp ms={application.lastAtMs} form="ago" />
            </>
          )}
        </small>
      </th>
      <td data-numeric>{instanceCount || '–'}</td>
      <td data-wraps>
        <TopicNames uses={writes} />
        {writes.length > 0 && (
          <small>
            acks {settings.acks?.join(' and ')},{' '}
            {settings.idempotence?.includes('off') ? 'not idempotent' : 'idempotent'}
          </small>
        )}
      </td>
      <td data-numeric>{writes.length > 0 && formatRateNumber(application.writtenPerSec)}</td>
      <td data-wraps>
        <TopicNames uses={reads} />
        <small>
          <Name text={toVisibleText(groups.join(', '))} wraps />
        </small>
      </td>
      <td data-numeric>{reads.length > 0 && formatRateNumber(application.readPerSec)}</td>
      <td>
        <Sparkline values={application.trend} />
      </td>
      <td title={realError?.error} data-wraps>
        {formatInteger(errors.reduce((sum, { count }) => sum + count, 0))}
        {errors.length > 0 && (
          <small>
            {realError?.error.toLowerCase().replaceAll('_', ' ') ?? <FaultText>From fault rules</FaultText>}
          </small>
        )}
      </td>
      <td>
        {finding ? (
          <StateDot tone={SEVERITY_TONES[finding.severity]} label={finding.label} />
        ) : (
          <span className="muted">None</span>
        )}
        {findings.length > 1 && <small>{findings.length - 1} more</small>}
      </td>
    </tr>
  )
}

function MemberRow({
  application: { name, instanceCount, reads, groups },
}: {
  readonly application: Application
}) {
  return (
    <tr>
      <th scope="row" data-wraps>
        <Name text={toVisibleText(name)} wraps />
      </th>
      <td data-numeric>{instanceCount}</td>
      <td data-wraps>
        <TopicNames uses={reads} />
      </td>
      <td data-wraps>
        {groups.map((groupId) => (
          <div key={groupId}>
            <GroupLink groupId={groupId} wraps />
          </div>
        ))}
      </td>
    </tr>
  )
}

function TopicNames({ uses }: { readonly uses: readonly TopicUse[] }) {
  if (uses.length === 0) return '–'
  const names = listTopics(uses)
  return (
    <div title={names} data-csv={names}>
      {uses.slice(0, MAX_LISTED_TOPICS).map(({ topic }) => (
        <div key={topic}>
          <TopicLink name={topic} wraps />
        </div>
      ))}
      {uses.length > MAX_LISTED_TOPICS && (
        <small>{formatInteger(uses.length - MAX_LISTED_TOPICS)} more</small>
      )}
    </div>
  )
}

function listTopics(uses: readonly TopicUse[]): string {
  return uses.map(({ topic }) => topic).join(', ') || '–'
}
