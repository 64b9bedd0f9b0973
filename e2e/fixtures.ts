/**
 * Starts the app in Electron or in a browser, with real services, a running cluster, demo data and a temporary data
 * directory.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { test as base, expect, type Page } from '@playwright/test'
import { _electron, chromium } from 'playwright'
import { scaleTimeout } from '#broker/testing/time-limits'
import { CHROMIUM_FLAGS } from '../scripts/test-tools.ts'

export { expect }

const root = path.resolve(import.meta.dirname, '..')

export interface LoupeApp {
  readonly page: Page
  readonly dataDirectory: string
  /** The console errors and uncaught exceptions that the page has reported so far. */
  readonly pageErrors: readonly string[]
  /** Stops the app and starts it again with the same data and a new port. */
  readonly restart: () => Promise<LoupeApp>
}

interface RunningApp extends Omit<LoupeApp, 'restart'> {
  readonly close: () => Promise<void>
}

/**
 * Manages the app instance for the current test file. A Playwright worker runs several files, and starts a new app for
 * each file.
 */
class PerFileApp {
  readonly #launchApp: (dataDirectory: string) => Promise<RunningApp>
  #current: { readonly file: string; readonly app: RunningApp & LoupeApp } | null = null

  constructor(launchApp: (dataDirectory: string) => Promise<RunningApp>) {
    this.#launchApp = launchApp
  }

  async getForFile(file: string): Promise<LoupeApp> {
    if (this.#current?.file === file) return this.#current.app
    await this.close()
    return this.#start(file, fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-e2e-')))
  }

  async #start(file: string, dataDirectory: string): Promise<LoupeApp> {
    const runningApp = await this.#launchApp(dataDirectory)
    const app = {
      ...runningApp,
      restart: async () => {
        await runningApp.page.goto('about:blank')
        await runningApp.close()
        return this.#start(file, dataDirectory)
      },
    }
    this.#current = { file, app }
    return app
  }

  async close(): Promise<void> {
    const app = this.#current?.app
    this.#current = null
    await app?.close()
    if (app !== undefined) fs.rmSync(app.dataDirectory, { recursive: true, force: true })
  }
}

/** All tests of a file share one app, because they simulate one continuous user session. */
export const test = base.extend<{ readonly loupe: LoupeApp }, { readonly perFileApp: PerFileApp }>({
  perFileApp: [
    // Playwright requires an empty destructuring pattern when a fixture uses no other fixtures.
    // oxlint-disable-next-line no-empty-pattern -- required by the fixtures of Playwright
    async ({}, use, { project }) => {
      const perFileApp = new PerFileApp(APP_LAUNCHERS[project.name] ?? openBrowser)
      await use(perFileApp)
      await perFileApp.close()
    },
    { scope: 'worker', timeout: scaleTimeout(60_000) },
  ],
  loupe: [
    async ({ perFileApp }, use, { file }) => {
      await use(await perFileApp.getForFile(file))
    },
    { scope: 'test', timeout: scaleTimeout(60_000) },
  ],
})

const APP_LAUNCHERS: Readonly<Record<string, (dataDirectory: string) => Promise<RunningApp>>> = {
  electron: openElectron,
  packaged: openPackaged,
}

function collectPageErrors(page: Page): string[] {
  const errors: string[] = []
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text())
  })
  return errors
}

async function openBrowser(dataDirectory: string): Promise<RunningApp> {
  const appProcess = spawn(
    process.execPath,
    [path.join(root, 'dist/main/headless.js'), '--headless', '--data-dir', dataDirectory],
    { stdio: ['ignore', 'pipe', 'inherit', 'ipc'] }, // the app exits when this process closes the IPC channel
  )
  const url = await waitForAppUrl(appProcess)
  const browser = await chromium
    .launch({
      args: [...CHROMIUM_FLAGS],
      ...(process.env['LOUPE_CHROMIUM'] ? { executablePath: process.env['LOUPE_CHROMIUM'] } : {}),
    })
    .catch((error: unknown) => {
      appProcess.kill('SIGTERM')
      throw error
    })
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } })
  const page = await context.newPage()
  const pageErrors = collectPageErrors(page)
  await page.goto(url)
  return {
    page,
    dataDirectory,
    pageErrors,
    close: async () => {
      await browser.close()
      const whenExited = new Promise((resolve) => appProcess.once('exit', resolve))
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

function openElectron(dataDirectory: string): Promise<RunningApp> {
  const folder = process.env['ELECTRON_OVERRIDE_DIST_PATH'] ?? path.join(root, 'node_modules/electron/dist')
  const executablePath = path.join(folder, process.platform === 'win32' ? 'electron.exe' : 'electron')
  return launchElectron(executablePath, { appPath: root, dataDirectory })
}

/** Launches the packaged app that `npm run package` has built. */
function openPackaged(dataDirectory: string): Promise<RunningApp> {
  return launchElectron(path.join(root, 'out/linux-unpacked/loupe'), { appPath: null, dataDirectory })
}

async function launchElectron(
  executablePath: string,
  { appPath, dataDirectory }: { readonly appPath: string | null; readonly dataDirectory: string },
): Promise<RunningApp> {
  const display = await openDisplay()
  const app = await _electron.launch({
    executablePath,
    args: [
      ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
      ...(appPath === null ? [] : [appPath]),
      '--',
      '--data-dir',
      dataDirectory,
    ],
    env: { ...process.env, ...(display === null ? {} : { DISPLAY: display.name }) } as Record<string, string>, // the values of process.env are strings
  })
  const page = await app.firstWindow()
  const pageErrors = collectPageErrors(page)
  return {
    page,
    dataDirectory,
    pageErrors,
    close: async () => {
      await app.close()
      display?.close()
    },
  }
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
