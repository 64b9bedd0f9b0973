/** The pages of Streams groups, share groups and KIP-848 consumer groups. The test plays the members; `npm run interop` has Java's. */

import type { KafkaClient } from '#broker/client'
import { consumerGroupHeartbeat } from '#broker/protocol/generated/consumer-group-heartbeat'
import { shareGroupHeartbeat } from '#broker/protocol/generated/share-group-heartbeat'
import { streamsGroupHeartbeat } from '#broker/protocol/generated/streams-group-heartbeat'
import { streamsGroupTopologyDescriptionUpdate } from '#broker/protocol/generated/streams-group-topology-description-update'
import { STREAMS_JOIN } from '#broker/testing/streams-topology'
import { findCoordinatorAddress } from '../../clients/raw-calls.ts'
import { RawClient } from '../../clients/raw-client.ts'
import { ShareGroupResults, ShareReader } from '../../clients/share-reader.ts'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { repeat } from '../screens/repeat.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, openView, shortenPolls, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })
test.use({ sampleSeconds: 1 })

const BROKER = { broker: 1 }

const HEARTBEAT_INTERVAL_MS = 500

async function waitForState({ admin }: KafkaClient, state: string) {
  await expect.poll(async () => (await admin.describeGroups(['shop']))[0]?.state).toBe(state)
}

test('says why a Streams group waits, and then shows its topology and tasks', async ({ loupe: { page } }) => {
  await shortenPolls(page)
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    const join = { ...STREAMS_JOIN, userEndpoint: { host: 'shop-1', port: 7070 } }
    await using _heartbeats = repeat(
      () => client.send(streamsGroupHeartbeat, join, BROKER),
      HEARTBEAT_INTERVAL_MS,
    )
    await waitForState(client, 'NotReady')
    await goTo(page, 'Overview')
    await page
      .getByRole('region', { name: 'Needs attention' })
      .getByRole('listitem')
      .filter({ hasText: 'shop is not ready' })
      .getByRole('link')
      .click()
    await expect(page.getByRole('status').getByText('orders, clicks')).toBeVisible()
    await saveScreenshotVariants(page, 'streams-group-waiting')

    await client.admin.createTopics(
      ['totals', 'clicks', 'orders'].map((name, index) => ({
        name,
        partitionCount: index + 1,
        replicationFactor: 1,
      })),
    )
    await waitForState(client, 'Stable')
    const sink = {
      name: 'out',
      nodeType: 3,
      sinkTopic: 'totals',
      sourceTopics: [],
      stores: [],
      successors: [],
    }
    const subtopologies = [
      { subtopologyId: '0', nodes: [{ ...sink, sinkTopic: 'key-repartition' }] },
      { subtopologyId: '1', nodes: [sink] },
    ]
    await client.send(
      streamsGroupTopologyDescriptionUpdate,
      {
        groupId: 'shop',
        memberId: 'a',
        topologyEpoch: 0,
        topologyDescription: { subtopologies, globalStores: [] },
      },
      BROKER,
    )
    await expect(page.getByText('8 partitions of 3 topics')).toBeVisible()
    await page.getByRole('button', { name: 'Group actions' }).click()
    await expect(page.getByRole('menuitem', { name: /Read together/ })).toContainText('4 topics')
    await saveScreenshotVariants(page, 'streams-group-menu')
    await page.keyboard.press('Escape')
    await openView(page, 'Topology')
    await expect(page.getByRole('table', { name: 'Subtopologies' }).getByRole('link')).toHaveText([
      'orders',
      'clicks',
      'shop-key-repartition',
      'shop-key-repartition',
      'totals',
      'shop-counts-changelog',
    ])
    await expect(page.getByRole('table', { name: 'Tasks' })).toContainText('0_0, 0_1, 0_2, 1_0, 1_1, 1_2')
    await saveScreenshotVariants(page, 'streams-group')
    await goTo(page, 'Data flow')
    await expect(page.getByText('Kafka Streams').first()).toBeVisible()
    await saveScreenshotVariants(page, 'streams-group-map')
  })
})

test('reports a share group whose dead letter topic does not exist', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    await client.admin.alterConfigs({ type: 'group', name: 'workers' }, [
      { name: 'errors.deadletterqueue.topic.name', operation: 'set', value: 'dlq.jobs' },
    ])
    await client.admin.describeGroups(['workers']) // waits for the coordinator
    await client.send(
      shareGroupHeartbeat,
      { groupId: 'workers', memberId: 'a', memberEpoch: 0, subscribedTopicNames: ['jobs'] },
      BROKER,
    )
  })
  await goTo(page, 'Overview')
  await expect(page.getByRole('region', { name: 'Needs attention' })).toContainText('dlq.jobs')
})

test('shows the epochs of the members, and the partitions to be revoked or assigned', async ({ loupe }) => {
  const { page } = loupe
  const [groupId, topic] = ['invoice-writer', 'invoices']
  await waitForLocalCluster(page)
  const bootstrap = await readBrokerAddress(page)
  await withKafkaClient(bootstrap, (client) =>
    createTopic(client, { name: topic, partitionCount: 6, values: [] }),
  )
  const bootstrapClient = await RawClient.connect(bootstrap)
  const coordinatorClient = await RawClient.connect(await findCoordinatorAddress(bootstrapClient, groupId))
  const sendHeartbeat = (memberId: string, memberEpoch: number) =>
    coordinatorClient.call(
      consumerGroupHeartbeat,
      {
        groupId,
        memberId,
        memberEpoch,
        ...(memberEpoch === 0
          ? { rebalanceTimeoutMs: 60_000, subscribedTopicNames: [topic], topicPartitions: [] }
          : {}),
      },
      1,
    )
  await sendHeartbeat('writer-a', 0)
  // The second member gets its epoch when the assignment interval has passed.
  await expect.poll(async () => (await sendHeartbeat('writer-b', 0)).memberEpoch).toBe(3)
  await goTo(page, 'Consumer groups')
  const row = page.getByRole('row').filter({ hasText: groupId })
  await expect(row).toContainText('Consumer')
  await expect(row).toContainText('Reconciling')
  await row.getByRole('link', { name: groupId, exact: true }).click()
  await expect(page.getByText('Epoch 3', { exact: true })).toBeVisible()
  const membersPanel = page.getByRole('complementary', { name: 'Members' })
  await expect(membersPanel).toContainText('epoch 2')
  await expect(membersPanel).toContainText('epoch 3')
  await expect(membersPanel.getByTitle(/To be revoked/).first()).toBeVisible()
  await expect(membersPanel.getByTitle(/To be assigned/).first()).toBeVisible()
  await membersPanel.getByRole('option').first().click()
  await page.keyboard.press('Enter')
  await expect(page.getByText('Member epoch')).toBeVisible()
  await page.getByRole('button', { name: 'Close inspector' }).last().click()
  for (const memberId of ['writer-a', 'writer-b']) await sendHeartbeat(memberId, -1)
  await expect(page.getByText('Empty').first()).toBeVisible()
  bootstrapClient.close()
  coordinatorClient.close()
})

test('shows the members of a share group, and deletes the group after the members have left', async ({
  loupe,
}) => {
  const { page } = loupe
  const [group, topic] = ['label-printers', 'labels']
  await waitForLocalCluster(page)
  const bootstrap = await readBrokerAddress(page)
  let topicId = ''
  await withKafkaClient(bootstrap, async (client) => {
    await client.admin.alterConfigs({ type: 'group', name: group }, [
      { name: 'share.auto.offset.reset', operation: 'set', value: 'earliest' },
    ])
    const values = Array.from({ length: 60 }, (_, index) => Buffer.from(`label ${index}`))
    await createTopic(client, { name: topic, partitionCount: 6, values })
    topicId = (await client.metadata({ fresh: true })).topics.get(topic)?.topicId ?? ''
  })
  const results = new ShareGroupResults()
  const readers = ['printer-a', 'printer-b'].map(
    (memberId) =>
      new ShareReader({ group, topic: { name: topic, topicId }, memberId }, results, () => [bootstrap]),
  )
  try {
    await goTo(page, 'Consumer groups')
    const row = page.getByRole('row').filter({ hasText: group })
    await expect(row).toContainText('Share')
    await expect(row).toContainText(topic)
    await row.getByRole('link', { name: group, exact: true }).click()
    await expect(page.getByText(/Stable, 2 members, simple/)).toBeVisible()
    await expect(page.getByText(/records? unprocessed/)).toBeVisible()
    const partitionGrid = page.getByRole('grid', { name: 'Partitions of the group' })
    await expect(partitionGrid.getByRole('columnheader', { name: 'Start offset' })).toBeVisible()
    await expect(partitionGrid.getByRole('columnheader', { name: 'Members' })).toBeVisible()
    await expect(page.getByText('Committed')).toHaveCount(0)
    const membersPanel = page.getByRole('complementary', { name: 'Members' })
    await expect(membersPanel.getByRole('option')).toHaveCount(2)
    await expect(membersPanel.getByText(/No partitions/)).toHaveCount(0)
    await expect.poll(() => results.acknowledgedValues.size).toBeGreaterThan(0)
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
      await saveScreenshot(page, `share-group-${colorScheme}`)
      await expectAccessible(page)
    }
    const member = membersPanel.getByRole('option').first()
    await member.click()
    await expect(member).toHaveAttribute('aria-selected', 'true')
    await page.keyboard.press('Enter')
    await expect(page.getByText('Member epoch')).toBeVisible()
    await expect(page.getByText('Lag, shared')).toBeVisible()
    await saveScreenshot(page, 'share-group-member')
  } finally {
    await Promise.all(readers.map((reader) => reader.stop()))
  }
  expect(results.redeliveredAcknowledgedValues).toEqual([])
  await expect(page.getByText('Empty').first()).toBeVisible()
  await expect(page.getByText(/stored until the group is deleted/).first()).toBeVisible()
  await page.getByRole('button', { name: 'Group actions' }).click()
  await page.getByRole('menuitem', { name: 'Delete group…' }).click()
  const dialog = page.getByRole('dialog', { name: 'Delete share group' })
  await expect(dialog).toContainText('share.auto.offset.reset')
  await dialog.getByRole('textbox').fill(group)
  await dialog.getByRole('button', { name: 'Delete group' }).click()
  await expect(page.getByRole('row').filter({ hasText: 'invoice-writer' })).toBeVisible()
  await expect(page.getByRole('row').filter({ hasText: group })).toHaveCount(0)
})
