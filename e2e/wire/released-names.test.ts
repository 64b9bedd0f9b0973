/** Checks that every released export, flag, JSON field and HTTP route still exists. Other tests check what they do. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import readline from 'node:readline'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { parseAppFlags } from '../../electron/app-flags.ts'
import { sql } from '../../electron/cli/commands/sql.ts'
import { parseClusterFlags } from '../../electron/cluster-flags.ts'
import { commandScript } from '../../electron/testing/command-script.ts'
import {
  CLUSTER_LINE_FIELDS,
  CONTROL_PORT_ROUTES,
  FLAGS,
  LIBRARY_TYPES,
  LIBRARY_VALUES,
  METRICS_ROUTES,
  REGISTRY_ROUTES,
  type Routes,
} from './released-names.ts'
import { REQUIRES_BUILD, runTypeScriptProgram } from './typescript-project.ts'

it('exports the released values and types from the library', REQUIRES_BUILD, () => {
  const result = runTypeScriptProgram(`
    export { ${LIBRARY_VALUES.join()} } from 'loupe'
    export type { ${LIBRARY_TYPES.join()} } from 'loupe'`)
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

it('keeps the released flags of the sql command', () => {
  const flags = Object.entries(sql.flags).map(([name, { placeholder }]) =>
    placeholder === null ? name : `${name}=`,
  )
  expect([...flags, 'help']).toEqual(expect.arrayContaining([...FLAGS.sql]))
})

describe('a running cluster command', () => {
  let line: { schemaRegistry: string; controlPort: number; brokers: { metrics: string }[] }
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
