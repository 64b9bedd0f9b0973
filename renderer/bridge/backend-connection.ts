/**
 * Connects the UI to its back end. When the connection closes, it reconnects with exponential backoff. In the meantime,
 * the store keeps the closed client, so that pages keep their data.
 */
import { type AppClient, contract } from '#contract'
import { createClient } from '#contract/client'
import type { Transport } from '#contract/envelope'
import { createStore, type Store } from '../lib/create-store.ts'
import { type AuthError, authErrorOf } from './websocket-transport.ts'

const FIRST_RETRY_MS = 250
const MAX_RETRY_MS = 10_000

export interface BackendConnectionState {
  readonly state: 'connecting' | 'open' | 'lost'
  /** The most recent client, which is closed while the connection is lost. Null before the first connection. */
  readonly client: AppClient | null
  /** Number of failed attempts since the last connection. The loss of the connection counts as the first. */
  readonly failedAttempts: number
  /** Set if the back end is reachable but rejects the access token. */
  readonly authError: AuthError | null
}

export interface BackendConnection {
  readonly store: Store<BackendConnectionState>
  /** Retries immediately instead of waiting for the next attempt. */
  readonly retry: () => void
}

/** Starts connecting. Calls `openTransport` for every attempt. */
export function createBackendConnection(openTransport: () => Promise<Transport>): BackendConnection {
  const store = createStore<BackendConnectionState>({
    state: 'connecting',
    client: null,
    failedAttempts: 0,
    authError: null,
  })
  let timer: ReturnType<typeof setTimeout> | null = null
  let isOpening = false

  const schedule = () => {
    const { failedAttempts } = store.get()
    const pauseMs = Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** failedAttempts)
    store.update((link) => ({ ...link, failedAttempts: failedAttempts + 1 }))
    timer = setTimeout(() => void open(), pauseMs)
  }
  const open = async () => {
    if (isOpening) return
    isOpening = true
    if (timer !== null) clearTimeout(timer)
    try {
      const handle = createClient(contract, await openTransport())
      store.set({ state: 'open', client: handle.client, failedAttempts: 0, authError: null })
      handle.onClose(() => {
        store.update((link) => ({ ...link, state: 'lost' }))
        schedule()
      })
    } catch (error) {
      // The UI shows the number of failed attempts until an attempt succeeds.
      store.update((link) => ({
        ...link,
        state: link.client === null ? 'connecting' : 'lost',
        authError: authErrorOf(error),
      }))
      schedule()
    } finally {
      isOpening = false
    }
  }
  void open()
  return { store, retry: () => void open() }
}

/** Creates a connection that always has the given client, for previews and tests. */
export function createFixedBackendConnection(client: AppClient): BackendConnection {
  return {
    store: createStore<BackendConnectionState>({ state: 'open', client, failedAttempts: 0, authError: null }),
    retry: () => {},
  }
}
