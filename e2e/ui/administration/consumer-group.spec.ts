/**
 * Tests that the page of a KIP-848 consumer group shows each member's current and target assignment during a rebalance.
 */
import { consumerGroupHeartbeat } from '#broker/protocol/generated/consumer-group-heartbeat'
import { findCoordinatorAddress } from '../../clients/raw-calls.ts'
import { RawClient } from '../../clients/raw-client.ts'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

const GROUP = 'invoice-writer'
const TOPIC = 'orders'

test('shows the epochs of the members, and the partitions to be revoked or assigned', async ({ loupe }) => {
  const { page } = loupe
  await waitForLocalCluster(page)
  const bootstrap = await readBrokerAddress(page)
  await withKafkaClient(bootstrap, (client) =>
    createTopic(client, { name: TOPIC, partitionCount: 6, values: [] }),
  )
  const bootstrapClient = await RawClient.connect(bootstrap)
  const coordinatorClient = await RawClient.connect(await findCoordinatorAddress(bootstrapClient, GROUP))
  const sendHeartbeat = (memberId: string, memberEpoch: number) =>
    coordinatorClient.call(
      consumerGroupHeartbeat,
      {
        groupId: GROUP,
        memberId,
        memberEpoch,
        ...(memberEpoch === 0
          ? { rebalanceTimeoutMs: 60_000, subscribedTopicNames: [TOPIC], topicPartitions: [] }
          : {}),
      },
      1,
    )
  await sendHeartbeat('writer-a', 0)
  // The second member gets its epoch when the assignment interval has passed.
  await expect.poll(async () => (await sendHeartbeat('writer-b', 0)).memberEpoch).toBe(3)
  await goTo(page, 'Consumer groups')
  const row = page.getByRole('row').filter({ hasText: GROUP })
  await expect(row).toContainText('Consumer')
  await expect(row).toContainText('Reconciling')
  await row.getByRole('link', { name: GROUP, exact: true }).click()
  await expect(page.getByText('Epoch 3', { exact: true })).toBeVisible()
  const membersPanel = page.getByRole('complementary', { name: 'Members' })
  await expect(membersPanel).toContainText('epoch 2')
  await expect(membersPanel).toContainText('epoch 3')
  await expect(membersPanel.getByTitle(/To be revoked/).first()).toBeVisible()
  await expect(membersPanel.getByTitle(/To be assigned/).first()).toBeVisible()
  await membersPanel.getByRole('option').first().click()
  await page.keyboard.press('Enter')
  await expect(page.getByText('Member epoch')).toBeVisible()
  for (const memberId of ['writer-a', 'writer-b']) await sendHeartbeat(memberId, -1)
  await expect(page.getByText('Empty').first()).toBeVisible()
  bootstrapClient.close()
  coordinatorClient.close()
})
