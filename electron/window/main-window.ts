/**
 * Creates the main window. The window is sandboxed, uses context isolation, and can show only Loupe's own UI. Its size
 * and position are restored after a restart.
 */
import path from 'node:path'
import { BrowserWindow, Menu, nativeTheme, screen, shell } from 'electron'
import { isPageUrl, PAGE_ORIGIN, PAGE_URL } from './page-files.ts'
import { placeOnDisplays, WindowStateStore } from './window-state.ts'

const MIN_WIDTH = 960
const MIN_HEIGHT = 600
/** The window appears this long after its page has loaded, and at the latest this long after its creation. */
const PAINT_WAIT_MS = 200
const MAX_HIDDEN_MS = 3_000

/** `--surface-chrome` of the UI. The window shows it until the page has loaded. */
const BACKGROUND_COLORS = { light: '#f0f1f4', dark: '#0f1115' }

export function openMainWindow(options: {
  readonly preloadPath: string
  readonly iconPath: string
  readonly dataDirectory: string
}): BrowserWindow {
  const store = new WindowStateStore(path.join(options.dataDirectory, 'window.json'))
  const state = store.read()
  const window = new BrowserWindow({
    ...placeOnDisplays(
      state,
      screen.getAllDisplays().map(({ workArea }) => workArea),
    ),
    minWidth: MIN_WIDTH,
    minHeight: MIN_HEIGHT,
    show: false,
    title: 'Loupe',
    icon: options.iconPath,
    backgroundColor: BACKGROUND_COLORS[nativeTheme.shouldUseDarkColors ? 'dark' : 'light'],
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
  const show = () => window.isDestroyed() || window.isVisible() || window.isMinimized() || window.show()
  window.once('ready-to-show', show)
  // On Wayland, a hidden window may never paint, and so gets no `ready-to-show` (electron/electron#48859).
  window.webContents.once('did-finish-load', () => setTimeout(show, PAINT_WAIT_MS))
  setTimeout(show, MAX_HIDDEN_MS)
  window.on('close', () => store.write({ ...window.getNormalBounds(), isMaximized: window.isMaximized() }))
  restrictNavigation(window)
  window.webContents.on('context-menu', (_event, target) => showTextMenu(window, target))
  void window.loadURL(PAGE_URL)
  return window
}

/** Blocks new windows and navigation to other pages. HTTPS links open in the user's browser. */
function restrictNavigation(window: BrowserWindow): void {
  window.webContents.setWindowOpenHandler(({ url }) => {
    if (url.startsWith('https://') && !url.startsWith(`${PAGE_ORIGIN}/`)) void shell.openExternal(url)
    return { action: 'deny' }
  })
  window.webContents.on('will-navigate', (event) => {
    if (!isPageUrl(event.url)) event.preventDefault()
  })
}

/** The menu of a text field or of selected text. Electron does not ask for it where the UI shows a menu of its own. */
function showTextMenu(
  window: BrowserWindow,
  { isEditable, selectionText, editFlags, x, y }: Electron.ContextMenuParams,
): void {
  if (!isEditable && selectionText === '') return
  const copy = { role: 'copy', enabled: editFlags.canCopy } as const
  const fieldItems: Electron.MenuItemConstructorOptions[] = [
    { role: 'cut', enabled: editFlags.canCut },
    copy,
    { role: 'paste', enabled: editFlags.canPaste },
    { type: 'separator' },
    { role: 'selectAll', enabled: editFlags.canSelectAll },
  ]
  // The position matters if the menu key has opened the menu, because the pointer is then elsewhere.
  Menu.buildFromTemplate(isEditable ? fieldItems : [copy]).popup({ window, x, y })
}
