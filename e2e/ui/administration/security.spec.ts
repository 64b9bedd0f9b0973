/** Tests securing the local cluster, managing its users, ACLs and quotas, and masking sensitive data in records. */

import { exec } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import type { Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { createFileCipher } from '../../../electron/platform/headless/file-cipher.ts'
import { HAS_KCAT, KCAT } from '../../clients/kcat.ts'
import { expect, test } from '../fixtures.ts'
import { releaseTest } from '../release-test.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { saveScreenshot, saveScreenshotVariants } from '../screens/screenshot.ts'
import { goTo, goToRoute, waitForLocalCluster } from '../screens/shell.ts'
import { stopDemoTraffic } from '../screens/workloads.ts'

test.describe.configure({ mode: 'serial' })
test.use({ hasDemo: true })

let bootstrapServers = ''

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const dialogField = (page: Page, name: string) =>
  page.getByRole('dialog').getByLabel(name, { exact: true }).and(page.locator('input, textarea'))

async function submitDialog(page: Page, name: string): Promise<void> {
  await saveScreenshot(page, `security-${name}`)
  await page.getByRole('dialog').getByRole('button', { name, exact: true }).click()
  await expect(page.getByRole('dialog')).toBeHidden()
}

test('secures the local cluster without losing records, and masks sensitive values in the records', {
  tag: '@electron',
}, async ({ loupe: { page } }) => {
  test.slow() // the cluster starts twice
  await waitForLocalCluster(page)
  bootstrapServers = await readBrokerAddress(page)
  await withKafkaClient(bootstrapServers, (client) =>
    createTopic(client, {
      name: 'accounts',
      values: [Buffer.from('{"plan":"gold","iban":"DE0212","note":"to a@example.org"}')],
    }),
  )
  await goTo(page, 'Local clusters')
  await page.getByRole('switch', { name: 'Secure this cluster' }).click()
  await button(page, 'Restart cluster').click()
  await expect(page.getByRole('dialog')).toContainText('kcat.conf', {
    timeout: scaleTimeout(60_000),
  })
  await saveScreenshotVariants(page, 'security-client')
  await page.keyboard.press('Escape')

  await goToRoute(page, '/c/local/topics/accounts')
  const row = page.getByRole('row', { name: /gold/ })
  const inspector = page.getByRole('complementary', { name: 'Inspector' })
  await row.click()
  await expect(inspector).toContainText('DE0212')
  await page.keyboard.press('Control+Shift+H')
  await expect(row).toContainText('••••')
  await row.click()
  await expect(inspector).toContainText('to ••••')
  expect(await page.content()).not.toMatch(/DE0212|a@example/)
  await saveScreenshot(page, 'security-masked')
  await button(page, 'Mask sensitive data').click()
  await expect(row).toContainText('DE0212')
  await goTo(page, 'Schemas')
  await expect(page.getByRole('main')).toContainText('payments-value')
  await goToRoute(page, '/c/local/metrics?view=mbeans') // the metrics endpoints of a secured cluster need a password
  await expect(page.getByRole('treeitem', { name: 'kafka.server' })).toBeVisible()
})

test('connects kcat with the copied commands', async ({ loupe: { page } }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await goTo(page, 'Local clusters')
  await button(page, 'Client settings').click()
  await page.evaluate(() => navigator.clipboard.writeText(''))
  await button(page, 'Copy command that sets the password').click()
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText())
  await expect.poll(readClipboard).toMatch(/^export KAFKA_PASSWORD=[\w-]{24}$/)
  const script = `${await readClipboard()}\n${await page.getByRole('dialog').locator('pre').innerText()}`
  await page.keyboard.press('Escape')
  test.info().skip(!HAS_KCAT, 'kcat is not installed')
  const { stdout } = await promisify(exec)(script.replace(/^kcat/m, `"${KCAT}" -m 30`))
  expect(stdout).toContain('topic "accounts"')
})

test('imports ACLs, and shows them in the ACL matrix and on the topic and group pages', async ({
  loupe: { page },
}) => {
  await goToRoute(page, '/c/local/acls')
  await button(page, 'Import and export').click()
  await page.getByRole('menuitem', { name: 'Import…' }).click()
  const commands = [
    '--allow-principal User:billing --operation Read --topic acc --topic c --resource-pattern-type prefixed',
    '--deny-principal User:billing --operation Read --topic accounts',
    '--allow-principal User:checkout --producer --topic accounts',
    '--allow-principal User:deploy --allow-host 10.0.0.4 --operation Delete --topic "*" --group "*"',
  ]
  await page
    .getByRole('dialog')
    .getByRole('textbox')
    .fill(commands.map((options) => `kafka-acls.sh --add ${options}`).join('\n'))
  await submitDialog(page, 'Add 8 ACLs')
  await button(page, 'User:billing on accounts: Read denied, Describe').click()
  await expect(page.getByText('An ACL denies Read on topic accounts')).toBeVisible()
  await page.keyboard.press('ArrowDown')
  await expect(button(page, 'User:checkout on accounts: Write, Create, Describe')).toBeFocused()
  await button(page, 'User:checkout on accounts: Write, Create, Describe')
    .getByText('C', { exact: true })
    .click()
  await expect(page.getByText('An ACL allows Create on topic accounts')).toBeVisible()
  await expect(page.getByRole('region', { name: 'Findings' })).toContainText(
    'User:deploy Delete on all topics',
  )
  await expectAccessible(page)
  await saveScreenshot(page, 'security-matrix')
  await button(page, 'User:checkout on clicks: nothing').click()
  await expect(page.getByRole('complementary', { name: 'How it is decided' })).toContainText(
    /No ACL allows Read on any group.*--add --allow-principal User:checkout/,
  )
  await button(page, 'Allow this…').click()
  await submitDialog(page, 'Add ACL')
  await expect(page.getByText('An ACL allows Read on topic clicks')).toBeVisible()
  await goToRoute(page, '/c/local/topics/accounts?tab=access')
  await expect(page.getByRole('row', { name: /User:deploy/ })).toContainText('from 10.0.0.4')
  await saveScreenshot(page, 'security-access')
  await goToRoute(page, '/c/local/groups/click-analytics?tab=access')
  await expect(page.getByRole('row', { name: /User:deploy/ })).toContainText('Delete on all groups')
  await page.getByRole('tab', { name: 'Lag' }).click()
  await expect(page.getByRole('grid')).toContainText('clicks') // the demo also runs on a secured cluster
  await saveScreenshot(page, 'security-group')
  await stopDemoTraffic(page)
})

releaseTest('shows which quota applies to a client', async ({ loupe: { page } }) => {
  await goToRoute(page, '/c/local/acls?view=quotas')
  for (const [user, quotaFieldLabel] of [
    ['', 'Consume'],
    ['billing', 'Produce'],
  ] as const) {
    await button(page, 'New quota').click()
    await dialogField(page, 'User').fill(user)
    await dialogField(page, quotaFieldLabel).fill('50 MiB')
    await submitDialog(page, 'Save quota')
  }
  await page.getByPlaceholder('any other').first().fill('billing')
  await page.keyboard.press('Tab')
  await expect(page.getByRole('region', { name: 'Limits of a client' })).toContainText(
    /Produce.*from user billingConsume.*from default user/,
  )
  await saveScreenshot(page, 'security-quotas')
})

const USER_PASSWORD = 'password-of-billing'

releaseTest('adds a user as a staged change, and applies the change', async ({ loupe: { page } }) => {
  await goToRoute(page, '/c/local/acls?view=users')
  await button(page, 'New user').click()
  await dialogField(page, 'Name').fill('billing')
  await dialogField(page, 'Password').fill(USER_PASSWORD)
  await submitDialog(page, 'Stage for later')
  await saveScreenshot(page, 'security-staged')
  await page.getByRole('button', { name: 'Apply 1' }).click()
  await expect(page.getByRole('grid', { name: 'Users' })).toContainText('billing')
  await saveScreenshot(page, 'security-users')
  await button(page, 'Done').click()
  await button(page, 'Actions for billing').click()
  await expect(page.getByRole('menuitem', { name: 'Change password…' })).toBeVisible()
  await page.keyboard.press('Escape')
})

releaseTest(
  'imports a connection, duplicates it and exports both',
  async ({ loupe: { page, dataDirectory } }) => {
    await goTo(page, 'Settings')
    await button(page, 'Import…').click()
    const connection = {
      name: 'Shop',
      bootstrapServers,
      security: {
        ...NO_CONNECTION_SECURITY,
        protocol: 'SASL_SSL',
        mechanism: 'SCRAM-SHA-512',
        username: 'billing',
        trustStore: path.join(dataDirectory, 'cluster/security/ca.pem'),
      },
      color: 1,
      environment: 'staging',
      guard: 'ask',
      secrets: { password: USER_PASSWORD },
    }
    await page.locator('input[type=file]').setInputFiles({
      name: 'shop.json',
      mimeType: 'application/json',
      buffer: Buffer.from(JSON.stringify({ loupeConnections: [connection] })),
    })
    await expect(page.getByRole('dialog')).toContainText(bootstrapServers)
    await submitDialog(page, 'Add 1 connection')
    await button(page, 'Duplicate Shop').click()
    await expect(dialogField(page, 'Name')).toHaveValue('Shop (2)')
    await button(page, 'Use a proxy or an SSH tunnel').click()
    await dialogField(page, 'Proxy or SSH tunnel').fill('ssh://bastion')
    await submitDialog(page, 'Save')
    await goTo(page, 'Settings')
    await button(page, 'Export…').click()
    await dialogField(page, 'Folder').fill(dataDirectory)
    await button(page, 'Export without passwords').click()
    expect(fs.readFileSync(await dialogField(page, 'File').inputValue(), 'utf8')).toContain('ssh://bastion')
    await page.keyboard.press('Escape')
  },
)

releaseTest(
  'shows only the authorized resources to a restricted user, and names the missing permissions',
  async ({ loupe: { page } }) => {
    await page.getByRole('button', { name: /^Connection:/ }).click()
    await page.getByRole('menuitem', { name: /^Shop (?!\(2)/ }).click()
    await expect(page).toHaveURL(/\/c\/[\da-f-]{36}/)
    const connection = /\/c\/[\da-f-]{36}/.exec(page.url())?.[0]
    const expectedTextByRoute = {
      overview: 'clicks',
      topics: 'customers',
      brokers: '127.0.0.1',
      groups: 'You see no consumer group',
      'topics/accounts': 'Read on the topic',
      'topics/clicks?tab=configuration': 'DescribeConfigs on the topic',
      'topics/orders': 'Describe on the topic',
      'groups/click-analytics': 'Describe on the group',
      'acls?view=quotas': 'DescribeConfigs on the cluster',
    }
    for (const [route, text] of Object.entries(expectedTextByRoute)) {
      await goToRoute(page, `${connection}/${route}`)
      await expect(page.getByRole('main')).toContainText(text)
      await saveScreenshot(page, `security-restricted-${route.replace(/\W/g, '-')}`)
    }
    await goTo(page, 'Settings')
  },
)

releaseTest(
  'stores no plaintext secret in the data directory or in the memory of the UI',
  async ({ loupe: { page, dataDirectory } }) => {
    const files = fs
      .readdirSync(dataDirectory, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.join(entry.parentPath, entry.name))
    const encryptedPasswordMatches = fs
      .readFileSync(path.join(dataDirectory, 'secrets.json'), 'utf8')
      .matchAll(/"password":\s*"([^"]+)"/g)
    const cipher = createFileCipher(dataDirectory)
    const decryptedTexts = await Promise.all(
      Array.from(encryptedPasswordMatches, ([, text = '']) => cipher.decrypt(text)),
    )
    const secrets = [...new Set(decryptedTexts.flatMap((text) => text.split('\n')))]
    expect(secrets).toContain(USER_PASSWORD)
    expect(secrets).toHaveLength(4) // the other three are the admin password, the internal user's password and the delegation token key
    const hasSecret = (content: Buffer | string) => secrets.some((secret) => content.includes(secret))
    expect(files.filter((file) => hasSecret(readIfPresent(file)))).toEqual([])
    // Earlier tests typed passwords. Reloading removes them from the JavaScript heap. The back end must not send any
    // password to the new page.
    await page.reload()
    await button(page, 'Edit Shop').click()
    const heapSnapshot = await takeHeapSnapshot(page)
    expect([heapSnapshot.includes('ssh://bastion'), hasSecret(heapSnapshot)]).toEqual([true, false])
  },
)

async function takeHeapSnapshot(page: Page): Promise<string> {
  const session = await page.context().newCDPSession(page)
  const chunks: string[] = []
  session.on('HeapProfiler.addHeapSnapshotChunk', ({ chunk }) => chunks.push(chunk))
  await session.send('HeapProfiler.takeHeapSnapshot')
  return chunks.join('')
}

function readIfPresent(file: string): Buffer | string {
  try {
    return fs.readFileSync(file)
  } catch {
    return '' // the running cluster can rename a temporary file after the directory was listed
  }
}
