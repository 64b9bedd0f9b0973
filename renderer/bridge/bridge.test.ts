import { describe, expect, it, vi } from 'vitest'
import type { Transport } from '#contract/envelope'
import { AppError } from '#contract/errors'
import { createBackendConnection } from './backend-connection.ts'
import { createMessagePortTransport, readPreloadInfo } from './message-port-transport.ts'
import { findAuthError, openWebSocketTransport, socketUrl, takeToken } from './websocket-transport.ts'

/** Returns a fake transport. Call `end` to simulate a lost connection. */
function createTestTransport(): Transport & { readonly end: () => void } {
  const closeListeners: (() => void)[] = []
  const end = () => {
    for (const listener of closeListeners) listener()
  }
  return {
    send: () => {},
    onMessage: () => {},
    onClose: (listener) => void closeListeners.push(listener),
    close: end,
    end,
  }
}

describe('createBackendConnection', () => {
  it('keeps the old client while disconnected and replaces the client after a reconnect', async () => {
    vi.useFakeTimers()
    const transports = [createTestTransport(), createTestTransport()]
    let openCount = 0
    const connection = createBackendConnection(async () => transports[openCount++] ?? createTestTransport())
    await vi.advanceTimersByTimeAsync(0)
    const initialState = connection.store.get()
    transports[0]?.end()
    const lostState = connection.store.get()
    await vi.advanceTimersByTimeAsync(1_000)
    const reconnectedState = connection.store.get()
    vi.useRealTimers()
    expect([initialState.state, lostState.state, reconnectedState.state]).toEqual(['open', 'lost', 'open'])
    expect(lostState.client).toBe(initialState.client)
    expect(reconnectedState.client).not.toBe(initialState.client)
  })

  it('retries with exponential backoff and counts the failed attempts', async () => {
    vi.useFakeTimers()
    let attempts = 0
    const connection = createBackendConnection(async () => {
      attempts += 1
      return Promise.reject(new TypeError('refused'))
    })
    await vi.advanceTimersByTimeAsync(2_000)
    const { state, client, failedAttempts, authError } = connection.store.get()
    vi.useRealTimers()
    expect({ state, client, failedAttempts, authError, attempts }).toEqual({
      authError: null,
      state: 'connecting',
      client: null,
      failedAttempts: 4,
      attempts: 4,
    })
  })
})

describe('openWebSocketTransport', () => {
  /** A socket whose handshake fails. As in a browser, the event does not contain the reason. */
  class RefusedSocket extends EventTarget {
    constructor() {
      super()
      queueMicrotask(() => this.dispatchEvent(new Event('close')))
    }
    close(): void {}
  }
  const authErrorFor = async (token: string | null, isHostRunning: boolean) => {
    vi.stubGlobal('WebSocket', RefusedSocket)
    const error: unknown = await openWebSocketTransport('ws://h/rpc', token, async () => isHostRunning).catch(
      (reason: unknown) => reason,
    )
    vi.unstubAllGlobals()
    expect(error).toMatchObject({ code: 'disconnected' })
    return findAuthError(error)
  }

  it('distinguishes a rejected token from an unreachable back end', async () => {
    await expect(authErrorFor('old', true)).resolves.toBe('wrong-key')
    await expect(authErrorFor(null, true)).resolves.toBe('no-key')
    await expect(authErrorFor('old', false)).resolves.toBeNull()
  })

  it('reports the authentication error until a connection attempt succeeds', async () => {
    vi.useFakeTimers()
    const authFailure = new AppError('disconnected', 'No.', { detail: { authError: 'wrong-key' } })
    const attempts = [Promise.reject(authFailure), Promise.resolve(createTestTransport())]
    const connection = createBackendConnection(
      () => attempts.shift() ?? Promise.resolve(createTestTransport()),
    )
    await vi.advanceTimersByTimeAsync(0)
    const authErrorBeforeRetry = connection.store.get().authError
    await vi.advanceTimersByTimeAsync(1_000)
    const stateAfterRetry = connection.store.get()
    vi.useRealTimers()
    expect(authErrorBeforeRetry).toBe('wrong-key')
    expect(stateAfterRetry).toMatchObject({ state: 'open', authError: null })
  })
})

describe('createMessagePortTransport', () => {
  it('transfers messages in both directions and calls the close listener once', async () => {
    const { port1, port2 } = new MessageChannel()
    const transport = createMessagePortTransport(port1)
    const receivedByTransport = new Promise((resolve) => transport.onMessage(resolve))
    const receivedByPeer = new Promise((resolve) => {
      port2.onmessage = (event) => resolve(event.data)
    })
    transport.send({ type: 'call' })
    port2.postMessage({ type: 'result' })
    expect([await receivedByPeer, await receivedByTransport]).toEqual([{ type: 'call' }, { type: 'result' }])
    const onClose = vi.fn()
    transport.onClose(onClose)
    transport.close()
    transport.close()
    expect(onClose).toHaveBeenCalledTimes(1)
  })

  it('detects the preload script by the `window.loupe` property', () => {
    expect(readPreloadInfo({ loupe: { host: 'electron' } })).toEqual({ host: 'electron' })
    expect(readPreloadInfo({})).toBeNull()
    expect(readPreloadInfo({ loupe: 'electron' })).toBeNull()
  })
})

describe('takeToken', () => {
  const createFakeWindow = (hash: string, storedToken: string | null = null) => {
    const browserState: { token: string | null; address: string | null } = {
      token: storedToken,
      address: null,
    }
    const fakeWindow = {
      location: { hash, pathname: '/', search: '' },
      sessionStorage: {
        getItem: () => browserState.token,
        setItem: (_: string, value: string) => {
          browserState.token = value
        },
      },
      history: {
        replaceState: (_: unknown, __: string, address: string) => {
          browserState.address = address
        },
      },
    }
    // The cast is safe, because the tested functions use only the members above.
    return { browserState, fakeWindow: fakeWindow as unknown as Window }
  }

  it('removes the token from the URL and stores the token', () => {
    const { browserState, fakeWindow } = createFakeWindow('#token=aB3-_x')
    expect(takeToken(fakeWindow)).toBe('aB3-_x')
    expect(browserState).toEqual({ token: 'aB3-_x', address: '/' })
  })

  it('reads the token from the session storage after a reload', () => {
    expect(takeToken(createFakeWindow('#/c/local/topics', 'kept').fakeWindow)).toBe('kept')
    expect(takeToken(createFakeWindow('#/c/local/topics').fakeWindow)).toBeNull()
  })

  it('`socketUrl` returns the WebSocket URL of the back end that served the UI', () => {
    const locationWithProtocol = (protocol: string) => ({ protocol, host: '127.0.0.1:4550' }) as Location
    expect(socketUrl(locationWithProtocol('http:'))).toBe('ws://127.0.0.1:4550/rpc')
    expect(socketUrl(locationWithProtocol('https:'))).toBe('wss://127.0.0.1:4550/rpc')
  })
})
