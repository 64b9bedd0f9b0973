/** Tests that lists and the records page say what a full read says, or mark where they may not. */

import { execFile } from 'node:child_process'
import fs from 'node:fs'
import { promisify } from 'node:util'
import type { Page } from '@playwright/test'
import { HOUR_MS } from '#broker/base/units'
import { commandScript } from '../../../electron/testing/command-script.ts'
import { expect, test } from '../fixtures.ts'
import { createTopic, withKafkaClient } from '../screens/kafka-client.ts'
import { readBrokerAddress } from '../screens/local-cluster.ts'
import { readRegistryUrl, registerSchema } from '../screens/schema-registry.ts'
import { saveScreenshotVariants } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test.describe.configure({ mode: 'serial' })

const NAMES = Array.from({ length: 80 }, (_, index) => `shelf${String(index).padStart(3, '0')}`)
let bootstrap = ''

/** The cells of these lists contain no commas or quotes. */
async function exportList(page: Page): Promise<Record<string, string>[]> {
  await page.keyboard.press('Control+k')
  await page.keyboard.type('list as csv')
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('option', { name: 'Export this list as CSV' }).click(),
  ])
  expect(file.suggestedFilename()).not.toContain('incomplete')
  const [headers = [], ...lines] = fs
    .readFileSync(await file.path(), 'utf8')
    .trim()
    .split('\r\n')
    .map((line) => line.split(','))
  return lines.map((cells) =>
    Object.fromEntries(headers.map((header, index) => [header, cells[index] ?? ''])),
  )
}

async function runCommand(dataDirectory: string, ...args: string[]): Promise<Record<string, unknown>[]> {
  const command = [commandScript('loupe'), ...args, '--format', 'json', '--data-dir', dataDirectory]
  const { stdout } = await promisify(execFile)(process.execPath, command)
  return stdout.startsWith('[')
    ? JSON.parse(stdout)
    : stdout
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line))
}

const toLines = (rows: readonly Record<string, unknown>[], ...fields: string[]) =>
  rows.map((row) => fields.map((field) => String(row[field])).join(' ')).sort()

test('exports lists of 80 rows with the values that the command prints', async ({ loupe }) => {
  const { page, dataDirectory } = loupe
  await waitForLocalCluster(page)
  bootstrap = await readBrokerAddress(page)
  const registryUrl = await readRegistryUrl(page)
  const produce = (count: (index: number) => number) =>
    withKafkaClient(bootstrap, async (client) => {
      const producer = client.producer()
      const records = NAMES.flatMap((topic, index) =>
        Array.from({ length: count(index) }, () => ({
          topic,
          key: Buffer.from('k'),
          value: Buffer.from('x'),
        })),
      )
      await Promise.all(records.map((record) => producer.send(record)))
      await producer.close()
    })
  await withKafkaClient(bootstrap, async ({ admin }) => {
    const configsOf = (index: number) => new Map(index === 78 ? [['cleanup.policy', 'compact']] : [])
    await admin.createTopics(
      NAMES.map((name, index) => ({
        name,
        partitionCount: 1,
        replicationFactor: 1,
        configs: configsOf(index),
      })),
    )
    for (const name of NAMES) await admin.alterGroupOffsets(name, [{ topic: name, partition: 0, offset: 0 }])
  })
  for (const name of NAMES)
    await registerSchema(registryUrl, name, { schema: JSON.stringify({ type: 'fixed', name, size: 1 }) })

  const compare = async (route: string, command: string[], columns: Record<string, string>) => {
    await goToRoute(page, route)
    await expect(page.getByRole('gridcell').first()).toBeVisible()
    await exportList(page)
    // The rows off the screen now have values, which these records outdate.
    await produce((index) => 1 + (index % 7))
    const rows = await exportList(page)
    const printed = await runCommand(dataDirectory, ...command)
    expect(rows).toHaveLength(NAMES.length)
    expect(toLines(rows, ...Object.keys(columns))).toEqual(toLines(printed, ...Object.values(columns)))
    return rows
  }
  const topicsSql = "SELECT * FROM kafka.topics WHERE topic LIKE 'shelf%'"
  const topics = await compare('/c/local/topics', ['sql', topicsSql], {
    Name: 'topic',
    Partitions: 'partitions',
    Records: 'records',
    'Size (bytes)': 'size_bytes',
  })
  expect(topics.filter((row) => row['Records note'] !== '')).toMatchObject([
    { Name: 'shelf078', Records: '2', 'Records note': 'at most' },
  ])
  await compare('/c/local/groups', ['groups', 'list'], {
    Group: 'group',
    Lag: 'lag',
    Members: 'members',
    Topics: 'topics',
  })
  await compare('/c/local/schemas', ['schemas', 'list'], { Subject: 'subject', 'Last id': 'id' })
})

test('exports the partitions of a collapsed topic, and brokers as numbers', async ({ loupe: { page } }) => {
  await goToRoute(page, '/c/local/groups/shelf000')
  await page.locator('.group-fold').click()
  await page.keyboard.press('Enter')
  await expect(page.locator('.group-partition')).toBeHidden()
  expect((await exportList(page)).map((row) => Object.values(row).slice(0, 2))).toEqual([['shelf000-0', '3']])
  await goToRoute(page, '/c/local/brokers')
  await expect(page.getByText('free').first()).toBeVisible()
  expect((await exportList(page))[0]).toMatchObject({
    Id: '1',
    'Disk used (%)': expect.stringMatching(/^\d+$/),
  })
})

test('finds the late records of a time range', async ({ loupe: { page } }) => {
  const startMs = Date.parse('2025-05-05T00:00:00Z')
  await withKafkaClient(bootstrap, async (client) => {
    await createTopic(client, { name: 'trips', configs: new Map([['retention.ms', '-1']]), values: [] })
    const producer = client.producer()
    const send = (hour: number, value: Buffer) =>
      producer.send({ topic: 'trips', key: null, value, timestampMs: startMs + hour * HOUR_MS })
    for (const hour of [1, 12, 2, 11]) await send(hour, Buffer.from(`{"hour":${hour}}`))
    // More than the margin of a local cluster.
    for (let index = 0; index < 60; index += 1) await send(20, Buffer.alloc(800_000, 'x'))
    await send(13, Buffer.from('{"hour":13}'))
    await producer.close()
  })
  await goToRoute(page, '/c/local/topics/trips')
  await page.getByRole('button', { name: 'All time' }).click()
  await page.getByRole('textbox', { name: 'From' }).fill('2025-05-05 10:00Z')
  await page.getByRole('textbox', { name: 'To' }).fill('2025-05-05 14:00Z')
  await page.getByRole('button', { name: 'Apply' }).click()
  const count = page.getByRole('region', { name: 'Progress' }).getByRole('status')
  await expect(count).toHaveText('3 records')
  await expect(page.getByRole('button', { name: /^(Stop|Read more|Read to the end)$/ })).toBeHidden()
  await saveScreenshotVariants(page, 'late-records')

  await page.keyboard.press('/')
  await page.keyboard.type('hour > 2 h ago')
  await page.keyboard.press('Enter')
  await expect(page.getByText('form of time')).toBeVisible()
  await expect(page.getByText('the result is incomplete')).toBeVisible()
  await saveScreenshotVariants(page, 'unreadable-time')
})

test('a condition on `time` asks which one is meant if the records have such a field', async ({
  loupe: { page },
}) => {
  const topic = 'prod.eu-west-1.billing.customer-account-created.v1'
  await withKafkaClient(bootstrap, async (client) => {
    await client.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1 }])
    const producer = client.producer()
    for (const day of [1, 5])
      await producer.send({
        topic,
        key: null,
        value: Buffer.from(`{"id":${day},"time":"2018-02-0${day}T10:00:00Z"}`),
      })
    await producer.close()
  })
  await goToRoute(page, `/c/local/topics/${topic}`)
  const count = page.getByRole('region', { name: 'Progress' }).getByRole('status')
  await expect(count).toHaveText('2 records')
  await page.keyboard.press('/')
  await page.keyboard.type('time > 2018-02-04')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: 'Use _timestamp' })).toBeVisible()
  await saveScreenshotVariants(page, 'shadowed-name')
  await page.getByRole('button', { name: 'Use value.time' }).click()
  await expect(count).toHaveText('1 match')
})
