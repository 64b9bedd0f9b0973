/** Starts the built app: headless with a page in Chromium, in Electron, or as the packaged program. */
import { type ChildProcess, spawn } from 'node:child_process'
import path from 'node:path'
import { _electron, type Browser, chromium, type Page } from 'playwright'
import { CHROMIUM_FLAGS } from '../scripts/test-tools.ts'

const root = path.resolve(import.meta.dirname, '..')

export interface LaunchOptions {
  /** The flags of `npm start`. */
  readonly flags: readonly string[]
  /** Receives the console errors and the uncaught exceptions of the page. */
  readonly onPageError: (message: string) => void
}

export interface RunningApp {
  readonly page: Page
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
    return openElectronLauncher(
      path.join(folder, process.platform === 'win32' ? 'electron.exe' : 'electron'),
      [root],
    )
  }
  // `npm run package` builds this program.
  if (project === 'packaged') return openElectronLauncher(path.join(root, 'out/linux-unpacked/loupe'), [])
  const browser = await chromium.launch({
    args: [...CHROMIUM_FLAGS],
    ...(process.env['LOUPE_CHROMIUM'] ? { executablePath: process.env['LOUPE_CHROMIUM'] } : {}),
  })
  return { launch: (options) => launchHeadless(browser, options), close: () => browser.close() }
}

async function launchHeadless(browser: Browser, { flags, onPageError }: LaunchOptions): Promise<RunningApp> {
  const appProcess = spawn(
    process.execPath,
    [path.join(root, 'dist/main/headless.js'), '--headless', ...flags],
    { stdio: ['ignore', 'pipe', 'inherit', 'ipc'] }, // the app exits when this process closes the IPC channel
  )
  const whenExited = new Promise((resolve) => appProcess.once('exit', resolve))
  const [url, page] = await Promise.all([
    waitForAppUrl(appProcess),
    browser.newPage({ viewport: { width: 1280, height: 800 } }),
  ])
  reportPageErrors(page, onPageError)
  await page.goto(url)
  return {
    page,
    close: async () => {
      await page.close()
      appProcess.kill('SIGTERM')
      await whenExited
    },
  }
}

function waitForAppUrl(appProcess: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    appProcess.stdout?.on('data', (chunk) => {
      const [, url] = /Loupe is ready at (\S+)/.exec(String(chunk)) ?? []
      if (url !== undefined) resolve(url)
    })
    appProcess.once('exit', (code) => reject(new TypeError(`the app exited with code ${code}`)))
  })
}

async function openElectronLauncher(
  executablePath: string,
  appArgs: readonly string[],
): Promise<AppLauncher> {
  const display = await openDisplay()
  return {
    launch: async ({ flags, onPageError }) => {
      const app = await _electron.launch({
        executablePath,
        args: [...(process.getuid?.() === 0 ? ['--no-sandbox'] : []), ...appArgs, '--', ...flags],
        env: { ...process.env, ...(display === null ? {} : { DISPLAY: display.name }) } as Record<
          string,
          string
        >, // the values of process.env are strings
      })
      const page = await app.firstWindow()
      reportPageErrors(page, onPageError)
      return { page, close: () => app.close() }
    },
    close: async () => display?.close(),
  }
}

function reportPageErrors(page: Page, onPageError: LaunchOptions['onPageError']): void {
  page.on('pageerror', (error) => onPageError(error.message))
  page.on('console', (message) => {
    if (message.type() === 'error') onPageError(message.text())
  })
}

/** Starts a virtual display if LOUPE_XVFB is set. Xvfb selects a free display number and prints it. */
async function openDisplay(): Promise<{ readonly name: string; readonly close: () => void } | null> {
  const xvfbPath = process.env['LOUPE_XVFB']
  if (!xvfbPath) return null
  const xvfbProcess = spawn(
    xvfbPath,
    ['-displayfd', '1', '-screen', '0', '1680x1050x24', '-nolisten', 'tcp'],
    {
      stdio: ['ignore', 'pipe', 'ignore'],
    },
  )
  const displayNumber = await new Promise<string>((resolve, reject) => {
    xvfbProcess.stdout.once('data', (chunk) => resolve(String(chunk).trim()))
    xvfbProcess.once('exit', (code) => reject(new TypeError(`Xvfb exited with code ${code}`)))
  })
  return { name: `:${displayNumber}`, close: () => void xvfbProcess.kill() }
}
