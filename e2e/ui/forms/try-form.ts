/** The routine that every form goes through: slow typing, Cancel before and during the request, and a double click. */
import type { Locator, Page } from '@playwright/test'
import { goToRoute } from '../screens/shell.ts'
import type { Bench } from './bench.ts'
import { waitForJobs } from './objects.ts'
import { startPolls, waitForRender } from './polls.ts'
import { findControl, type Recipe, runSteps } from './recipe.ts'
import { fillQuickly, typeSlowly } from './typing.ts'
import { expect, FAST_POLLING, SLOW } from './waits.ts'

/** What a dialog or the shell says about a request that was carried out although the user has cancelled. */
export const TOO_LATE = /It was too late to cancel/

let attemptCount = 0

export class FormTrial {
  readonly #bench: Bench
  readonly #recipe: Recipe
  readonly form: Locator
  /** For the waits for the form's own request. */
  readonly #polling: Partial<typeof SLOW>
  #route = ''
  /** The cluster at the first opening of the form. */
  #facts: readonly string[] | null = null

  constructor(bench: Bench, formName: string, recipe: Recipe) {
    this.#bench = bench
    this.#recipe = recipe
    this.#polling = recipe.isSlow ? SLOW : FAST_POLLING
    this.form = bench.page.locator(`[data-form="${formName}"]:visible`)
  }

  async run(): Promise<void> {
    const { sends, isStop, saves, tearDown } = this.#recipe
    await this.setUp()
    await this.open()
    await typeSlowly(this.#bench, this.form, this.#recipe)
    const hasMainButton = (await this.#findMainButton()) !== null
    const inputs = () => this.#listMutations().map(({ input }) => input)
    await expect
      .poll(inputs, { ...FAST_POLLING, message: 'the requests before the main button' })
      .toEqual(saves ?? [])
    if (sends !== undefined && sends !== 'download' && !isStop) await this.#cancel()
    else if (saves === undefined) await this.#cancelBeforeRequest()
    if (hasMainButton) await this.#doubleClick()
    await closeDialogs(this.#bench.page)
    await runSteps(this.#bench, tearDown)
  }

  async setUp(): Promise<void> {
    const bench = this.#bench
    const { setUp, route, prepare, mocks = {} } = this.#recipe
    attemptCount += 1
    this.#facts = null
    bench.name = `form${attemptCount}x`
    bench.proxy.mocks = mocks
    await runSteps(bench, setUp)
    const path = typeof route === 'string' ? bench.expand(route) : await route(bench)
    this.#route = path.startsWith('/') ? `#${path}` : `#/c/local/${path}`
    await goToRoute(bench.page, this.#route)
    await waitForRender(bench.page)
    await startPolls(bench.page)
    await runSteps(bench, prepare)
  }

  /** Does nothing to a form on a page that is still open. */
  async open(): Promise<void> {
    const { page, proxy } = this.#bench
    const { prepare, open } = this.#recipe
    if (open === undefined || this.#facts === null || !(await this.form.first().isVisible())) {
      // Cancel leaves some pages, and removes a dialog from the route.
      if (prepare === undefined && this.#facts !== null) await goToRoute(page, this.#route)
      await runSteps(this.#bench, open)
    }
    await expect(this.form.first(), 'the form').toBeVisible()
    await proxy.waitForAnswers()
    await waitForRender(page)
    proxy.mutations.clear()
    this.#facts ??= await this.#readFacts()
  }

  /** Opens the form, fills it in, and returns its main button when that is ready. */
  async fillIn(): Promise<Locator> {
    await this.open()
    await fillQuickly(this.#bench, this.form, this.#recipe)
    return this.#waitForMainButton()
  }

  async #waitForMainButton(): Promise<Locator> {
    const button = (await this.#findMainButton()) ?? this.form.getByRole('button', { name: 'a main button' })
    await this.#bench.proxy.waitForAnswers()
    await expect(button, 'the main button').toBeEnabled()
    return button
  }

  /** Waits until the back end has answered the first mutation, and returns the outcome. */
  async waitForOutcome(): Promise<string | null> {
    const read = () => this.#listMutations()[0]?.outcome ?? null
    await expect.poll(read, { ...this.#polling, message: 'the outcome of the request' }).not.toBeNull()
    return read()
  }

  /** Checks the requests, the cluster and the screen after one successful run. */
  async expectOneRun(): Promise<void> {
    const { page, proxy } = this.#bench
    const { sends, changes, isSlow } = this.#recipe
    const expected =
      sends === undefined || sends === 'download' ? [] : sends.split(' ').map((name) => `${name} done`)
    const list = () => this.#listMutations().map(({ name, outcome }) => `${name} ${outcome}`)
    await expect
      .poll(() => list().filter((line) => !line.endsWith('null')).length, this.#polling)
      .toBeGreaterThanOrEqual(expected.length)
    await proxy.waitForAnswers()
    await waitForRender(page)
    if (changes !== undefined && isSlow)
      await runSteps(this.#bench, [waitForJobs, (bench) => bench.connectStock()])
    if (changes !== undefined)
      await expect
        .poll(() => this.#listChanges(), { ...this.#polling, message: 'the cluster' })
        .toContain(this.#bench.expand(changes))
    expect(list(), 'the requests').toEqual(expected)
    await this.#expectNoFailure()
  }

  /** A dialog has the same Cancel before and during its request, so one opening tests both, with the slowly typed values. */
  async #cancel(): Promise<void> {
    const isInDialog = await this.#bench.page.locator('.dialog').last().isVisible()
    if (isInDialog && this.#recipe.stopText === undefined) {
      if (await this.#cancelDuringRequest(await this.#waitForMainButton())) return
      await this.open()
      return this.#cancelBeforeRequest()
    }
    await this.#cancelBeforeRequest()
    await this.#cancelDuringRequest(await this.fillIn())
  }

  async #cancelBeforeRequest(): Promise<void> {
    const { page } = this.#bench
    const cancel = this.#findCancelButton()
    const close = page.locator('.dialog-header').getByRole('button', { name: 'Close' }).last()
    const button = (await cancel.isVisible()) ? cancel : (await close.isVisible()) ? close : null
    if (button !== null) {
      await button.click()
      await expect(this.form, 'the form after Cancel').toHaveCount(0)
    }
    expect(this.#listMutations(), 'the requests before the main button').toEqual([])
  }

  /** Returns false if the cancellation came too late. The form then has new objects. */
  async #cancelDuringRequest(button: Locator): Promise<boolean> {
    const { page, proxy } = this.#bench
    const { isSlow, stopText } = this.#recipe
    proxy.delay(isSlow ? 'never-started' : 'until-cancelled')
    await button.click()
    await expect.poll(() => proxy.mutations.size, { ...FAST_POLLING, message: 'the requests' }).toBe(1)
    await waitForRender(page)
    const cancel = this.#findCancelButton()
    const isInDialog = await page.locator('.dialog').last().isVisible()
    // The status bar aborts an action that has neither a dialog nor a Cancel button.
    await ((await cancel.isVisible()) ? cancel : findControl(page, 'Abort')).click()
    const outcome = await this.waitForOutcome()
    proxy.release()
    if (outcome === 'cancelled') {
      if (stopText !== undefined) {
        await expect(page.getByRole('dialog').getByRole('alert')).toHaveText(stopText)
        await closeDialogs(page)
      }
      if (isInDialog) await expect(this.form, 'the dialog after Cancel').toHaveCount(0)
      await waitForRender(page)
      await this.#expectNoFailure()
      expect(this.#listMutations(), 'the requests').toHaveLength(1)
      expect(await this.#listChanges(), 'the cluster after Cancel').toEqual([])
      return true
    }
    expect(outcome, 'the outcome of the cancelled request').toBe('done')
    // If the action has closed its dialog, as by opening another page, the shell shows the notice.
    const notice = page.getByRole('alert').filter({ hasText: TOO_LATE })
    await expect(notice, 'what was done').toBeVisible()
    await findControl(page, 'OK')
      .or(notice.getByRole('button', { name: 'Dismiss' }))
      .click()
    await waitForRender(page)
    await proxy.waitForAnswers()
    await closeDialogs(page)
    await runSteps(this.#bench, this.#recipe.tearDown)
    await this.setUp()
    return false
  }

  /** A second click can come before or after the answer, so this clicks at both times. */
  async #doubleClick(): Promise<void> {
    const { page, proxy } = this.#bench
    const { sends } = this.#recipe
    const clickAgain = async () => {
      await page.mouse.down({ clickCount: 2 })
      await page.mouse.up({ clickCount: 2 })
    }
    const button = await this.fillIn()
    this.#bench.downloadCount = 0
    proxy.delay('answers')
    await button.click()
    await clickAgain()
    proxy.release()
    if (sends === 'download')
      await expect.poll(() => this.#bench.downloadCount, FAST_POLLING).toBeGreaterThan(0)
    else if (sends !== undefined) {
      await this.waitForOutcome()
      await waitForRender(page)
      // A busy button ignores the click anyway.
      await expect(button.and(page.locator('[aria-busy=true]'))).toHaveCount(0, this.#polling)
      await clickAgain()
    }
    await this.expectOneRun()
    expect(this.#bench.downloadCount, 'the downloads').toBe(sends === 'download' ? 1 : 0)
  }

  async #findMainButton(): Promise<Locator | null> {
    const { page } = this.#bench
    const { submit } = this.#recipe
    if (submit !== undefined) return submit === null ? null : findControl(page, submit)
    const button = page
      .locator('.dialog', { has: this.form })
      .locator('.dialog-footer > :is(.button--primary, .button--danger)')
      .filter({ hasNotText: /^Close$/ })
      .or(this.form.locator('button[type=submit]'))
    return (await button.count()) === 0 ? null : button
  }

  #findCancelButton(): Locator {
    const inDialog = this.#bench.page
      .locator('.dialog-footer')
      .last()
      .getByRole('button', { name: /^(Cancel|Close|Stop|Done)$/ })
    return this.form.getByRole('button', { name: 'Cancel', exact: true }).or(inDialog).last()
  }

  async #expectNoFailure(): Promise<void> {
    // The banners about the cluster's health are no failures of the form.
    const failures = this.#bench.page.locator(
      ':is(.dialog, main) [role=alert]:visible, .shell-center > [role=alert]:has(:text-is("Dismiss"))',
    )
    expect(await failures.allTextContents(), 'the failures on the screen').toEqual([])
  }

  #listMutations() {
    return [...this.#bench.proxy.mutations.values()]
  }

  /** The stock client sees nothing of what a recipe without `changes` does. */
  async #readFacts(): Promise<string[]> {
    return this.#recipe.changes === undefined ? [] : this.#bench.stock.describe(this.#bench.name)
  }

  async #listChanges(): Promise<string[]> {
    const [before, facts] = [this.#facts ?? [], await this.#readFacts()]
    return [
      ...before.filter((fact) => !facts.includes(fact)).map((fact) => `- ${fact}`),
      ...facts.filter((fact) => !before.includes(fact)).map((fact) => `+ ${fact}`),
    ]
  }
}

/** Closes the dialogs that a run has left open, from the top one. They may also close by themselves at any moment. */
async function closeDialogs(page: Page): Promise<void> {
  const buttons = page.locator('.dialog-header button[aria-label=Close]')
  for (const button of (await buttons.elementHandles()).toReversed()) {
    await button.evaluate((element: HTMLElement) => element.click())
    await button.waitForElementState('hidden')
  }
  await expect(buttons, 'the open dialogs').toHaveCount(0)
}
