/** Breaks a connector and a query, and finds them on the Overview, in the side bar, on the map and with the command. */

import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { expectProblem } from '../screens/problems.ts'
import { repeat } from '../screens/repeat.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goTo, shortenPolls, waitForLocalCluster } from '../screens/shell.ts'
import { createConnector, runSql } from '../screens/workloads.ts'

test.describe.configure({ mode: 'serial' })
test.use({ sampleSeconds: 1 })

let address = ''
let command = { command: '', args: [''] }

function loupe(...words: string[]) {
  const args = command.args.flatMap((arg) => (arg === 'mcp' ? [...words, '--format', 'json'] : arg))
  const { status, stdout, stderr } = spawnSync(command.command, args, { encoding: 'utf8' })
  return { status, stderr, rows: JSON.parse(stdout) }
}

test('finds a new cluster healthy, and starts no service for that', async ({ loupe: { page } }) => {
  await shortenPolls(page)
  await waitForLocalCluster(page)
  address = await readBrokerAddress(page)
  await goTo(page, 'Settings')
  command = JSON.parse(await page.getByLabel('MCP configuration', { exact: true }).innerText()).mcpServers
    .loupe
  // The disk is the machine's.
  expect(loupe('health').rows.filter(({ problem }: { problem: string }) => !/disk/i.test(problem))).toEqual(
    [],
  )
  expect(loupe('topics', 'list').rows).toEqual([])
})

test('finds a failed connector, one that skips every record, and its dead letters', async ({
  loupe: { page, dataDirectory },
}) => {
  await withKafkaClient(address, (client) =>
    createTopic(client, { name: 'orders', values: [Buffer.from('no JSON')] }),
  )
  const sink = {
    'connector.class': 'FileStreamSink',
    topics: 'orders',
    file: path.join(dataDirectory, 'connect', 'files', 'out.txt'),
  }
  await createConnector(page, 'strict', sink)
  await createConnector(page, 'lenient', {
    ...sink,
    'errors.tolerance': 'all',
    'errors.deadletterqueue.topic.name': 'rejects',
  })
  await expectProblem(page, 'Connector strict: failed')
  await expectProblem(page, 'Connector lenient: skips every record')
  await withKafkaClient(address, async (client) => {
    const producer = client.producer()
    // The problem is the growth between two samples.
    await using _letters = repeat(
      () => producer.send({ topic: 'orders', key: null, value: Buffer.from('no JSON') }),
      250,
    )
    await expectProblem(page, 'rejects is receiving dead letters')
  })
  await expect(page.getByRole('link', { name: 'Connect', exact: true })).toContainText('2')
  expect(loupe('health')).toMatchObject({
    status: 1,
    rows: expect.arrayContaining([
      expect.objectContaining({ level: 'broken', problem: 'Connector strict: failed' }),
    ]),
  })
})

test('finds a query that has stopped, and names the owners of topics and groups', async ({
  loupe: { page },
}) => {
  await runSql(
    page,
    `CREATE STREAM clicks (k STRING KEY, n INT) WITH (KAFKA_TOPIC = 'clicks', VALUE_FORMAT = 'JSON', PARTITIONS = 2);
    CREATE TABLE totals AS SELECT k, SUM(n) FROM clicks GROUP BY k;`,
  )
  await withKafkaClient(address, (client) => client.admin.createPartitions('clicks', 3))
  await expectProblem(page, 'Query TOTALS: failed')
  await goTo(page, 'Data flow')
  await expect(page.locator('[data-node][data-tone="bad"]')).toHaveCount(3)
  await goTo(page, 'Consumer groups')
  await expect(page.getByRole('link', { name: 'query TOTALS' })).toBeVisible()
  await goTo(page, 'Topics')
  await expect(page.getByRole('grid', { name: 'Topics' }).getByRole('link', { name: /^\w+$/ })).toHaveText([
    'clicks',
    'orders',
    'rejects',
    'TOTALS',
  ])
  await page.getByRole('row', { name: /rejects.*connector lenient/ }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Delete topic' }).click()
  await expect(page.getByRole('dialog')).toContainText('Belongs to connector lenient')
  await saveScreenshot(page, 'health-owners')
  await page.keyboard.press('Escape')
  expect(loupe('topics', 'delete', 'TOTALS', '--dry-run').stderr).toContain('query TOTALS')
})
