/** Navigation between the screens. */
import { expect, type Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'

/** The labels of the navigation links. */
export const NAVIGATION_LABELS = [
  'Overview',
  'Data flow',
  'Topics',
  'Consumer groups',
  'Clients',
  'Brokers',
  'ACLs',
  'Config as code',
  'Schemas',
  'Connect',
  'Streams',
  'SQL',
  'Local clusters',
  'Settings',
] as const

/** Leaves the welcome page if it is open, and waits until the local cluster and the demo data generator are running. */
export async function waitForLocalCluster(page: Page): Promise<void> {
  const startTimeout = { timeout: scaleTimeout(30_000) }
  await expect(page).toHaveURL(/#\/./, startTimeout) // the start page redirects
  if (page.url().endsWith('#/welcome')) await page.getByRole('button', { name: 'Open the overview' }).click()
  await goTo(page, 'Local clusters')
  // Look only at broker rows: the controller shows its address earlier, but clients cannot connect to it.
  const brokerRows = page.getByRole('row', { name: /^Broker \d/ })
  await expect(brokerRows.getByText('127.0.0.1:').first()).toBeVisible(startTimeout)
  const demo = page.locator('.cluster-demo', { hasText: 'Demo data' })
  // The tooltip shows the produce rate. The rate is 0 until the demo data generator has created its topics and sent
  // records.
  if (await demo.getByRole('switch').isChecked())
    await expect(demo).toHaveAttribute('title', /^[1-9]/, startTimeout)
}

export async function goTo(page: Page, name: (typeof NAVIGATION_LABELS)[number]): Promise<void> {
  await page.getByRole('link', { name, exact: true }).first().click()
}

/** Navigates to a route, such as `#/c/local/topics`. */
export async function goToRoute(page: Page, route: string): Promise<void> {
  await page.evaluate((hash) => {
    location.hash = hash
  }, route)
}

/** The tabs that are not in front keep their pages, and fill the tab strip. */
export function closeOtherTabs(page: Page): Promise<void> {
  return page.locator('.page-tab:not(.page-tab--active) > .page-tab-close').evaluateAll(clickAll)
}

/** Runs in the page. */
export function clickAll(buttons: readonly HTMLElement[]): void {
  for (const button of buttons) button.click()
}

/** Opens a view of the current page, whether it is a tab or under "More". */
export async function openView(page: Page, name: string): Promise<void> {
  const tabs = page.locator('.page-tabs')
  await expect(tabs).toBeVisible()
  const tab = tabs.getByRole('tab', { name })
  if (await tab.isVisible()) return tab.click()
  await tabs.getByRole('button', { name: /^More/ }).click()
  await page.getByRole('menuitem', { name }).click()
}

export async function selectOption(page: Page, fieldLabel: string, optionLabel: string): Promise<void> {
  await page.getByRole('combobox', { name: fieldLabel, exact: true }).click()
  await page.getByRole('option', { name: optionLabel, exact: true }).click()
}

/**
 * Lets the page poll every second until it is loaded again, for a test that would otherwise spend its time waiting for the
 * next poll. A query without an interval still never polls.
 */
export function shortenPolls(page: Page): Promise<void> {
  return page.evaluate((maxIntervalMs) => {
    const start = window.setInterval.bind(window)
    Object.assign(window, {
      setInterval: (run: () => void, intervalMs = 0) => start(run, Math.min(intervalMs, maxIntervalMs)),
    })
  }, 1_000)
}
