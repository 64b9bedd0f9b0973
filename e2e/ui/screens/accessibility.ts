/** Accessibility checks of a page with axe. */
import AxeBuilder from '@axe-core/playwright'
import { expect, type Page } from '@playwright/test'

/** Fails if the page has serious or critical violations. The failure message lists the affected elements. */
export async function expectAccessible(page: Page): Promise<void> {
  expect(await findViolations(page)).toEqual([])
}

export async function findViolations(page: Page): Promise<string[]> {
  // Each analysis would send and compile axe's code twice, so a page that has it gets an empty script.
  const isLoaded = await page.evaluate(() => 'axe' in globalThis)
  // Use axe's legacy mode, because the default mode opens a new page, which Electron does not support.
  const { violations } = await new AxeBuilder({ page, ...(isLoaded && { axeSource: 'undefined' }) })
    .options({ resultTypes: ['violations'] })
    .disableRules('region') // it visits every element, and its findings are only moderate
    .setLegacyMode()
    .analyze()
  const seriousViolations = violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => ({ id, nodes: nodes.filter(({ html }) => !isSplitName(id, html)) }))
    .filter(({ nodes }) => nodes.length > 0)
  return seriousViolations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' | ')}`)
}

/** A link shows a long name in two parts, to shorten it in the middle. axe reads two words, which its label has as one. */
function isSplitName(ruleId: string, html: string): boolean {
  return ruleId === 'label-content-name-mismatch' && html.includes('object-link')
}
