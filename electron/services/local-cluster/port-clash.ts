/** Finds the running clusters of Loupe that have ports which another one needs. */
import type { PortClash, PortOwner } from '#contract/local-cluster'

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
