/**
 * Runs each path that reads or writes records on each shape of record, at one size and at ten times that size. It reports the peak
 * resident memory of the built program, and the ratio of the CPU times. The broker is another process, and is not counted.
 * `LOUPE_BENCH_INPUTS` selects rows by a pattern, such as `export.*10 MB`, and `LOUPE_BENCH_MB` sets the larger size. Needs GNU time.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { assert } from '#broker/base/assert'
import { describeError } from '#broker/base/logger'
import { type ConnectionId, TopicName } from '#contract/values'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { CONNECTION, saveJobConnection } from '../../electron/testing/everyday/jobs.ts'
import { countRecords, SHAPES, type Shape, writeRecords } from '../large-records.ts'
import { CHECKOUT, connectToApp, readCpuMs, withBuild, withLoupe } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'

const TIME = '/usr/bin/time'
const LARGE_MB = Number(process.env['LOUPE_BENCH_MB'] ?? 150)
const GROWTH = 10
const MEMORY_GOAL_MB = 1_000
/** The most that Send back takes at once. */
const MAX_LETTERS = 100_000
const CLUSTER = `cluster --brokers 1 --port 0 --no-registry --no-connect --no-ksql --no-rest-proxy --config message.max.bytes=20000000`

/** The records of one shape and size. */
interface Input {
  readonly folder: string
  readonly topic: string
  readonly count: number
  readonly shape: Shape
  readonly connectionId: ConnectionId
}

interface Cost {
  readonly peakMb: number
  readonly cpuMs: number
}

interface Path {
  readonly name: string
  /** The paths that make its input. */
  readonly after: readonly string[]
  readonly run: (input: Input) => Promise<Cost>
}

const FORMATS = ['ndjson', 'json', 'csv', 'parquet'] as const

/** In the words, `%` stands for the topic. */
function command(name: string, words: string | readonly string[], after = ['produce']): Path {
  const args = typeof words === 'string' ? words.split(' ') : words
  return { name, after, run: (input) => runCommand(input, args) }
}

const PATHS: readonly Path[] = [
  { name: 'produce', after: [], run: (input) => produce(input, '%', []) },
  command('consume', 'consume %'),
  ...FORMATS.flatMap((format) => [
    command(`export as ${format}`, `export-records % %.${format}`),
    command(`import of ${format}`, `import %.${format} %-${format} --yes`, [`export as ${format}`]),
  ]),
  command('masked export as ndjson', 'export-records % %-masked.ndjson --mask email'),
  command('masked export as parquet', 'export-records % %-masked.parquet --mask email --masking-rules'),
  command('copy', 'copy % %-copy --yes'),
  command('SQL query', ['sql', 'FROM "%" ORDER BY id DESC LIMIT 10', '--format', 'json']),
  { name: 'SQL result as parquet', after: ['produce'], run: (input) => useResult(input, 'export') },
  { name: 'SQL result to a topic', after: ['produce'], run: (input) => useResult(input, 'produce') },
  command('statistics', 'topics statistics %'),
  command('trace', 'trace order-1 --topic %'),
  command('audit', 'audit --from % --to %-copy --match id', ['copy']),
  {
    name: 'produce with headers',
    after: ['produce'],
    run: (input) =>
      produce({ ...input, count: Math.min(input.count, countLetters(input)) }, '%-dlt', [
        '--header=kafka_dlt-original-topic=%',
        '--header=kafka_dlt-exception-fqcn=java.lang.IllegalStateException',
      ]),
  },
  command('list of dead letters', 'dead-letters list %-dlt', ['produce with headers']),
  command('local copy', [
    'local-copy',
    CONNECTION,
    ...'--exact --whole % --to-file %.loupe --yes'.split(' '),
  ]),
  { name: 'MCP search', after: ['produce'], run: (input) => runCommand(input, ['mcp'], searchRecords) },
  // It comes last, because it adds records to the topic.
  command('Send back', 'dead-letters send-back %-dlt --yes', ['produce with headers']),
]

export async function run(): Promise<readonly Metric[] | null> {
  if (!fs.existsSync(TIME)) return null
  // Pattern cost: a developer passes the pattern, and the names are short.
  const selection = new RegExp(process.env['LOUPE_BENCH_INPUTS'] ?? '')
  return withBuild(async (build) => {
    const metrics: Metric[] = []
    for (const shapeName of Object.keys(SHAPES)) {
      const isSelected = ({ name }: Path) => selection.test(`${name}, ${shapeName}`)
      const isNeeded = (each: Path): boolean =>
        isSelected(each) || PATHS.some((later) => later.after.includes(each.name) && isNeeded(later))
      if (!PATHS.some(isSelected)) continue
      const folder = path.join(build.folder, shapeName)
      await withLoupe({ ...build, folder: path.join(folder, 'cluster') }, CLUSTER, async ({ bootstrap }) => {
        const inputs = await prepareInputs(folder, { shapeName, bootstrap })
        for (const each of PATHS.filter(isNeeded)) {
          const rows = await measure(`${each.name}, ${shapeName}`, each, inputs)
          if (isSelected(each)) metrics.push(...rows)
        }
      })
      fs.rmSync(folder, { recursive: true })
    }
    return metrics
  })
}

async function prepareInputs(
  folder: string,
  { shapeName, bootstrap }: Readonly<Record<'shapeName' | 'bootstrap', string>>,
): Promise<Input[]> {
  const backend = await openBackend(path.join(folder, 'data'), 'save')
  const connectionId = await saveJobConnection(backend.client, { bootstrap, registryUrl: '', connectUrl: '' })
  await backend.client.settings.update({ assistantAccess: { [connectionId]: 'read' } })
  await backend.close()
  const shape = SHAPES[shapeName]
  assert(shape !== undefined, 'the shape exists')
  const count = countRecords(shape, (LARGE_MB * 1_000_000) / GROWTH)
  const inputs = [
    { folder, connectionId, shape, topic: 'few', count },
    { folder, connectionId, shape, topic: 'many', count: count * GROWTH },
  ]
  for (const input of inputs) {
    const topics = ['', '-dlt', '-rows'].map((suffix) => input.topic + suffix)
    await runCommand(input, ['topics', 'create', ...topics, '--partitions', '3', '--yes'])
  }
  return inputs
}

/** A path that fails has unknown figures, and the others still run. */
async function measure(name: string, { run: runPath }: Path, inputs: readonly Input[]): Promise<Metric[]> {
  const costs: Cost[] = []
  try {
    for (const input of inputs) costs.push(await runPath(input))
  } catch (error) {
    process.stdout.write(`${name} has failed: ${describeError(error)}\n`)
  }
  const [few, many] = costs
  process.stdout.write(
    `${name}: ${costs.map(({ peakMb, cpuMs }) => `${Math.round(peakMb)} MB, ${Math.round(cpuMs)} CPU-ms`).join('; ')}\n`,
  )
  const ratio = (key: keyof Cost) => (few && many ? many[key] / few[key] : Number.NaN)
  return [
    { metric: `${name}: memory`, unit: 'MB', value: many?.peakMb ?? Number.NaN, budget: MEMORY_GOAL_MB },
    { metric: `${name}: growth of CPU time`, unit: '×', value: ratio('cpuMs'), budget: GROWTH },
  ]
}

function countLetters({ topic }: Input): number {
  return topic === 'many' ? MAX_LETTERS : MAX_LETTERS / GROWTH
}

async function produce(input: Input, topic: string, flags: readonly string[]): Promise<Cost> {
  const file = path.join(input.folder, 'lines')
  writeRecords(file, input.shape, input.count)
  return runCommand(input, ['produce', topic, '--key-separator', '\t', '--yes', ...flags], async (child) => {
    fs.createReadStream(file).pipe(child.stdin.on('error', () => {})) // the exit code reports a failure
    child.stdout.resume()
  })
}

type Talk = (child: Pick<ChildProcessWithoutNullStreams, 'stdin' | 'stdout'>, input: Input) => Promise<void>

async function runCommand(input: Input, words: readonly string[], talk?: Talk): Promise<Cost> {
  const args = words.map((word) => word.replaceAll('%', input.topic))
  if (!args.includes(CONNECTION) && args[0] !== 'mcp') args.push('--connection', CONNECTION)
  const loupe = [process.execPath, path.join(CHECKOUT, 'dist/main/loupe.js'), ...args, '--data-dir', 'data']
  const child = spawn(TIME, ['--format', '%M %U %S', '--output', 'cost', ...loupe], { cwd: input.folder })
  let errorText = ''
  child.stderr.on('data', (bytes: Buffer) => (errorText = (errorText + bytes.toString()).slice(-500)))
  const whenClosed = once(child, 'close')
  if (talk === undefined) child.stdout.resume()
  else await talk(child, input)
  const [exitCode] = await whenClosed
  assert(exitCode === 0, 'the command succeeds', { exitCode, errorText })
  const [peakKib = Number.NaN, userSeconds = Number.NaN, systemSeconds = Number.NaN] = fs
    .readFileSync(path.join(input.folder, 'cost'), 'utf8')
    .split(' ')
    .map(Number)
  return { peakMb: toMb(peakKib), cpuMs: 1_000 * (userSeconds + systemSeconds) }
}

const searchRecords: Talk = async ({ stdin, stdout }, { topic, count }) => {
  const lines = createInterface(stdout)
  const ask = async (method: string, params: object) => {
    stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id: method, method, params })}\n`)
    return String((await once(lines, 'line'))[0])
  }
  const clientInfo = { name: 'bench', version: '1' }
  await ask('initialize', { protocolVersion: '2025-06-18', capabilities: {}, clientInfo })
  const search = { connection: CONNECTION, topic, filters: ['id < 10'], readLimit: count }
  const reply = await ask('tools/call', { name: 'search_records', arguments: search })
  stdin.end()
  assert(!reply.includes('"isError":true'), 'the search succeeds', { reply: reply.slice(0, 500) })
}

/** Only the app can export a result or produce it. */
function useResult({ folder, topic, connectionId }: Input, use: 'export' | 'produce'): Promise<Cost> {
  const build = { checkout: CHECKOUT, folder: path.join(folder, 'data') }
  return withLoupe(build, 'headless --headless --port=0 --cluster-port=0 --no-demo', async (app) => {
    const { sql, jobs } = await connectToApp(app)
    await sql.deleteSnapshots({})
    const statement = { connectionId, text: `FROM "${topic}"`, parameters: {}, scope: 'all' } as const
    let runId: string | undefined
    for await (const event of sql.run(statement))
      if ('result' in event && event.result !== null) runId = event.id
    assert(runId !== undefined, 'the query succeeds')
    if (use === 'export')
      await sql.export({ runId, format: 'parquet', file: path.join(folder, `${topic}-result.parquet`) })
    else {
      const { jobId } = await sql.produce({ runId, connectionId, topic: TopicName.parse(`${topic}-rows`) })
      for await (const list of jobs.watch({})) {
        const job = list.find(({ id }) => id === jobId)
        if (job === undefined || job.state === 'running') continue
        assert(job.state === 'done', 'the rows are produced', { job })
        break
      }
    }
    await sql.deleteSnapshots({})
    const [, peakKib] = /VmHWM:\s+(\d+)/.exec(fs.readFileSync(`/proc/${app.pid}/status`, 'utf8')) ?? []
    return { peakMb: toMb(Number(peakKib)), cpuMs: readCpuMs(app) }
  })
}

function toMb(sizeKib: number): number {
  return (sizeKib * 1_024) / 1_000_000
}
