import { expect, type Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { goToRoute } from './shell.ts'

const SLOW = { timeout: scaleTimeout(70_000) }

/** Waits until the Overview lists a problem. */
export async function expectProblem(page: Page, text: string): Promise<void> {
  await goToRoute(page, '#/c/local/overview')
  const list = page.getByRole('region', { name: 'Needs attention' })
  const more = list.getByRole('button', { name: /^\d+ more$/ })
  await expect(list.getByText(text).or(more).first()).toBeVisible(SLOW)
  if (await more.isVisible()) await more.click()
  await expect(list).toContainText(text, SLOW)
}
