/**
 * Serves the services to Electron windows, with one `MessageChannel` per window. The preload script of a trusted window
 * requests a `MessagePort`, and all RPC messages are then sent through that port.
 */
import { type IpcMainEvent, ipcMain, MessageChannelMain } from 'electron'
import type { Contract } from '#contract/define'
import { createMessagePortTransport, type PortLike } from './message-port-transport.ts'
import { type ServeOptions, serveTransport } from './rpc-server.ts'

/** The name of the only IPC channel between the preload script and the main process. */
export const CONNECT_CHANNEL = 'loupe:connect'

/**
 * Serves every window whose main frame shows a trusted URL. Rejects and logs `MessagePort` requests from all other
 * frames.
 */
export function serveWindows<C extends Contract>(
  options: Omit<ServeOptions<C>, 'services'> & {
    readonly services: Promise<ServeOptions<C>['services']>
    readonly isTrustedUrl: (url: string) => boolean
  },
): void {
  ipcMain.on(CONNECT_CHANNEL, async (event: IpcMainEvent) => {
    const frame = event.senderFrame
    if (frame === null || frame !== event.sender.mainFrame || !options.isTrustedUrl(frame.url)) {
      options.logger.warn('rejected a MessagePort request from an untrusted frame', {
        url: frame?.url ?? 'none',
      })
      return
    }
    const services = await options.services
    if (event.sender.isDestroyed()) return
    const { port1, port2 } = new MessageChannelMain()
    const port: PortLike = {
      postMessage: (message) => port1.postMessage(message),
      on: (name, listener) =>
        name === 'message' ? port1.on('message', listener) : port1.on('close', () => listener(undefined)),
      start: () => port1.start(),
      close: () => port1.close(),
    }
    serveTransport(createMessagePortTransport(port, unwrapEventData), { ...options, services })
    event.sender.postMessage(CONNECT_CHANNEL, null, [port2])
  })
}

function unwrapEventData(event: unknown): unknown {
  return typeof event === 'object' && event !== null && 'data' in event ? event.data : undefined
}
