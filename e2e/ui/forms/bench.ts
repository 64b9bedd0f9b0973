/** The app under test, with the proxy in front of its page, and the clients that work behind the page's back. */
import type { Page } from '@playwright/test'
import { assert } from '#broker/base/assert'
import { type AppClient, contract } from '#contract'
import { createClient } from '#contract/client'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { connectToHost } from '../../../electron/host/web-socket-transport.ts'
import type { LoupeApp } from '../fixtures.ts'
import { clickAll, closeOtherTabs, goToRoute } from '../screens/shell.ts'
import { installPolls } from './polls.ts'
import { RpcProxy } from './rpc-proxy.ts'
import { StockClient } from './stock-client.ts'
import { expect, SLOW, STEP_TIMEOUT_MS } from './waits.ts'

export class Bench {
  readonly page: Page
  readonly dataDirectory: string
  readonly proxy = new RpcProxy()
  /** Sets up what no stock client can. */
  readonly client: AppClient
  /** The name of the objects of the current attempt. It replaces each `$` in a recipe. */
  name = ''
  downloadCount = 0
  #stock: StockClient | null = null

  constructor({ page, dataDirectory }: LoupeApp, client: AppClient) {
    this.page = page
    this.dataDirectory = dataDirectory
    this.client = client
    page.on('download', () => void (this.downloadCount += 1))
  }

  get stock(): StockClient {
    assert(this.#stock !== null, 'the stock client is connected')
    return this.#stock
  }

  /** Replaces `$` with the name, and `~` with the data directory. */
  expand(text: string): string {
    return text.replaceAll(/[$~]/g, (sign) => (sign === '$' ? this.name : this.dataDirectory))
  }

  /** Waits until all nodes of a local cluster run, and no operation on the cluster is under way. */
  async waitForCluster(connectionId = 'local'): Promise<LocalClusterStatus> {
    const read = () => this.client.localCluster.status({ connectionId })
    const describe = ({ state, connect, rollingRestart, removal, nodes }: LocalClusterStatus) =>
      connect === null ||
      rollingRestart?.endedAtMs === null ||
      removal?.endedAtMs === null ||
      nodes.some(({ isFenced }) => isFenced)
        ? `busy and ${state}`
        : state
    await expect.poll(async () => describe(await read()), SLOW).toBe('running')
    return read()
  }

  async waitForJobs(): Promise<void> {
    for await (const jobs of this.client.jobs.watch({}, { signal: AbortSignal.timeout(SLOW.timeout) }))
      if (jobs.every(({ state }) => state !== 'running')) return
  }

  /** Waits for the first local cluster, and gives the stock client its current addresses and login. */
  async connectStock(): Promise<void> {
    const status = await this.waitForCluster()
    const login = status.settings.isSecured ? await this.client.localCluster.adminPassword({}) : null
    this.#stock = new StockClient(status, login?.password ?? null)
  }
}

const benchesByPage = new WeakMap<Page, Bench>()

/** The tests that share an app also share its bench, so that the page is loaded again only once. */
export async function withBench(app: LoupeApp, use: (bench: Bench) => Promise<void>): Promise<void> {
  const { page } = app
  const bench = benchesByPage.get(page) ?? (await openBench(app))
  benchesByPage.set(page, bench)
  await use(bench)
  // A notice would stay on the screen during the next form.
  await page.getByRole('button', { name: 'Dismiss' }).evaluateAll(clickAll)
  await closeOtherTabs(page)
}

async function openBench(app: LoupeApp): Promise<Bench> {
  const { page } = app
  await expect(page).toHaveURL(/#\/./, SLOW)
  const token = await page.evaluate(() => sessionStorage.getItem('loupe.token') ?? '')
  const address = { port: Number(new URL(page.url()).port), token }
  const transport = await connectToHost(address)
  assert(transport !== null, 'the app is running')
  page.once('close', () => transport.close())
  const bench = new Bench(app, createClient(contract, transport).client)
  await bench.proxy.attach(page, address)
  await installPolls(page)
  await bench.client.settings.update({ hasSeenWelcome: true })
  await goToRoute(page, '#/activity')
  await Promise.all([page.reload(), bench.connectStock()])
  await page.locator('main h1').waitFor()
  // Chromium lays out a transparent page and sends it the clicks, but does not paint it.
  await page.evaluate(() => document.documentElement.style.setProperty('opacity', '0'))
  page.setDefaultTimeout(STEP_TIMEOUT_MS)
  return bench
}
