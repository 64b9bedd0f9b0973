/** A Streams group and a share group with dead letters in the app. The test plays the member; `npm run interop` has Java's. */
import type { KafkaClient } from '#broker/client'
import { shareGroupHeartbeat } from '#broker/protocol/generated/share-group-heartbeat'
import { streamsGroupHeartbeat } from '#broker/protocol/generated/streams-group-heartbeat'
import { streamsGroupTopologyDescriptionUpdate } from '#broker/protocol/generated/streams-group-topology-description-update'
import { STREAMS_JOIN } from '#broker/testing/streams-topology'
import { expect, test } from '../fixtures.ts'
import { withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, openView, waitForLocalCluster } from '../screens/shell.ts'

const BROKER = { broker: 1 }

const HEARTBEAT_INTERVAL_MS = 500
let heartbeats: NodeJS.Timeout | undefined

test.afterEach(() => clearInterval(heartbeats))

async function waitForState({ admin }: KafkaClient, state: string) {
  await expect.poll(async () => (await admin.describeGroups(['shop']))[0]?.state).toBe(state)
}

test('says why a Streams group waits, and then shows its topology and tasks', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await withKafkaClient(await readBrokerAddress(page), async (client) => {
    const join = { ...STREAMS_JOIN, userEndpoint: { host: 'shop-1', port: 7070 } }
    // The last heartbeat can meet the closed client.
    heartbeats = setInterval(
      () => void client.send(streamsGroupHeartbeat, join, BROKER).catch(() => null),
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
    await expect(
      page.getByRole('status').getByText('until its source topics exist: orders, clicks'),
    ).toBeVisible()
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
  await expect(page.getByRole('region', { name: 'Needs attention' })).toContainText(
    'The topic dlq.jobs does not exist.',
  )
})
