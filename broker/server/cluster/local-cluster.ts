/**
 * The supervisor of the local cluster. It runs the controllers and one to nine brokers. Each node runs in its own
 * thread or process, and has its own directory and port. The supervisor starts, stops and kills nodes, adds and removes
 * brokers, simulates faults and reports the state. It communicates with the nodes only through control messages, and
 * does not access their partition logs. All operations on nodes are in this one class, because their order matters.
 */
import { assert, describeError, type LogRecord } from '../../base/index.ts'
import { formatNames } from '../../data/index.ts'
import { findFreePorts, portsToTry } from '../../system/index.ts'
import {
  checkAction,
  checkFreezeDuration,
  checkLatency,
  checkNodeGroups,
  checkRackDelay,
  type NodeAction,
  requireRack,
} from './action-arguments.ts'
import { selectBrokerIds } from './broker-ids.ts'
import { type BrokerRemoval, removeBroker } from './broker-removal.ts'
import { checkRemovable } from './check-removable.ts'
import { ClusterFaults } from './cluster-faults.ts'
import { ClusterLog, type ClusterLogLine } from './cluster-log.ts'
import type { NodeRole } from './control-messages.ts'
import { FIRST_CONTROLLER_ID, MAX_CONTROLLERS, resolveControllerLayout } from './controller-layout.ts'
import { DataDirectory } from './data-directory.ts'
import type { LocalClusterOptions, OpenOptions } from './local-cluster-options.ts'
import { NodeHandle, NodeStartError } from './node-handle.ts'
import { listenerServersOf } from './node-security.ts'
import { findQuorumLeader, hasQuorum, noControllerError, type QuorumLeader } from './quorum.ts'
import { STALL_MESSAGES, StallWatch } from './stall-watch.ts'
import { createStartMessage } from './start-message.ts'

/** Maximum number of brokers in a local cluster. */
export const MAX_BROKERS = 9

/** The state of the cluster. In the state `degraded`, a node is not running, or a running broker is fenced. */
export type ClusterState = 'stopped' | 'starting' | 'running' | 'degraded' | 'stopping' | 'failed'

/** A local cluster and its data directory. */
export class LocalCluster {
  readonly options: LocalClusterOptions
  readonly directory: DataDirectory
  readonly stalls = new StallWatch()
  readonly #nodes = new Map<number, NodeHandle>()
  readonly #changeListeners = new Set<() => void>()
  readonly #log = new ClusterLog()
  readonly #faults: ClusterFaults
  #latestRemoval: BrokerRemoval | null = null
  /** The broker removal that is in progress, or null. */
  #activeRemoval: { readonly nodeId: number; readonly cancel: () => void } | null = null
  readonly #canChangePorts: boolean
  /** Port of broker 1. The other brokers use the next ports. 0 selects free ports. */
  #firstBrokerPort: number
  #startupDurationMs: number | null = null
  /** Counts calls to `stop`, so that a start in progress can detect that it was cancelled. */
  #stopCount = 0
  #stopPromise: Promise<void> | null = null

  /** Locks the data directory. Does not start any node. @throws DataDirectoryError if the directory cannot be used. */
  static open(options: OpenOptions): LocalCluster {
    assert(options.brokerCount >= 1, 'a cluster has at least one broker')
    assert(options.brokerCount <= MAX_BROKERS, 'a local cluster has at most nine brokers')
    const directory = DataDirectory.lock(options.dataDirectory, options.newClusterId)
    try {
      const layout = resolveControllerLayout(directory, options)
      const clusterSecurity = options.prepareSecurity?.(directory.path)
      const configs = { ...clusterSecurity?.configs, ...options.configs }
      const { security = null, client = null, storeBootstrapServers } = clusterSecurity ?? {}
      return new LocalCluster(
        { ...options, ...layout, configs, security, client, storeBootstrapServers },
        directory,
      )
    } catch (error) {
      directory.release({ remove: false })
      throw error
    }
  }

  private constructor(options: LocalClusterOptions, directory: DataDirectory) {
    assert(options.controllerCount >= 1, 'a cluster has at least one controller')
    assert(options.controllerCount <= MAX_CONTROLLERS, 'a local cluster has at most five controllers')
    assert(!options.isCombined || options.controllerCount <= options.brokerCount, 'every voter is a broker')
    this.options = options
    this.directory = directory
    this.#faults = new ClusterFaults(options)
    this.#canChangePorts = !options.isPortStrict && options.port !== 0
    this.#firstBrokerPort = (this.#canChangePorts ? directory.storedPort() : null) ?? options.port
    const { isCombined, controllerCount } = options
    for (let index = 0; !isCombined && index < controllerCount; index += 1) {
      this.#addNode(FIRST_CONTROLLER_ID + index, 'controller')
    }
    const voterCount = isCombined ? controllerCount : 0
    for (const nodeId of selectBrokerIds(directory, { brokerCount: options.brokerCount, voterCount }))
      this.#addNode(nodeId, nodeId <= voterCount ? 'combined' : 'broker')
  }

  get clusterId(): string {
    return this.directory.description.clusterId
  }

  /** How long the last start took until all brokers were ready. Null until the first start has finished. */
  get readyMs(): number | null {
    return this.#startupDurationMs
  }

  get nodes(): readonly NodeHandle[] {
    return [...this.#nodes.values()]
  }

  get brokers(): readonly NodeHandle[] {
    return this.nodes.filter((node) => node.isBroker)
  }

  get controllers(): readonly NodeHandle[] {
    return this.nodes.filter((node) => node.isController)
  }

  /** `host:port` of all brokers that have a port, separated by commas. */
  get bootstrapServers(): string {
    return this.brokers
      .filter((node) => node.port > 0)
      .map((node) => `${this.options.host}:${node.port}`)
      .join(',')
  }

  /** The addresses at which this machine reaches each additional client listener, by listener name. */
  get listenerServers(): Readonly<Record<string, string>> {
    return listenerServersOf(this.options, this.brokers)
  }

  /**
   * The `host:port` of each broker for Loupe's internal clients. In a secured cluster, these are the addresses of the
   * inter-broker listener. Otherwise, they are the same as `bootstrapServers`.
   */
  get internalServers(): readonly string[] {
    return this.brokers.map((node) => this.#getInternalAddress(node))
  }

  #getInternalAddress({ listenerPorts, port }: NodeHandle): string {
    const { host, security } = this.options
    return `${host}:${security === null ? port : (listenerPorts[security.interBroker.name] ?? 0)}`
  }

  get state(): ClusterState {
    const states = this.nodes.map((node) => node.state)
    if (states.every((state) => state === 'stopped')) return 'stopped'
    if (states.every((state) => state === 'running')) {
      return this.nodes.some(({ nodeId }) => this.isFenced(nodeId)) ? 'degraded' : 'running'
    }
    if (this.#stopPromise !== null) return 'stopping'
    if (states.some((state) => state === 'starting')) return 'starting'
    if (states.some((state) => state === 'running' || state === 'frozen')) return 'degraded'
    return states.some((state) => state === 'failed') ? 'failed' : 'stopped'
  }

  /**
   * Starts all stopped nodes. Resolves when every node serves requests. If the cluster is stopping, first waits until
   * it has stopped. On failure, rejects with a `NodeStartError`, for example ADDRESS_IN_USE (its message contains the
   * port). The error code is STOPPED if `stop` was called during the start. After a failure, nodes that have already
   * started continue to run.
   */
  async start(): Promise<void> {
    await this.#stopPromise
    assert(!this.directory.isReleased, 'a disposed cluster is not started')
    const stopCount = this.#stopCount
    const startedAtMs = this.options.clock.monotonicMs()
    for (const node of this.nodes) if (node.state === 'stopped' || node.state === 'failed') node.prepare()
    await this.#startControllers()
    await this.#startBrokers(stopCount)
    try {
      this.options.storeBootstrapServers?.(this.bootstrapServers)
    } catch (error) {
      this.#warn('cannot add the addresses to client.properties', { error: describeError(error) })
    }
    this.#startupDurationMs = Math.round(this.options.clock.monotonicMs() - startedAtMs)
    this.#notifyChangeListeners()
  }

  /** Stops all brokers cleanly. Then stops the controllers. */
  async stop(): Promise<void> {
    this.#stopCount += 1
    this.#stopPromise ??= this.#stopAll().finally(() => {
      this.#stopPromise = null
      this.#notifyChangeListeners()
    })
    await this.#stopPromise
  }

  /**
   * Runs an action on a node. A broker can start only while a majority of the controllers is running. If the whole
   * cluster is stopped, this method starts the controllers first. @throws NodeStartError if the node does not start. If
   * the error code is NO_SUCH_NODE, NO_SUCH_ACTION or NO_CONTROLLER, the cluster is unchanged.
   */
  async act(nodeId: number, action: NodeAction): Promise<void> {
    const node = this.#requireNode(nodeId)
    if (action === 'unfreeze') return node.unfreeze()
    checkAction(action)
    if (action === 'stop') return node.stop()
    if (action === 'kill') return node.kill()
    const needsQuorum = !node.isController && !hasQuorum(this.controllers)
    const isClusterStopped = this.state === 'stopped'
    if (needsQuorum && !isClusterStopped) throw noControllerError(this.controllers)
    const stopCount = this.#stopCount
    if (action === 'restart') await node.stop()
    this.#refuseIfStoppedSince(stopCount)
    if (needsQuorum) {
      await this.#selectVoterPorts()
      await Promise.all(this.controllers.map((voter) => voter.start())) // at most 5 controllers
    }
    await node.start()
  }

  /**
   * Freezes a running node for `durationMs`. Without a duration, the node stays frozen until it is unfrozen, stopped or
   * killed.
   * @throws NodeStartError NO_SUCH_NODE or INVALID_TIME for an invalid argument.
   */
  freeze(nodeId: number, durationMs: number | null = null): void {
    const node = this.#requireNode(nodeId)
    checkFreezeDuration(durationMs)
    node.freeze(durationMs)
  }

  /**
   * Adds a broker with the lowest free id. Resolves with the id when the broker serves requests. Rejects with
   * NodeStartError STOPPED, NO_CONTROLLER or TOO_MANY_BROKERS if no broker can be added. If the new broker fails to
   * start, rejects with the start error, and deletes its data unless it is from an earlier start with more brokers.
   */
  async addBroker(): Promise<number> {
    if (this.state === 'stopped')
      throw new NodeStartError('STOPPED', 'A broker can only be added while the cluster runs')
    if (!hasQuorum(this.controllers)) throw noControllerError(this.controllers)
    const nodeId = Array.from({ length: MAX_BROKERS }, (_, index) => index + 1).find(
      (id) => !this.#nodes.has(id),
    )
    if (nodeId === undefined) {
      throw new NodeStartError('TOO_MANY_BROKERS', `A local cluster can have at most ${MAX_BROKERS} brokers`)
    }
    const hadData = this.directory.nodeIds().includes(nodeId)
    const node = this.#addNode(nodeId, 'broker')
    if (this.#latestRemoval?.nodeId === nodeId) this.#latestRemoval = null // forget the removal of the previous broker with this id
    try {
      await node.start().catch(async (error: unknown) => {
        if (!(error instanceof NodeStartError) || error.code !== 'ADDRESS_IN_USE') throw error
        node.port = (await findFreePorts(this.options.host, 1))[0] ?? 0
        await node.start()
      })
    } catch (error) {
      await this.#deleteNode(nodeId, { keepsData: hadData })
      throw error
    }
    this.#storeBrokerIds()
    return nodeId
  }

  /** The broker removal in progress, or the most recent one. Cleared when the broker id is reused. */
  get removal(): BrokerRemoval | null {
    return this.#latestRemoval
  }

  /**
   * Starts the removal of a broker. In the background, the removal moves all replicas to other brokers, and then stops
   * and unregisters the broker. Resolves when the removal has started. The returned `ended` promise resolves with the
   * result of the removal. If the removal cannot start, rejects with a NodeStartError (NO_SUCH_NODE, IS_VOTER, BUSY or
   * NOT_ENOUGH_BROKERS) or a KafkaError such as INVALID_REPLICATION_FACTOR.
   */
  async removeBroker(nodeId: number): Promise<{ readonly ended: Promise<BrokerRemoval> }> {
    const node = this.#requireNode(nodeId)
    checkRemovable(node, this, this.#activeRemoval?.nodeId ?? null)
    const cancellation = new AbortController()
    this.#activeRemoval = { nodeId, cancel: () => cancellation.abort() }
    const otherBrokers = this.brokers.filter((broker) => broker !== node && broker.state === 'running')
    const steps = this.options.removalSteps(otherBrokers.map((broker) => this.#getInternalAddress(broker)))
    try {
      await steps.check({ nodeId, isRunning: node.state === 'running' })
    } catch (error) {
      this.#activeRemoval = null
      await steps.close()
      throw error
    }
    const whenEnded = removeBroker({
      nodeId,
      clock: this.options.clock,
      steps,
      signal: cancellation.signal,
      stopBroker: () => node.stop(),
      onChange: (removal) => {
        this.#latestRemoval = removal
        this.#notifyChangeListeners()
      },
    }).finally(async () => {
      this.#activeRemoval = null
      await steps.close()
      if (this.#latestRemoval?.state === 'done') await this.#deleteNode(nodeId)
      this.#notifyChangeListeners()
    })
    return { ended: whenEnded }
  }

  /**
   * Cancels the active removal. Replicas that have already moved remain on the other brokers. The broker continues to run.
   */
  cancelRemoval(): void {
    this.#activeRemoval?.cancel()
  }

  /** Id of the broker whose removal can be cancelled, or null. */
  get cancellableRemovalId(): number | null {
    return this.#latestRemoval?.state === 'stopping' ? null : (this.#activeRemoval?.nodeId ?? null)
  }

  get faults(): Omit<
    ClusterFaults,
    'setNetworkPartition' | 'setDiskLatency' | 'setRackDelay' | 'removeNode'
  > {
    return this.#faults
  }

  /**
   * Simulates a network partition: nodes in different groups cannot reach each other. Replaces any previous network
   * partition. An empty list reconnects all nodes. Clients can still reach all nodes. @throws NodeStartError
   * NO_SUCH_NODE or INVALID_GROUPS if `groups` is invalid.
   */
  cutOff(groups: readonly (readonly number[])[]): void {
    checkNodeGroups(groups)
    for (const nodeId of groups.flat()) this.#requireNode(nodeId)
    this.#faults.setNetworkPartition(groups)
    const description = groups.map((group) => group.join(',')).join(' | ')
    if (groups.length === 0) this.#warn('network partition healed', {})
    else this.#warn('network partition started', { groups: description })
    this.#applyFaults()
    this.#notifyChangeListeners()
  }

  /**
   * Adds a latency to each write and flush of a node. 0 removes the latency. @throws NodeStartError NO_SUCH_NODE or
   * INVALID_LATENCY for an invalid argument.
   */
  slowDisk(nodeId: number, latencyMs: number): void {
    const node = this.#requireNode(nodeId)
    checkLatency(latencyMs)
    this.#faults.setDiskLatency(nodeId, latencyMs)
    if (latencyMs === 0) this.#warn('disk latency removed', { nodeId })
    else this.#warn('disk latency added', { nodeId, latencyMs })
    node.applyFaults()
    this.#notifyChangeListeners()
  }

  /**
   * Delays the traffic between nodes in different racks by `delayMs` in each direction. 0 removes the delay. Clients and
   * dedicated controllers are in no rack. @throws NodeStartError INVALID_LATENCY or NO_SUCH_RACK.
   */
  delayRacks(delayMs: number): void {
    checkRackDelay(delayMs, this.nodes)
    this.#faults.setRackDelay(delayMs)
    this.#warn('delay between racks changed', { delayMs })
    this.#applyFaults()
    this.#notifyChangeListeners()
  }

  /** Kills all nodes of a rack at once. Rejects with NodeStartError NO_SUCH_RACK. */
  async loseRack(rack: string): Promise<void> {
    await Promise.all(requireRack(rack, this.nodes).map((node) => node.kill())) // at most 9 brokers
  }

  /** Starts the nodes of a rack. Rejects with NodeStartError NO_SUCH_RACK, or like `act`. */
  async restoreRack(rack: string): Promise<void> {
    const nodes = requireRack(rack, this.nodes)
    // The other brokers may need the rack's voters for a quorum.
    await Promise.all(nodes.filter((node) => node.isController).map((node) => node.start())) // at most 5 controllers
    for (const { nodeId } of nodes) await this.act(nodeId, 'start')
  }

  hasNode(nodeId: number): boolean {
    return this.#nodes.has(nodeId)
  }

  /** Stops all nodes and releases the data directory. */
  async dispose(): Promise<void> {
    await this.stop()
    this.directory.release({ remove: this.options.isEphemeral })
  }

  /** Calls `listener` after every change of state. Returns a function that removes the listener. */
  onChange(listener: () => void): () => void {
    this.#changeListeners.add(listener)
    return () => void this.#changeListeners.delete(listener)
  }

  onLog(listener: (line: ClusterLogLine) => void): () => void {
    return this.#log.onLine(listener)
  }

  /** Returns the newest log lines, oldest first. */
  recentLogs(limit: number, nodeId?: number): readonly ClusterLogLine[] {
    return this.#log.newestLines(limit, nodeId)
  }

  async #stopAll(): Promise<void> {
    this.cancelRemoval()
    await Promise.all(this.nodes.filter(({ role }) => role === 'broker').map((node) => node.stop())) // at most 9 brokers
    // Stop the combined nodes one at a time, so that the remaining voters can approve the controlled shutdown.
    for (const node of this.nodes.filter(({ role }) => role === 'combined')) await node.stop()
    await Promise.all(this.controllers.map((node) => node.stop())) // at most 5 controllers
  }

  /**
   * Selects ports for the voters, because each voter must know the ports of the other voters. A single dedicated
   * controller needs no port in advance: it binds to any free port.
   */
  async #selectVoterPorts(): Promise<void> {
    const controllersWithoutPort = this.controllers.filter(({ quorumPort }) => quorumPort === 0)
    if (controllersWithoutPort.length === 0 || (this.controllers.length === 1 && !this.options.isCombined))
      return
    const ports = await findFreePorts(this.options.host, controllersWithoutPort.length)
    for (const [index, node] of controllersWithoutPort.entries()) {
      if (node.role === 'combined') node.controllerPort = ports[index] ?? 0
      else node.port = ports[index] ?? 0
    }
  }

  /** Starts the dedicated controllers. Combined nodes start with the brokers. */
  async #startControllers(): Promise<void> {
    await this.#selectVoterPorts()
    const dedicatedControllers = this.controllers.filter(({ role }) => role === 'controller')
    await Promise.all(dedicatedControllers.map((node) => node.start())) // at most 5 controllers
  }

  #applyFaults(): void {
    for (const node of this.nodes) node.applyFaults()
  }

  async #deleteNode(nodeId: number, { keepsData = false } = {}): Promise<void> {
    await this.#requireNode(nodeId).stop()
    this.#nodes.delete(nodeId)
    this.#faults.removeNode(nodeId)
    if (!keepsData) this.directory.removeNode(nodeId)
    this.#storeBrokerIds()
    this.#notifyChangeListeners()
  }

  #storeBrokerIds(): void {
    const ids = this.brokers.map(({ nodeId }) => nodeId).sort((a, b) => a - b)
    this.directory.storeBrokerIds(this.options.brokerCount, ids)
  }

  /**
   * True if the quorum leader has fenced a running broker. Ignores leader reports from before the broker's last state
   * change.
   */
  isFenced(nodeId: number): boolean {
    const { isBroker, state, stateChangedAtMs } = this.#requireNode(nodeId)
    if (!isBroker || state !== 'running') return false
    const leaderReport = this.quorumLeader
    return (
      leaderReport !== null &&
      leaderReport.reportedAtMs > stateChangedAtMs &&
      leaderReport.fencedBrokers.includes(nodeId)
    )
  }

  /**
   * The leader of the metadata quorum and its latest report. The report is at most one second old. Null if the leader
   * is unknown.
   */
  get quorumLeader(): QuorumLeader | null {
    return findQuorumLeader(this.controllers)
  }

  async #startBrokers(stopCount: number): Promise<void> {
    const requestedPort = this.#firstBrokerPort
    const ports = this.#canChangePorts
      ? portsToTry(this.#firstBrokerPort, this.options)
      : [this.#firstBrokerPort]
    for (const port of ports) {
      if (port !== this.#firstBrokerPort) await this.#stopAndChangePorts(port)
      this.#refuseIfStoppedSince(stopCount)
      const results = await Promise.allSettled(this.brokers.map((node) => node.start())) // at most 9 brokers
      const startErrors = results.flatMap((result) => (result.status === 'rejected' ? [result.reason] : []))
      if (startErrors.length === 0) return this.#storePorts(requestedPort)
      const isPortTaken = startErrors.every(
        (failure) => failure instanceof NodeStartError && failure.code === 'ADDRESS_IN_USE',
      )
      if (!this.#canChangePorts || !isPortTaken) throw startErrors[0]
    }
    throw new NodeStartError('ADDRESS_IN_USE', `No free ports were found above ${this.options.port}`)
  }

  #refuseIfStoppedSince(stopCount: number): void {
    if (stopCount === this.#stopCount) return
    throw new NodeStartError('STOPPED', 'The cluster was stopped while it was starting')
  }

  async #stopAndChangePorts(port: number): Promise<void> {
    await Promise.all(this.brokers.map((node) => node.stop())) // at most 9 brokers
    this.#firstBrokerPort = port
    for (const node of this.brokers) node.port = 0
  }

  #storePorts(requestedPort: number): void {
    if (!this.#canChangePorts) return
    if (this.#firstBrokerPort !== requestedPort) {
      const portChange = {
        from: this.#formatPortRange(requestedPort),
        to: this.#formatPortRange(this.#firstBrokerPort),
      }
      this.#warn('the configured ports are in use; the brokers use other ports', { ...portChange })
      const { onPortsChanged } = this.options
      onPortsChanged?.(portChange)
    }
    if (this.#firstBrokerPort === this.directory.storedPort()) return
    try {
      this.directory.storePort(this.#firstBrokerPort)
    } catch (error) {
      this.#warn('cannot store the ports for the next start', { error: describeError(error) })
    }
  }

  #formatPortRange(firstPort: number): string {
    const lastPort = firstPort + this.options.brokerCount - 1
    return lastPort === firstPort ? `${firstPort}` : `${firstPort}-${lastPort}`
  }

  /** Adds a warning from the supervisor to the cluster log. */
  #warn(message: string, fields: LogRecord['fields']): void {
    const timeMs = this.options.clock.nowMs()
    this.#log.add(FIRST_CONTROLLER_ID, { timeMs, level: 'warn', source: 'supervisor', message, fields })
  }

  #addNode(nodeId: number, role: NodeRole): NodeHandle {
    const { racks } = this.options
    const node: NodeHandle = new NodeHandle({
      nodeId,
      role,
      rack: role === 'controller' ? null : (racks[(nodeId - 1) % racks.length] ?? null),
      clock: this.options.clock,
      createStartMessage: () => createStartMessage(node, this, this.#firstBrokerPort),
      isolation: this.options.isolation,
      connectObserver: this.options.connectObserver,
      isControllerUp: () => hasQuorum(this.controllers),
      getFaults: () => this.#faults.describeFor(node, this.nodes),
      onChange: () => {
        // The node might have a new port, and the nodes block and delay traffic by port.
        if (this.#faults.groups.length > 0 || this.#faults.rackDelayMs > 0 || node.isKilled)
          this.#applyFaults()
        this.#notifyChangeListeners()
      },
      onLog: (record) => this.#log.add(nodeId, record),
      onStall: (durationMs) => {
        const stall = this.stalls.add({ nodeId, durationMs, atMs: this.options.clock.nowMs() }, this.nodes)
        if (stall === null) return
        this.#warn(STALL_MESSAGES[stall.kind], { durationMs: stall.durationMs })
        this.#notifyChangeListeners()
      },
    })
    this.#nodes.set(nodeId, node)
    return node
  }

  #requireNode(nodeId: number): NodeHandle {
    const node = this.#nodes.get(nodeId)
    if (node !== undefined) return node
    const ids = [...this.#nodes.keys()].sort((a, b) => a - b)
    const knownIds = formatNames(ids, { maxCount: ids.length })
    throw new NodeStartError('NO_SUCH_NODE', `There is no node ${nodeId}; the nodes are ${knownIds}`)
  }

  #notifyChangeListeners(): void {
    for (const listener of this.#changeListeners) listener()
  }
}
