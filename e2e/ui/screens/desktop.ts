/** Reaches the native parts of the app in Electron. Playwright cannot click them, so menus and message boxes are recorded instead of shown. */
import { expect } from '@playwright/test'
import { assert } from '#broker/base/assert'
import type { LoupeApp } from '../fixtures.ts'
import type { MainProcess } from '../main-process.ts'

interface NativeParts {
  menu?: Electron.Menu
  box?:
    | { readonly options: Electron.MessageBoxOptions; readonly answer: (response: number) => void }
    | undefined
}

declare global {
  var nativeParts: NativeParts
}

export async function openDesktop({ desktop }: LoupeApp) {
  assert(desktop !== undefined, 'the test runs in Electron')
  const { electron } = desktop
  await electron.evaluate(({ dialog, Menu }) => {
    globalThis.nativeParts = {}
    Menu.prototype.popup = function () {
      nativeParts.menu = this
    }
    Reflect.set(
      dialog,
      'showMessageBox',
      (_window: unknown, options: Electron.MessageBoxOptions) =>
        new Promise(
          (resolve) =>
            (nativeParts.box = {
              options,
              answer: (response) => resolve({ response, checkboxChecked: false }),
            }),
        ),
    )
  })
  return {
    ...desktop,
    /** The roles of the enabled items of the latest menu. */
    readMenu: () =>
      electron.evaluate(() =>
        nativeParts.menu?.items.flatMap(({ role, enabled }) => (enabled && role) || []),
      ),
    chooseRole: (role: string) =>
      electron.evaluate(({ BrowserWindow }, wantedRole) => {
        const [window] = BrowserWindow.getAllWindows()
        nativeParts.menu?.items
          .find((item) => item.role === wantedRole)
          ?.click({}, window, window?.webContents)
      }, role),
    answer: (text: RegExp, button: string) => answerBox(electron, text, button),
    closeWindow: () => electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close()),
    countWindows: () => electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().length),
    /** Playwright does not follow a page through a crash. */
    readPageText: () =>
      electron.evaluate(({ BrowserWindow }) => {
        const contents = BrowserWindow.getAllWindows()[0]?.webContents
        if (contents === undefined || contents.isCrashed() || contents.isLoading()) return ''
        return contents.executeJavaScript('document.body.innerText').then(String)
      }),
  }
}

async function answerBox(electron: MainProcess, text: RegExp, button: string): Promise<void> {
  const readBox = () =>
    electron.evaluate(() => `${nativeParts.box?.options.message} ${nativeParts.box?.options.detail}`)
  await expect.poll(readBox).toMatch(text)
  const index = await electron.evaluate((_, label) => {
    const { box } = nativeParts
    const response = box?.options.buttons?.indexOf(label) ?? -1
    nativeParts.box = undefined
    setImmediate(() => box?.answer(response))
    return response
  }, button)
  expect(index, `the button ${button}`).toBeGreaterThanOrEqual(0)
}
