/** Builds a release from the history of the repository, and asks a built release all questions. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import readline from 'node:readline'
import { text } from 'node:stream/consumers'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { assert } from '#broker/base/assert'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { GENERATED_FILTERS, MIXED_RECORDS, WRITE_TOPICS, WRITTEN_RECORDS } from './generated.ts'
import { LIBRARY_PROGRAM, PYTHON_PROGRAM } from './kit-programs.ts'
import { COMMANDS, KIT_CALLS, SCHEMA, TOOL_CALLS } from './questions.ts'

export const ROOT = path.resolve(import.meta.dirname, '../../..')
export const AUTHORIZER_FLAGS = [
  '--config=authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  '--config=super.users=User:ANONYMOUS',
]
const COMMAND_TIMEOUT_MS = 300_000
/** So many of the generated filters also go through a wait of the kits. */
const WAIT_COUNT = 60

/** An exit code or an HTTP status, and the JSON. */
export interface Answer {
  readonly status: number | null
  readonly json?: unknown
}

export function hasCommit(commit: string): boolean {
  return spawnSync('git', ['cat-file', '-e', commit], { cwd: ROOT }).status === 0
}

/** Returns the folder of the built release. It is kept for the next run. */
export function buildRelease(commit: string): string {
  const folder = path.join(ROOT, '.loupe', 'releases', commit)
  if (fs.existsSync(path.join(folder, 'built'))) return folder
  fs.rmSync(folder, { recursive: true, force: true })
  execFileSync('git', ['clone', '--quiet', '--shared', '--no-checkout', ROOT, folder])
  execFileSync('git', ['checkout', '--quiet', commit], { cwd: folder })
  execFileSync(process.execPath, ['scripts/bootstrap.mjs', 'build'], { cwd: folder, stdio: 'pipe' })
  fs.writeFileSync(path.join(folder, 'built'), '')
  return folder
}

/** Returns the examples in a release's manual that read or plan on one cluster, and that need no file, shell or server. */
export function listExamples(folder: string): string[][] {
  const guides = path.join(folder, 'docs', 'guides')
  const text = fs
    .readdirSync(guides)
    .map((name) => fs.readFileSync(path.join(guides, name), 'utf8'))
    .join('\n')
  const lines =
    text.match(/^loupe (topics|consume|groups|schemas|sql|trace|acls|quotas|brokers|transactions) .*/gm) ?? []
  return [...new Set(lines.map((line) => line.replace(/ {1,80}# .*/, '')))]
    .map((line) => (line.match(/"[^"]*"|'[^']*'|\S+/g) ?? []).slice(1))
    .filter(
      (words) =>
        !words.some((word) =>
          /^([|<>\\]|-[bcfy]$|--(bootstrap|co(nn|mmand)|kube|schema-reg|follow|format|yes|view))|\$/.test(
            word,
          ),
        ),
    )
    .map((words) => words.map((word) => word.replace(/^(["'])(.*)\1$/, '$2')))
}

export interface ReleaseCluster {
  readonly script: string
  readonly home: string
  readonly env: NodeJS.ProcessEnv & Record<string, string>
  readonly bootstrap: string
  readonly schemaRegistry: string
  readonly controlPort: number
}

/** Each release gets a cluster of its own version. */
export async function withCluster<Result>(
  folder: string,
  use: (cluster: ReleaseCluster) => Promise<Result>,
  furtherFlags: readonly string[] = [],
): Promise<Result> {
  const home = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-release-'))
  const script = path.join(folder, 'dist/main/loupe.js')
  const env = { ...process.env, LOUPE_HOME: home, TZ: 'UTC' }
  const flags =
    '--ephemeral --brokers 1 --port 0 --control-port 0 --no-connect --no-ksql --no-rest-proxy'.split(' ')
  const cluster = spawn(process.execPath, [script, 'cluster', ...flags, ...furtherFlags], {
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  try {
    const [line] = await once(readline.createInterface(cluster.stdout), 'line')
    return await use({ ...JSON.parse(line), script, home, env })
  } finally {
    cluster.kill()
    await once(cluster, 'exit')
    fs.rmSync(home, { recursive: true, force: true })
  }
}

export async function askRelease(
  folder: string,
  examples: readonly string[][],
): Promise<Map<string, Answer>> {
  const answers = await withCluster(folder, (cluster) => askCluster(cluster, { folder, examples }))
  return new Map([...answers, ...(await withAssistant(folder, askAssistant))])
}

async function askCluster(
  { script, home, env, bootstrap, schemaRegistry, controlPort }: ReleaseCluster,
  { folder, examples }: { readonly folder: string; readonly examples: readonly string[][] },
): Promise<Map<string, Answer>> {
  const answers = new Map<string, Answer>()
  for (const [index, [method, route, body]] of KIT_CALLS.entries()) {
    const response = await fetch(`http://127.0.0.1:${controlPort}${route}`, {
      method,
      ...(body && { body: JSON.stringify(body) }),
    })
    const json: unknown = await response.json()
    answers.set(`${index}: ${method} ${route}`, { status: response.status, ...(response.ok && { json }) })
  }
  fs.writeFileSync(path.join(home, 'payment.avsc'), SCHEMA)
  for (const args of [...COMMANDS, ...examples]) {
    const connection = ['--bootstrap', bootstrap, '--schema-registry', schemaRegistry, '--format', 'json']
    const { status, stdout } = await run([script, ...args, ...connection], { env, cwd: home })
    const output = args[0] === 'consume' ? `[${stdout.trim().split('\n').join()}]` : stdout
    answers.set(`loupe ${args.join(' ')}`, { status, ...(output !== '' && { json: JSON.parse(output) }) })
  }
  const callKit = async (route: string, body?: object) => {
    const init = body && { method: 'POST', body: JSON.stringify(body) }
    return JSON.parse(await (await fetch(`http://127.0.0.1:${controlPort}${route}`, init)).text())
  }
  await callKit('/topics', { topic: 'mixed', partitions: 2 })
  await callKit('/topics/mixed/records', { records: MIXED_RECORDS })
  for (const filter of GENERATED_FILTERS.slice(0, WAIT_COUNT)) {
    const { records } = await callKit('/wait/records', { topic: 'mixed', filter, count: 1, timeoutMs: 0 })
    answers.set(`wait for «${filter}»`, toSelection(records))
  }
  const input = WRITTEN_RECORDS.map(({ key, value }) => `${key}|${value}\n`).join('')
  for (const { topic, partitions, records } of WRITE_TOPICS) {
    await callKit('/topics', { topic, partitions })
    if (records.length > 0) await callKit(`/topics/${topic}/records`, { records })
    await run([script, 'produce', topic, '-K', '|', '-b', bootstrap, '--yes'], { env, cwd: home, input })
    addWrites(answers, 'the command', { [topic]: (await callKit(`/topics/${topic}/records`)).records })
  }
  for (const [way, topics] of await writeWithKits(folder, { env, cwd: home })) addWrites(answers, way, topics)
  return answers
}

export type CallTool = (
  name: string,
  input: object,
) => Promise<Answer & { readonly json?: ReturnType<typeof JSON.parse> }>

/** Starts the MCP server of a release, and lets it start a cluster. `call` calls a tool on that cluster. */
export function withAssistant<Result>(
  folder: string,
  use: (call: CallTool, cluster: Pick<ReleaseCluster, 'bootstrap' | 'schemaRegistry'>) => Promise<Result>,
): Promise<Result> {
  return withTools(folder, createTemporaryFolder(), async (call) => {
    const { json: cluster } = await call('start_cluster', {})
    return use((name, input) => call(name, { connection: cluster.connection, ...input }), cluster)
  })
}

/** Starts the MCP server of a release with the data directory `home`. */
export async function withTools<Result>(
  folder: string,
  home: string,
  use: (call: CallTool) => Promise<Result>,
): Promise<Result> {
  const assistant = new Client({ name: 'test', version: '1' })
  const env = { ...process.env, LOUPE_HOME: home, TZ: 'UTC' }
  const args = [path.join(folder, 'dist/main/loupe.js'), 'mcp']
  const call: CallTool = async (name, input) => {
    const { content, isError } = await assistant.callTool(
      { name, arguments: { ...input } },
      { timeout: COMMAND_TIMEOUT_MS },
    )
    const [first] = content
    return isError || first?.type !== 'text' ? { status: 1 } : { status: 0, json: JSON.parse(first.text) }
  }
  try {
    await assistant.connect(new StdioClientTransport({ command: process.execPath, args, env }))
    return await use(call)
  } finally {
    await assistant.close()
  }
}

/** All releases get the same secret, because the hashes of different copies must stay equal. */
export function writeHashKey(home: string): void {
  fs.mkdirSync(path.join(home, 'copies'))
  const key = JSON.stringify({ version: 0, data: '5a'.repeat(32) })
  fs.writeFileSync(path.join(home, 'copies/hash-key.json'), key)
}

async function askAssistant(call: CallTool): Promise<Map<string, Answer>> {
  const answers = new Map<string, Answer>()
  for (const [name, input] of TOOL_CALLS) answers.set(name, await call(name, input))
  await call('create_topic', { topic: 'mixed', partitions: 2 })
  await call('produce_records', { topic: 'mixed', records: MIXED_RECORDS })
  for (const filter of GENERATED_FILTERS) {
    const { json } = await call('search_records', { topic: 'mixed', filters: [filter], limit: 20 })
    answers.set(`search for «${filter}»`, toSelection(json?.records))
  }
  return answers
}

type Place = Readonly<Record<'partition' | 'offset', number>>
type Topics = Readonly<
  Record<string, readonly (Place & Record<'key' | 'value' | 'headers' | 'timestampMs', unknown>)[]>
>

interface RunOptions {
  readonly env: NodeJS.ProcessEnv
  readonly cwd: string
  readonly input?: string
  /** The default is Node. */
  readonly program?: string
}

function toSelection(records: readonly Place[] | undefined): Answer {
  const places = records?.map(({ partition, offset }) => `${partition}@${offset}`)
  return places === undefined ? { status: 1 } : { status: 0, json: places.sort().join(' ') }
}

/** The place and the content of each record are two answers, so that a difference in one cannot hide one in the other. */
function addWrites(answers: Map<string, Answer>, way: string, topics: Topics): void {
  for (const [topic, records] of Object.entries(topics)) {
    const times = new Set(
      WRITE_TOPICS.find((each) => each.topic === topic)?.records.map((each) => each.timestampMs),
    )
    for (const key of [...WRITTEN_RECORDS.map((each) => each.key), ...(way === 'Python' ? ['new-5'] : [])]) {
      const record = records.find((each) => each.key === key && !times.has(Number(each.timestampMs)))
      const status = record === undefined ? 1 : 0
      answers.set(`${way} writes ${key} to ${topic}: partition`, { status, json: record?.partition ?? null })
      answers.set(`${way} writes ${key} to ${topic}: content`, {
        status,
        json: JSON.stringify([record?.value, record?.headers]),
      })
    }
  }
}

async function writeWithKits(folder: string, { env, cwd }: RunOptions): Promise<[string, Topics][]> {
  const input = JSON.stringify({ topics: WRITE_TOPICS, written: WRITTEN_RECORDS })
  // The kit asks for the version of its package.
  fs.mkdirSync(path.join(cwd, 'loupe_kafka-0.dist-info'))
  fs.writeFileSync(path.join(cwd, 'loupe_kafka-0.dist-info/METADATA'), 'Name: loupe-kafka\nVersion: 0\n')
  const PYTHONPATH = [path.join(folder, 'kits/python'), cwd].join(path.delimiter)
  fs.writeFileSync(path.join(cwd, 'library.mjs'), LIBRARY_PROGRAM)
  const library = await run(['library.mjs', folder], { env, cwd, input })
  const python = await run(['-B', '-c', PYTHON_PROGRAM, folder], {
    env: { ...env, PYTHONPATH, NODE: process.execPath },
    cwd,
    input,
    program: 'python3',
  })
  assert(library.status === 0, 'the program of the library ends well', { stderr: library.stderr })
  assert(python.status === 0, 'the program of the Python kit ends well', { stderr: python.stderr })
  return [
    ['the library', JSON.parse(library.stdout)],
    ['Python', JSON.parse(python.stdout)],
  ]
}

export async function run(
  args: readonly string[],
  { input = '', program = process.execPath, ...options }: RunOptions,
) {
  const child = spawn(program, args, { ...options, timeout: COMMAND_TIMEOUT_MS })
  child.stdin.on('error', () => {}).end(input) // a command can end without reading it
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
  return { status: child.exitCode, stdout, stderr }
}
