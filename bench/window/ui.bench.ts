/**
 * Measures the speed of the UI in Chromium with a large cluster: 10,000 topics and groups, a topic of 5,000,000
 * records, and a value of 20 MB.
 */

import type { Page } from 'playwright'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { readRegistryUrl, registerSchema, writeSubjects } from '../../e2e/ui/screens/schema-registry.ts'
import { goToRoute } from '../../e2e/ui/screens/shell.ts'
import { findKcat } from '../../scripts/test-runner/test-tools.ts'
import { type Metric, median } from '../metric.ts'
import { fillCluster, LARGE_VALUE_TOPIC, ORDERS_RECORD_COUNT, ORDERS_TOPIC } from '../scale-fixture.ts'
import { measureInApp, measureMs, measureOpening, scrollGrid, watchFrames } from './app-page.ts'

const LIVE_RECORDS_PER_SECOND = 50_000
const LIVE_SECONDS = 10
const SUBJECT_COUNT = 5_000
const TICK_MS = 10
/** How long to wait between measurements, so that pending requests can finish. */
const SETTLE_MS = 1_000

/** Returns null if Chromium or kcat is not installed. */
export async function run(): Promise<readonly Metric[] | null> {
  return findKcat().path === null ? null : measureInApp(measurePages)
}

async function measurePages(page: Page, bootstrap: string): Promise<readonly Metric[]> {
  const subjectsMetric = await measureSubjectList(page, bootstrap)
  await fillCluster(bootstrap)
  return [
    subjectsMetric,
    ...(await measureLists(page)),
    ...(await measurePalette(page)),
    ...(await measureRecords(page)),
    ...(await measureLargeValue(page)),
    ...(await measureLiveTail(page, bootstrap)),
  ]
}

async function measureSubjectList(page: Page, bootstrap: string): Promise<Metric> {
  const registryUrl = await readRegistryUrl(page)
  const createSchemaRequest = (index: number) => ({
    schema: JSON.stringify({ type: 'record', name: `Event${index}`, fields: [{ name: 'id', type: 'long' }] }),
  })
  await registerSchema(registryUrl, 'first', createSchemaRequest(0)) // creates the registry's topic
  await writeSubjects(
    bootstrap,
    new Map(
      Array.from({ length: SUBJECT_COUNT - 2 }, (_, index) => [
        `events-${index}-value`,
        createSchemaRequest(index + 1),
      ]),
    ),
  )
  await registerSchema(registryUrl, 'last', createSchemaRequest(0)) // this request completes only after the registry has read all subjects
  const value = await measureOpening(page, 'schemas', 'Schemas')
  return { metric: 'List of 5,000 subjects: first rows', unit: 'ms', value, budget: 1_000 }
}

async function measureLists(page: Page): Promise<readonly Metric[]> {
  const metrics: Metric[] = []
  for (const [name, routePath, text] of [
    ['Topics', 'topics', 'topic-9876'],
    ['Consumer groups', 'groups', 'scale-group-9876'],
  ] as const) {
    const openMs = await measureOpening(page, routePath, name)
    const framesPerSecond = await scrollGrid(page)
    await page.keyboard.press('/')
    const filterMs = await measureTyping(page, text, 'grid')
    metrics.push(
      {
        metric: `List of 10,000 ${name.toLowerCase()}: first rows`,
        unit: 'ms',
        value: openMs,
        budget: 1_000,
      },
      { metric: `List of 10,000 ${name.toLowerCase()}: filter`, unit: 'ms', value: filterMs, budget: 50 },
      {
        metric: `List of 10,000 ${name.toLowerCase()}: scroll`,
        unit: 'frames/s',
        value: framesPerSecond,
        budget: 50,
      },
    )
  }
  return metrics
}

/**
 * Measures the search in the command palette. The first search is slower, because the palette reloads all its lists
 * when it opens.
 */
async function measurePalette(page: Page): Promise<readonly Metric[]> {
  await page.keyboard.press('Control+k')
  const input = page.getByRole('combobox', { name: 'Go to anything' })
  await input.waitFor()
  const timesMs: number[] = []
  for (const text of ['topic-9876', 'group-4321', 'topic-5432', 'group-8765', 'topic-1098']) {
    timesMs.push(await measureTyping(page, text, 'listbox'))
    await input.clear()
  }
  await page.keyboard.press('Escape')
  const name = '"Go to anything" with 25,000 names'
  return [
    { metric: `${name}: search (median of 5)`, unit: 'ms', value: median(timesMs), budget: 50 },
    { metric: `${name}: first search, while the lists reload`, unit: 'ms', value: timesMs[0] ?? Number.NaN },
  ]
}

async function measureRecords(page: Page): Promise<readonly Metric[]> {
  await page.waitForTimeout(SETTLE_MS)
  const openMs = await measureOpening(page, `topics/${ORDERS_TOPIC}`, `Records of ${ORDERS_TOPIC}`)
  const scrollFramesPerSecond = await scrollGrid(page)
  await page.keyboard.press('/')
  await page.keyboard.insertText('not in any record')
  const searchMs = await measureMs(async () => {
    await page.keyboard.press('Control+Enter')
    await page.getByText(/No match in 5\D?000\D?000 records/).waitFor()
  })
  return [
    { metric: 'Topic of 5,000,000 records: first rows', unit: 'ms', value: openMs, budget: 250 },
    { metric: 'Records: scroll', unit: 'frames/s', value: scrollFramesPerSecond, budget: 55 },
    {
      metric: 'Text search through 5,000,000 records of about 90 B',
      unit: 'records/s',
      value: ORDERS_RECORD_COUNT / (searchMs / 1_000),
      budget: 200_000,
    },
  ]
}

async function measureLargeValue(page: Page): Promise<readonly Metric[]> {
  await goToRoute(page, `#/c/local/topics/${LARGE_VALUE_TOPIC}`)
  const row = page
    .getByRole('grid', { name: `Records of ${LARGE_VALUE_TOPIC}` })
    .getByRole('row')
    .nth(1)
  await row.waitFor()
  const readFrameStats = await watchFrames(page)
  const openMs = await measureMs(async () => {
    await row.click()
    await page.waitForFunction(() => document.querySelector('.payload-line')?.textContent.includes('sku-0'))
  })
  // The edit button is enabled only after the whole value has loaded.
  await page.locator('button[aria-disabled="false"]', { hasText: 'Edit as new' }).waitFor()
  await page.waitForTimeout(1_000)
  const { longestMs } = await readFrameStats()
  return [
    { metric: 'Value of 20 MB: time until it is visible', unit: 'ms', value: openMs, budget: 500 },
    { metric: 'Value of 20 MB: longest gap between frames', unit: 'ms', value: longestMs, budget: 100 },
  ]
}

async function measureLiveTail(page: Page, bootstrap: string): Promise<readonly Metric[]> {
  await goToRoute(page, `#/c/local/topics/${ORDERS_TOPIC}`)
  await page.getByRole('button', { name: 'Live', exact: true }).click()
  const client = new KafkaClient({
    bootstrapServers: [bootstrap],
    clientId: 'bench',
    runtime: systemRuntime,
  })
  const producer = client.producer({ acks: 1, isIdempotent: false })
  const value = Buffer.from('{"orderId":1,"customer":"c-live","totalCents":100,"currency":"EUR"}')
  const readFrameStats = await watchFrames(page)
  const startedAt = performance.now()
  const pendingSends: Promise<unknown>[] = []
  let sentCount = 0
  for (let elapsedMs = 0; elapsedMs < LIVE_SECONDS * 1_000; elapsedMs = performance.now() - startedAt) {
    const dueCount = (elapsedMs / 1_000) * LIVE_RECORDS_PER_SECOND
    for (; sentCount < dueCount; sentCount += 1)
      pendingSends.push(producer.send({ topic: ORDERS_TOPIC, key: null, value }))
    await new Promise((resolve) => setTimeout(resolve, TICK_MS))
  }
  await Promise.all(pendingSends)
  const { perSecond } = await readFrameStats()
  const heapBytes = await measureHeapBytesAfterGc(page)
  await producer.close()
  await client.close()
  return [
    {
      metric: `Live tail at ${Math.round(sentCount / LIVE_SECONDS).toLocaleString('en-US')} records/s`,
      unit: 'frames/s',
      value: perSecond,
      budget: 50,
    },
    { metric: 'Live: memory of the page after garbage collection', unit: 'MB', value: heapBytes / 1_000_000 },
  ]
}

async function measureHeapBytesAfterGc(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page)
  await session.send('HeapProfiler.collectGarbage')
  const { usedSize } = await session.send('Runtime.getHeapUsage')
  return usedSize
}

/**
 * Types `text` into the focused field. Returns the time from the input event to the first frame in which the list shows
 * the text. The time is measured in the browser, so it excludes the overhead of the test driver.
 */
async function measureTyping(page: Page, text: string, role: 'grid' | 'listbox'): Promise<number> {
  const measurement = await page.evaluateHandle(
    ([searchText, listRole]) => {
      const result = { shownMs: 0 }
      const onInput = () => {
        const startedAt = performance.now()
        const check = (): void => {
          const list = document.querySelector(`[role="${listRole}"]`)
          if (list?.textContent.includes(searchText) === true) result.shownMs = performance.now() - startedAt
          else requestAnimationFrame(check)
        }
        requestAnimationFrame(check)
      }
      window.addEventListener('input', onInput, { once: true, capture: true })
      return result
    },
    [text, role] as const,
  )
  await page.keyboard.insertText(text)
  return (await page.waitForFunction(({ shownMs }) => shownMs, measurement)).jsonValue()
}
