/** Waits for `ms` milliseconds, or until the signal aborts. */
export function sleep(ms: number, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms)
    signal?.addEventListener('abort', () => {
      clearTimeout(timer)
      resolve()
    })
  })
}

/**
 * Notifies the streams of the fake services about changes. `watch` yields a value immediately, after each `notify`,
 * and every `intervalMs`.
 */
export interface ChangeNotifier {
  notify(): void
  watch<T>(read: () => T, intervalMs: number, signal: AbortSignal | undefined): AsyncGenerator<T>
}

export function createChangeNotifier(): ChangeNotifier {
  const listeners = new Set<() => void>()
  return {
    notify: () => {
      for (const listener of listeners) listener()
    },
    watch: async function* (read, intervalMs, signal) {
      while (signal?.aborted !== true) {
        yield read()
        await new Promise<void>((resolve) => {
          const timer = setTimeout(stopWaiting, intervalMs)
          function stopWaiting(): void {
            clearTimeout(timer)
            listeners.delete(stopWaiting)
            signal?.removeEventListener('abort', stopWaiting)
            resolve()
          }
          listeners.add(stopWaiting)
          signal?.addEventListener('abort', stopWaiting)
        })
      }
    },
  }
}
