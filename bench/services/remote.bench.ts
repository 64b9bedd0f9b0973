/**
 * Measures what Loupe costs a distant cluster: three brokers with SCRAM, 1,500 topics, 5,000 partitions with three
 * replicas each, and 200 groups, 75 ms away in each direction. Each page has its own connection and proxy, so that all
 * are measured at once. Before that, `far-searches.ts` measures searches over a VPN. It takes about 15 minutes.
 */
import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { Page } from 'playwright'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import type { AppClient } from '#contract'
import { goToRoute } from '../../e2e/ui/screens/shell.ts'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { readRecords } from '../../electron/cli/records/text-records.ts'
import {
  countRoundTrips,
  type Exchange,
  startCountingProxy,
  sumBytes,
} from '../../electron/testing/counting-proxy.ts'
import {
  grant,
  type Listeners,
  type Rule,
  saveConnection,
  startLoupeListeners,
} from '../../electron/testing/rights/shared-cluster.ts'
import type { Metric } from '../metric.ts'
import { measureInApp } from '../window/app-page.ts'
import { measureFarSearches } from './far-searches.ts'

const DELAY_MS = 75
/** While round trips are counted, they are so long that the time to draw a page adds none. */
const COUNTING_DELAY_MS = 300
const TOPIC_COUNT = 1_500
const GROUP_COUNT = 200
const ORDERS_PARTITIONS = 12
const BATCH_RECORDS = 16
const RECORD_BYTES = 1_000
const BATCHES_PER_PARTITION = 70
const PAGE_RECORDS = 200
/** The first reads of a page are not its idle cost. */
const SETTLE_MS = 25_000
/** Four rounds, because the sizes are read in every fourth. */
const IDLE_MS = 360_000
const SHORT_IDLE_MS = 60_000
const REST_AFTER_MS = 120_000

const READER_RULES: readonly Rule[] = [
  ['ALLOW', 'READ', 'TOPIC', '*'],
  ['ALLOW', 'DESCRIBE_CONFIGS', 'TOPIC', '*'],
  ['ALLOW', 'DESCRIBE', 'GROUP', '*'],
  ['ALLOW', 'DESCRIBE', 'CLUSTER', 'kafka-cluster'],
  ['ALLOW', 'DESCRIBE_CONFIGS', 'CLUSTER', 'kafka-cluster'],
]

/** `text` is in the first rows. The budget is in kB/min. */
const PAGES = [
  { name: 'A topic', route: 'topics/orders', text: /order-\d/, budget: 50 },
  { name: 'A group', route: 'groups/billing', text: /^orders/, budget: 50 },
  { name: 'Overview', route: 'overview', text: /^(orders|team-\d+\.events)/, budget: 1_000 },
  { name: 'Topics', route: 'topics', text: /^team-\d+\.events/, budget: 1_000 },
  { name: 'Consumer groups', route: 'groups', text: /^service-\d/, budget: 1_000 },
] as const

interface Setup {
  readonly page: Page
  readonly client: AppClient
  readonly listeners: Listeners
  readonly resources: AsyncDisposableStack
}

export function run(): Promise<readonly Metric[] | null> {
  return measureInApp(async (page, _, dataDirectory) => {
    const resources = new AsyncDisposableStack()
    try {
      const { client } = resources.adopt(await openBackend(dataDirectory, 'read'), async (each) => {
        await each.close()
      })
      const searches = await measureFarSearches(client, dataDirectory)
      const listeners = resources.adopt(await startLoupeListeners(3), async (each) => {
        await each.stop()
      })
      const options = {
        bootstrapServers: listeners.open.split(','),
        clientId: 'bench',
        runtime: systemRuntime,
      }
      const owner = resources.adopt(new KafkaClient(options), (each) => each.close())
      const setup = { page, client, listeners, resources }
      await grant(owner, 'reader', READER_RULES)
      await fillOrders(owner)
      await addTopicsAndGroups(owner, 0, 0.1)
      const small = await measureSmallCluster(setup)
      await addTopicsAndGroups(owner, 0.1, 1)
      return [
        ...searches,
        ...(await measureCommands(setup, dataDirectory)),
        ...(await measureRecordPages(setup)),
        ...(await measurePages(setup)),
        ...small,
      ]
    } finally {
      await resources.disposeAsync()
    }
  })
}

async function fillOrders(owner: KafkaClient): Promise<void> {
  await owner.admin.createTopics([
    { name: 'orders', partitionCount: ORDERS_PARTITIONS, replicationFactor: 3 },
  ])
  const producer = owner.producer({ lingerMs: 0 })
  const partitions = Array.from({ length: ORDERS_PARTITIONS }, (_, partition) => partition)
  const startMs = Date.now() - 3_600_000
  for (let batch = 0; batch < BATCHES_PER_PARTITION; batch += 1) {
    const records = partitions.flatMap((partition) =>
      Array.from({ length: BATCH_RECORDS }, (_, index) => ({
        partition,
        key: Buffer.from(`order-${index}`),
        value: Buffer.from(randomBytes(RECORD_BYTES / 2 - 12).toString('hex')),
        timestampMs: startMs + (batch * BATCH_RECORDS + index) * ORDERS_PARTITIONS + partition,
      })),
    )
    await producer.sendBatch('orders', records)
  }
  await owner.admin.alterGroupOffsets(
    'billing',
    partitions.map((partition) => ({ topic: 'orders', partition, offset: 100 })),
  )
}

/** Adds the part of the cluster between two fractions. */
async function addTopicsAndGroups({ admin }: KafkaClient, from: number, to: number): Promise<void> {
  const range = (count: number) =>
    Array.from({ length: Math.round(count * (to - from)) }, (_, index) => count * from + index)
  const topicName = (index: number) => `team-${index % 40}.events.topic-${index}`
  const topics = range(TOPIC_COUNT).map((index) => ({
    name: topicName(index),
    partitionCount: index % 3 === 0 ? 4 : 3,
    replicationFactor: 3,
  }))
  for (let start = 0; start < topics.length; start += 150)
    for (const { error } of await admin.createTopics(topics.slice(start, start + 150), {
      timeoutMs: 120_000,
    }))
      if (error !== null) throw error
  for (const index of range(GROUP_COUNT))
    await admin.alterGroupOffsets(
      `service-${index}`,
      [0, 1, 2].flatMap((partition) =>
        [0, 1].map((next) => ({ topic: topicName(7 * index + next), partition, offset: 0 })),
      ),
      { timeoutMs: 120_000 },
    )
}

async function connect({ client, listeners, resources }: Setup, name: string) {
  const proxy = resources.adopt(await startCountingProxy(listeners.secured, { delayMs: DELAY_MS }), (each) =>
    each.close(),
  )
  return { proxy, connectionId: await saveConnection(client, name, proxy, 'reader') }
}

const toRate = (exchanges: readonly Exchange[], durationMs: number) => (sumBytes(exchanges) * 60) / durationMs

/** Opens a page on a connection that has logged in and has read nothing else. */
async function openPage(setup: Setup, { route, text }: (typeof PAGES)[number], name: string) {
  const { proxy, connectionId } = await connect(setup, name)
  const page = await setup.page.context().newPage()
  page.setDefaultTimeout(120_000)
  const token = await setup.page.evaluate<string>("sessionStorage.getItem('loupe.token')")
  await page.addInitScript(`sessionStorage.setItem('loupe.token', ${JSON.stringify(token)})`)
  await page.goto(setup.page.url().replace(/#.*/, `#/c/${connectionId}/schemas`))
  await page.getByRole('button', { name: /requests?\/min/ }).waitFor()
  await page.getByText('Connected', { exact: true }).waitFor()
  await sleep(10_000) // for the logins
  proxy.settings.delayMs = COUNTING_DELAY_MS
  proxy.take()
  await goToRoute(page, `#/c/${connectionId}/${route}`)
  await page.getByRole('main').getByRole('row').getByText(text).first().waitFor()
  const exchanges = proxy.take()
  proxy.settings.delayMs = DELAY_MS
  return { page, proxy, roundTrips: countRoundTrips(exchanges) }
}

async function measureSmallCluster(setup: Setup): Promise<Metric[]> {
  const windows = []
  for (const each of PAGES.slice(0, 2))
    windows.push({ ...each, ...(await openPage(setup, each, `${each.name}, small`)) })
  await sleep(SETTLE_MS)
  for (const { proxy } of windows) proxy.take()
  await sleep(SHORT_IDLE_MS)
  const metrics = windows.map(
    ({ name, proxy, budget }): Metric => ({
      metric: `${name}: idle, on a cluster of a tenth the size`,
      unit: 'kB/min',
      value: toRate(proxy.take(), SHORT_IDLE_MS),
      budget,
    }),
  )
  for (const { page } of windows) await page.close()
  return metrics
}

async function measurePages(setup: Setup): Promise<Metric[]> {
  const windows = []
  for (const each of PAGES) windows.push({ ...each, ...(await openPage(setup, each, each.name)) })
  const hidden = await openPage(setup, PAGES[2], 'Hidden')
  await sleep(SETTLE_MS)
  await hidden.page.evaluate(`Object.defineProperty(document, 'visibilityState', { value: 'hidden' })
    Object.defineProperty(document, 'hidden', { value: true })
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))`)
  for (const { proxy } of windows) proxy.take()
  await sleep(REST_AFTER_MS)
  hidden.proxy.take()
  await sleep(IDLE_MS - REST_AFTER_MS)
  return [
    ...windows.flatMap(({ name, proxy, budget, roundTrips }): Metric[] => {
      const exchanges = proxy.take()
      return [
        { metric: `${name}: first rows`, unit: 'round trips', value: roundTrips, budget: 4 },
        { metric: `${name}: idle`, unit: 'kB/min', value: toRate(exchanges, IDLE_MS), budget },
      ]
    }),
    {
      metric: 'Overview in a hidden window, after two minutes',
      unit: 'kB/min',
      value: toRate(hidden.proxy.take(), IDLE_MS - REST_AFTER_MS),
      budget: 0,
    },
  ]
}

/** The goal is twice the batches that hold the page, and one more batch for each partition. */
async function measureRecordPages(setup: Setup): Promise<Metric[]> {
  const { proxy, connectionId } = await connect(setup, 'Records')
  const context = { client: setup.client, connectionId, options: { signal: new AbortController().signal } }
  const metrics: Metric[] = []
  for (const order of ['oldest', 'newest'] as const) {
    const range = { from: { type: 'earliest' }, to: { type: 'latest' } } as const
    const input = {
      ...range,
      topic: 'orders',
      order,
      partitions: [],
      limit: PAGE_RECORDS,
      readLimit: null,
      filters: [],
    }
    const { records } = await readRecords(context, input)
    await sleep(2_000) // for fetches that were under way
    const batches = new Set(
      records.map(({ partition, offset }) => `${partition}/${Math.floor(Number(offset) / BATCH_RECORDS)}`),
    )
    metrics.push({
      metric: `The ${order} ${PAGE_RECORDS} records of ${ORDERS_PARTITIONS} partitions`,
      unit: 'kB',
      value: sumBytes(proxy.take().filter(({ api }) => api === 'Fetch')) / 1_000,
      budget: ((2 * batches.size + ORDERS_PARTITIONS) * BATCH_RECORDS * RECORD_BYTES) / 1_000,
    })
  }
  return metrics
}

/** The commands run without the app, so they connect and log in. */
async function measureCommands({ listeners, resources }: Setup, dataDirectory: string): Promise<Metric[]> {
  const proxy = resources.adopt(await startCountingProxy(listeners.secured, { delayMs: DELAY_MS }), (each) =>
    each.close(),
  )
  const folder = path.join(dataDirectory, 'commands')
  const backend = await openBackend(folder, 'save')
  await saveConnection(backend.client, 'Far', proxy, 'reader').finally(() => backend.close())
  const script = path.resolve(import.meta.dirname, '../../dist/main/loupe.js')
  const metrics: Metric[] = []
  for (const line of ['groups list', 'consume orders --last 10']) {
    proxy.take()
    await promisify(execFile)(process.execPath, [
      script,
      ...line.split(' '),
      '--connection',
      'Far',
      '--data-dir',
      folder,
    ])
    const exchanges = proxy.take()
    metrics.push({
      metric: `loupe ${line}, with the login`,
      unit: 'round trips',
      value: countRoundTrips(exchanges),
      budget: 13,
    })
  }
  return metrics
}
