/** A project outside the checkout, in which a user installs Loupe with their own Node and npm. */
import { execFile, spawn } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished } from 'vitest'
import { scaleTimeout } from '#broker/testing/time-limits'

export const repositoryRoot = path.resolve(import.meta.dirname, '../..')

const COMMAND_TIMEOUT_MS = scaleTimeout(300_000)

export interface RunOptions {
  readonly env?: NodeJS.ProcessEnv
  readonly uid?: number
  readonly gid?: number
}

export class UserProject {
  /** Contains the project, and other files of the test. */
  readonly parentFolder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-user-')))
  readonly folder = path.join(this.parentFolder, 'my project')
  /** The environment of the user's shell, without what npm and the test runner add, and without a display. */
  readonly env: NodeJS.ProcessEnv = {
    ...Object.fromEntries(
      Object.entries(process.env).filter(
        ([name]) =>
          !/^(npm_(?!config_(registry|cache)$)|VITEST|LOUPE_|ELECTRON_|NODE_(ENV|COMPILE))|DISPLAY$/.test(
            name,
          ),
      ),
    ),
    PATH: (process.env['PATH'] ?? '')
      .split(path.delimiter)
      .filter((folder) => !folder.includes('node_modules'))
      .join(path.delimiter),
    npm_config_prefer_offline: 'true',
  }

  constructor() {
    fs.chmodSync(this.parentFolder, 0o755)
    this.write(
      'package.json',
      JSON.stringify({ type: 'module', scripts: { which: 'node -p process.execPath' } }),
    )
  }

  write(name: string, text: string, mode = 0o644): string {
    const file = path.join(this.folder, name)
    fs.mkdirSync(path.dirname(file), { recursive: true })
    fs.writeFileSync(file, text, { mode })
    return file
  }

  /** Returns stdout. Rejects with the output if the command fails. */
  async run([program, ...args]: readonly [string, ...string[]], cwd = this.folder): Promise<string> {
    const options = { cwd, env: this.env, timeout: COMMAND_TIMEOUT_MS }
    return (await promisify(execFile)(program, args, options)).stdout.trim()
  }

  /** Packs the checkout, installs the tarball, and returns its size in bytes. */
  async installTarball(): Promise<number> {
    await this.run(['npm', 'pack', '--pack-destination', this.parentFolder], repositoryRoot)
    const [tarball = ''] = fs.globSync(path.join(this.parentFolder, '*.tgz'))
    await this.run(['npm', 'install', tarball])
    return fs.statSync(tarball).size
  }

  /** Starts a command in its own process group. The end of the test stops the group, like Ctrl-C. */
  start([program, ...args]: readonly [string, ...string[]], { env, ...user }: RunOptions = {}) {
    const child = spawn(program, args, {
      ...user,
      cwd: this.folder,
      env: { ...this.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    })
    let output = ''
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)))
    let isClosed = false
    const whenClosed = new Promise((resolve) => child.once('close', resolve)).then(() => (isClosed = true))
    const stop = async () => {
      if (!isClosed && child.pid !== undefined) process.kill(-child.pid, 'SIGINT')
      await whenClosed
    }
    onTestFinished(stop)
    const waitFor = async (pattern: RegExp) => {
      await expect
        .poll(() => output, { timeout: scaleTimeout(30_000) })
        .toSatisfy(() => isClosed || pattern.test(output))
      expect(output).toMatch(pattern)
      return pattern.exec(output)?.[1] ?? ''
    }
    return { output: () => output, waitFor, stop }
  }

  remove(): void {
    fs.rmSync(this.parentFolder, { recursive: true, force: true })
  }
}
