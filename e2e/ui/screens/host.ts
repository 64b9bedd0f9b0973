/** Calls the services of the host (the back-end process) directly, bypassing the UI and its confirmation dialogs. */
import type { Page } from '@playwright/test'

export interface HostCall {
  readonly area: string
  readonly method: string
  readonly input: unknown
}

/** Calls a host method over a separate connection. Returns the error code, or null if the call succeeds. */
export function callHost(page: Page, call: HostCall): Promise<string | null> {
  return page.evaluate(
    (message) =>
      new Promise<string | null>((resolve, reject) => {
        const onResponse = (data: unknown) => {
          const { error } = data as { readonly error?: { readonly code: string } } // the host sends only RPC messages
          resolve(error?.code ?? null)
        }
        if ('loupe' in window) {
          const receivePort = ({ data, ports: [port] }: MessageEvent) => {
            if (data.type !== 'loupe-port' || port === undefined) return
            window.removeEventListener('message', receivePort)
            port.onmessage = (event) => onResponse(event.data)
            port.postMessage(message)
          }
          window.addEventListener('message', receivePort)
          window.postMessage({ type: 'loupe-ready' }, '*')
          return
        }
        const token = sessionStorage.getItem('loupe.token') ?? ''
        const socket = new WebSocket(`ws://${location.host}/rpc`, [`loupe.${token}`])
        socket.addEventListener('open', () => socket.send(JSON.stringify(message)))
        socket.addEventListener('error', () => reject(new TypeError('The host refused the connection')))
        socket.addEventListener('message', ({ data }) => {
          socket.close()
          onResponse(JSON.parse(String(data)))
        })
      }),
    { type: 'call', id: 1, ...call },
  )
}
