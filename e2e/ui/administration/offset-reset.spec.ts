/** Tests offset resets, and verifies the committed offsets in the cluster. */
import type { Locator, Page } from '@playwright/test'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { expect, type LoupeApp, test } from '../fixtures.ts'
import { expectAccessible } from '../screens/accessibility.ts'
import { nodeRow } from '../screens/local-cluster.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

const TOPIC = 'ledger'
const PARTITIONS = [0, 1, 2]
const RECORDS_PER_PARTITION = 20
/** The records of a partition are one minute apart. */
const RECORD_INTERVAL_MS = 60_000
const MAX_TAB_STOPS = 80

let client: KafkaClient | null = null

test.afterAll(() => client?.close())

/** Returns a Kafka client. The first call also creates the topic and its records. */
async function getOrCreateClient({ page }: LoupeApp): Promise<KafkaClient> {
  if (client !== null) return client
  await waitForLocalCluster(page)
  const address = nodeRow(page, 'Broker 1').getByText(/^127\.0\.0\.1:\d+$/)
  const newClient = new KafkaClient({
    bootstrapServers: [(await address.textContent()) ?? ''],
    clientId: 'offset-reset',
    runtime: systemRuntime,
  })
  client = newClient
  await newClient.admin.createTopics([
    { name: TOPIC, partitionCount: PARTITIONS.length, replicationFactor: 1 },
  ])
  const producer = newClient.producer()
  const firstTimestampMs = Date.now() - RECORDS_PER_PARTITION * RECORD_INTERVAL_MS
  for (const partition of PARTITIONS) {
    for (let index = 0; index < RECORDS_PER_PARTITION; index += 1)
      await producer.send({
        topic: TOPIC,
        partition,
        key: Buffer.from(`entry-${index}`),
        value: Buffer.from(JSON.stringify({ partition, index })),
        timestampMs: firstTimestampMs + index * RECORD_INTERVAL_MS,
      })
  }
  await producer.close()
  return newClient
}

/** Commits `offset` for each partition, with the metadata `checkpoint <partition>`. */
async function commitOffsets({ admin }: KafkaClient, groupId: string, offset: number): Promise<void> {
  await admin.alterGroupOffsets(
    groupId,
    PARTITIONS.map((partition) => ({ topic: TOPIC, partition, offset, metadata: `checkpoint ${partition}` })),
  )
}

/**
 * Returns the committed offset and metadata of each partition, for example `['10 checkpoint 0', '10 checkpoint 1', '10
 * checkpoint 2']`.
 */
async function readCommittedOffsets({ admin }: KafkaClient, groupId: string): Promise<readonly string[]> {
  const [group] = await admin.listGroupOffsets([groupId])
  return (group?.partitions ?? [])
    .toSorted((a, b) => a.partition - b.partition)
    .map(({ offset, metadata }) => `${offset} ${metadata}`.trim())
}

async function openResetPage(page: Page, groupId: string): Promise<void> {
  await goToRoute(page, `#/c/local/groups/${groupId}?view=reset`)
  await expect(page.getByRole('heading', { name: `${groupId} / Reset offsets` })).toBeVisible()
}

const effectRegion = (page: Page) => page.getByRole('region', { name: 'Effect' })
const newOffsetField = (page: Page, partition: number) =>
  page.getByRole('textbox', { name: `New offset of ${TOPIC}-${partition}` })

async function pressTabUntilFocused(page: Page, name: string): Promise<void> {
  for (let tabPressCount = 0; tabPressCount < MAX_TAB_STOPS; tabPressCount += 1) {
    const isFocused = await page.evaluate((expectedName) => {
      const element = document.activeElement
      return (element?.getAttribute('aria-label') ?? element?.textContent)?.trim() === expectedName
    }, name)
    if (isFocused) return
    await page.keyboard.press('Tab')
  }
  throw new TypeError(`No tab stop has the name ${name}.`)
}

async function chooseUnderMore(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^More/ }).click()
  await page.getByRole('menuitem', { name }).click()
  await expect(page.locator('.reset-bar input').first()).toBeFocused()
}

test('changes only the selected partitions, and restores offsets and metadata on Undo', async ({ loupe }) => {
  const { page } = loupe
  const kafkaClient = await getOrCreateClient(loupe)
  await commitOffsets(kafkaClient, 'audit', 10)
  await openResetPage(page, 'audit')
  await page.getByRole('radio', { name: 'Earliest' }).click()
  await page.getByRole('checkbox', { name: `Change ${TOPIC}-2` }).click()
  await expect(effectRegion(page)).toContainText('20 records will be read again')
  await expect(effectRegion(page)).toContainText(`${TOPIC}-2 does not change`)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await saveScreenshot(page, `offset-reset-${colorScheme}`)
    await expectAccessible(page)
  }
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
  await expect(page.getByText(/^Applied at .* and verified\.$/)).toBeVisible()
  expect(await readCommittedOffsets(kafkaClient, 'audit')).toEqual(['0', '0', '10 checkpoint 2'])
  await expectAccessible(page)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(page.getByText('The reset is undone:')).toBeVisible()
  expect(await readCommittedOffsets(kafkaClient, 'audit')).toEqual([
    '10 checkpoint 0',
    '10 checkpoint 1',
    '10 checkpoint 2',
  ])
})

test('reports a target time or offset that is outside the log, and uses the log start or log end offset', async ({
  loupe,
}) => {
  const { page } = loupe
  await commitOffsets(await getOrCreateClient(loupe), 'limits', 10)
  await openResetPage(page, 'limits')
  const timeField = page.getByRole('textbox', { name: 'Date and time' })
  await timeField.fill('2090-01-01 12:00')
  await timeField.press('Enter')
  await expect(page.getByText('in the future').first()).toBeVisible()
  await timeField.fill(new Date().toISOString())
  await timeField.press('Enter')
  await expect(effectRegion(page)).toContainText(
    'all records are older than this time, so the new offset is the log end',
  )
  await expect(effectRegion(page)).toContainText('30 records will be skipped')
  await expect(newOffsetField(page, 1)).toHaveValue('20')
  await chooseUnderMore(page, 'Shift by records')
  const shiftField = page.getByRole('textbox', { name: 'Number of records' })
  await shiftField.fill('-15')
  await shiftField.press('Enter')
  await expect(effectRegion(page)).toContainText('the new offset is the log start')
  await expect(effectRegion(page)).toContainText('30 records will be read again')
  await expect(newOffsetField(page, 1)).toHaveValue('0')
  await goToRoute(page, `#/c/local/groups/limits?view=reset&at=${Date.UTC(2026, 0, 2, 3, 4, 5)}`)
  await expect(timeField).toHaveValue(/^2026-01-0\d \d\d:\d\d:05$/)
})

test('moves the offsets of all partitions with the time slider, and the offset of one partition with its own slider', async ({
  loupe,
}) => {
  const { page } = loupe
  await commitOffsets(await getOrCreateClient(loupe), 'dragged', 10)
  await openResetPage(page, 'dragged')
  await page.getByRole('radio', { name: 'Earliest' }).click()
  await expect(effectRegion(page)).toContainText('30 records will be read again')
  const partitionSlider = page.getByRole('slider', { name: `Offset of ${TOPIC}-1` })
  const dragTo = async (handle: Locator, widthFraction: number) => {
    const { x = 0, y = 0, width = 0 } = (await partitionSlider.boundingBox()) ?? {}
    await handle.hover()
    await page.mouse.down()
    await page.mouse.move(x + width * widthFraction, y, { steps: 4 })
    await page.mouse.up()
  }
  const readNewOffsets = () =>
    Promise.all(
      PARTITIONS.map(async (partition) => Number(await newOffsetField(page, partition).inputValue())),
    )
  const timeSlider = page.getByRole('slider', { name: 'Start time of all selected partitions' })
  // Wait for the log start timestamp to load. Until then, the time axis covers the last hour.
  await expect
    .poll(async () => Number(await timeSlider.getAttribute('aria-valuemin')))
    .toBeGreaterThan(Date.now() - 2 * RECORDS_PER_PARTITION * RECORD_INTERVAL_MS)
  await dragTo(timeSlider, 0.8)
  await expect(page.getByRole('radio', { name: 'Time' })).toBeChecked()
  await expect(effectRegion(page)).toContainText(/^0 records will be read again/)
  await expect(effectRegion(page)).toHaveAttribute('aria-busy', 'false')
  const [offsetAtSliderTime = 0] = await readNewOffsets()
  expect(offsetAtSliderTime).toBeGreaterThan(10)
  expect(await readNewOffsets()).toEqual([offsetAtSliderTime, offsetAtSliderTime, offsetAtSliderTime])
  await dragTo(partitionSlider.locator('.timeline-grip'), 0)
  await expect.poll(async () => (await readNewOffsets())[1]).toBeLessThan(offsetAtSliderTime)
  expect(await readNewOffsets()).toMatchObject([offsetAtSliderTime, expect.anything(), offsetAtSliderTime])
  await expect(page.getByText('--from-file')).toBeVisible()
})

test('resets each partition to the first record that matches the filter', async ({ loupe }) => {
  const { page } = loupe
  const kafkaClient = await getOrCreateClient(loupe)
  await commitOffsets(kafkaClient, 'matching', 10)
  await openResetPage(page, 'matching')
  await chooseUnderMore(page, 'Filter match')
  const filter = page.getByRole('combobox', { name: 'Filter records' })
  await filter.fill('index >= 7')
  await filter.press('Enter')
  await expect(effectRegion(page)).toContainText('from the first record with index ≥ 7')
  await expect(newOffsetField(page, 0)).toHaveValue('7')
  await filter.fill('_partition = 1')
  await filter.press('Enter')
  await expect(effectRegion(page)).toContainText(`${TOPIC}-0 and ${TOPIC}-2: no record matches`)
  await expect(effectRegion(page)).toContainText('3 records will be read again')
  // Another client commits an offset for the group. The page does not rerun the search automatically, so it still shows
  // the old plan.
  await kafkaClient.admin.alterGroupOffsets('matching', [{ topic: TOPIC, partition: 1, offset: 2 }])
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
  await expect(page.getByText(new RegExp(`${TOPIC}-1 .*out of date`))).toBeVisible()
  await expect(effectRegion(page)).toContainText('5 records will be skipped')
  expect(await readCommittedOffsets(kafkaClient, 'matching')).toContain('2')
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
  await expect(page.getByText(/^Applied at/)).toBeVisible()
  expect(await readCommittedOffsets(kafkaClient, 'matching')).toEqual([
    '10 checkpoint 0',
    '7',
    '10 checkpoint 2',
  ])
})

test('commits the chosen offsets for a new group, and deletes them on Undo', async ({ loupe }) => {
  const { page } = loupe
  const kafkaClient = await getOrCreateClient(loupe)
  await openResetPage(page, 'replica-of-audit')
  await page.getByRole('combobox', { name: 'Add topic' }).click()
  await page.getByRole('option', { name: TOPIC }).click()
  await expect(page.getByText('No commit').first()).toBeVisible()
  await page.getByRole('radio', { name: 'Earliest' }).click()
  await newOffsetField(page, 1).fill('7')
  await newOffsetField(page, 1).press('Enter')
  await expect(page.getByRole('button', { name: 'Save offsets.csv' })).toBeVisible()
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
  await expect(page.getByText(/^Applied at/)).toBeVisible()
  expect(await readCommittedOffsets(kafkaClient, 'replica-of-audit')).toEqual(['0', '7', '0'])
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(page.getByText('the group has no offsets, as before')).toBeVisible()
  expect(await readCommittedOffsets(kafkaClient, 'replica-of-audit')).toEqual([])
})

test('applies a pending reset after the last member has left the group', { tag: '@electron' }, async ({
  loupe,
}) => {
  const { page } = loupe
  const kafkaClient = await getOrCreateClient(loupe)
  const consumer = kafkaClient.consumer({ groupId: 'live', autoOffsetReset: 'earliest' })
  await consumer.subscribe([TOPIC])
  expect(await consumer.poll({ maxWaitMs: 30_000 })).not.toEqual([])
  await openResetPage(page, 'live')
  await page.getByRole('radio', { name: 'Offset', exact: true }).click()
  const offset = page.getByRole('textbox', { name: 'Offset', exact: true })
  await offset.fill('3')
  await offset.press('Enter')
  await expect(page.getByText('1 member is connected:')).toBeVisible()
  await page.getByRole('button', { name: 'Apply when empty' }).click()
  await expect(page.getByText('Waiting for 1 member:')).toBeVisible()
  await page.reload()
  await expect(page.getByRole('button', { name: 'Stop waiting' })).toBeVisible()
  await expect(offset).toHaveValue('3')
  await consumer.close()
  await expect(page.getByText(/^Applied at/)).toBeVisible()
  expect(await readCommittedOffsets(kafkaClient, 'live')).toEqual(['3', '3', '3'])
})

test('disables Apply for an invalid offset, and rejects Undo if the group has committed since the reset', async ({
  loupe,
}) => {
  const { page } = loupe
  const kafkaClient = await getOrCreateClient(loupe)
  await commitOffsets(kafkaClient, 'careful', 10)
  await openResetPage(page, 'careful')
  await page.getByRole('radio', { name: 'Offset', exact: true }).click()
  const offset = page.getByRole('textbox', { name: 'Offset', exact: true })
  const applyButton = page.getByRole('button', { name: 'Apply', exact: true })
  await offset.fill('3')
  await offset.press('Enter')
  await expect(applyButton).toBeEnabled()
  await offset.fill('1o0')
  await offset.blur()
  await expect(applyButton).toBeDisabled()
  await offset.press('Escape')
  await applyButton.click()
  await expect(page.getByText(/^Applied at/)).toBeVisible()
  await commitOffsets(kafkaClient, 'careful', 5)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(page.getByText(/committed offset 5 of/)).toBeVisible()
  expect(await readCommittedOffsets(kafkaClient, 'careful')).toContain('5 checkpoint 0')
})

test('resets the offsets of a group using only the keyboard', { tag: '@electron' }, async ({ loupe }) => {
  const { page } = loupe
  const kafkaClient = await getOrCreateClient(loupe)
  await commitOffsets(kafkaClient, 'nightly-report', 12)
  await goToRoute(page, '#/c/local/groups/nightly-report')
  await pressTabUntilFocused(page, 'Reset offsets')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('radio', { name: 'Time' })).toBeFocused()
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('ArrowLeft')
  await expect(page.getByRole('radio', { name: 'Earliest' })).toBeChecked()
  await expect(effectRegion(page)).toContainText('36 records will be read again')
  await pressTabUntilFocused(page, `Offset of ${TOPIC}-0`)
  await page.keyboard.press('Space')
  await page.keyboard.press('ArrowDown')
  await expect(page.getByRole('slider', { name: `Offset of ${TOPIC}-1` })).toBeFocused()
  await page.keyboard.press('Alt+ArrowRight')
  await expect(newOffsetField(page, 1)).toHaveValue('1')
  await page.keyboard.press('Enter')
  await page.keyboard.type('5')
  await page.keyboard.press('Enter')
  await expect(effectRegion(page)).toContainText('19 records will be read again')
  await pressTabUntilFocused(page, 'Apply')
  await page.keyboard.press('Enter')
  await expect(page.getByText(/^Applied at/)).toBeVisible()
  expect(await readCommittedOffsets(kafkaClient, 'nightly-report')).toEqual(['12 checkpoint 0', '5', '0'])
  await pressTabUntilFocused(page, 'Undo')
  await page.keyboard.press('Enter')
  await expect(page.getByText('The reset is undone:')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('link', { name: 'Reset offsets' })).toBeVisible()
})

test('clones a group, and deletes the offsets of a topic', async ({ loupe }) => {
  const { page } = loupe
  const kafkaClient = await getOrCreateClient(loupe)
  await commitOffsets(kafkaClient, 'original', 8)
  await goToRoute(page, '#/c/local/groups/original')
  await page.getByRole('button', { name: 'Group actions' }).click()
  await page.getByRole('menuitem', { name: 'Clone group…' }).click()
  await page.getByRole('textbox', { name: 'Group id' }).fill('clone')
  await page.keyboard.press('Enter')
  await expect(newOffsetField(page, 2)).toHaveValue('8')
  await page.getByRole('button', { name: 'Apply', exact: true }).click()
  await expect(page.getByText(/^Applied at/)).toBeVisible()
  expect(await readCommittedOffsets(kafkaClient, 'clone')).toEqual(['8', '8', '8'])
  await goToRoute(page, '#/c/local/groups/original')
  await page.getByRole('gridcell', { name: TOPIC }).first().click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Delete offsets of this topic…' }).click()
  await page.getByRole('button', { name: 'Delete offsets' }).click()
  await expect.poll(() => readCommittedOffsets(kafkaClient, 'original')).toEqual([])
})
