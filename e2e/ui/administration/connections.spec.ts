/**
 * Tests simultaneous connections, the command palette, and the confirmation before a change to a production cluster.
 */

import { once } from 'node:events'
import fs from 'node:fs'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { createAuthority, createCertificate } from '#broker/security/certificates'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { addConnection } from '../screens/connections.ts'
import { callHost } from '../screens/host.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { nodeRow, readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

const OBSOLETE_TOPIC = 'e2e.obsolete'

test('connects to three clusters at the same time', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  const bootstrap = await readBrokerAddress(page)
  await withKafkaClient(bootstrap, async (client) => {
    for (const name of ['payments', 'clicks', 'customers']) await createTopic(client, { name, values: [] })
  })
  await addConnection(page, { name: 'Shop staging', bootstrap, environment: 'Staging' })
  await addConnection(page, { name: 'Shop production', bootstrap, environment: 'Production' })
  await withKafkaClient(bootstrap, (client) => createTopic(client, { name: OBSOLETE_TOPIC, values: [] }))
  await page.getByRole('button', { name: 'Connection: Shop production' }).click()
  for (const name of ['Local cluster', 'Shop staging', 'Shop production'])
    await expect(page.getByRole('menuitem', { name: `${name} Connected` })).toBeVisible()
  await expectAccessible(page)
  await page.keyboard.press('Escape')
})

test('keeps the result of a connection test and the dialog buttons in the viewport', async ({ loupe }) => {
  const { page } = loupe
  await page.locator('.connection-button').click()
  await page.getByRole('menuitem', { name: 'Add connection' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Bootstrap servers').fill('127.0.0.1:1,127.0.0.1:2,127.0.0.1:3')
  await dialog.getByRole('button', { name: 'Test', exact: true }).click()
  await expect(dialog.getByText('not reachable from this machine')).toBeInViewport({
    ratio: 1,
    timeout: scaleTimeout(20_000),
  })
  await expect(dialog.getByRole('button', { name: 'Save and open' })).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('Escape')
})

test('opens a topic of another cluster with the command palette', async ({ loupe: { page } }) => {
  await page.keyboard.press('ControlOrMeta+k')
  // This topic is newer than the cached list of its cluster.
  const input = page.getByRole('combobox', { name: 'Go to anything' })
  await input.fill(OBSOLETE_TOPIC)
  await expect(page.getByRole('option', { name: /e2e.obsolete Topic · Local cluster/ })).toBeVisible()
  await input.fill('payments')
  await page.getByRole('option', { name: /payments Topic · Local cluster/ }).click()
  await expect(page.getByRole('button', { name: 'Connection: Local cluster' })).toBeVisible()
  await expect(page.getByRole('heading', { name: 'payments' })).toBeVisible()
})

test('runs an action on a resource that the user selects in the command palette', async ({
  loupe: { page },
}) => {
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('>produce')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('combobox', { name: 'Produce to topic…' })).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('combobox', { name: 'Go to anything' })).toHaveValue('>')
  await page.keyboard.type('produce')
  await page.keyboard.press('Enter')
  await page.keyboard.type('clicks')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('region', { name: 'Produce to clicks' })).toBeVisible()
})

test('restarts a broker from the command palette', async ({ loupe: { page } }) => {
  await goTo(page, 'Local clusters')
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('restart broker 1')
  await page.keyboard.press('Enter')
  await page
    .getByRole('dialog', { name: 'Restart broker 1' })
    .getByRole('button', { name: 'Restart' })
    .click()
  await expect(nodeRow(page, 'Broker 1')).toContainText(/Stopping|Starting/)
  await expect(nodeRow(page, 'Broker 1')).toContainText('Running')
})

test('deletes a production topic only if its name is given as confirmation, even in a direct service call', async ({
  loupe: { page },
}) => {
  await page.getByRole('button', { name: /^Connection:/ }).click()
  await page.getByRole('menuitem', { name: 'Shop production Connected' }).click()
  await expect(page.getByText('Writes need the name')).toBeVisible()
  const connectionId = /#\/c\/([^/]+)/.exec(page.url())?.[1] ?? ''
  const buildDeleteTopicCall = (confirmation?: string) => ({
    area: 'changes',
    method: 'apply',
    input: {
      connectionId,
      changes: [{ change: { type: 'deleteTopic', topic: OBSOLETE_TOPIC } }],
      confirmation,
    },
  })
  expect(await callHost(page, buildDeleteTopicCall())).toBe('confirmation-required')
  expect(await callHost(page, buildDeleteTopicCall('yes'))).toBe('confirmation-required')
  await goTo(page, 'Topics')
  const row = page.getByRole('row', { name: OBSOLETE_TOPIC })
  await expect(row).toBeVisible()
  expect(await callHost(page, buildDeleteTopicCall(OBSOLETE_TOPIC))).toBeNull()
  await page.reload() // in Electron, `callHost` disconnects the UI from the back end
  await expect(page.getByRole('row', { name: /customers/ })).toBeVisible()
  await expect(row).toBeHidden()
})

test('restores the tabs and the open page of each connection after a restart', async ({ loupe }) => {
  await loupe.page.getByRole('button', { name: /^Connection:/ }).click()
  await loupe.page.getByRole('menuitem', { name: /^Shop staging/ }).click()
  await goTo(loupe.page, 'Brokers')
  await loupe.page.getByRole('button', { name: 'Brokers', exact: true }).dblclick() // keeps the tab open
  await goTo(loupe.page, 'Topics')
  await expect(loupe.page.getByRole('grid', { name: 'Topics' })).toContainText('customers')
  // The UI saves its state with a short delay.
  await expect.poll(() => readSavedRoute(loupe.dataDirectory)).toMatch(/\/topics$/)
  const { page } = await loupe.restart()
  await expect(page.getByRole('button', { name: 'Connection: Shop staging' })).toBeVisible()
  await expect(page.getByRole('heading', { name: 'Topics' })).toBeVisible()
  const tabs = page.getByRole('navigation', { name: 'Open pages' })
  await expect(tabs.getByRole('button', { name: 'Brokers', exact: true })).toBeVisible()
})

/** Returns the last route that the back end has saved to disk. */
function readSavedRoute(dataDirectory: string): string {
  const workspaceDirectory = path.join(dataDirectory, 'workspace')
  const lastRouteEntry = fs
    .readdirSync(workspaceDirectory)
    .filter((file) => file.endsWith('.json'))
    .map((file): unknown => JSON.parse(fs.readFileSync(path.join(workspaceDirectory, file), 'utf8')))
    .find((entry) => Reflect.get(Object(entry), 'name') === 'address.last')
  return JSON.parse(String(Reflect.get(Object(lastRouteEntry), 'value') ?? '""'))
}

test('shows the command of a pasted config instead of testing it', async ({ loupe: { page } }) => {
  await page.getByRole('button', { name: /^Connection:/ }).click()
  await page.getByRole('menuitem', { name: 'Add connection' }).click()
  await page
    .getByLabel('Paste any client configuration')
    .fill(
      'bootstrap.servers=127.0.0.1:1\nsasl.login.callback.handler.class=com.google.cloud.hosted.kafka.auth.GcpLoginCallbackHandler',
    )
  await expect(page.getByRole('region', { name: 'Accept the settings' })).toContainText('run gcloud config')
  await expectAccessible(page)
  await page.getByRole('textbox', { name: 'Token command' }).fill('no-such-program')
  await page.getByRole('button', { name: 'Accept and test' }).click()
  await expect(page.getByRole('region', { name: 'Connection test' })).toContainText('no-such-program')
  await page.keyboard.press('Escape')
})

test('offers an unknown certificate, and asks again when the server shows another', async ({
  loupe: { page },
}) => {
  const authority = createAuthority('Company CA', Date.now())
  const issue = (commonName: string) => {
    const { key, certificate } = createCertificate(authority, {
      commonName,
      hosts: ['127.0.0.1'],
      nowMs: Date.now(),
    })
    return { key, cert: certificate }
  }
  const server = https.createServer(issue('first-broker'))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  try {
    const address = `127.0.0.1:${(server.address() as AddressInfo).port}` // a TCP server has no path
    await page.reload() // discards the draft of the dialog
    await page.getByRole('button', { name: /^Connection:/ }).click()
    await page.getByRole('menuitem', { name: 'Add connection' }).click()
    await page
      .getByLabel('Paste any client configuration')
      .fill(`bootstrap.servers=${address}\nsecurity.protocol=SSL`)
    const offer = page.getByRole('group', { name: `Certificate of ${address}` })
    await expect(offer).toContainText('first-broker')
    await offer.getByRole('button', { name: 'Trust this certificate' }).click()
    const result = page.getByRole('region', { name: 'Connection test' })
    await expect(result).toContainText('Signed by Company CA')
    await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Company')
    await expect(result).not.toContainText('These settings are not tested')
    server.setSecureContext(issue('second-broker'))
    await page.getByRole('button', { name: 'Test again' }).click()
    await expect(offer).toContainText('second-broker')
    await expectAccessible(page)
    const stopButton = page.getByRole('button', { name: /^Stop trusting/ })
    await stopButton.scrollIntoViewIfNeeded()
    await saveScreenshotVariants(page, 'connection-certificate')
    await stopButton.click()
    await expect(stopButton).toBeHidden()
    await expect(result.getByRole('heading')).toHaveText('These settings are not tested')
  } finally {
    server.close().closeAllConnections()
  }
})
