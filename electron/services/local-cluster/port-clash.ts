/** Finds the running clusters of Loupe that have ports which another one needs. */
import { type Clock, waitUntil } from '#broker/base'
import type { PortClash, PortOwner } from '#contract/kafka/local-cluster'

const RETURN_WAIT = { timeoutMs: 60_000, intervalMs: 100 }

export interface WantedPorts {
  /** The user or a file has chosen them. */
  readonly fixed: readonly number[]
  /** Loupe has selected them, and can select others. */
  readonly selected: readonly number[]
}

/** `others` have all their open ports. Returns undefined if none of them is wanted. */
export function findPortClash(
  { fixed, selected }: WantedPorts,
  others: readonly PortOwner[],
): PortClash | undefined {
  const owners = others
    .map((owner) => ({
      ...owner,
      ports: owner.ports.filter((port) => fixed.includes(port) || selected.includes(port)),
    }))
    .filter(({ ports }) => ports.length > 0)
  if (owners.length === 0) return undefined
  const sentences = owners.map(({ name, ports, connectionId }) => {
    const subject = ports.length > 1 ? `The ports ${ports.join(', ')} belong` : `The port ${ports[0]} belongs`
    return `${subject} to ${name}${connectionId === null ? ', which "loupe cluster" runs' : ''}.`
  })
  return {
    owners,
    message: sentences.join(' '),
    canMove: !owners.some(({ ports }) => ports.some((port) => fixed.includes(port))),
  }
}

/**
 * A cluster that moves takes whatever is free, so it must wait while the owner of its ports is stopped for a snapshot.
 * Returns false if that owner does not return in time.
 */
export function waitForOwners(findClash: () => PortClash | undefined, clock: Clock): Promise<boolean> {
  const areOpen = () => !findClash()?.owners.some(({ isPaused }) => isPaused)
  return waitUntil(areOpen, { ...RETURN_WAIT, clock })
}
