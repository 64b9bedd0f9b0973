/** Checks that every released export, flag, JSON field and HTTP route still exists. Other tests check what they do. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import readline from 'node:readline'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { z } from 'zod'
import { loadCommands } from '../../electron/cli/commands.ts'
import { TOOLS } from '../../electron/cli/mcp/server.ts'
import { parseAppFlags } from '../../electron/flags/app-flags.ts'
import { parseClusterFlags } from '../../electron/flags/cluster-flags.ts'
import { commandScript } from '../../electron/testing/command-script.ts'
import { COMMAND_FLAGS } from './released-commands.ts'
import {
  CLUSTER_LINE_FIELDS,
  CLUSTER_MEMBERS,
  FLAGS,
  JAVA_DECLARATIONS,
  LIBRARY_TYPES,
  LIBRARY_VALUES,
  MCP_TOOLS,
  PYTHON_FUNCTIONS,
  PYTHON_NAMES,
  RUN_NAMES,
  STREAMS_TYPES,
  STREAMS_VALUES,
} from './released-names.ts'
import {
  CONNECT_ROUTES,
  CONTROL_PORT_ROUTES,
  KSQL_ROUTES,
  METRICS_ROUTES,
  REGISTRY_ROUTES,
  REST_PROXY_ROUTES,
  type Routes,
} from './released-routes.ts'
import { REQUIRES_BUILD, runTypeScriptProgram } from './typescript-project.ts'

const COMMANDS = await loadCommands()

it('exports the released values and types from the library', REQUIRES_BUILD, () => {
  const aliases = (names: string[]) => names.map((name) => `${name} as streams${name}`).join()
  const result = runTypeScriptProgram(`
    export { ${LIBRARY_VALUES.join()} } from 'loupe'
    export type { ${LIBRARY_TYPES.join()} } from 'loupe'
    export { ${aliases(STREAMS_VALUES)} } from 'loupe/streams'
    export type { ${aliases(STREAMS_TYPES)} } from 'loupe/streams'
    import type { RunningCluster } from 'loupe'
    export const listMembers = (cluster: RunningCluster) => [${CLUSTER_MEMBERS.map((name) => `cluster.${name}`).join()}]`)
  expect(result).toMatchObject({ status: 0, stderr: '' })
})

describe.each([
  ['start', parseAppFlags],
  ['cluster', parseClusterFlags],
] as const)('the %s command', (command, parseFlags) => {
  it('accepts the released flags, and no unknown flag', () => {
    const argv = FLAGS[command].map((flag) => (flag.endsWith('=') ? `--${flag}1` : `--${flag}`))
    // The list contains `--help`, so the command does not check whether the values fit together.
    expect(() => parseFlags(argv)).not.toThrow()
    expect(() => parseFlags([...argv, '--never-released'])).toThrow('never-released')
  })
})

it.each(Object.entries(COMMAND_FLAGS))('keeps the command %s and its flags', (line, releasedFlags) => {
  const [name, subcommand] = line.split(' ')
  const entry = COMMANDS.find(({ usage }) => usage.split(' ')[0] === name)
  const command =
    entry && 'commands' in entry
      ? entry.commands.find(({ usage }) => usage.split(' ')[0] === subcommand)
      : entry
  expect(command).toBeDefined()
  const flags = Object.entries(command?.flags ?? {}).flatMap(
    ([flag, { placeholder, short, choices = [] }]) => [
      placeholder === null ? flag : `${flag}=`,
      `${flag}/${short}`,
      ...choices.map((choice) => `${flag}=${choice}`),
    ],
  )
  expect(flags).toEqual(expect.arrayContaining(releasedFlags))
})

it.each(Object.entries(MCP_TOOLS))('keeps the tool %s, and requires no further input', (name, inputs) => {
  const tool = TOOLS.find((candidate) => candidate.name === name) ?? expect.fail('the tool is missing')
  const { properties = {}, required = [] } = z.toJSONSchema(tool.input, { io: 'input' })
  expect(Object.keys(properties)).toEqual(
    expect.arrayContaining(inputs.map((input) => input.replace('!', ''))),
  )
  expect(inputs).toEqual(expect.arrayContaining(required.map((input) => `${input}!`)))
})

it('keeps the flags and variables of loupe run', () => {
  const help = execFileSync(process.execPath, [commandScript('loupe'), 'run', '--help'], { encoding: 'utf8' })
  expect(RUN_NAMES.filter((name) => !help.includes(name))).toEqual([])
})

describe('the test kits', () => {
  const readSources = (pattern: string) =>
    fs
      .globSync(path.join(import.meta.dirname, '../../kits', pattern))
      .map((file) => fs.readFileSync(file, 'utf8'))
      .join(' ')
      .replaceAll(/\s+/g, ' ')
      .replaceAll('( ', '(')

  it('keep the names of the pytest kit', () => {
    const source = readSources('python/loupe_kafka/*.py')
    expect(PYTHON_NAMES.filter((name) => !source.includes(name))).toEqual([])
    for (const [name, parameters] of Object.entries(PYTHON_FUNCTIONS)) {
      const signature = new RegExp(`def ${name}\\((.*?)\\) ->`).exec(source)?.[1]
      expect(signature, name).toBeDefined()
      expect(signature?.match(/\w+(?=:)/g) ?? [], name).toEqual(expect.arrayContaining(parameters))
    }
  })

  it('keep the declarations of the JUnit kit', () => {
    const source = readSources('jvm/src/main/java/**/*.java')
    expect(JAVA_DECLARATIONS.filter((declaration) => !source.includes(declaration))).toEqual([])
  })
})

describe('a running cluster command', () => {
  let line: Record<'schemaRegistry' | 'connect' | 'ksql' | 'restProxy', string> & {
    controlPort: number
    brokers: { metrics: string }[]
  }
  let stop = async () => {}
  beforeAll(async () => {
    const script = commandScript('cluster')
    const flags = ['--ephemeral', '--brokers=1', '--port=0', '--control-port=0', '--security=sasl_plaintext']
    const child = spawn(process.execPath, [script, ...flags], { stdio: ['ignore', 'pipe', 'inherit'] })
    const whenExited = once(child, 'exit')
    stop = async () => {
      child.kill('SIGTERM')
      await whenExited
    }
    const [text] = await once(readline.createInterface(child.stdout), 'line')
    line = JSON.parse(text)
  })
  afterAll(() => stop())

  it('prints the released fields', () => {
    for (const field of CLUSTER_LINE_FIELDS) expect(line).toHaveProperty(field)
  })

  it.each([
    ['control port', () => `http://127.0.0.1:${line.controlPort}`, CONTROL_PORT_ROUTES],
    ['schema registry', () => line.schemaRegistry, REGISTRY_ROUTES],
    ['Connect worker', () => line.connect, CONNECT_ROUTES],
    ['streaming SQL server', () => line.ksql, KSQL_ROUTES],
    ['REST proxy', () => line.restProxy, REST_PROXY_ROUTES],
    ['metrics endpoint', () => line.brokers[0]?.metrics ?? '', METRICS_ROUTES],
  ])('serves the released routes of the %s', async (_name, getUrl, routes) => {
    expect(await listMissingRoutes(getUrl(), { ...routes, '/never/released': ['GET'] })).toEqual([
      'GET /never/released',
    ])
  })
})

/** Asks with a method that no route has. This changes nothing, and the response lists the methods of the path. */
async function listMissingRoutes(url: string, routes: Routes): Promise<string[]> {
  const missingRoutes: string[] = []
  for (const [pattern, methods] of Object.entries(routes)) {
    const response = await fetch(url + pattern.replaceAll(/\{\w+\}/g, '1'), { method: 'PROPFIND' })
    await response.body?.cancel()
    const allowedMethods = response.headers.get('allow')?.split(', ') ?? []
    missingRoutes.push(
      ...methods.filter((method) => !allowedMethods.includes(method)).map((method) => `${method} ${pattern}`),
    )
  }
  return missingRoutes
}
