/**
 * The RPC transport that the UI uses in Electron. The preload script sets `window.loupe` and transfers a `MessagePort`
 * in the message `{ type: 'loupe-port' }`.
 */
import type { Transport } from '#contract/envelope'

/** The API that the preload script exposes through contextBridge. */
export interface PreloadInfo {
  readonly host: 'electron'
}

/** Returns the value of `window.loupe`, or null in a browser. */
export function readPreloadInfo(scope: object): PreloadInfo | null {
  const preloadApi = Reflect.get(scope, 'loupe')
  const isElectron =
    typeof preloadApi === 'object' && preloadApi !== null && Reflect.get(preloadApi, 'host') === 'electron'
  return isElectron ? { host: 'electron' } : null
}

/**
 * Waits for the port from the preload script. Also requests the port, in case the preload script sent it before the UI
 * was ready.
 */
export function receivePort(target: Window): Promise<MessagePort> {
  return new Promise((resolve) => {
    const onMessage = (event: MessageEvent<unknown>) => {
      const port = event.ports[0]
      if (event.source !== target || port === undefined || !isPortMessage(event.data)) return
      target.removeEventListener('message', onMessage)
      resolve(port)
    }
    target.addEventListener('message', onMessage)
    target.postMessage({ type: 'loupe-ready' }, '*')
  })
}

export function createMessagePortTransport(port: MessagePort): Transport {
  const closeListeners: (() => void)[] = []
  let isClosed = false
  const close = () => {
    if (isClosed) return
    isClosed = true
    port.close()
    for (const listener of closeListeners) listener()
  }
  port.addEventListener('close', close)
  port.start()
  return {
    send: (message) => {
      if (!isClosed) port.postMessage(message)
    },
    onMessage: (listener) => port.addEventListener('message', (event) => listener(event.data)),
    onClose: (listener) => void closeListeners.push(listener),
    close,
  }
}

function isPortMessage(data: unknown): boolean {
  return typeof data === 'object' && data !== null && Reflect.get(data, 'type') === 'loupe-port'
}
