/** Runs the app in Chromium for a benchmark, and measures times and frames in it. */
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { chromium, type Page } from 'playwright'
import { readBrokerAddress } from '../../e2e/ui/screens/local-cluster.ts'
import { waitForLocalCluster } from '../../e2e/ui/screens/shell.ts'
import { CHROMIUM_FLAGS, findChromium } from '../../scripts/test-runner/test-tools.ts'
import type { Metric } from '../metric.ts'

const repositoryRoot = path.resolve(import.meta.dirname, '../..')
const TIMEOUT_MS = 60_000
/** Half go down and half up, because a page of records ends after about 50 steps, and frames beyond its end cost nothing. */
export const SCROLL_STEPS = 80
/** A fixed pace. If each step waited for the last, a faster page would be given more to draw in a second. */
const STEP_INTERVAL_MS = 50

/** Starts the app with one broker, and opens it. Returns null if Chromium is not installed. */
export async function measureInApp(
  measure: (page: Page, bootstrap: string, dataDirectory: string) => Promise<readonly Metric[]>,
): Promise<readonly Metric[] | null> {
  const chromiumLookup = findChromium()
  if (chromiumLookup.path === null) return null
  const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const flags = ['--headless', '--no-demo', '--brokers', '1', '--cluster-port=0', '--data-dir', dataDirectory]
  const appProcess = spawn(process.execPath, ['scripts/bootstrap.mjs', 'start', ...flags], {
    cwd: repositoryRoot,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const url = await new Promise<string>((resolve) =>
    appProcess.stdout.on('data', (chunk) => {
      const [, address] = /Loupe is ready at (\S+)/.exec(String(chunk)) ?? []
      if (address !== undefined) resolve(address)
    }),
  )
  const browser = await chromium.launch({ executablePath: chromiumLookup.path, args: [...CHROMIUM_FLAGS] })
  try {
    const page = await (await browser.newContext({ viewport: { width: 1280, height: 800 } })).newPage()
    page.setDefaultTimeout(TIMEOUT_MS)
    await page.goto(url)
    await waitForLocalCluster(page)
    return await measure(page, await readBrokerAddress(page), dataDirectory)
  } finally {
    await browser.close()
    const whenExited = new Promise((resolve) => appProcess.once('exit', resolve))
    appProcess.kill('SIGTERM')
    await whenExited
    fs.rmSync(dataDirectory, { recursive: true, force: true })
  }
}

export async function measureMs(task: () => Promise<void>): Promise<number> {
  const startedAt = performance.now()
  await task()
  return performance.now() - startedAt
}

/** Starts to count frames. The returned function reports the frame rate and the longest gap between two frames. */
export async function watchFrames(
  page: Page,
): Promise<() => Promise<{ readonly perSecond: number; readonly longestMs: number }>> {
  await page.evaluate(() => {
    const state = { startedAt: performance.now(), lastAt: performance.now(), count: 0, longestMs: 0 }
    const onFrame = (now: number) => {
      state.longestMs = Math.max(state.longestMs, now - state.lastAt)
      state.lastAt = now
      state.count += 1
      requestAnimationFrame(onFrame)
    }
    requestAnimationFrame(onFrame)
    Object.assign(globalThis, { frameState: state })
  })
  return () =>
    page.evaluate(() => {
      const { startedAt, lastAt, count, longestMs } = Reflect.get(globalThis, 'frameState') as {
        startedAt: number
        lastAt: number
        count: number
        longestMs: number
      }
      return { perSecond: (count * 1_000) / (lastAt - startedAt), longestMs }
    })
}

/** Opens a page of the local cluster. Returns the time until the browser has drawn rows of its grid, measured in the page. */
export function measureOpening(page: Page, routePath: string, gridName: string): Promise<number> {
  return page.evaluate(
    async ({ hash, name, timeoutMs }) => {
      const startedAt = performance.now()
      location.hash = hash
      while (document.querySelector(`[role="grid"][aria-label="${name}"] [aria-rowindex="11"]`) === null) {
        if (performance.now() - startedAt > timeoutMs) throw new RangeError(`${name} shows no rows`)
        await new Promise(requestAnimationFrame)
      }
      // A task of this priority runs directly after the frame.
      await scheduler.postTask(() => {}, { priority: 'user-blocking' })
      return performance.now() - startedAt
    },
    { hash: `#/c/local/${routePath}`, name: gridName, timeoutMs: TIMEOUT_MS },
  )
}

/** Scrolls the grid with the wheel, and returns the frames per second. */
export async function scrollGrid(page: Page): Promise<number> {
  await page.getByRole('grid').first().hover()
  const readFrameStats = await watchFrames(page)
  const steps: Promise<void>[] = []
  for (let step = 0; step < SCROLL_STEPS; step += 1) {
    steps.push(page.mouse.wheel(0, step < SCROLL_STEPS / 2 ? 240 : -240))
    await sleep(STEP_INTERVAL_MS)
  }
  await Promise.all(steps)
  const { perSecond } = await readFrameStats()
  return perSecond
}
