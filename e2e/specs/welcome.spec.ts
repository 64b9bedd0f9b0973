/** The demo shop adds its connectors when the page Connect is first opened. */
import fs from 'node:fs'
import path from 'node:path'
import { expect, test } from '../fixtures.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

test.use({ hasDemo: true })

test('copies a SQLite table to Parquet files with no set-up', async ({ loupe: { page, dataDirectory } }) => {
  const folder = path.join(dataDirectory, 'connect', 'files', 'demo')
  await waitForLocalCluster(page)
  expect(fs.existsSync(folder)).toBe(false)
  await goTo(page, 'Connect')
  for (const name of [/warehouse-deliveries/, /deliveries-to-parquet/])
    await expect(page.getByRole('row', { name })).toContainText('Running')
  await expect
    .poll(() => fs.globSync('topics/warehouse.deliveries/*/*.parquet', { cwd: folder }))
    .not.toEqual([])
})
