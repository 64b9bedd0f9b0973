/** Makes the page poll on demand, so that a test needs to wait neither for an interval nor for data to become stale. */
import type { Page } from '@playwright/test'

/** Takes effect when the page is loaded again. The intervals also keep running at their own pace. */
export async function installPolls(page: Page): Promise<void> {
  await page.addInitScript(() => {
    if ('pollNow' in window) return // the tests of a file share their page
    const MIN_POLL_INTERVAL_MS = 1_000
    const STALE_AFTER_MS = 60_000
    const FOCUS_MICROTASK_COUNT = 20
    const polls = new Map<unknown, () => void>()
    const start = window.setInterval.bind(window)
    const stop = window.clearInterval.bind(window)
    const readTime = Date.now
    Object.assign(window, {
      setInterval: (run: () => void, intervalMs = 0) => {
        const id = start(run, intervalMs)
        if (intervalMs >= MIN_POLL_INTERVAL_MS) polls.set(id, run)
        return id
      },
      clearInterval: (id: number) => {
        polls.delete(id)
        stop(id)
      },
      pollNow: async () => {
        // A query without an interval is read again if it is stale when the window gets the focus.
        Date.now = () => readTime() + STALE_AFTER_MS
        window.dispatchEvent(new Event('visibilitychange'))
        for (let count = 0; count < FOCUS_MICROTASK_COUNT; count += 1) await Promise.resolve()
        Date.now = readTime
        for (const run of Array.from(polls.values())) run()
        await new Promise((resolve) => setTimeout(resolve))
      },
    })
  })
}

/** Starts every poll of the page, without waiting for the answers. */
export async function startPolls(page: Page): Promise<void> {
  await page.evaluate('pollNow()')
}

/** Waits until the page has shown the answers that it has received. */
export async function waitForRender(page: Page): Promise<void> {
  await page.evaluate(() => new Promise((resolve) => setTimeout(() => setTimeout(resolve))))
}
