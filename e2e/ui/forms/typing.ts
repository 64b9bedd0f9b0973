/** Types into the fields and code editors of a form, with a poll and its late answers between the keys. */
import type { Locator } from '@playwright/test'
import type { Bench } from './bench.ts'
import { startPolls, waitForRender } from './polls.ts'
import { type Recipe, runSteps, write } from './recipe.ts'
import { expect, FAST_POLLING } from './waits.ts'

const FIELDS =
  ':is(input:is(:not([type]), [type=text], [type=password], [type=search]), textarea):read-write:not(.monaco-editor *):visible, .monaco-editor[role=code]:not(:has([aria-autocomplete=none])):visible'

/** Goes before the text of a field that has no value in the recipe. */
const PROBE = '123'
const EDITOR_CHARACTERS = 60

interface Field {
  readonly label: string
  readonly isEditor: boolean
  readonly text: string
}

export async function typeSlowly(bench: Bench, form: Locator, recipe: Recipe): Promise<void> {
  const fieldCount = await visitFields(bench, form, recipe, async (locator, field, value) => {
    if (!field.isEditor && value !== undefined && value.length >= PROBE.length) {
      await locator.selectText()
      return typeAcrossPolls(bench, form, { ...field, text: '' }, value)
    }
    await (field.isEditor ? locator.locator('[role=textbox]') : locator).focus()
    await bench.page.keyboard.press('ControlOrMeta+Home')
    await typeAcrossPolls(bench, form, field, PROBE)
    for (const key of ['Delete', 'Backspace', 'Backspace']) await bench.page.keyboard.press(key)
    if (value !== undefined) await enter(bench, locator, field, value)
  })
  // A field that saves its entry shows the stored value, which arrives after the request.
  for (const [label, value] of recipe.saves === undefined ? [] : Object.entries(recipe.values ?? {}))
    await expect(form.getByLabel(label, { exact: true })).toHaveValue(String(value))
  const texts = fieldCount === 0 ? [] : await readFields(form.locator(FIELDS))
  await poll(bench)
  await expect(form.first(), 'the form after a poll').toBeVisible()
  if (fieldCount > 0)
    expect(await readFields(form.locator(FIELDS)), 'the fields after a poll').toEqual(
      expect.arrayContaining(texts),
    )
}

export async function fillQuickly(bench: Bench, form: Locator, recipe: Recipe): Promise<void> {
  await visitFields(bench, form, recipe, (locator, field, value) =>
    value === undefined ? null : enter(bench, locator, field, value),
  )
}

/** Also visits the fields that appear meanwhile. Returns their number. `visit` returns null if it leaves the field alone. */
async function visitFields(
  bench: Bench,
  form: Locator,
  { values = {} }: Recipe,
  visit: (locator: Locator, field: Field, value: string | undefined) => Promise<void> | null,
): Promise<number> {
  const locator = form.locator(FIELDS)
  const visitedLabels = new Set<string>()
  const isMissing = (label: string) => !visitedLabels.has(label)
  // An editor is loaded on demand.
  await expect(form.locator('.code-editor:not(:has(.view-line))')).toHaveCount(0)
  let fields: Field[] = []
  while (true) {
    const isComplete = async () => {
      fields = await readFields(locator)
      return fields.some(({ label }) => isMissing(label)) ? [] : Object.keys(values).filter(isMissing)
    }
    if (!fields.some(({ label }) => isMissing(label)))
      await expect.poll(isComplete, { ...FAST_POLLING, message: 'missing fields' }).toEqual([])
    const index = fields.findIndex(({ label }) => isMissing(label))
    const field = fields[index]
    if (field === undefined) break
    visitedLabels.add(field.label)
    const value = values[field.label]
    const change = visit(
      locator.nth(index),
      field,
      value === undefined
        ? /^Type (.+) to confirm$/.exec(field.label)?.[1]
        : bench.expand(typeof value === 'string' ? value : value(bench)),
    )
    if (change !== null) fields = []
    await change
  }
  if (visitedLabels.size > 0)
    await bench.page.evaluate(
      () => document.activeElement instanceof HTMLElement && document.activeElement.blur(),
    )
  return visitedLabels.size
}

/** Types a text before the field's own. One character is left out and added later, which shows where the cursor is. */
async function typeAcrossPolls(bench: Bench, form: Locator, field: Field, text: string): Promise<void> {
  const { keyboard } = bench.page
  await keyboard.insertText(text.slice(0, -2))
  await poll(bench, async () => {
    await keyboard.type(text.slice(-1))
    await keyboard.press('ArrowLeft')
  })
  await keyboard.type(text.slice(-2, -1))
  const readText = async () =>
    (await readFields(form.locator(FIELDS))).find(({ label }) => label === field.label)?.text
  await expect
    .poll(readText, { ...FAST_POLLING, message: `the text of ${field.label}` })
    .toBe(field.isEditor ? (text + field.text).slice(0, EDITOR_CHARACTERS) : text + field.text)
}

async function enter(bench: Bench, locator: Locator, { isEditor }: Field, value: string): Promise<void> {
  await (isEditor ? runSteps(bench, [write(value, locator)]) : locator.fill(value))
}

/** The answers of the poll arrive after `type` has ended. */
async function poll({ page, proxy }: Bench, type?: () => Promise<void>): Promise<void> {
  proxy.delay('answers')
  await startPolls(page)
  await type?.()
  await proxy.releaseTogether()
  await waitForRender(page)
}

/** An editor draws only its visible lines, and wraps them, so only the start of its text is read, without spaces. */
function readFields(locator: Locator): Promise<Field[]> {
  return locator.evaluateAll(async (elements, maxLength) => {
    // An editor draws its text in the next frame.
    if (elements.some(({ role }) => role === 'code'))
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
    return elements.map((element) => {
      if (element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement)
        return {
          label: element.ariaLabel ?? element.labels?.[0]?.textContent ?? element.placeholder,
          isEditor: false,
          text: element.value,
        }
      const lines = [
        ...element.querySelectorAll<HTMLElement>('.lines-content > .view-lines > .view-line'),
      ].sort((a, b) => a.offsetTop - b.offsetTop)
      const text = lines
        .map((line) => line.textContent)
        .join('')
        .replaceAll(/\s/g, '')
        .slice(0, maxLength)
      return { label: element.querySelector('[role=textbox]')?.ariaLabel ?? '', isEditor: true, text }
    })
  }, EDITOR_CHARACTERS)
}
