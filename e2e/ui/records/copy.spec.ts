/** Copies, masks and imports records on the Copy records page. */

import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { findNotice } from '../screens/notices.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

const RECORD_COUNT = 3_000

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const section = (page: Page, name: string) => page.getByRole('region', { name, exact: true })

async function enter(page: Page, field: ReturnType<Page['getByLabel']>, text: string): Promise<void> {
  await field.fill(text)
  await page.keyboard.press('Tab')
}

async function startCopying(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: 'Start copying' })
  await expect(button).toBeEnabled()
  await button.click()
}

test('previews a masked copy, keeps its draft, pauses it and changes its speed', async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  const values = Array.from({ length: RECORD_COUNT }, (_, index) =>
    index === 7
      ? 'approved'
      : JSON.stringify({
          orderId: 1_080_545_136_041 + index,
          card: `4111-${index}`,
          amount: index / 4,
          approved: index % 2 === 0,
        }),
  )
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, {
      name: 'payments',
      partitionCount: 3,
      values: values.map((value) => Buffer.from(value)),
    }),
  )
  await goToRoute(page, '#/c/local/topics/payments')
  await click(page, 'Copy records')
  await expect(section(page, 'Plan')).toContainText('Choose the target topic')
  await saveScreenshotVariants(page, 'copy-empty')
  await enter(page, section(page, 'To').getByRole('combobox', { name: 'Topic' }), 'payments.replay')
  await expect(section(page, 'Preview')).toBeVisible()
  await click(page, 'Add a rule')
  await expect(page.getByRole('combobox', { name: 'Part of rule 1' })).toBeFocused()
  await expect(page.getByRole('option', { name: 'card', exact: true })).toBeVisible()
  await enter(page, page.getByRole('combobox', { name: 'Part of rule 1' }), 'card')
  await page.getByRole('radio', { name: 'At most' }).click()
  await page.getByLabel('Records per second').fill('50')
  await expect(section(page, 'Preview')).toContainText('••••')
  await page.reload()
  await expect(section(page, 'Plan')).toContainText('at 50 rec/s')
  await expect(section(page, 'Cannot be written')).toContainText('the value is not JSON')
  await saveScreenshotVariants(page, 'copy-plan')
  await expectAccessible(page)

  await startCopying(page)
  await expect(section(page, 'Skipped')).toContainText('the value is not JSON')
  await expect(section(page, 'Progress')).toContainText('left')
  await saveScreenshotVariants(page, 'copy-running')
  await click(page, 'Pause')
  await expect(page.getByText('Paused', { exact: true })).toBeVisible()
  await expectAccessible(page)
  await page.getByRole('radio', { name: 'Full speed' }).click()
  await click(page, 'Resume')
  await expect(section(page, 'Progress')).toContainText(
    /3.000 read: 2.999 written, 0 filtered out, 1 skipped/,
  )
  await click(page, 'Retry skipped')
  await expect(section(page, 'From')).toContainText('1 selected record')
})

test('keeps a long target in the header', async ({ loupe: { page } }) => {
  const target = 'staging.eu-west-1.billing.payments-replayed.'.repeat(4)
  await goToRoute(page, '#/c/local/topics/payments')
  await page.getByLabel('Copy records', { exact: true }).click()
  await enter(page, section(page, 'To').getByRole('combobox', { name: 'Topic' }), target)
  await expect(page.locator('.page-header').getByText(target)).toBeInViewport()
})

test('copies selected records', async ({ loupe: { page } }) => {
  await goToRoute(page, '#/c/local/topics/payments.replay')
  const cells = page.locator('.table-body [data-column="record"]')
  await cells.nth(0).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Select several records' }).click()
  await cells.nth(2).click({ modifiers: ['ControlOrMeta'] })
  await cells.nth(2).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Send 2 records to a topic or file…' }).click()
  await section(page, 'To').getByRole('radio', { name: 'File' }).click()
  await expect(section(page, 'Preview').locator('.table-body [role="row"]')).toHaveCount(2)
})

test('lists what stays readable in a masked export', async ({ loupe: { page } }) => {
  await goToRoute(page, '#/c/local/topics/payments')
  await click(page, 'Mask sensitive data')
  await expect(page.getByRole('grid')).toContainText('••••') // the page starts again, which would close a dialog
  await click(page, 'Export')
  await expect(page.getByRole('dialog').locator('[data-code]')).toContainText([': orderId, amount, approved'])
  await saveScreenshotVariants(page, 'export-masked')
  await page.keyboard.press('Escape')
  await click(page, 'Mask sensitive data')
})

test('imports a file that is dropped on a topic, and stops at its broken line', async ({
  loupe: { page },
}) => {
  await goToRoute(page, '#/c/local/topics/payments')
  await expect(page.getByRole('button', { name: 'Topic actions' })).toBeVisible()
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File(['\ufeffid;city\r\n1;Köln\r\n2;a;b\r\n3;Oslo\r\n'], 'cities.csv'))
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
  })
  await expect(section(page, 'Preview')).toContainText('Köln')
  await expect(page.getByText('Header: line 1 names the columns')).toBeVisible()
  const choose = async (field: string, option: string) => {
    await page.getByRole('combobox', { name: field }).click()
    await page.getByRole('option', { name: option, exact: true }).click()
  }
  await choose('First row', 'Data')
  await expect(section(page, 'Preview')).toContainText('column2')
  await page.getByLabel('Separator').fill(';;')
  await expect(page.getByText('must be one character').first()).toBeVisible()
  await saveScreenshotVariants(page, 'copy-file-refused')
  await page.getByLabel('Separator').fill('')
  await choose('First row', 'Names')
  await choose('Type of city', 'Number')
  await expect(section(page, 'Cannot be written')).toContainText('number')
  await choose('Type of city', 'Text')
  await choose('Key', 'id')
  await page.getByRole('combobox', { name: 'If a record fails' }).click()
  await page.getByRole('option', { name: 'Stop', exact: true }).click()
  await expect(section(page, 'Cannot be written')).toContainText('3 cells')
  await saveScreenshotVariants(page, 'copy-file')
  await startCopying(page)
  await expect(page.getByRole('alert')).toContainText('Stopped at line 3')
  await expect(page.getByRole('combobox', { name: 'Key', exact: true })).toHaveValue('id')
  await expect(page.getByRole('combobox', { name: 'File format' })).toHaveValue(/^CSV/)
  await saveScreenshotVariants(page, 'copy-failed')
  await page.getByRole('combobox', { name: 'If a record fails' }).click()
  await page.getByRole('option', { name: /stop after 100$/ }).click()
  await click(page, 'Resume')
  await expect(section(page, 'Progress')).toContainText('3 read: 2 written')
  await click(page, 'Open the target')
  await expect(page.getByRole('gridcell').filter({ hasText: 'Oslo' })).toBeVisible()
})

test('exports during a live tail, and imports the chosen file', { tag: '@electron' }, async ({
  loupe: { page, dataDirectory },
}) => {
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, { name: 'notes', values: [Buffer.from('hello')] }),
  )
  await goToRoute(page, '#/c/local/topics/notes')
  await click(page, 'Live')
  await click(page, 'Export')
  const dialog = page.getByRole('dialog')
  await expect(dialog).toContainText('that the topic has now')
  await dialog.getByLabel('Folder').fill(dataDirectory)
  await dialog.getByRole('button', { name: 'Export' }).click()
  await expect(dialog.getByRole('button', { name: /^(Show file|Copy the path)$/ })).toBeVisible()
  await saveScreenshotVariants(page, 'export-done')
  await page.keyboard.press('Escape')
  await click(page, 'Topic actions')
  await page.getByRole('menuitem', { name: 'Import a file…' }).click()
  const fileName = fs.readdirSync(dataDirectory).find((name) => name.startsWith('notes-')) ?? ''
  await page.locator('input[type=file]').setInputFiles(path.join(dataDirectory, fileName))
  await startCopying(page)
  await expect(section(page, 'Progress')).toContainText('1 read: 1 written')
  // The desktop app reads the file where it is.
  expect(fs.existsSync(path.join(dataDirectory, 'copies', 'files'))).toBe(
    test.info().project.name !== 'electron',
  )
})

test('asks which spelling to export, and whether to mask a copy', async ({
  loupe: { page, dataDirectory },
}) => {
  await waitForLocalCluster(page)
  const values = ['bob', 'Bob'].map((user) => Buffer.from(JSON.stringify({ user, email: 'bob@example.org' })))
  await withKafkaClient(await readBrokerAddress(page), (client) =>
    createTopic(client, { name: 'logins', values }),
  )
  await goToRoute(page, '#/c/local/topics/logins')
  await page.getByRole('combobox', { name: 'Filter records' }).fill('user = bob')
  await page.keyboard.press('Enter')
  await click(page, 'Export')
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Folder').fill(dataDirectory)
  await dialog.getByRole('button', { name: 'Export' }).click()
  await expect(findNotice(dialog, 'refused')).toContainText('Bob')
  await saveScreenshotVariants(page, 'export-refused')
  await dialog.getByRole('button', { name: 'Match case' }).click()
  await dialog.getByRole('button', { name: 'Export' }).click()
  await expect(dialog).toContainText('1 record written')
  await page.keyboard.press('Escape')
  await page.keyboard.press('Control+Shift+H')
  await page.getByLabel('Copy records', { exact: true }).click()
  await enter(page, section(page, 'To').getByRole('combobox', { name: 'Topic' }), 'logins.copy')
  await click(page, 'Ignore letter case')
  await expect(findNotice(page, 'refused').getByRole('button').first()).toHaveText(/^Mask/)
  await saveScreenshotVariants(page, 'copy-refused')
  await click(page, 'Mask the copied records')
  await startCopying(page)
  await expect(section(page, 'Progress')).toContainText('2 read: 2 written')
  await page.keyboard.press('Control+Shift+H')
})
