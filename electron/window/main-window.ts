/**
 * Creates the main window. The window is sandboxed, uses context isolation, and can show only Loupe's own UI. Its size
 * and position are restored after a restart.
 */
import path from 'node:path'
import { BrowserWindow, session, shell } from 'electron'
import { isPageUrl, pageUrl } from './page-files.ts'
import { type WindowState, WindowStateStore } from './window-state.ts'

const MIN_WIDTH = 960
const MIN_HEIGHT = 600

export function openMainWindow(options: {
  readonly preloadPath: string
  readonly iconPath: string
  readonly staticDirectory: string
  readonly dataDirectory: string
}): BrowserWindow {
  const store = new WindowStateStore(path.join(options.dataDirectory, 'window.json'))
  const state = store.read()
  const window = new BrowserWindow({
    ...boundsOf(state),
    minWidth: MIN_WIDTH,
    minHeight: MIN_HEIGHT,
    show: false,
    title: 'Loupe',
    icon: options.iconPath,
    webPreferences: {
      preload: options.preloadPath,
      contextIsolation: true,
      sandbox: true,
      nodeIntegration: false,
      webviewTag: false,
      spellcheck: false,
    },
  })
  if (state.isMaximized) window.maximize()
  window.once('ready-to-show', () => window.show())
  window.on('close', () => store.write({ ...window.getNormalBounds(), isMaximized: window.isMaximized() }))
  restrictNavigation(window, options.staticDirectory)
  void window.loadURL(pageUrl(options.staticDirectory))
  return window
}

function boundsOf({ x, y, width, height }: WindowState): Electron.BrowserWindowConstructorOptions {
  return { width, height, ...(x === undefined || y === undefined ? {} : { x, y }) }
}

/**
 * Blocks new windows and navigation to other pages, and denies all permissions except clipboard writes. HTTPS links
 * open in the user's browser.
 */
function restrictNavigation(window: BrowserWindow, staticDirectory: string): void {
  window.webContents.setWindowOpenHandler(({ url }) => {
    if (url.startsWith('https://')) void shell.openExternal(url)
    return { action: 'deny' }
  })
  window.webContents.on('will-navigate', (event) => {
    if (!isPageUrl(event.url, staticDirectory)) event.preventDefault()
  })
  session.defaultSession.setPermissionRequestHandler((_contents, permission, callback) =>
    callback(permission === 'clipboard-sanitized-write'),
  )
}
