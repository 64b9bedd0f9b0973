/** Starts connectors, queries and mirrors behind the UI's back, for tests of the pages that show them. */
import { expect, type Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { callHost } from './host.ts'
import { goTo, goToRoute } from './shell.ts'

const START = { timeout: scaleTimeout(60_000) }

/** Calls a method such as `ksql.execute` for the first local cluster, and expects no error. */
export async function callLocal(page: Page, name: string, input: object): Promise<void> {
  const [area = '', method = ''] = name.split('.')
  expect(await callHost(page, { area, method, input: { connectionId: 'local', ...input } }), name).toBeNull()
}

/** The demo's topics and groups stay. Its traffic costs CPU time, which a test that only reads them can save. */
export function stopDemoTraffic(page: Page): Promise<void> {
  return callLocal(page, 'localCluster.demo', { isEnabled: false })
}

export function runSql(page: Page, text: string): Promise<void> {
  return callLocal(page, 'ksql.execute', { text, start: 0, end: text.length, startAt: 'earliest' })
}

export function createConnector(page: Page, name: string, config: Record<string, string>): Promise<void> {
  const change = { type: 'saveConnector', connector: name, config: { name, ...config }, createAs: 'RUNNING' }
  return callLocal(page, 'changes.apply', { changes: [{ change }] })
}

/** Adds the local cluster `standby`, and mirrors `orders` to it with the worker of the first cluster. */
export async function mirrorToStandby(page: Page): Promise<void> {
  await goTo(page, 'Local clusters')
  await page.getByRole('button', { name: 'New cluster' }).click()
  await page.getByLabel('Name').fill('standby')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('radio', { name: /Running.*standby/ })).toBeChecked(START)
  await goToRoute(page, '#/c/local/new-mirror')
  await page.getByRole('textbox', { name: 'Topics' }).fill('orders')
  await expect(page.getByRole('table', { name: 'Topics to copy' })).toContainText(
    'local-cluster.orders',
    START,
  )
  await page.getByRole('button', { name: 'Create mirror' }).click()
  await expect(page.getByText('3 connectors running')).toBeVisible(START)
  await expect(page.getByRole('button', { name: 'Close New mirror' })).toBeHidden()
}
