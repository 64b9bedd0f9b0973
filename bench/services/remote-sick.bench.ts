/**
 * Measures everyday jobs on Apache Kafka while one of three brokers does not answer, beside the same jobs on the healthy
 * cluster. It fails if a result differs from the healthy one without saying so. It takes about five minutes.
 */
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Page } from 'playwright'
import type { AppClient } from '#contract'
import type { ConnectionId } from '#contract/values'
import { goToRoute } from '../../e2e/ui/screens/shell.ts'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { saveConnection } from '../../electron/testing/rights/shared-cluster.ts'
import type { Metric } from '../metric.ts'
import { reportProgress } from '../progress.ts'
import { measureInApp } from '../window/app-page.ts'
import { COMMITTED_COUNT, startSickKafka, TOPIC, USER } from './sick-kafka.ts'

const SCRIPT = path.resolve(import.meta.dirname, '../../dist/main/loupe.js')
const SETTLE_MS = 10_000
const COUNTING_MS = 30_000

/** `lineCount` is that of a complete result. The other jobs name what only the silent broker knows. */
const JOBS = [
  { name: 'consume', args: ['consume', TOPIC, '--print', '%p %o %k\n'], lineCount: COMMITTED_COUNT },
  {
    name: 'a search',
    args: ['consume', TOPIC, '--filter', 'total = 96', '--print', '%p %o %k\n'],
    lineCount: 122,
  },
  {
    name: 'a SQL count',
    args: ['sql', `select count(*), sum(total) from "${TOPIC}"`, '--format', 'csv', '--no-header'],
    lineCount: 1,
  },
  {
    name: 'a trace',
    args: ['trace', 'order-300042', '--format', 'json'],
    missing: /"key": "order-300042".*groups of broker 2/s,
  },
  {
    name: 'groups list',
    args: ['groups', 'list', '--format', 'csv'],
    missing: /The groups of broker 2 are missing/,
  },
  { name: 'health', args: ['health'], missing: /Broker 2 has not answered this computer since/ },
] as const

interface Outcome {
  readonly durationMs: number
  readonly lines: readonly string[]
  readonly text: string
}

export function run(): Promise<readonly Metric[] | null> {
  if (!process.env['LOUPE_KAFKA_CLASSPATH']) return Promise.resolve(null)
  return measureInApp(async (page, _, appFolder) => {
    const resources = new AsyncDisposableStack()
    try {
      const { link, ports } = await startSickKafka(resources)
      const { client } = resources.adopt(await openBackend(appFolder, 'read'), (each) => void each.close())
      const connectionId = await saveConnection(client, 'Far', { ...link, addresses: {} }, USER)
      const commandFolder = path.join(appFolder, 'commands')
      const backend = await openBackend(commandFolder, 'save')
      await saveConnection(backend.client, 'Far', { ...link, addresses: {} }, USER).finally(() =>
        backend.close(),
      )
      const measure = async () => ({
        requestCount: await countRequests(page, client, connectionId),
        alone: await runJobs(commandFolder),
        inApp: await runJobs(appFolder),
      })
      reportProgress('warming up')
      await runJobs(appFolder)
      reportProgress('the healthy cluster')
      const healthy = await measure()
      reportProgress('broker 2 is silent')
      link.silentPorts.add(ports[1] ?? 0)
      const sick = await measure()
      return [
        ...compare('without the app', [healthy.alone, sick.alone], 5_000),
        ...compare('with the app', [healthy.inApp, sick.inApp], 1_000),
        { metric: 'The Overview, healthy', unit: 'requests/min', value: healthy.requestCount },
        {
          metric: 'The Overview, one broker silent',
          unit: 'requests/min',
          value: sick.requestCount,
          budget: healthy.requestCount,
        },
      ]
    } finally {
      await resources.disposeAsync()
    }
  })
}

async function countRequests(page: Page, client: AppClient, connectionId: ConnectionId): Promise<number> {
  await goToRoute(page, `/c/${connectionId}/overview`)
  const readCount = async () => {
    for await (const { total } of client.connections.traffic({ connectionId })) return total.requestCount
    return Number.NaN
  }
  await sleep(SETTLE_MS)
  const countBefore = await readCount()
  await sleep(COUNTING_MS)
  return Math.round(((await readCount()) - countBefore) * (60_000 / COUNTING_MS))
}

async function runJobs(folder: string): Promise<Outcome[]> {
  const outcomes: Outcome[] = []
  for (const { args } of JOBS) {
    const startedAtMs = performance.now()
    const [stdout, stderr] = await new Promise<[string, string]>((resolve) =>
      execFile(
        process.execPath,
        [SCRIPT, ...args, '--connection', 'Far', '--data-dir', folder],
        { maxBuffer: 2 ** 26, timeout: 180_000 },
        (_error, ...output) => resolve(output), // an incomplete result has the exit code 1
      ),
    )
    const lines = stdout.split('\n').filter(Boolean).sort()
    outcomes.push({ durationMs: performance.now() - startedAtMs, lines, text: stdout + stderr })
  }
  return outcomes
}

function compare(way: string, [healthy, sick]: readonly [Outcome[], Outcome[]], budgetMs: number): Metric[] {
  return JOBS.flatMap((job, index): Metric[] => {
    const [before, after] = [healthy[index], sick[index]]
    assert(before !== undefined && after !== undefined)
    if ('lineCount' in job) assert.equal(before.lines.length, job.lineCount, before.text.slice(0, 500))
    if ('missing' in job) assert.match(after.text, job.missing)
    else assert.deepEqual(after.lines, before.lines, `${job.name}: ${after.text.slice(-500)}`)
    const healthyMs = Math.round(before.durationMs)
    return [
      { metric: `${job.name}, ${way}, healthy`, unit: 'ms', value: healthyMs },
      {
        metric: `${job.name}, ${way}, one broker silent`,
        unit: 'ms',
        value: Math.round(after.durationMs),
        budget: healthyMs + budgetMs,
      },
    ]
  })
}
