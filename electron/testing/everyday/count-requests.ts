/** Runs the everyday jobs in this process, each on a connection that has kept nothing, and counts their requests. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { Readable } from 'node:stream'
import { assert } from '#broker/base/assert'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { openBackend } from '../../cli/connection/backend.ts'
import { runTool } from '../../cli/mcp/run-tool.ts'
import { ScratchClusters } from '../../cli/mcp/scratch-clusters.ts'
import { TOOLS } from '../../cli/mcp/server.ts'
import { startCountingProxy } from '../counting-proxy.ts'
import { startHttpRelay } from '../http-relay.ts'
import { runInProcess } from '../run-in-process.ts'
import { AUTHORIZER_CONFIGS, type ClusterSize, fillCluster } from './fill-cluster.ts'
import { CONNECTION, type Job, listJobs, prepareJobs, toArguments, writeJobFiles } from './jobs.ts'
import { withLocalCluster } from './with-local-cluster.ts'

/** The name of an API, or a method and a path without its names and numbers. */
export type RequestCounts = Readonly<Record<string, number>>

/** Returns the requests, or the failure, of each job by its name. */
export async function countRequests(size: ClusterSize): Promise<Map<string, RequestCounts | string>> {
  await using resources = new AsyncDisposableStack()
  const options = { brokers: 1, schemaRegistry: true, connect: true, configs: AUTHORIZER_CONFIGS }
  const cluster = resources.adopt(await startTestCluster(options), (each) => each.stop())
  const client = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'owner',
    runtime: systemRuntime,
  })
  resources.defer(() => client.close())
  await fillCluster(
    { client, registryUrl: cluster.schemaRegistry ?? '', connectUrl: cluster.connect ?? '' },
    size,
  )
  const requests: string[] = []
  const relay = async (url: string | null | undefined) =>
    resources.adopt(await startHttpRelay(url, (request) => requests.push(toRoute(request))), (each) =>
      each.close(),
    ).url
  const proxy = resources.adopt(await startCountingProxy(cluster.bootstrap), (each) => each.close())
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-test-'))
  resources.defer(() => fs.rmSync(folder, { recursive: true, force: true }))
  await prepareJobs(folder, {
    ...proxy,
    registryUrl: await relay(cluster.schemaRegistry),
    connectUrl: await relay(cluster.connect),
  })
  writeJobFiles(folder, size)
  const countsByJob = new Map<string, RequestCounts | string>()
  for (const job of listJobs(size)) {
    const run = () => runJob(job, folder)
    const failure = await (job.needsLocalCluster ? withLocalCluster(folder, run) : run()).then(
      () => null,
      String,
    )
    const counts: Record<string, number> = {}
    for (const name of [...requests.splice(0), ...proxy.take().map(({ api }) => api)])
      counts[name] = (counts[name] ?? 0) + 1
    countsByJob.set(job.name, failure ?? counts)
  }
  return countsByJob
}

/** Rejects if the job fails, or if its output is wrong. */
export async function runJob({ call, expected, stdin, saveAs }: Job, folder: string): Promise<void> {
  using _stdin = stdin === undefined ? null : replaceStdin(fs.readFileSync(path.join(folder, stdin)))
  const { exitCode, stdout, stderr } =
    'tool' in call ? await callTool(call, folder) : await runInProcess(toArguments(call, folder))
  assert(exitCode === 0, 'the job succeeds', { exitCode, stderr })
  assert(`${stdout}${stderr}`.includes(expected), 'the output is right', {
    expected,
    stdout: stdout.slice(0, 300),
  })
  if (saveAs !== undefined) fs.writeFileSync(path.join(folder, saveAs), stdout)
}

function replaceStdin(bytes: Buffer): Disposable {
  const original = Object.getOwnPropertyDescriptor(process, 'stdin') ?? {}
  Object.defineProperty(process, 'stdin', { configurable: true, value: Readable.from([bytes]) })
  return { [Symbol.dispose]: () => void Object.defineProperty(process, 'stdin', original) }
}

export async function callTool(
  { tool: name, input }: { readonly tool: string; readonly input: object },
  folder: string,
) {
  const tool = TOOLS.find((each) => each.name === name)
  assert(tool !== undefined, 'the tool exists', { name })
  const backend = await openBackend(path.join(folder, 'data'), 'read')
  try {
    const context = { backend, clusters: new ScratchClusters(), signal: new AbortController().signal }
    const result = await runTool(tool, tool.input.parse({ connection: CONNECTION, ...input }), context)
    return { exitCode: 0, stdout: JSON.stringify(result), stderr: '' }
  } finally {
    await backend.close()
  }
}

function toRoute(request: string): string {
  const [route = ''] = request.split('?')
  return route
    .split('/')
    .map((part, index) => (index > 0 && /[\d.-]/.test(part) ? '*' : part))
    .join('/')
}
