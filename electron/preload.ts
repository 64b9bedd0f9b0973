/**
 * The preload script. It passes a new `MessagePort` to the UI each time the UI requests a connection. The UI has no
 * other access to Electron.
 */
import { contextBridge, ipcRenderer } from 'electron'

const CONNECT_CHANNEL = 'loupe:connect'

contextBridge.exposeInMainWorld('loupe', { host: 'electron' })

window.addEventListener('message', (event: MessageEvent<unknown>) => {
  const hasType = typeof event.data === 'object' && event.data !== null && 'type' in event.data
  if (event.source !== window || !hasType || event.data.type !== 'loupe-ready') return
  ipcRenderer.send(CONNECT_CHANNEL)
})

ipcRenderer.on(CONNECT_CHANNEL, (event) => {
  window.postMessage({ type: 'loupe-port' }, '*', [...event.ports])
})
