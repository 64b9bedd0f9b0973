/** Tests the records as a table, saved views, stars, and the export of lists. */
import fs from 'node:fs'
import type { Page } from '@playwright/test'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { readRegistryUrl, registerSchema } from '../screens/schema-registry.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

let bootstrap = ''
const recordOf = (name: string, fields: object) => ({
  type: 'record',
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
})
const FIELDS = {
  paidAt: { type: 'long', logicalType: 'timestamp-millis' },
  orderId: 'long',
  amount: { type: 'bytes', logicalType: 'decimal', precision: 12, scale: 2 },
  method: { type: 'enum', name: 'Method', symbols: ['card', 'wallet'] },
  note: ['null', 'string'],
  payer: recordOf('Payer', { customer: 'string', country: 'string' }),
}
const gridOf = (page: Page, topic = 'shop.payments') =>
  page.getByRole('grid', { name: `Records of ${topic}` })
const headerOf = (page: Page, name: string) =>
  page.getByRole('columnheader', { name: new RegExp(`^${name}\\b`) })
const cellsOf = (page: Page, ...path: string[]) =>
  page.locator(`.table-body [data-column=${JSON.stringify(`field:${JSON.stringify(path)}`)}]`)
const openMenu = (page: Page, name: string) =>
  headerOf(page, name).getByRole('button', { name: 'Column menu' }).click()
const choose = (page: Page, name: string | RegExp) => page.getByRole('menuitem', { name }).click()

async function download(page: Page, start: () => Promise<void>) {
  const [file] = await Promise.all([page.waitForEvent('download'), start()])
  return { name: file.suggestedFilename(), text: fs.readFileSync(await file.path(), 'utf8') }
}

test('opens mixed schemas, a tombstone and a broken record as typed columns', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  bootstrap = await readBrokerAddress(page)
  const url = await readRegistryUrl(page)
  const encode = async (subject: string, fields: object) => {
    const text = JSON.stringify(recordOf('Payment', fields))
    const id = await registerSchema(url, subject, { schema: text })
    const codec = openSchemaCodec({ type: 'AVRO', text, references: [] })
    return (json: string) => withSchemaFrame(id, codec.encode(json))
  }
  const [current, older] = [
    await encode('shop.payments-value', { ...FIELDS, approved: 'boolean' }),
    await encode('payments-value', FIELDS),
  ]
  const payment = (index: number, rest = '') =>
    `{"paidAt":"2026-12-29T10:00:0${index % 10}.000Z","orderId":${9007199254740992n + BigInt(index)},"amount":${(index * 37) % 300}.50,"method":"${index % 3 ? 'card' : 'wallet'}","note":${index % 2 ? '"=1+1"' : '"007"'},"payer":{"customer":"c-${index}","country":"CH"}${rest}}`
  const values = Array.from({ length: 600 }, (_, index) => current(payment(index, ',"approved":true')))
  await withKafkaClient(bootstrap, async (client) => {
    await createTopic(client, {
      name: 'shop.payments',
      values: [...values, older(payment(600)), values[0]?.subarray(0, 9) ?? Buffer.alloc(0)],
    })
    const producer = client.producer()
    await producer.send({ topic: 'shop.payments', key: Buffer.from('gone'), value: null })
    await producer.close()
  })
  await goToRoute(page, '#/c/local/topics/shop.payments')
  await expect(headerOf(page, 'amount')).toHaveText('amount decimal')
  await expect(headerOf(page, 'note')).toHaveText('note string or null')
  const rows = gridOf(page).getByRole('row')
  await expect(rows.nth(1)).toContainText('gonetombstone')
  await expect(rows.nth(2)).toContainText('Not decoded.')
  await expect(rows.nth(3)).toContainText('9007199254741592')
  await expect(rows.nth(3)).toContainText('The record does not have this field.')
  await expectAccessible(page)
})

test('sorts exactly, says what that covers, and filters by a top value', async ({ loupe: { page } }) => {
  await headerOf(page, 'orderId').getByText('orderId').click()
  await expect(cellsOf(page, 'orderId').nth(1)).toHaveText('9007199254741591')
  await expect(page.getByText(/The sort by orderId covers only the \d+ loaded records/)).toBeVisible()
  await openMenu(page, 'method')
  await saveScreenshotVariants(page, 'records-table')
  await page.getByRole('menuitem', { name: /^card/ }).click({ modifiers: ['Alt'] })
  await expect(page.getByRole('button', { name: 'Remove method ≠ card' })).toBeVisible()
  await expect(page.getByText('Sorted by orderId.')).toBeVisible()
  await openMenu(page, 'method')
  await expect(page.getByRole('menuitem', { name: /^wallet/ })).toContainText('201 records')
  await choose(page, 'Count the whole topic in SQL')
  await expect(page.getByRole('grid', { name: 'Result' })).toContainText('wallet201')
  const tabs = page.getByRole('navigation', { name: 'Open pages' })
  const sortInSql = async () => {
    await tabs.getByText('shop.payments').click()
    await openMenu(page, 'orderId')
    await choose(page, 'Sort the whole topic in SQL')
    await expect(page.getByRole('grid', { name: 'Result' })).toContainText('9007199254741592')
  }
  await sortInSql()
  await expect(tabs.getByText(/^Query/)).toHaveText(['Query 1'])
  await page.locator('.monaco-editor').click()
  await page.keyboard.type(' ')
  await sortInSql()
  await expect(tabs.getByText(/^Query/)).toHaveCount(2)
  await tabs.getByText('shop.payments').click()
})

test('moves and hides columns, and copies cells as text with the keyboard', async ({ loupe: { page } }) => {
  await headerOf(page, 'note').getByRole('button').first().dragTo(headerOf(page, 'amount'))
  await openMenu(page, 'paidAt')
  await choose(page, 'Hide this column')
  await expect(page.locator('.sheet-name')).toHaveText([
    'Record',
    'Time',
    'method',
    'Key',
    'orderId',
    'note',
    'amount',
    'customer',
    'approved',
    'country',
  ])
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await cellsOf(page, 'orderId').first().click()
  for (const key of ['Shift+ArrowRight', 'Shift+ArrowRight', 'Shift+ArrowDown', 'ControlOrMeta+c'])
    await page.keyboard.press(key)
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toBe("9007199254741592\t007\t0.50\n9007199254741589\t'=1+1\t189.50")
  await saveScreenshotVariants(page, 'records-cells')
  await page.keyboard.press('Alt+ArrowDown')
  await expect(page.getByRole('menu', { name: 'Column amount' })).toContainText('Ranges in all')
  await saveScreenshot(page, 'records-ranges')
  await page.keyboard.press('Escape')
  await expect(gridOf(page)).toBeFocused()
})

test('saves a view, stars it, and brings it back from the side bar, the palette and a file', async ({
  loupe: { page },
}) => {
  const viewsButton = page.locator('.views-button')
  await viewsButton.click()
  await choose(page, 'Save as a new view…')
  await page.getByRole('textbox', { name: 'Name' }).fill('1.50')
  await saveScreenshot(page, 'view-dialog')
  await page.keyboard.press('Enter')
  await expect(viewsButton).toHaveText('1.50')
  await viewsButton.click()
  await choose(page, 'Star this view')
  await page.getByRole('button', { name: 'Star this topic' }).click()
  await viewsButton.click()
  const file = await download(page, () => choose(page, 'Export to a file'))
  await page.getByRole('button', { name: 'Remove method ≠ card' }).click()
  await expect(viewsButton).toHaveText('1.50Edited')
  await viewsButton.click()
  await saveScreenshot(page, 'view-menu')
  await choose(page, 'All records')
  await page.getByRole('radio', { name: 'JSON' }).click()
  await expect(gridOf(page)).toContainText('"orderId"')
  await page.reload()
  await page
    .getByRole('group', { name: 'Starred' })
    .getByRole('link', { name: /^1\.50/ })
    .click()
  await expect(viewsButton).toHaveText('1.50')
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toBeVisible()
  await expect(cellsOf(page, 'method').first()).toBeInViewport()
  await page.getByRole('button', { name: 'Close inspector' }).last().click()
  await expect(cellsOf(page, 'payer', 'customer').first()).toHaveText('c-600')

  const wideValue = JSON.stringify(
    Object.fromEntries(Array.from({ length: 300 }, (_, index) => [`field${index}`, `value ${index}`])),
  )
  await withKafkaClient(bootstrap, (client) =>
    createTopic(client, { name: 'shop.wide', values: [Buffer.from(wideValue)] }),
  )
  await goToRoute(page, '#/c/local/topics/shop.wide')
  await expect(headerOf(page, 'field0')).toBeVisible()
  await page
    .locator('input[accept=".json"]')
    .setInputFiles({ name: file.name, mimeType: 'application/json', buffer: Buffer.from(file.text) })
  await expect(page.getByRole('dialog')).toContainText('shop.payments')
  await page.getByRole('button', { name: 'Import view' }).click()
  await expect(page.getByText(/has not found in the loaded records: method, orderId, note/)).toBeVisible()
  await expect(page.getByText(/the field method\b/)).toBeVisible()
  await page.keyboard.press('Control+k')
  await page.keyboard.type('1.50')
  await page.getByRole('option', { name: /1\.50 \(shop\.payments\)/ }).click()
  await expect(cellsOf(page, 'payer', 'customer').first()).toHaveText('c-600')
})

test('reaches the last of 300 columns, and keeps the columns in place during a live tail', async ({
  loupe: { page },
}) => {
  await goToRoute(page, '#/c/local/topics/shop.wide')
  await page.locator('.views-button').click()
  await choose(page, 'All records')
  await cellsOf(page, 'field0').click()
  await page.keyboard.press('ControlOrMeta+ArrowRight')
  await expect(cellsOf(page, 'field299')).toBeInViewport()
  await expect(gridOf(page, 'shop.wide').getByText('0 @ 0')).toBeInViewport()
  expect(await page.getByRole('columnheader').count()).toBeLessThan(30)
  await saveScreenshot(page, 'records-wide')

  await withKafkaClient(bootstrap, async (client) => {
    await createTopic(client, { name: 'ticks', values: [Buffer.from('{"a":1,"b":"x"}')] })
    await goToRoute(page, '#/c/local/topics/ticks')
    await page.getByRole('button', { name: 'Live', exact: true }).click()
    await expect(page.getByText(/up to date/)).toBeVisible()
    const before = await headerOf(page, 'b').boundingBox()
    const producer = client.producer()
    await producer.send({
      topic: 'ticks',
      key: Buffer.alloc(40, 'k'),
      value: Buffer.from(`{"c":true,"a":"${'long '.repeat(20)}"}`),
    })
    await producer.close()
    await expect(headerOf(page, 'c')).toBeVisible()
    expect(await headerOf(page, 'b').boundingBox()).toEqual(before)
  })
  await openMenu(page, 'a')
  await choose(page, 'Sort ascending')
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect(page.locator('.sort-note')).toBeHidden()
})

test('keeps ten rows, both filters and Export in view beside the inspector', async ({ loupe: { page } }) => {
  await withKafkaClient(bootstrap, async (client) => {
    await createTopic(client, { name: 'transfers', values: [] })
    const producer = client.producer()
    const toValue = (index: number) =>
      JSON.stringify({
        orderId: 5_822_000 + index,
        amount: 500 + index * 7.5,
        currency: 'EUR',
        method: 'wallet',
        approved: index % 5 > 0,
      })
    await Promise.all(
      Array.from({ length: 60 }, (_, index) =>
        producer.send({
          topic: 'transfers',
          key: Buffer.from(crypto.randomUUID()),
          value: Buffer.from(toValue(index)),
          timestampMs: Date.now() - (60 - index) * 3_600_000,
        }),
      ),
    )
    await producer.close()
  })
  await goToRoute(page, '#/c/local/topics/transfers')
  await expect(headerOf(page, 'amount')).toBeVisible()
  for (const condition of ['amount >= 500', 'method = wallet']) {
    await page.getByRole('combobox', { name: 'Filter records' }).fill(condition)
    await page.keyboard.press('Enter')
  }
  await page.getByRole('button', { name: 'All time' }).click()
  await page.getByRole('textbox', { name: 'From' }).fill('2020-03-01 09:15:00')
  await page.getByRole('textbox', { name: 'To' }).fill('2120-03-01 09:15:00')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: /2020.*2120/ })).toBeVisible()
  await cellsOf(page, 'orderId').first().click()
  for (const size of [
    { width: 1440, height: 900 },
    { width: 1100, height: 700 },
  ]) {
    await page.setViewportSize(size)
    const inView = [
      page.getByRole('complementary', { name: 'Inspector' }).getByText('approved'),
      page.getByRole('button', { name: 'Edit as new' }),
      cellsOf(page, 'amount').nth(9),
      cellsOf(page, 'method').nth(9),
      page.getByRole('button', { name: 'Export', exact: true }),
      ...(await page.locator('.messages-toolbar .chip').all()),
    ]
    expect(inView).toHaveLength(7)
    for (const locator of inView) await expect(locator).toBeInViewport({ ratio: 0.99 })
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme })
      await saveScreenshot(page, `records-inspector-${size.width}-${colorScheme}`)
    }
  }
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Close inspector' }).last().click()
  await expect(gridOf(page, 'transfers')).toBeFocused()
  await expect(headerOf(page, 'orderId')).toBeInViewport()
})

test('deletes up to a record, then a partition, and stages the emptying of several topics', async ({
  loupe: { page },
}) => {
  const dialog = page.getByRole('dialog')
  const confirm = async (text: string, name: string) => {
    await expect(dialog).toContainText(text)
    await page.keyboard.type(name)
    await saveScreenshot(page, `delete-records-${name}`)
    await page.keyboard.press('Enter')
    await expect(dialog).toBeHidden()
  }
  await gridOf(page, 'transfers').getByText('0 @ 57').click({ button: 'right' })
  await choose(page, 'Delete up to this record…')
  await confirm('up to 58 records', 'transfers')
  await expect(cellsOf(page, 'orderId')).toHaveText(['5822059', '5822058'])
  await page.setViewportSize({ width: 1280, height: 800 })
  await goToRoute(page, '#/c/local/topics/ticks?tab=partitions')
  await page.getByRole('grid', { name: 'Partitions' }).getByRole('row').nth(1).click({ button: 'right' })
  await choose(page, 'Delete all records of this partition…')
  await confirm('up to 2 records', 'ticks')
  await goTo(page, 'Topics')
  await page.getByRole('textbox', { name: 'Filter topics' }).fill('*s -shop*')
  for (const name of [/ticks/, /transfers/])
    await page.getByRole('row', { name }).getByRole('checkbox').click()
  await page.getByRole('button', { name: 'More', exact: true }).click()
  await choose(page, 'Delete all records of 2 topics…')
  await expect(dialog.getByRole('listitem')).toContainText(['no records', 'up to 2 records'])
  await expect(dialog).toContainText('Type 2 topics to confirm')
  await saveScreenshot(page, 'delete-records-topics')
  await dialog.getByRole('button', { name: 'Stage for later' }).click()
  await expect(page.getByRole('region', { name: 'Staged changes' })).toContainText('kafka-delete-records.sh')
  await saveScreenshot(page, 'delete-records-staged')
  await page.keyboard.press('Control+Shift+P')
  for (const name of ['Remove *s', 'Remove -shop*']) await page.getByRole('button', { name }).click()
  await page.getByRole('button', { name: 'Clear selection' }).click()
})

test('folds the topic list, and exports all its topics with exact figures', async ({ loupe: { page } }) => {
  await goTo(page, 'Topics')
  await page.getByRole('button', { name: 'Fold by prefix' }).click()
  const grid = page.getByRole('grid', { name: 'Topics' })
  await expect(grid).toContainText('shop.2 topics')
  await expect(grid).not.toContainText('shop.wide')
  await page.keyboard.press('Control+k')
  await page.keyboard.type('list as csv')
  const { name, text } = await download(page, () =>
    page.getByRole('option', { name: 'Export this list as CSV' }).click(),
  )
  expect(name).toBe('Topics.csv')
  expect(text).toMatch(
    /^\ufeffName,Partitions,RF,Records,Size \(bytes\),.*\r\nshop\.payments,1,1,603,\d{5},.*\r\nshop\.wide,1,1,1,\d+,/,
  )
  await grid.getByRole('button', { name: 'shop.' }).click()
  await expect(grid).toContainText('shop.wide')
  await saveScreenshot(page, 'topics-folded')
})

test("shows Jackson's seconds as times, and offers no SQL without a condition", async ({
  loupe: { page },
}) => {
  const values = ['185123000', '000000000'].map((nanos) => `{"state":"paid","createdAt":1799077273.${nanos}}`)
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, { name: 'spring.orders', values: values.map((value) => Buffer.from(value)) }),
  )
  await goToRoute(page, '#/c/local/topics/spring.orders')
  await expect(cellsOf(page, 'createdAt').last()).toHaveText(/^2027-01-0\d \d\d:\d\d:13\.185123$/)
  await page.getByRole('combobox', { name: 'Filter records' }).fill('paid')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: /^Remove .*paid/ })).toBeVisible()
  await openMenu(page, 'state')
  await expect(page.getByRole('menuitem', { name: /^Count the whole topic in SQL/ })).toBeDisabled()
  await saveScreenshot(page, 'records-table-without-sql')
})
