/** Runs the routine for each form of a table, and reports all forms that fail. */
import { test } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { LoupeApp } from '../fixtures.ts'
import { type Bench, withBench } from './bench.ts'
import { removeConnections } from './objects.ts'
import { press, type Recipes, runSteps, type Step } from './recipe.ts'
import { closeDialogs, FormTrial } from './try-form.ts'

/** Parts of names, separated by commas. */
const SELECTION = (process.env['LOUPE_FORMS'] ?? '').split(',')

export async function tryForms(app: LoupeApp, recipes: Recipes, setUp: readonly Step[] = []): Promise<void> {
  const selected = Object.entries(recipes).filter(([name]) => SELECTION.some((part) => name.includes(part)))
  test.setTimeout(scaleTimeout(60_000 + selected.length * 15_000))
  await withBench(app, async (bench) => {
    await runSteps(bench, setUp)
    for (const [name, recipe] of selected) {
      try {
        await test.step(name, () => new FormTrial(bench, name, recipe).run())
      } catch (error) {
        test.expect.soft(error, name).toBeUndefined()
        await test.info().attach(name, { body: await bench.page.locator('body').ariaSnapshot() })
        await recover(bench)
      }
      // A notice would stay on the screen during the next form.
      await bench.page.getByRole('button', { name: 'Dismiss' }).evaluateAll(clickAll)
      // The tabs that are not in front keep their pages.
      await bench.page.locator('.page-tab:not(.page-tab--active) > .page-tab-close').evaluateAll(clickAll)
    }
  })
}

/** Removes what a failed form has left on the screen, so that the next form does not fail too. */
async function recover(bench: Bench): Promise<void> {
  bench.proxy.release()
  await closeDialogs(bench.page)
  await runSteps(bench, [press('Escape'), removeConnections])
}

function clickAll(buttons: readonly HTMLElement[]): void {
  for (const button of buttons) button.click()
}
