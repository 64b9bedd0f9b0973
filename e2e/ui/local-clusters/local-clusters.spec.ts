/** A second local cluster and its snapshots. */
import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { findFreePorts } from '#broker/system/ports/free-ports'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { nodeRow, readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

const START = { timeout: scaleTimeout(60_000) }
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

async function chooseAction(page: Page, name: string): Promise<void> {
  await click(page, 'Cluster actions')
  await page.getByRole('menuitem', { name }).click()
}

test('creates a cluster, returns it to a snapshot, breaks it and deletes it', async ({ loupe: { page } }) => {
  test.slow()
  const clusters = page.getByRole('radiogroup', { name: 'Local clusters' })
  const addTopic = async (name: string) =>
    withKafkaClient(await readBrokerAddress(page), (client) => createTopic(client, { name, values: [] }))
  await waitForLocalCluster(page)
  await click(page, 'New cluster')
  await page.getByLabel('Name').fill('Local cluster')
  await page.keyboard.press('Enter')
  await expect(page.getByText('Another connection is already named')).toBeVisible()
  await saveScreenshot(page, 'local-clusters-new')
  await page.getByLabel('Name').fill('staging')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: 'Connection: staging' })).toBeVisible()
  await expect(clusters.getByRole('radio', { name: /Running.*staging/ })).toBeChecked(START)
  await addTopic('seeded')

  await page.getByRole('tab', { name: 'Snapshots' }).click()
  await expect(page.getByText('No snapshots')).toBeVisible()
  await saveScreenshot(page, 'local-clusters-empty')
  await click(page, 'Save snapshot…')
  await page.getByLabel('Name').fill('clean')
  await page.keyboard.press('Enter')
  await expect(page.getByText('The snapshot is saved.')).toBeVisible(START)
  await addTopic('later')
  await expect(page.getByRole('button', { name: 'Restore clean' })).toBeVisible()
  await saveScreenshotVariants(page, 'local-clusters')
  await expectAccessible(page)
  await click(page, 'Restore clean')
  await click(page, 'Restore snapshot')
  await expect(page.getByText('The snapshot is restored.')).toBeVisible(START)
  await goTo(page, 'Topics')
  await expect(page.getByRole('row', { name: /seeded/ })).toBeVisible()
  await expect(page.getByRole('row', { name: /later/ })).toHaveCount(0)

  await goTo(page, 'Local clusters')
  await click(page, 'Broker 1 actions')
  await page.getByRole('menuitem', { name: /^Kill/ }).click()
  await click(page, 'Kill')
  await expect(nodeRow(page, 'Broker 1')).toContainText('Killed')
  await clusters.getByRole('radio', { name: /staging/ }).press('ArrowLeft')
  await expect(nodeRow(page, 'Broker 1')).toContainText('Running')
  await page.keyboard.press('ArrowRight')
  await chooseAction(page, 'Name, version and ports…')
  await page.getByLabel('Name').fill('old')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: 'Connection: old' })).toBeVisible()
  await chooseAction(page, 'Delete cluster…')
  await page.getByRole('textbox').fill('old')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: 'Connection: Local cluster' })).toBeVisible(START)
  await expect(clusters.getByRole('radio')).toHaveCount(1)
})

test('starts the cluster of a Compose file, says what it left out, and hands its port over', async ({
  loupe: { page },
}) => {
  const [port] = await findFreePorts('127.0.0.1', 1)
  const file = test.info().outputPath('shop', 'compose.yaml')
  fs.mkdirSync(path.dirname(file), { recursive: true })
  await waitForLocalCluster(page)
  await click(page, 'From a Compose file…')
  await page.getByLabel('Compose file or its folder').fill(file)
  await page.keyboard.press('Enter')
  await expect(page.getByText('It does not exist.')).toBeVisible()
  await saveScreenshot(page, 'local-clusters-compose-dialog')
  fs.writeFileSync(
    file,
    `services:
  zookeeper: { image: wurstmeister/zookeeper }
  kafka:
    image: wurstmeister/kafka
    ports: ["${port}:9092"]
    environment: { KAFKA_ADVERTISED_HOST_NAME: localhost, KAFKA_CREATE_TOPICS: "orders:2:1" }
  billing: { image: billing, environment: { BROKERS: "kafka:9092" } }`,
  )
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: 'Connection: shop' })).toBeVisible()
  await expect(page.getByText('zookeeper: not needed.')).toBeVisible(START)
  await expect(page.getByText('Loupe does not run billing.')).toBeAttached()
  await expect(page.getByText(/^docker compose -f .* up -d billing$/)).toBeAttached()
  await expect(page.getByRole('button', { name: 'Copy the command' })).toBeInViewport()
  await saveScreenshotVariants(page, 'local-clusters-compose')
  await expectAccessible(page)
  await withKafkaClient(`localhost:${port}`, async (client) =>
    expect((await client.metadata()).topics.get('orders')?.partitions).toHaveLength(2),
  )

  const name = 'prod.eu-west-1.billing.customer-account-service-integration'
  const otherProject = test.info().outputPath('billing')
  fs.cpSync(path.dirname(file), otherProject, { recursive: true })
  await click(page, 'From a Compose file…')
  await page.getByLabel('Compose file or its folder').fill(otherProject)
  await page.getByLabel('Name').fill(name)
  await page.keyboard.press('Enter')
  await expect(page.getByText(`The port ${port} belongs to shop.`)).toHaveCount(1)
  await saveScreenshotVariants(page, 'local-clusters-port')
  await click(page, 'Stop it, and start this cluster')
  await expect(page.getByRole('radio', { name: /Running.*prod/ })).toBeChecked(START)
  await page.getByRole('radio', { name: /Stopped.*shop/ }).click()
  await saveScreenshot(page, 'local-clusters-stopped')
  await expect(page.getByRole('button', { name: 'Experiments' })).toBeInViewport({ ratio: 1 })
  await click(page, 'Start cluster')
  // The system can also have given the new cluster a free port of the stopped one.
  const refusal = page.getByRole('alert').filter({ hasText: ` to ${name}.` })
  await expect(refusal).toHaveText(new RegExp(`^The ports? .*\\b${port}\\b`))
  await saveScreenshot(page, 'local-clusters-refused')
  await goTo(page, 'Overview')
  await expect(page.getByRole('button', { name: 'Stop it, and start this cluster' })).toBeVisible()
  await saveScreenshot(page, 'local-clusters-stopped-overview')
})
