/**
 * Connects the UI to its back end. Reconnects with exponential backoff when the connection closes. Until a reconnect
 * succeeds, the store keeps the closed client, so that pages continue to show their data.
 */

import { backoffMs } from '#broker/base'
import { type AppClient, contract } from '#contract'
import { createClient } from '#contract/client'
import type { Transport } from '#contract/envelope'
import { createStore, type Store } from '../lib/create-store.ts'
import { showQuotesIn } from './show-quotes-in.ts'
import { type AuthError, findAuthError } from './websocket-transport.ts'

const BACKOFF = { firstMs: 250, maxMs: 10_000 }

export interface BackendConnectionState {
  readonly state: 'connecting' | 'open' | 'lost'
  /** The most recent client, which is closed while the connection is lost. Null before the first connection. */
  readonly client: AppClient | null
  /**
   * Number of failed attempts since the last successful connection. Losing the connection counts as the first failed
   * attempt.
   */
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

  const scheduleReconnect = () => {
    const { failedAttempts } = store.get()
    store.update((connection) => ({ ...connection, failedAttempts: failedAttempts + 1 }))
    timer = setTimeout(() => void connect(), backoffMs(BACKOFF, failedAttempts))
  }
  const connect = async () => {
    if (isOpening) return
    isOpening = true
    if (timer !== null) clearTimeout(timer)
    try {
      const clientHandle = createClient(contract, showQuotesIn(await openTransport()))
      store.set({ state: 'open', client: clientHandle.client, failedAttempts: 0, authError: null })
      clientHandle.onClose(() => {
        store.update((connection) => ({ ...connection, state: 'lost' }))
        scheduleReconnect()
      })
    } catch (error) {
      // The error is not rethrown. The UI shows the number of failed attempts until an attempt succeeds.
      store.update((connection) => ({
        ...connection,
        state: connection.client === null ? 'connecting' : 'lost',
        authError: findAuthError(error),
      }))
      scheduleReconnect()
    } finally {
      isOpening = false
    }
  }
  void connect()
  return { store, retry: () => void connect() }
}
