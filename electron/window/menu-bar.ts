/** The menu bar. An item that acts on the UI sends it the keyboard shortcut, so that both do the same. */
import { dialog, Menu, type MenuItemConstructorOptions, shell } from 'electron'
import { describeError } from '#broker/base'
import { installCommand } from '../platform/own-command.ts'

/** `preload.ts` listens on this channel. */
const SHORTCUT_CHANNEL = 'loupe:shortcut'

const SEPARATOR = { type: 'separator' } as const

export interface MenuBarOptions {
  readonly dataDirectory: string
  /** Returns the main window, and opens it if it is closed. */
  readonly showWindow: () => Electron.BrowserWindow
  readonly saveSupportFile: () => void
  /** Null if no update feed is configured. */
  readonly checkForUpdates: (() => void) | null
}

export function setMenuBar({
  dataDirectory,
  showWindow,
  saveSupportFile,
  checkForUpdates,
}: MenuBarOptions): void {
  const isMac = process.platform === 'darwin'
  const item = (label: string, keys: string): MenuItemConstructorOptions => ({
    label,
    // A key without a modifier would not reach text fields on macOS.
    ...(keys.startsWith('mod+') ? { accelerator: keys.replace('mod', 'CmdOrCtrl') } : {}),
    registerAccelerator: false,
    click: () => {
      const { webContents } = showWindow()
      const send = () => webContents.send(SHORTCUT_CHANNEL, keys)
      // On macOS, the click may have opened the window.
      if (webContents.isLoading()) webContents.once('did-finish-load', send)
      else send()
    },
  })
  const settings = item('Settings…', 'mod+,')
  const about: MenuItemConstructorOptions[] = [
    { role: 'about', label: 'About Loupe' },
    ...(checkForUpdates === null ? [] : [{ label: 'Check for Updates…', click: checkForUpdates }]),
  ]
  const appMenu: MenuItemConstructorOptions = {
    label: 'Loupe',
    submenu: [
      ...about,
      SEPARATOR,
      settings,
      SEPARATOR,
      ...roles('services', 'separator', 'hide', 'hideOthers', 'unhide', 'separator', 'quit'),
    ],
  }
  const template: MenuItemConstructorOptions[] = [
    ...(isMac ? [appMenu] : []),
    {
      label: '&File',
      submenu: [
        item('Add Connection…', 'mod+shift+n'),
        {
          label: 'Install the loupe command',
          click: () => void installAndReport(dataDirectory, showWindow()),
        },
        SEPARATOR,
        item('Close Tab', 'mod+w'),
        item('Reopen Closed Tab', 'mod+shift+t'),
        ...(isMac
          ? [{ role: 'close', accelerator: 'Shift+Cmd+W' } as const]
          : [SEPARATOR, settings, ...roles('separator', 'quit')]),
      ],
    },
    { role: 'editMenu', label: '&Edit' },
    {
      label: '&View',
      submenu: [
        item('Go To…', 'mod+k'),
        item('Activity and Jobs', 'mod+j'),
        SEPARATOR,
        item('Side Bar', 'mod+b'),
        item('Inspector', 'mod+i'),
        item('Staged Changes', 'mod+shift+p'),
        SEPARATOR,
        // The role would add Ctrl+R, which is too easy to press by mistake.
        { label: 'Reload', click: () => showWindow().webContents.reload() },
        ...roles('separator', 'resetZoom', 'zoomIn', 'zoomOut', 'separator', 'togglefullscreen'),
      ],
    },
    ...(isMac ? roles('windowMenu') : []),
    {
      role: 'help',
      label: '&Help',
      submenu: [
        item('Guide for This Page', 'F1'),
        // These have no shortcut, so they send the names that `help-menu.tsx` listens for.
        item('Manual', 'HelpManual'),
        item('Tutorial', 'HelpTutorial'),
        item('Welcome', 'HelpWelcome'),
        SEPARATOR,
        item('Keyboard Shortcuts', '?'),
        { label: 'Open Data Directory', click: () => void shell.openPath(dataDirectory) },
        { label: 'Save Support File…', click: saveSupportFile },
        ...(isMac ? [] : [SEPARATOR, ...about]),
      ],
    },
  ]
  Menu.setApplicationMenu(Menu.buildFromTemplate(template))
}

async function installAndReport(dataDirectory: string, window: Electron.BrowserWindow): Promise<void> {
  const result = await installCommand(dataDirectory).then(
    (detail) => ({ message: 'The loupe command is installed', detail }),
    (error: unknown) =>
      ({
        type: 'error',
        message: 'The loupe command was not installed',
        detail: describeError(error),
      }) as const,
  )
  await dialog.showMessageBox(window, result)
}

function roles(
  ...names: readonly (NonNullable<MenuItemConstructorOptions['role']> | 'separator')[]
): MenuItemConstructorOptions[] {
  return names.map((role) => (role === 'separator' ? SEPARATOR : { role }))
}
