/**
 * The `loupe` fixture: the app with real services, a running cluster and a temporary data directory. All tests of a file
 * share one app, because they simulate one continuous user session. A test fails if the page reports an error.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { test as base, expect } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { type AppLauncher, openLauncher, type RunningApp } from './launch-app.ts'

export { expect }

/** Each worker has its own ports, so that its cluster never takes the port of a broker that another worker has stopped. */
const FIRST_CLUSTER_PORT = 19_100
/** Each of the up to nine local clusters of an app takes 100 ports. */
const PORTS_PER_WORKER = 1_000
/** The queue of `npm test` starts Playwright several times at once, each with one worker and its own slot. */
const FIRST_SLOT = Number(process.env['LOUPE_TEST_SLOT'] ?? 0)
/** The app of a failed test may hang. It is killed after this time, so that the retry and the other tests can run. */
const FAILED_APP_QUIT_MS = 20_000

/** A file sets these options with `test.use`. The defaults are the cheapest app. */
interface AppOptions {
  readonly brokerCount: number
  readonly hasDemo: boolean
  /** The time between two samples of history and metrics. Shorten it if a test waits for samples. */
  readonly sampleSeconds: number
}

export interface LoupeApp extends Omit<RunningApp, 'close'> {
  readonly dataDirectory: string
  /** Stops the app and starts it again with the same data and a new port. `target` is a link or a file to open. */
  readonly restart: (target?: string) => Promise<LoupeApp>
}

/** Manages the app of the current test file. A Playwright worker runs several files, and starts a new app for each. */
class PerFileApp {
  /** The errors that no test has checked yet. */
  readonly pageErrors: string[] = []
  readonly #launcher: AppLauncher
  #current: { readonly file: string; readonly app: RunningApp & LoupeApp } | null = null

  constructor(launcher: AppLauncher) {
    this.#launcher = launcher
  }

  async getForFile(file: string, flags: readonly string[]): Promise<LoupeApp> {
    if (this.#current?.file === file) return this.#current.app
    await this.close()
    const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-e2e-'))
    const start = async (target?: string): Promise<LoupeApp> => {
      const runningApp = await this.#launcher.launch({
        flags: [...flags, '--data-dir', dataDirectory, ...(target === undefined ? [] : [target])],
        onPageError: (message) => this.pageErrors.push(message),
      })
      const restart = async (nextTarget?: string) => {
        // A test can have closed or killed the page.
        await runningApp.page.goto('about:blank').catch(() => {})
        await runningApp.close()
        return start(nextTarget)
      }
      this.#current = { file, app: { ...runningApp, dataDirectory, restart } }
      return this.#current.app
    }
    return start()
  }

  async closeAfterFailure(): Promise<void> {
    const app = this.#current?.app
    const timer = setTimeout(() => app?.process.kill('SIGKILL'), FAILED_APP_QUIT_MS)
    await this.close().finally(() => clearTimeout(timer))
  }

  async close(): Promise<void> {
    const app = this.#current?.app
    this.#current = null
    await app?.close()
    if (app !== undefined) fs.rmSync(app.dataDirectory, { recursive: true, force: true })
    this.pageErrors.length = 0
  }
}

export const test = base.extend<
  AppOptions & { readonly loupe: LoupeApp },
  { readonly perFileApp: PerFileApp }
>({
  brokerCount: [1, { option: true }],
  hasDemo: [false, { option: true }],
  sampleSeconds: [10, { option: true }],
  perFileApp: [
    // Playwright requires an empty destructuring pattern when a fixture uses no other fixtures.
    // oxlint-disable-next-line no-empty-pattern -- required by the fixtures of Playwright
    async ({}, use, { project }) => {
      const launcher = await openLauncher(project.name)
      const perFileApp = new PerFileApp(launcher)
      await use(perFileApp)
      await perFileApp.close()
      await launcher.close()
    },
    { scope: 'worker', timeout: scaleTimeout(60_000) },
  ],
  loupe: [
    async ({ perFileApp, brokerCount, hasDemo, sampleSeconds }, use, testInfo) => {
      const { file, parallelIndex } = testInfo
      const flags = [
        `--brokers=${brokerCount}`,
        `--cluster-port=${FIRST_CLUSTER_PORT + (FIRST_SLOT + parallelIndex) * PORTS_PER_WORKER}`,
        `--sample-seconds=${sampleSeconds}`,
        ...(hasDemo ? [] : ['--no-demo']),
      ]
      await use(await perFileApp.getForFile(file, flags))
      expect.soft(perFileApp.pageErrors.splice(0), 'errors of the page').toEqual([])
      if (testInfo.errors.length > 0) await perFileApp.closeAfterFailure()
    },
    { scope: 'test', timeout: scaleTimeout(60_000) },
  ],
})
