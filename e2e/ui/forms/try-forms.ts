/**
 * Each form has a test of its own. The tests of a file share one app, which a failure replaces with a new one. So a failed
 * form leaves nothing behind for the next one, and the retry repeats only that form.
 */
import { test } from '@playwright/test'
import type { LoupeApp } from '../fixtures.ts'
import { withBench } from './bench.ts'
import type { Recipe, Recipes } from './recipe.ts'
import { FormTrial } from './try-form.ts'

/** Parts of names, separated by commas. */
const SELECTION = (process.env['LOUPE_FORMS'] ?? '').split(',')

interface FormTest {
  readonly title: string
  readonly run: (app: LoupeApp) => Promise<void>
}

/** The spec file must declare these tests itself, because the file of the declaration selects the app. */
export function listFormTests(recipes: Recipes): FormTest[] {
  return Object.entries(recipes)
    .filter(([name]) => SELECTION.some((part) => name.includes(part)))
    .map(([name, recipe]) => ({
      title: `${name} keeps what is typed, cancels, and acts once`,
      run: (app) => tryForm(app, name, recipe),
    }))
}

function tryForm(app: LoupeApp, name: string, recipe: Recipe): Promise<void> {
  return withBench(app, async (bench) => {
    try {
      await new FormTrial(bench, name, recipe).run()
    } catch (error) {
      await test.info().attach('page', { body: await bench.page.locator('body').ariaSnapshot() })
      throw error
    }
  })
}
