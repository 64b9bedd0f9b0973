/** Locators and actions for the "Local cluster" page. */
import type { Page } from '@playwright/test'

/** Locates the table row of a node. `name` is, for example, `Broker 2` or `Controller 101`. */
export const nodeRow = (page: Page, name: string) => page.getByRole('row', { name, exact: true })

const COLUMNS = ['Node', 'State', 'Address', 'Leaders', 'Records in', 'Clients', 'Heap', 'Disk'] as const

/** Locates the cell in the given column of a node's row. */
export const nodeCell = (page: Page, name: string, column: (typeof COLUMNS)[number]) =>
  nodeRow(page, name).getByRole('cell').nth(COLUMNS.indexOf(column))

/** Kills a node without a clean shutdown. */
export async function killNode(page: Page, nodeName: string): Promise<void> {
  await selectAction(page, nodeName, 'Kill (simulate a crash)…')
  await page.getByRole('button', { name: 'Kill', exact: true }).click()
}

/** Selects an action in a node's menu. */
export async function selectAction(page: Page, nodeName: string, actionLabel: string): Promise<void> {
  await page.getByRole('button', { name: `${nodeName} actions` }).click()
  await page.getByRole('menuitem', { name: actionLabel }).click()
}

/** Returns the first broker address (`host:port`) on the page. */
export async function readBrokerAddress(page: Page): Promise<string> {
  const text = await page
    .getByText(/127\.0\.0\.1:\d+/)
    .first()
    .textContent()
  return /127\.0\.0\.1:\d+/.exec(text ?? '')?.[0] ?? ''
}
