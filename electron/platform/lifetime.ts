/** Detects when a command must stop: after a signal, or when its parent process has ended. */

export const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/**
 * Calls `stop` on every SIGINT, SIGTERM or SIGHUP, and when the parent process exits. `stop` can be called twice for
 * one Ctrl-C, because both the terminal and npm send a signal.
 */
export function onStopRequest(stop: () => void): void {
  for (const signal of STOP_SIGNALS) process.on(signal, stop)
  onParentExit(stop)
}

/**
 * Calls `stop` when the parent process ends for any reason. Works only if the parent process has opened an IPC channel
 * to this process.
 */
export function onParentExit(stop: () => void): void {
  if (!process.channel) return
  process.once('disconnect', stop)
  process.channel.unref() // the open channel must not prevent this process from exiting
}

/** Calls `stop` when stdin ends. The system closes a pipe from the parent however the parent ends, in any language. */
export function onInputEnd(stop: () => void): void {
  process.stdin.once('end', stop).once('error', stop).resume()
  // The parent may have taken the other pipes with it, and a failed write must not end the clean-up.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => {})
}
