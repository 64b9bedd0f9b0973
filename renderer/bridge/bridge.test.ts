import { describe, expect, it, vi } from 'vitest'
import type { Transport } from '#contract/envelope'
import { AppError } from '#contract/errors'
import { createBackendConnection } from './backend-connection.ts'
import { createMessagePortTransport, readPreload } from './message-port-transport.ts'
import { authErrorOf, openWebSocketTransport, socketUrl, takeToken } from './websocket-transport.ts'

/** Returns a transport that the test can close with `end`. */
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
    let opened = 0
    const link = createBackendConnection(async () => transports[opened++] ?? createTestTransport())
    await vi.advanceTimersByTimeAsync(0)
    const first = link.store.get()
    transports[0]?.end()
    const lost = link.store.get()
    await vi.advanceTimersByTimeAsync(1_000)
    const reconnected = link.store.get()
    vi.useRealTimers()
    expect([first.state, lost.state, reconnected.state]).toEqual(['open', 'lost', 'open'])
    expect(lost.client).toBe(first.client)
    expect(reconnected.client).not.toBe(first.client)
  })

  it('retries with exponential backoff and counts the failed attempts', async () => {
    vi.useFakeTimers()
    let attempts = 0
    const link = createBackendConnection(async () => {
      attempts += 1
      return Promise.reject(new TypeError('refused'))
    })
    await vi.advanceTimersByTimeAsync(2_000)
    const { state, client, failedAttempts, authError } = link.store.get()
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
    return authErrorOf(error)
  }

  it('reports whether the back end rejected the token or is unreachable', async () => {
    await expect(authErrorFor('old', true)).resolves.toBe('wrong-key')
    await expect(authErrorFor(null, true)).resolves.toBe('no-key')
    await expect(authErrorFor('old', false)).resolves.toBeNull()
  })

  it('reports the rejected token until a connection succeeds', async () => {
    vi.useFakeTimers()
    const refused = new AppError('disconnected', 'No.', { detail: { authError: 'wrong-key' } })
    const attempts = [Promise.reject(refused), Promise.resolve(createTestTransport())]
    const link = createBackendConnection(() => attempts.shift() ?? Promise.resolve(createTestTransport()))
    await vi.advanceTimersByTimeAsync(0)
    const before = link.store.get().authError
    await vi.advanceTimersByTimeAsync(1_000)
    const after = link.store.get()
    vi.useRealTimers()
    expect(before).toBe('wrong-key')
    expect(after).toMatchObject({ state: 'open', authError: null })
  })
})

describe('createMessagePortTransport', () => {
  it('transfers messages in both directions and calls the close listener once', async () => {
    const { port1, port2 } = new MessageChannel()
    const transport = createMessagePortTransport(port1)
    const received = new Promise((resolve) => transport.onMessage(resolve))
    const echoed = new Promise((resolve) => {
      port2.onmessage = (event) => resolve(event.data)
    })
    transport.send({ type: 'call' })
    port2.postMessage({ type: 'result' })
    expect([await echoed, await received]).toEqual([{ type: 'call' }, { type: 'result' }])
    const onClose = vi.fn()
    transport.onClose(onClose)
    transport.close()
    transport.close()
    expect(onClose).toHaveBeenCalledTimes(1)
  })

  it('detects the preload script by the property window.loupe', () => {
    expect(readPreload({ loupe: { host: 'electron' } })).toEqual({ host: 'electron' })
    expect(readPreload({})).toBeNull()
    expect(readPreload({ loupe: 'electron' })).toBeNull()
  })
})

describe('takeToken', () => {
  const page = (hash: string, stored: string | null = null) => {
    const saved: { token: string | null; address: string | null } = { token: stored, address: null }
    const target = {
      location: { hash, pathname: '/', search: '' },
      sessionStorage: {
        getItem: () => saved.token,
        setItem: (_: string, value: string) => {
          saved.token = value
        },
      },
      history: {
        replaceState: (_: unknown, __: string, address: string) => {
          saved.address = address
        },
      },
    }
    // The tested functions use only the members above.
    return { saved, target: target as unknown as Window }
  }

  it('removes the token from the URL and stores the token', () => {
    const { saved, target } = page('#token=aB3-_x')
    expect(takeToken(target)).toBe('aB3-_x')
    expect(saved).toEqual({ token: 'aB3-_x', address: '/' })
  })

  it('reads the token from the session storage after a reload', () => {
    expect(takeToken(page('#/c/local/topics', 'kept').target)).toBe('kept')
    expect(takeToken(page('#/c/local/topics').target)).toBeNull()
  })

  it('connects to the back end that served the UI', () => {
    const at = (protocol: string) => ({ protocol, host: '127.0.0.1:4550' }) as Location
    expect(socketUrl(at('http:'))).toBe('ws://127.0.0.1:4550/rpc')
    expect(socketUrl(at('https:'))).toBe('wss://127.0.0.1:4550/rpc')
  })
})
