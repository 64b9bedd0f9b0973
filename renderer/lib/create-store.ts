import { useSyncExternalStore } from 'react'
import { Listeners } from '#broker/model'

/** A shared value that components can subscribe to. */
export interface Store<T> {
  readonly get: () => T
  readonly set: (next: T) => void
  readonly update: (change: (current: T) => T) => void
  readonly subscribe: (listener: () => void) => () => void
}

export function createStore<T>(initial: T): Store<T> {
  const listeners = new Listeners()
  let current = initial
  const set = (next: T) => {
    if (Object.is(next, current)) return
    current = next
    listeners.emit()
  }
  return {
    get: () => current,
    set,
    update: (change) => set(change(current)),
    subscribe: listeners.add,
  }
}

export function useStore<T>(store: Store<T>): T {
  return useSyncExternalStore(store.subscribe, store.get)
}
