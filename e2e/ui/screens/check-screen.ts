/** Opens a screen, and checks its layout, its names and its accessibility. A finding fails the test at its end. */
import { expect, type Locator, type Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { findViolations } from './accessibility.ts'
import { findClippedControls } from './clipping.ts'
import { findCutHeadings, findLostFocus, findNeedlessScrollbars, findOverlaps, findSpills } from './layout.ts'
import { findCutTexts, findUnreadable } from './names.ts'
import { saveScreenshot } from './screenshot.ts'
import { goToRoute } from './shell.ts'

export interface TestWindow {
  readonly width: number
  readonly height: number
  readonly colorScheme: 'light' | 'dark'
}

/** Electron's window, without its menu bar. */
export const DEFAULT_WINDOW: TestWindow = { width: 1280, height: 772, colorScheme: 'light' }
export const SMALL_WINDOW: TestWindow = { width: 1100, height: 700, colorScheme: 'dark' }
const LARGE_WINDOW: TestWindow = { width: 1920, height: 1080, colorScheme: 'light' }

export async function showWindow(page: Page, { colorScheme, ...size }: TestWindow): Promise<void> {
  const current = page.viewportSize()
  if (current?.width === size.width && current.height === size.height) return
  await Promise.all([page.setViewportSize(size), page.emulateMedia({ colorScheme })])
  await expect(page.locator('html')).toHaveAttribute('data-mantine-color-scheme', colorScheme)
  await waitForFrames(page)
}

/** `text` appears when the data of the page has loaded. */
export async function openScreen(page: Page, route: string, text?: string): Promise<void> {
  await goToRoute(page, `#${route}`)
  await waitForContent(page, text)
}

export async function waitForContent(page: Page, text?: string): Promise<void> {
  await waitForFrames(page)
  await expect(page.locator('main h1')).toBeVisible()
  // The tabs that are not in front keep their hidden pages.
  if (text !== undefined)
    await expect(
      page.locator('main, .status-bar').getByText(text).filter({ visible: true }).first(),
    ).toBeVisible()
  await expect(page.locator('main .skeleton').filter({ visible: true })).toHaveCount(0)
}

/** Shows the first row of the page's table in the inspector, if the page has these. */
export async function inspectFirstRow(page: Page): Promise<void> {
  const grid = page.locator('main [data-grid]:has([role="gridcell"])').first()
  if (!(await grid.isVisible()) || (await page.locator('.inspector').isVisible())) return
  await grid.press('ArrowDown')
  await waitForFrames(page)
}

/** Opens the inspector for the record with this text. It then stays open on every page that fills it. */
export async function openInspector(page: Page, text: string): Promise<void> {
  await page.getByRole('gridcell').filter({ hasText: text }).first().dblclick()
  await expect(page.locator('.inspector')).toBeVisible()
}

/** Returns cut titles and headers, overlapping or clipped controls, lost focus, and the default window's needless scrollbars. */
export async function findProblems(page: Page): Promise<string[]> {
  const problems = await Promise.all([
    findCutHeadings(page),
    findOverlaps(page),
    findSpills(page),
    findLostFocus(page),
    page.viewportSize()?.width === DEFAULT_WINDOW.width ? findNeedlessScrollbars(page) : [],
    findClippedControls(page).then((names) => names.map((name) => `clipped: ${name}`)),
  ])
  return problems.flat()
}

export function checkLayout(page: Page, name: string): Promise<void> {
  return expectNoFinding(page, name, () => findProblems(page))
}

export async function checkAccessibility(page: Page, name: string): Promise<void> {
  expect.soft(await findViolations(page), `${name} at ${page.viewportSize()?.width}`).toEqual([])
}

/** Reads the names in a large window, and then in the default one. */
export async function checkNames(page: Page, name: string): Promise<void> {
  for (const window of [LARGE_WINDOW, DEFAULT_WINDOW]) {
    await showWindow(page, window)
    await expect(page.locator('main .skeleton').filter({ visible: true })).toHaveCount(0)
    await expectNoFinding(page, `names of ${name}`, () => findUnreadable(page))
  }
}

/** In what the user approves, no text may be cut at all. */
export async function checkWhole(page: Page, name: string, selector: string): Promise<void> {
  await expect(page.locator(selector).last(), name).toBeVisible()
  await expectNoFinding(page, `texts of ${name}`, () => findCutTexts(page, selector))
}

/** Opens a dialog with the keyboard, lets `check` look at it, closes it, and expects the focus on its button again. */
export async function visitDialog(
  page: Page,
  [route, buttonName, menuItem]: DialogPath,
  check: (name: string) => Promise<void>,
): Promise<void> {
  const name = `dialog ${menuItem ?? buttonName}`
  const dialog = page.locator('[role="dialog"]')
  await openScreen(page, route)
  const button = findButton(page, buttonName)
  await expect(button).toBeEnabled()
  await button.press('Enter')
  if (menuItem !== undefined) await page.getByRole('menuitem', { name: menuItem }).first().click()
  await expect(dialog).toBeVisible()
  await waitForFrames(page)
  await check(name)
  await page.keyboard.press('Escape')
  await expect(dialog).toBeHidden()
  await expect.soft(button, `after ${name}`).toBeFocused({ timeout: scaleTimeout(1_000) })
}

/** The page, the button that opens the dialog, and the entry of that button's menu. */
export type DialogPath = readonly [route: string, button: string | RegExp, menuItem?: string]

export function findButton(page: Page, name: string | RegExp): Locator {
  return page.getByRole('button', { name, exact: true }).first()
}

async function expectNoFinding(page: Page, name: string, find: () => Promise<string[]>): Promise<void> {
  const message = `${name} at ${page.viewportSize()?.width}`
  await expect
    .configure({ soft: true })
    .poll(find, { message, timeout: scaleTimeout(1_000) })
    .toEqual([])
  await saveScreenshot(page, message.replaceAll(/\W+/g, '-').slice(-120))
}

function waitForFrames(page: Page): Promise<unknown> {
  return page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  )
}
