/** Edits and applies configuration files, makes a local copy, promotes a difference, and manages a role. */
import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

const head = (kind: string, name: string) =>
  `apiVersion: kafka.strimzi.io/v1\nkind: ${kind}\nmetadata:\n  name: ${name}\nspec:\n`
const click = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true }).last().click()

let bootstrap = ''

async function applyStaged(page: Page): Promise<void> {
  await click(page, /^Apply \d/)
  await click(page, 'Done')
}

test('opens a folder, checks and completes a file, and applies its plan', async ({
  loupe: { page, dataDirectory },
}) => {
  test.slow()
  const folder = path.join(dataDirectory, 'shop')
  const file = path.join(folder, 'topics.yaml')
  fs.mkdirSync(folder)
  fs.writeFileSync(file, `${head('KafkaTopic', 'orders')}  partitons: 3`.replaceAll('\n', '\r\n'))
  fs.writeFileSync(
    path.join(folder, 'users.yaml'),
    `${head('KafkaUser', 'billing')}  authentication: {type: scram-sha-512}\n  quotas: {consumerByteRate: 1048576}`,
  )
  await waitForLocalCluster(page)
  bootstrap = await readBrokerAddress(page)
  await goTo(page, 'Config as code')
  await click(page, 'Open file or folder')
  await page.getByLabel('Path').fill(`${folder}x`)
  await click(page, 'Open')
  await expect(page.getByRole('dialog')).toContainText('no such file')
  await saveScreenshot(page, 'configuration-open')
  await page.getByLabel('Path').fill(folder)
  await click(page, 'Open')
  await expect(page.locator('.code-note-text', { hasText: 'Did you mean partitions?' })).toBeInViewport({
    ratio: 0.9,
  })
  await click(page, 'users.yaml')
  await click(page, /topics.yaml:6/)
  await saveScreenshot(page, 'configuration-problem')
  await expect(page.locator('.monaco-editor.focused')).toContainText('kind')
  await page.keyboard.press('Shift+End')
  await page.keyboard.type('parti')
  await expect(page.locator('.suggest-widget')).toContainText('partitions')
  await page.keyboard.press('Tab')
  await page.keyboard.type('4')
  await page.reload()
  await click(page, 'Save')
  await expect.poll(() => fs.readFileSync(file, 'utf8')).toContain('spec:\r\n  partitions: 4')
  await click(page, 'Plan')
  await click(page, 'Stage 3 changes')
  await page.getByLabel('LOUPE_SECRET_BILLING_PASSWORD').fill('hunter22')
  await click(page, 'Stage')
  await expect(page.getByRole('dialog')).toBeHidden()
  await saveScreenshotVariants(page, 'configuration-plan')
  await expectAccessible(page)
  await applyStaged(page)
  await expect(page.getByText('The cluster matches the files.')).toBeInViewport({ ratio: 1 })
  await expect(page.locator('.configuration-plan .empty-state')).toHaveCSS('margin-top', '12px')
  await saveScreenshot(page, 'configuration-applied')
  fs.appendFileSync(
    path.join(folder, 'users.yaml'),
    '\n---\n{apiVersion: v1, kind: Secret, metadata: {name: billing}, stringData: {password: rotated}}',
  )
  await click(page, 'Plan')
  await expect(page.getByText(/Loupe cannot compare them/)).toBeVisible()
  await saveScreenshotVariants(page, 'configuration-password')
  await click(page, 'Set the passwords of the Secrets')
  await expect(page.getByRole('group', { name: 'Differences' })).toContainText('Change password')
  await click(page, `Close ${folder}`)
  await click(page, 'Export cluster')
  await click(page, 'Export')
  await expect(page.locator('.view-lines')).toContainText('consumerByteRate')
})

test('makes a local copy, and promotes a later topic to it', async ({ loupe: { page } }) => {
  test.slow()
  const addTopic = (name: string) =>
    withKafkaClient(bootstrap, (client) =>
      createTopic(client, { name, values: [Buffer.from('{"email":"a@example.org"}')] }),
    )
  await addTopic('accounts')
  await page.getByRole('tab', { name: 'Compare' }).click()
  await click(page, 'Make a local copy')
  await page.getByLabel('Secure it').check()
  await page.getByLabel('Copy the newest records').check()
  await saveScreenshot(page, 'configuration-copy')
  await click(page, 'Make copy')
  await expect(page.getByRole('dialog')).toContainText('Masked records: 1.', {
    timeout: scaleTimeout(60_000),
  })
  await saveScreenshot(page, 'configuration-copied')
  await click(page, 'Open the copy')
  await expect(page.getByRole('row', { name: /accounts/ })).toBeVisible()
  await addTopic('refunds')
  await goTo(page, 'Config as code')
  await page.getByRole('tab', { name: 'Compare' }).click()
  await page.getByRole('combobox', { name: 'Source' }).click()
  await page.getByRole('option', { name: /^Local/ }).click()
  const row = page.getByRole('row', { name: /refunds/ })
  await row.getByText('refunds').click()
  await row.getByRole('checkbox').check()
  await saveScreenshotVariants(page, 'configuration-compare')
  await expectAccessible(page)
  await click(page, 'Stage 1 change')
  await saveScreenshot(page, 'configuration-promote')
  await applyStaged(page)
  await expect(row).toBeHidden()
})

test('adds and edits a role, and shows it beside its ACLs', async ({ loupe: { page } }) => {
  await goTo(page, 'ACLs')
  await page.getByRole('tab', { name: 'Roles' }).click()
  await click(page, 'New role')
  await page.getByLabel('Name', { exact: true }).fill('consumer')
  const fields = page.getByRole('group', { name: 'Binding 1' }).locator('input')
  for (const [index, text] of ['billing', 'orders*, refunds', 'billing'].entries())
    await fields.nth(index).fill(text)
  await expect(page.getByText('Creates 5 ACLs')).toBeVisible()
  await saveScreenshotVariants(page, 'role-dialog')
  await expectAccessible(page)
  await click(page, 'Save role')
  await click(page, 'Actions for consumer')
  await saveScreenshot(page, 'role-list')
  await page.getByRole('menuitem', { name: 'Edit' }).click()
  await page
    .getByRole('group', { name: 'Permissions: Topics' })
    .getByLabel('Describe', { exact: true })
    .uncheck()
  await expect(page.getByText('Deletes 2 ACLs')).toBeVisible()
  await click(page, 'Save role')
  await page.getByRole('link', { name: '3 ACLs' }).click()
  await expect(page.getByRole('row', { name: /Allow Read any consumer/ })).toHaveCount(3)
  await saveScreenshot(page, 'role-acls')
})
