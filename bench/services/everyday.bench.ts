/**
 * Times the everyday jobs of the command, of MCP and of the window beside plain scripts, on a small and a large cluster.
 * Apache Kafka, and the registry and Connect of a Loupe cluster, are 80 ms and 50 Mbit/s away. Each job starts cold, and runs once.
 * `LOUPE_JOBS` selects jobs by a pattern, and `LOUPE_BENCH_TOPICS` sets the sizes.
 */

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { assert } from '#broker/base/assert'
import { describeError } from '#broker/base/logger'
import { MIB, MINUTE_MS } from '#broker/base/units'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { goToRoute, waitForLocalCluster } from '../../e2e/ui/screens/shell.ts'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import {
  AUTHORIZER_CONFIGS,
  type ClusterSize,
  fillCluster,
} from '../../electron/testing/everyday/fill-cluster.ts'
import {
  CONNECTION,
  type Facts,
  isSelected,
  type Job,
  type JobServers,
  listJobs,
  prepareJobs,
  saveJobConnection,
  toArguments,
  writeJobFiles,
} from '../../electron/testing/everyday/jobs.ts'
import { withLocalCluster } from '../../electron/testing/everyday/with-local-cluster.ts'
import { startFarLink, VPN } from '../far-link.ts'
import { compareOnce } from '../in-turns.ts'
import { CHECKOUT } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'
import { reportProgress } from '../progress.ts'
import { measureInApp, measureMs } from '../window/app-page.ts'
import { OTHER_CONNECTION, PAGE_JOBS, timePage } from './everyday-pages.ts'
import { startFarCluster } from './far-searches.ts'

const TOPIC_COUNTS = (process.env['LOUPE_BENCH_TOPICS'] ?? '200,2000').split(',').map(Number)
const PYTHON = process.env['LOUPE_CONFLUENT_PYTHON']
const LOUPE = path.join(CHECKOUT, 'dist/main/loupe.js')
/** A job meets its goal within this time, or within twice the time of its plain script. */
const GOAL_MS = 2_000
const FIRST_CONTENT_GOAL_MS = 1_000
const LIMITS = { timeout: 120_000, maxBuffer: 512 * MIB }

type AddRow = (name: string, elapsedMs: number, facts: Facts) => Promise<void>

export async function run(): Promise<readonly Metric[] | null> {
  if (!process.env['LOUPE_KAFKA_CLASSPATH'] || !PYTHON) return null
  const metrics: Metric[] = []
  for (const topicCount of TOPIC_COUNTS)
    metrics.push(
      ...(await measureSize(
        {
          topicCount,
          recordCount: 100_000,
          recordAgeMs: 10 * MINUTE_MS,
          schemaIdCount: Math.min(200, 0.9 * topicCount),
        },
        PYTHON,
      )),
    )
  return metrics
}

async function measureSize(size: ClusterSize, python: string): Promise<Metric[]> {
  await using resources = new AsyncDisposableStack()
  const servers = await startServers(resources, size)
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  resources.defer(() => fs.rmSync(folder, { recursive: true, force: true }))
  const metrics: Metric[] = []
  const plainTimes = new Map<Facts, number>()
  const addRow: AddRow = async (name, elapsedMs, facts) => {
    const args = [
      path.join(import.meta.dirname, 'everyday-plain.py'),
      facts,
      servers.bootstrap,
      servers.registryUrl,
      servers.connectUrl,
    ]
    const plainMs =
      plainTimes.get(facts) ??
      (await measureMs(async () => {
        await promisify(execFile)(python, args, LIMITS)
      }))
    plainTimes.set(facts, plainMs)
    process.stdout.write(
      `${name}: ${Math.round(elapsedMs)} ms, and the plain script ${Math.round(plainMs)} ms\n`,
    )
    const budget = Math.max(2, Math.round((10 * GOAL_MS) / plainMs) / 10)
    metrics.push(
      compareOnce([elapsedMs, plainMs], { metric: `${size.topicCount} topics: ${name}`, unit: 'ms', budget }),
    )
  }
  /** The other jobs are still worth their time. */
  const noteFailure =
    ({ name }: Pick<Job, 'name'>) =>
    (error: unknown) => {
      process.stderr.write(`${name}: ${describeError(error)}\n`)
      process.exitCode = 1
      metrics.push({
        metric: `${size.topicCount} topics: ${name} has failed`,
        unit: 'items',
        value: 1,
        budget: 0,
      })
      return null
    }
  const pageJobs = PAGE_JOBS.map((job) => ({ ...job, name: `window: ${job.name}` })).filter(isSelected)
  if (pageJobs.length > 0)
    await measureInApp(async (page, _, dataDirectory) => {
      const { client } = resources.adopt(await openBackend(dataDirectory, 'read'), async (each) => {
        await each.close()
      })
      for (const job of pageJobs) {
        const connectionId = await saveJobConnection(client, servers)
        const otherId = job.route.includes(OTHER_CONNECTION)
          ? await saveJobConnection(client, servers, 'Other')
          : null
        const route = job.route.replace(OTHER_CONNECTION, otherId ?? '')
        await page.reload() // the window then has the connection, and no data
        await waitForLocalCluster(page)
        const times = await timePage(page, connectionId, { ...job, route }).catch(noteFailure(job))
        await goToRoute(page, '#/c/local/topics')
        await client.connections.remove({ connectionId })
        if (otherId !== null) await client.connections.remove({ connectionId: otherId })
        if (times === null) continue
        await addRow(job.name, times.doneMs, job.facts)
        metrics.push({
          metric: `${size.topicCount} topics: ${job.name}, first content`,
          unit: 'ms',
          value: times.firstMs,
          budget: FIRST_CONTENT_GOAL_MS,
        })
      }
      return []
    })
  await prepareJobs(folder, servers)

  writeJobFiles(folder, size)
  for (const job of listJobs(size)) {
    const elapsedMs = await (job.needsLocalCluster
      ? withLocalCluster(folder, () => timeJob(job, folder))
      : timeJob(job, folder)
    ).catch(noteFailure(job))
    if (elapsedMs !== null) await addRow(job.name, elapsedMs, job.facts)
  }
  return metrics
}

async function startServers(resources: AsyncDisposableStack, size: ClusterSize): Promise<JobServers> {
  const { owner, link } = await startFarCluster(resources, AUTHORIZER_CONFIGS, 1)
  const services = resources.adopt(
    await startTestCluster({ brokers: 1, schemaRegistry: true, connect: true }),
    (each) => each.stop(),
  )
  const [registryUrl = '', connectUrl = ''] = [services.schemaRegistry, services.connect]
  reportProgress(`filling the cluster with ${size.topicCount} topics`)
  await fillCluster({ client: owner, registryUrl, connectUrl }, size)
  await owner.admin.createTopics([{ name: 'plain', partitionCount: 3, replicationFactor: 1 }])
  const ports = [registryUrl, connectUrl].map((url) => Number(new URL(url).port))
  const { addresses } = resources.adopt(await startFarLink(ports, VPN, { keepsHost: true }), (each) =>
    each.close(),
  )
  return {
    bootstrap: link.bootstrap,
    registryUrl: `http://${addresses[0]}`,
    connectUrl: `http://${addresses[1]}`,
  }
}

async function timeJob({ name, call, expected, stdin, saveAs }: Job, folder: string): Promise<number> {
  if ('tool' in call) return timeTool(call, expected, folder)
  const startedAtMs = performance.now()
  const command = promisify(execFile)(process.execPath, [LOUPE, ...toArguments(call, folder)], LIMITS)
  command.child.stdin?.on('error', () => {}) // a command that ends early reports its own failure
  if (stdin !== undefined) command.child.stdin?.end(fs.readFileSync(path.join(folder, stdin)))
  const { stdout, stderr } = await command
  const elapsedMs = performance.now() - startedAtMs
  assert(`${stdout}${stderr}`.includes(expected), 'the output is right', { name })
  if (saveAs !== undefined) fs.writeFileSync(path.join(folder, saveAs), stdout)
  return elapsedMs
}

/** Leaves out the start of the server, which an assistant makes before its first question. */
async function timeTool(
  { tool, input }: Extract<Job['call'], { tool: string }>,
  expected: string,
  folder: string,
): Promise<number> {
  const server = spawn(process.execPath, [LOUPE, 'mcp', '--data-dir', path.join(folder, 'data')], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const lines = createInterface(server.stdout)
  const ask = async (method: string, params: object) => {
    server.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id: method, method, params })}\n`)
    return String((await once(lines, 'line'))[0])
  }
  try {
    await ask('initialize', {
      protocolVersion: '2025-06-18',
      capabilities: {},
      clientInfo: { name: 'bench', version: '1' },
    })
    return await measureMs(async () => {
      const reply = await ask('tools/call', { name: tool, arguments: { connection: CONNECTION, ...input } })
      assert(reply.includes(expected) && !reply.includes('"isError":true'), 'the answer is right', {
        reply: reply.slice(0, 500),
      })
    })
  } finally {
    server.stdin.end()
    await once(server, 'exit')
  }
}
