/** A user's shell with the built `loupe`, its own data directory, and a cluster. It reaches only the servers that it has started. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, expect, vi } from 'vitest'
import { scaleTimeout } from '#broker/testing/time-limits'
import { readLocalAddress } from '../../../electron/platform/local-address.ts'
import { UserProject } from '../../install/user-project.ts'
import { ROOT } from '../git-history.ts'

export const LOUPE_SCRIPT = path.join(ROOT, 'dist/main/loupe.js')

const COMMAND_TIMEOUT_MS = scaleTimeout(60_000)
const WAIT = { timeout: COMMAND_TIMEOUT_MS }
/** A URL, a host with a port, or the variable in which the manual has the address of the metrics. */
const ADDRESS = /https?:\/\/[\w.-]{1,99}(?::\d+)?|\b[a-z\d][\w.-]{0,99}:\d{4,5}\b|\$METRICS/gi

/** The parts of the JSON line of `loupe cluster` that the tests use. */
interface ClusterLine extends Record<'bootstrap' | 'clusterId' | ServiceName, string> {
  readonly controlPort: number
  readonly brokers: readonly { readonly metrics: string }[]
}
type ServiceName = 'schemaRegistry' | 'connect' | 'ksql' | 'restProxy'

/** Create it while a suite is defined. It cleans up after the suite. */
export class UserShell {
  #project: UserProject | undefined
  readonly #stops: (() => Promise<void>)[] = []
  /** The addresses of the test, by the default port that the manual shows. */
  #addresses: Readonly<Record<string, string>> = {}

  constructor() {
    afterAll(async () => {
      await Promise.all(this.#stops.map((stop) => stop()))
      this.#project?.remove()
    }, COMMAND_TIMEOUT_MS)
  }

  get project(): UserProject {
    this.#project ??= createProject()
    return this.#project
  }

  /** Returns the bootstrap servers, once the demo has records. */
  async startApp(): Promise<string> {
    await this.start('loupe app --headless --cluster-port 0').waitFor(/Loupe is ready/)
    const readAddress = () => readLocalAddress(this.project.env['LOUPE_HOME'] ?? '')
    const bootstrap = await vi.waitUntil(() => readAddress()?.bootstrapServers, WAIT)
    for (const line of ['loupe consume payments --limit 1', 'loupe clients describe demo-payments'])
      await vi.waitUntil(() => this.read(line, [0, 1]), WAIT)
    this.#addresses = { 9092: bootstrap, 8081: readAddress()?.schemaRegistry ?? '' }
    return bootstrap
  }

  async startCluster(flags: string): Promise<ClusterLine> {
    const started = this.start(`loupe cluster --port 0 --control-port 0 ${flags}`)
    const line: ClusterLine = JSON.parse(await started.waitFor(/^\{"bootstrap".*\n/m))
    this.#addresses = {
      9092: line.bootstrap,
      8080: `http://127.0.0.1:${line.controlPort}`,
      8081: line.schemaRegistry,
      8082: line.restProxy,
      8083: line.connect,
      8088: line.ksql,
      $METRICS: line.brokers[0]?.metrics ?? '',
    }
    return line
  }

  /** Replaces every address in an example with that of the test's server. Fails if there is none. */
  localize(text: string): string {
    return text.replaceAll(
      ADDRESS,
      (address) =>
        this.#addresses[address.split(':').at(-1) ?? ''] ??
        expect.fail(`the test has no server for ${address}`),
    )
  }

  /** Starts a line in its own process group. `stop` is like Ctrl-C. */
  start(line: string) {
    const { folder: cwd, env } = this.project
    const child = spawn('bash', ['--norc', '-o', 'pipefail', '-ec', line], {
      cwd,
      env,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    const result = { status: null as number | null, isRunning: true, stdout: '', stderr: '' }
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text) => (result[name] += text))
    const whenClosed = once(child, 'close').then(([status]) =>
      Object.assign(result, { status, isRunning: false }),
    )
    const stop = async () => {
      if (result.isRunning && child.pid !== undefined) process.kill(-child.pid, 'SIGINT')
      await whenClosed
    }
    this.#stops.push(stop)
    const waitFor = async (pattern: RegExp) => {
      const readOutput = () => `${result.stdout}\n${result.stderr}`
      await vi.waitUntil(() => !result.isRunning || pattern.test(readOutput()), WAIT)
      return pattern.exec(readOutput())?.[0] ?? expect.fail(readOutput())
    }
    return { result, whenClosed, waitFor, stop }
  }

  /** Returns stdout. Fails if the line ends with another exit code. */
  async read(line: string, exitCodes: readonly number[] = [0]): Promise<string> {
    const { status, stdout, stderr } = await this.start(line).whenClosed
    expect(exitCodes, `${line}\n${stderr}${stdout.slice(0, 1_000)}`).toContain(status)
    return stdout
  }
}

function createProject(): UserProject {
  const project = new UserProject()
  project.write('bin/loupe', `#!/bin/sh\nexec '${process.execPath}' '${LOUPE_SCRIPT}' "$@"\n`, 0o755)
  // An error of the server is to fail the line.
  project.write('.curlrc', 'silent\nshow-error\nfail-with-body\n')
  fs.symlinkSync(process.execPath, path.join(project.folder, 'bin/node'))
  const modules = path.join(project.folder, 'node_modules')
  fs.mkdirSync(modules)
  fs.symlinkSync(ROOT, path.join(modules, 'loupe'))
  for (const name of ['@types', 'kafkajs', 'typescript', 'vitest'])
    fs.symlinkSync(path.join(ROOT, 'node_modules', name), path.join(modules, name))
  Object.assign(project.env, {
    LOUPE_HOME: path.join(project.parentFolder, 'data'),
    PATH: `${project.folder}/bin:${project.env['PATH']}`,
    CURL_HOME: project.folder,
    no_proxy: '127.0.0.1',
  })
  return project
}
