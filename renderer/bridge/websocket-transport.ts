/**
 * The RPC transport that the UI uses in a browser: a WebSocket to the local Loupe server. The access token is sent as a
 * WebSocket subprotocol.
 */

import { tryParseJson } from '#broker/base'
import type { Transport } from '#contract/envelope'
import { AppError } from '#contract/errors'

const TOKEN_STORAGE_KEY = 'loupe.token'

/** Maximum time to wait for the socket to open. */
const OPEN_TIMEOUT_MS = 8_000

/** Timeout of the health check. */
const HEALTH_TIMEOUT_MS = 2_000

/**
 * Returns the token from the URL (`#token=…`). Removes the token from the URL and saves it in `sessionStorage`, so that
 * it is still available after a reload.
 */
export function takeToken(browserWindow: Window): string | null {
  const match = /(?:^#|[#&?])token=([A-Za-z0-9_-]+)/.exec(browserWindow.location.hash)
  const token = match?.[1]
  if (token === undefined) return browserWindow.sessionStorage.getItem(TOKEN_STORAGE_KEY)
  browserWindow.sessionStorage.setItem(TOKEN_STORAGE_KEY, token)
  browserWindow.history.replaceState(
    null,
    '',
    `${browserWindow.location.pathname}${browserWindow.location.search}`,
  )
  return token
}

/** Returns the WebSocket address of the back end that served the UI. */
export function socketUrl(location: Location): string {
  return `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/rpc`
}

/**
 * Opens the WebSocket. On failure, rejects with the error code `disconnected`. If the back end is reachable but rejects
 * the token, `detail.authError` is `no-key` or `wrong-key`.
 */
export async function openWebSocketTransport(
  url: string,
  token: string | null,
  isBackendRunning: () => Promise<boolean> = isLoupeRunning,
): Promise<Transport> {
  try {
    return await openSocket(url, token)
  } catch (error) {
    // A browser does not report the HTTP status 401 of a WebSocket handshake. If the handshake failed but the health
    // check succeeds, assume that the back end rejected the token.
    if (!(error instanceof AppError) || !(await isBackendRunning())) throw error
    const authError: AuthError = token === null ? 'no-key' : 'wrong-key'
    throw new AppError('disconnected', AUTH_ERROR_MESSAGES[authError], {
      detail: { authError },
      cause: error,
    })
  }
}

/** The reason why the back end rejects the connection. */
export type AuthError = 'no-key' | 'wrong-key'

const AUTH_ERROR_MESSAGES: Readonly<Record<AuthError, string>> = {
  'no-key': 'The address of this page has no access token. Loupe prints the complete address when it starts.',
  'wrong-key': 'The access token of this page is not valid. Loupe creates a new token at every start.',
}

/** Returns why the token was rejected, or null if `openWebSocketTransport` failed for another reason. */
export function findAuthError(error: unknown): AuthError | null {
  const authError = error instanceof AppError ? error.detail['authError'] : undefined
  return authError === 'no-key' || authError === 'wrong-key' ? authError : null
}

/** Returns whether the Loupe back end is running. Checks the response text, because another server may use the port. */
async function isLoupeRunning(): Promise<boolean> {
  try {
    const response = await fetch('/health', {
      cache: 'no-store',
      signal: AbortSignal.timeout(HEALTH_TIMEOUT_MS),
    })
    return response.ok && (await response.text()) === 'ok'
  } catch {
    return false // the back end is not reachable
  }
}

function openSocket(url: string, token: string | null): Promise<Transport> {
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(url, token === null ? [] : [`loupe.${token}`])
    const fail = () => {
      clearTimeout(timer)
      socket.close()
      reject(new AppError('disconnected', 'Loupe does not respond.', { isRetriable: true }))
    }
    const timer = setTimeout(fail, OPEN_TIMEOUT_MS)
    socket.addEventListener('close', fail, { once: true })
    socket.addEventListener(
      'open',
      () => {
        clearTimeout(timer)
        socket.removeEventListener('close', fail)
        resolve(wrapSocket(socket))
      },
      { once: true },
    )
  })
}

function wrapSocket(socket: WebSocket): Transport {
  return {
    send: (message) => {
      if (socket.readyState === WebSocket.OPEN) socket.send(JSON.stringify(message))
    },
    onMessage: (listener) => {
      socket.addEventListener('message', (event: MessageEvent<unknown>) => {
        const message = parseMessage(event.data)
        if (message !== undefined) listener(message)
      })
    },
    onClose: (listener) => socket.addEventListener('close', () => listener(), { once: true }),
    close: () => socket.close(),
  }
}

function parseMessage(data: unknown): unknown {
  if (typeof data !== 'string') return undefined
  // Ignore messages that are not JSON. The RPC client validates the parsed messages.
  return tryParseJson(data)
}
