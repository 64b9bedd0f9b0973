/**
 * The preload script. It passes a new `MessagePort` to the UI each time the UI requests a connection. It also tells
 * the path of a file that the user has chosen or dropped, and passes on the shortcuts of the menu bar. The UI has no
 * other access to Electron.
 */
import { contextBridge, ipcRenderer, webUtils } from 'electron'

const CONNECT_CHANNEL = 'loupe:connect'
const SHORTCUT_CHANNEL = 'loupe:shortcut'

contextBridge.exposeInMainWorld('loupe', {
  host: 'electron',
  pathOfFile: (file: File) => webUtils.getPathForFile(file),
})

/** A window that the menu has opened gets its shortcut before the UI listens. Only the last one waits. */
let waitingKeys: string | null = null
let isListening = false

window.addEventListener('message', (event: MessageEvent<unknown>) => {
  const hasType = typeof event.data === 'object' && event.data !== null && 'type' in event.data
  if (event.source !== window || !hasType) return
  if (event.data.type === 'loupe-ready') ipcRenderer.send(CONNECT_CHANNEL)
  if (event.data.type !== 'loupe-listens' || isListening) return
  isListening = true
  if (waitingKeys !== null) press(waitingKeys)
})

ipcRenderer.on(CONNECT_CHANNEL, (event) => {
  window.postMessage({ type: 'loupe-port' }, '*', [...event.ports])
})

ipcRenderer.on(SHORTCUT_CHANNEL, (_event, keys: string) => {
  if (isListening) press(keys)
  else waitingKeys = keys
})

function press(keys: string): void {
  const names = keys.split('+')
  const modifiers = { ctrlKey: names.includes('mod'), shiftKey: names.includes('shift') }
  window.dispatchEvent(new KeyboardEvent('keydown', { key: names.at(-1) ?? '', ...modifiers }))
}
