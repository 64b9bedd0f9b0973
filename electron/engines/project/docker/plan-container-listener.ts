/** Chooses the address and the ports of the listener for containers. */
import { type ContainerOptions, standInPortOf } from '#broker/launch'
import { findPortRange } from '#broker/system'
import { refuse } from '../local-files.ts'
import type { DockerPlan } from './docker-plan.ts'
import { findDockerBridge } from './find-docker-bridge.ts'
import { hasHiddenAddress } from './plan-override.ts'

/** Other projects publish these ports, and the app's first cluster listens on them. */
const RESERVED_PORTS: readonly number[] = [9_092, 9_093, 9_094]

interface Choices {
  readonly containers?: ContainerOptions | undefined
  readonly hasFreePorts?: boolean | undefined
  readonly expectsContainers?: boolean | undefined
}

interface Ports {
  readonly brokerCount: number
  /** The port of the first broker for this machine. */
  readonly filePort: number
  /** The port at which the containers of the file expect the first broker. */
  readonly innerPort: number
  readonly usedPorts: readonly number[]
}

/** @throws AppError with code `invalid-input`. */
export async function planContainerListener(
  docker: DockerPlan,
  { containers = {}, hasFreePorts = false, expectsContainers = false }: Choices,
  { brokerCount: count, filePort, innerPort, usedPorts }: Ports,
): Promise<ContainerOptions & { readonly port: number }> {
  const hasClients = expectsContainers && docker.clients.length > 0
  const options = {
    ...containers,
    bindHost: containers.bindHost ?? (hasClients ? findDockerBridge() : undefined),
  }
  if (options.port !== undefined || hasFreePorts) return { ...options, port: options.port ?? 0 }
  const host = options.bindHost ?? '127.0.0.1'
  const overlaps = (first: number) =>
    [...usedPorts, ...RESERVED_PORTS].some((port) => port >= first && port < first + count)
  const findFrom = (firstPort: number) =>
    findPortRange(host, { firstPort, count }).catch(() =>
      refuse(
        `Containers cannot connect, because ${host} is not an address of this machine. Start Docker first, or choose another address.`,
      ),
    )
  // An address inside an image cannot be changed, but its host name can be pointed at this machine.
  const needsInnerPort = hasClients && !overlaps(innerPort) && hasHiddenAddress(docker)
  if (needsInnerPort && (await findFrom(innerPort)) === innerPort) return { ...options, port: innerPort }
  let firstPort = standInPortOf(filePort)
  while (overlaps(firstPort)) firstPort += 100
  const port = await findFrom(firstPort)
  return { ...options, port: overlaps(port) ? 0 : port }
}
