/** Calls the back-end services directly, bypassing the UI and its confirmation dialogs. */
import type { Page } from '@playwright/test'

export interface HostCall {
  readonly area: string
  readonly method: string
  readonly input: unknown
}

/** Calls a back-end method over a separate connection. Returns the error code, or null. */
export function callHost(page: Page, call: HostCall): Promise<string | null> {
  return page.evaluate(
    (message) =>
      new Promise<string | null>((resolve, reject) => {
        const answer = (data: unknown) => {
          const { error } = data as { readonly error?: { readonly code: string } } // a message of the contract
          resolve(error?.code ?? null)
        }
        if ('loupe' in window) {
          const receivePort = ({ data, ports: [port] }: MessageEvent) => {
            if (data.type !== 'loupe-port' || port === undefined) return
            window.removeEventListener('message', receivePort)
            port.onmessage = (event) => answer(event.data)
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
          answer(JSON.parse(String(data)))
        })
      }),
    { type: 'call', id: 1, ...call },
  )
}
