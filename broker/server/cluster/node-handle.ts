/**
 * Manages one node for the supervisor: its thread or process, its state and its latest metrics. A node that runs in a
 * thread is restarted after a crash. The restart delay increases with every consecutive failure.
 */

import {
  assert,
  type CancelTimer,
  type Clock,
  describeError,
  type LogRecord,
  SECOND_MS,
} from '../../base/index.ts'
import type { ConnectObserver, ObserverLink } from '../../model/index.ts'
import {
  asWorkerMessage,
  type BrokerTask,
  type FaultsMessage,
  type NodeMetrics,
  type NodeRole,
  type StartMessage,
  type TaskResult,
  type WorkerMessage,
} from './control-messages.ts'
import { type Isolation, type NodeHost, spawnHost } from './node-host.ts'

/** A `frozen` node is suspended. Its connections are open, but it does not respond. */
export type NodeState = 'stopped' | 'starting' | 'running' | 'frozen' | 'stopping' | 'failed'

/** Timeout for the start of a node. */
export const START_TIMEOUT_MS = 60 * SECOND_MS

/** Timeout for a clean stop. After this time, the node is killed. */
export const STOP_TIMEOUT_MS = 15 * SECOND_MS

/**
 * Backoff before each successive restart of a crashed node. If the last attempt also fails, the state remains
 * `failed`.
 */
const RESTART_DELAYS_MS = [500, 2 * SECOND_MS, 5 * SECOND_MS, 15 * SECOND_MS, 30 * SECOND_MS] as const

/** Uptime after which the failure count is reset. */
const STABLE_UPTIME_MS = 60 * SECOND_MS

/**
 * Thrown when a node fails to start or when the supervisor rejects an action. `code` identifies the reason, for example
 * ADDRESS_IN_USE, STORAGE or INTERNAL.
 */
export class NodeStartError extends Error {
  readonly code: string

  constructor(code: string, message: string) {
    super(message)
    this.name = 'NodeStartError'
    this.code = code
  }
}

/** The configuration of a node, and the callbacks of the supervisor. */
export interface NodeHandleOptions {
  readonly nodeId: number
  readonly role: NodeRole
  readonly rack: string | null
  readonly clock: Clock
  /**
   * Creates the start message. It is called for every start, because the controller's port might have changed since the
   * previous start.
   */
  readonly createStartMessage: () => Omit<StartMessage, 'sharedMemory'>
  readonly isolation: Isolation
  /** Returns the current simulated faults of the node. */
  readonly getFaults: () => Omit<FaultsMessage, 'type'>
  /** Returns true if a controller can respond to a controlled shutdown. */
  readonly isControllerUp: () => boolean
  readonly connectObserver?: ConnectObserver | undefined
  readonly onChange: () => void
  readonly onLog: (record: LogRecord) => void
  /** Called when the node reports time in which it did not run. */
  readonly onStall?: (durationMs: number) => void
}

/** Starts, stops and monitors one node. */
export class NodeHandle {
  readonly nodeId: number
  readonly role: NodeRole
  /** Null for a dedicated controller, and in a cluster without racks. */
  readonly rack: string | null
  state: NodeState = 'stopped'
  stateChangedAtMs: number
  port = 0
  /** The ports of a broker by listener name. Empty before the first start. */
  listenerPorts: Readonly<Record<string, number>> = {}
  /** Port of the controller listener in a combined node. */
  controllerPort = 0
  /** Port of the metrics endpoint. 0 before the first start. */
  metricsPort = 0
  error: string | null = null
  /** True after `kill`, until the next start or stop. */
  isKilled = false
  startDurationMs: number | null = null
  metrics: NodeMetrics | null = null
  /** Up to 20 ids of the clients that were connected at the last report. */
  clientIds: readonly string[] = []
  readonly #options: NodeHandleOptions
  #host: NodeHost | null = null
  /** The thread or process that is shutting down, or null. */
  #stoppingHost: NodeHost | null = null
  #observerLink: ObserverLink | undefined
  readonly #tasks = new Map<number, PromiseWithResolvers<TaskResult>>()
  #taskCount = 0
  #whenReady: PromiseWithResolvers<void> | null = null
  #whenExited: PromiseWithResolvers<void> = Promise.withResolvers()
  #consecutiveFailureCount = 0
  #cancelRestart: CancelTimer = () => {}
  #cancelUnfreeze: CancelTimer = () => {}

  constructor(options: NodeHandleOptions) {
    this.#options = options
    this.nodeId = options.nodeId
    this.role = options.role
    this.rack = options.rack
    this.stateChangedAtMs = options.clock.nowMs()
  }

  get isBroker(): boolean {
    return this.role !== 'controller'
  }

  /** True if the node is a voter of the metadata quorum. */
  get isController(): boolean {
    return this.role !== 'broker'
  }

  /** The port to which the other voters connect; 0 while it is unknown. */
  get quorumPort(): number {
    return this.role === 'combined' ? this.controllerPort : this.port
  }

  /** The base URL for `/metrics` and `/jolokia`. */
  get metricsUrl(): string {
    return `http://127.0.0.1:${this.metricsPort}`
  }

  /** All open ports of the node. */
  get ports(): readonly number[] {
    return [this.port, this.controllerPort, ...Object.values(this.listenerPorts)].filter((port) => port > 0)
  }

  /** The process id of the node. If the node has no process of its own, this is the supervisor's process id. */
  get pid(): number {
    return this.#host?.pid ?? process.pid
  }

  /**
   * Preloads the node's code without starting the node. Loading the code can then overlap with the startup of another
   * node.
   */
  prepare(): void {
    if (this.#host === null) this.#host = this.#spawn()
  }

  /**
   * Resolves when the node serves requests. If the node is stopping, first waits until it has stopped. Rejects with
   * `NodeStartError` if the node does not start.
   */
  async start(): Promise<void> {
    this.#cancelRestart()
    this.isKilled = false
    if (this.state === 'stopping' || this.state === 'failed') await this.#waitForShutdown()
    this.unfreeze()
    if (this.state === 'running') return
    if (this.state === 'starting' && this.#whenReady !== null) return this.#whenReady.promise
    assert(this.state === 'stopped' || this.state === 'failed', 'only a stopped node can be started')
    this.prepare()
    const whenReady = Promise.withResolvers<void>()
    this.#whenReady = whenReady
    this.error = null
    this.#setState('starting')
    this.applyFaults()
    if (this.isBroker)
      this.#observerLink = this.#options.connectObserver?.({
        name: `Broker ${this.nodeId}`,
        isReady: () => this.state === 'running',
        send: (command) => this.#host?.send({ type: 'observer', command }),
      })
    this.#host?.start(this.#options.createStartMessage())
    const cancelTimeout = this.#options.clock.after(START_TIMEOUT_MS, () => {
      this.#fail(
        new NodeStartError('TIMED_OUT', `Node ${this.nodeId} did not start within ${START_TIMEOUT_MS} ms`),
      )
      this.#host?.terminate()
    })
    try {
      await whenReady.promise
    } finally {
      cancelTimeout()
    }
  }

  /**
   * Stops the node cleanly. Kills the node instead if it is still starting, or if it has not stopped after
   * `STOP_TIMEOUT_MS`.
   */
  async stop(): Promise<void> {
    this.#cancelRestart()
    this.isKilled = false
    this.unfreeze()
    const host = this.#host
    if (host === null || this.state === 'stopped' || this.state === 'failed') {
      await this.#terminate()
      return
    }
    if (this.state === 'stopping') return this.#waitForShutdown() // another caller has already called `stop` or `kill`
    const wasRunning = this.state === 'running'
    this.#setState('stopping')
    this.#whenReady?.reject(new NodeStartError('STOPPED', `Node ${this.nodeId} was stopped`))
    this.#whenReady = null
    if (!wasRunning) return this.#terminate()
    this.#stoppingHost = host
    host.stop({ type: 'stop', isControllerUp: this.#options.isControllerUp() })
    const cancelTimeout = this.#options.clock.after(STOP_TIMEOUT_MS, () => host.terminate())
    await this.#whenExited.promise
    cancelTimeout()
  }

  /**
   * Suspends the node, to simulate a long garbage collection pause. Connections stay open, but the node does not
   * respond. Does nothing if the node is not running. @param durationMs duration in milliseconds; with null, the node
   * is frozen until `unfreeze`, `stop` or `kill`.
   */
  freeze(durationMs: number | null): void {
    if (this.state !== 'running') return
    this.#host?.freeze()
    this.#logWarning('node is frozen', durationMs === null ? {} : { forMs: durationMs })
    this.metrics = null
    this.#setState('frozen')
    if (durationMs !== null)
      this.#cancelUnfreeze = this.#options.clock.after(durationMs, () => this.unfreeze())
  }

  /** Resolves when the broker has done the task, or has ended. */
  runTask(task: BrokerTask): Promise<TaskResult> {
    assert(this.state === 'running', 'only a running broker takes a task')
    const result = Promise.withResolvers<TaskResult>()
    this.#taskCount += 1
    this.#tasks.set(this.#taskCount, result)
    this.#host?.send({ type: 'task', id: this.#taskCount, task })
    return result.promise
  }

  /**
   * Slows the node's time down until a client other than these connects, which counts as a change of the cluster. Null ends
   * the rest. All nodes must rest and wake together, or they miss each other's heartbeats.
   */
  rest(quietClientIds: readonly string[] | null): void {
    this.#host?.send({ type: 'rest', quietClientIds })
  }

  /** Applies the current simulated faults. A stopped node receives them when it starts. */
  applyFaults(): void {
    this.#host?.applyFaults({ type: 'faults', ...this.#options.getFaults() })
  }

  /** Unfreezes the node, if it is frozen. */
  unfreeze(): void {
    this.#cancelUnfreeze()
    if (this.state !== 'frozen') return
    this.#host?.unfreeze()
    this.#logWarning('node is unfrozen', {})
    this.#setState('running')
  }

  /**
   * Kills the thread or process immediately, to simulate a crash. Data is not flushed, and partition leadership is not
   * transferred first.
   */
  async kill(): Promise<void> {
    this.#cancelRestart()
    this.#cancelUnfreeze()
    if (this.#host !== null) this.#logWarning('node is killed', {})
    if (this.state === 'running' || this.state === 'frozen') this.isKilled = true
    this.#setState('stopping')
    this.#whenReady?.reject(new NodeStartError('KILLED', `Node ${this.nodeId} was killed`))
    this.#whenReady = null
    await this.#terminate()
  }

  /** If the thread or process is shutting down, waits until it has exited. */
  async #waitForShutdown(): Promise<void> {
    if (this.#stoppingHost !== null) await this.#whenExited.promise
  }

  async #terminate(): Promise<void> {
    const host = this.#host
    if (host !== null) {
      this.#stoppingHost = host
      host.terminate()
      await this.#whenExited.promise
    }
    this.#setState('stopped')
  }

  #spawn(): NodeHost {
    const whenExited = Promise.withResolvers<void>()
    this.#whenExited = whenExited
    const host = spawnHost(this.#options.isolation, `${this.role}-${this.nodeId}`, {
      onMessage: (value) => this.#handleMessage(asWorkerMessage(value)),
      onError: (error) => {
        this.error = describeError(error)
      },
      onExit: (code) => {
        if (this.#host === host) this.#host = null
        if (this.#stoppingHost === host) this.#stoppingHost = null
        this.#onExit(code)
        whenExited.resolve()
      },
    })
    return host
  }

  #handleMessage(message: WorkerMessage): void {
    switch (message.type) {
      case 'ready':
        if (this.state !== 'starting') return
        this.port = message.port
        this.metricsPort = message.metricsPort
        this.listenerPorts = message.listenerPorts
        this.startDurationMs = message.durationMs
        this.#setState('running')
        this.#whenReady?.resolve()
        this.#whenReady = null
        return
      case 'failed':
        return this.#fail(new NodeStartError(message.code, message.message))
      case 'metrics':
        this.metrics = message.metrics
        this.clientIds = message.clientIds
        if (message.metrics.stalledMs > 0) this.#options.onStall?.(message.metrics.stalledMs)
        return
      case 'woken':
        return this.#options.onChange()
      case 'task-done':
        this.#tasks.get(message.id)?.resolve(message.result)
        this.#tasks.delete(message.id)
        return
      case 'observed':
        return this.#observerLink?.receive(message.report)
      case 'log':
        return this.#options.onLog(message.record)
      case 'frozen': // the node has acknowledged a `getFaults` or `freeze` message; no action is needed
      case 'stopped':
        return
    }
  }

  #fail(error: NodeStartError): void {
    this.error = error.message
    this.#stoppingHost = this.#host
    const whenReady = this.#whenReady
    this.#whenReady = null
    this.#setState('failed')
    whenReady?.reject(error)
  }

  #onExit(code: number): void {
    this.#observerLink?.close()
    for (const task of this.#tasks.values())
      task.resolve({ problems: [`Broker ${this.nodeId} has stopped.`], readers: [] })
    this.#tasks.clear()
    this.metrics = null
    this.#cancelUnfreeze()
    if (this.state === 'stopping') return this.#setState('stopped')
    if (this.state === 'stopped' || this.state === 'failed') return
    const uptimeMs = this.#options.clock.nowMs() - this.stateChangedAtMs
    const wasRunning = this.state === 'running' || this.state === 'frozen'
    this.#logWarning('node ended unexpectedly', {
      exitCode: code,
      ...(this.error === null ? {} : { error: this.error }),
    })
    this.#fail(
      new NodeStartError(
        'CRASHED',
        this.error ?? `Node ${this.nodeId} ended unexpectedly (exit code ${code})`,
      ),
    )
    // Only threads are restarted automatically. A process that was killed by an external signal stays down, like a real
    // broker.
    if (wasRunning && this.#options.isolation === 'thread') this.#scheduleRestart(uptimeMs)
  }

  /** Logs on behalf of the node, for events that the node cannot log itself, such as a crash. */
  #logWarning(message: string, fields: LogRecord['fields']): void {
    const timeMs = this.#options.clock.nowMs()
    this.#options.onLog({ timeMs, level: 'warn', source: 'supervisor', message, fields })
  }

  #scheduleRestart(uptimeMs: number): void {
    if (uptimeMs >= STABLE_UPTIME_MS) this.#consecutiveFailureCount = 0
    const delayMs = RESTART_DELAYS_MS[this.#consecutiveFailureCount]
    this.#consecutiveFailureCount += 1
    if (delayMs === undefined) return
    this.#cancelRestart = this.#options.clock.after(delayMs, () => {
      this.start().catch(() => {
        if (this.state === 'failed') this.#scheduleRestart(0) // retry after a failure, but not if the node was stopped in the meantime
      })
    })
  }

  #setState(state: NodeState): void {
    this.state = state
    this.stateChangedAtMs = this.#options.clock.nowMs()
    this.#options.onChange()
  }
}
