import './styles/all.ts'
import { createRoot } from 'react-dom/client'
import { z } from 'zod'
import { App } from './app/app.tsx'
import { type BackendConnection, createBackendConnection } from './bridge/backend-connection.ts'
import { createMessagePortTransport, readPreloadInfo, receivePort } from './bridge/message-port-transport.ts'
import { openWebSocketTransport, socketUrl, takeToken } from './bridge/websocket-transport.ts'

// The content security policy forbids the parsers that zod would compile.
z.config({ jitless: true })

const root = document.getElementById('root')
if (root !== null) createRoot(root).render(<App connection={connectToBackend()} />)

/** In Electron, the UI receives a message port. In a browser, it connects to the host that served the UI. */
function connectToBackend(): BackendConnection {
  if (readPreloadInfo(window) !== null) {
    document.documentElement.dataset['host'] = 'electron'
    return createBackendConnection(async () => createMessagePortTransport(await receivePort(window)))
  }
  const token = takeToken(window)
  return createBackendConnection(() => openWebSocketTransport(socketUrl(window.location), token))
}
