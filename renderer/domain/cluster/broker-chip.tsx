import type { CSSProperties } from 'react'
import { cx } from '../../lib/cx.ts'
import '../domain.css'

export type ReplicaState = 'inSync' | 'outOfSync' | 'offline'

export interface BrokerChipProps {
  readonly id: number
  /** Style of the chip: solid for in sync, outlined for out of sync, crossed out for offline. */
  readonly state?: ReplicaState
  readonly isLeader?: boolean
}

const STATE_LABELS: Readonly<Record<ReplicaState, string>> = {
  inSync: 'in sync',
  outOfSync: 'out of sync',
  offline: 'offline',
}

/** Shows a broker id in the colour that is assigned to that broker. The style shows the state of the replica. */
export function BrokerChip({ id, state: knownState, isLeader }: BrokerChipProps) {
  const state = knownState ?? 'inSync'
  const description = `Broker ${id}${isLeader === true ? ', leader' : ''}${knownState ? `, ${STATE_LABELS[state]}` : ''}`
  return (
    <span
      className={cx('broker-chip', `broker-chip--${state}`, isLeader === true && 'broker-chip--leader')}
      style={{ '--broker': brokerColor(id) } as CSSProperties}
      title={description}
      data-csv={state === 'inSync' ? id : `${id} (${STATE_LABELS[state]})`}
    >
      <span aria-hidden="true">{id}</span>
      <span className="visually-hidden">{description}</span>
    </span>
  )
}

export interface ReplicaChipsProps {
  readonly replicas: readonly number[]
  readonly inSyncReplicas: readonly number[]
  readonly offlineReplicas: readonly number[]
  readonly leaderId: number
}

/** The replicas of a partition, in assignment order. */
export function ReplicaChips({ replicas, inSyncReplicas, offlineReplicas, leaderId }: ReplicaChipsProps) {
  return (
    <span className="broker-chips">
      {replicas.map((id) => (
        <BrokerChip
          key={id}
          id={id}
          isLeader={id === leaderId}
          state={
            offlineReplicas.includes(id) ? 'offline' : inSyncReplicas.includes(id) ? 'inSync' : 'outOfSync'
          }
        />
      ))}
    </span>
  )
}

/** Returns the colour of a broker. The broker id selects one of nine colours. */
export function brokerColor(id: number): string {
  return `var(--cat-${(((id - 1) % 9) + 9) % 9})`
}
