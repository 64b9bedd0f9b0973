import { Rows3, Server, Users } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { AccessReport, AccessRow, Right } from '#contract/kafka/access'
import { describeAbilities, formatPattern } from '#logic/access/access-text'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { Button } from '../../ui/button.tsx'
import { Fold } from '../../ui/layout/fold.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'

/** Further rows appear on request. */
const MAX_FIRST_ROWS = 12
const MAX_NAMES = 200

/** Lists the rights of the login on topics, on groups and on the cluster. */
export function RightsTable({ report }: { readonly report: AccessReport }) {
  const { name } = useConnection()
  return (
    <PlainTable label="What this login may do" className="access-rights">
      <RowGroup
        type="topic"
        heading={
          <>
            <Rows3 size={14} aria-hidden="true" /> Topics
          </>
        }
        rows={report.topics}
      />
      <RowGroup
        type="group"
        heading={
          <>
            <Users size={14} aria-hidden="true" /> Groups
          </>
        }
        rows={report.groups}
      />
      <tbody>
        <tr>
          <th scope="row">
            <span className="row">
              <Server size={14} aria-hidden="true" /> Cluster
            </span>
          </th>
          <td data-wraps>{name}</td>
          <td data-numeric className="muted">
            {plural(report.brokerCount, 'broker')}
          </td>
          <Abilities type="cluster" operations={report.clusterOperations} />
        </tr>
      </tbody>
    </PlainTable>
  )
}

function RowGroup({
  type,
  heading,
  rows,
}: {
  readonly type: Right['resourceType']
  readonly heading: ReactNode
  readonly rows: readonly AccessRow[]
}) {
  const [showsAll, setShowsAll] = useState(false)
  const visibleRows = showsAll ? rows : rows.slice(0, MAX_FIRST_ROWS)
  const head = (
    <th scope="rowgroup">
      <span className="row">{heading}</span>
    </th>
  )
  return (
    <tbody>
      {rows.length === 0 && (
        <tr>
          {head}
          <td colSpan={3} className="muted">
            This login cannot see any {type}.
          </td>
        </tr>
      )}
      {visibleRows.map((row, index) => (
        <tr key={formatPattern(row)}>
          {index === 0 ? head : <td />}
          <td data-wraps className="mono">
            <RowName row={row} />
          </td>
          <td data-numeric className="muted">
            {plural(row.names.length, type)}
          </td>
          <Abilities type={type} operations={row.operations} />
        </tr>
      ))}
      {visibleRows.length < rows.length && (
        <tr>
          <td />
          <td colSpan={3}>
            <Button variant="quiet" isSmall onClick={() => setShowsAll(true)}>
              {formatInteger(rows.length - visibleRows.length)} more
            </Button>
          </td>
        </tr>
      )}
    </tbody>
  )
}

function RowName({ row }: { readonly row: AccessRow }) {
  if (!row.isPrefix) return row.name
  return (
    <Fold title={formatPattern(row)}>
      <ul className="secondary">
        {row.names.slice(0, MAX_NAMES).map((name) => (
          <li key={name}>{name}</li>
        ))}
        {row.names.length > MAX_NAMES && <li>and {formatInteger(row.names.length - MAX_NAMES)} more</li>}
      </ul>
    </Fold>
  )
}

function Abilities({
  type,
  operations,
}: {
  readonly type: Right['resourceType']
  readonly operations: AccessRow['operations']
}) {
  return (
    <td data-wraps>
      {operations === null ? (
        <span className="muted">Unknown. The brokers do not report this permission.</span>
      ) : (
        <>
          <span className="muted">You may</span> {describeAbilities(type, operations)}.
        </>
      )}
    </td>
  )
}
