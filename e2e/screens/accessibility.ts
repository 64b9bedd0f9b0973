/** Accessibility checks of a page with axe. */
import AxeBuilder from '@axe-core/playwright'
import { expect, type Page } from '@playwright/test'

/** Fails if the page has serious or critical violations. The failure message lists the affected elements. */
export async function expectAccessible(page: Page): Promise<void> {
  expect(await findViolations(page)).toEqual([])
}

export async function findViolations(page: Page): Promise<string[]> {
  // Use axe's legacy mode, because the default mode opens a new page, which Electron does not support.
  const { violations } = await new AxeBuilder({ page })
    .options({ resultTypes: ['violations'] })
    .setLegacyMode()
    .analyze()
  const seriousViolations = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')
  return seriousViolations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`)
}
