/** Screenshots of pages during a test. */
import path from 'node:path'
import type { Page } from '@playwright/test'

/** The output folder. If it is not set, no screenshots are taken. */
const SCREENSHOT_FOLDER = process.env['LOUPE_SCREENSHOTS']

/** Saves a screenshot as `NAME.png` if LOUPE_SCREENSHOTS is set. */
export async function saveScreenshot(page: Page, name: string): Promise<void> {
  if (SCREENSHOT_FOLDER !== undefined)
    await page.screenshot({ path: path.join(SCREENSHOT_FOLDER, `${name}.png`) })
}

/** Saves four screenshots: both themes, each in a large and a small window. */
export async function saveScreenshotVariants(page: Page, name: string): Promise<void> {
  if (SCREENSHOT_FOLDER === undefined) return
  for (const size of [
    { width: 1680, height: 1050 },
    { width: 1280, height: 800 },
  ]) {
    await page.setViewportSize(size)
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
      await page.waitForTimeout(500) // wait for charts and editors to resize
      await saveScreenshot(page, `${name}-${size.width}-${colorScheme}`)
    }
  }
}
