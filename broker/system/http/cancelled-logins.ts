/**
 * Remembers the logins that the user has cancelled, so that no retry of a client starts their program again. The list is
 * in shared memory, which each thread inherits from the thread that starts it.
 */
import { createHash } from 'node:crypto'
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'

const MEMORY_NAME = 'loupe-cancelled-logins'
const MAX_CANCELLED_LOGINS = 64

/** Identifies a login, and is never 0. All calls of `kubectl` for one context share their login. */
export function toLoginKey(command: readonly string[]): number {
  const isKubectl = command[0] === 'kubectl' && command[1]?.startsWith('--context=')
  const text = JSON.stringify(isKubectl ? command.slice(0, 2) : command)
  return createHash('sha256').update(text).digest().readInt32BE() || 1
}

/** Returns the keys, with 0 in each free place. The main thread must call this before it starts other threads. */
export function openCancelledLogins(): Int32Array {
  const inherited = getEnvironmentData(MEMORY_NAME)
  if (inherited instanceof SharedArrayBuffer) return new Int32Array(inherited)
  const memory = new SharedArrayBuffer(MAX_CANCELLED_LOGINS * Int32Array.BYTES_PER_ELEMENT)
  setEnvironmentData(MEMORY_NAME, memory)
  return new Int32Array(memory)
}

/** True from `markLoginCancelled` until `resumeLogins`, in every thread. */
export function isLoginCancelled(key: number): boolean {
  return openCancelledLogins().includes(key)
}

/** A full list forgets its first login. */
export function markLoginCancelled(key: number): void {
  const keys = openCancelledLogins()
  if (!keys.includes(key)) Atomics.store(keys, Math.max(0, keys.indexOf(0)), key)
}

/** Lets all login programs run again, because the user has asked for a login. Returns whether one was cancelled. */
export function resumeLogins(): boolean {
  const keys = openCancelledLogins()
  const wasCancelled = keys.some((key) => key !== 0)
  keys.fill(0)
  return wasCancelled
}
