/**
 * Measures topics of a production's size over a VPN: three brokers of Apache Kafka, 80 ms away at 50 Mbit/s. The searches are the
 * calls of the window, each on a connection that has logged in and has kept nothing. It writes 3 GB, and takes about five minutes.
 */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { assert } from '#broker/base/assert'
import type { AppClient } from '#contract'
import type { ScanEvent, ScanInput } from '#contract/kafka/messages'
import { startOwnServices } from '../../electron/cli/connection/own-services.ts'
import { saveConnection } from '../../electron/testing/rights/shared-cluster.ts'
import type { FarLink } from '../far-link.ts'
import { compareOnce, quote, timeCommand } from '../in-turns.ts'
import { orderAt, toSearch, WEEK, WIDE, writeOrders } from '../large-orders.ts'
import type { Metric } from '../metric.ts'
import { reportProgress } from '../progress.ts'
import { measureTenfold } from '../simulated-orders.ts'
import { measure, startFarCluster } from './far-searches.ts'

/** Five days old. */
const WANTED = orderAt(Math.floor((WEEK.recordCount * 2) / 7), WEEK)
/** The searches that find nothing stop after this time. */
const SHORT_BUDGET = { sizeBytes: Number.MAX_SAFE_INTEGER, durationMs: 15_000 }
/** The rows that fill a window. */
const SCREEN_ROWS = 20

type Link = Pick<FarLink, 'bootstrap' | 'countBytes'>

export async function run(): Promise<readonly Metric[] | null> {
  if (!process.env['LOUPE_KAFKA_CLASSPATH']) return null
  const resources = new AsyncDisposableStack()
  try {
    const { owner, link } = await startFarCluster(resources)
    await Promise.all([WEEK, WIDE].map((shape) => writeOrders(owner, shape)))
    return [...(await measureLargeTopics(link)), ...(await measureTenfold())]
  } finally {
    await resources.disposeAsync()
  }
}

async function measureLargeTopics(link: Link): Promise<Metric[]> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  const { client, close } = await startOwnServices(path.join(folder, 'app'), 'save')
  try {
    const searches = await measureSearches(client, link)
    return [...searches, ...(await measureFirstRows(client, link)), ...(await measureCommands(link, folder))]
  } finally {
    await close()
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

/** Reads until `isEnough` accepts the rows so far, or to the end. */
async function timeScan(
  { client, link }: { readonly client: AppClient; readonly link: Link },
  input: Omit<ScanInput, 'connectionId'>,
  isEnough: (keys: readonly string[]) => boolean,
) {
  const connectionId = await saveConnection(client, 'Far', { ...link, addresses: {} })
  await client.messages.prepare({ connectionId })
  const keys: string[] = []
  const progress: Extract<ScanEvent, { type: 'progress' }>[] = []
  const cost = await measure(link, async () => {
    for await (const event of client.messages.scan({ ...input, connectionId })) {
      if (event.type === 'progress') progress.push(event)
      if (event.type === 'records') keys.push(...event.records.map(({ key }) => key.text))
      if (isEnough(keys)) return
    }
  })
  await client.connections.remove({ connectionId })
  for (let sizeBytes = -1; sizeBytes !== link.countBytes(); await sleep(500)) sizeBytes = link.countBytes()
  return { ...cost, keys, progress: progress.at(-1) }
}

async function measureSearches(client: AppClient, link: Link): Promise<Metric[]> {
  const metrics: Metric[] = []
  const recent = orderAt(WEEK.recordCount - 5_000, WEEK)
  const jobs = [
    ['its key', WANTED, 'key', 12_000],
    ['its order number', WANTED, 'orderNumber', 3_000],
    ['its ULID', WANTED, 'eventId', 3_000],
    ['a record of the last hour, by an id without a hint', recent, 'paymentRef', 12_000],
  ] as const
  for (const [name, order, field, budget] of jobs) {
    reportProgress(name)
    const cost = await timeScan(
      { client, link },
      toSearch(WEEK.topic, order[field]),
      (keys) => keys.length > 0,
    )
    assert(cost.keys.join() === order.key, 'a search finds its record', { name })
    metrics.push(...toMetrics(`2 GB: ${name}`, cost, [budget]))
  }
  reportProgress('searches that find nothing')
  const absent = { ...toSearch(WEEK.topic, 'pay_0000000000000000'), budget: SHORT_BUDGET }
  const guessing = await timeScan({ client, link }, absent, () => false)
  const plain = await timeScan({ client, link }, { ...absent, likelyFirst: undefined }, () => false)
  const toShare = (sizeBytes = 0) => sizeBytes / guessing.sizeMb / 10_000
  const toRate = ({ elapsedMs, progress }: typeof plain) => (progress?.scannedBytes ?? 0) / elapsedMs / 1_000
  return [
    ...metrics,
    {
      metric: '2 GB: searched, of the bytes that crossed the link',
      unit: '%',
      value: toShare(guessing.progress?.scannedBytes),
    },
    {
      metric: '2 GB: counted by the status bar, of these bytes',
      unit: '%',
      value: toShare(guessing.progress?.fetchedBytes),
    },
    compareOnce([toRate(guessing), toRate(plain)], {
      metric: '2 GB: a search without a usable hint; the peer does not guess',
      unit: 'MB/s',
      budget: 0.95,
    }),
  ]
}

async function measureFirstRows(client: AppClient, link: Link): Promise<Metric[]> {
  const page = {
    ...toSearch(WIDE.topic, ''),
    filters: [],
    limit: 500,
    budget: undefined,
    likelyFirst: undefined,
  }
  const metrics: Metric[] = []
  for (const [name, count] of [
    ['the first rows', 1],
    [`${SCREEN_ROWS} rows`, SCREEN_ROWS],
  ] as const) {
    reportProgress(name)
    const cost = await timeScan({ client, link }, page, (keys) => keys.length >= count)
    assert(
      cost.keys[count - 1] === orderAt(WIDE.recordCount - count, WIDE).key,
      'the newest records come first',
    )
    metrics.push(...toMetrics(`1.1 GB: ${name}`, cost, [3_000, 20]))
  }
  return metrics
}

/** The commands run without the app, so their times include the start and the login. */
async function measureCommands(link: Link, folder: string): Promise<Metric[]> {
  const loupe = [process.execPath, path.resolve(import.meta.dirname, '../../dist/main/loupe.js')]
    .map(quote)
    .join(' ')
  const run = async (args: string, key: string) => {
    reportProgress(args)
    const command = `${loupe} ${args} -b ${link.bootstrap} --data-dir commands --format json > answer || test -s answer`
    const cost = await measure(link, () => timeCommand(command, folder))
    return { ...cost, answer: fs.readFileSync(path.join(folder, 'answer'), 'utf8'), key }
  }
  const last = await run(`consume ${WIDE.topic} --last 10`, orderAt(WIDE.recordCount - 10, WIDE).key)
  const traced = await run(`trace ${WANTED.key} --topic ${WEEK.topic}`, WANTED.paymentRef)
  for (const { answer, key } of [last, traced])
    assert(answer.includes(key), 'a command finds its record', { answer })
  return [
    ...toMetrics('1.1 GB: `consume --last 10`', last, [5_000, 20]),
    ...toMetrics('2 GB: `loupe trace` finds the key, and reads on to its limit', traced, []),
  ]
}

function toMetrics(
  metric: string,
  { elapsedMs, sizeMb }: { readonly elapsedMs: number; readonly sizeMb: number },
  [goalMs, goalMb]: readonly number[],
): Metric[] {
  return [
    { metric, unit: 'ms', value: elapsedMs, ...(goalMs && { budget: goalMs }) },
    { metric: `${metric}, bytes`, unit: 'MB', value: sizeMb, ...(goalMb && { budget: goalMb }) },
  ]
}
