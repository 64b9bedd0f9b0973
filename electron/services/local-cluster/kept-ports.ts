/**
 * Gives a local cluster the same ports at each start. A port is either fixed, by the user or by a Compose file, or Loupe
 * has selected it. Only the selected ones are stored, so that a port which leaves the file is free for Docker again.
 *
 * If another program has a selected port, the cluster borrows a free one for this run, and tries its own again at the
 * next start. The exception is the brokers of `local`, whose supervisor moves them for good (`portsToTry`).
 */
import {
  type ClusterServices,
  CONTAINER_LISTENER,
  type DeploymentAccess,
  SERVICE_NAMES,
} from '#broker/launch'
import { additionalClientListeners, type LocalCluster, withListenerPorts } from '#broker/server'
import { isPortFree, portsToTry } from '#broker/system'
import type { ClusterStateStore } from '../../store/cluster-state.ts'

export interface KeptPortsOptions {
  readonly state: ClusterStateStore
  readonly readRequestedPort: () => number
  /** The ports that other clusters keep. A first selection avoids them, so that all clusters can run together. */
  readonly listReserved?: () => readonly number[]
}

/** An open port. `isFixed` is false if Loupe has selected it. */
interface PortUse {
  readonly key: string
  readonly port: number
  readonly isFixed: boolean
}

export class KeptPorts {
  readonly #options: KeptPortsOptions

  constructor(options: KeptPortsOptions) {
    this.#options = options
  }

  get all(): Readonly<Record<string, number>> {
    const { requestedPort, ports } = this.#options.state.read()
    return requestedPort === this.#options.readRequestedPort() ? ports : {}
  }

  /** Sets the ports of the nodes, which must be stopped. */
  async assignToNodes(cluster: LocalCluster, deployment: DeploymentAccess | undefined): Promise<void> {
    const { host, port: firstPort } = cluster.options
    const kept = this.all
    const taken = new Set(listFilePorts(deployment))
    const reserved = this.#listReserved()
    const select = async (key: string, { usualPort = 0, bindHost = host } = {}) => {
      const others = usualPort === 0 ? [] : portsToTry(usualPort, { port: usualPort, brokerCount: 1 })
      for (const port of [kept[key] ?? [], others.filter((each) => !reserved.includes(each))].flat()) {
        if (taken.has(port) || !(await isPortFree({ host: bindHost, port }))) continue
        taken.add(port)
        return port
      }
      return 0
    }
    for (const node of cluster.nodes) {
      const { nodeId } = node
      node.metricsPort = await select(`metrics-${nodeId}`)
      if (!node.isBroker) continue
      if (firstPort === 0) node.port = await select(`broker-${nodeId}`)
      for (const { name, port: usualPort, bindHost = host, isFixed } of listListeners(cluster, nodeId)) {
        const port = isFixed ? usualPort : await select(`broker-${nodeId}/${name}`, { usualPort, bindHost })
        node.listenerPorts = { ...node.listenerPorts, [name]: port }
      }
    }
  }

  /** The options of `startServices`. */
  planServices(): { keptPorts: Readonly<Record<string, number>>; reservedPorts: readonly number[] } {
    return { keptPorts: this.all, reservedPorts: this.#listReserved() }
  }

  /**
   * Stores the ports of a running cluster, and returns a sentence about those that differ from the stored ones, or null.
   * `givenUp` are stored ports that the cluster does not try again.
   */
  store(running: RunningParts, givenUp: readonly number[] = []): string | null {
    const kept = this.all
    const uses = listPortUses(running)
    const selected = uses.filter(({ isFixed }) => !isFixed)
    const moved = selected.filter(({ key, port }) => (kept[key] ?? port) !== port)
    const isBorrowed = (key: string) =>
      !givenUp.includes(kept[key] ?? 0) &&
      !uses.some(({ port }) => port === kept[key]) &&
      !(running.cluster.options.port !== 0 && /^broker-\d+$/.test(key))
    this.#options.state.update({
      requestedPort: this.#options.readRequestedPort(),
      ports: Object.fromEntries(
        selected.map(({ key, port }) => [key, isBorrowed(key) ? (kept[key] ?? port) : port]),
      ),
    })
    if (moved.length === 0) return null
    const changes = moved.map(({ key, port }) => `${port} instead of ${kept[key]}`)
    return `Not all ports of the last start were free, so the cluster uses ${changes.join(', ')}.`
  }

  #listReserved(): number[] {
    return [...Object.values(this.all), ...(this.#options.listReserved?.() ?? [])]
  }
}

interface RunningParts {
  readonly cluster: LocalCluster
  readonly services: ClusterServices | null
  readonly deployment: DeploymentAccess | undefined
}

/** The ports that a file publishes for the brokers and the services. */
export function listFilePorts(deployment: DeploymentAccess | undefined): number[] {
  return [
    ...(deployment?.listeners ?? []).flatMap(({ brokers = [] }) => brokers.map(({ port }) => port)),
    ...Object.values(deployment?.servicePorts ?? {}),
  ].filter((port) => port > 0)
}

/** The ports at which users reach a cluster. Those between its nodes can change, because nobody else knows them. */
export function listPortUses({ cluster, services, deployment }: RunningParts): PortUse[] {
  const { port: firstPort, isPortStrict } = cluster.options
  const portOf = (url: string | undefined) => Number(/:(\d+)$/.exec(url ?? '')?.[1] ?? 0)
  return [
    ...cluster.brokers.flatMap(({ nodeId, port, listenerPorts }) => [
      { key: `broker-${nodeId}`, port, isFixed: isPortStrict && firstPort !== 0 },
      ...listListeners(cluster, nodeId).map(({ name, isFixed }) => ({
        key: `broker-${nodeId}/${name}`,
        port: listenerPorts[name] ?? 0,
        isFixed,
      })),
    ]),
    ...SERVICE_NAMES.flatMap((name) => [
      { key: name, port: portOf(services?.[name]?.url), isFixed: Boolean(deployment?.servicePorts[name]) },
      { key: `${name}/${CONTAINER_LISTENER}`, port: portOf(services?.[name]?.containerUrl), isFixed: false },
    ]),
    ...cluster.nodes.map(({ nodeId, metricsPort: port }) => ({
      key: `metrics-${nodeId}`,
      port,
      isFixed: false,
    })),
  ].filter(({ port }) => port > 0)
}

/** The listener for containers has a port in the options too, but that is only the first free one. */
function listListeners({ options }: LocalCluster, nodeId: number) {
  return withListenerPorts(additionalClientListeners(options), { nodeId, listenerPorts: {} }).map(
    (listener) => ({ ...listener, isFixed: listener.port !== 0 && listener.name !== CONTAINER_LISTENER }),
  )
}
