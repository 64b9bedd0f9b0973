/**
 * Compares the waits in the window with those of the built checkout in `LOUPE_BENCH_BASELINE`: the first rows of a topic,
 * scrolling, and the launch. Each round starts the app anew, so its topic is the first that the app reads. Both builds are
 * launched unpackaged, in the Electron of `ELECTRON_OVERRIDE_DIST_PATH` or of this checkout, which needs a display.
 */
import fs from 'node:fs'
import path from 'node:path'
import { type Browser, chromium, type Page } from 'playwright'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { prepareElectronApp } from '../../e2e/old-runtimes/adapt-build.ts'
import { readBrokerAddress } from '../../e2e/ui/screens/local-cluster.ts'
import { waitForLocalCluster } from '../../e2e/ui/screens/shell.ts'
import { findElectron } from '../../electron/launcher/electron-runtime.ts'
import { CHROMIUM_FLAGS, findChromium, findKcat } from '../../scripts/test-runner/test-tools.ts'
import { KCAT_PRODUCE_ARGS, runProcess } from '../broker/kcat-load.ts'
import { asBaseline, compareRounds, runInTurns } from '../in-turns.ts'
import { BASELINE, type Build, readThreadCpuMs, withBuild, withLoupe } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'
import { measureOpening, SCROLL_STEPS, scrollGrid } from './app-page.ts'
import { compareLaunches } from './launch.bench.ts'

const ROUND_COUNT = 5
const TOPIC_COUNT = 100
const GROUP_COUNT = 10_000
const RECORD_COUNT = 500_000
const ORDERS_TOPIC = 'orders'
const CONCURRENT_COMMITS = 100
/** How long the user looks at the list of topics. */
const LOOK_MS = 2_500
const SETTLE_MS = 1_000
const TIMEOUT_MS = 60_000

type Row = Pick<Metric, 'metric' | 'unit'>

/** Each scene has its own cluster, because the samples of 10,000 groups would delay some reads of the topic and not others. */
interface Scene {
  readonly name: string
  readonly roundCount: number
  readonly rows: readonly Row[]
  readonly fill: (bootstrap: string, folder: string) => Promise<void>
  /** Returns a figure for each row. */
  readonly measure: (page: Page) => Promise<readonly number[]>
}

const listScrollRows = (what: string): Row[] => [
  { metric: `scrolling ${what}`, unit: 'frames/s' },
  { metric: `scrolling ${what}, CPU time of the browser per step`, unit: 'ms' },
]

const SCENES: readonly Scene[] = [
  {
    name: 'records',
    roundCount: ROUND_COUNT,
    rows: [{ metric: 'first rows of a topic', unit: 'ms' }, ...listScrollRows('records')],
    fill: produceOrders,
    measure: async (page) => {
      await measureOpening(page, 'topics', 'Topics')
      await page.waitForTimeout(LOOK_MS)
      const firstRowsMs = await measureOpening(page, `topics/${ORDERS_TOPIC}`, `Records of ${ORDERS_TOPIC}`)
      return [firstRowsMs, ...(await measureScrolling(page))]
    },
  },
  {
    name: 'groups',
    roundCount: Math.ceil(ROUND_COUNT / 2),
    rows: listScrollRows('10,000 groups'),
    fill: commitOffsets,
    measure: async (page) => {
      await measureOpening(page, 'groups', 'Consumer groups')
      return measureScrolling(page)
    },
  },
]

/** Returns null without a baseline, kcat, Chromium or Electron. */
export async function run(): Promise<readonly Metric[] | null> {
  const [baseline, executablePath] = [BASELINE, findChromium().path]
  if (baseline === undefined || executablePath === null || findKcat().path === null) return null
  const program = findElectron().executable
  if (program === null) return null
  return withBuild(async ({ checkout, folder }) => {
    const toBuilds = (name: string): [Build, Build] => [
      { checkout, folder: path.join(folder, name, 'own') },
      { checkout: path.resolve(baseline), folder: path.join(folder, name, 'peer') },
    ]
    const metrics: Metric[] = []
    const browser = await chromium.launch({ executablePath, args: [...CHROMIUM_FLAGS] })
    try {
      for (const scene of SCENES) metrics.push(...(await compareScene(browser, scene, toBuilds(scene.name))))
    } finally {
      await browser.close()
    }
    const [own, peer] = toBuilds('launch')
    const ownApp = await prepareElectronApp()
    const toSide = (build: Build) => ({
      ...build,
      program,
      appArguments: [build === own ? ownApp : build.checkout, '--'],
    })
    return [...metrics, ...(await compareLaunches([toSide(own), toSide(peer)], ROUND_COUNT))].map(asBaseline)
  })
}

async function compareScene(browser: Browser, scene: Scene, [own, peer]: [Build, Build]): Promise<Metric[]> {
  process.stdout.write(`  ${scene.name}: filling the cluster\n`)
  // The older build writes the data, which the newer one can open too.
  await withPage(browser, peer, async (page) => {
    const bootstrap = await readBrokerAddress(page)
    await withClient(bootstrap, createTopics)
    await scene.fill(bootstrap, path.dirname(peer.folder))
  })
  fs.cpSync(peer.folder, own.folder, { recursive: true })
  const options = { roundCount: scene.roundCount, warmUpCount: 0 }
  const rounds = await runInTurns([own, peer], options, async (build, round) => {
    const figures = await withPage(browser, build, scene.measure)
    const text = scene.rows.map(({ unit }, index) => `${figures[index]?.toFixed(1)} ${unit}`).join(', ')
    process.stdout.write(`  ${scene.name} ${round + 1}, ${path.basename(build.folder)}: ${text}\n`)
    return figures
  })
  return scene.rows.map((row, index) => compareRounds(rounds, (each) => each[index] ?? Number.NaN, row))
}

function withPage<Result>(browser: Browser, build: Build, use: (page: Page) => Promise<Result>) {
  // The app would open the last page again, at its scroll position.
  fs.rmSync(path.join(build.folder, 'workspace'), { recursive: true, force: true })
  return withLoupe(build, 'headless --headless --no-demo --brokers 1 --cluster-port=0', async (app) => {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } })
    try {
      page.setDefaultTimeout(TIMEOUT_MS)
      await page.goto(`${/http\S+/.exec(app.firstLine)?.[0]}`)
      await waitForLocalCluster(page)
      return await use(page)
    } finally {
      await page.close()
    }
  })
}

/** Returns the frames per second, and the CPU time. On a fast machine, only the latter differs, because frames end at 60. */
async function measureScrolling(page: Page): Promise<number[]> {
  const session = await page.context().browser()?.newBrowserCDPSession()
  const { processInfo = [] } = (await session?.send('SystemInfo.getProcessInfo')) ?? {}
  const readCpuMs = () => processInfo.reduce((sum, { id }) => sum + readThreadCpuMs({ pid: id }), 0)
  await page.waitForTimeout(SETTLE_MS)
  const beforeMs = readCpuMs()
  return [await scrollGrid(page), (readCpuMs() - beforeMs) / SCROLL_STEPS]
}

async function withClient(bootstrap: string, use: (client: KafkaClient) => Promise<unknown>): Promise<void> {
  const client = new KafkaClient({ bootstrapServers: [bootstrap], clientId: 'bench', runtime: systemRuntime })
  await use(client).finally(() => client.close())
}

const topicOf = (index: number) => `scale.team-${index % 10}.topic-${index % TOPIC_COUNT}`

function createTopics(client: KafkaClient): Promise<unknown> {
  const topics = Array.from({ length: TOPIC_COUNT }, (_, index) => ({
    name: topicOf(index),
    partitionCount: 1,
  }))
  return client.admin.createTopics(
    [{ name: ORDERS_TOPIC, partitionCount: 6 }, ...topics].map((topic) => ({
      ...topic,
      replicationFactor: 1,
    })),
  )
}

function commitOffsets(bootstrap: string): Promise<void> {
  return withClient(bootstrap, async ({ admin }) => {
    const commit = (index: number) =>
      admin.alterGroupOffsets(`scale-group-${index}`, [{ topic: topicOf(index), partition: 0, offset: 0 }])
    for (let start = 0; start < GROUP_COUNT; start += CONCURRENT_COMMITS)
      await Promise.all(Array.from({ length: CONCURRENT_COMMITS }, (_, index) => commit(start + index)))
  })
}

async function produceOrders(bootstrap: string, folder: string): Promise<void> {
  const lines = Array.from({ length: RECORD_COUNT }, (_, index) => {
    const customer = `c-${(index * 7_919) % 9_999}`
    return `${customer}|{"orderId":${index},"customer":"${customer}","totalCents":${(index * 104_729) % 90_000},"currency":"EUR"}\n`
  })
  const file = path.join(folder, 'orders.txt')
  fs.writeFileSync(file, lines.join(''))
  const args = ['-P', '-K', '|', '-z', 'lz4', ...KCAT_PRODUCE_ARGS, '-b', bootstrap, '-t', ORDERS_TOPIC]
  await runProcess('kcat', args, file)
}
