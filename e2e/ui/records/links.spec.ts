/** Opens links and saved views of every kind from every kind of tab, in a seeded order, and compares both topics with a model. */
import type { Page } from '@playwright/test'
import { SeededRandom } from '#broker/base/random'
import { CASE_STEP, pickSeed } from '#broker/testing/case-counts'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, openView, waitForLocalCluster } from '../screens/shell.ts'

const TOPICS = ['created', 'changed'].map((event) => `prod.eu-west-1.billing.customer-account-${event}.v1`)
const statusAt = (offset: number) => (offset % 2 === 0 ? 'paid' : 'open')

/** What a topic's tab shows. */
interface Shown {
  readonly chips: readonly string[]
  readonly offsets: readonly number[]
  readonly selected?: number
  readonly hasFormat?: boolean
}
const ALL: Shown = { chips: [], offsets: [5, 4, 3, 2, 1, 0] }
const PAID: Shown = { chips: ['data.status=paid'], offsets: [4, 2, 0] }
const OPEN: Shown = { chips: ['data.status=open'], offsets: [5, 3, 1] }

const tabOf = (page: Page, topic: string) => page.locator(`.page-tab-name[title="${topic}"]`)
const cellAt = (page: Page, offset: number) => page.getByRole('gridcell', { name: `0 @ ${offset}` })
const choose = (page: Page, name: string) => page.getByRole('menuitem', { name }).click()

async function expectShown(page: Page, topic: string, shown: Shown): Promise<void> {
  await expect(page.getByRole('grid', { name: `Records of ${topic}` })).toBeVisible()
  await expect(page.locator('.chip-text')).toHaveText(shown.chips)
  await expect(page.getByRole('gridcell', { name: /^0 @ / })).toHaveText(
    shown.offsets.map((at) => `0 @ ${at}`),
  )
  await expect(page.getByRole('button', { name: 'Options 1' })).toHaveCount(Number(shown.hasFormat === true))
  const title = page.locator('.record-title')
  if (shown.selected !== undefined) await expect(title).toContainText(`offset ${shown.selected} `)
  // The focus of the keyboard can select a listed record.
  else
    await expect(title.filter({ hasNotText: new RegExp(`offset [${shown.offsets.join('')}] `) })).toBeHidden()
}

async function addFilter(page: Page, text: string): Promise<void> {
  await page.getByRole('combobox', { name: 'Filter records' }).fill(text)
  await expect(page.getByRole('option').first()).toBeVisible()
  await page.keyboard.press('Enter')
}

async function copyLink(page: Page, from = page.locator('.page-tab--active')): Promise<string> {
  await page.evaluate(() => navigator.clipboard.writeText(''))
  await from.click({ button: 'right' })
  await choose(page, 'Copy link')
  const read = () => page.evaluate(() => navigator.clipboard.readText())
  await expect.poll(read).toContain('loupe://')
  return read()
}

async function openInPalette(page: Page, text: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+K')
  await page.getByRole('combobox', { name: 'Go to anything' }).fill(text)
  await expect(page.getByRole('dialog').getByRole('option').first()).toBeVisible()
  await page.keyboard.press('Enter')
}

async function chooseInViews(page: Page, name: string): Promise<void> {
  await page.locator('.views-button').click()
  await choose(page, name)
}

/** Makes one link of each kind as a user does. The tab ends with the saved view. */
async function collectLinks(page: Page, topic: string) {
  await goToRoute(page, `#/c/local/topics/${topic}`)
  await expectShown(page, topic, ALL)
  await tabOf(page, topic).dblclick()
  await addFilter(page, 'status = paid')
  await expectShown(page, topic, PAID)
  const filterLink = await copyLink(page)
  const matchLink = await copyLink(page, cellAt(page, 2))
  await page.getByRole('button', { name: 'Remove data.status' }).click()
  await expect(cellAt(page, 3)).toBeVisible()
  const recordLink = await copyLink(page, cellAt(page, 3))
  await addFilter(page, 'status = open')
  await chooseInViews(page, 'Save as a new view…')
  const name = `unpaid-${TOPICS.indexOf(topic)}`
  await page.getByRole('textbox', { name: 'Name' }).fill(name)
  await page.keyboard.press('Enter')
  await expect(page.locator('.views-button')).toHaveText(name)
  const links: [string, Shown][] = [
    [filterLink, PAID],
    [matchLink, { ...PAID, selected: 2 }],
    // The search does not list this record, as when it stops at its limit.
    [matchLink.replace('record=0-2', 'record=0-1'), { ...PAID, selected: 1 }],
    [filterLink.replace('keyFormat=auto', 'keyFormat=int64'), { ...PAID, hasFormat: true }],
    [recordLink, { chips: [], offsets: [3, 4, 5], selected: 3 }],
    [name, OPEN],
  ]
  return links
}

test.beforeEach(async ({ loupe: { page } }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
})

test('shows a link or a view in its own tab, and leaves the other tab alone', async ({ loupe: { page } }) => {
  test.slow()
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    const values = ALL.offsets.map((_, at) =>
      Buffer.from(JSON.stringify({ id: `1234567890123456789${at}`, data: { status: statusAt(at), at } })),
    )
    for (const name of TOPICS) await createTopic(client, { name, values })
  })
  const links = new Map<string, [string, Shown][]>()
  for (const topic of TOPICS) links.set(topic, await collectLinks(page, topic))
  const model = new Map<string, Shown>()
  const random = new SeededRandom(pickSeed())
  const fronts = ['other topic', 'own topic', 'partitions', 'other page']
  const shift = random.below(fronts.length)
  for (let step = 0; step < (CASE_STEP === 1 ? 24 : 6); step++) {
    const [topic = '', other = ''] = random.below(2) === 0 ? TOPICS : TOPICS.toReversed()
    const [text = '', shown = ALL] = links.get(topic)?.[step % 6] ?? []
    const front = fronts[(step + Math.floor(step / 12) + shift) % fronts.length]
    await test.step(`${text} from ${front}`, async () => {
      if (front === 'other page') await goTo(page, 'Settings')
      else await tabOf(page, front === 'other topic' ? other : topic).click()
      if (front === 'partitions') await openView(page, 'Partitions')
      await openInPalette(page, text)
      await expectShown(page, topic, shown)
      // A record that the list lacks closes when the user leaves the tab.
      const { selected, ...unselected } = shown
      model.set(topic, shown.offsets.includes(selected ?? -1) ? shown : unselected)
      await tabOf(page, other).click()
      const otherShown = model.get(other)
      if (otherShown !== undefined) await expectShown(page, other, otherShown)
      else await expect(page.locator('.chip-text')).toHaveText(OPEN.chips)
    })
  }
})

test('says what a link leaves out, and carries a trace', async ({ loupe: { page } }) => {
  const [topic = ''] = TOPICS
  await tabOf(page, topic).click()
  await chooseInViews(page, 'All records')
  await addFilter(page, 'time > 1 h ago')
  await page.getByRole('button', { name: 'JavaScript condition' }).click()
  await page.keyboard.type('value.data.at > 3')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('gridcell', { name: /^0 @ / })).toHaveCount(2)
  await page.keyboard.press('ControlOrMeta+Shift+H')
  await goTo(page, 'Data flow')
  const link = await copyLink(page, tabOf(page, topic))
  await expect(page.locator('.shell-center > [role=status]')).toContainText(
    /omits the JavaScript condition.*contains the text of the filter/,
  )
  await page.keyboard.press('ControlOrMeta+Shift+H')
  await page.getByRole('combobox', { name: 'Period of the trace' }).click()
  await page.getByRole('option', { name: 'Last hour' }).click()
  await page.getByRole('textbox', { name: 'Trace a key' }).fill('12345678901234567893')
  await page.keyboard.press('Enter')
  await expect(page.getByText(/^Found in 2 of/)).toBeVisible()
  const traceLink = await copyLink(page)
  await page.getByRole('button', { name: 'Close Data flow' }).click()
  await openInPalette(page, link)
  await expect(page.locator('.chip-text')).toHaveText([/^time>\d{4}-/])
  await expect(page.getByRole('gridcell', { name: /^0 @ / })).toHaveCount(6)
  await openInPalette(page, traceLink)
  await expect(page.getByText(/^Found in 2 of/)).toBeVisible()
  await expect(page.getByRole('combobox', { name: 'Period of the trace' })).toHaveValue(/^Since \d{4}-/)
  await page.keyboard.press('ControlOrMeta+Shift+H')
  await expect(page.getByRole('grid', { name: 'Steps of the trace' })).toBeHidden()
  await copyLink(page, tabOf(page, topic))
  await saveScreenshotVariants(page, 'link-copied')
})
