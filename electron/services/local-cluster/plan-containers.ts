import { type ContainerOptions, defaultContainerPort } from '#broker/launch'
import { findPortRange } from '#broker/system'
import { AppError } from '#contract/errors'

/** Selects free ports for containers. @throws AppError with code `invalid-input` if `bindHost` cannot be bound. */
export async function planContainers(
  bindHost: string,
  { port, brokerCount }: { readonly port: number; readonly brokerCount: number },
): Promise<ContainerOptions> {
  const firstPort = defaultContainerPort(port)
  try {
    return { bindHost, port: await findPortRange(bindHost, { firstPort, count: brokerCount }) }
  } catch (error) {
    throw new AppError(
      'invalid-input',
      `Containers cannot connect, because ${bindHost} is not an address of this machine. Start Docker first, or choose another address.`,
      { cause: error },
    )
  }
}
