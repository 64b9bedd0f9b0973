/**
 * The connection between a node and its supervisor: the message port of a thread, or the IPC channel of a
 * process.
 */
import type { MessagePort } from 'node:worker_threads'
import { assert } from '../../base/index.ts'
import type { WorkerMessage } from '../cluster/control-messages.ts'

/** Exchanges messages with the supervisor. */
export interface SupervisorChannel {
  send(message: WorkerMessage): void
  receive(listener: (value: unknown) => void): void
  /** Sends a final message, then exits the thread or process. */
  sendAndExit(message: WorkerMessage, exitCode: number): void
}

/** The channel of a node in a worker thread. */
export function threadChannel(port: MessagePort): SupervisorChannel {
  return {
    send: (message) => port.postMessage(message),
    receive: (listener) => void port.on('message', listener),
    sendAndExit: (message, exitCode) => {
      port.postMessage(message)
      process.exit(exitCode)
    },
  }
}

/** Exit code of a node process whose supervisor has exited. */
const SUPERVISOR_DISCONNECTED_EXIT_CODE = 1

/**
 * The IPC channel of a node in a separate process. The process exits when its supervisor exits for any reason. It
 * ignores Ctrl-C (SIGINT), which the supervisor handles.
 */
export function processChannel(): SupervisorChannel {
  assert(process.send !== undefined, 'a node process must be started by a supervisor')
  const send = process.send.bind(process)
  process.on('disconnect', () => process.exit(SUPERVISOR_DISCONNECTED_EXIT_CODE))
  process.on('SIGINT', () => {})
  return {
    send: (message) => void send(message),
    receive: (listener) => void process.on('message', listener),
    sendAndExit: (message, exitCode) => {
      send(message, undefined, undefined, () => process.exit(exitCode))
    },
  }
}
