/** The first minutes: the cards of the welcome page, the help, the demo's services, and its removal. */
import fs from 'node:fs'
import path from 'node:path'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ hasDemo: true })

const CARDS = [
  ['Find a record', /totalCents\s*>\s*50000.*orderId/s],
  ['See why a consumer is behind', /demo-analytics/],
  ['Ask a topic with SQL', /wallet/],
  ['See what an application really does', /with acks=1/],
  ['Break an application on purpose', /moves committed offsets back/],
  ['Kill a broker', /Broker 1/],
] as const

test('opens a live page from each card, and the guide of a page', async ({ loupe: { page } }) => {
  for (const [name, text] of CARDS) {
    await page.getByRole('link', { name }).click()
    await expect(page.getByRole('group', { name: 'Welcome' })).toBeHidden()
    await expect(page.getByRole('main')).toContainText(text)
    await page.getByRole('button', { name: 'Help', exact: true }).click()
    await page.getByRole('menuitem', { name: 'Welcome' }).click()
  }
  await expect(page.getByText('demo-payments can lose records')).toBeVisible()
  await expect(page.getByRole('menu')).toHaveCount(0)
  await expectAccessible(page)
  await saveScreenshotVariants(page, 'welcome')
  await page.keyboard.press('1')
  await expect(page.getByRole('grid', { name: 'Records of orders' })).toBeVisible()
  await page.keyboard.press('F1')
  await expect(page.getByRole('heading', { name: 'Find messages' })).toBeVisible()
  await expect(page.getByRole('navigation', { name: 'Open pages' })).toContainText('orders')
  await saveScreenshotVariants(page, 'guide')
})

test('starts the connectors with their page, removes the shop, and starts it again from a card', async ({
  loupe: { page, dataDirectory },
}) => {
  const folder = path.join(dataDirectory, 'connect', 'files', 'demo')
  expect(fs.existsSync(folder)).toBe(false)
  await goTo(page, 'Connect')
  for (const name of [/warehouse-deliveries/, /deliveries-to-parquet/])
    await expect(page.getByRole('row', { name })).toContainText('Running')
  await goToRoute(page, '#/welcome')
  await page.getByRole('button', { name: 'Remove it…' }).click()
  await saveScreenshotVariants(page, 'demo-removal')
  await page.getByRole('button', { name: 'Remove', exact: true }).click()
  await expect(page.getByRole('dialog')).toBeHidden()
  expect(fs.existsSync(folder)).toBe(false)
  await page.getByRole('link', { name: 'Find a record' }).click()
  await expect(page.getByRole('grid', { name: 'Records of orders' })).toContainText('totalCents')
})
