/** Breaks a remote tier, a mirror and a reassignment, and finds each on the Overview. */

import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress, selectAction } from '../screens/local-cluster.ts'
import { expectProblem } from '../screens/problems.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, shortenPolls, waitForLocalCluster } from '../screens/shell.ts'
import { callLocal, mirrorToStandby } from '../screens/workloads.ts'

test.describe.configure({ mode: 'serial' })
test.use({ brokerCount: 2, sampleSeconds: 1 })

let address = ''

test('finds a remote tier that fails', async ({ loupe: { page, dataDirectory } }) => {
  await shortenPolls(page)
  await waitForLocalCluster(page)
  address = await readBrokerAddress(page)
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
    const findChunks = () => fs.globSync(path.join(dataDirectory, '**/remote-storage/**/chunks/*.log'))
    await expect.poll(findChunks).toHaveLength(1)
    // A file in the place of the folder fails every later copy.
    const folder = path.dirname(findChunks()[0] ?? '')
    fs.renameSync(folder, `${folder}.moved`)
    fs.writeFileSync(folder, '')
    await send(7)
    await send(0)
  })
  await expectProblem(page, 'Tiered storage fails for archive')
})

test('draws a mirror as one node, and finds it when its target stops', async ({ loupe: { page } }) => {
  test.slow()
  await withKafkaClient(address, (client) =>
    createTopic(client, { name: 'orders', values: [Buffer.from('1')] }),
  )
  await mirrorToStandby(page)
  await goTo(page, 'Data flow')
  await expect(
    page.getByRole('button', { name: /local-cluster-to-standby.*Mirror to standby/ }),
  ).toBeVisible()
  await expect(page.getByText('Missing or hidden')).toBeHidden()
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

test('finds a move that waits for a broker', async ({ loupe: { page } }) => {
  await withKafkaClient(address, async (client) => {
    const assignments = [{ partition: 0, brokerIds: [1] }]
    await client.admin.createTopics([
      { name: 'large', partitionCount: -1, replicationFactor: -1, assignments },
    ])
    await client.producer().sendBatch(
      'large',
      Array.from({ length: 100 }, () => ({ key: null, value: randomBytes(50_000) })),
    )
    const { topicId } = (await client.metadata({ fresh: true })).topics.get('large') ?? {}
    const moves = [
      { topic: 'large', partition: 0, topicId, from: [1], to: [2], sizeBytes: 5_000_000, reason: 'test' },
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
  await callLocal(page, 'localCluster.node', { nodeId: 2, action: 'stop' })
  await expectProblem(page, 'A reassignment has stalled')
})
