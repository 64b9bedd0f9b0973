/** Checks that the files `forms-*.spec.ts` try every form of the registry, and tries the other ways to repeat a request. */
import type { Locator } from '@playwright/test'
import { assert } from '#broker/base/assert'
import { FORM_NAMES, type FormName } from '../../../renderer/ui/actions/form-names.ts'
import { expect, type LoupeApp, test } from '../fixtures.ts'
import { type Bench, withBench } from './bench.ts'
import { findControl } from './recipe.ts'
import { ACCESS_RECIPES, ADMINISTRATION_RECIPES } from './recipes/administration.ts'
import { CLUSTER_RECIPES, COPY_RECIPES } from './recipes/clusters.ts'
import { PIPELINE_RECIPES } from './recipes/pipelines.ts'
import { RECORD_RECIPES } from './recipes/records.ts'
import { FormTrial, TOO_LATE } from './try-form.ts'

const TABLES = [
  RECORD_RECIPES,
  PIPELINE_RECIPES,
  ADMINISTRATION_RECIPES,
  ACCESS_RECIPES,
  COPY_RECIPES,
  CLUSTER_RECIPES,
]

test('has one recipe for every form of the registry', () => {
  expect(TABLES.flatMap(Object.keys).sort()).toEqual([...FORM_NAMES].sort())
})

test('acts once for a held Enter', ({ loupe }) =>
  tryGesture(loupe, 'messages/produce-one', async ({ page }, trial, button) => {
    await button.focus()
    await page.keyboard.down('Enter')
    await page.keyboard.down('Enter')
    await trial.waitForOutcome()
    await expect(button).toBeEnabled()
    await page.keyboard.down('Enter')
    await page.keyboard.up('Enter')
  }))

test('acts once for a shortcut and a click', ({ loupe }) =>
  tryGesture(loupe, 'messages/produce-one', async ({ page, proxy }, trial, button) => {
    await button.hover()
    await trial.form.getByRole('combobox', { name: 'Key' }).focus()
    proxy.delay('answers')
    await page.keyboard.press('ControlOrMeta+Enter')
    await page.mouse.down()
    await page.mouse.up()
    proxy.release()
  }))

test('acts once, and gets the result, if the connection is lost before the answer', ({ loupe }) =>
  tryGesture(loupe, 'topics/create-topic', async ({ proxy }, trial, button) => {
    proxy.delay('answers')
    await button.click()
    await trial.waitForOutcome()
    await proxy.cut()
    // A second run would fail, because the topic exists, and the dialog would stay open.
    await expect(trial.form).toHaveCount(0)
  }))

test('says what was done if Escape comes too late', ({ loupe }) =>
  tryGesture(loupe, 'topics/add-partitions', async ({ page, proxy }, trial, button) => {
    proxy.delay('answers')
    await button.click()
    await trial.waitForOutcome()
    await page.keyboard.press('Escape')
    await expect(findControl(page, 'Cancelling…')).toBeVisible()
    proxy.release()
    await expect(page.getByRole('dialog').getByRole('alert')).toHaveText(TOO_LATE)
    await findControl(page, 'OK').click()
    await expect(trial.form).toHaveCount(0)
  }))

/** Fills in a form, lets `submit` submit it, and expects exactly one run. */
function tryGesture(
  loupe: LoupeApp,
  name: FormName,
  submit: (bench: Bench, trial: FormTrial, button: Locator) => Promise<void>,
): Promise<void> {
  return withBench(loupe, async (bench) => {
    const recipe = RECORD_RECIPES[name]
    assert(recipe !== undefined, 'the form has a recipe')
    const trial = new FormTrial(bench, name, recipe)
    await trial.setUp()
    await submit(bench, trial, await trial.fillIn())
    await trial.expectOneRun()
  })
}
