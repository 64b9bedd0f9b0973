import { once } from 'node:events'
import http from 'node:http'
import type net from 'node:net'
import { json } from 'node:stream/consumers'
import { expect, it, onTestFinished, vi } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { ConnectionId } from '#contract/values'
import { createHeadlessPlatform } from '../../platform/headless/headless-platform.ts'
import { AlertManager } from './alert-manager.ts'
import { MetricsSettings } from './metrics-settings.ts'
import { UNREACHABLE_METRIC } from './sample.ts'

async function startManager(server: http.Server) {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const { port } = server.address() as net.AddressInfo // a TCP server
  const [dataDirectory, clock, notify] = [createTemporaryFolder(), new ManualClock(), vi.fn()]
  const settings = new MetricsSettings(dataDirectory, silentLogger)
  const manager = new AlertManager({
    settings,
    platform: { ...createHeadlessPlatform({ dataDirectory, notice: null }), notify },
    clock,
    logger: silentLogger,
    connectionNameOf: String,
    signal: new AbortController().signal,
  })
  const [connectionId, options] = [ConnectionId.parse('far'), { signal: new AbortController().signal }]
  settings.update(connectionId, {
    rules: settings.get(connectionId).rules.map((rule) => ({ ...rule, forMs: 0 })),
  })
  return { manager, clock, notify, port, connectionId, options }
}

it('sends a firing alert again after an outage of a webhook with a login, until it arrives', async () => {
  const statuses = [200, 503, 503, 503, 200]
  const login = `Basic ${btoa('ops:p@ss%')}`
  const server = http.createServer(({ headers }, response) =>
    response.writeHead(headers.authorization === login ? (statuses.shift() ?? 200) : 401).end(),
  )
  const { manager, clock, notify, port, connectionId, options } = await startManager(server)
  await manager.service.setWebhook(
    { connectionId, url: `http://ops:p%40ss%@127.0.0.1:${port}`, postsUnreachable: true },
    options,
  )
  manager.check(connectionId, [{ metric: UNREACHABLE_METRIC, node: '', item: '', value: 1 }], clock.nowMs())
  await vi.waitFor(async () => {
    clock.advance(30_000)
    expect(statuses).toEqual([])
    expect((await manager.service.listAlerts({ connectionId }, options)).webhook?.problem).toBeNull()
  }, 10_000)
  expect(notify).toHaveBeenCalledOnce()
})

it('resolves its alerts in PagerDuty when the webhook is replaced or removed, but not when it is saved again', async () => {
  const events: string[] = []
  const server = http.createServer(async (request, response) => {
    const event = (await json(request)) as Record<string, string> // an event of PagerDuty
    events.push(`${event['routing_key']} ${event['event_action']} ${event['dedup_key']}`)
    response.writeHead(202).end()
  })
  const { manager, clock, port, connectionId, options } = await startManager(server)
  const save = (routingKey: string, url: string | null = `http://127.0.0.1:${port}`) =>
    manager.service.setWebhook(
      { connectionId, url, kind: 'pagerDuty', routingKey, postsUnreachable: true },
      options,
    )
  await save('old')
  manager.check(connectionId, [{ metric: UNREACHABLE_METRIC, node: '', item: '', value: 1 }], clock.nowMs())
  await expect.poll(() => events.length).toBe(3)
  const key = events[2]?.split(' ')[2] ?? ''
  const listEvents = () =>
    events.filter((event) => event.endsWith(key)).map((event) => event.replace(` ${key}`, ''))
  await save('old')
  await expect.poll(listEvents).toEqual(['old trigger', 'old trigger'])
  await save('new')
  await expect.poll(() => listEvents().slice(2)).toEqual(['old resolve', 'new trigger'])
  await save('', null)
  expect(listEvents().slice(4)).toEqual(['new resolve'])
})
