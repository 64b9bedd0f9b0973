/** The app's main journeys against Apache Kafka, with a SCRAM login. Kafka's own client reads what they have done. */
import fs from 'node:fs'
import path from 'node:path'
import type { Page } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'
import {
  REQUIRES_APACHE_KAFKA,
  startApacheListeners,
} from '../../../electron/testing/rights/apache-listeners.ts'
import { type Listeners, PASSWORD } from '../../../electron/testing/rights/shared-cluster.ts'
import { runJava } from '../../clients/external-clients.ts'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { goTo, openView, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

const TOPIC = 'letters'
const GROUP = 'postman'
const USER = 'ada'
const RECORD_COUNT = 2_000
const COMMITTED_OFFSET = 10

/** 2^53 + 1. A double would round it to …992. */
const LARGE_INTEGER = '9007199254740993'

const recordGrid = (page: Page) => page.getByRole('grid', { name: `Records of ${TOPIC}` })
const matchCountStatus = (page: Page) => page.getByRole('region', { name: 'Progress' }).getByRole('status')

let kafka: Listeners | undefined

/** Runs one of Kafka's tools as a super user. */
const runTool = (mainClass: string, flags: string) =>
  runJava([
    `org.apache.kafka.tools.${mainClass}`,
    '--bootstrap-server',
    kafka?.open ?? '',
    ...flags.split(' '),
  ])
const readConfigs = () => runTool('ConfigCommand', `--describe --topic ${TOPIC}`)

async function readOffsets(): Promise<number[]> {
  const table = await runTool('consumer.group.ConsumerGroupCommand', `--describe --group ${GROUP}`)
  return Array.from(table.matchAll(/^postman +letters +\d+ +(\d+)/gm), ([, offset]) => Number(offset))
}

test.beforeAll(async () => {
  test.info().skip(REQUIRES_APACHE_KAFKA.skip === true, REQUIRES_APACHE_KAFKA.meta?.skipReason)
  test.setTimeout(scaleTimeout(120_000))
  kafka = await startApacheListeners()
  await runTool('ConfigCommand', `--alter --user ${USER} --add-config SCRAM-SHA-256=[password=${PASSWORD}]`)
  await runTool(
    'AclCommand',
    `--add --allow-principal User:${USER} --operation All --topic * --group * --cluster`,
  )
  await withKafkaClient(kafka.open, async (client) => {
    await createTopic(client, {
      name: TOPIC,
      partitionCount: 3,
      configs: new Map([['retention.ms', '86400000']]),
      values: Array.from({ length: RECORD_COUNT }, (_, index) =>
        Buffer.from(`{"id":${index},"to":"${index === 1_234 ? 'Zürich' : 'Genève'}"}`),
      ),
    })
    await client.admin.alterGroupOffsets(
      GROUP,
      [0, 1, 2].map((partition) => ({ topic: TOPIC, partition, offset: COMMITTED_OFFSET })),
    )
  })
})

test.afterAll(() => kafka?.stop())

test('connects with SCRAM and opens a topic', async ({ loupe: { page } }) => {
  await waitForLocalCluster(page)
  await page.getByRole('button', { name: /^Connection:/ }).click()
  await page.getByRole('menuitem', { name: 'Add connection' }).click()
  await page.getByLabel('Paste any client configuration').fill(
    `bootstrap.servers=${kafka?.secured}
    security.protocol=SASL_PLAINTEXT
    sasl.mechanism=SCRAM-SHA-256
    sasl.username=${USER}
    sasl.password=${PASSWORD}`,
  )
  await expect(page.getByRole('region', { name: 'Connection test' })).toContainText(
    'The cluster is reachable',
  )
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('Apache Kafka')
  await page.getByRole('button', { name: 'Save and open' }).click()
  await expect(page.getByRole('button', { name: 'Connection: Apache Kafka' })).toBeVisible()
  await goTo(page, 'Topics')
  await page.getByRole('link', { name: TOPIC, exact: true }).click()
  // All records have one time, so the last one of any partition can come first.
  await expect(recordGrid(page)).toContainText(/199[789]/)
})

test('searches all records and finds the only match', async ({ loupe: { page } }) => {
  const filter = page.getByRole('combobox', { name: 'Filter records' })
  await filter.fill('zürich')
  await filter.press('ControlOrMeta+Enter')
  await expect(matchCountStatus(page)).toHaveText('1 match')
  await expect(page.getByRole('gridcell', { name: 'to Zürich' }).locator('mark')).toHaveText('Zürich')
  await filter.press('Backspace')
})

test('produces a record and shows it in the live tail', async ({ loupe: { page } }) => {
  await page.getByRole('button', { name: 'Live', exact: true }).click()
  await expect(page.getByText('up to date')).toBeVisible()
  await page.getByRole('button', { name: 'Produce', exact: true }).first().click()
  const panel = page.getByRole('region', { name: `Produce to ${TOPIC}` })
  await panel.getByRole('combobox', { name: 'Key', exact: true }).fill('letter-1')
  await panel.locator('.monaco-editor').first().click()
  await page.keyboard.insertText(`{"id":${LARGE_INTEGER}}`)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(panel.getByRole('status')).toContainText('Acknowledged by')
  await expect(recordGrid(page)).toContainText(LARGE_INTEGER)
  await panel.getByRole('button', { name: 'Close' }).click()
  await page.getByRole('button', { name: 'Live', exact: true }).click()
})

test('exports all records without rounding large integers', async ({ loupe: { page, dataDirectory } }) => {
  await expect(recordGrid(page)).toContainText(LARGE_INTEGER)
  await page.getByRole('button', { name: 'Export' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByLabel('Folder').fill(dataDirectory)
  await dialog.getByRole('button', { name: 'Export' }).click()
  await expect(dialog.getByText(/^2\D?001 records written to/)).toBeVisible()
  const file = fs.readdirSync(dataDirectory).find((name) => name.endsWith('.ndjson')) ?? ''
  const lines = fs.readFileSync(path.join(dataDirectory, file), 'utf8').trim().split('\n')
  expect(lines).toHaveLength(RECORD_COUNT + 1)
  expect(lines.filter((line) => line.includes(LARGE_INTEGER))).toHaveLength(1)
})

test('changes the config of a topic, and undoes that', async ({ loupe: { page } }) => {
  await page.keyboard.press('Escape')
  await openView(page, 'Configuration')
  const value = page.getByRole('button', { name: /^Edit retention[.]ms/ })
  await value.click()
  await page.getByRole('textbox', { name: 'retention.ms' }).fill('30 d')
  await page.keyboard.press('Enter')
  await expect(value).toContainText('30 d')
  expect(await readConfigs()).toContain(' retention.ms=2592000000 ')

  await page.getByRole('button', { name: 'Activity' }).click()
  const entry = page.getByRole('row', { name: /Change config letters/ })
  await entry.getByRole('button', { name: 'Undo' }).click()
  // A shorter retention can delete records.
  await page.getByRole('textbox', { name: `Type ${TOPIC} to confirm` }).fill(TOPIC)
  await page.getByRole('dialog').getByRole('button', { name: 'Undo', exact: true }).click()
  await expect(entry.filter({ hasText: 'Undone' })).toBeVisible()
  expect(await readConfigs()).toContain(' retention.ms=86400000 ')
})

test('resets a group, and undoes that', async ({ loupe: { page } }) => {
  await goTo(page, 'Consumer groups')
  await page.getByRole('link', { name: GROUP, exact: true }).click()
  await page.getByRole('link', { name: 'Reset offsets' }).click()
  await page.getByRole('radio', { name: 'Earliest' }).click()
  await expect(page.getByRole('region', { name: 'Effect' })).toContainText('30 records will be read again')
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
  await expect(page.getByText(/^Applied at .* and verified[.]$/)).toBeVisible()
  expect(await readOffsets()).toEqual([0, 0, 0])

  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(page.getByText('The reset is undone:')).toBeVisible()
  expect(await readOffsets()).toEqual([COMMITTED_OFFSET, COMMITTED_OFFSET, COMMITTED_OFFSET])
})
