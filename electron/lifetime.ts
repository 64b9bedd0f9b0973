/** Detects when a command must stop: after a signal, or when its parent process has ended. */

/**
 * Calls `stop` on every SIGINT, SIGTERM or SIGHUP, and when the parent process exits. `stop` can be called twice for
 * one Ctrl-C, because both the terminal and npm send a signal.
 */
export function onStopRequest(stop: () => void): void {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, stop)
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
