/**
 * Tests each authentication method against a secured Apache Kafka: pastes the client settings, connects and reads a
 * record. `npm run interop` starts the cluster.
 */
import type { Page } from '@playwright/test'
import { expect, test } from '../../ui/fixtures.ts'
import { saveScreenshot } from '../../ui/screens/screenshot.ts'
import { goTo, waitForLocalCluster } from '../../ui/screens/shell.ts'

test.describe.configure({ mode: 'serial' })

/** The text of `client.properties` for each authentication method. */
const PROPERTIES_BY_AUTH_METHOD: Readonly<Record<string, string>> = JSON.parse(
  process.env['LOUPE_KAFKA_PROPERTIES'] ?? '{}',
)

/** As in Java, the JAAS line decides, and `sasl.password` beside it has no effect. */
const WRONG_LOGIN =
  'sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="billing" password="wrong";'

/** Pastes client properties into the "Add connection" dialog, and returns the region that shows the connection test. */
async function pasteProperties(page: Page, properties: string) {
  await page.getByRole('button', { name: /^Connection:/ }).click()
  await page.getByRole('menuitem', { name: 'Add connection' }).click()
  await page.getByLabel('Paste any client configuration').fill(properties)
  return page.getByRole('region', { name: 'Connection test' })
}

test('reports invalid settings', async ({ loupe: { page } }) => {
  test.slow()
  await waitForLocalCluster(page)
  for (const [authMethod, invalidProperty, expectedMessage] of [
    ['SCRAM-SHA-512', WRONG_LOGIN, 'did not accept the credentials'],
    ['PLAIN', 'security.protocol=PLAINTEXT', 'uses TLS'],
    ['PLAIN', 'security.protocol=SSL', 'requires a login'],
    ['PLAIN', 'ssl.truststore.location=', 'does not trust'],
    ['OAUTHBEARER', 'sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:1', 'Check its URL'],
    ['mutual TLS', 'ssl.keystore.location=', 'certificate'],
  ] as const) {
    await expect(
      await pasteProperties(page, `${PROPERTIES_BY_AUTH_METHOD[authMethod]}\n${invalidProperty}`),
    ).toContainText(expectedMessage)
    await saveScreenshot(page, `kafka-${expectedMessage}`)
    await page.keyboard.press('Escape')
  }
})

for (const [authMethod, properties] of Object.entries(PROPERTIES_BY_AUTH_METHOD)) {
  test(`reads a record with ${authMethod}`, async ({ loupe: { page } }) => {
    await expect(await pasteProperties(page, properties)).toContainText('The cluster is reachable')
    await saveScreenshot(page, `kafka-${authMethod}`)
    await page.getByRole('textbox', { name: 'Name', exact: true }).fill(authMethod)
    await page.getByRole('button', { name: 'Save and open' }).click()
    await expect(page.getByRole('button', { name: `Connection: ${authMethod}` })).toBeVisible()
    await goTo(page, 'Topics')
    await page.getByRole('link', { name: 'invoices', exact: true }).click()
    await expect(page.getByRole('grid', { name: 'Records of invoices' })).toContainText('paid in full')
  })
}
