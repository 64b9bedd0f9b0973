/** Builds a release from the history of the repository, and asks a built release all questions. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import readline from 'node:readline'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { COMMANDS, KIT_CALLS, SCHEMA, TOOL_CALLS } from './questions.ts'

export const ROOT = path.resolve(import.meta.dirname, '../../..')
const COMMAND_TIMEOUT_MS = 120_000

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
          /^([|<>\\]|-[bcfy]$|--(bootstrap|co(nn|mmand)|schema-reg|follow|format|yes|view))|\$/.test(word),
        ),
    )
    .map((words) => words.map((word) => word.replace(/^(["'])(.*)\1$/, '$2')))
}

/** Each release gets a cluster of its own version. */
export async function askRelease(
  folder: string,
  examples: readonly string[][],
): Promise<Map<string, Answer>> {
  const home = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-release-'))
  const script = path.join(folder, 'dist/main/loupe.js')
  const env = { ...process.env, LOUPE_HOME: home, TZ: 'UTC' }
  const answers = new Map<string, Answer>()
  const flags =
    '--ephemeral --brokers 1 --port 0 --control-port 0 --no-connect --no-ksql --no-rest-proxy'.split(' ')
  const cluster = spawn(process.execPath, [script, 'cluster', ...flags], {
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  const assistant = new Client({ name: 'test', version: '1' })
  try {
    const [line] = await once(readline.createInterface(cluster.stdout), 'line')
    const { bootstrap, schemaRegistry, controlPort } = JSON.parse(line)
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
      const text = args[0] === 'consume' ? `[${stdout.trim().split('\n').join()}]` : stdout
      answers.set(`loupe ${args.join(' ')}`, { status, ...(text !== '' && { json: JSON.parse(text) }) })
    }
    await assistant.connect(
      new StdioClientTransport({ command: process.execPath, args: [script, 'mcp'], env }),
    )
    const call = async (name: string, input: object) => {
      const { content, isError } = await assistant.callTool({ name, arguments: { ...input } })
      const [first] = content
      return {
        status: isError ? 1 : 0,
        json: isError || first?.type !== 'text' ? undefined : JSON.parse(first.text),
      }
    }
    const { connection } = (await call('start_cluster', {})).json
    for (const [name, input] of TOOL_CALLS) answers.set(name, await call(name, { connection, ...input }))
    return answers
  } finally {
    await assistant.close()
    cluster.kill()
    await once(cluster, 'exit')
    fs.rmSync(home, { recursive: true, force: true })
  }
}

async function run(
  args: readonly string[],
  options: { readonly env: NodeJS.ProcessEnv; readonly cwd: string },
) {
  const child = spawn(process.execPath, args, {
    ...options,
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: COMMAND_TIMEOUT_MS,
  })
  let stdout = ''
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text))
  await once(child, 'close')
  return { status: child.exitCode, stdout }
}
