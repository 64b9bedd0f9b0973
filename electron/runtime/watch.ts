/** Adapts change listeners and event listeners to async generators. */

/**
 * Yields the value of `read()` immediately and after each change, until `signal` aborts. A slow subscriber receives
 * only the latest value.
 */
export async function* watchValue<T>(
  read: () => T,
  subscribe: (listener: () => void) => () => void,
  signal: AbortSignal,
): AsyncGenerator<T> {
  let hasChanged = true
  let wake: () => void = () => {}
  const onChange = () => {
    hasChanged = true
    wake()
  }
  const unsubscribe = subscribe(onChange)
  signal.addEventListener('abort', onChange, { once: true })
  try {
    while (!signal.aborted) {
      if (hasChanged) {
        hasChanged = false
        yield read()
        continue
      }
      await new Promise<void>((resolve) => {
        wake = resolve
      })
    }
  } finally {
    unsubscribe()
    signal.removeEventListener('abort', onChange)
  }
}

/** Maximum number of buffered events for a slow subscriber. The oldest events are dropped first. */
export const MAX_PENDING_EVENTS = 5_000

/** Yields events in order until `signal` aborts. */
export async function* watchEvents<T>(
  subscribe: (listener: (event: T) => void) => () => void,
  signal: AbortSignal,
): AsyncGenerator<T> {
  let pendingEvents: T[] = []
  let wake: () => void = () => {}
  const unsubscribe = subscribe((event) => {
    pendingEvents.push(event)
    if (pendingEvents.length > MAX_PENDING_EVENTS) pendingEvents = pendingEvents.slice(-MAX_PENDING_EVENTS)
    wake()
  })
  const onAbort = () => wake()
  signal.addEventListener('abort', onAbort, { once: true })
  try {
    while (!signal.aborted) {
      const event = pendingEvents.shift()
      if (event !== undefined) {
        yield event
        continue
      }
      await new Promise<void>((resolve) => {
        wake = resolve
      })
    }
  } finally {
    unsubscribe()
    signal.removeEventListener('abort', onAbort)
  }
}
