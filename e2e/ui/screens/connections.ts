import { expect, type Page } from '@playwright/test'
import { saveScreenshot } from './screenshot.ts'

/** Saves a connection and opens it. */
export async function addConnection(
  page: Page,
  connection: {
    readonly name: string
    readonly bootstrap: string
    readonly environment: string
    readonly flinkUrl?: string
  },
): Promise<void> {
  await page.getByRole('button', { name: /^Connection:/ }).click()
  await page.getByRole('menuitem', { name: 'Add connection' }).click()
  const dialog = page.getByRole('dialog', { name: 'Add connection' })
  await dialog.getByRole('textbox', { name: 'Bootstrap servers' }).fill(connection.bootstrap)
  await dialog.getByRole('textbox', { name: 'Name', exact: true }).fill(connection.name)
  await dialog.getByRole('combobox', { name: 'Environment' }).click()
  await page.getByRole('option', { name: connection.environment }).click()
  if (connection.flinkUrl !== undefined) {
    await dialog.getByRole('button', { name: 'Use ksqlDB or Flink' }).click()
    await dialog.getByRole('textbox', { name: 'Flink SQL Gateway' }).fill(connection.flinkUrl)
    await saveScreenshot(page, 'connection-engines')
  }
  await dialog.getByRole('button', { name: 'Save and open' }).click()
  await expect(page.getByRole('button', { name: `Connection: ${connection.name}` })).toBeVisible()
}
