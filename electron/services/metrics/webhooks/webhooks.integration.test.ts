/** Alertmanager is the real program. The other receivers are mocks of what their documentation requires. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import type net from 'node:net'
import path from 'node:path'
import { json } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import { z } from 'zod'
import { ManualClock } from '#broker/base/clock'
import { silentLogger } from '#broker/base/logger'
import { skipUnless } from '#broker/testing/requirements'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { ConnectionId } from '#contract/values'
import { findWebhookKind } from '#logic/health/webhook-kind'
import { createHeadlessPlatform } from '../../../platform/headless/headless-platform.ts'
import { AlertManager } from '../alert-manager.ts'
import { MetricsSettings } from '../metrics-settings.ts'

const ALERTMANAGER = 'prometheus-alertmanager'
const SOON = { timeout: scaleTimeout(15_000) }
const connectionId = ConnectionId.parse('far')
const context = { signal: new AbortController().signal }
const GROUP = 'prod.__billing__.<!channel> <users/all> @everyone [a](b) ```'
const RULE = {
  id: 'lag',
  name: 'Lag & delay',
  metric: 'brokers',
  item: '',
  comparison: 'above',
  threshold: 0,
  forMs: 0,
  severity: 'critical',
  isEnabled: true,
  silencedUntilMs: 0,
} as const

function openAlerts() {
  const [dataDirectory, clock, closing] = [createTemporaryFolder(), new ManualClock(), new AbortController()]
  clock.advance(Date.now() - clock.nowMs())
  onTestFinished(() => closing.abort())
  const settings = new MetricsSettings(dataDirectory, silentLogger)
  settings.update(connectionId, { rules: [RULE] })
  const manager = new AlertManager({
    settings,
    platform: createHeadlessPlatform({ dataDirectory, notice: null }),
    clock,
    logger: silentLogger,
    connectionNameOf: () => 'Production',
    signal: closing.signal,
  })
  return {
    clock,
    dataDirectory,
    service: manager.service,
    check: (values: Record<string, number>) =>
      manager.check(
        connectionId,
        Object.entries(values).map(([item, value]) => ({ metric: RULE.metric, node: '', item, value })),
        clock.nowMs(),
      ),
    readProblem: async () => (await manager.service.listAlerts({ connectionId }, context)).webhook?.problem,
  }
}

async function listen(answer: (body: unknown) => [number, Record<string, string>?]): Promise<string> {
  const server = http.createServer(async (request, response) => {
    const [status, headers] = answer(await json(request))
    response.writeHead(status, headers).end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return `http://127.0.0.1:${(server.address() as net.AddressInfo).port}` // a TCP server
}

it.for([
  ['https://hooks.slack.com/services/T0/B0/x', 'slack'],
  ['https://prod-12.westeurope.logic.azure.com:443/workflows/1/triggers/manual/paths/invoke?sig=x', 'teams'],
  [
    'https://default1.0c.environment.api.powerplatform.com/powerautomate/automations/direct/workflows/1',
    'teams',
  ],
  ['https://canary.discord.com/api/webhooks/1/x', 'discord'],
  ['https://discord.com/api/webhooks/1/x/slack', 'slack'],
  ['https://chat.googleapis.com/v1/spaces/A/messages?key=k&token=t', 'googleChat'],
  ['https://events.eu.pagerduty.com/v2/enqueue', 'pagerDuty'],
  ['http://monitoring.example.com:9093', 'alertmanager'],
  ['https://example.com/am/api/v2/alerts', 'alertmanager'],
  ['https://notdiscord.com/hook', 'json'],
] as const)('takes %s for %s', ([address, kind]) => expect(findWebhookKind(address)).toBe(kind))

const TextRuns = z.array(
  z.object({ inlines: z.tuple([z.object({ type: z.literal('TextRun'), text: z.string() })]) }),
)
/** Each schema returns the text that a reader sees, and refuses what would mention somebody. */
const CHATS = {
  slack: z
    .object({ text: z.string().regex(/^[^<>]*$/), mrkdwn: z.literal(false) })
    .transform(({ text }) => text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&')),
  discord: z
    .object({ content: z.string().max(2_000), allowed_mentions: z.object({ parse: z.tuple([]) }) })
    .refine(({ content }) => !/[*_`<[]/.test(content.replace(/\\./g, '')))
    .transform(({ content }) => content.replace(/\\(.)/g, '$1')),
  googleChat: z
    .strictObject({
      text: z
        .string()
        .max(4_096)
        .regex(/^```[^`]*```$/),
    })
    .refine(({ text }) => !text.includes('<users/'))
    .transform(({ text }) => text.slice(3, -3).replaceAll('\u200B', '').replaceAll("'", '`')),
  teams: z
    .object({
      type: z.literal('message'),
      attachments: z.tuple([
        z.object({
          contentType: z.literal('application/vnd.microsoft.card.adaptive'),
          content: z.object({ type: z.literal('AdaptiveCard'), version: z.string(), body: TextRuns }),
        }),
      ]),
    })
    .transform(({ attachments }) =>
      attachments[0].content.body.map(({ inlines }) => inlines[0].text).join('. '),
    ),
}

it.for(Object.keys(CHATS) as (keyof typeof CHATS)[])(
  'shows names as text in %s, also very long ones',
  async (kind) => {
    const texts: string[] = []
    const url = await listen((body) => {
      const { data } = CHATS[kind].safeParse(body)
      return [data === undefined ? 400 : texts.push(data) && 200]
    })
    const { service, check } = openAlerts()
    await service.setWebhook({ connectionId, url, kind }, context)
    check({ [GROUP]: 1 })
    check({ [GROUP]: 0 })
    check({ ['long.'.repeat(1_000)]: 1 })
    await expect
      .poll(() => texts.slice(1), SOON)
      .toEqual([
        `Critical: Lag & delay. Production, ${GROUP}: 1`,
        `Resolved: Lag & delay. Production, ${GROUP} is within the threshold again.`,
        expect.stringMatching(/long.*…$/),
      ])
  },
)

it('opens an incident in PagerDuty for each series, and resolves it, also during a silence', async () => {
  const Event = z.object({
    routing_key: z.literal('R0UTING'),
    dedup_key: z.string().max(255),
    event_action: z.enum(['trigger', 'resolve']),
    payload: z
      .object({ summary: z.string().max(1_024), source: z.string(), severity: z.string() })
      .optional(),
  })
  const incidents = new Map<string, string | undefined>()
  const url = await listen((body) => {
    const { data } = Event.safeParse(body)
    if (data?.event_action === 'trigger') incidents.set(data.dedup_key, data.payload?.summary)
    else if (data) incidents.delete(data.dedup_key)
    return [data ? 202 : 400]
  })
  const { service, check, clock, dataDirectory } = openAlerts()
  await expect(service.setWebhook({ connectionId, url, kind: 'pagerDuty' }, context)).rejects.toThrow(
    'integration key',
  )
  await service.setWebhook({ connectionId, url, kind: 'pagerDuty', routingKey: 'R0UTING' }, context)
  expect(incidents.size).toBe(0)
  expect(fs.readFileSync(path.join(dataDirectory, 'metrics.json'), 'utf8')).not.toContain('R0UTING')
  check({ a: 2, b: 1 })
  check({ a: 0, b: 1 })
  await expect.poll(() => [...incidents.values()], SOON).toEqual(['Critical: Lag & delay. Production, b: 1'])
  await service.saveRule(
    { connectionId, rule: { ...RULE, silencedUntilMs: clock.nowMs() + 60_000 } },
    context,
  )
  check({ b: 0 })
  await expect.poll(() => incidents.size, SOON).toBe(0)
})

it('waits as long as Retry-After says, and then still delivers the end of an alert', async () => {
  const { service, check, clock, readProblem } = openAlerts()
  const attempts: [unknown, number][] = []
  const startMs = clock.nowMs()
  const url = await listen((body) => {
    attempts.push([z.object({ status: z.string() }).parse(body).status, clock.nowMs() - startMs])
    return attempts.length === 3 ? [429, { 'retry-after': '90' }] : [200]
  })
  await service.setWebhook({ connectionId, url }, context)
  check({ a: 1 })
  check({ a: 0 })
  await expect.poll(readProblem, SOON).toContain('429')
  clock.advance(89_000)
  check({ a: 1 })
  await new Promise((resolve) => setTimeout(resolve, 50))
  clock.advance(1_000)
  await expect
    .poll(() => attempts.slice(2), SOON)
    .toEqual([
      ['resolved', 0],
      ['resolved', 90_000],
      ['firing', 90_000],
    ])
  await expect.poll(readProblem, SOON).toBeNull()
})

const hasAlertmanager = spawnSync(ALERTMANAGER, ['--version']).status === 0
it(
  'keeps an alert alive in Alertmanager until it ends',
  skipUnless(hasAlertmanager, `${ALERTMANAGER} is not on the PATH`),
  async () => {
    const folder = createTemporaryFolder()
    fs.writeFileSync(path.join(folder, 'config.yml'), 'route: {receiver: none}\nreceivers: [{name: none}]\n')
    const flags = [
      '--config.file=config.yml',
      '--storage.path=.',
      '--cluster.listen-address=',
      '--web.listen-address=127.0.0.1:0',
    ]
    const server = spawn(ALERTMANAGER, flags, { cwd: folder })
    onTestFinished(async () => {
      if (server.kill()) await once(server, 'exit')
    })
    let log = ''
    server.stderr.on('data', (chunk) => (log += chunk))
    const readUrl = () => /address=(127\.0\.0\.1:[1-9]\d*)/.exec(log)?.[1]
    await expect.poll(readUrl, SOON).toBeDefined()
    const url = `http://${readUrl()}`
    const Alerts = z.array(z.object({ labels: z.record(z.string(), z.string()), endsAt: z.string() }))
    const listActive = async () =>
      Alerts.parse(
        await (
          await fetch(`${url}/api/v2/alerts?filter=rule=lag`, { headers: { connection: 'close' } })
        ).json(),
      )
    const { service, check, clock, readProblem } = openAlerts()
    await expect(service.setWebhook({ connectionId, url, kind: 'json' }, context)).rejects.toThrow(
      'HTTP status 4',
    )
    await service.setWebhook({ connectionId, url: `${url}/#/alerts`, kind: 'alertmanager' }, context)
    check({ [GROUP]: 2, b: 1 })
    check({ [GROUP]: 2, b: 0 })
    const labels = { alertname: RULE.name, severity: 'critical', cluster: 'Production', subject: GROUP }
    await expect.poll(listActive, SOON).toMatchObject([{ labels }])
    const endsAtMs = Date.parse((await listActive())[0]?.endsAt ?? '')
    clock.advance(60_000)
    const checkAndReadEnd = async () => {
      check({ [GROUP]: 3 })
      return Date.parse((await listActive())[0]?.endsAt ?? '')
    }
    await expect.poll(checkAndReadEnd, SOON).toBe(endsAtMs + 60_000)
    expect(await readProblem()).toBeNull()
  },
)
