/** Reads a company's records in the previews and on each page that shows records, as `company.spec.ts` reads its names. */
import type { Locator, Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import { expect, test } from '../fixtures.ts'
import { releaseTest } from '../release-test.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { findUnreadable } from '../screens/names.ts'
import { readRegistryUrl, registerSchema } from '../screens/schema-registry.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

const WINDOW = { width: 1280, height: 773 }
const PAYMENTS = 'prod.eu-west-1.billing.invoice-payment-received.v1'
const CUSTOMERS = 'prod.eu-west-1.crm-db.public.customer-accounts'
const PROFILES = 'prod.eu-west-1.crm.customer-profile.v1'
const GROUP = 'prod.billing-service.customer-account-listener-0'
const RECORD_COUNT = 30
const NAMES = ['Zoë Müller', 'Li Wei', 'Amara Okafor', '加藤 修平', 'Sybille Benthin-Steckel']

const uuidOf = (kind: number, index: number) => `${kind}a5e3c1d-77b7-425e-b1ed-2af659e9d${100 + index}`
const paymentOf = (index: number) => ({
  id: uuidOf(1, index),
  type: 'com.example.billing.invoice.payment-received.v1',
  time: new Date(1_790_000_000_000 + index * 61_000).toISOString(),
  body: {
    paymentId: uuidOf(2, index),
    payer: { customerId: uuidOf(3, index), name: NAMES[index % 5], email: `payer${index}@example.org` },
    amount: { value: `${105 + index * 37}.25`, currency: 'EUR' },
    note: `Paid for ${uuidOf(4, index)} in full`,
    status: index % 4 ? 'SETTLED' : 'DECLINED',
  },
})
const customerOf = (index: number) => {
  const row = {
    id: 7_001 + index,
    name: NAMES[index % 5],
    email: `c${index}@example.org`,
    balance: `${index}.50`,
  }
  const source = { connector: 'postgresql', db: 'crm', table: 'customer_accounts', lsn: 24_023_128 + index }
  return {
    before: { ...row, balance: '0.00' },
    after: row,
    source,
    op: 'u',
    ts_ms: 1_790_000_000_000 + index,
  }
}

/** The envelope of JsonConverter. */
function withSchema(payload: object): string {
  const schemaOf = (value: unknown): object =>
    typeof value === 'object' && value !== null
      ? {
          type: 'struct',
          fields: Object.entries(value).map(([field, each]) => ({ field, ...schemaOf(each) })),
        }
      : { type: typeof value === 'number' ? 'int64' : 'string' }
  return JSON.stringify({ schema: { ...schemaOf(payload), name: 'crm.Envelope' }, payload })
}

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()
const previewOf = (page: Page) => page.getByRole('region', { name: 'Preview' })
const inspectorOf = (page: Page) => page.getByRole('complementary', { name: 'Inspector' })

/** Each text must be on the screen whole. */
async function expectReadable(area: Locator, name: string, texts: readonly string[]): Promise<void> {
  const page = area.page()
  for (const text of texts) {
    const element = area.getByText(text).first()
    await expect(element, `${name}: ${text}`).toBeInViewport({ ratio: 0.99 })
    expect(
      await element.evaluate((each) => each.scrollWidth <= each.clientWidth + 1),
      `${name}: ${text}`,
    ).toBe(true)
  }
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await saveScreenshot(page, `records-${name}-${colorScheme}`)
  }
  await expect
    .configure({ soft: true })
    .poll(() => findUnreadable(page), { message: name, timeout: scaleTimeout(1_000) })
    .toEqual([])
}

let registryUrl = ''

test('shows each masked value of a copy whole, and steps through the sample', async ({ loupe: { page } }) => {
  await page.setViewportSize(WINDOW)
  await waitForLocalCluster(page)
  const address = await readBrokerAddress(page)
  registryUrl = await readRegistryUrl(page)
  await withKafkaClient(address, async (client) => {
    for (const name of [PAYMENTS, `${PAYMENTS}.DLT`, PROFILES])
      await createTopic(client, { name, values: [] })
    await createTopic(client, {
      name: CUSTOMERS,
      values: [],
      configs: new Map([['cleanup.policy', 'compact']]),
    })
    const producer = client.producer()
    const toHeaders = (texts: object) =>
      Object.entries(texts).map(([key, text]) => ({ key, value: Buffer.from(String(text)) }))
    const sends = Array.from({ length: RECORD_COUNT }, (_, index) => {
      const payment = {
        key: Buffer.from(uuidOf(2, index)),
        value: Buffer.from(JSON.stringify(paymentOf(index))),
      }
      const failure = {
        'kafka_dlt-original-topic': PAYMENTS,
        'kafka_dlt-exception-message': 'The account is closed',
      }
      const key = Buffer.alloc(8)
      key.writeBigInt64BE(BigInt(7_001 + index))
      return [
        producer.send({
          topic: PAYMENTS,
          ...payment,
          headers: toHeaders({ 'x-user-email': `clerk${index}@example.org` }),
        }),
        producer.send({ topic: `${PAYMENTS}.DLT`, ...payment, headers: toHeaders(failure) }),
        producer.send({ topic: CUSTOMERS, key, value: Buffer.from(withSchema(customerOf(index))) }),
      ]
    })
    await Promise.all(sends.flat())
    await producer.close()
    await client.admin.alterGroupOffsets(GROUP, [{ topic: CUSTOMERS, partition: 0, offset: 10 }])
  })
  await goToRoute(page, `#/c/local/topics/${PAYMENTS}`)
  await expectReadable(page.getByRole('grid'), 'table', [
    uuidOf(2, 28),
    'DECLINED',
    '1141.25',
    NAMES[4] ?? '',
  ])
  await click(page, 'Copy records')
  await page.getByRole('region', { name: 'To' }).getByRole('combobox', { name: 'Topic' }).fill('dev.payments')
  for (const [index, part] of ['body.payer.email', 'header x-user-email', 'iban'].entries()) {
    await page.keyboard.press('Tab')
    await click(page, 'Add a rule')
    await page.getByRole('combobox', { name: `Part of rule ${index + 1}` }).fill(part)
  }
  await page.keyboard.press('Tab')
  await click(page, 'Continue although a rule hides nothing')
  const preview = previewOf(page)
  await expectReadable(preview, 'copy', ['2 changed', 'payer29@example.org', 'clerk29@example.org', '••••'])
  expect((await preview.boundingBox())?.height).toBeGreaterThan(330)
  await click(page, 'Next record')
  await expect(preview.locator('[data-change="changed"]').first()).toContainText('payer28@example.org')
})

releaseTest('opens the preview of a source that writes Avro on its fields', async ({ loupe: { page } }) => {
  const config = {
    name: 'sample-users',
    'connector.class': 'DatagenConnector',
    'kafka.topic': 'sample-users',
    quickstart: 'users',
    'value.converter': 'AvroConverter',
  }
  await goToRoute(page, '#/c/local/new-connector')
  await page.getByLabel('Config to paste').fill(JSON.stringify(config))
  await click(page, 'Use this config')
  await expect(previewOf(page)).toContainText('regionid')
  await click(page, 'Start over')
})

releaseTest('follows a change event through two transforms', async ({ loupe: { page } }) => {
  const config = {
    name: 'prod-eu-west-1-crm-customer-accounts-to-datalake-sink',
    'connector.class': 'FileStreamSink',
    file: 'customers.txt',
    topics: CUSTOMERS,
    'key.converter': 'org.apache.kafka.connect.converters.LongConverter',
    transforms: 'unwrap,mask',
    'transforms.unwrap.type': 'io.debezium.transforms.ExtractNewRecordState',
    'transforms.mask.type': 'org.apache.kafka.connect.transforms.MaskField$Value',
    'transforms.mask.fields': 'email',
  }
  await goToRoute(page, '#/c/local/new-connector')
  await page.getByLabel('Config to paste').fill(JSON.stringify(config))
  await click(page, 'Use this config')
  const preview = previewOf(page)
  await expectReadable(preview, 'connector-mask', ['1 changed', '@example.org'])
  await preview.getByRole('tab', { name: '1 unwrap' }).click()
  await expectReadable(preview, 'connector-unwrap', ['4 moved', 'was after.balance', 'source.table'])
  await expectAccessible(page)
  await preview.getByRole('tab', { name: 'In Kafka' }).click()
  await expectReadable(preview, 'connector-bytes', ['(Long)', 'payload.after.email'])
})

releaseTest('shows the cells of an import as its schema writes them', async ({ loupe: { page } }) => {
  const fields = ['id', 'name', 'phone'].map((name) => ({ name, type: 'string' }))
  await registerSchema(registryUrl, `${PROFILES}-value`, {
    schema: JSON.stringify({ type: 'record', name: 'Profile', fields }),
  })
  await goToRoute(page, `#/c/local/topics/${PROFILES}`)
  await expect(page.getByRole('button', { name: 'Topic actions' })).toBeVisible()
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(
      new File(['id,name,phone\n1007,Zoë Müller,+49 30 123456\n9001,"Li, Wei",\n'], 'profiles.csv'),
    )
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
  })
  await expectReadable(previewOf(page), 'import', ['1007', 'Zoë Müller', '+49 30 123456', 'empty'])
  await expectAccessible(page)
})

releaseTest('shows a Long key as a number on each page', async ({ loupe: { page } }) => {
  await goToRoute(page, `#/c/local/topics/${CUSTOMERS}?tab=latest`)
  const latest = page.getByRole('grid', { name: /^Latest values/ })
  await expectReadable(latest, 'latest', ['7005 Long', NAMES[4] ?? '', '4.50'])
  await expect(latest.locator('time')).not.toHaveCount(0)
  await page.getByRole('textbox', { name: 'Key contains' }).fill('7005')
  await page.keyboard.press('Enter')
  await expect(latest.getByRole('row')).toHaveCount(2)
  await latest.getByText('7005 Long').click()
  await expectReadable(inspectorOf(page), 'latest-record', ['7005', 'Open in Messages'])
  await goToRoute(page, `#/c/local/groups/${GROUP}?view=reset`)
  await expectReadable(page.getByRole('grid', { name: /around the offset/ }), 'reset', [
    'resumes here',
    'Long',
  ])
  await expectAccessible(page)
  await goToRoute(page, `#/c/local/groups/${GROUP}?tab=stuck`)
  await page
    .getByRole('grid', { name: /^Waiting records/ })
    .getByText('0 @ 10')
    .click()
  await expectReadable(page.getByRole('region', { name: 'Record', exact: true }), 'stuck', ['7011'])
})

releaseTest(
  'shows the fields of dead letters, and those that a filter names',
  async ({ loupe: { page } }) => {
    await goToRoute(page, `#/c/local/topics/${PAYMENTS}.DLT/dead-letters`)
    await expectReadable(page.getByRole('grid'), 'dead-letters', [uuidOf(2, 28), 'DECLINED', '1141.25'])
    await goToRoute(page, `#/c/local/topics/${PAYMENTS}`)
    for (const condition of ['body.payer.email contains payer2', 'body.amount.currency = EUR']) {
      await page.getByRole('combobox', { name: 'Filter records' }).fill(condition)
      await page.keyboard.press('Enter')
    }
    await expect(page.getByText('11 matches')).toBeVisible()
    await expectReadable(page.getByRole('grid'), 'filter', ['payer28@example.org', 'EUR'])
  },
)

releaseTest('names the field of a traced id, and opens its record', async ({ loupe: { page } }) => {
  await goToRoute(page, '#/c/local/data-flow')
  await expect(page.locator('[data-node]').first()).toBeVisible()
  await page.keyboard.press('t')
  await page.keyboard.type(uuidOf(4, 3))
  await page.keyboard.press('Enter')
  await page.getByText('Inside the field body.note').first().click()
  await expect(inspectorOf(page).locator('mark')).toHaveText(uuidOf(4, 3))
  await expectReadable(page.getByRole('grid', { name: 'Steps of the trace' }), 'trace', [
    'Inside the field body.note',
  ])
  await expectAccessible(page)
})
