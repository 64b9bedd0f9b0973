/** What the test must know about one form, and the steps that lead to it. */
import type { Locator, Page } from '@playwright/test'
import type { FormName } from '../../../renderer/ui/actions/form-names.ts'
import type { Bench } from './bench.ts'
import type { Mocks } from './rpc-proxy.ts'

/**
 * A text is a click on the button with that name, or on `role:name`. A trailing `*` matches any ending, and
 * `Button > Entry` selects an entry of the button's menu.
 */
export type Step = string | ((bench: Bench) => Promise<unknown>)

/** In all texts, `$` stands for a name that is unique to the attempt, and `~` for the data directory. */
export interface Recipe {
  /** Creates the objects that the form needs. It runs again, with another name, if a cancellation came too late. */
  readonly setUp?: readonly Step[]
  /** Without a leading slash, the route is below the first local cluster. */
  readonly route: string | ((bench: Bench) => Promise<string>)
  /** The steps on the page that must not be repeated when the form is opened again. */
  readonly prepare?: readonly Step[]
  readonly open?: readonly Step[]
  /** By label. Every other field gets a text that is removed again. */
  readonly values?: Readonly<Record<string, string | ((bench: Bench) => string)>>
  /** The main button, if it is neither the last one of a dialog nor a submit button. Null if there is none. */
  readonly submit?: string | null
  /** The mutations that the main button sends, in order, or `download`. */
  readonly sends?: string
  /** A line that `StockClient.describe` gains (`+ …`) or loses (`- …`) through the main button. */
  readonly changes?: string
  /** True if the change is too slow to make twice. The cancellation then always reaches the back end in time. */
  readonly isSlow?: true
  /** True if the mutation stops other work, so that it cannot be cancelled. */
  readonly isStop?: true
  /** What a dialog says that stays open after its request was cancelled. */
  readonly stopText?: string

  /** The inputs of the mutations of a form that saves each entry when it is complete. */
  readonly saves?: readonly object[]
  readonly mocks?: Mocks
  readonly tearDown?: readonly Step[]
}

export type Recipes = Readonly<Partial<Record<FormName, Recipe>>>

export async function runSteps(bench: Bench, steps: readonly Step[] = []): Promise<void> {
  for (const step of steps) {
    if (typeof step !== 'string') await step(bench)
    else {
      const [target = '', entry] = bench.expand(step).split(' > ')
      await activate(bench.page, target)
      if (entry !== undefined) await activate(bench.page, `menuitem:${entry}*`)
    }
  }
}

/** Needs no frames, unlike a click with the mouse, which the routine keeps for the buttons that it tests. */
function activate(page: Page, target: string): Promise<void> {
  if (/^(combobox|option):/.test(target)) return findControl(page, target).click() // a list needs the focus
  return findControl(page, target)
    .locator(':scope:not(:disabled, [aria-disabled=true])')
    .dispatchEvent('click')
}

/** Of several controls with the name, returns the last one, which is the one in a dialog. */
export function findControl(page: Page, target: string) {
  const [, role = 'button', label = ''] = /^(?:([a-z]+):)?(.*)$/.exec(target) ?? []
  const escaped = label.replace(/\*$/, '').replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')
  // Pattern cost: the text is escaped, and comes from a recipe.
  const name = new RegExp(`^${escaped}${label.endsWith('*') ? '' : '$'}`)
  // The cast is safe, because a wrong role finds nothing, which fails the test.
  const controls = page.getByRole(role as 'button', { name })
  // The tab of the previous form's page can have the name of a button that the current page has yet to show.
  return controls.locator('xpath=self::*[not(ancestor::*[@class="tab-strip"])]').last()
}

export function fill(label: string, text: string): Step {
  return (bench) =>
    bench.page
      .getByLabel(label, { exact: true })
      .and(bench.page.locator('input:visible, textarea:visible'))
      .last()
      .fill(bench.expand(text))
}

export function press(key: string): Step {
  return ({ page }) => page.keyboard.press(key)
}

/** Selects an entry of the context menu of the table cell that contains a text. */
export function inRowMenu(text: string, entry: string): Step {
  return async (bench) => {
    await findCell(bench, text).dispatchEvent('contextmenu')
    await activate(bench.page, `menuitem:${entry}*`)
  }
}

export function findCell(bench: Bench, text: string) {
  return bench.page
    .getByRole('gridcell')
    .filter({ hasText: bench.expand(text) })
    .first()
}

/** Replaces the text of a code editor, by default the first one on the page. */
export function write(text: string, editor?: Locator): Step {
  return async (bench) => {
    const { keyboard } = bench.page
    await (editor ?? bench.page.locator('.monaco-editor[role=code]:visible').first())
      .locator('[role=textbox]')
      .focus()
    await keyboard.press('ControlOrMeta+a')
    // A bracket would bring its own closing bracket.
    await keyboard.insertText(` ${bench.expand(text)}`)
  }
}

export function chooseFile(name: string, text: string): Step {
  return (bench) =>
    bench.page
      .locator('input[type=file]')
      .last()
      .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(bench.expand(text)) })
}
