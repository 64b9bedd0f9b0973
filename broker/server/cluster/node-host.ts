/**
 * Runs a node in a thread of this process, or in a separate process. Both modes use the same code and the same control
 * messages; only freezing and killing are implemented differently.
 */
import type { ChildProcess } from 'node:child_process'
import type { Worker } from 'node:worker_threads'
import { CLUSTER_WORKERS, launchNodeThread, launchProcess } from '../../system/index.ts'
import {
  type FaultsMessage,
  FROZEN,
  NOT_FROZEN,
  type ObserverMessage,
  type RestMessage,
  SHARED_INDEX,
  SHARED_MEMORY_BYTES,
  type StartMessage,
  type StopMessage,
  type TaskMessage,
} from './control-messages.ts'

/**
 * Whether a node runs in a worker thread or in its own process. External tools can send signals only to a process.
 */
export type Isolation = 'thread' | 'process'

/** All isolation modes. */
export const ISOLATIONS: readonly Isolation[] = ['thread', 'process']

/** The events of a node's thread or process. */
export interface NodeHostEvents {
  readonly onMessage: (value: unknown) => void
  readonly onError: (error: unknown) => void
  /** Called once, after the thread or process has ended. */
  readonly onExit: (code: number) => void
}

/** The thread or process of a node. */
export interface NodeHost {
  readonly pid: number
  start(message: Omit<StartMessage, 'sharedMemory'>): void
  stop(message: StopMessage): void
  send(message: ObserverMessage | TaskMessage | RestMessage): void
  /** Sends the current simulated faults to the node. */
  applyFaults(message: FaultsMessage): void
  /** Freezes the node. Connections stay open, but the node does not respond. */
  freeze(): void
  unfreeze(): void
  /** Kills the thread or process immediately, without a clean shutdown. */
  terminate(): void
}

/** Spawns a thread or process that loads the code of the node. The node runs only after `NodeHost.start` is called. */
export function spawnHost(isolation: Isolation, name: string, events: NodeHostEvents): NodeHost {
  return isolation === 'thread' ? new ThreadHost(name, events) : new ProcessHost(name, events)
}

class ThreadHost implements NodeHost {
  readonly pid = process.pid
  readonly #worker: Worker
  readonly #sharedValues = new Int32Array(new SharedArrayBuffer(SHARED_MEMORY_BYTES))

  constructor(name: string, events: NodeHostEvents) {
    this.#worker = launchNodeThread(name)
    this.#worker.on('message', events.onMessage)
    this.#worker.on('error', events.onError)
    this.#worker.on('exit', events.onExit)
  }

  start(message: Omit<StartMessage, 'sharedMemory'>): void {
    this.#worker.postMessage({ ...message, sharedMemory: this.#sharedValues.buffer } satisfies StartMessage)
  }

  stop(message: StopMessage): void {
    this.#worker.postMessage(message)
  }

  send(message: ObserverMessage | TaskMessage | RestMessage): void {
    this.#worker.postMessage(message)
  }

  applyFaults(message: FaultsMessage): void {
    this.#setSharedValue(SHARED_INDEX.diskLatencyMs, message.diskLatencyMs)
    this.#worker.postMessage(message)
  }

  freeze(): void {
    this.#setSharedValue(SHARED_INDEX.freeze, FROZEN)
    this.#worker.postMessage({ type: 'freeze' })
  }

  unfreeze(): void {
    this.#setSharedValue(SHARED_INDEX.freeze, NOT_FROZEN)
  }

  terminate(): void {
    void this.#worker.terminate() // no need to await: `onExit` is called when the thread has exited
  }

  #setSharedValue(index: number, value: number): void {
    Atomics.store(this.#sharedValues, index, value)
    Atomics.notify(this.#sharedValues, index)
  }
}

/** The exit code of a process that was killed with SIGKILL, as a shell shows it. */
const KILLED_EXIT_CODE = 137

/** Windows has no SIGSTOP. A process there freezes itself by waiting for a byte on its input. */
const HAS_STOP_SIGNAL = process.platform !== 'win32'

class ProcessHost implements NodeHost {
  readonly #child: ChildProcess

  constructor(name: string, events: NodeHostEvents) {
    this.#child = launchProcess(CLUSTER_WORKERS.node, { name, hasInput: !HAS_STOP_SIGNAL })
    this.#child.stdin?.on('error', () => {}) // `onExit` reports a dead process
    this.#child.on('message', events.onMessage)
    this.#child.on('error', events.onError)
    this.#child.on('exit', (code) => events.onExit(code ?? KILLED_EXIT_CODE))
  }

  get pid(): number {
    return this.#child.pid ?? -1
  }

  start(message: Omit<StartMessage, 'sharedMemory'>): void {
    this.#child.send({ ...message, sharedMemory: null } satisfies StartMessage)
  }

  stop(message: StopMessage): void {
    this.#child.send(message)
  }

  send(message: ObserverMessage | TaskMessage | RestMessage): void {
    this.#child.send(message, () => {}) // `onExit` reports a process that has gone
  }

  applyFaults(message: FaultsMessage): void {
    this.#child.send(message)
  }

  freeze(): void {
    if (HAS_STOP_SIGNAL) this.#child.kill('SIGSTOP')
    else this.#child.send({ type: 'freeze' })
  }

  unfreeze(): void {
    if (HAS_STOP_SIGNAL) this.#child.kill('SIGCONT')
    else this.#child.stdin?.write('.')
  }

  terminate(): void {
    this.#child.kill('SIGKILL')
  }
}
