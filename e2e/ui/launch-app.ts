/** Starts the built app: headless with a page in Chromium, in Electron, or as the packaged program. */

import { type ChildProcess, execFile, spawn } from 'node:child_process'
import path from 'node:path'
import { promisify } from 'node:util'
import { _electron, type Browser, chromium, type Page } from 'playwright'
import { assert } from '#broker/base/assert'
import { APP_FOLDER, LINUX_NAME } from '../../scripts/packaging/app-layout.ts'
import { CHROMIUM_FLAGS } from '../../scripts/test-runner/test-tools.ts'
import { prepareElectronApp } from '../old-runtimes/adapt-build.ts'
import { openDisplay } from './display.ts'
import { type MainProcess, openMainProcess } from './main-process.ts'

const root = path.resolve(import.meta.dirname, '../..')

const PACKAGED_EXECUTABLES: Partial<Record<NodeJS.Platform, string>> = {
  win32: 'Loupe.exe',
  darwin: 'Loupe.app/Contents/MacOS/Loupe',
}
export const PACKAGED_APP = path.join(APP_FOLDER, PACKAGED_EXECUTABLES[process.platform] ?? LINUX_NAME)

const EXECUTABLES: Partial<Record<NodeJS.Platform, string>> = {
  win32: 'electron.exe',
  darwin: 'Electron.app/Contents/MacOS/Electron',
}

export const SANDBOX_FLAGS = process.getuid?.() === 0 ? ['--no-sandbox'] : []

/**
 * A test runs most functions only a few thousand times, and optimising those costs more CPU time than it saves. With these
 * flags, V8 optimises only the hottest code.
 */
const V8_FLAGS = ['--invocation-count-for-maglev=8000', '--invocation-count-for-turbofan=40000']

export interface LaunchOptions {
  /** The flags of `npm start`. */
  readonly flags: readonly string[]
  /** Receives the console errors and the uncaught exceptions of the page. */
  readonly onPageError: (message: string) => void
}

export interface RunningApp {
  readonly page: Page
  readonly process: ChildProcess
  /** Only in Electron. */
  readonly clickMenuItem?: (label: string) => Promise<void>
  /** Only in Electron. */
  readonly desktop?: {
    readonly electron: MainProcess
    /** Starts the app a second time with a link or a file, and waits until that process has ended. */
    readonly startAgain: (target: string, cwd?: string) => Promise<void>
  }
  readonly close: () => Promise<void>
}

export interface AppLauncher {
  launch(options: LaunchOptions): Promise<RunningApp>
  close(): Promise<void>
}

/** Returns the launcher for a project of `playwright.config.ts`. All apps of a launcher share one browser. */
export async function openLauncher(project: string): Promise<AppLauncher> {
  if (project === 'electron') {
    const folder = process.env['ELECTRON_OVERRIDE_DIST_PATH'] ?? path.join(root, 'node_modules/electron/dist')
    return openElectronLauncher(path.join(folder, EXECUTABLES[process.platform] ?? 'electron'))
  }
  // `npm run package` builds this program.
  if (project === 'packaged') return openPackagedLauncher(PACKAGED_APP)
  const browser = await chromium.launch({
    args: [...CHROMIUM_FLAGS, `--js-flags=${V8_FLAGS.join(' ')} --min-semi-space-size=32`],
    // Users have scrollbars, and these take room.
    ignoreDefaultArgs: ['--hide-scrollbars'],
    ...(process.env['LOUPE_CHROMIUM'] ? { executablePath: process.env['LOUPE_CHROMIUM'] } : {}),
  })
  return { launch: (options) => launchHeadless(browser, options), close: () => browser.close() }
}

async function launchHeadless(browser: Browser, { flags, onPageError }: LaunchOptions): Promise<RunningApp> {
  const appProcess = spawn(
    process.execPath,
    [...V8_FLAGS, path.join(root, 'dist/main/headless.js'), '--headless', ...flags],
    { stdio: ['ignore', 'pipe', 'inherit', 'ipc'] }, // the app exits when this process closes the IPC channel
  )
  const whenExited = new Promise((resolve) => appProcess.once('exit', resolve))
  const [url, page] = await Promise.all([
    waitForUrl(appProcess, /Loupe is ready at (\S+)/),
    // Without a GPU, each frame of a transition or a spinner costs CPU time.
    browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' }),
  ])
  reportPageErrors(page, onPageError)
  await page.goto(url)
  return {
    page,
    process: appProcess,
    close: async () => {
      await page.close()
      appProcess.kill('SIGTERM')
      await whenExited
    },
  }
}

function waitForUrl(appProcess: ChildProcess, pattern: RegExp): Promise<string> {
  return new Promise((resolve, reject) => {
    const output = appProcess.stdout ?? appProcess.stderr
    output?.on('data', (chunk) => {
      const [, url] = pattern.exec(String(chunk)) ?? []
      if (url !== undefined) resolve(url)
    })
    appProcess.once('exit', (code) => reject(new TypeError(`the app exited with code ${code}`)))
  })
}

async function openElectronLauncher(executablePath: string): Promise<AppLauncher> {
  const [display, appFolder] = await Promise.all([openDisplay(), prepareElectronApp()])
  return {
    launch: async ({ flags, onPageError }) => {
      // A virtual display has no GPU, and imitating one costs CPU time.
      const args = [...SANDBOX_FLAGS, '--disable-gpu', appFolder, '--', ...flags]
      const env = { ...process.env, ...display.env } as Record<string, string> // the values of process.env are strings
      const app = await _electron.launch({ executablePath, args, env })
      const startAgain = async (target: string, cwd = root) => {
        const dataFlags = flags.slice(flags.indexOf('--data-dir')).slice(0, 2)
        await promisify(execFile)(executablePath, [...SANDBOX_FLAGS, appFolder, '--', ...dataFlags, target], {
          env,
          cwd,
        })
      }
      const page = await app.firstWindow()
      reportPageErrors(page, onPageError)
      await page.emulateMedia({ reducedMotion: 'reduce' }) // as in the browser
      const electron = openMainProcess(app)
      const clickMenuItem = (label: string) =>
        electron.evaluate(({ Menu }, label) => {
          const items = Menu.getApplicationMenu()?.items.flatMap(({ submenu }) => submenu?.items ?? [])
          items?.find((item) => item.label === label)?.click()
        }, label)
      return {
        page,
        clickMenuItem,
        desktop: { electron, startAgain },
        process: app.process(),
        close: () => app.close(),
      }
    },
    close: async () => display.close(),
  }
}

/** The fuses of a packaged app turn off Node's inspector, which `_electron` needs, so this connects to Chromium. */
export async function openPackagedLauncher(
  executablePath: string,
  env: Readonly<Record<string, string>> = {},
): Promise<AppLauncher> {
  const display = await openDisplay()
  return {
    launch: async ({ flags, onPageError }) => {
      const appProcess = spawn(executablePath, [...SANDBOX_FLAGS, '--remote-debugging-port=0', ...flags], {
        stdio: ['ignore', 'ignore', 'pipe'],
        env: { ...process.env, ...display.env, ...env },
      })
      const whenExited = new Promise((resolve) => appProcess.once('exit', resolve))
      const browser = await chromium.connectOverCDP(
        await waitForUrl(appProcess, /DevTools listening on (\S+)/),
      )
      const [context] = browser.contexts()
      assert(context !== undefined, 'Electron has a default context')
      const page = context.pages()[0] ?? (await context.waitForEvent('page'))
      reportPageErrors(page, onPageError)
      const close = async () => {
        appProcess.kill('SIGTERM')
        await whenExited
      }
      return { page, process: appProcess, close }
    },
    close: async () => display.close(),
  }
}

function reportPageErrors(page: Page, onPageError: LaunchOptions['onPageError']): void {
  page.on('pageerror', (error) => onPageError(error.message))
  page.on('console', (message) => {
    if (message.type() === 'error') onPageError(message.text())
  })
}
