/**
 * Makes a local cluster reachable from containers. In a container, 127.0.0.1 is the container itself. Containers
 * therefore get a listener of their own, which advertises the name under which they reach this machine.
 */
import { isLoopbackAddress } from '../base/index.ts'
import { additionalClientListeners, type ListenerSettings, type LocalCluster } from '../server/index.ts'
import { CONTAINER_PORT_OFFSET } from '../system/index.ts'

/** The name of the listener for containers. */
export const CONTAINER_LISTENER = 'CONTAINERS'

const DEFAULT_CONTAINER_HOST = 'host.docker.internal'

/** Leaves room for the ports of nine brokers. */
const MAX_FIRST_PORT = 65_527

/** How containers reach the cluster. */
export interface ContainerOptions {
  /** The name or address under which a container reaches this machine. Default: `host.docker.internal`. */
  readonly advertisedHost?: string | undefined
  /**
   * The IPv4 address to listen on. Default: 127.0.0.1, to which Docker Desktop forwards. With Docker Engine on Linux, use
   * the address of the bridge, usually 172.17.0.1. Everyone who reaches this address reaches the cluster.
   */
  readonly bindHost?: string | undefined
  /** Port of broker 1. The other brokers use the next ports. Default: the cluster's port plus 10,000, or free ports. */
  readonly port?: number | undefined
}

/** The addresses to use in a container. */
export interface ContainerAddresses {
  /** `host:port` of all brokers, separated by commas. */
  readonly bootstrap: string
  /** Undefined if no schema registry was started. */
  readonly schemaRegistry: string | undefined
}

/** Returns the listener for containers. `first` describes the cluster's first listener. */
export function createContainerListener(
  { advertisedHost = DEFAULT_CONTAINER_HOST, bindHost, port }: ContainerOptions,
  first: Pick<ListenerSettings, 'protocol' | 'port'>,
) {
  return {
    name: CONTAINER_LISTENER,
    protocol: first.protocol,
    port: port ?? defaultContainerPort(first.port),
    advertisedHost,
    bindHost,
  }
}

/** Returns the first port for containers of a cluster whose first broker uses `clusterPort`. 0 selects free ports. */
export function defaultContainerPort(clusterPort: number): number {
  const port = clusterPort + CONTAINER_PORT_OFFSET
  return clusterPort === 0 || port > MAX_FIRST_PORT ? 0 : port
}

/** Returns the hosts of the listener for containers, or undefined if the cluster has no such listener. */
export function containerHostsOf({ options }: LocalCluster) {
  const listener = additionalClientListeners(options).find(({ name }) => name === CONTAINER_LISTENER)
  return (
    listener && {
      advertisedHost: listener.advertisedHost ?? options.host,
      bindHost: listener.bindHost ?? options.host,
    }
  )
}

/** Returns the addresses of a running cluster for containers, or undefined if it has no listener for them. */
export function containerAddressesOf(
  cluster: LocalCluster,
  services: { readonly schemaRegistry?: { readonly containerUrl: string | undefined } } | null,
): ContainerAddresses | undefined {
  const hosts = containerHostsOf(cluster)
  if (hosts === undefined) return undefined
  const ports = cluster.brokers.flatMap(({ listenerPorts }) => listenerPorts[CONTAINER_LISTENER] ?? [])
  return {
    bootstrap: ports.map((port) => `${hosts.advertisedHost}:${port}`).join(','),
    schemaRegistry: services?.schemaRegistry?.containerUrl,
  }
}

/** Returns a warning for each listener that binds to an address other than loopback. */
export function exposureWarnings({ options }: LocalCluster): readonly string[] {
  return additionalClientListeners(options).flatMap(({ name, protocol, bindHost = options.host }) => {
    if (isLoopbackAddress(bindHost)) return []
    const effect =
      options.security === null
        ? 'can read, change and delete all data without a password'
        : `can connect with ${protocol}`
    return `Warning: the listener ${name} binds to ${bindHost}. Everyone who reaches this address ${effect}.`
  })
}
