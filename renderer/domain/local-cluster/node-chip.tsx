import type { LocalNode } from '#contract/kafka/local-cluster'
import { BrokerChip } from '../cluster/broker-chip.tsx'
import { nodeName } from './node-name.ts'
import '../domain.css'

export interface NodeChipProps {
  readonly id: number
  readonly role: LocalNode['role']
  readonly isDown?: boolean
}

/** Shows a node id of the local cluster as a chip. Each broker has a colour; controllers are grey. */
export function NodeChip({ id, role, isDown = false }: NodeChipProps) {
  if (role !== 'controller') return <BrokerChip id={id} state={isDown ? 'offline' : 'inSync'} />
  const description = `${nodeName({ id, role })}${isDown ? ', offline' : ''}`
  return (
    <span
      className={isDown ? 'controller-chip controller-chip--down' : 'controller-chip'}
      title={description}
    >
      <span aria-hidden="true">{id}</span>
      <span className="visually-hidden">{description}</span>
    </span>
  )
}
