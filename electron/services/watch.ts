/** Streams of changing values and of events. */

/**
 * Yields the value of `read()` immediately and after each change, until `signal` aborts. A slow reader receives only
 * the latest value.
 */
export async function* watchValue<T>(
  read: () => T,
  subscribe: (listener: () => void) => () => void,
  signal: AbortSignal,
): AsyncGenerator<T> {
  let isChanged = true
  let wake: () => void = () => {}
  const onChange = () => {
    isChanged = true
    wake()
  }
  const unsubscribe = subscribe(onChange)
  signal.addEventListener('abort', onChange, { once: true })
  try {
    while (!signal.aborted) {
      if (isChanged) {
        isChanged = false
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

/** Maximum number of buffered events for a slow reader. The oldest events are dropped first. */
export const MAX_PENDING_EVENTS = 5_000

/** Yields every event until `signal` aborts. */
export async function* watchEvents<T>(
  subscribe: (listener: (event: T) => void) => () => void,
  signal: AbortSignal,
): AsyncGenerator<T> {
  let pending: T[] = []
  let wake: () => void = () => {}
  const unsubscribe = subscribe((event) => {
    pending.push(event)
    if (pending.length > MAX_PENDING_EVENTS) pending = pending.slice(-MAX_PENDING_EVENTS)
    wake()
  })
  const onAbort = () => wake()
  signal.addEventListener('abort', onAbort, { once: true })
  try {
    while (!signal.aborted) {
      const event = pending.shift()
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
