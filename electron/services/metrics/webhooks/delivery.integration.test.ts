/** The ends of incidents, refusals and the proxy, with mocks on the loopback. */
import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import net from 'node:net'
import path from 'node:path'
import { json } from 'node:stream/consumers'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { ConnectionId } from '#contract/values'
import { createHeadlessPlatform } from '../../../platform/headless/headless-platform.ts'
import { AlertManager } from '../alert-manager.ts'
import { defaultRules, MetricsSettings } from '../metrics-settings.ts'
import { UNREACHABLE_METRIC } from '../sample.ts'

const SOON = { timeout: scaleTimeout(10_000), interval: 5 }
const connectionId = ConnectionId.parse('far')
const context = { signal: new AbortController().signal }
const RULES = defaultRules(connectionId)
  .filter(({ metric }) => ['offline_partitions', UNREACHABLE_METRIC].includes(metric))
  .map((rule) => ({ ...rule, forMs: 0 }))

/** The alerts of an app that can be started again. */
class App {
  readonly dataDirectory = createTemporaryFolder()
  readonly clock = new ManualClock()
  readonly notify = vi.fn()
  isRemoved = false
  #closing = new AbortController()
  settings = new MetricsSettings(this.dataDirectory, silentLogger)
  manager = this.#open()

  constructor() {
    this.settings.update(connectionId, { rules: RULES })
    onTestFinished(() => this.#closing.abort())
  }

  restart(): void {
    this.#closing.abort()
    this.#closing = new AbortController()
    this.settings = new MetricsSettings(this.dataDirectory, silentLogger)
    this.manager = this.#open()
    void this.manager.webhooks.resume()
  }

  set(input: Omit<Parameters<AlertManager['service']['setWebhook']>[0], 'connectionId'>) {
    return this.manager.service.setWebhook({ connectionId, ...input }, context)
  }

  check(values: Readonly<Record<string, number>>, metric = 'offline_partitions'): void {
    const samples = Object.entries(values).map(([item, value]) => ({ metric, node: '', item, value }))
    this.manager.check(connectionId, samples, this.clock.nowMs())
  }

  /** Lets the time pass until `read` gives the expected result. */
  poll<Result>(read: () => Result) {
    return expect.poll(() => (this.clock.advance(60_000), read()), SOON)
  }

  #open(): AlertManager {
    const { dataDirectory, settings, clock, notify } = this
    return new AlertManager({
      settings,
      platform: { ...createHeadlessPlatform({ dataDirectory, notice: null }), notify },
      clock,
      logger: silentLogger,
      connectionNameOf: () => (this.isRemoved ? null : 'Far'),
      signal: this.#closing.signal,
    })
  }
}

async function listen(server: http.Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return (server.address() as net.AddressInfo).port // a TCP server
}

async function startReceiver(answer: (body: Record<string, string>) => number): Promise<string> {
  const server = http.createServer((request, response) =>
    json(request).then(
      (body) => response.writeHead(answer(body as Record<string, string>)).end(), // the tests read only texts
      () => response.destroy(), // the app has closed
    ),
  )
  return `http://127.0.0.1:${await listen(server)}`
}

it.each(listSeeds(8))('leaves exactly the firing alerts open in PagerDuty (seed %i)', async (seed) => {
  const [app, random] = [new App(), new SeededRandom(seed)]
  const open = new Set<string>()
  let isDown = false
  const url = await startReceiver(({ routing_key: service, dedup_key: key, event_action: action }) => {
    // PagerDuty can take a trigger whose answer is lost.
    if (action === 'trigger') open.add(`${service} ${key}`)
    else if (!isDown) open.delete(`${service} ${key}`)
    return isDown ? 503 : 202
  })
  const save = (routingKey: string) => app.set({ url, kind: 'pagerDuty', routingKey })
  const whenAttempted = () =>
    vi.waitUntil(
      () => app.manager.webhooks.isIdle(connectionId) || app.manager.webhooks.describe(connectionId)?.problem,
      SOON,
    )
  await save('first')
  for (let step = 0; step < 14; step += 1) {
    const choice = random.below(10)
    if (choice < 5) app.check({ a: random.below(2), b: random.below(2) })
    else if (choice < 7) isDown = !isDown
    else if (choice === 7) app.restart()
    else if (choice === 8) await app.set({ url: null })
    else
      await save(random.below(2) === 0 ? 'first' : 'second').catch((error: unknown) =>
        expect([isDown, String(error)]).toEqual([true, expect.stringContaining('503')]),
      )
    app.clock.advance(random.below(4) === 0 ? 7_200_000 : 1)
    await whenAttempted()
  }
  isDown = false
  await save('first')
  app.check({ a: 0, b: 0 })
  app.check({ c: 1 })
  await app.poll(() => [...open].map((name) => name.split(' ')[0])).toEqual(['first'])
  await whenAttempted()
  isDown = true
  app.isRemoved = true
  app.manager.handleChange(connectionId)
  await app.manager.whenRemoved
  app.restart()
  isDown = false
  await app.poll(() => open.size).toBe(0)
  const readFile = () => fs.readFileSync(path.join(app.dataDirectory, 'incidents.json'), 'utf8')
  await app.poll(() => JSON.parse(readFile())).toEqual({ version: 0, data: [] })
})

it("repeats a message while the proxy of a team's own receiver answers 404", async () => {
  const app = new App()
  let [missCount, postCount] = [0, 0]
  const url = await startReceiver(() => (++postCount <= missCount ? 404 : 204))
  await app.set({ url, kind: 'json' })
  ;[missCount, postCount] = [6, 0]
  app.check({ a: 1 })
  await app.poll(() => postCount).toBe(7)
  await app
    .poll(() => app.manager.webhooks.describe(connectionId))
    .toMatchObject({ isStopped: false, problem: null })
})

it('stops posting to a deleted webhook of a chat, also after a restart', async () => {
  const app = new App()
  let [status, postCount] = [204, 0]
  const url = await startReceiver(() => ((postCount += 1), status))
  await app.set({ url, kind: 'discord' })
  ;[status, postCount] = [404, 0]
  app.check({ a: 1 })
  app.check({ a: 0, b: 1 })
  const stopped = { isStopped: true, problem: expect.stringContaining('404') }
  await app.poll(() => app.manager.webhooks.describe(connectionId)).toMatchObject(stopped)
  expect(app.notify).toHaveBeenLastCalledWith(expect.objectContaining({ title: 'The webhook has stopped' }))
  app.restart()
  app.check({ b: 0, c: 1 })
  expect([postCount, app.manager.webhooks.isIdle(connectionId)]).toEqual([1, true])
  status = 204
  await app.set({})
  // The test, and the alert that fires.
  await app.poll(() => postCount).toBe(3)
  expect(app.manager.webhooks.describe(connectionId)).toMatchObject({ isStopped: false, problem: null })
})

it('posts that the cluster does not answer only on request, or to a webhook of 0.6.0', async () => {
  const app = new App()
  const names: unknown[] = []
  const url = await startReceiver(({ status, name }) => (status === 'firing' && names.push(name), 200))
  const fireBoth = async () => {
    for (const value of [1, 0]) app.check({ '': value }, UNREACHABLE_METRIC)
    for (const value of [1, 0]) app.check({ '': value })
    await vi.waitUntil(() => app.manager.webhooks.isIdle(connectionId), SOON)
    return names.splice(0)
  }
  const both = ['Cluster does not answer', 'Offline partitions']
  await app.set({ url })
  expect(await fireBoth()).toEqual(['Offline partitions'])
  expect(app.notify).toHaveBeenCalledWith(expect.objectContaining({ body: 'Loupe cannot reach Far.' }))
  await app.set({ postsUnreachable: true })
  expect(await fireBoth()).toEqual(both)
  const { kind, host, encryptedUrl } = app.settings.get(connectionId).webhook ?? expect.fail('no webhook')
  app.settings.update(connectionId, { webhook: { kind, host, encryptedUrl } })
  app.restart()
  expect(await fireBoth()).toEqual(both)
  await app.set({})
  expect(await fireBoth()).toEqual(both)
})

it('posts through the proxy of the environment, and names a proxy that refuses', async () => {
  const app = new App()
  const statuses: unknown[] = []
  const { port } = new URL(await startReceiver(({ status }) => (statuses.push(status), 200)))
  const targets: unknown[] = []
  const proxy = http.createServer().on('connect', ({ url, headers }, socket) => {
    targets.push(url)
    socket.on('error', () => socket.destroy())
    if (headers['proxy-authorization'] !== `Basic ${btoa('ann:secret')}` || url?.endsWith(':443'))
      return void socket.end('HTTP/1.1 403 Forbidden\r\n\r\n')
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    socket.pipe(net.connect(Number(port), '127.0.0.1').on('error', () => socket.destroy())).pipe(socket)
  })
  const address = `127.0.0.1:${await listen(proxy)}`
  onTestFinished(() => void vi.unstubAllEnvs())
  for (const name of ['http_proxy', 'https_proxy']) vi.stubEnv(name, `http://ann:secret@${address}`)
  vi.stubEnv('no_proxy', 'other.invalid')
  await app.set({ url: 'http://hooks.invalid/token' })
  app.check({ a: 1 })
  await expect.poll(() => statuses, SOON).toEqual(['test', 'firing'])
  await expect(app.set({ url: 'https://hooks.invalid/token' })).rejects.toThrow(
    `hooks.invalid cannot be reached: The proxy ${address} could not connect to hooks.invalid:443: HTTP status 403 Forbidden.`,
  )
  expect(targets).toEqual(['hooks.invalid:80', 'hooks.invalid:80', 'hooks.invalid:443'])
})
