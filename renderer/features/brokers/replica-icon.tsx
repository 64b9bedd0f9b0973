import type { CSSProperties } from 'react'
import { brokerColor } from '../../domain/cluster/broker-chip.tsx'
import type { ReplicaCell, ReplicaRole } from './replica-map.ts'

const ROLE_LABELS: Readonly<Record<ReplicaRole, string>> = {
  leader: 'leader',
  inSync: 'in sync',
  outOfSync: 'out of sync',
  offline: 'offline',
  none: 'no replica',
}

/**
 * Shows the state of a broker's replica as a shape: a square for the leader, a filled circle for an in-sync
 * replica, a ring for an out-of-sync replica, and a cross for an offline replica.
 */
export function ReplicaIcon({ brokerId, cell }: { readonly brokerId: number; readonly cell: ReplicaCell }) {
  const { role, isPreferred, isDownLeader } = cell
  const description = [
    isDownLeader ? 'leader, offline' : ROLE_LABELS[role],
    ...(isPreferred ? ['preferred leader'] : []),
  ].join(', ')
  return (
    <span
      className="replica"
      data-role={role}
      data-preferred={isPreferred ? '' : undefined}
      style={{ '--broker': brokerColor(brokerId) } as CSSProperties}
      title={`Broker ${brokerId}: ${description}`}
    >
      <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
        <RoleShape role={role} isDownLeader={isDownLeader} />
      </svg>
      <span className="visually-hidden">{description}</span>
    </span>
  )
}

function RoleShape({ role, isDownLeader }: { readonly role: ReplicaRole; readonly isDownLeader: boolean }) {
  switch (role) {
    case 'leader':
      return <rect className="replica-fill" x="1.5" y="1.5" width="13" height="13" rx="2" />
    case 'inSync':
      return <circle className="replica-fill" cx="8" cy="8" r="4" />
    case 'outOfSync':
      return <circle className="replica-ring" cx="8" cy="8" r="4" />
    case 'offline':
      return (
        <>
          {isDownLeader && <rect className="replica-cross" x="1.5" y="1.5" width="13" height="13" rx="2" />}
          <path className="replica-cross" d="M4.5 4.5l7 7M11.5 4.5l-7 7" />
        </>
      )
    case 'none':
      return null
  }
}

/** Explains the shapes of the replica map. */
export function ReplicaLegend() {
  return (
    <span className="replica-legend">
      {LEGEND.map(([label, cell]) => (
        <span key={label} className="row" aria-hidden="true">
          <ReplicaIcon brokerId={1} cell={cell} />
          {label}
        </span>
      ))}
    </span>
  )
}

const LEGEND: readonly (readonly [string, ReplicaCell])[] = [
  ['leader', { role: 'leader', isPreferred: false, isDownLeader: false }],
  ['in sync', { role: 'inSync', isPreferred: false, isDownLeader: false }],
  ['out of sync', { role: 'outOfSync', isPreferred: false, isDownLeader: false }],
  ['offline', { role: 'offline', isPreferred: false, isDownLeader: false }],
  ['preferred', { role: 'inSync', isPreferred: true, isDownLeader: false }],
]
