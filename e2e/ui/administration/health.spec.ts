/** Breaks one thing of each kind, and finds it on the Overview, in the side bar, on the map and with the command. */
import { spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { releaseTest } from '../release-test.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress, selectAction } from '../screens/local-cluster.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'
import { callLocal, createConnector, mirrorToStandby, runSql } from '../screens/workloads.ts'

test.describe.configure({ mode: 'serial' })
test.use({ brokerCount: 3, sampleSeconds: 1 })

let address = ''
let command = { command: '', args: [''] }

function loupe(...words: string[]) {
  const args = command.args.flatMap((arg) => (arg === 'mcp' ? [...words, '--format', 'json'] : arg))
  const { status, stdout, stderr } = spawnSync(command.command, args, { encoding: 'utf8' })
  return { status, stderr, rows: JSON.parse(stdout) }
}

async function expectProblem(page: Page, text: string) {
  await goToRoute(page, '#/c/local/overview')
  const more = page.getByRole('region', { name: 'Needs attention' }).getByRole('button', { name: /more|all/ })
  await expect(async () => {
    if (await more.isVisible()) await more.click()
    expect(await page.getByRole('region', { name: 'Needs attention' }).allInnerTexts()).toEqual([
      expect.stringContaining(text),
    ])
  }).toPass({ timeout: scaleTimeout(70_000) })
}

test('finds a new cluster healthy, and starts no service for that', async ({ loupe: { page } }) => {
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
    createTopic(client, { name: 'orders', replicationFactor: 3, values: [Buffer.from('no JSON')] }),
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
    await expect(async () => {
      await producer.send({ topic: 'orders', key: null, value: Buffer.from('no JSON') })
      expect(await page.getByText('rejects is receiving dead letters').count()).toBe(1)
    }).toPass()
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
  expect(loupe('topics', 'delete', 'TOTALS', '--dry-run').stderr).toContain(
    'TOTALS belongs to the query TOTALS.',
  )
})

releaseTest('draws a mirror as one node, and finds it when its target stops', async ({ loupe: { page } }) => {
  test.slow()
  await mirrorToStandby(page)
  await goTo(page, 'Data flow')
  await expect(
    page.getByRole('button', { name: /local-cluster-to-standby.*Mirror to standby/ }),
  ).toBeVisible()
  await expect(page.getByText('Missing or hidden')).toBeHidden()
  await expect(page.locator('[data-node][data-tone="bad"]')).toHaveCount(3)
  await page.getByRole('button', { name: /Mirror to standby/ }).click()
  await expect(page.getByRole('region', { name: 'Details of the node' })).toContainText(/Reads.*orders/)
  await saveScreenshot(page, 'health-map')
  await goTo(page, 'Local clusters')
  await page.getByRole('radio', { name: /standby/ }).click()
  await selectAction(page, 'Cluster', 'Stop cluster')
  await expectProblem(page, 'standby is stopped')
  await expectProblem(page, 'Mirror local-cluster-to-standby')
  await saveScreenshotVariants(page, 'health')
  await page.getByRole('link', { name: 'Open mirror' }).click()
  await expect(page.getByRole('button', { name: 'Start standby' })).toBeVisible()
  await saveScreenshot(page, 'health-mirror')
})

releaseTest('finds a remote tier that fails', async ({ loupe: { page, dataDirectory } }) => {
  await withKafkaClient(address, async (client) => {
    const configs = new Map([
      ['remote.storage.enable', 'true'],
      ['segment.ms', '60000'],
      ['local.retention.ms', '60000'],
    ])
    await createTopic(client, { name: 'archive', configs, values: [] })
    const producer = client.producer()
    const send = (ageHours: number) =>
      producer.send({
        topic: 'archive',
        key: null,
        value: null,
        timestampMs: Date.now() - ageHours * 3_600_000,
      })
    await send(9)
    await send(8)
    const findFolders = () => fs.globSync(path.join(dataDirectory, '**/remote-storage/**/chunks'))
    await expect.poll(findFolders).not.toEqual([])
    // A file in the place of the folder fails every later copy.
    await expect(() => {
      for (const folder of findFolders()) {
        fs.rmSync(folder, { recursive: true })
        fs.writeFileSync(folder, '')
      }
    }).toPass()
    await send(7)
    await send(0)
  })
  await expectProblem(page, 'Tiered storage fails for archive')
})

releaseTest('finds a move that waits for a broker', async ({ loupe: { page } }) => {
  await withKafkaClient(address, async (client) => {
    const assignments = [{ partition: 0, brokerIds: [1] }]
    await client.admin.createTopics([
      { name: 'large', partitionCount: -1, replicationFactor: -1, assignments },
    ])
    await client.producer().sendBatch(
      'large',
      Array.from({ length: 400 }, () => ({ key: null, value: randomBytes(50_000) })),
    )
    const { topicId } = (await client.metadata({ fresh: true })).topics.get('large') ?? {}
    const moves = [
      { topic: 'large', partition: 0, topicId, from: [1], to: [3], sizeBytes: 20_000_000, reason: 'test' },
    ]
    const change = {
      type: 'reassign',
      title: 'move',
      moves,
      limits: { ignoresRacks: true, diskLimitPercent: 100 },
      pace: { bytesPerSecond: 1_024, waveReplicaCount: 1 },
    }
    await callLocal(page, 'changes.apply', { changes: [{ change }] })
    await expect.poll(() => client.admin.listReassignments()).toHaveLength(1)
  })
  await callLocal(page, 'localCluster.node', { nodeId: 3, action: 'stop' })
  await expectProblem(page, 'A reassignment has stalled')
})
